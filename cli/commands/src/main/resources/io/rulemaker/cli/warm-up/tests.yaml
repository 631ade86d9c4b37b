- name: an address prefers the main site
  given:
    - ConfiguredResource: {id: address, kind: PRIMITIVE, agent: "ocf:heartbeat:IPaddr2"}
    - NodeAttribute: {node: one, name: site, value: main}
  expect:
    - LocationScore: {resource: address, node: one}
  never: [NodeBan]
