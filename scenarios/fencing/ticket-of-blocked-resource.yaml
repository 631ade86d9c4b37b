title: A blocked resource that loses its ticket gets its node fenced
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive store Dummy op monitor interval=10s
  primitive batch Dummy op monitor interval=10s
  group jobs store batch
  location jobs-home jobs 1000: n3
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n3
  rsc_ticket needs-site site: batch loss-policy=stop
timing: {reboot: 30s}
steps:
  - grant: site
  - operation-fails: {resource: batch, operation: stop, node: n3}
    operation-hangs: {resource: batch, operation: start, node: n3}
    service-fails: {resource: batch, rc: 1}
    wait: 6min
    expect: {running: {store: n3, db: n3}, failed: batch}
  - {revoke: site, wait: 20s, expect: {stopped: batch, fenced: n3}}
