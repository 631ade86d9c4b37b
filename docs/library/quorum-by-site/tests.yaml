- name: quorum is ignored while the main site is complete
  given:
    - NodeAttribute: {node: m1, name: site, value: main}
    - ClusterNode: {name: m1, kind: CLUSTER, online: true}
    - ClusterNode: {name: o1, kind: CLUSTER, online: false}
  expect: [{QuorumDemand: {policy: ignore}}]
- name: the other site could have quorum
  given:
    - NodeAttribute: {node: m1, name: site, value: main}
    - ClusterNode: {name: m1, kind: CLUSTER, online: true}
    - ClusterNode: {name: o1, kind: CLUSTER, online: false}
    - ClusterNode: {name: o2, kind: CLUSTER, online: false}
  never: [QuorumDemand]
- name: the main site itself is split
  given:
    - NodeAttribute: {node: m1, name: site, value: main}
    - NodeAttribute: {node: m2, name: site, value: main}
    - ClusterNode: {name: m1, kind: CLUSTER, online: true}
    - ClusterNode: {name: m2, kind: CLUSTER, online: false}
  never: [QuorumDemand]
