title: A failure during maintenance is recovered only after maintenance ends
cluster: shop.crm
steps:
  - step: maintenance begins
    property: {maintenance-mode: "true"}
    expect: {nothing-moved: true}
  - step: the daemon is stopped for an update
    service-fails: web
    expect: {nothing-moved: true}
  - step: maintenance ends
    property: {maintenance-mode: "false"}
    expect:
      running: {shop: web1}
