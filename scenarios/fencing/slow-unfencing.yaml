title: An unfencing that exceeds the default timeout gets more time
cluster: |
  node n1
  node n2
  primitive disks stonith:fence_scsi params pcmk_host_list="n1 n2" meta provides=unfencing
  primitive db Dummy op monitor interval=10s
  location db-home db 100: n1
timing: {fencing: 70s}
steps:
  - {wait: 10min, expect: {running: {db: n1}}}
