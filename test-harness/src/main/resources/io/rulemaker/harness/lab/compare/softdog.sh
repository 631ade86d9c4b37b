# Prepares the guests of SoftdogBenchmark.

prepare() {
  echo softdog > /etc/modules-load.d/softdog.conf
  modprobe softdog
  mkdir -p /usr/lib/ocf/resource.d/lab
  cat > /usr/lib/ocf/resource.d/lab/Stamped << 'END'
#!/bin/sh
case $1 in
  start) : > /shared/started; : > /run/db ;;
  stop) rm -f /run/db ;;
  monitor) [ -e /run/db ] || exit 7 ;;
  meta-data)
    echo '<resource-agent name="Stamped"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
esac
END
  chmod +x /usr/lib/ocf/resource.d/lab/Stamped
}

start_rulemaker() {
  prepare
  rm -r /var/lib/rulemaker/cib # Start with the default loss detection time.
  lab-service enable
  systemctl start --no-block rulemaker
}

# archive_pacemaker DIRECTORY
archive_pacemaker() {
  local files
  files=$(dpkg -L corosync pacemaker pacemaker-cli-utils libknet1 | grep -v /usr/share/ |
    while read -r file; do [ ! -f "$file" ] || echo "$file"; done)
  { echo "$files"; ldd $files 2> /dev/null | awk '$2 == "=>" {print $3}'; } |
    sed -E 's,^/(lib|sbin)/,/usr/\1/,' | sort -u | tar chf "$1/pacemaker.tar" -T - 2> /dev/null
}

unpack_pacemaker() {
  dpkg --purge --force-depends rulemaker-commands
  tar xf /shared/pacemaker.tar -C / --skip-old-files
  install -d -o hacluster -g haclient /var/lib/pacemaker/cib /var/lib/pacemaker/pengine /var/log/pacemaker
  mkdir -p /var/lib/corosync /etc/corosync/uidgid.d
}

# start_pacemaker [SBD_DEVICE]
start_pacemaker() {
  prepare
  printf '%s\n' SBD_WATCHDOG_DEV=/dev/watchdog SBD_WATCHDOG_TIMEOUT=5 SBD_PACEMAKER=yes ${1:+SBD_DEVICE=$1} \
    SBD_MOVE_TO_ROOT_CGROUP=yes SBD_SYNC_RESOURCE_STARTUP=yes > /etc/default/sbd
  systemctl --quiet enable corosync pacemaker sbd
  sync
  systemctl start --no-block pacemaker
}
