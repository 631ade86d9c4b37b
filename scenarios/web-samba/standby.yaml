title: Groups move when s1 enters and leaves standby
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: the groups are spread over both nodes
    expect:
      running: {web: s1, samba: s2}
      order: [start vip_samba on s2, start nmb on s2, start smb on s2]

  - step: s1 goes to standby
    standby: s1
    expect:
      running: {web: s2, samba: s2}
      nodes: {s1: standby, s2: online}
      not-done: ["stop smb"]

  - step: s1 is online again; without stickiness, one group moves back to balance the nodes
    online: s1
    expect:
      running: {web: s2, samba: s1}
      not-done: ["stop httpd", "stop vip_httpd"]
      because: {vip_samba: fewer resources}
      nodes: {s1: online}

  - step: with stickiness, the groups are not rebalanced
    configure: cluster-sticky.xml
    expect:
      nothing-moved: true

  - standby: s1
    expect:
      running: {web: s2, samba: s2}

  - online: s1
    expect:
      running: {web: s2, samba: s2}
      nothing-moved: true
