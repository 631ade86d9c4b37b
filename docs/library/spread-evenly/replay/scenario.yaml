title: The services of a tier spread over the available nodes
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive w1-ip Dummy op monitor interval=10s
  primitive w1-app Dummy op monitor interval=10s
  group w1 w1-ip w1-app meta tier=web
  primitive w2 Dummy meta tier=web op monitor interval=10s
  primitive w3 Dummy meta tier=web op monitor interval=10s
  primitive w4 Dummy meta tier=web op monitor interval=10s
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache meta tier=web
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location all-on-n1 { w1 w2 w3 w4 } 50: n1
  rsc_defaults resource-stickiness=1
policies: [../spread-evenly.drl]
invariants:
  must-run: [w1, w2, w3, w4, cache-clone]
steps:
  - step: they spread, although all prefer n1
    expect: {running: {w1: n1, w2: n2, w3: n3, w4: n1, cache: [n1, n2, n3]}}
  - step: after a node failure, each remaining node runs two
    node-lost: n3
    expect: {running: {w1: n1, w2: n2, w3: n2, w4: n1}}
