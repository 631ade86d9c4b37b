title: A virtual IP address
recipe: {ip: 10.77.0.100}
packages: [resource-agents, iputils-ping]
needs: [/usr/lib/ocf/resource.d/heartbeat/IPaddr2, ping]
active:
  vip: ip -o address show to 10.77.0.100 | grep -q .
moves: vip
fault: ip address delete 10.77.0.100/24 dev eth0
change: {resource: vip, parameter: ip, from: 10.77.0.100, to: 10.77.0.101}
check: ping -c 1 -W 1 10.77.0.100
