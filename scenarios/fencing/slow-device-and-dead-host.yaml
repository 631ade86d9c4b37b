title: A retry gives a device that is slower than the default timeout enough time
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_virsh params pcmk_host_list="n1 n2 n3"
  primitive db ocf:heartbeat:Dummy op monitor interval=10s
  location home db 100: n3
timing: {fencing: 90s}
steps:
  - {node-lost: n3, wait: 3min, expect: {running: {db: {one-of: [n1, n2]}}}}
