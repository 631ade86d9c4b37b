title: A guest migrates back if its move is cleared during the migration
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive guest VirtualDomain params config=/etc/guest.xml meta allow-migrate=true \
    op monitor interval=10s op migrate_to timeout=600s
  location guest-home guest 100: n1
steps:
  - move: {resource: guest, to: n2}
    during: {action: migrate_to guest, clear: guest}
    expect: {running: {guest: n1}, not-done: [start guest]}
  - move: {resource: guest, to: n2}
    during: {action: migrate_from guest, standby: n2}
    expect: {running: {guest: n1}, not-done: [start guest]}
