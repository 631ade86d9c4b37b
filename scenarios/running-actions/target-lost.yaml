title: The loss of the target is reported as an interrupted migration
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive guest VirtualDomain params config=/etc/guest.xml meta allow-migrate=true \
    op monitor interval=10s op migrate_to timeout=600s op migrate_from timeout=600s
  location guest-home guest 100: n1
timing: {operation: 15s}
steps:
  - move: {resource: guest, to: n2}
    during: {action: migrate_from guest, node-lost: n2}
    expect:
      fenced: n2
      because: {guest: its live migration from n1 to n2 was interrupted}
