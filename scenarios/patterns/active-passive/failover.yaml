title: "Active/passive: the service runs on one node, and does not fail back"
cluster: cluster.xml

steps:
  - step: the service runs on the preferred node
    expect:
      running: {shop: n1}

  - step: n1 is lost; it is fenced first, because it may still run the service
    node-lost: n1
    expect:
      fenced: [n1]
      running: {shop: n2}
      order: [fence n1, start shop_ip on n2, start shop_srv on n2]
      nodes: {n1: offline}

  - step: n1 rejoins; stickiness keeps the service on its node
    node-joined: n1
    expect:
      running: {shop: n2}
      not-done: ["stop shop_srv", "stop shop_ip"]
