title: A server that was fenced long ago does not block its peer after a maintenance and a reboot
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
  - property: {maintenance-mode: true}
  - property: {maintenance-mode: false}
  - node-reboots: n1
    wait: 10min
    expect: {running: {db: n1}}
