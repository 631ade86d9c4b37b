title: Fencing also ends if the device needs several times its timeout
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_virsh params pcmk_host_list="n1 n2 n3"
  primitive db ocf:heartbeat:Dummy op monitor interval=10s
  location home db 100: n3
  property stonith-timeout=20s
timing: {fencing: 90s, reboot: 10s}
steps:
  - node-lost: n3
    during: {action: fence n3, node-joined: n3}
    wait: 10min
    expect: {running: {db: n3}, nodes: {n3: online}}
  - {wait: 20min, expect: {fenced: [], nothing-moved: true}}
