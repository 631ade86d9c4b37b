- name: failures lower the score of a node
  given:
    - ConfiguredResource: {id: a, kind: PRIMITIVE}
    - ClusterNode: {name: n1}
    - ClusterNode: {name: n2}
    - FailCount: {resource: a, node: n1, count: 2}
    - FailCount: {resource: b, node: n1, count: 1}
  expect: [{LocationScore: {resource: a, scores: {n1: -30}}}]
- name: failures never ban a node
  given:
    - ConfiguredResource: {id: a, kind: PRIMITIVE}
    - ClusterNode: {name: n1}
    - FailCount: {resource: a, node: n1, count: 1000000}
  expect: [{LocationScore: {resource: a, scores: {n1: -1000}}}]
