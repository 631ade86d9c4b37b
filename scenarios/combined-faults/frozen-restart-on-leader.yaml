title: An isolated leader does not restart a resource after its watchdog fencing
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s op start start-delay=2s
  location home db 100: n1
  property stonith-watchdog-timeout=-1 watchdog-timeout=5s no-quorum-policy=freeze
steps:
  - wait: 30s
  - step: without the network, the monitor keeps failing; n1 is idle between each stop and start
    cut: n1
    operation-fails: {resource: db, operation: monitor, node: n1, times: 20}
    wait: 2min
    expect: {running: {db: {one-of: [n2, n3]}}}
