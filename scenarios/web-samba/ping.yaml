title: The web group leaves a node that cannot reach the ping target 192.168.1.1
cluster: cluster-ping.xml
quorum: {two-node: true}

steps:
  - step: both nodes reach the target
    attribute: {node: s1, name: pingd, value: 1000}
    expect:
      running: {ping-clone: [s1, s2]}

  - attribute: {node: s2, name: pingd, value: 1000}
    expect:
      running: {samba: [s2]}

  - step: the switch of s1 fails
    attribute: {node: s1, name: pingd, value: 0}
    expect:
      running: {web: s2, samba: s1}

  - step: the switch of s2 fails too, so the address is stopped
    attribute: {node: s2, name: pingd, value: 0}
    expect:
      stopped: [web]
      running: {samba: s1}

  - step: s1 reaches the target again
    attribute: {node: s1, name: pingd, value: 1000}
    expect:
      running: {web: s1, samba: s2}
