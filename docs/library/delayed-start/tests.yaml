- name: the application waits
  given:
    - ResourceMeta: {resource: app, name: starts-after, value: db}
    - Running: {resource: db, node: n1}
    - LastStart: {resource: db, node: n1, seconds: 119}
  expect: [{NodeBan: {resource: app}}]
- name: the delay is over
  given:
    - ResourceMeta: {resource: app, name: starts-after, value: db}
    - Running: {resource: db, node: n1}
    - LastStart: {resource: db, node: n1, seconds: 120}
  never: [NodeBan]
