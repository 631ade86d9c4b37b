- name: a node with two other resources scores lower than a node with one
  given:
    - ResourceMeta: {resource: w1, name: tier, value: web}
    - ResourceMeta: {resource: w2, name: tier, value: web}
    - ResourceMeta: {resource: w3, name: tier, value: web}
    - ClusterNode: {name: n1}
    - ClusterNode: {name: n2}
    - Running: {resource: w1, node: n1}
    - Running: {resource: w2, node: n1}
  expect:
    - LocationScore: {resource: w3, scores: {n1: -200}}
    - LocationScore: {resource: w1, scores: {n1: -100}}
