title: A shared prerequisite does not make a failover wait for a migration
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive guest VirtualDomain params config=/etc/guest.xml meta allow-migrate=true \
    op monitor interval=10s op migrate_to timeout=600s
  location guest-home guest 100: n1
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n3
  location db-second db 50: n1
  primitive storage Dummy
  clone storage-clone storage meta interleave=true
  order storage-before-guest Mandatory: storage-clone guest
  order storage-before-db Mandatory: storage-clone db
  colocation guest-with-storage inf: guest storage-clone
  colocation db-with-storage inf: db storage-clone
steps:
  - operation-hangs: {resource: guest, operation: migrate_to, times: 1}
  - move: {resource: guest, to: n2}
    during: {action: migrate_to guest, node-lost: n3}
    expect:
      order: [fence n3, start db on n1, stop guest on n1]
      fenced: n3
