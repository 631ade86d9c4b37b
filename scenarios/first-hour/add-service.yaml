title: Adding a service to a running cluster causes no downtime
cluster: shop.crm
steps:
  - expect: {running: {shop: web1}}
  - step: a database is added
    configure: |
      node 1: web1
      node 2: web2
      primitive vip IPaddr2 params ip=10.0.0.10 cidr_netmask=24 op monitor interval=10s
      primitive web apache params configfile=/etc/apache2/apache2.conf op monitor interval=20s
      primitive db mysql op monitor interval=20s
      group shop vip web
      property stonith-enabled=false no-quorum-policy=ignore
      rsc_defaults resource-stickiness=1 migration-threshold=3
    expect:
      running: {shop: web1}
      done: start db
      not-done: [stop vip, stop web]
