prepare() {
  enable_softdog
  install_journal local.log
  printf '%s\n' 'watchdog: /dev/watchdog' 'watchdog-timeout: 5s' >> /etc/rulemaker/node.yaml
}

format() {
  mkfs.ext4 -q /dev/ubdc
}
