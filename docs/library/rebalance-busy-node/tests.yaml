- name: a high load starts the clock
  given:
    - NodeAttribute: {node: n1, name: load, value: "90"}
    - NodeAttribute: {node: n2, name: load, value: "80"}
  expect: [{TimedCondition: {name: busy, subject: n1}}]
  never: [{TimedCondition: {subject: n2}}]
- name: only the smallest guest leaves
  given:
    - ConditionAge: {name: busy, subject: n1, seconds: 300}
    - ResourceUtilization: {resource: small, attribute: memory, amount: 2}
    - ResourceUtilization: {resource: large, attribute: memory, amount: 8}
    - Running: {resource: small, node: n1}
    - Running: {resource: large, node: n1}
  expect:
    - LocationScore: {resource: small, node: n1, score: -1000}
    - MoveLimit: {resource: large, moves: 1, periodSeconds: 600}
  never: [{LocationScore: {resource: large}}]
- name: a shorter peak is tolerated
  given:
    - ConditionAge: {name: busy, subject: n1, seconds: 299}
    - ResourceUtilization: {resource: small, attribute: memory, amount: 2}
    - Running: {resource: small, node: n1}
  never: [LocationScore]
