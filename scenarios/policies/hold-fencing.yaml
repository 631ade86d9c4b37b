title: Nothing takes over from a node that may not be fenced
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3 attributes technician=present
  primitive web Dummy
  primitive db ocf:pacemaker:Stateful
  clone db-clone db meta promotable=true
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
nodes: [n1, n2]
policies: [hold-fencing.drl]
steps:
  - step: n3 has never been seen, so web may be running there
    expect: {stopped: [web, db], fenced: []}
  - node-attribute: {node: n3, name: technician, value: absent}
    expect: {order: [fence n3, start web], promoted: {db: n1}}
  - node-joined: n3
  - node-attribute: {node: n1, name: technician, value: present}
  - step: db may still be promoted on n1
    node-lost: n1
    expect: {fenced: [], not-done: promote db}
  - node-attribute: {node: n1, name: technician, value: absent}
    expect: {order: [fence n1, promote db]}
