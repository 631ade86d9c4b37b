- name: a node is avoided after five minutes
  given:
    - AttributeAge: {node: n1, name: degraded, value: "true", seconds: 300}
    - ConfiguredResource: {id: a}
  expect: [{LocationScore: {resource: a, node: n1, score: -100000}}]
- name: a shorter disturbance is tolerated
  given:
    - AttributeAge: {node: n1, name: degraded, value: "true", seconds: 299}
    - ConfiguredResource: {id: a}
  never: [LocationScore]
- name: a node that has recovered is not avoided
  given:
    - AttributeAge: {node: n1, name: degraded, value: "false", seconds: 900}
    - ConfiguredResource: {id: a}
  never: [LocationScore]
