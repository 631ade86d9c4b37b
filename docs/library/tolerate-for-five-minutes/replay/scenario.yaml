title: Services leave a node only after it has been degraded for five minutes
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
  location shop-on-n2 shop 10: n2
  rsc_defaults resource-stickiness=100
policies: [../tolerate-for-five-minutes.drl]
steps:
  - attribute: {node: n2, name: degraded, value: "true"}
  - wait: 4m
  - step: a short recovery restarts the five minutes
    attribute: {node: n2, name: degraded, value: "false"}
  - attribute: {node: n2, name: degraded, value: "true"}
  - wait: 290s
    expect: {running: {shop: n2}}
  - wait: 15s
    expect: {running: {shop: {one-of: [n1, n3]}, cache: [n1, n2, n3]}}
