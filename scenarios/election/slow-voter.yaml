title: A candidate waits for a slow vote that it needs, without stopping resources
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  location first db 100: n2
steps:
  - disk-slow: {node: n3, by: 4s}
  - node-lost: n1
    expect: {quorum: true, fenced: n1, running: {db: n2}, not-done: stop db}
