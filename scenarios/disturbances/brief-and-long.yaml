title: Disturbances of up to 6 s have no effect, and a longer one causes a failover
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_ipmilan params pcmk_host_list="n1 n2 n3"
  primitive db Dummy op monitor interval=10s
  location first db 100: n1
  location second db 50: n2
steps:
  - step: The active host is paused for a snapshot
    disturbance: {type: pause, node: n1, for: 6s}
    expect: {nothing-moved: true, fenced: [], running: {db: n1}}
  - step: The node service of a follower is paused
    disturbance: {type: service-pause, node: n2, for: 6s}
    expect: {nothing-moved: true, fenced: []}
  - step: The switch restarts
    disturbance: {type: blackout, node: all, for: 6s}
    expect: {nothing-moved: true, fenced: []}
  - step: The active host is unreachable for longer than loss-detection
    disturbance: {type: blackout, node: n1, for: 12s}
    expect: {fenced: n1, running: {db: n2}}
