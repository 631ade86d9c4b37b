title: A restored member and an outdated one do not erase an acknowledged change
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  primitive power stonith:fence_sim
steps:
  - backup: n2
  - node-lost: n3
  - stop: db
    expect: {stopped: db}
  - node-lost: n1
    restore: n2
  - node-joined: [n2, n3]
    wait: 60s
    expect: {quorum: false, stopped: db}
  - node-joined: n1
    wait: 10s
    expect: {quorum: true, stopped: db}
  - step: n2 has caught up and votes again
    node-lost: n1
    expect: {quorum: true, stopped: db}
