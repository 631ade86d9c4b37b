title: Tomcat behind Apache, three groups on two nodes
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: the three groups are spread over the nodes
    expect:
      running: {web: s1, samba: s2, webapp: s1}

  - step: tomcat fails and is restarted
    service-fails: tomcat
    expect:
      running: {webapp: s1}
      fail-count: {tomcat: {s1: 1}}
      not-done: ["stop vip_tomcat", "stop httpd"]

  - step: tomcat fails to start on s1; only its group moves
    operation-fails: {resource: tomcat, operation: start, node: s1, reason: out of memory}
    service-fails: tomcat
    expect:
      running: {webapp: s2, web: s1, samba: s2}
      fail-count: {tomcat: {s1: INFINITY}}

  - step: s2 loses power; the failed start still bans the webapp from s1
    node-lost: s2
    expect:
      running: {web: s1, samba: s1}
      stopped: [tomcat]

  - step: tomcat is repaired and cleaned up
    repair: tomcat
    cleanup: tomcat
    expect:
      running: {webapp: s1}
