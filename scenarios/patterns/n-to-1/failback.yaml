title: "N-to-1: the standby runs a service only until its home node rejoins"
cluster: cluster.xml

steps:
  - step: a1, a2 and a3 run a service each
    expect:
      running: {sales: a1, stock: a2, mail: a3}

  - node-lost: a2
    expect:
      fenced: [a2]
      running: {stock: spare}

  - step: the home node rejoins, and its service fails back
    node-joined: a2
    expect:
      running: {sales: a1, stock: a2, mail: a3}
      order: [stop stock_srv on spare, stop stock_ip on spare, start stock_ip on a2, start stock_srv on a2]
