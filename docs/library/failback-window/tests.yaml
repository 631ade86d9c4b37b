- name: a resource may move in the window
  given:
    - DecisionTime: {hour: 2, minute: 4}
    - Running: {resource: a, node: n1}
  never: [Stickiness]
- name: a resource stays afterwards
  given:
    - DecisionTime: {hour: 2, minute: 5}
    - Running: {resource: a, node: n1}
  expect: [{Stickiness: {resource: a, node: n1}}]
