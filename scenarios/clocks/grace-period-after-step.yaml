title: A grace period is no needless outage after the clocks were set forward
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive web Dummy op monitor interval=10s
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
policies: [../../docs/library/lost-node-grace-period/lost-node-grace-period.drl]
invariants: {no-needless-outage: true}
steps:
  - clock-step: {node: [n1, n2, n3], forward: 5m}
  - node-lost: n1
    expect: {fenced: []}
  - wait: 3m
    expect: {fenced: n1, running: {web: n2}}
