- name: a node that has just rejoined is banned
  given:
    - NodeUptime: {node: n1, seconds: 20}
    - NodeUptime: {node: n2, seconds: 9000}
    - ConfiguredResource: {id: a}
  expect: [{NodeBan: {resource: a, node: n1}}]
- name: no node is banned if all have just started
  given:
    - NodeUptime: {node: n1, seconds: 20}
    - NodeUptime: {node: n2, seconds: 30}
    - ConfiguredResource: {id: a}
  never: [NodeBan]
