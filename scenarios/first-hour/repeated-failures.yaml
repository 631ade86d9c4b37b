title: A failed daemon restarts in place, and moves when it reaches its migration threshold
cluster: shop.crm
steps:
  - step: first failure
    service-fails: web
    expect:
      running: {shop: web1}
      done: start web on web1
      not-done: stop vip
  - step: second failure
    service-fails: web
    expect: {running: {shop: web1}}
  - step: third failure
    service-fails: web
    expect:
      running: {shop: web2}
      fail-count: {web: {web1: 3}}
  - step: the operator fixes the cause
    cleanup: web
    expect: {running: {shop: web2}}
