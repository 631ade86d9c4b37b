title: Clone instances that failed to start are started as soon as the parameter is fixed
cluster: cluster.xml
steps:
  - step: no instance can start
    operation-fails: {resource: cache, operation: start}
    parameters: {resource: cache, set: {port: "0"}}
    expect:
      stopped: caches
  - step: the parameter is fixed
    repair: cache
    parameters: {resource: cache, set: {port: "6379"}}
    expect:
      running: {caches: [web1, web2]}
