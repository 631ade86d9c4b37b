title: Guests leave a busy node one at a time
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
  primitive small Dummy op monitor interval=10s utilization memory=2
  primitive medium Dummy op monitor interval=10s utilization memory=4
  primitive large Dummy op monitor interval=10s utilization memory=8
  location small-on-n1 small 10: n1
  location medium-on-n1 medium 10: n1
  location large-on-n1 large 10: n1
  rsc_defaults resource-stickiness=100
policies: [../rebalance-busy-node.drl]
steps:
  - {attribute: {node: n1, name: load, value: 90}, wait: 3m}
  - step: another high value does not restart the five minutes
    attribute: {node: n1, name: load, value: 95}
    wait: 110s
    expect: {nothing-moved: true}
  - wait: 20s
    expect: {running: {small: {one-of: [n2, n3]}, medium: n1, large: n1}}
  - wait: 9m
    expect: {nothing-moved: true}
  - wait: 70s
    expect: {running: {medium: {one-of: [n2, n3]}, large: n1}}
  - attribute: {node: n1, name: load, value: 60}
    wait: 20m
    expect: {nothing-moved: true}
