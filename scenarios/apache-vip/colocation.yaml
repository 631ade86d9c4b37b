title: Colocation and ordering constraints fail over like a group
cluster: cluster-colocation.xml
quorum: {two-node: true}

steps:
  - step: both nodes are up
    expect:
      running: {Cluster_VIP: web1, WebServer: web1}
      order: [start Cluster_VIP on web1, start WebServer on web1]

  - step: web1 is powered off
    node-lost: web1
    expect:
      running: {Cluster_VIP: web2, WebServer: web2}
      order: [start Cluster_VIP on web2, start WebServer on web2]

  - step: web1 returns
    node-joined: web1
    expect:
      running: {Cluster_VIP: web2, WebServer: web2}
      nothing-moved: true
