title: With fencing, exactly one of two partitioned nodes survives, whichever is isolated
cluster: with-fencing.crm


steps:
  - step: the nodes race to fence each other; the one with the lower priority waits
    cut: node1
    expect:
      running: {shop: node1}
      fenced: [node2]

  - step: the network is restored, and node2 is powered on
    heal: all
    node-joined: node2
    expect:
      running: {shop: node1}
      nodes: {node2: online}

  - step: the other node is isolated
    cut: node2
    expect:
      running: {shop: node1}
      fenced: [node2]

  - step: the network is restored again
    heal: all
    node-joined: node2
    expect:
      running: {shop: node1}
      fenced: []
