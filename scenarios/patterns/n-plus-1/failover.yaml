title: "N+1: one spare takes over for any of three nodes, and services do not fail back"
cluster: cluster.xml

steps:
  - step: each node but the spare runs a service
    expect:
      running: {sales: a1, stock: a2, mail: a3}

  - node-lost: a2
    expect:
      fenced: [a2]
      running: {sales: a1, stock: spare, mail: a3}
      not-done: ["stop sales_srv", "stop mail_srv"]

  - step: a2 rejoins; its service stays on the spare
    node-joined: a2
    expect:
      running: {stock: spare}

  - node-lost: a3
    expect:
      fenced: [a3]
      running: {sales: a1, stock: spare, mail: spare}
