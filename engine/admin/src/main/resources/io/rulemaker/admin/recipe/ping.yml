title: A virtual address that follows network connectivity
parameters:
  ip: {about: virtual IP address, is: address}
  hosts: {about: "hosts to ping, such as the gateway, separated by spaces"}
  prefix: {about: network prefix length, is: number, default: 24}
  name: {about: prefix of the resource ids, is: name, default: vip}
configuration: |
  primitive {name}-reach ocf:pacemaker:ping \
    params host_list={hosts} multiplier=100 dampen=5s attempts=2 timeout=1 \
    op monitor interval=10s timeout=60s
  clone {name}-reaches {name}-reach
  primitive {name} ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  location {name}-where-connected {name} \
    rule -inf: not_defined pingd or pingd lte 0
