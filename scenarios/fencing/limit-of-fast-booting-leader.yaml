title: The limit holds for a leader that is back before the others have noticed its fencing
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive db Dummy op monitor interval=10s op start on-fail=fence interval=0
  location db-home db 100: n1
timing: {reboot: 5s}
steps:
  - operation-fails: {resource: db, operation: start, node: n1}
    service-fails: db
    wait: 2min
    expect: {fenced: n1, blocked: db}
  - {wait: 20min, expect: {fenced: []}}
