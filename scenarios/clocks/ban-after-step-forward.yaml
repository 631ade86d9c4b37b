title: After the clocks are set forward by one hour, a 20 s ban lasts 20 s and no lease is affected
cluster: three.crm
steps:
  - clock-step: {node: [n1, n2, n3], forward: 1h}
    wait: 30s
    expect: {nothing-moved: true, fenced: [], running: {db: n3}}
  - ban: {resource: db, node: n3, lifetime: 20s}
    expect: {running: {db: n1}}
  - wait: 10s
    expect: {nothing-moved: true}
  - wait: 12s
    expect: {running: {db: n3}, fenced: []}
  - step: a clock step does not delay a failover
    clock-step: {node: [n1, n2], forward: 1h}
    node-lost: n3
    wait: 25s
    expect: {running: {db: n1}}
