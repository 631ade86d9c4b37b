title: Six services spread over the available nodes
cluster: cluster.xml
policies: [../policy.drl]
steps:
  - step: each node runs two, although all prefer n1
    expect: {running: {w1: n1, w2: n2, w3: n3, w4: n1, w5: n2, w6: n3}}
  - wait: 2h
    expect: {nothing-moved: true}
  - step: after a node failure, each remaining node runs three
    node-lost: n3
    expect: {running: {w1: n1, w2: n2, w4: n1, w5: n2, w3: n1, w6: n2}}
