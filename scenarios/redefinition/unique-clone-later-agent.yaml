title: A clone that was globally unique is restarted once when its agent changes later
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  clone c db meta globally-unique=true
steps:
  - configure: |
      node 1: n1
      node 2: n2
      node 3: n3
      primitive power stonith:fence_lab
      primitive db Dummy op monitor interval=10s
      clone c db
  - configure: |
      node 1: n1
      node 2: n2
      node 3: n3
      primitive power stonith:fence_lab
      primitive db ocf:pacemaker:Dummy op monitor interval=10s
      clone c db
    expect: {running: {db: [n1, n2, n3]}}
  - step: an unrelated event
    attribute: {node: n1, name: a, value: 1}
    expect: {nothing-moved: true}
