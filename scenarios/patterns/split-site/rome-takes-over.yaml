title: "Split site: Rome starts the service when it is granted the ticket, and not before"
cluster: rome.xml
quorum: {two-node: true}

steps:
  - step: Paris fails; Rome does not detect this and has no ticket
    expect:
      stopped: [shop]

  - grant: shop-ticket
    expect:
      running: {shop: rome1}

  - step: the ticket is put in standby for a planned return to Paris
    ticket-standby: shop-ticket
    expect:
      stopped: [shop]

  - ticket-activate: shop-ticket
    expect:
      running: {shop: rome1}
