title: A member that is being fenced does not shoot back when the link fails
cluster: |
  node n1
  node n2
  primitive power stonith:fence_ipmilan
  primitive db Dummy op monitor interval=10s
  primitive web Dummy op monitor interval=10s
  location db-home db 100: n2
  location web-home web 100: n2
timing: {fencing: 10s}
steps:
  - operation-fails: {resource: db, operation: stop, node: n2, times: 1}
    service-fails: db
    during: {action: fence n2, cut: n1}
  - {wait: 3min, expect: {running: {db: n1, web: n1}}}
