title: A service fails back after the node has been healthy for ten minutes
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
  location shop-on-n1 shop 1000: n1
  location db-on-n1 db-clone role=Promoted 100: n1
  rsc_defaults resource-stickiness=100
policies: [../only-after-healthy-minutes.drl]
invariants:
  must-run: [shop, db-clone]
steps:
  - wait: 11m
    expect: {running: {shop: n1}}
  - node-lost: n1
  - node-joined: n1
    expect: {running: {shop: n2}, promoted: {db: n2}, unpromoted: {db: [n1, n3]}}
  - wait: 9m
    expect: {nothing-moved: true}
  - wait: 2m
    expect: {running: {shop: n1}, promoted: {db: n1}}
  - step: a rolling reboot
    node-leaves: n1
  - node-joined: n1
  - node-leaves: n2
  - node-joined: n2
  - step: only nodes that have just rejoined are left
    standby: n3
    expect: {running: {shop: n1}, promoted: {db: n1}}
