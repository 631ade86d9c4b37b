title: The CIB of a cluster on Kafka keeps its resources without quorum
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  property cluster-transport=kafka
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n3
steps:
  - disturbance: {type: blackout, node: all, for: 60s}
    wait: 2min
    expect:
      not-done: [stop db]
      running: {db: n3}
