title: A service of the system at a virtual address
prepare: the service on every node, and not started by the system (systemctl disable --now SERVICE)
parameters:
  ip: {about: address of the service, is: address}
  service: {about: "the service, as systemd:NAME or lsb:NAME", is: agent}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  name: {about: id of the group, is: name, default: service}
configuration: |
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-server {service} \
    op monitor interval=10s timeout=30s \
    op start timeout=100s \
    op stop timeout=100s
  group {name} {name}-ip {name}-server
