title: A failed stop after a migration is attributed to the source
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive guest VirtualDomain params config=/etc/guest.xml meta allow-migrate=true \
    op monitor interval=10s op migrate_to timeout=600s op migrate_from timeout=600s
  location guest-home guest 100: n3
timing: {operation: 15s}
steps:
  - operation-fails: {resource: guest, operation: stop, node: n3}
  - move: {resource: guest, to: n2}
    expect:
      fenced: n3
      because: {guest: failed on n3}
