title: The fourth failover in an hour waits
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location shop-not-on-n3 shop -inf: n3
  rsc_defaults resource-stickiness=100
policies: [../failover-limit.drl]
steps:
  - node-lost: n1
    expect: {running: {shop: n2}}
  - node-joined: n1
  - node-lost: n2
    expect: {running: {shop: n1}}
  - node-joined: n2
  - node-lost: n1
    expect: {running: {shop: n2}}
  - node-joined: n1
  - step: the limit is reached
    node-lost: n2
    expect: {stopped: shop}
  - wait: 55m
    expect: {stopped: shop}
  - step: the first failover is an hour old
    wait: 6m
    expect: {running: {shop: n1}}
