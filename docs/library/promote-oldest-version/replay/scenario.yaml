title: The primary has the oldest version that runs
cluster: |
  node 1: n1 attributes db-version=2.10.0
  node 2: n2 attributes db-version=2.8.0
  node 3: n3 attributes db-version=2.9.1
  primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
  clone db-clone db meta promotable=true version-attribute=db-version
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  colocation shop-with-db inf: shop db-clone:Promoted
policies: [../promote-oldest-version.drl]
steps:
  - expect: {promoted: {db: n2}}
  - node-attribute: {node: n2, name: db-version, value: 2.10.0}
    expect: {promoted: {db: n3}, running: {shop: n3}}
  - step: without an older instance, a newer one takes over
    node-lost: n3
    expect: {promoted: {db: {one-of: [n1, n2]}}}
