title: A service that failed to start on every node starts when its failures expire
cluster: cluster.xml
steps:
  - step: the service fails, and every start fails
    operation-fails: {resource: web, operation: start, times: 4}
    service-fails: web
    expect: {stopped: web}
  - step: the cause is fixed, and the failures expire after a minute
    repair: web
    wait: 20m
    expect:
      running: {web: web1}
