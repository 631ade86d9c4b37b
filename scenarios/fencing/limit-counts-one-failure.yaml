title: Earlier fencings for other failures do not count towards the limit
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive batch Dummy op monitor interval=10s
  location batch-home batch 1000: n3
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n2
steps:
  - node-lost: n3
  - node-joined: n3
  - node-lost: n3
  - node-joined: n3
  - node-lost: n3
  - node-joined: n3
  - step: the first failed stop of batch
    operation-fails: {resource: batch, operation: stop, node: n3}
    service-fails: {resource: batch, rc: 1}
    expect: {fenced: n3, running: {batch: {one-of: [n1, n2]}}}
  - {service-fails: db, expect: {running: {db: n2}}}
