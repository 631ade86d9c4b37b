title: Stopping a group member also stops the later members, but not the earlier ones
cluster: shop.crm
steps:
  - step: the last member is stopped
    stop: web
    expect:
      running: {vip: web1}
      stopped: web
  - step: the last member is started
    start: web
    expect: {running: {shop: web1}}
  - step: the first member is stopped
    stop: vip
    expect: {stopped: [vip, web]}
  - step: the first member is started
    start: vip
    expect: {running: {shop: web1}}
