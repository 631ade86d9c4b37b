title: An unmanaged resource whose agent has changed is restarted once it is managed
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
  - configure: |
      node 1: n1
      node 2: n2
      node 3: n3
      primitive power stonith:fence_lab
      primitive db ocf:pacemaker:Dummy params fake=new meta is-managed=false op monitor interval=10s
      location home db 100: n3
      location second db 50: n1
    wait: 30s
    expect: {running: {db: n3}, believed: {db: n3}, fail-count: {db: {n3: 0}}}
  - manage: db
    expect: {order: [stop db on n3, start db on n3]}
  - step: an unrelated event
    attribute: {node: n1, name: a, value: 1}
    expect: {nothing-moved: true}
