title: MariaDB or MySQL, its address and its disk
prepare: the server on every node, not started by the system; a disk that every node reaches, with a data folder on it
parameters:
  ip: {about: address of the database, is: address}
  device: {about: the disk with the data, is: path}
  folder: {about: where it is mounted, is: path, default: /srv/mariadb}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  type: {about: type of the file system, is: name, default: ext4}
  mount-options: {about: options of mount, default: ""}
  config: {about: configuration file of the server, is: path, default: /etc/mysql/my.cnf}
  options: {about: further options of the server, default: ""}
  program: {about: program of the server, is: path, default: /usr/sbin/mariadbd}
  name: {about: id of the group, is: name, default: database}
configuration: |
  primitive {name}-data ocf:heartbeat:Filesystem \
    params device={device} directory={folder} fstype={type} options={mount-options} \
    op monitor interval=10s timeout=40s \
    op start timeout=60s \
    op stop timeout=60s
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-server ocf:heartbeat:mysql \
    params binary={program} client_binary=/usr/bin/mariadb config={config} \
      datadir={folder}/data pid=/run/mysqld/mysqld.pid socket=/run/mysqld/mysqld.sock \
      log=/var/log/mysql/mariadb.log additional_parameters={options} \
    op monitor interval=10s timeout=30s \
    op start timeout=120s \
    op stop timeout=120s
  group {name} {name}-data {name}-ip {name}-server
