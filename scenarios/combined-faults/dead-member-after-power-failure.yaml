title: A member that was fenced is not fenced again after the others lose power
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_lab
  primitive db Dummy op monitor interval=10s
  location home db 100: n1
steps:
  - node-lost: n3
    wait: 1min
    expect: {fenced: [n3]}
  - node-lost: [n1, n2]
  - node-joined: [n1, n2]
    wait: 2min
    expect: {running: {db: n1}, fenced: []}
