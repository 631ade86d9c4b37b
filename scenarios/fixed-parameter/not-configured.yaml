title: A resource with a fatal configuration error starts as soon as the parameter is fixed
cluster: cluster.xml
steps:
  - step: the agent reports that the parameters are invalid on every node
    operation-fails: {resource: web, operation: start, rc: 6}
    parameters: {resource: web, set: {configfile: /wrong}}
    expect:
      stopped: web
  - step: the parameter is fixed
    repair: web
    parameters: {resource: web, set: {configfile: /etc/apache2/apache2.conf}}
    expect:
      running: {site: web1}
