title: PostgreSQL with streaming replication; the address follows the primary
prepare: >-
  the server on every node, not started by the system; a copy of the data on each, made by
  pg_basebackup; in pg_hba.conf the right to replicate from the nodes' network
parameters:
  ip: {about: address of the primary, is: address}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  data: {about: folder of the data, is: path, default: /var/lib/postgresql/15/main}
  config: {about: its configuration file, is: path, default: /etc/postgresql/15/main/postgresql.conf}
  programs: {about: folder of pg_ctl and psql, is: path, default: /usr/lib/postgresql/15/bin}
  lock: {about: "folder of the lock file, outside of the data", is: path, default: /var/lib/postgresql/tmp}
  mode: {about: "async or sync: whether a commit waits for the replica", is: name, default: async}
  options: {about: further options of the server, default: ""}
  name: {about: what the ids begin with, is: name, default: database}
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
