title: Services are restarted after a day, one at a time
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive mail Dummy op monitor interval=10s meta daily-restart=true
  primitive shop-ip Dummy op monitor interval=10s
  primitive shop-app Dummy op monitor interval=10s
  group shop shop-ip shop-app meta daily-restart=true
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
policies: [../restart-after-a-day.drl]
steps:
  - step: almost a day passes
    clock-step: {node: [n1, n2, n3], forward: 1435m}
    expect: {nothing-moved: true}
  - wait: 10m
    expect: {order: [stop mail, start mail], not-done: [stop shop-app]}
  - wait: 10m
    expect: {order: [stop shop-app, stop shop-ip, start shop-ip, start shop-app], not-done: [stop mail]}
