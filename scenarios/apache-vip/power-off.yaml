title: Apache and its virtual IP address fail over when web1 loses power, and do not fail back
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: both nodes are up
    expect:
      running: {WebGroup: web1}
      order: [start Cluster_VIP on web1, start WebServer on web1]
      nodes: {web1: online, web2: online}

  - step: web1 is powered off, so a browser at 192.168.1.26 sees "hello web2"
    node-lost: web1
    expect:
      running: {WebGroup: web2}
      order: [start Cluster_VIP on web2, start WebServer on web2]
      nodes: {web1: offline, web2: online}
      fenced: []
      quorum: true
      because: {WebServer: web1 is offline}

  - step: web1 rejoins; without a preference, the service does not fail back
    node-joined: web1
    expect:
      running: {WebGroup: web2}
      nothing-moved: true
      nodes: {web1: online, web2: online}
