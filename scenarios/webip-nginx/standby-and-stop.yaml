title: webip and nginx move on standby and on node shutdown
cluster: cluster.xml
quorum: {two-node: true}

steps:
  - step: both nodes are up
    expect:
      running: {webservice: node11}

  - step: crm node standby node11
    standby: node11
    expect:
      running: {webservice: node12}

  - step: crm node online node11
    online: node11
    expect:
      running: {webservice: node12}
      nothing-moved: true

  - step: the cluster service is stopped on node12
    node-leaves: node12
    expect:
      running: {webservice: node11}
      nodes: {node12: offline}
      fenced: []
