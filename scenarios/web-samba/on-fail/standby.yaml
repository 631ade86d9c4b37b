title: "Monitor with on-fail=standby: all resources move off the node"
cluster: standby.xml
quorum: {two-node: true}

steps:
  - step: samba is on s1 too
    move: {resource: samba, to: s1}
    expect:
      running: {web: s1, samba: s1}

  - step: the preference is removed, then httpd fails
    clear: samba
    move: {resource: web, to: s1}
    expect:
      running: {web: s1}

  - service-fails: httpd
    expect:
      running: {web: s2, samba: s2}
      nodes: {s1: standby}

  - step: after a cleanup s1 is back in service
    cleanup: httpd
    expect:
      nodes: {s1: online}
