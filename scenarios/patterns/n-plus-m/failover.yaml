title: "N+M: two spares share the services of failed workers"
cluster: cluster.xml

steps:
  - step: each node but the spares runs a service
    expect:
      running: {sales: a1, stock: a2, mail: a3}

  - step: two workers fail in turn
    node-lost: a1
    expect:
      fenced: [a1]
      running: {sales: s1, stock: a2, mail: a3}

  - node-lost: a2
    expect:
      fenced: [a2]
      running: {sales: s1, stock: s2, mail: a3}
      not-done: ["stop sales_srv"]

  - step: both workers rejoin; services do not fail back
    node-joined: [a1, a2]
    expect:
      running: {sales: s1, stock: s2, mail: a3}
