title: A crashed host that boots before a slow device acts is fenced once
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_virsh params pcmk_host_list="n1 n2 n3" op monitor interval=60s
  primitive db ocf:heartbeat:Dummy op monitor interval=10s
  location home db 100: n3
timing: {fencing: 30s, reboot: 20s}
steps:
  - step: n3 crashes, and is back before the device acts
    node-lost: n3
    during: {action: fence n3, node-joined: n3}
    wait: 3min
    expect: {running: {db: n3}, nodes: {n3: online}, fenced: n3}
  - {wait: 10min, expect: {fenced: [], nothing-moved: true}}
