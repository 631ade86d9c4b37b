title: Redis with a replica; the address follows the primary
prepare: Redis on every node, with the same configuration, disabled at boot
parameters:
  ip: {about: address of the primary, is: address}
  prefix: {about: network prefix length, is: number, default: 24}
  config: {about: configuration file of Redis, is: installed, default: /etc/redis/redis.conf}
  name: {about: prefix of the resource ids, is: name, default: redis}
configuration: |
  primitive {name}-server ocf:heartbeat:redis \
    params config={config} \
    op monitor interval=10s timeout=60s \
    op monitor role=Promoted interval=9s timeout=60s \
    op start timeout=120s \
    op stop timeout=120s \
    op promote timeout=120s \
    op demote timeout=120s
  clone {name} {name}-server meta promotable=true notify=true
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  colocation {name}-address-at-primary inf: {name}-ip {name}:Promoted
  order {name}-promote-first Mandatory: {name}:promote {name}-ip:start
