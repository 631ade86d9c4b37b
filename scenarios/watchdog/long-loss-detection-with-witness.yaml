title: With a long loss detection time, the survivor is not reset while it waits for the witness's vote
cluster: |
  node 1: n1
  node 2: n2
  primitive db Dummy op monitor interval=10s
  location home db 100: n2
  property stonith-watchdog-timeout=10s witness=w loss-detection=10s
steps:
  - wait: 30s
    expect: {running: {db: n2}}
  - step: the idle leader loses power
    node-lost: n1
    wait: 5min
    expect:
      running: {db: n2}
      nodes: {n1: offline, n2: online}
      quorum: true
