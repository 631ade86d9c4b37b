- name: Install Rulemaker
  ansible.builtin.import_tasks: install.yml

- name: Create or join the cluster
  ansible.builtin.import_tasks: setup.yml
  when: not ansible_check_mode

- name: Load the configuration
  ansible.builtin.command:
    argv: [rulemaker, configure, load, "-", --json, --wait, "--timeout={{ rulemaker_timeout_seconds }}"]
    stdin: "{{ rulemaker_configuration }}"
  register: rulemaker_load
  changed_when: rulemaker_load.rc == 0 and (rulemaker_load.stdout | from_json).changed
  run_once: true
  when: rulemaker_configuration | length > 0 and not ansible_check_mode
