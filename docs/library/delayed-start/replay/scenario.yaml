title: The application starts two minutes after its database
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
  clone db-clone db meta promotable=true
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app meta starts-after=db
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  rsc_defaults resource-stickiness=100
policies: [../delayed-start.drl]
steps:
  - expect: {promoted: {db: n1}, stopped: shop}
  - wait: 100s
    expect: {stopped: shop}
  - wait: 30s
    expect: {running: {shop: n1}}
  - step: a failover of the application does not wait
    node-lost: n1
    expect: {running: {shop: n2}}
  - stop: [shop, db-clone]
  - step: an earlier start of the database does not count
    wait: 5m
  - start: [db-clone, shop]
    expect: {stopped: shop}
