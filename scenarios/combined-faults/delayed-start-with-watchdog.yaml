title: A start delay does not let an isolated member outlive its watchdog fencing
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy meta target-role=Stopped op monitor interval=10s op start start-delay=60s
  location home db 100: n3
  property stonith-watchdog-timeout=-1 watchdog-timeout=5s no-quorum-policy=freeze
steps:
  - wait: 30s
  - start: db
    during: {action: start db on n3, cut: n3}
    wait: 5min
    expect: {running: {db: {one-of: [n1, n2]}}}
