title: After a planned stop of both servers, the one that stopped first can start with the witness
cluster: |
  node 1: n1
  node 2: n2
  primitive db Dummy op monitor interval=10s
  property stonith-watchdog-timeout=10s witness=w
steps:
  - wait: 10s
  - step: no operator changes the configuration between the two shutdowns
    node-leaves: [n2, n1]
  - node-joined: n2
    wait: 5min
    expect: {fenced: [], running: {db: n2}}
