title: A start that waits for a commit is withdrawn if that commit disables the resource
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  node 4: n4
  node 5: n5
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  location home db 100: n5
  location second db 50: n2
  location power-home power 50: n1
  property enable-startup-probes=false
steps:
  - wait: 30s
  - node-leaves: [n4, n5]
  - disk-slow: {node: [n1, n2, n3], by: 3s}
  - node-joined: [n4, n5]
    during: {action: stop db on n2, stop: db}
    wait: 1min
    expect: {not-done: "start db"}
