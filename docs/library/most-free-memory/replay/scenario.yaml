title: Free memory breaks ties between nodes
cluster: |
  node 1: n1 utilization memory=16
  node 2: n2 utilization memory=32
  node 3: n3 utilization memory=24
  primitive ip Dummy op monitor interval=10s
  primitive app Dummy utilization memory=20 op monitor interval=10s
  group shop ip app
  primitive mail Dummy utilization memory=2 op monitor interval=10s
  primitive wiki Dummy utilization memory=2 op monitor interval=10s
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location wiki-on-n1 wiki 10: n1
  rsc_defaults resource-stickiness=100
policies: [../most-free-memory.drl]
invariants:
  must-run: [shop, mail, wiki]
steps:
  - step: the group fills n2, so the next service takes n3; a preference prevails
    expect: {running: {shop: n2, mail: n3, wiki: n1}}
  - node-lost: n3
    expect: {running: {shop: n2, mail: n1}}
  - node-joined: n3
    expect: {running: {shop: n2, mail: n1, wiki: n1}}
