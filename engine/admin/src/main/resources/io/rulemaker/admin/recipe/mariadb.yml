title: MariaDB or MySQL, its address and its disk
prepare: the server on every node, disabled at boot; a shared disk that contains a 'data' directory
parameters:
  ip: {about: address of the database, is: address}
  device: {about: shared block device, is: path}
  directory: {about: mount point, is: path, default: /srv/mariadb}
  prefix: {about: network prefix length, is: number, default: 24}
  type: {about: file system type, is: name, default: ext4}
  mount-options: {about: mount options, default: ""}
  config: {about: server configuration file, is: path, default: /etc/mysql/my.cnf}
  options: {about: additional server options, default: ""}
  program: {about: server executable, is: installed, default: /usr/sbin/mariadbd}
  name: {about: group id, is: name, default: database}
configuration: |
  primitive {name}-data ocf:heartbeat:Filesystem \
    params device={device} directory={directory} fstype={type} options={mount-options} \
    op monitor interval=10s timeout=40s \
    op start timeout=60s \
    op stop timeout=60s
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-server ocf:heartbeat:mysql \
    params binary={program} client_binary=/usr/bin/mariadb config={config} \
      datadir={directory}/data pid=/run/mysqld/mysqld.pid socket=/run/mysqld/mysqld.sock \
      log=/var/log/mysql/mariadb.log additional_parameters={options} \
    op monitor interval=10s timeout=30s \
    op start timeout=120s \
    op stop timeout=120s
  group {name} {name}-data {name}-ip {name}-server
