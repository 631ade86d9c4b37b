title: Samba, its address and its files
prepare: Samba, with the same smb.conf on every node, disabled at boot; a shared disk
parameters:
  ip: {about: address of the file server, is: address}
  device: {about: shared block device, is: path}
  directory: {about: mount point, is: path, default: /srv/share}
  prefix: {about: network prefix length, is: number, default: 24}
  type: {about: file system type, is: name, default: ext4}
  options: {about: mount options, default: ""}
  names: {about: agent of the NetBIOS name service, is: agent, default: "systemd:nmbd"}
  service: {about: agent of the SMB file service, is: agent, default: "systemd:smbd"}
  name: {about: group id, is: name, default: share}
configuration: |
  primitive {name}-data ocf:heartbeat:Filesystem \
    params device={device} directory={directory} fstype={type} options={options} \
    op monitor interval=10s timeout=40s \
    op start timeout=60s \
    op stop timeout=60s
  primitive {name}-ip ocf:heartbeat:IPaddr2 \
    params ip={ip} cidr_netmask={prefix} \
    op monitor interval=10s
  primitive {name}-names {names} op monitor interval=10s
  primitive {name}-files {service} op monitor interval=10s
  group {name} {name}-data {name}-ip {name}-names {name}-files
