title: Tomcat with a virtual IP address
recipe: {ip: 10.77.0.100, options: -Xmx64m, name: shop}
packages: [resource-agents, tomcat10, default-jre-headless, curl, wget]
needs: [/usr/lib/ocf/resource.d/heartbeat/tomcat, /usr/share/tomcat10, java, curl, wget]
prepare: |
  [ -e /usr/lib/jvm/default-java ] || ln -s "$(readlink -f "$(command -v java)" | sed 's,/bin/java$,,')" /usr/lib/jvm/default-java
  mkdir -p /var/lib/tomcat10/webapps/ROOT
  echo hello > /var/lib/tomcat10/webapps/ROOT/index.html
  chown -R tomcat: /var/lib/tomcat10 /var/log/tomcat10
active:
  shop-ip: ip -o address show to 10.77.0.100 | grep -q .
  shop-server: ps -u tomcat -o args= | grep -q -e -Xmx64m
moves: shop
fault: pkill -KILL -u tomcat
change: {resource: shop-server, parameter: catalina_opts, from: -Xmx64m, to: -Xmx80m}
check: curl -sf -m 5 http://10.77.0.100:8080/ | grep hello
