title: A lost node has two minutes to return
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
  clone db-clone db meta promotable=true
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location shop-on-n1 shop 10: n1
  rsc_defaults resource-stickiness=100
policies: [../lost-node-grace-period.drl]
steps:
  - expect: {running: {shop: n1}, promoted: {db: n1}}
  - step: a short network failure
    cut: n3
    expect: {fenced: []}
  - heal: all
    expect: {fenced: [], nodes: {n3: online}}
  - node-lost: n1
    expect: {fenced: [], stopped: shop, unpromoted: {db: [n2, n3]}}
  - wait: 90s
    expect: {fenced: []}
  - wait: 1m
    expect: {fenced: n1, running: {shop: n2}, promoted: {db: n2}}
