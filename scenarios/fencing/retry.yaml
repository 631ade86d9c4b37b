title: Services recover soon after a failed fence device works again
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan params pcmk_host_list="n1 n2 n3"
  primitive db ocf:heartbeat:Dummy op monitor interval=10s
  location home db 100: n3
steps:
  - {fencing-fails: n3, node-lost: n3, wait: 3min, expect: {stopped: db}}
  - {fencing-works: n3, wait: 70s, expect: {running: {db: {one-of: [n1, n2]}}}}
  - node-joined: n3
  - step: the interval does not grow beyond a minute
    fencing-fails: n3
    node-lost: n3
    wait: 40min
    expect: {stopped: db}
  - {fencing-works: n3, wait: 70s, expect: {running: {db: {one-of: [n1, n2]}}}}
