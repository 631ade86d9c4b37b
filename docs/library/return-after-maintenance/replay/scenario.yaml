title: A service returns after maintenance, but not after a failure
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
policies: [../return-after-maintenance.drl]
steps:
  - standby: n2
    expect: {running: {shop: {one-of: [n1, n3]}}}
  - online: n2
    expect: {running: {shop: n2}}
  - node-reboots: n2
    expect: {running: {shop: n2}}
  - node-lost: n2
  - node-joined: n2
    expect: {running: {shop: {one-of: [n1, n3]}}}
