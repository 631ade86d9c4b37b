title: An election succeeds when every write takes longer than the loss detection time
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  location first db 100: n1
  location second db 50: n3
steps:
  - disk-slow: {node: [n1, n2, n3], by: 1500ms}
  - node-lost: n1
    expect: {quorum: true, fenced: n1, running: {db: n3}}
