title: The loss detection time changes online, and the wait for a watchdog follows it
cluster: three.crm
steps:
  - step: raise the timeout
    property: {loss-detection: 10s}
    wait: 30s
    expect: {nothing-moved: true, fenced: []}
  - step: a slow network is no longer a failure
    slow: {node: n3, by: 2s}
    wait: 30s
    expect: {nothing-moved: true, fenced: [], running: {db: n3}}
  - heal: all
    wait: 30s
    expect: {nothing-moved: true, fenced: [], running: {db: n3}}
  - step: reduce the timeout
    property: {loss-detection: 1s}
    wait: 30s
    expect: {nothing-moved: true, fenced: []}
  - step: failover is fast again
    node-lost: n3
    wait: 25s
    expect: {running: {db: n1}}
