title: Common events, for the class data archive
cluster: cluster.xml
policies: [policy]
invariants: {max-downtime: {web: 1h}}
steps:
  - node-attribute: {node: one, name: site, value: main}
    expect:
      running: {web: one}
  - service-fails: server
    expect:
      order: [stop server, start server]
  - configure: |
      node 1: one
      node 2: two
      rsc_defaults resource-stickiness=200
      primitive fence stonith:fence_dummy
      primitive address ocf:heartbeat:IPaddr2 op monitor interval=10s
      primitive server ocf:heartbeat:apache
      group web address server
  - standby: two
  - online: two
  - node-lost: two
    expect:
      fenced: two
      nodes: {two: offline}
      quorum: true
  - node-joined: two
    expect:
      nothing-moved: true
