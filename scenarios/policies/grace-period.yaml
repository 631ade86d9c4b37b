title: A lost node is fenced only after two minutes
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  primitive db ocf:heartbeat:pgsql op monitor interval=10s
  location first-choice db 20: n1
  location second-choice db 10: n2
  location power-on-n3 power 10: n3
policies: [grace-period.drl]

steps:
  - step: the leader loses power
    node-lost: n1
    expect: {stopped: db, fenced: []}
  - wait: 1m
    expect: {stopped: db, fenced: []}

  - step: it returns in time
    node-joined: n1
    expect: {running: {db: n1}, fenced: []}

  - step: it loses power again
    node-lost: n1
  - wait: 115s
    expect: {stopped: db, fenced: []}

  - step: the grace period ends
    wait: 6s
    expect: {running: {db: n2}, fenced: n1}
