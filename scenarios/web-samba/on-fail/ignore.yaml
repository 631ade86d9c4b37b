title: "Monitor with on-fail=ignore: the failure is recorded but not recovered"
cluster: ignore.xml
quorum: {two-node: true}

steps:
  - service-fails: httpd
    expect:
      stopped: [httpd]
      believed: {httpd: s1}
      fail-count: {httpd: {s1: 1}}
      nothing-moved: true
