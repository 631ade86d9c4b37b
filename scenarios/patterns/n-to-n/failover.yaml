title: "N-to-N: the services of a lost node are spread over the remaining nodes"
cluster: cluster.xml

steps:
  - step: six services on four nodes
    expect:
      running: {s1: n1, s2: n2, s3: n3, s4: n4}

  - node-lost: n1
    expect:
      fenced: [n1]
      running: {s2: n2, s3: n3, s4: n4}
      done: ["start s1"]
      not-done: ["stop *"]

  - step: n1 rejoins; services do not fail back
    node-joined: n1
    expect:
      not-done: ["stop *"]
