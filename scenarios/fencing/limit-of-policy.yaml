title: A custom rule that still matches after every reboot fences its node three times
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n2
policies: [demand.drl]
timing: {reboot: 20s}
steps:
  - {node-attribute: {node: n3, name: disk, value: failed}, wait: 3min, expect: {fenced: n3}}
  - {service-fails: db, wait: 20min, expect: {fenced: [], running: {db: n2}, nodes: {n3: online}}}
  - {wait: 10min, expect: {fenced: n3}}
