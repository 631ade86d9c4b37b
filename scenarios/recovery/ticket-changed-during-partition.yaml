title: A member that was isolated does not undo ticket changes when it returns
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  rsc_ticket db-needs-site site: db loss-policy=stop
  property stonith-watchdog-timeout=10s
steps:
  - grant: site
    expect: {running: {db: n1}}
  - cut: n3
  - revoke: site
    expect: {stopped: db}
  - heal: all
    expect: {stopped: db}
  - cut: n2
  - grant: site
  - heal: all
    expect: {running: {db: n1}}
  - cut: n3
  - ticket-standby: site
  - heal: all
    expect: {stopped: db}
