title: Nothing moves when the standby node of MariaDB on DRBD fails
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: DRBD runs on both nodes; the file system and the database run on the promoted one
    expect:
      promoted: {ms_drbd_ha: lqi1ecmy01}
      unpromoted: {ms_drbd_ha: lqi1ecmy02}
      running: {drbd_fs: lqi1ecmy01, mysql_svc: lqi1ecmy01}
      order:
        - start drbd_ha
        - promote drbd_ha on lqi1ecmy01
        - start drbd_fs on lqi1ecmy01
        - start mysql_svc on lqi1ecmy01

  - node-lost: lqi1ecmy02
    expect:
      promoted: {ms_drbd_ha: lqi1ecmy01}
      running: {mysql_svc: lqi1ecmy01}
      nothing-moved: true

  - step: the node rejoins as the standby
    node-joined: lqi1ecmy02
    expect:
      promoted: {ms_drbd_ha: lqi1ecmy01}
      unpromoted: {ms_drbd_ha: lqi1ecmy02}
      running: {mysql_svc: lqi1ecmy01}
      not-done: ["stop *", "demote *", "promote *", "start mysql_svc"]
