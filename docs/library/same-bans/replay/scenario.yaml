title: A reporting tool avoids the nodes from which its database is banned
cluster: cluster.xml
policies: [../policy.drl]
steps:
  - expect: {running: {db: n2, reports: n3}}
  - node-lost: n3
    expect: {running: {db: n2, reports: n2}}
  - step: only n1 remains, where a constraint bans the database
    node-lost: n2
    expect: {stopped: reports}
