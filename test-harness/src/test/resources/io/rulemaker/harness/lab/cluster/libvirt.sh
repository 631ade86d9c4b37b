# Starts libvirt on a lab host, and defines a diskless guest that runs in software emulation.
mkdir -p /etc/libvirt/hooks
cat > /etc/libvirt/libvirtd.conf << END
listen_tls=0
listen_tcp=1
auth_tcp="none"
auth_unix_rw="none"
auth_unix_ro="none"
host_uuid="$(cat /proc/sys/kernel/random/uuid)"
END
cat > /etc/libvirt/qemu.conf << 'END'
user="root"
group="root"
namespaces=[]
cgroup_controllers=[]
security_driver="none"
remember_owner=0
stdio_handler="file"
END

# Records when the guest boots, begins to arrive by live migration, or its process exits.
cat > /etc/libvirt/hooks/qemu << 'END'
#!/bin/sh
log() { echo "$1 $(hostname)" >> /shared/guest.log; }
case $2 in
  migrate) : > /run/incoming; cat ;;
  started) if rm /run/incoming 2> /dev/null; then log incoming; else log boot; fi ;;
  stopped) log exit ;;
esac
END
chmod 755 /etc/libvirt/hooks/qemu

# Random memory must be copied, so a migration at 1 MiB/s takes about 12 s.
head -c 12M /dev/urandom > /shared/guest.memory
cat > /shared/guest.xml << 'END'
<domain type='qemu' xmlns:qemu='http://libvirt.org/schemas/domain/qemu/1.0'>
  <name>guest</name>
  <memory unit='MiB'>48</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <devices>
    <emulator>/usr/bin/qemu-system-x86_64</emulator>
    <controller type='usb' model='none'/>
    <memballoon model='none'/>
  </devices>
  <qemu:commandline>
    <qemu:arg value='-device'/>
    <qemu:arg value='loader,file=/shared/guest.memory,addr=0x1000000,force-raw=on'/>
  </qemu:commandline>
</domain>
END

getent passwd libvirt-qemu || useradd -r -U libvirt-qemu
getent group kvm || groupadd -r kvm
setsid libvirtd --listen >> /var/log/libvirtd 2>&1 < /dev/null &
