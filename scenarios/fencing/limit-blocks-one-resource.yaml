title: A resource that keeps getting its node fenced is blocked, and the others are not
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive batch Dummy op monitor interval=10s
  location batch-home batch 1000: n1
  primitive web Dummy op monitor interval=10s
  location web-home web 100: n2
  location web-second web 50: n1
timing: {reboot: 30s}
steps:
  - step: batch can neither start nor stop on n1
    operation-fails: {resource: batch, operation: stop, node: n1}
    operation-hangs: {resource: batch, operation: start, node: n1}
    service-fails: {resource: batch, rc: 1}
    wait: 5min
    expect: {fenced: n1, nodes: {n1: online}, failed: batch}
  - step: other resources still move, even to n1
    standby: n2
    expect: {running: {web: n1}}
  - step: n1 is not fenced again
    wait: 50min
    expect: {fenced: [], running: {web: n1}, not-done: start batch}
  - step: the stop works again, and batch recovers without an operator
    repair: all
    wait: 11min
    expect: {fenced: [], running: {batch: n3, web: n1}}
