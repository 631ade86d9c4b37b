title: A failed start sets fail-count=1000000, and cleanup resets it
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: everything runs
    expect:
      running: {web: s1, samba: s2}

  - step: "httpd cannot start on s1: Failed actions: httpd_start_0 (node=s1, rc=1, unknown error)"
    operation-fails: {resource: httpd, operation: start, node: s1, rc: 1}
    service-fails: httpd
    expect:
      running: {web: s2, samba: s1}
      fail-count: {httpd: {s1: INFINITY}}
      done: ["start httpd on s1", "start httpd on s2"]

  - step: the cause is fixed, but the fail count still bans the group from s1
    repair: httpd
    standby: s2
    expect:
      running: {samba: s1}
      stopped: [httpd]
      because: {httpd: start-failure-is-fatal}

  - step: crm resource cleanup httpd s1
    cleanup: {resource: httpd, node: s1}
    expect:
      running: {web: s1, samba: s1}
      fail-count: {httpd: {s1: 0}}
