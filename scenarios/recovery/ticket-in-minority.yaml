title: A partition without quorum cannot grant a ticket
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  rsc_ticket db-needs-site site: db loss-policy=stop
  property stonith-watchdog-timeout=10s
steps:
  - node-lost: [n2, n3]
    expect: {quorum: false}
  - grant: site
  - node-joined: [n2, n3]
    expect: {quorum: true, stopped: db}
