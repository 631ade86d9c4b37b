title: A system service at a virtual address
prepare: the service on every node, disabled at boot (systemctl disable --now SERVICE)
parameters:
  ip: {about: address of the service, is: address}
  service: {about: "the service, as systemd:NAME or lsb:NAME", is: agent}
  prefix: {about: network prefix length, is: number, default: 24}
  name: {about: group id, is: name, default: service}
configuration: |
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-server {service} \
    op monitor interval=10s timeout=30s \
    op start timeout=100s \
    op stop timeout=100s
  group {name} {name}-ip {name}-server
