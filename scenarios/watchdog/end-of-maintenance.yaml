title: The members arm their watchdogs again when a maintenance ends
cluster: |
  node n1
  node n2
  node n3
  property stonith-watchdog-timeout=-1 watchdog-timeout=5s
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n3
steps:
  - property: {maintenance-mode: true}
  - property: {maintenance-mode: false}
    wait: 30s
  - node-lost: n3
    expect:
      fenced: n3
      running: {db: n1}
