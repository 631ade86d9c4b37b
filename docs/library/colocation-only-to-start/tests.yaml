- name: the colocation is mandatory for a start
  given:
    - ColocationSetting: {infinite: true, together: true}
    - Subject: {resource: solver}
    - ResourceMeta: {resource: solver, name: colocation-only-to-start, value: "true"}
  expect: [MandatoryColocation]
- name: the colocation is optional once the resource runs
  given:
    - ColocationSetting: {infinite: true, together: true}
    - Subject: {resource: solver}
    - ResourceMeta: {resource: solver, name: colocation-only-to-start, value: "true"}
    - Running: {resource: solver, node: n1}
  never: [MandatoryColocation]
- name: the colocation is mandatory for the recovery from a failure
  given:
    - ColocationSetting: {infinite: true, together: true}
    - Subject: {resource: solver}
    - ResourceMeta: {resource: solver, name: colocation-only-to-start, value: "true"}
    - Running: {resource: solver, node: n1, failed: true}
  expect: [MandatoryColocation]
- name: an anti-colocation stays mandatory
  given:
    - ColocationSetting: {infinite: true, together: false}
    - Subject: {resource: solver}
    - ResourceMeta: {resource: solver, name: colocation-only-to-start, value: "true"}
    - Running: {resource: solver, node: n1}
  expect: [MandatoryColocation]
- name: the colocation of another resource stays mandatory
  given:
    - ColocationSetting: {infinite: true, together: true}
    - Subject: {resource: web}
    - ResourceMeta: {resource: solver, name: colocation-only-to-start, value: "true"}
    - Running: {resource: web, node: n1}
  expect: [MandatoryColocation]
