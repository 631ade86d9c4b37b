title: A parameter change restarts the resource in place, but not its dependencies
cluster: shop.crm
steps:
  - step: the configuration file parameter changes
    parameters: {resource: web, set: {configfile: /etc/apache2/shop.conf}}
    expect:
      running: {shop: web1}
      order: [stop web on web1, start web on web1]
      not-done: stop vip
