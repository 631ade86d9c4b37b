title: A monitor with its own parameter finds the service, and its failure
cluster: |
  node n1
  node n2
  primitive db Dummy op monitor interval=20s OCF_CHECK_LEVEL=10
  location home db 100: n1
  property stonith-enabled=false
steps:
  - wait: 1min
    expect: {nothing-moved: true, running: {db: n1}}
  - service-fails: db
    expect: {running: {db: n1}, fail-count: {db: {n1: 1}}}
