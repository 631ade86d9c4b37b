title: A leader with a blocked disk and a witness can be put into standby
cluster: |
  node 1: n1
  node 2: n2
  primitive power stonith:fence_lab
  primitive vm Dummy meta allow-migrate=true op monitor interval=10s
  location home vm 100: n1
  property witness=w
steps:
  - wait: 30s
  - disk-slow: {node: n1, by: 1h}
  - standby: n1
    expect: {within: 5min, running: {vm: n2}, fenced: []}
