Name: rulemaker
Version: %{version_}
Release: 1
Summary: Cluster resource manager whose policy is rules
License: not stated
AutoReqProv: no
Requires: bash coreutils grep
Recommends: resource-agents fence-agents
%global debug_package %{nil}
%global _binary_payload w6.gzdio
%global _build_id_links none
%global __os_install_post %{nil}

%description
Decides which node runs which service, starts, stops, promotes, migrates and
fences to get there, and keeps doing so as nodes and services fail. Takes the
decisions of Pacemaker, from its configurations. It needs no Java runtime.

%package commands
Summary: The commands of crmsh, pcs, Pacemaker and Corosync for Rulemaker
BuildArch: noarch
Requires: rulemaker
Conflicts: crmsh pcs pacemaker-cli corosync

%description commands
crm, pcs, crm_mon, crm_resource and so on for a Rulemaker cluster: what people
and scripts type works, or is answered with the command that does it.

%install
cp -a %{tree}/. %{buildroot}

%post -f %{scripts}/postinst
%preun -f %{scripts}/prerm
%postun -f %{scripts}/postrm

%files
/usr/bin/rulemaker
/usr/lib/rulemaker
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
/usr/sbin/*
