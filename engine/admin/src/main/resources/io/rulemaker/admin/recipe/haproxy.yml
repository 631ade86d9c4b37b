title: HAProxy at a virtual address
prepare: HAProxy, with the same configuration on every node, disabled at boot
parameters:
  ip: {about: address that clients use, is: address}
  prefix: {about: network prefix length, is: number, default: 24}
  service: {about: agent of the HAProxy service, is: agent, default: "systemd:haproxy"}
  name: {about: prefix of the resource ids, is: name, default: proxy}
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
