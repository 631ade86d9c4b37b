title: A resource does not outlive its ticket on a node that was fenced three times
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n3
  rsc_ticket db-needs-site site: db loss-policy=fence
steps:
  - grant: site
  - node-lost: n3
  - node-joined: n3
  - node-lost: n3
  - node-joined: n3
  - node-lost: n3
  - node-joined: n3
  - {revoke: site, expect: {stopped: db, fenced: n3}}
