title: "Active/active: all nodes serve requests, and the addresses of a lost node move to the others"
cluster: cluster.xml

steps:
  - step: every node has a proxy and an address
    expect:
      running: {front: [n1, n2, n3], addresses: [n1, n2, n3]}

  - node-lost: n3
    expect:
      fenced: [n3]
      running: {front: [n1, n2], addresses: [n1, n2]}
      done: ["start address"]
      not-done: ["stop haproxy"]

  - step: n3 rejoins and serves requests again
    node-joined: n3
    expect:
      running: {front: [n1, n2, n3]}
