title: A resource that reached its migration threshold restarts as soon as the parameter is fixed
cluster: cluster.xml
steps:
  - step: the monitor checks the wrong address
    operation-fails: {resource: web, operation: monitor, rc: 1, times: 4}
    parameters: {resource: web, set: {statusurl: "http://127.0.0.1:81/"}}
    wait: 5m
    expect:
      stopped: web
  - step: the parameter is fixed
    repair: web
    parameters: {resource: web, set: {statusurl: "http://127.0.0.1/"}}
    expect:
      running: {site: web2}
