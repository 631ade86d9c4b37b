title: The shop without a policy, for comparison with shop.yaml
cluster: shop.xml

steps:
  - step: without the policy, resources with equal scores are spread evenly
    expect:
      running: {nightly: n1, db: n1, shop: n2}

  - node-lost: n2
    expect:
      running: {nightly: n1, db: n1, shop: n3}
