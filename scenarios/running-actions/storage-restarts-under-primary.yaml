title: A file system stops before its primary is demoted for a restart of the storage
cluster: |
  node n1
  node n2
  primitive power stonith:fence_virsh
  primitive storage Dummy op monitor interval=10s
  clone storage-clone storage meta interleave=true
  primitive db Stateful op monitor interval=10s role=Promoted op monitor interval=11s
  clone db-clone db meta promotable=true interleave=true
  primitive fs Dummy op monitor interval=10s
  order storage-first Mandatory: storage-clone db-clone
  order primary-first Mandatory: db-clone:promote fs:start
  colocation with-primary inf: fs db-clone:Promoted
timing: {operation: 10s}
steps:
  - parameters: {resource: storage, set: {state: /run/storage}}
    expect: {order: [stop fs, demote db, promote db, start fs], running: {fs: {count: 1}}}
