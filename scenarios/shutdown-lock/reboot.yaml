title: A resource waits for its node to return from a graceful shutdown
cluster: three.crm
steps:
  - step: a follower shuts down
    node-leaves: n3
    wait: 10m
    expect: {stopped: db, fenced: []}
  - step: the leader shuts down too
    node-leaves: n1
    wait: 1m
    expect: {stopped: [db, web], quorum: false, fenced: []}
  - step: the follower returns, and the other lock survives
    node-joined: n3
    wait: 1m
    expect: {running: {db: n3}, stopped: web, quorum: true, fenced: []}
  - node-joined: n1
    expect: {running: {db: n3, web: n1}, fenced: []}
  - step: a failed node locks nothing
    node-lost: n3
    expect: {running: {db: n1}, fenced: n3}
