title: A member can shut down after a parameter of its unmanaged resource has changed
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
  - parameters: {resource: db, set: {fake: new}}
    wait: 30s
    expect: {running: {db: n3}, believed: {db: n3}, fail-count: {db: {n3: 0}}}
  - node-leaves: n3
    wait: 30s
    expect: {fenced: [], nodes: {n3: offline}}
