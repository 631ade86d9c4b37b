- name: a node without a partner is banned
  given:
    - ResourceMeta: {resource: backup, name: with-any, value: "r1,r2"}
    - ClusterNode: {name: n1}
    - ClusterNode: {name: n2}
    - Running: {resource: r1, node: n1}
  expect: [{NodeBan: {resource: backup, node: n2}}]
- name: a node with a partner is allowed
  given:
    - ResourceMeta: {resource: backup, name: with-any, value: "r1,r2"}
    - ClusterNode: {name: n1}
    - Running: {resource: r2, node: n1}
  never: [NodeBan]
