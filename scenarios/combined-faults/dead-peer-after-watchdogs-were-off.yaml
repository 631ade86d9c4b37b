title: A fenced server does not block its peer after watchdog fencing was disabled for a while
cluster: |
  node 1: n1
  node 2: n2
  primitive db Dummy op monitor interval=10s
  property stonith-watchdog-timeout=-1 watchdog-timeout=5s witness=w
steps:
  - wait: 30s
  - step: n2 breaks, is fenced, and waits for spare parts
    node-lost: n2
    wait: 2min
    expect: {nodes: {n2: offline}, running: {db: n1}}
  - property: {stonith-watchdog-timeout: 0}
  - property: {stonith-watchdog-timeout: -1}
  - node-reboots: n1
    wait: 10min
    expect: {running: {db: n1}}
