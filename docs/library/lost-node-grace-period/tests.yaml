- name: a node that was just lost is not fenced
  given:
    - NodeLost: {node: n1, ago: 60s}
    - ClusterNode: {name: n1, online: false}
    - Running: {resource: a, node: n1, lost: true}
  expect: [{FencingHold: {node: n1}}, {NodeBan: {resource: a}}]
- name: the grace period ends
  given:
    - NodeLost: {node: n1, ago: 121s}
    - ClusterNode: {name: n1, online: false}
    - Running: {resource: a, node: n1, lost: true}
  never: [FencingHold, NodeBan]
