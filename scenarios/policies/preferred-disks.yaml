title: A custom policy decides where the web server runs
cluster: ../apache-vip/cluster-colocation.xml
policies: [fast-disks.drl]
quorum: {two-node: true}

steps:
  - step: no node has a disk attribute
    expect:
      running: {Cluster_VIP: web1, WebServer: web1}

  - step: web2 reports fast disks
    node-attribute: {node: web2, name: disk, value: fast}
    expect:
      running: {Cluster_VIP: web2, WebServer: web2}
      because: {Cluster_VIP: "prefer nodes with fast disks"}

  - step: the disks are worn out
    node-attribute: {node: web2, name: disk, value: slow}
    expect:
      running: {Cluster_VIP: web2, WebServer: web2}
      nothing-moved: true
