title: One restored member and the witness continue only after disaster recovery
cluster: |
  node 1: n1
  node 2: n2
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  primitive power stonith:fence_sim
  property witness=w
steps:
  - backup: n1
  - node-lost: n1
  - node-joined: n1
  - node-lost: n2
  - node-joined: n2
  - node-lost: n1
    restore: n2
  - node-joined: n2
    wait: 60s
    expect: {quorum: false, stopped: db}
  - recover: n2
    wait: 60s
    expect: {quorum: true, running: {db: n2}}
