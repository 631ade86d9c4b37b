prepare() {
  local fencing=resource-and-stonith
  $FENCING || fencing=dont-care
  echo 'global { usage-count no; }' > /etc/drbd.d/global_common.conf
  cat > /etc/drbd.d/mysqlr0.res << EOF
resource mysqlr0 {
  device /dev/drbd1;
  disk /dev/ubdb;
  meta-disk internal;
  disk { fencing $fencing; resync-rate 100M; c-plan-ahead 0; c-min-rate 0; }
  net { protocol C; }
  handlers {
    fence-peer /usr/lib/drbd/crm-fence-peer.sh;
    after-resync-target /usr/lib/drbd/crm-unfence-peer.sh;
  }
  on lqi1ecmy01 { address 10.0.1.4:7789; }
  on lqi1ecmy02 { address 10.0.1.5:7789; }
}
EOF
  cat > /etc/my.cnf << EOF
[mysqld]
skip_grant_tables
skip_name_resolve
innodb_buffer_pool_size=16M
innodb_buffer_pool_size_max=16M
innodb_log_file_size=8M
innodb_flush_log_at_trx_commit=1
aria_pagecache_buffer_size=2M
key_buffer_size=1M
EOF
  echo 'd /run/mariadb 0755 mysql mysql' > /etc/tmpfiles.d/lab.conf
  install -d -o mysql -g mysql /run/mariadb
  drbdadm create-md mysqlr0
  drbdadm up mysqlr0
}

format() {
  drbdadm wait-connect mysqlr0
  drbdadm new-current-uuid --clear-bitmap mysqlr0
  drbdadm primary mysqlr0
  mkfs.ext3 -q /dev/drbd1
  mount /dev/drbd1 /var/lib/mysql
  chown mysql: /var/lib/mysql
  mariadb-install-db --defaults-file=/etc/my.cnf --user=mysql --datadir=/var/lib/mysql --skip-test-db
  printf '%s\n' 'CREATE DATABASE lab;' 'CREATE TABLE lab.journal (id BIGINT PRIMARY KEY) ENGINE=InnoDB;' \
    | mariadbd --defaults-file=/etc/my.cnf --user=mysql --datadir=/var/lib/mysql --bootstrap
  umount /var/lib/mysql
  drbdadm secondary mysqlr0
}

is_healthy() {
  grep -q 'cs:Connected .* ds:UpToDate/UpToDate' /proc/drbd
}

stored_ids() {
  mariadb --socket=/var/lib/mysql/mysql.sock -N -e 'SELECT id FROM lab.journal'
}
