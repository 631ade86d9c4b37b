title: Without quorum the last node stops its resources
cluster: cluster.xml

steps:
  - node-lost: [n2, n3]
    expect:
      quorum: false
      stopped: [shop]
      fenced: []

  - step: one node rejoins and restores quorum
    node-joined: n2
    expect:
      quorum: true
      fenced: [n3]
      running: {shop: n1}
