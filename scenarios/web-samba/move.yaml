# Without resource-stickiness, the cluster rebalances its groups after every change: moving one
# group also moves the other. cluster-sticky.xml shows how to avoid this.
title: crm resource move, unmove, stop and start
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: crm resource move web s2
    move: {resource: web, to: s2}
    expect:
      running: {web: s2, samba: s1}
      order: [stop httpd on s1, stop vip_httpd on s1, start vip_httpd on s2, start httpd on s2]

  - step: crm resource unmove web; the placement is already balanced
    clear: web
    expect:
      running: {web: s2, samba: s1}
      nothing-moved: true

  - step: crm resource stop web
    stop: web
    expect:
      stopped: [web, vip_httpd, httpd]
      running: {samba: s1}
      not-done: ["stop smb"]

  - step: crm resource start web
    start: web
    expect:
      running: {web: s1, samba: s2}
