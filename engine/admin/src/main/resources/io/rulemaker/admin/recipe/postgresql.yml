title: PostgreSQL with streaming replication; the address follows the primary
prepare: >-
  the server on every node, disabled at boot; a copy of the data on each, created by
  pg_basebackup; a pg_hba.conf entry that allows replication from the nodes' network
parameters:
  ip: {about: address of the primary, is: address}
  prefix: {about: network prefix length, is: number, default: 24}
  data: {about: data directory, is: path, default: /var/lib/postgresql/15/main}
  config: {about: server configuration file, is: path, default: /etc/postgresql/15/main/postgresql.conf}
  programs: {about: directory of pg_ctl and psql, is: installed, default: /usr/lib/postgresql/15/bin}
  lock: {about: "directory of the lock file, outside the data directory", is: path, default: /var/lib/postgresql/tmp}
  mode: {about: "async or sync: whether a commit waits for the replica", is: name, default: async}
  options: {about: additional server options, default: ""}
  name: {about: prefix of the resource ids, is: name, default: database}
configuration: |
  primitive {name}-server ocf:heartbeat:pgsql \
    params pgctl={programs}/pg_ctl psql={programs}/psql pgdata={data} config={config} \
      socketdir=/run/postgresql tmpdir={lock} logfile=/var/log/postgresql/cluster.log \
      rep_mode={mode} node_list={nodes} master_ip={ip} restore_command="" start_opt={options} \
    op monitor interval=4s timeout=60s \
    op monitor role=Promoted interval=3s timeout=60s \
    op start timeout=60s \
    op stop timeout=60s \
    op promote timeout=60s \
    op demote timeout=60s \
    op notify timeout=60s
  clone {name} {name}-server meta promotable=true notify=true
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  colocation {name}-address-at-primary inf: {name}-ip {name}:Promoted
  order {name}-promote-first Mandatory: {name}:promote {name}-ip:start symmetrical=false
  order {name}-demote-first 0: {name}:demote {name}-ip:stop symmetrical=false
