title: "Location rules read the state of a link from a node attribute (s1-eth2: up)"
cluster: cluster-link.xml
quorum: {two-node: true}

steps:
  - step: the links are up
    attribute: {node: s1, name: s1-eth2, value: up}
    expect:
      running: {samba: s2}

  - step: samba is moved to s1
    move: {resource: samba, to: s1}
    expect:
      running: {samba: s1}

  - step: the link goes down, and the rule overrides the move
    attribute: {node: s1, name: s1-eth2, value: down}
    expect:
      running: {samba: s2}
      because: {vip_samba: "s1-eth2 is 'down' on s1"}
