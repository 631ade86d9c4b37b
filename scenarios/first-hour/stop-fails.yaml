title: Without fencing, a resource that fails to stop is blocked until an operator intervenes
cluster: shop.crm
steps:
  - step: the daemon fails to stop when the group moves
    operation-fails: {resource: web, operation: stop}
    move: {resource: shop, to: web2}
    expect:
      blocked: web
      not-done: start web on web2
  - step: the operator stops it manually and cleans up
    repair: web
    cleanup: web
    expect: {running: {shop: web2}}
