title: A node with many failures is avoided
cluster: cluster.xml
policies: [../policy.drl]
steps:
  - expect: {running: {a: n1, b: n2, c: n3}}
  - step: a fails on n1
    service-fails: a
    expect: {running: {a: n2}}
  - step: b on n2 fails twice
    service-fails: b
  - service-fails: b
  - step: all resources keep running although every node has a failure
    service-fails: c
    expect: {done: start c}
  - step: n3 is lost, and c moves to the node with the fewest failures
    node-lost: n3
  - step: the failures expire after an hour
    wait: 2h
