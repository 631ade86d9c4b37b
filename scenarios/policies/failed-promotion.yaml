title: Recovery from a failed promotion does not disable a policy
cluster: |
  node 1: n1 attributes lag=1
  node 2: n2
  node 3: n3
  primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted
  clone db-clone db meta promotable=true lag-attribute=lag
  primitive ip Dummy op monitor interval=10s
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  colocation ip-with-db inf: ip db-clone:Promoted
policies: [../../docs/library/promotion-only-with-small-lag/promotion-only-with-small-lag.drl]
invariants:
  no-oscillation: true

steps:
  - expect:
      promoted: {db: n1}

  - step: the only eligible node fails, and its first promotion fails too
    operation-fails: {resource: db, node: n1, operation: promote, times: 1}
    service-fails: {resource: db, node: n1, rc: 1}
    expect:
      promoted: {db: n1}
      running: {ip: n1}
