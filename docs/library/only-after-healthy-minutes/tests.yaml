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
- name: a primary that is being restarted keeps its node
  given:
    - NodeUptime: {node: n1, seconds: 60}
    - NodeUptime: {node: n2, seconds: 6000}
    - ConfiguredResource: {id: db-clone, kind: CLONE}
    - LastPromotion: {resource: db-clone, node: n1}
  never: [LocationScore]
