title: A planned switchover stops, unmounts and demotes the primary before it promotes the standby
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - standby: lqi1ecmy01
    expect:
      promoted: {ms_drbd_ha: lqi1ecmy02}
      running: {mysql_svc: lqi1ecmy02}
      order:
        - stop mysql_svc on lqi1ecmy01
        - stop drbd_fs on lqi1ecmy01
        - demote drbd_ha on lqi1ecmy01
        - promote drbd_ha on lqi1ecmy02
        - start drbd_fs on lqi1ecmy02
        - start mysql_svc on lqi1ecmy02

  - online: lqi1ecmy01
    expect:
      promoted: {ms_drbd_ha: lqi1ecmy02}
      unpromoted: {ms_drbd_ha: lqi1ecmy01}

  - step: the database fails on the new primary and is restarted there
    service-fails: mysql_svc
    expect:
      running: {mysql_svc: lqi1ecmy02}
      fail-count: {mysql_svc: {lqi1ecmy02: 1}}
      not-done: ["stop drbd_fs", "demote *"]
