title: nginx at a virtual address
prepare: nginx, with the same sites on every node, disabled at boot (systemctl disable --now nginx)
parameters:
  ip: {about: address of the site, is: address}
  prefix: {about: network prefix length, is: number, default: 24}
  config: {about: configuration file of nginx, is: installed, default: /etc/nginx/nginx.conf}
  name: {about: group id, is: name, default: web}
configuration: |
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-server ocf:heartbeat:nginx \
    params configfile={config} \
    op monitor interval=10s timeout=30s \
    op start timeout=40s \
    op stop timeout=60s
  group {name} {name}-ip {name}-server
