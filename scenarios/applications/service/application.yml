title: A system service (nginx, through its init script) with a virtual IP address
recipe: {ip: 10.77.0.100, service: "lsb:nginx", name: site}
packages: [resource-agents, nginx-light, curl]
needs: [/etc/init.d/nginx, nginx, curl]
prepare: |
  cat > /etc/nginx/nginx.conf << END
  user www-data;
  pid /run/nginx.pid;
  events {}
  http {
    access_log off;
    server {
      listen 80;
      location / { return 200 "served\n"; }
    }
  }
  END
active:
  site-ip: ip -o address show to 10.77.0.100 | grep -q .
  site-server: ps -C nginx -o args= | grep -q .
moves: site
fault: pkill -KILL -x nginx
change: {resource: site-ip, parameter: ip, from: 10.77.0.100, to: 10.77.0.101}
check: curl -sf -m 2 http://10.77.0.100/ | grep -x served
