title: With location scores of 50 for web1 and 45 for web2, the service fails back to web1
cluster: cluster-preferences.xml
quorum: {two-node: true}

steps:
  - step: both nodes are up
    expect:
      running: {Cluster_VIP: web1, WebServer: web1}

  - step: web1 is powered off
    node-lost: web1
    expect:
      running: {Cluster_VIP: web2, WebServer: web2}

  - step: web1 returns, and is preferred
    node-joined: web1
    expect:
      running: {Cluster_VIP: web1, WebServer: web1}
      order:
        - stop WebServer on web2
        - stop Cluster_VIP on web2
        - start Cluster_VIP on web1
        - start WebServer on web1
      because: {Cluster_VIP: "its score 50 is higher than 45 on web2"}
