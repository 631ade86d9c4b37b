- name: quorum is ignored while a node of the main site is up
  given:
    - NodeAttribute: {node: m1, name: site, value: main}
    - ClusterNode: {name: m1, online: true}
  expect: [{QuorumDemand: {policy: ignore}}]
- name: no node of the main site is up
  given:
    - NodeAttribute: {node: m1, name: site, value: main}
    - ClusterNode: {name: m1, online: false}
  never: [QuorumDemand]
