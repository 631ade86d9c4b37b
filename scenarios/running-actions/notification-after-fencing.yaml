title: The remaining instances are notified after a node with a failed stop was fenced
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive db Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
  clone db-clone db meta promotable=true notify=true
steps:
  - operation-fails: {resource: db, operation: stop, node: n3}
    standby: n3
    expect:
      order: [fence n3, notify db on n1]
