- name: a last resort is avoided for promotion
  given:
    - NodeAttribute: {node: n3, name: primary, value: last-resort}
    - ResourceMeta: {resource: db-clone, name: promotable, value: "true"}
  expect: [{PromotionPreference: {resource: db-clone, node: n3, score: -100000}}]
- name: other nodes are not
  given:
    - NodeAttribute: {node: n3, name: primary, value: preferred}
    - ResourceMeta: {resource: db-clone, name: promotable, value: "true"}
  never: [PromotionPreference]
