title: A fenced member does not keep a ticket granted while the cluster has no quorum

cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
  rsc_ticket needs-site site: db loss-policy=stop
  property stonith-watchdog-timeout=10s

steps:
  - grant: site
    expect: {running: {db: n1}}
  - cut: n3
    wait: 30s
  - node-lost: [n1, n2]
    wait: 5min
  - node-joined: [n1, n2]
    wait: 100s
    expect: {stopped: db}
