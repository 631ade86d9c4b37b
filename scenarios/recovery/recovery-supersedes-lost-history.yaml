title: After disaster recovery, a returning member does not undo newer changes
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  primitive power stonith:fence_sim
steps:
  - backup: n1
  - node-lost: n1
  - node-joined: n1
  - node-lost: n2
  - node-joined: n2
  - stop: db
  - node-lost: n3
    restore: [n1, n2]
  - node-joined: n1
  - step: one member of three cannot recover
    recover: n1
    expect: {quorum: false}
  - node-joined: n2
    wait: 30s
    expect: {quorum: false, stopped: db}
  - recover: n1
    expect: {quorum: true, running: {db: n1}}
  - move: {resource: db, to: n2}
  - node-joined: n3
    expect: {running: {db: n2}}
