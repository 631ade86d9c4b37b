title: A ticket grant survives a rolling restart, but not a restart of the whole cluster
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
  - node-leaves: n1
  - node-joined: n1
  - node-leaves: n2
  - node-joined: n2
  - node-leaves: n3
  - node-joined: n3
  - node-lost: n1
  - node-joined: n1
    expect: {running: {db: n1}}
  - step: the site loses power, and its ticket may be granted to another site
    node-lost: [n1, n2, n3]
  - node-joined: [n1, n2, n3]
    expect: {quorum: true, stopped: db}
  - node-lost: n1
  - node-joined: n1
    expect: {stopped: db}
  - grant: site
    expect: {running: {db: n1}}
