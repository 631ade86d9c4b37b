title: The retries of a blocked stop move no other resource
cluster: |
  node n1
  node n2
  primitive p1 stonith:fence_ipmilan params pcmk_host_list=n1
  primitive p2 stonith:fence_ipmilan params pcmk_host_list=n2
  location p1-elsewhere p1 -inf: n1
  location p2-elsewhere p2 -inf: n2
  primitive db Dummy op monitor interval=10s
  primitive web Dummy op monitor interval=10s
  location db-home db 100: n2
timing: {reboot: 20s}
steps:
  - operation-fails: {resource: db, operation: start, node: n2}
    service-fails: db
    during: {action: start db, operation-fails: {resource: db, operation: stop, node: n2}}
    wait: 3min
  - {wait: 5min, expect: {fenced: [], blocked: db, not-done: stop web}}
  - {repair: all, wait: 2min, expect: {fenced: [], running: {db: n1}}}
