title: A node is drained for an update, and resources do not fail back
cluster: shop.crm
steps:
  - step: the node is put in standby
    standby: web1
    expect:
      running: {shop: web2}
      nodes: {web1: standby}
  - step: the node is restarted
    node-leaves: web1
    expect: {nothing-moved: true}
  - step: the node is brought online
    node-joined: web1
    online: web1
    expect:
      nothing-moved: true
      running: {shop: web2}
