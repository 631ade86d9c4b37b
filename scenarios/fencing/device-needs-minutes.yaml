title: A device that needs over twice the default timeout fences an isolated member
cluster: |
  node n1
  node n2
  node n3
  primitive p1 stonith:fence_ipmilan params pcmk_host_list=n1
  location p1-elsewhere p1 -inf: n1
  primitive p2 stonith:fence_ipmilan params pcmk_host_list=n2
  location p2-elsewhere p2 -inf: n2
  primitive p3 stonith:fence_ipmilan params pcmk_host_list=n3
  location p3-elsewhere p3 -inf: n3
  primitive db Dummy op monitor interval=10s
  primitive web Dummy op monitor interval=10s
  location db-home db 100: n1
  location web-home web 100: n2
timing: {fencing: 200s}
steps:
  - {cut: n2, wait: 15min, expect: {running: {db: n1, web: n3}}}
