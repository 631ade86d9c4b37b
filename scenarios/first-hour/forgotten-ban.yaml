title: A forgotten ban keeps the service down when the other node is lost
cluster: shop.crm
steps:
  - step: a ban moves the service away from web1
    ban: {resource: shop, node: web1}
    expect: {running: {shop: web2}}
  - step: the other node loses power
    node-lost: web2
    expect: {stopped: shop}
  - step: the ban is cleared
    clear: shop
    expect: {running: {shop: web1}}
