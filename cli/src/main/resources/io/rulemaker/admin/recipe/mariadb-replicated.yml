title: MariaDB with a replica; the address follows the primary
prepare: >-
  the server on every node, with a server-id of its own, the binary log and the same data, not started
  by the system; a database user that may replicate, and read the table by which it is monitored
parameters:
  ip: {about: address of the primary, is: address}
  password: {about: of the user that replicates, is: password}
  user: {about: that replicates, is: name, default: replica}
  table: {about: "a table by which it is monitored, as DATABASE.TABLE", default: mysql.user}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  config: {about: configuration file of the server, is: path, default: /etc/mysql/my.cnf}
  data: {about: folder of the data, is: path, default: /var/lib/mysql}
  program: {about: program of the server, is: path, default: /usr/sbin/mariadbd}
  name: {about: what the ids begin with, is: name, default: database}
configuration: |
  primitive {name}-server ocf:heartbeat:mysql \
    params binary={program} client_binary=/usr/bin/mariadb config={config} \
      datadir={data} pid=/run/mysqld/mysqld.pid socket=/run/mysqld/mysqld.sock \
      log=/var/log/mysql/mariadb.log replication_user={user} replication_passwd={password} \
      test_user={user} test_passwd={password} test_table={table} \
    op monitor interval=10s timeout=30s \
    op monitor role=Promoted interval=9s timeout=30s \
    op start timeout=120s \
    op stop timeout=120s \
    op promote timeout=120s \
    op demote timeout=120s \
    op notify timeout=60s
  clone {name} {name}-server meta promotable=true notify=true
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  colocation {name}-address-at-primary inf: {name}-ip {name}:Promoted
  order {name}-promote-first Mandatory: {name}:promote {name}-ip:start
