title: A new leader completes the migration of an unmanaged guest once it is managed again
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
  - move: {resource: guest, to: n2}
    during: {action: migrate_to guest, unmanage: guest, node-lost: n1}
    expect:
      not-done: [stop guest, start guest]
  - manage: guest
    expect:
      done: [migrate_from guest on n2, stop guest on n3]
      not-done: [start guest]
      running: {guest: n2}
