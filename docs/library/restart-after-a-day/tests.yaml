- name: a service is stopped after a day, and the next one waits
  given:
    - ClusterNode: {name: n1}
    - ConfiguredResource: {id: a, kind: PRIMITIVE}
    - ConfiguredResource: {id: b, kind: PRIMITIVE}
    - ResourceMeta: {resource: a, name: daily-restart, value: "true"}
    - ResourceMeta: {resource: b, name: daily-restart, value: "true"}
    - LastStart: {resource: a, node: n1, seconds: 86400}
    - LastStart: {resource: b, node: n1, seconds: 86400}
    - Running: {resource: a, node: n1}
    - Running: {resource: b, node: n1}
  expect: [{NodeBan: {resource: a, node: n1}}]
  never: [{NodeBan: {resource: b}}]
- name: the stopped service may start again
  given:
    - ClusterNode: {name: n1}
    - ConfiguredResource: {id: a, kind: PRIMITIVE}
    - ResourceMeta: {resource: a, name: daily-restart, value: "true"}
    - LastStart: {resource: a, node: n1, seconds: 86410}
  never: [NodeBan]
