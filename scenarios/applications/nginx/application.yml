title: nginx with a virtual IP address
recipe: {ip: 10.77.0.100, config: /etc/nginx/site1.conf, name: site}
packages: [resource-agents, nginx-light, curl]
needs: [/usr/lib/ocf/resource.d/heartbeat/nginx, nginx, curl]
prepare: |
  for site in site1 site2; do
    cat > /etc/nginx/$site.conf << END
  user www-data;
  error_log /var/log/nginx/error.log;  # otherwise nginx keeps the agent's stderr open and the agent hangs
  pid /run/nginx.pid;
  events {}
  http {
    access_log off;
    server {
      listen 80;
      location / { return 200 "/etc/nginx/$site.conf\n"; }
    }
  }
  END
  done
active:
  site-ip: ip -o address show to 10.77.0.100 | grep -q .
  site-server: ps -C nginx -o args= | grep -q /etc/nginx/site1.conf
moves: site
fault: pkill -KILL -x nginx
change: {resource: site-server, parameter: configfile, from: /etc/nginx/site1.conf, to: /etc/nginx/site2.conf}
check: curl -sf -m 2 http://10.77.0.100/ | grep /etc/nginx/site1.conf
