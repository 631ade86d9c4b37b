title: A lock ends when it expires or when the operator refreshes the resource
cluster: three.crm
steps:
  - property: {shutdown-lock-limit: 5m}
  - node-leaves: n3
    wait: 4m
    expect: {stopped: db}
  - step: the lock expires
    wait: 2m
    expect: {running: {db: n2}, fenced: []}
  - node-joined: n3
    expect: {running: {db: n3}}
  - node-leaves: n3
    expect: {stopped: db}
  - step: a cleanup keeps the lock
    cleanup: all
    expect: {stopped: db}
  - step: a refresh releases it
    refresh: {resource: db, node: n3}
    expect: {running: {db: n2}, fenced: []}
