title: After a planned stop of all members, an idle member that stays off does not block the others
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive db Dummy op monitor interval=10s
  location home db 100: n3
  property stonith-watchdog-timeout=10s
steps:
  - stop: db
  - step: maintenance mode deletes the watchdog commitments
    property: {maintenance-mode: true}
  - step: a quorum records that n2 has left and runs nothing
    node-leaves: [n2, n1, n3]
  - node-joined: [n1, n3]
    wait: 40s
  - property: {maintenance-mode: false}
  - start: db
    wait: 5min
    expect: {running: {db: n3}}
