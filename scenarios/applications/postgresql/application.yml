title: PostgreSQL with streaming replication; the address follows the primary
recipe: {ip: 10.77.0.100, data: /var/lib/postgresql/cluster, config: /var/lib/postgresql/cluster/postgresql.conf, options: -c work_mem=4MB}
packages: [resource-agents, postgresql-15]
needs: [/usr/lib/ocf/resource.d/heartbeat/pgsql, /usr/lib/postgresql/15/bin/pg_ctl, psql]
prepare: |
  as() { runuser -u postgres -- "$@"; }
  bin=/usr/lib/postgresql/15/bin home=/var/lib/postgresql
  mkdir -p /run/postgresql $home/tmp
  chown postgres: /run/postgresql $home/tmp
  if [ ! -e /shared/postgresql.tar ]; then
    as $bin/initdb -D $home/cluster > /dev/null
    {
      echo "listen_addresses = '*'"
      echo "wal_level = replica"
      echo "hot_standby = on"
      echo "wal_keep_size = 64MB"
      echo "shared_buffers = 16MB"
    } >> $home/cluster/postgresql.conf
    echo "host all,replication all 10.77.0.0/24 trust" >> $home/cluster/pg_hba.conf
    tar -cf /shared/postgresql.tar -C $home cluster
  else
    tar -xpf /shared/postgresql.tar -C $home
  fi
# A former primary must be resynchronized before it restarts; the agent's lock file marks this.
repair: |
  home=/var/lib/postgresql
  [ -e $home/tmp/PGSQL.lock ] || exit 0
  rm -r $home/cluster
  runuser -u postgres -- pg_basebackup -h 10.77.0.100 -D $home/cluster -X stream
  rm $home/tmp/PGSQL.lock
active:
  database-server: ps -C postgres -o args= | grep -q -e '-c work_mem=4MB'
  database-ip: ip -o address show to 10.77.0.100 | grep -q .
promoted:
  database-server: runuser -u postgres -- psql -Atc 'select pg_is_in_recovery()' | grep -x f
# A replica cannot take over until it is known to be in sync with the primary.
attributes:
  database-server-data-status: LATEST|STREAMING.*
moves: database-ip
fault: pkill -KILL -x postgres
change: {resource: database-server, parameter: start_opt, from: -c work_mem=4MB, to: -c work_mem=8MB}
write: psql -h 10.77.0.100 -U postgres -c 'create table if not exists kept (id int primary key)' -c 'insert into kept values (1) on conflict do nothing'
check: psql -h 10.77.0.100 -U postgres -Atc 'select id from kept' | grep -x 1
