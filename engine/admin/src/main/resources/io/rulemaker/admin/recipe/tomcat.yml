title: Tomcat at a virtual address
prepare: Tomcat, with the same applications on every node, disabled at boot
parameters:
  ip: {about: address of the application, is: address}
  prefix: {about: network prefix length, is: number, default: 24}
  version: {about: "name of the Tomcat directories, such as tomcat10", is: name, default: tomcat10}
  java: {about: Java home directory, is: installed, default: /usr/lib/jvm/default-java}
  options: {about: "JVM options, such as -Xmx1g", default: ""}
  status: {about: URL that the monitor requests, default: "http://127.0.0.1:8080/"}
  name: {about: group id, is: name, default: tomcat}
configuration: |
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-server ocf:heartbeat:tomcat \
    params tomcat_name={version} tomcat_user=tomcat catalina_home=/usr/share/{version} \
      catalina_base=/var/lib/{version} catalina_pid=/var/lib/{version}/tomcat.pid statusurl={status} \
      java_home={java} catalina_opts={options} \
    op monitor interval=10s timeout=30s \
    op start timeout=90s \
    op stop timeout=120s
  group {name} {name}-ip {name}-server
