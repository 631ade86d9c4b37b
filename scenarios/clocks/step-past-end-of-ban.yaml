title: A ban expires as soon as the clock is set past its end time
cluster: three.crm
steps:
  - ban: {resource: db, node: n3, lifetime: 30min}
    expect: {running: {db: n1}}
  - clock-step: {node: [n1, n2, n3], forward: 1h}
    wait: 3s
    expect: {running: {db: n3}, fenced: []}
