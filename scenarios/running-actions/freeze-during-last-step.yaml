title: A migrated guest keeps running if quorum is lost during the stop on its source
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  property no-quorum-policy=freeze
  primitive guest VirtualDomain params config=/etc/guest.xml meta allow-migrate=true \
    op monitor interval=10s op migrate_to timeout=600s op migrate_from timeout=600s
  location guest-home guest 100: n3
timing: {operation: 15s}
steps:
  - move: {resource: guest, to: n2}
    during:
      action: stop guest on n3
      disturbance: {type: blackout, node: all, for: 12s}
    wait: 2min
    expect:
      not-done: [stop guest on n2, start guest]
