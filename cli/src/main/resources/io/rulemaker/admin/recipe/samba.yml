title: Samba, its address and its files
prepare: Samba, with the same smb.conf on every node, and not started by the system; a disk that every node reaches
parameters:
  ip: {about: address of the file server, is: address}
  device: {about: the disk with the files, is: path}
  folder: {about: where it is mounted, is: path, default: /srv/share}
  prefix: {about: length of the prefix of its network, is: number, default: 24}
  type: {about: type of the file system, is: name, default: ext4}
  options: {about: options of mount, default: ""}
  names: {about: the service that answers for names, is: agent, default: "systemd:nmbd"}
  service: {about: the service that serves files, is: agent, default: "systemd:smbd"}
  name: {about: id of the group, is: name, default: share}
configuration: |
  primitive {name}-data ocf:heartbeat:Filesystem \
    params device={device} directory={folder} fstype={type} options={options} \
    op monitor interval=10s timeout=40s \
    op start timeout=60s \
    op stop timeout=60s
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-names {names} op monitor interval=10s
  primitive {name}-files {service} op monitor interval=10s
  group {name} {name}-data {name}-ip {name}-names {name}-files
