- name: other nodes are banned
  given:
    - ResourceMeta: {resource: a, name: auto-failover, value: "false"}
    - ConfiguredResource: {id: a, kind: GROUP}
    - LastStart: {resource: a, node: n1}
    - ClusterNode: {name: n1}
    - ClusterNode: {name: n2}
  expect: [{NodeBan: {resource: a, node: n2}}]
- name: a service leaves a node in standby
  given:
    - ResourceMeta: {resource: a, name: auto-failover, value: "false"}
    - ConfiguredResource: {id: a, kind: GROUP}
    - LastStart: {resource: a, node: n1}
    - ClusterNode: {name: n1, standby: true}
    - ClusterNode: {name: n2}
  never: [NodeBan]
