title: A service fails over only when an operator moves it
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app meta auto-failover=false
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  rsc_defaults resource-stickiness=100
policies: [../manual-failover.drl]
steps:
  - service-fails: shop-app
    expect: {running: {shop: n1}}
  - node-lost: n1
    expect: {fenced: n1, stopped: shop}
  - move: {resource: shop, to: n3}
    expect: {running: {shop: n3}}
  - clear: shop
  - node-joined: n1
    expect: {running: {shop: n3}}
