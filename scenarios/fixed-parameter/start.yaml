title: A resource that failed to start is started as soon as the parameter is fixed
cluster: cluster.xml
steps:
  - step: the start fails on every node with this file
    operation-fails: {resource: web, operation: start, rc: 5}
    parameters: {resource: web, set: {configfile: /wrong}}
    expect:
      stopped: web
      running: {vip: web2}
  - step: another invalid file is configured
    parameters: {resource: web, set: {configfile: /wrong-too}}
    expect:
      stopped: web
      fail-count: {web: {web1: INFINITY, web2: INFINITY}}
  - step: the correct file is configured
    repair: web
    parameters: {resource: web, set: {configfile: /etc/apache2/apache2.conf}}
    expect:
      running: {site: web1}
      fail-count: {web: {web1: 0, web2: 0}}
