- name: three recent failures lower the score
  given:
    - ConfiguredResource: {id: a}
    - OperationFailed: {resource: a, node: n1, operation: monitor, ago: 290s}
    - OperationFailed: {resource: a, node: n1, operation: monitor, ago: 280s}
    - OperationFailed: {resource: a, node: n1, operation: monitor, ago: 270s}
  expect: [{LocationScore: {resource: a, scores: {n1: -100000}}}]
- name: an older failure does not count
  given:
    - ConfiguredResource: {id: a}
    - OperationFailed: {resource: a, node: n1, operation: monitor, ago: 305s}
    - OperationFailed: {resource: a, node: n1, operation: monitor, ago: 295s}
    - OperationFailed: {resource: a, node: n1, operation: monitor, ago: 285s}
  never: [LocationScore]
