rulemaker:
  hosts:
    s1: {ansible_host: 10.0.0.1}
    s2: {ansible_host: 10.0.0.2}
    s3: {ansible_host: 10.0.0.3}
  vars:
    rulemaker_cluster: demo
    rulemaker_members: {s1: 10.0.0.1, s2: 10.0.0.2, s3: 10.0.0.3}
    rulemaker_secret: "{{ vault_rulemaker_secret }}"
    rulemaker_package: rulemaker.deb
    rulemaker_secrets:
      pve: "{{ vault_pve_password }}"
    rulemaker_configuration: "{{ lookup('ansible.builtin.file', 'cluster.crm') }}"
