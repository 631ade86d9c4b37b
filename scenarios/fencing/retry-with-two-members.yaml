title: The survivor of two members retries a failed fencing, even with stonith-max-attempts=1
cluster: |
  node n1
  node n2
  primitive power stonith:fence_ipmilan params pcmk_host_list="n1 n2"
  primitive db ocf:heartbeat:Dummy op monitor interval=10s
  location home db 100: n1
  property stonith-max-attempts=1
steps:
  - {fencing-fails: n1, node-lost: n1, wait: 4min, expect: {stopped: db}}
  - {fencing-works: n1, wait: 70s, expect: {running: {db: n2}}}
