title: Of two disconnected members, the one that runs the service survives
cluster: |
  node n1
  node n2
  primitive power stonith:fence_ipmilan params pcmk_host_list="n1 n2"
  primitive db ocf:heartbeat:Dummy op monitor interval=10s meta resource-stickiness=1000
  location home db 100: n2
timing: {fencing: 45s}
steps:
  - {cut: n1, wait: 3min, expect: {fenced: n1, running: {db: n2}, not-done: start db}}
  - {heal: all, node-joined: n1}
  - {move: {resource: db, to: n1}}
  - {clear: db, wait: 5s}
  - {cut: n1, wait: 3min, expect: {fenced: n2, running: {db: n1}, not-done: start db}}
  - {heal: all, node-joined: n2, wait: 5s}
  - step: a member without power gets no head start
    node-lost: n1
    expect: {running: {db: n2}, within: 60s}
