title: A virtual address
parameters:
  ip: {about: the address, is: address}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  name: {about: id of the resource, is: name, default: vip}
configuration: |
  primitive {name} ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
