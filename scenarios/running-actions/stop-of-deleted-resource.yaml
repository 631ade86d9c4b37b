title: A file system is not stopped while its deleted database is still stopping
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive fs Dummy op monitor interval=10s
  primitive db Dummy op monitor interval=10s
  group service fs db
  location service-home service 100: n2
timing: {operation: 15s}
steps:
  - configure: |
      node n1
      node n2
      node n3
      primitive power stonith:fence_ipmilan
      primitive fs Dummy op monitor interval=10s
      group service fs
      location service-home service 100: n2
    during: {action: stop db, standby: n2}
    expect:
      order: [stop db, stop fs]
