title: An application starts two minutes after its cache
cluster: |
  node 1: n1
  node 2: n2
  node 3: n3
  primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
  primitive cache systemd:memcached op monitor interval=10s
  primitive app systemd:tomcat op monitor interval=10s
  location cache-on-n1 cache 10: n1
  location app-on-n2 app 10: n2
policies: [start-delay.drl]

steps:
  - wait: 117s
    expect: {running: {cache: n1}, stopped: app}
  - wait: 3s
    expect: {running: {app: n2}}
