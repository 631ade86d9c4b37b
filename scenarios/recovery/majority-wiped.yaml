title: Two wiped members do not form a new cluster while the third is down
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  primitive power stonith:fence_sim
steps:
  - node-lost: n1
    wipe: [n2, n3]
  - node-joined: [n2, n3]
    wait: 60s
    expect: {quorum: false}
  - node-joined: n1
    wait: 10s
    expect: {quorum: false, stopped: db}
  - recover: n1
    expect: {quorum: true, running: {db: n1}}
