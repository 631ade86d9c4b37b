title: A dependent restarts after its prerequisite has failed over during a migration
cluster: |
  node n1
  node n2
  node n3
  primitive power stonith:fence_ipmilan
  rsc_defaults resource-stickiness=100
  primitive db Dummy op monitor interval=10s
  location db-home db 50: n3
  primitive directory VirtualDomain params config=/etc/directory.xml meta allow-migrate=true \
    op monitor interval=10s
  location directory-home directory 50: n1
  primitive app Dummy op monitor interval=10s
  location app-home app 50: n2
  order db-before-app Mandatory: db app
  order directory-before-app Mandatory: directory app
timing: {operation: 15s, reboot: 10s}
steps:
  - move: {resource: directory, to: n2}
    during: {action: migrate_to directory, node-lost: n3}
    expect:
      done: [start db, stop app, start app]
