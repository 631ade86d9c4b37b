title: "Monitor with on-fail=stop: the resource stays stopped"
cluster: stop.xml
quorum: {two-node: true}

steps:
  - service-fails: {resource: httpd, rc: 1}
    expect:
      stopped: [httpd]
      running: {vip_httpd: s1, samba: s2}
      done: ["stop httpd on s1"]
      not-done: ["start httpd"]

  - step: after a cleanup it starts again
    cleanup: httpd
    expect:
      running: {web: s1}
