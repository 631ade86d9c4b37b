title: A node may shut down without stopping its unmanaged resources
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  primitive web Dummy op monitor interval=10s
  clone webs web
  location home db 100: n3
steps:
  - unmanage: db
  - unmanage: webs
  - node-reboots: n3
  - manage: webs
  - manage: db
    expect: {running: {db: n3, web: [n1, n2, n3]}, fenced: []}
