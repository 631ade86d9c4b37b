- name: a resource that runs elsewhere is banned
  given:
    - NodeAttribute: {node: n1, name: cordon, value: "true"}
    - ConfiguredResource: {id: a}
    - Running: {resource: a, node: n2}
  expect: [{NodeBan: {resource: a, node: n1}}]
- name: a resource that runs on the node stays
  given:
    - NodeAttribute: {node: n1, name: cordon, value: "true"}
    - ConfiguredResource: {id: a}
    - Running: {resource: a, node: n1}
  never: [NodeBan]
