title: Apache at a virtual address
prepare: >-
  Apache, with the same site on every node, and not started by the system
  (systemctl disable --now apache2); /server-status for local requests, which Debian has
parameters:
  ip: {about: address of the site, is: address}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  config: {about: configuration file of Apache, is: path, default: /etc/apache2/apache2.conf}
  program: {about: program of Apache, is: path, default: /usr/sbin/apache2}
  status: {about: page by which Apache is monitored, default: http://localhost/server-status}
  name: {about: id of the group, is: name, default: web}
configuration: |
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-server ocf:heartbeat:apache \
    params httpd={program} configfile={config} statusurl={status} \
    op monitor interval=10s timeout=20s \
    op start timeout=40s \
    op stop timeout=60s
  group {name} {name}-ip {name}-server
