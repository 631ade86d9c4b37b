title: A file system on a shared disk
recipe: {device: /shared/data.img, directory: /srv/one, options: loop}
packages: [resource-agents, psmisc]
needs: [/usr/lib/ocf/resource.d/heartbeat/Filesystem, fuser, mkfs.ext4]
prepare: |
  [ -e /shared/data.img ] || { truncate -s 32M /shared/data.img && mkfs.ext4 -q /shared/data.img; }
active:
  data: mountpoint -q /srv/one
moves: data
fault: umount /srv/one
change: {resource: data, parameter: directory, from: /srv/one, to: /srv/two}
check: "true"
