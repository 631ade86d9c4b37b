title: A service fails over on a holiday, and returns on the next day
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
  location shop-on-n2 shop 1000: n2
  property time-zone=Europe/Vienna
policies: [../holidays.drl]
start: 2027-01-01T22:30Z
steps:
  - node-lost: n2
    expect: {running: {shop: {one-of: [n1, n3]}}}
  - node-joined: n2
    wait: 25m
    expect: {running: {shop: {one-of: [n1, n3]}}}
  - step: the holiday ends at midnight in Vienna
    wait: 6m
    expect: {running: {shop: n2}}
