title: MariaDB with a virtual IP address and a shared disk
recipe: {ip: 10.77.0.100, device: /shared/mariadb.img, mount-options: loop, config: /etc/mysql/cluster.cnf, options: --max-connections=50}
packages: [resource-agents, mariadb-server]
needs: [/usr/lib/ocf/resource.d/heartbeat/mysql, mariadbd, mariadb-install-db, mkfs.ext4]
prepare: |
  mkdir -p /srv/mariadb /var/log/mysql
  chown mysql: /var/log/mysql
  printf '[mysqld]\nbind-address=0.0.0.0\ninnodb_log_file_size=8M\ninnodb_buffer_pool_size=16M\n' > /etc/mysql/cluster.cnf
  if [ ! -e /shared/mariadb.img ]; then
    truncate -s 256M /shared/mariadb.img
    mkfs.ext4 -q /shared/mariadb.img
    mount -o loop /shared/mariadb.img /srv/mariadb
    mkdir /srv/mariadb/data
    chown mysql: /srv/mariadb/data
    mariadb-install-db --defaults-file=/etc/mysql/cluster.cnf --user=mysql --datadir=/srv/mariadb/data > /dev/null
    {
      echo "flush privileges;"
      echo "create database shop;"
      echo "create table shop.orders (id int primary key);"
      echo "create user client identified by 'secret';"
      echo "grant all on shop.* to client;"
    } | mariadbd --defaults-file=/etc/mysql/cluster.cnf --user=mysql --datadir=/srv/mariadb/data --bootstrap
    umount /srv/mariadb
  fi
active:
  database-data: mountpoint -q /srv/mariadb
  database-ip: ip -o address show to 10.77.0.100 | grep -q .
  database-server: ps -C mariadbd -o args= | grep -q -e --max-connections=50
moves: database
fault: pkill -KILL mariadbd
change: {resource: database-server, parameter: additional_parameters, from: --max-connections=50, to: --max-connections=60}
write: mariadb -h 10.77.0.100 -u client -psecret shop -e 'insert ignore into orders values (1)'
check: mariadb -h 10.77.0.100 -u client -psecret shop -Ne 'select id from orders' | grep -x 1
