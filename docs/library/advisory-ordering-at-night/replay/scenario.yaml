title: An ordering is advisory at night and mandatory during the day
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache meta advisory-at-night=true
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive disk Dummy op monitor interval=10s
  primitive mail Dummy op monitor interval=10s
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  order cache-before-shop Mandatory: cache-clone shop
  order disk-before-mail Mandatory: disk mail
  rsc_defaults resource-stickiness=100
  property time-zone=UTC
policies: [../advisory-ordering-at-night.drl]
invariants:
  must-run: [shop, mail]
start: 2026-01-01T05:58Z
steps:
  - step: night
    stop: [cache-clone, disk]
    expect: {running: {shop: n1}, stopped: mail}
  - step: morning
    wait: 3m
    expect: {stopped: shop}
