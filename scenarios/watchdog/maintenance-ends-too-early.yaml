title: A node that is still isolated when maintenance ends is not assumed to be reset
cluster: three.crm
steps:
  - property: {maintenance-mode: true}
  - cut: n3
    wait: 1min
  - property: {maintenance-mode: false}
    wait: 5min
    expect:
      running: {db: n3}
      nodes: {n3: unclean}
