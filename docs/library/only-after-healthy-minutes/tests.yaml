- name: a node that has just rejoined is avoided
  given:
    - NodeUptime: {node: n1, seconds: 20}
    - NodeUptime: {node: n2, seconds: 9000}
    - ConfiguredResource: {id: a}
  expect: [{LocationScore: {resource: a, scores: {n1: -100000}}}]
- name: no node is avoided if all have just started
  given:
    - NodeUptime: {node: n1, seconds: 20}
    - NodeUptime: {node: n2, seconds: 30}
    - ConfiguredResource: {id: a}
  never: [LocationScore]
