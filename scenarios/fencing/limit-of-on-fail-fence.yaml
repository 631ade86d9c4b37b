title: A monitor with on-fail=fence fences its node three times, and then pauses for 30 minutes
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  primitive batch Dummy op monitor interval=10s on-fail=fence
  location batch-home batch 1000: n3
timing: {reboot: 20s}
steps:
  - {service-fails: {resource: batch, rc: 1}, wait: 2min, expect: {fenced: n3}}
  - {service-fails: {resource: batch, rc: 1}, wait: 2min, expect: {fenced: n3}}
  - {service-fails: {resource: batch, rc: 1}, wait: 2min, expect: {fenced: n3}}
  - {service-fails: {resource: batch, rc: 1}, wait: 25min, expect: {fenced: [], blocked: batch}}
  - {wait: 10min, expect: {fenced: n3, running: {batch: n3}}}
