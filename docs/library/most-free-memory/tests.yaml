- name: the node with more free memory scores a point
  given:
    - ConfiguredResource: {id: a, kind: PRIMITIVE}
    - ResourceUtilization: {resource: a, attribute: memory, amount: 2}
    - NodeCapacity: {node: n1, attribute: memory, total: 32, free: 9}
    - NodeCapacity: {node: n2, attribute: memory, total: 16, free: 10}
  expect: [{LocationScore: {resource: a, scores: {n2: 1}}}]
