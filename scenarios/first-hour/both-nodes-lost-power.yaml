title: The service recovers without an operator after all nodes lose power
cluster: shop.crm
steps:
  - step: both nodes lose power
    node-lost: [web1, web2]
  - step: one node boots
    node-joined: web2
    expect: {running: {shop: web2}}
  - step: the other node boots
    node-joined: web1
    expect:
      nothing-moved: true
      running: {shop: web2}
