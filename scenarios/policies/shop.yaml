title: A custom preference, ban and colocation change where the shop runs
cluster: shop.xml
policies: [shop.drl]

steps:
  - step: the database and its shop run on the fast disks, and the tests avoid production
    expect:
      running: {db: n2, shop: n2, nightly: n3}
      because: {db: "prefers n2 (+200, fast disk)"}

  - node-lost: n2
    expect:
      running: {db: n1, shop: n1, nightly: n3}

  - step: the database fails back to the fast disks
    node-joined: n2
    expect:
      running: {db: n2, shop: n2, nightly: n3}

  - step: the tests stop rather than run on a production node
    node-lost: n3
    expect:
      running: {db: n2, shop: n2}
      stopped: [nightly]
