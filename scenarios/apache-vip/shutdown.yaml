title: A node moves its resources away before it shuts down
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: web1 is shut down
    node-leaves: web1
    expect:
      running: {WebGroup: web2}
      order:
        - stop WebServer on web1
        - stop Cluster_VIP on web1
        - start Cluster_VIP on web2
        - start WebServer on web2
      nodes: {web1: offline, web2: online}
      fenced: []
