title: Services keep running when the leader has a full disk and another member is lost

cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  location home db 100: n1

steps:
  - disk-full: n1
  - node-lost: n3
    wait: 100s
    expect: {running: {db: n1}}
  - node-joined: n3
    wait: 100s
  - move: {resource: db, to: n3}
    expect: {running: {db: n3}}
