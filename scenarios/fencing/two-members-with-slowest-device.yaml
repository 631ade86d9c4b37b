title: One of two members survives a partition even if the devices outlast their timeout
cluster: |
  node n1
  node n2
  primitive power stonith:fence_ipmilan
  primitive db Dummy op monitor interval=10s
timing: {fencing: 90s}
steps:
  - {cut: n1, wait: 6min, expect: {running: {db: {count: 1}}}}
