title: A file system on a shared disk
prepare: a formatted disk that is shared by all nodes and is not listed in /etc/fstab
parameters:
  device: {about: "block device, such as /dev/disk/by-id/…", is: path}
  directory: {about: mount point, is: path}
  type: {about: file system type, is: name, default: ext4}
  options: {about: mount options, default: ""}
  name: {about: resource id, is: name, default: data}
configuration: |
  primitive {name} ocf:heartbeat:Filesystem \
    params device={device} directory={directory} fstype={type} options={options} \
    op monitor interval=10s timeout=40s \
    op start timeout=60s \
    op stop timeout=60s
