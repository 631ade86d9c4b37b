- name: a service returns after standby
  given:
    - ConfiguredResource: {id: a, kind: PRIMITIVE}
    - ResourceMoved: {resource: a, from: n1, node: n2, cause: STANDBY, ago: 1h}
  expect:
    - LocationScore: {resource: a, node: n1, score: 10000}
    - MoveLimit: {resource: a, moves: 1}
- name: a service stays after a failover
  given:
    - ConfiguredResource: {id: a, kind: PRIMITIVE}
    - ResourceMoved: {resource: a, from: n1, node: n2, cause: NODE_LOST, ago: 1h}
  never: [LocationScore]
- name: a later move replaces the earlier one
  given:
    - ConfiguredResource: {id: a, kind: PRIMITIVE}
    - ResourceMoved: {resource: a, from: n1, node: n2, cause: STANDBY, ago: 1h}
    - ResourceMoved: {resource: a, from: n2, node: n3, cause: OPERATOR, ago: 1m}
  never: [LocationScore]
