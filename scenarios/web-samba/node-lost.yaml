title: When s1 loses power, both groups run on s2
cluster: cluster.xml
quorum: {two-node: true}
timing: {loss: 10s}   # corresponds to Heartbeat's deadtime

steps:
  - node-lost: s1
    expect:
      running: {web: s2, samba: s2}
      done: ["start vip_httpd on s2", "start httpd on s2"]
      not-done: ["stop smb", "stop nmb"]

  - step: s1 rejoins; the groups fail over independently, so the cluster rebalances them
    node-joined: s1
    expect:
      nodes: {s1: online}
      running: {web: s2, samba: s1}
