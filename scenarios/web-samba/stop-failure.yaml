title: "Stop failure with on-fail=block: the resource is blocked until it is cleaned up"
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: the stop hangs for 300 s when web moves
    operation-hangs: {resource: httpd, operation: stop, node: s1}
    move: {resource: web, to: s2}
    expect:
      running: {httpd: s1, vip_httpd: s1}
      blocked: [httpd]
      fail-count: {httpd: {s1: INFINITY}}
      not-done: ["start httpd on s2", "start vip_httpd on s2"]

  - step: the operator fixes the cause and cleans up, and the move completes
    repair: httpd
    cleanup: httpd
    expect:
      running: {web: s2}
      fail-count: {httpd: {s1: 0}}
