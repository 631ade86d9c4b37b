title: A moved service stays on its node when the move is cleared
cluster: shop.crm
steps:
  - expect: {running: {shop: web1}}
  - step: the service is moved manually
    move: {resource: shop, to: web2}
    expect: {running: {shop: web2}}
  - step: the move is cleared
    clear: shop
    expect:
      nothing-moved: true
      running: {shop: web2}
