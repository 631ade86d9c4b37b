title: A failed web server is restarted on the same node
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: the monitor detects the failure within 20 s
    service-fails: WebServer
    expect:
      running: {WebGroup: web1}
      fail-count: {WebServer: {web1: 1}}
      done: ["start WebServer on web1"]
      not-done: ["stop Cluster_VIP"]

  - step: the IP address fails, and its dependent resources restart with it
    service-fails: Cluster_VIP
    expect:
      running: {WebGroup: web1}
      order:
        - stop WebServer on web1
        - stop Cluster_VIP on web1
        - start Cluster_VIP on web1
        - start WebServer on web1
