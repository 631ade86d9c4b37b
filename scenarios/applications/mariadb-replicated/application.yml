title: MariaDB with a replica; the address follows the primary
recipe: {ip: 10.77.0.100, password: secret, table: shop.orders, config: /etc/mysql/cluster.cnf, data: /var/lib/mysql-cluster}
packages: [resource-agents, mariadb-server]
needs: [/usr/lib/ocf/resource.d/heartbeat/mysql, mariadbd, mariadb-install-db]
prepare: |
  data=/var/lib/mysql-cluster
  mkdir -p /var/log/mysql
  chown mysql: /var/log/mysql
  cat > /etc/mysql/cluster.cnf << END
  [mysqld]
  bind-address=0.0.0.0
  server-id=$(hostname | tr -dc 0-9)
  log-bin=binlog
  innodb_log_file_size=8M
  innodb_buffer_pool_size=16M
  END
  if [ ! -e /shared/mariadb.tar ]; then
    mkdir $data
    chown mysql: $data
    # The test database comes with an anonymous account for this host, which would shadow 'replica'.
    mariadb-install-db --defaults-file=/etc/mysql/cluster.cnf --skip-test-db --user=mysql --datadir=$data > /dev/null
    {
      echo "flush privileges;"
      echo "create database shop;"
      echo "create table shop.orders (id int primary key);"
      echo "create user client identified by 'secret';"
      echo "grant all on shop.* to client;"
      echo "create user replica identified by 'secret';"
      echo "grant replication slave, replication client, replication slave admin, super, process, reload on *.* to replica;"
      echo "create user replica@localhost identified by 'secret';"
      echo "grant all on *.* to replica@localhost;"
    } | mariadbd --defaults-file=/etc/mysql/cluster.cnf --user=mysql --datadir=$data --skip-log-bin --bootstrap
    rm -f $data/binlog.*
    tar -cf /shared/mariadb.tar -C $data .
  else
    mkdir $data
    tar -xpf /shared/mariadb.tar -C $data
  fi
active:
  database-server: pgrep -x mariadbd
  database-ip: ip -o address show to 10.77.0.100 | grep -q .
promoted:
  database-server: mariadb -u replica -psecret -S /run/mysqld/mysqld.sock -Ne 'select @@read_only' | grep -x 0
moves: database-ip
fault: pkill -KILL mariadbd
change: {resource: database-ip, parameter: ip, from: 10.77.0.100, to: 10.77.0.101}
write: mariadb -h 10.77.0.100 -u client -psecret shop -e 'insert ignore into orders values (1)'
check: mariadb -h 10.77.0.100 -u client -psecret shop -Ne 'select id from orders' | grep -x 1
