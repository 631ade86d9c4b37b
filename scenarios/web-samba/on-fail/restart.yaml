title: "Monitor with on-fail=restart: httpd is restarted on the same node"
cluster: restart.xml
quorum: {two-node: true}

steps:
  - service-fails: httpd
    expect:
      running: {web: s1, samba: s2}
      fail-count: {httpd: {s1: 1}}
      order: [stop httpd on s1, start httpd on s1]
      not-done: ["stop vip_httpd"]
