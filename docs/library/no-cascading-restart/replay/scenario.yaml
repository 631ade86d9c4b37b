title: An application keeps running while the database in its group restarts
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive disk Dummy op monitor interval=10s
  primitive db Dummy op monitor interval=10s
  primitive app Dummy op monitor interval=10s meta reconnects=true
  group shop disk db app
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location shop-on-n1 shop 50: n1
  rsc_defaults resource-stickiness=100
policies: [../no-cascading-restart.drl]
steps:
  - step: the database restarts, but the application does not
    service-fails: disk
    expect: {running: {shop: n1}, done: [stop db, start db], not-done: [stop app, start app]}
  - step: the group still moves in order
    standby: n1
    expect: {order: [stop app, stop db, start db, start app]}
  - step: the application stops if the database cannot run
    stop: db
    expect: {stopped: app, order: [stop app, stop db]}
