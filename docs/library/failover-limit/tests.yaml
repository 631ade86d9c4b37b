- name: three failovers in an hour ban the other nodes
  given:
    - ConfiguredResource: {id: a, kind: GROUP}
    - ResourceMoved: {resource: a, failover: true, ago: 3500s}
    - ResourceMoved: {resource: a, failover: true, ago: 3400s}
    - ResourceMoved: {resource: a, failover: true, ago: 3300s}
    - LastStart: {resource: a, node: n1}
    - ClusterNode: {name: n1}
    - ClusterNode: {name: n2}
  expect: [{NodeBan: {resource: a, node: n2}}]
- name: an older failover does not count
  given:
    - ConfiguredResource: {id: a, kind: GROUP}
    - ResourceMoved: {resource: a, failover: true, ago: 3650s}
    - ResourceMoved: {resource: a, failover: true, ago: 3550s}
    - ResourceMoved: {resource: a, failover: true, ago: 3450s}
    - LastStart: {resource: a, node: n1}
    - ClusterNode: {name: n1}
    - ClusterNode: {name: n2}
  never: [NodeBan]
