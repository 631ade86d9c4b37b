title: A reporting tool avoids the nodes from which its database is banned
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive erp-ip Dummy op monitor interval=10s
  primitive erp-app Dummy op monitor interval=10s
  group erp erp-ip erp-app meta migration-threshold=1
  primitive reports Dummy meta same-bans-as=erp op monitor interval=10s
  primitive cache Dummy op monitor interval=10s
  clone cache-clone cache meta same-bans-as=erp-app
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  location erp-not-on-n1 erp -inf: n1
  location reports-on-n1 reports 500: n1
  location reports-on-n2 reports 100: n2
policies: [../same-bans.drl]
steps:
  - expect: {running: {erp: n2, reports: n2, cache: [n2, n3]}}
  - step: a member of the group reaches its migration threshold
    service-fails: erp-app
    expect: {running: {erp: n3, reports: n3, cache: n3}}
