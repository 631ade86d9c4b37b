title: Without fencing, a partition between two nodes causes split brain
cluster: without-fencing.crm


steps:
  - step: each node assumes that the other is down
    cut: node1
    expect:
      running: {shop: [node1, node2]}
      quorum: true

  - step: the network is restored, and the duplicate instances are stopped
    heal: all
    expect:
      running: {shop: node1}

  - step: the other node is isolated
    cut: node2
    expect:
      running: {shop: [node1, node2]}

  - step: the network is restored again
    heal: all
    expect:
      running: {shop: node1}
