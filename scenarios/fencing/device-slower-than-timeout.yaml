title: A device that acts after its timeout does not hit the rebooted host again and again
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_virsh params pcmk_host_list="n1 n2 n3"
  primitive db ocf:heartbeat:Dummy op monitor interval=10s
  location home db 100: n3
timing: {fencing: 90s, reboot: 20s}
steps:
  - node-lost: n3
    during: {action: fence n3, node-joined: n3}
    wait: 3min
    expect: {running: {db: n3}, nodes: {n3: online}}
  - {wait: 10min, expect: {fenced: [], nothing-moved: true}}
