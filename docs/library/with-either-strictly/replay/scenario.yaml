title: The backup runs only on a node with a replica
cluster: cluster.xml
policies: [../policy.drl]
steps:
  - expect: {running: {r1: n1, r2: n2, backup: n1}}
  - wait: 2h
    expect: {nothing-moved: true}
  - node-lost: n1
    expect: {running: {r2: n2, backup: n2}}
  - node-joined: n1
    expect: {running: {r2: n2, backup: n2}}
  - step: the backup stops when no replica runs
    stop: [r1, r2]
    expect: {stopped: [r1, r2, backup]}
  - start: r1
    expect: {running: {backup: n1}}
