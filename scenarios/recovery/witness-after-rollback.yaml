title: Failover with a witness works after both members were rolled back to disk images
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
  - roll-back: [n1, n2]
  - node-joined: [n1, n2]
    wait: 30s
    expect: {quorum: true, running: {db: n1}}
  - node-lost: n1
    wait: 30s
    expect: {quorum: true, running: {db: n2}}
