- name: a location ban of the database applies to its reporting tool
  given:
    - ResourceMeta: {resource: reports, name: same-bans-as, value: db}
    - ConfiguredResource: {id: db, kind: PRIMITIVE}
    - ClusterNode: {name: n1}
    - ClusterNode: {name: n2}
    - LocationConstraint: {resource: db, scores: {n1: -1000000, n2: 100}, role: ANY, probes: ALWAYS}
  expect: [{NodeBan: {resource: reports, node: n1}}]
- name: a ban for too many failures applies to the reporting tool
  given:
    - ResourceMeta: {resource: reports, name: same-bans-as, value: db}
    - ConfiguredResource: {id: db, kind: PRIMITIVE, migrationThreshold: 3}
    - FailCount: {resource: db, node: n2, count: 3}
  expect: [{NodeBan: {resource: reports, node: n2}}]
- name: a finite negative score does not apply to the reporting tool
  given:
    - ResourceMeta: {resource: reports, name: same-bans-as, value: db}
    - ConfiguredResource: {id: db, kind: PRIMITIVE}
    - ClusterNode: {name: n1}
    - LocationConstraint: {resource: db, scores: {n1: -50}, role: ANY, probes: ALWAYS}
  never: [NodeBan]
