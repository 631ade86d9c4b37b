title: Apache at a virtual address
prepare: >-
  Apache, with the same site on every node, disabled at boot
  (systemctl disable --now apache2); /server-status enabled for local requests, as on Debian
parameters:
  ip: {about: address of the site, is: address}
  prefix: {about: network prefix length, is: number, default: 24}
  config: {about: configuration file of Apache, is: path, default: /etc/apache2/apache2.conf}
  program: {about: Apache executable, is: installed, default: /usr/sbin/apache2}
  status: {about: URL that the monitor requests, default: http://localhost/server-status}
  name: {about: group id, is: name, default: web}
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
