title: "Split site: a site runs the service only while it holds the ticket"
cluster: paris.xml
quorum: {two-node: true}

steps:
  - step: without the ticket nothing runs
    expect:
      stopped: [shop]

  - step: the ticket is granted to Paris
    grant: shop-ticket
    expect:
      running: {shop: paris1}

  - step: a node is lost, and the site still holds the ticket
    node-lost: paris1
    expect:
      fenced: [paris1]
      running: {shop: paris2}

  - step: the ticket is revoked so that Rome can take over
    revoke: shop-ticket
    expect:
      stopped: [shop]
      order: [stop shop_srv on paris2, stop shop_ip on paris2]
