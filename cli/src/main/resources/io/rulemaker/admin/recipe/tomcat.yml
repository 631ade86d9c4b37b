title: Tomcat at a virtual address
prepare: Tomcat, with the same applications on every node, and not started by the system
parameters:
  ip: {about: address of the application, is: address}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  version: {about: "name of Tomcat's user folders, such as tomcat10", is: name, default: tomcat10}
  java: {about: folder of the Java runtime, is: path, default: /usr/lib/jvm/default-java}
  options: {about: "options of the Java runtime, such as -Xmx1g", default: ""}
  status: {about: page by which Tomcat is monitored, default: "http://127.0.0.1:8080/"}
  name: {about: id of the group, is: name, default: tomcat}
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
