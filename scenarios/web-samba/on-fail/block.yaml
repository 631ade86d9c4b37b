title: "Monitor with on-fail=block: the cluster takes no further action on the resource"
cluster: block.xml
quorum: {two-node: true}

steps:
  - service-fails: httpd
    expect:
      stopped: [httpd]
      running: {vip_httpd: s1, samba: s2}
      blocked: [httpd]
      nothing-moved: true

  - step: cleanup probes the resource and starts it again
    cleanup: httpd
    expect:
      running: {web: s1}
