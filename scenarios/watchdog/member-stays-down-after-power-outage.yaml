title: After a power outage, the watchdog still fences the member that does not return
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location first db 100: n3
  location second db 50: n1
  property stonith-watchdog-timeout=10s
steps:
  - wait: 10s
  - node-lost: [n1, n2, n3]
  - node-joined: [n1, n2]
    expect: {running: {db: n1}}
