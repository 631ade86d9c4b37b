title: An instance that was demoted earlier also restarts with new parameters
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_virsh
  primitive db Stateful op monitor interval=10s role=Promoted op monitor interval=11s
  clone db-clone db meta promotable=true
  location home db-clone role=Promoted 100: n1
steps:
  - configure: |
      node n1
      node n2
      node n3
      primitive power stonith:fence_virsh
      primitive db Stateful op monitor interval=10s role=Promoted op monitor interval=11s
      clone db-clone db meta promotable=true
      location home db-clone role=Promoted 100: n2
    expect: {done: demote db on n1, promoted: {db: n2}}
  - parameters: {resource: db, set: {state: /run/db}}
    expect: {done: [start db on n1, start db on n2, start db on n3]}
