title: A virtual address
parameters:
  ip: {about: virtual IP address, is: address}
  prefix: {about: network prefix length, is: number, default: 24}
  name: {about: resource id, is: name, default: vip}
configuration: |
  primitive {name} ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
