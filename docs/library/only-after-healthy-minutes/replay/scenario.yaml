title: A service fails back after the node has been healthy for ten minutes
cluster: cluster.xml
policies: [../policy.drl]
steps:
  - expect: {running: {r1: n1}}
  - wait: 30m
    expect: {nothing-moved: true}
  - node-lost: n1
    expect: {running: {r1: n2}}
  - node-joined: n1
    expect: {running: {r1: n2}}
  - wait: 5m
    expect: {running: {r1: n2}}
  - wait: 15m
    expect: {running: {r1: n1}}
