title: A replica is promoted only while no other one is left
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
  clone db-clone db meta promotable=true
policies: [../primary-of-last-resort.drl]
steps:
  - node-attribute: {node: n1, name: primary, value: last-resort}
    expect: {promoted: {db: {one-of: [n2, n3]}}}
  - standby: n3
    expect: {promoted: {db: n2}}
  - node-lost: n2
    expect: {promoted: {db: n1}}
  - online: n3
    expect: {promoted: {db: n3}}
