prepare() {
  enable_softdog
  install_journal local.log
  printf '%s\n' SBD_DEVICE=/dev/ubdd SBD_WATCHDOG_DEV=/dev/watchdog SBD_MOVE_TO_ROOT_CGROUP=yes > /etc/default/sbd
}

format() {
  # A guest that is starting the service can stall for longer than the default of 5 s.
  sbd -d /dev/ubdd -1 10 -4 20 create
  mkfs.ext4 -q /dev/ubdc
}
