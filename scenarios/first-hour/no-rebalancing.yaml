title: Resources are not rebalanced when a node rejoins
cluster: balance.xml
quorum: {two-node: true}
steps:
  - step: both services run, one on each node
    expect:
      running: {web: web1, db: web2}
  - step: a node loses power
    node-lost: web2
    expect:
      running: {web: web1, db: web1}
  - step: the node rejoins
    node-joined: web2
    expect:
      nothing-moved: true
      running: {web: web1, db: web1}
