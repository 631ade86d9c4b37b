title: An ordered clone stops in parallel during a power failure
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s op start timeout=60s op stop timeout=60s
  clone db-clone db meta ordered=true parallel-stop-on-battery=true
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
policies: [../parallel-stop-on-battery.drl]
timing: {operation: 20s}
steps:
  - step: on mains power, the three stops take a minute
    stop: db-clone
    expect: {stopped: db-clone, order: [stop db on n3, stop db on n2, stop db on n1]}
  - step: the power fails, and the instances still start one at a time
    node-attribute: {node: n1, name: on-battery, value: "true"}
    start: db-clone
    expect: {order: [start db on n1, start db on n2, start db on n3]}
  - step: on battery, they stop together
    stop: db-clone
    expect: {stopped: db-clone, within: 30s}
