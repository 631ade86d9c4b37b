title: With a monitor, a failure of nginx is detected and recovered
cluster: cluster-monitored.xml
quorum: {two-node: true}

steps:
  - step: nginx is killed
    service-fails: webserver
    expect:
      running: {webservice: node11}
      done: ["start webserver on node11"]
      fail-count: {webserver: {node11: 1}}

  - step: the address is lost
    service-fails: webip
    expect:
      running: {webservice: node11}
      order: [stop webserver, stop webip, start webip, start webserver]
