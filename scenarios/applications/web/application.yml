title: Apache with a virtual IP address
recipe: {ip: 10.77.0.100, config: /etc/apache2/site1.conf, name: site}
packages: [resource-agents, apache2-bin, curl]
needs: [/usr/lib/ocf/resource.d/heartbeat/apache, apache2, curl]
prepare: |
  mkdir -p /etc/apache2 /var/log/apache2 /srv/www
  echo hello > /srv/www/index.html
  for site in site1 site2; do
    cat > /etc/apache2/$site.conf << END
  ServerRoot "/usr/lib/apache2"
  ServerName localhost
  PidFile /run/apache2-$site.pid
  Listen 80
  User www-data
  Group www-data
  LoadModule mpm_event_module modules/mod_mpm_event.so
  LoadModule authz_core_module modules/mod_authz_core.so
  LoadModule authz_host_module modules/mod_authz_host.so
  LoadModule status_module modules/mod_status.so
  LoadModule dir_module modules/mod_dir.so
  LoadModule headers_module modules/mod_headers.so
  DocumentRoot "/srv/www"
  DirectoryIndex index.html
  Header set X-Site /etc/apache2/$site.conf
  ErrorLog /var/log/apache2/error.log
  <Location "/server-status">
    SetHandler server-status
    Require local
  </Location>
  END
  done
active:
  site-ip: ip -o address show to 10.77.0.100 | grep -q .
  site-server: ps -C apache2 -o args= | grep -q /etc/apache2/site1.conf
moves: site
fault: pkill -KILL -x apache2
change: {resource: site-server, parameter: configfile, from: /etc/apache2/site1.conf, to: /etc/apache2/site2.conf}
check: "curl -sfi -m 2 http://10.77.0.100/ | grep 'X-Site: /etc/apache2/site1.conf'"
