title: No resources fail over until the fencing of a lost node is confirmed
cluster: cluster.xml

steps:
  - step: n1 is isolated and stops its resources, but n2 cannot confirm this because fencing fails
    fencing-fails: n1
    node-isolated: n1
    expect:
      stopped: shop
      believed: {shop: n1}
      fenced: []
      nodes: {n1: unclean}
      not-done: ["start shop_ip", "start shop_srv"]

  - step: the fence device works again, and the next event triggers a retry
    fencing-works: n1
    attribute: {node: n2, name: rack, value: 2}
    expect:
      fenced: [n1]
      running: {shop: n2}
      order: [fence n1, start shop_ip on n2]
