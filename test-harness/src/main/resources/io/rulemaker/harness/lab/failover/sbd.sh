prepare() {
  enable_softdog
  install_journal local.log
  printf '%s\n' SBD_DEVICE=/dev/ubdd SBD_WATCHDOG_DEV=/dev/watchdog SBD_MOVE_TO_ROOT_CGROUP=yes > /etc/default/sbd
}

format() {
  sbd -d /dev/ubdd -1 5 -4 10 create
  mkfs.ext4 -q /dev/ubdc
}
