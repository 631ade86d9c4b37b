- name: an ordering is optional at 05:00
  given:
    - DecisionTime: {hour: 5}
    - OrderSetting: {kind: Mandatory, symmetrical: unset}
    - Subject: {resource: cache}
    - ResourceMeta: {resource: cache, name: advisory-at-night, value: "true"}
  expect: [{OrderStrictness: {strictness: OPTIONAL}}]
- name: an ordering is mandatory at 06:00
  given:
    - DecisionTime: {hour: 6}
    - OrderSetting: {kind: Mandatory, symmetrical: unset}
    - Subject: {resource: cache}
    - ResourceMeta: {resource: cache, name: advisory-at-night, value: "true"}
  expect: [{OrderStrictness: {strictness: MANDATORY}}]
