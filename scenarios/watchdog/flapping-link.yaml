title: The watchdog wait restarts when a node is lost again
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location first db 100: n3
  location second db 50: n1
  property stonith-watchdog-timeout=10s
timing: {operation: 5s, loss: 1s}
steps:
  - step: n3 is lost again just before the first wait ends
    link-flaps: {node: n3, down: 2500ms, up: 12500ms}
    expect: {running: {db: n1}}
