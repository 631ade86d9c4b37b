title: One of two members catches up after a restore without an operator
cluster: |
  node 1: n1
  node 2: n2
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  primitive power stonith:fence_sim
steps:
  - backup: n2
  - move: {resource: db, to: n2}
  - node-lost: n1
    restore: n2
  - node-joined: [n1, n2]
    wait: 10s
    expect: {quorum: true, running: {db: n2}}
  - node-lost: n1
    expect: {quorum: true, running: {db: n2}}
