title: The cluster converges although only probes find an unmanaged resource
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
    expect: {running: {db: n3}, nothing-moved: true, fenced: []}
