title: A clone whose agent and globally-unique change together is restarted once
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
      primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
      clone c db meta promotable=true
    expect: {promoted: {db: {count: 1}}}
  - step: an unrelated event
    attribute: {node: n1, name: a, value: 1}
    expect: {nothing-moved: true}
