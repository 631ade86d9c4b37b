title: Samba with a virtual IP address and a shared file system
recipe: {ip: 10.77.0.100, device: /shared/samba.img, options: loop, names: "lsb:nmbd", service: "lsb:smbd"}
packages: [resource-agents, samba, smbclient]
needs: [/etc/init.d/smbd, /etc/init.d/nmbd, smbclient, mkfs.ext4]
prepare: |
  [ -e /shared/samba.img ] || { truncate -s 32M /shared/samba.img && mkfs.ext4 -q -E root_owner=65534:65534 /shared/samba.img; }
  mkdir -p /srv/share
  cat > /etc/samba/smb.conf << END
  [global]
    map to guest = Bad User
    log file = /var/log/samba/log.%m
  [share]
    path = /srv/share
    guest only = yes
    writeable = yes
  END
active:
  share-data: mountpoint -q /srv/share
  share-ip: ip -o address show to 10.77.0.100 | grep -q .
  share-names: ps -C nmbd -o args= | grep -q .
  share-files: ps -C smbd -o args= | grep -q .
moves: share
fault: pkill -KILL -x smbd
change: {resource: share-ip, parameter: ip, from: 10.77.0.100, to: 10.77.0.101}
write: smbclient -N //10.77.0.100/share -c 'put /etc/hostname kept'
check: smbclient -N //10.77.0.100/share -c 'get kept /dev/null'
