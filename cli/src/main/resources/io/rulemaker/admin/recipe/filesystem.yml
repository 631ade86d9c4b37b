title: A file system on a disk that all nodes reach
prepare: the disk, reached by every node and with a file system; no entry for it in /etc/fstab
parameters:
  device: {about: "the disk, such as /dev/disk/by-id/…", is: path}
  folder: {about: where it is mounted, is: path}
  type: {about: type of the file system, is: name, default: ext4}
  options: {about: options of mount, default: ""}
  name: {about: id of the resource, is: name, default: data}
configuration: |
  primitive {name} ocf:heartbeat:Filesystem \
    params device={device} directory={folder} fstype={type} options={options} \
    op monitor interval=10s timeout=40s \
    op start timeout=60s \
    op stop timeout=60s
