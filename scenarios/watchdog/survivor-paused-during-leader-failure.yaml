title: A survivor that is paused while its leader loses power is not reset
cluster: |
  node 1: n1
  node 2: n2
  primitive db Dummy op monitor interval=10s
  location home db 100: n2
  property stonith-watchdog-timeout=-1 witness=w
steps:
  - wait: 30s
    expect: {running: {db: n2}}
  - node-lost: n1
    disturbance: {type: pause, node: n2, for: 4.85s}
    wait: 2min
    expect:
      running: {db: n2}
      nodes: {n1: offline, n2: online}
      quorum: true
