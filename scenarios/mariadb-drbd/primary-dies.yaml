title: The standby takes over from a failed primary, which rejoins as the standby
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - node-lost: lqi1ecmy01
    expect:
      promoted: {ms_drbd_ha: lqi1ecmy02}
      running: {drbd_fs: lqi1ecmy02, mysql_svc: lqi1ecmy02}
      order:
        - promote drbd_ha on lqi1ecmy02
        - start drbd_fs on lqi1ecmy02
        - start mysql_svc on lqi1ecmy02

  - step: the failed node rejoins
    node-joined: lqi1ecmy01
    expect:
      promoted: {ms_drbd_ha: lqi1ecmy02}
      unpromoted: {ms_drbd_ha: lqi1ecmy01}
      running: {drbd_fs: lqi1ecmy02, mysql_svc: lqi1ecmy02}
      not-done: ["stop *", "demote *", "promote *"]
