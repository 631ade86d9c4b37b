title: A virtual IP address that follows network connectivity
recipe: {ip: 10.77.0.100, hosts: 10.77.0.254}
packages: [resource-agents, pacemaker-resource-agents, iputils-ping]
needs: [/usr/lib/ocf/resource.d/pacemaker/ping, ping]
active:
  vip: ip -o address show to 10.77.0.100 | grep -q .
moves: vip
fault: ip address delete 10.77.0.100/24 dev eth0
change: {resource: vip, parameter: ip, from: 10.77.0.100, to: 10.77.0.101}
check: ping -c 1 -W 1 10.77.0.100
