title: A leader resigns before it is cut off from its storage, and is fenced once
cluster: |
  node n1
  node n2
  node n3
  primitive disks stonith:fence_scsi params pcmk_host_list="n1 n2 n3" meta provides=unfencing
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n1
timing: {fencing: 20s}
steps:
  - operation-fails: {resource: db, operation: stop, node: n1, times: 1}
    service-fails: db
    expect: {fenced: n1, running: {db: {count: 1}}, within: 35s}
