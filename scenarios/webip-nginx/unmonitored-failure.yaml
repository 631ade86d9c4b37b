title: Without a monitor, a failure of nginx is not detected
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: nginx is killed, and no monitor checks it
    service-fails: webserver
    wait: 10min
    expect:
      stopped: [webserver]
      believed: {webserver: node11}
      nothing-moved: true
