title: A group fails over at most three times an hour
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  primitive vip ocf:heartbeat:IPaddr2 params ip=192.0.2.10 op monitor interval=10s
  primitive web ocf:heartbeat:nginx op monitor interval=10s
  group shop vip web
  location first-choice shop 20: n1
  location second-choice shop 10: n2
  rsc_defaults resource-stickiness=100
policies: [failover-limit.drl]

steps:
  - step: the first failover, which also replaces the leader
    node-lost: n1
    expect: {running: {shop: n2}, fenced: n1}
  - node-joined: n1

  - step: the second failover
    node-lost: n2
    expect: {running: {shop: n1}}
  - node-joined: n2

  - step: a planned move does not count
    node-leaves: n1
    expect: {running: {shop: n2}}
  - node-joined: n1

  - step: the third failover
    node-lost: n2
    expect: {running: {shop: n1}}
  - node-joined: n2

  - step: the fourth failover is refused
    node-lost: n1
    expect: {stopped: shop, fenced: n1}
  - wait: 58m
    expect: {stopped: shop}

  - step: the first failover is more than an hour old
    wait: 2m
    expect: {running: {shop: n2}}
