Name: rulemaker
Version: %{version_}
Release: 1
Summary: Cluster resource manager with rule-based policies
License: not stated
AutoReqProv: no
Requires: bash coreutils findutils grep /usr/bin/perl perl(strict) util-linux
Requires: glibc >= %{glibc}
Requires: libstdc++.so.6()(64bit) libz.so.1()(64bit)
Recommends: resource-agents fence-agents
%global _buildhost localhost
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
%global debug_package %{nil}
%global _binary_payload w6.gzdio
%global _build_id_links none
%global __os_install_post %{nil}

%description
Rulemaker keeps services available by starting, stopping, promoting and
migrating them across cluster nodes, and by fencing failed nodes. It reads
Pacemaker configurations. The package includes its own Java runtime.

%package commands
Summary: Pacemaker-compatible tools for Rulemaker
BuildArch: noarch
Requires: rulemaker pacemaker-schemas
Provides: corosync = 3.1.7, pacemaker = 2.1.5, pacemaker-cli = 2.1.5
Conflicts: corosync pacemaker pacemaker-cli pacemaker-remote

%description commands
Provides cibadmin, crm_mon, crm_resource and the other low-level tools for a
Rulemaker cluster. It replaces Pacemaker and Corosync.

%install
cp -a %{tree}/. %{buildroot}
# RPM-based distributions keep Pacemaker's daemons in /usr/libexec.
mkdir -p %{buildroot}/usr/libexec/pacemaker
for daemon in %{tree}/usr/lib/rulemaker/commands/pacemaker-*; do
  ln -s "../../lib/rulemaker/commands/${daemon##*/}" %{buildroot}/usr/libexec/pacemaker
done

%pre -f %{scripts}/preinst
%post -f %{scripts}/postinst
%preun -f %{scripts}/prerm
%postun -f %{scripts}/postrm

%post commands -f %{scripts}/postinst-commands
%postun commands -f %{scripts}/postrm-commands

%files
/usr/bin/rulemaker
/usr/lib/rulemaker
/lib/systemd/system/libpod-.scope.d
/lib/systemd/system/rulemaker.service
/lib/systemd/system/rulemaker-sbd.service
/lib/systemd/system/rulemaker-witness.service
/usr/share/bash-completion/completions/rulemaker
/usr/share/man/man1/*
%doc /usr/share/doc/rulemaker
%dir %attr(750,root,root) /etc/rulemaker
%dir %attr(750,root,root) /var/lib/rulemaker
%dir /var/cache/rulemaker

%files commands
/lib/systemd/system/corosync.service
/lib/systemd/system/pacemaker.service
/lib/systemd/system/sbd.service.d
/lib/systemd/system/rulemaker.service.d
/usr/lib/rulemaker-commands
/usr/sbin/*
/usr/libexec/pacemaker
