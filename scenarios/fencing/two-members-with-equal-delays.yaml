title: One member survives if both devices have the same delay
cluster: |
  node n1
  node n2
  primitive p1 stonith:fence_ipmilan params pcmk_host_list=n1 pcmk_delay_base=10s
  location p1-elsewhere p1 -inf: n1
  primitive p2 stonith:fence_ipmilan params pcmk_host_list=n2 pcmk_delay_base=10s
  location p2-elsewhere p2 -inf: n2
  primitive db Dummy op monitor interval=10s
  primitive web Dummy op monitor interval=10s
  location db-home db 100: n1
  location web-home web 100: n2
timing: {fencing: 5s}
steps:
  - {cut: n1, wait: 3min, expect: {fenced: n2, running: {db: n1, web: n1}}}
