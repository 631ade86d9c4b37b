title: Three failures within five minutes move a service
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
  location shop-on-n1 shop 10: n1
  location shop-on-n2 shop 5: n2
  rsc_defaults resource-stickiness=100
policies: [../failure-burst.drl]
invariants:
  must-run: [shop, cache-clone]
steps:
  - service-fails: shop-app
  - wait: 6m
  - service-fails: shop-ip
  - step: the first failure no longer counts
    service-fails: shop-app
    expect: {running: {shop: n1}}
  - service-fails: shop-app
    expect: {running: {shop: n2}}
