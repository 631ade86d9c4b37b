title: HAProxy at a virtual address
prepare: HAProxy, with the same configuration on every node, and not started by the system
parameters:
  ip: {about: address that clients use, is: address}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  service: {about: the service of the system, is: agent, default: "systemd:haproxy"}
  name: {about: what the ids begin with, is: name, default: proxy}
configuration: |
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-server {service} \
    op monitor interval=10s \
    op start timeout=100s \
    op stop timeout=100s
  colocation {name}-at-its-address inf: {name}-server {name}-ip
  order {name}-address-first Mandatory: {name}-ip {name}-server
