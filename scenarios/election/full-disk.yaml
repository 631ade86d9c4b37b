title: A member with a full disk does not keep a healthy majority from electing a leader
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  node 4: n4
  node 5: n5
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  location first db 100: n1
  location second db 50: n5
steps:
  - disk-full: n2
  - step: the leader fails, and n2 is next in seniority
    node-lost: n1
    expect: {quorum: true, running: {db: n5}}
