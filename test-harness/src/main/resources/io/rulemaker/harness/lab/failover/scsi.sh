TARGET=iqn.2003-01.org.example:lab

# The storage host is the iSCSI target, and also the NFS client.
serve_storage() {
  modprobe configfs
  mountpoint -q /sys/kernel/config || mount -t configfs configfs /sys/kernel/config
  mkdir -p /etc/rtslib-fb-target/pr # for the persistent reservations
  targetcli << EOF
/backstores/block create data /dev/ubdb
/iscsi create $TARGET
/iscsi/$TARGET/tpg1/luns create /backstores/block/data
/iscsi/$TARGET/tpg1 set attribute generate_node_acls=1 cache_dynamic_acls=1 demo_mode_write_protect=0
EOF
  install_journal client.log
  cat >> /etc/systemd/system/lab-journal.service << EOF
ExecStartPre=/bin/mount -t nfs -o vers=3,proto=tcp,mountproto=tcp,nolock,hard,timeo=10 10.77.0.100:$DATA $DATA
TimeoutStartSec=10s
Restart=always
RestartSec=3s
EOF
  systemctl start --no-block lab-journal
}

prepare() {
  echo "InitiatorName=$TARGET-$HOSTNAME" > /etc/iscsi/initiatorname.iscsi
  printf '%s\n' 'global { system_id_source = "uname" }' 'devices { global_filter = [ "r|/dev/ubd|" ] }' \
    > /etc/lvm/lvmlocal.conf
  iscsiadm -m node -T $TARGET -p storage -o new
  cat > /etc/systemd/system/lab-disk.service << EOF
[Unit]
Requires=iscsid.service
After=iscsid.service
Before=rulemaker.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/sbin/iscsiadm -m node --login
ExecStart=/bin/sh -c 'until test -b /dev/sda; do sleep 0.2; done'
[Install]
RequiredBy=rulemaker.service
EOF
  install_journal local.log
  systemctl enable --now lab-disk rpcbind
}

format() {
  vgcreate --setautoactivation n shared /dev/sda
  lvcreate -n data -l 100%FREE shared
  mkfs.ext4 -q /dev/shared/data
  vgchange -an shared
}
