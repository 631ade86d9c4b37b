title: A node that fails right after the cluster has started is fenced by its watchdog

cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  location second db 50: n2
  property stonith-watchdog-timeout=10s loss-detection=10s

steps:
  - node-lost: n1
    wait: 5min
    expect: {running: {db: n2}}
