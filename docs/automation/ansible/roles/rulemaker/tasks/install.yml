- name: List the installed packages
  ansible.builtin.package_facts:

- name: Install the agents
  ansible.builtin.apt:
    name: "{{ rulemaker_agent_packages }}"
    update_cache: true
  when: rulemaker_agent_packages | difference(ansible_facts.packages) | length > 0

- name: Copy the package
  ansible.builtin.copy:
    src: "{{ rulemaker_package }}"
    dest: /var/cache/rulemaker.deb
    mode: "0644"
  register: rulemaker_copy
  when: rulemaker_package | length > 0

- name: Install the package
  ansible.builtin.apt:
    deb: /var/cache/rulemaker.deb
  when: rulemaker_package | length > 0 and not (ansible_check_mode and rulemaker_copy is changed)

- name: Create the directory for secrets
  ansible.builtin.file:
    path: /etc/rulemaker/secrets
    state: directory
    mode: "0700"
  when: rulemaker_secrets | length > 0

- name: Store the secrets of the agents
  ansible.builtin.copy:
    content: "{{ rulemaker_secrets[item] }}"
    dest: /etc/rulemaker/secrets/{{ item }}
    mode: "0600"
  loop: "{{ rulemaker_secrets | list }}"
  no_log: true
  diff: false
