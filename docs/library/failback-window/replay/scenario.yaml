title: A service fails back in a five-minute window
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
  location shop-on-n1 shop 100: n1
  property time-zone=UTC
policies: [../failback-window.drl]
invariants:
  must-run: [shop]
start: 2026-01-01T01:57Z
steps:
  - node-lost: n1
  - node-joined: n1
    expect: {running: {shop: n2}}
  - wait: 2m
    expect: {running: {shop: n2}}
  - wait: 2m
    expect: {running: {shop: n1}}
  - wait: 5m
  - node-lost: n1
  - step: the window has closed
    node-joined: n1
    expect: {running: {shop: n2}}
