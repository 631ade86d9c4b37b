title: A ZFS pool is imported only after its previous host has exported it or is fenced
cluster: cluster.crm
steps:
  - expect: {running: {files: nas1}}
  - step: nas1 loses power
    node-lost: nas1
    expect:
      running: {files: nas2}
      order: [fence nas1, start pool on nas2, start address on nas2]
  - step: the pool does not fail back
    node-joined: nas1
    expect: {running: {files: nas2}, not-done: stop pool}
  - step: a planned switchover
    standby: nas2
    expect:
      running: {files: nas1}
      order: [stop address on nas2, stop pool on nas2, start pool on nas1]
      fenced: []
  - online: nas2
  - step: the export hangs
    operation-hangs: {resource: pool, operation: stop, node: nas1}
    standby: nas1
    expect:
      running: {files: nas2}
      order: [fence nas1, start pool on nas2]
