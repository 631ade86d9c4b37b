title: A cordoned node keeps its resources and receives no new ones
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive mail Dummy op monitor interval=10s
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location mail-on-n2 mail 10: n2
  location mail-on-n1 mail 20: n1
  location shop-on-n2 shop 10: n2
  property policy-stop-limit=100%
  rsc_defaults resource-stickiness=100
policies: [../cordon.drl]
steps:
  - expect: {running: {mail: n1, shop: n2}}
  - node-attribute: {node: n2, name: cordon, value: "true"}
    expect: {nothing-moved: true}
  - node-lost: n1
    expect: {running: {mail: n3, shop: n2, cache: [n2, n3]}}
