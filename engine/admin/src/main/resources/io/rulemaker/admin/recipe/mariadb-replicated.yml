title: MariaDB with a replica; the address follows the primary
prepare: >-
  the server on every node, with a unique server-id, binary logging and the same data, disabled at boot;
  a database user with permission to replicate and to read the monitored table
parameters:
  ip: {about: address of the primary, is: address}
  password: {about: password of the replication user, is: password}
  user: {about: replication user, is: name, default: replica}
  table: {about: "table that the monitor queries, as DATABASE.TABLE", default: mysql.user}
  prefix: {about: network prefix length, is: number, default: 24}
  config: {about: server configuration file, is: path, default: /etc/mysql/my.cnf}
  data: {about: data directory, is: path, default: /var/lib/mysql}
  program: {about: server executable, is: installed, default: /usr/sbin/mariadbd}
  name: {about: prefix of the resource ids, is: name, default: database}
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
