- name: a rack with two other resources of the tier is banned
  given:
    - ResourceMeta: {resource: w1, name: tier, value: web}
    - ResourceMeta: {resource: w2, name: tier, value: web}
    - ResourceMeta: {resource: w3, name: tier, value: web}
    - NodeAttribute: {node: n1, name: rack, value: a}
    - Running: {resource: w1, node: n1}
    - Running: {resource: w2, node: n1}
  expect: [{NodeBan: {resource: w3, node: n1}}]
- name: a rack with one other resource is allowed
  given:
    - ResourceMeta: {resource: w1, name: tier, value: web}
    - ResourceMeta: {resource: w3, name: tier, value: web}
    - NodeAttribute: {node: n1, name: rack, value: a}
    - Running: {resource: w1, node: n1}
  never: [NodeBan]
