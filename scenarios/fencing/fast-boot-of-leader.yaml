title: The leader of two members boots before a slow device acts, and is fenced once
cluster: |
  node n1
  node n2
  primitive power stonith:fence_virsh params pcmk_host_list="n1 n2"
  primitive db ocf:heartbeat:Dummy op monitor interval=10s
  location home db 100: n1
timing: {fencing: 50s, reboot: 20s}
steps:
  - node-lost: n1
    during: {action: fence n1, node-joined: n1}
    wait: 3min
    expect: {running: {db: n1}, nodes: {n1: online}}
  - {wait: 10min, expect: {fenced: [], nothing-moved: true}}
