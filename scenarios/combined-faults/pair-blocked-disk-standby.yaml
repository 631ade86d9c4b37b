title: A member of a pair with a blocked disk can be put into standby
cluster: |
  node 1: n1
  node 2: n2
  primitive power stonith:fence_lab
  primitive vm Dummy meta allow-migrate=true op monitor interval=10s
  location home vm 100: n2
steps:
  - wait: 30s
  - disk-slow: {node: n2, by: 1h}
  - standby: n2
    expect: {within: 5min, running: {vm: n1}, fenced: []}
