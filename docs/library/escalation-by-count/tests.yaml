- name: two failures are ignored
  given:
    - ResourceMeta: {resource: a, name: escalate, value: "true"}
    - FailCount: {resource: a, node: n1, count: 2}
  expect:
    - OnFailDemand: {resource: a, operation: monitor, onFail: ignore}
- name: three failures are not ignored
  given:
    - ResourceMeta: {resource: a, name: escalate, value: "true"}
    - FailCount: {resource: a, node: n1, count: 3}
  never: [OnFailDemand]
- name: five failures ban the resource from the node
  given:
    - ResourceMeta: {resource: a, name: escalate, value: "true"}
    - FailCount: {resource: a, node: n1, count: 5}
  expect: [{NodeBan: {resource: a, node: n1}}]
