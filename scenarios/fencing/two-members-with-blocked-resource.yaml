title: The member on which a resource is blocked loses the fence race
cluster: |
  node n1
  node n2
  primitive power stonith:fence_apc params pcmk_host_list="n1 n2"
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n1
timing: {fencing: 5s, reboot: 5s}
steps:
  - operation-fails: {resource: db, operation: stop, node: n1}
  - operation-fails: {resource: db, operation: probe, node: n1}
  - {service-fails: {resource: db, rc: 1}, wait: 5min}
  - {cut: n1, wait: 1min, expect: {running: {db: n2}}}
