title: A clone converges when its parameters, agent and globally-unique change back and forth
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
      primitive db Dummy params fake=new op monitor interval=10s
      clone c db
    expect: {running: {db: [n1, n2, n3]}}
  - step: an unrelated event
    attribute: {node: n1, name: a, value: 1}
    expect: {nothing-moved: true}
  - configure: |
      node 1: n1
      node 2: n2
      node 3: n3
      primitive power stonith:fence_lab
      primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
      clone c db meta globally-unique=true promotable=true
    expect: {promoted: {db: {count: 1}}}
  - step: an unrelated event
    attribute: {node: n1, name: a, value: 2}
    expect: {nothing-moved: true}
  - configure: |
      node 1: n1
      node 2: n2
      node 3: n3
      primitive power stonith:fence_lab
      primitive db Dummy op monitor interval=10s
      clone c db
    expect: {running: {db: [n1, n2, n3]}}
  - step: an unrelated event
    attribute: {node: n1, name: a, value: 3}
    expect: {nothing-moved: true}
