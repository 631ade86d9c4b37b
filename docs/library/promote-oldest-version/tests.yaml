- name: version 2.10.0 is not promoted while 2.8.0 runs
  given:
    - ResourceMeta: {resource: db, name: version-attribute, value: version}
    - NodeAttribute: {node: n1, name: version, value: 2.10.0}
    - NodeAttribute: {node: n2, name: version, value: 2.8.0}
    - Running: {resource: db, node: n1}
    - Running: {resource: db, node: n2}
  expect: [{LocationScore: {node: n1, score: -1000000, role: PROMOTED}}]
  never: [{LocationScore: {node: n2}}]
- name: an older version that does not run is ignored
  given:
    - ResourceMeta: {resource: db, name: version-attribute, value: version}
    - NodeAttribute: {node: n1, name: version, value: 2.10.0}
    - NodeAttribute: {node: n2, name: version, value: 2.8.0}
    - Running: {resource: db, node: n1}
  never: [LocationScore]
- name: an invalid version is ignored
  given:
    - ResourceMeta: {resource: db, name: version-attribute, value: version}
    - NodeAttribute: {node: n1, name: version, value: 2.10.0}
    - NodeAttribute: {node: n2, name: version, value: unknown}
    - Running: {resource: db, node: n1}
    - Running: {resource: db, node: n2}
  never: [LocationScore]
