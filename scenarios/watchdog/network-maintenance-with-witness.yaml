title: In maintenance mode two servers with a witness survive a network outage
cluster: |
  node 1: n1
  node 2: n2
  primitive db Dummy op monitor interval=10s
  primitive web Dummy op monitor interval=10s
  location db-home db 100: n1
  location web-home web 100: n2
  property stonith-watchdog-timeout=10s witness=w
steps:
  - wait: 10s
  - property: {maintenance-mode: true}
  - cut: n2
    wait: 10min
    expect: {running: {db: n1, web: n2}, fenced: [], nothing-moved: true}
  - heal: all
    wait: 30s
  - property: {maintenance-mode: false}
    wait: 30s
    expect: {running: {db: n1, web: n2}, fenced: [], nothing-moved: true}
