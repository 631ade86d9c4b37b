title: The backup runs only on a node with a replica
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db1 Dummy op monitor interval=10s
  primitive db10-ip Dummy op monitor interval=10s
  primitive db10-app Dummy op monitor interval=10s
  group db10 db10-ip db10-app
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache meta clone-max=1
  primitive backup Dummy meta with-any="db10, cache" op monitor interval=10s
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location db1-on-n1 db1 10: n1
  location db10-on-n2 db10 10: n2
  location cache-on-n3 cache-clone 10: n3
  location backup-on-n2 backup 10: n2
  rsc_defaults resource-stickiness=100
policies: [../with-either-strictly.drl]
invariants:
  together: {resource: backup, with: [db10, cache-clone]}
  may-stop: backup   # its partners do not move for it
steps:
  - expect: {running: {backup: n2}}
  - stop: db10
    expect: {running: {backup: n3}}
  - step: db1 is not a partner
    stop: cache-clone
    expect: {stopped: backup}
  - start: db10
    expect: {running: {backup: n2}}
