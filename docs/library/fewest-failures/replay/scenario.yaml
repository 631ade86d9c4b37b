title: A node with failures is avoided
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive mail Dummy op monitor interval=10s
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location shop-on-n1 shop 2: n1
  location mail-on-n1 mail 2: n1
  location shop-on-n2 shop 1: n2
policies: [../fewest-failures.drl]
invariants:
  must-run: [shop, mail, cache-clone]
steps:
  - expect: {running: {shop: n1, mail: n1}}
  - step: a failure does not move healthy services
    service-fails: {resource: cache, node: n1}
    expect: {running: {shop: n1, mail: n1}}
  - service-fails: {resource: cache, node: n2}
  - step: the services fail over to the node without failures
    node-lost: n1
    expect: {running: {shop: n3, mail: n3}}
