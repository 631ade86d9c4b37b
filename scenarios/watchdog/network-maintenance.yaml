title: In maintenance mode a network outage resets no node, and watchdog fencing resumes afterwards
cluster: three.crm
steps:
  - property: {maintenance-mode: true}
  - step: the switch is powered off
    cut: n3
  - cut: n2
    wait: 10min
    expect: {running: {db: n3}, fenced: [], nothing-moved: true}
  - step: the switch is powered on
    heal: all
    wait: 30s
    expect:
      nodes: {n1: online, n2: online, n3: online}
      fenced: []
  - property: {maintenance-mode: false}
    wait: 5s
    expect: {running: {db: n3}, fenced: [], nothing-moved: true}
  - step: a node fails after the maintenance
    service-frozen: n3
    wait: 30s
    expect: {running: {db: n1}}
