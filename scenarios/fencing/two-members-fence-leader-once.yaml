title: The member that has fenced its leader does not fence it again when it takes over
cluster: |
  node n1
  node n2
  primitive p1 stonith:fence_ipmilan params pcmk_host_list=n1
  primitive p2 stonith:fence_ipmilan params pcmk_host_list=n2
  location p1-elsewhere p1 -inf: n1
  location p2-elsewhere p2 -inf: n2
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n1
timing: {fencing: 30s}
steps:
  - operation-fails: {resource: db, operation: stop, node: n1, times: 1}
    service-fails: db
    expect: {fenced: n1, running: {db: n2}, within: 60s}
