title: A resource that only probes find is stopped before it starts elsewhere
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  location home db 100: n3
  location second db 50: n1
steps:
  - unmanage: db
  - operation-fails: {resource: db, node: n3, operation: monitor, rc: 7, times: 100000}
    wait: 1s
  - parameters: {resource: db, set: {fake: new}}
    wait: 90s
  - standby: n3
  - manage: db
    wait: 60s
    expect: {running: {db: n1}, order: [stop db on n3, start db on n1]}
