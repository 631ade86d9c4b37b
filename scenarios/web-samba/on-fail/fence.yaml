title: "Monitor with on-fail=fence: the node is fenced before its resources fail over"
cluster: fence.xml
quorum: {two-node: true}

steps:
  - service-fails: httpd
    expect:
      fenced: [s1]
      running: {web: s2, samba: s2}
      order: [fence s1, start httpd on s2]
      nodes: {s1: offline}
      because: {s1: httpd failed there}

  - step: s1 reboots
    node-joined: s1
    expect:
      nodes: {s1: online}
      fenced: []
