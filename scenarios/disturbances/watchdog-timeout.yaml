title: A pause resets a host only if it outlasts the watchdog
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location first db 100: n2
  location second db 50: n3
  property stonith-watchdog-timeout=-1 watchdog-timeout=6s
steps:
  - disturbance: {type: service-pause, node: n2, for: 5.8s}
    expect: {nothing-moved: true, fenced: []}
  - disturbance: {type: service-pause, node: n2, for: 6.2s}
    expect: {fenced: n2, running: {db: n3}}
  - step: A disturbance does not thaw a frozen host
    host-frozen: n1
    disturbance: {type: pause, node: all, for: 0.5s}
    expect: {quorum: false}
