- name: Check whether this host is in a cluster
  ansible.builtin.stat:
    path: /etc/rulemaker/node.yaml
  register: rulemaker_node_yaml

- name: List the nodes that have joined
  ansible.builtin.command: rulemaker cluster keys list --json
  register: rulemaker_keys
  changed_when: false
  when: rulemaker_node_yaml.stat.exists

# 'cluster setup' would refuse such a host too, but only report that after its timeout.
- name: Reject a host that was removed or reinstalled
  ansible.builtin.fail:
    msg: >-
      '{{ rulemaker_node }}' has joined before, and the secret enrolls a name only once. Run
      'rulemaker cluster invite {{ rulemaker_node }}={{ rulemaker_members[rulemaker_node] }} --new-key'
      on a member, or delete the host from the inventory and from rulemaker_members.
  when:
    - not rulemaker_node_yaml.stat.exists
    - >-
      rulemaker_node in ansible_play_hosts | map('extract', hostvars, 'rulemaker_keys')
      | selectattr('stdout', 'defined') | map(attribute='stdout') | map('from_json')
      | flatten | map(attribute='node')

- name: Run 'rulemaker cluster setup'
  vars:
    rulemaker_secret_file: /run/rulemaker-setup-secret
  block:
    # Ansible logs the standard input of a command, but not the content of this file.
    - name: Provide the secret
      ansible.builtin.copy:
        content: "{{ rulemaker_secret }}"
        dest: "{{ rulemaker_secret_file }}"
        mode: "0600"
      changed_when: false
      no_log: true
      diff: false

    # The hosts wait for each other, so all must run at once, even if there are fewer forks.
    - name: Start the command
      ansible.builtin.command:
        argv: "{{ rulemaker_command + rulemaker_members.items() | map('join', '=') | list }}"
      vars:
        rulemaker_command:
          - rulemaker
          - cluster
          - setup
          - --node={{ rulemaker_node }}
          - --secret-file={{ rulemaker_secret_file }}
          - --timeout={{ rulemaker_timeout_seconds }}s
          - --now
          - --json
          - "{{ rulemaker_cluster }}"
      async: "{{ rulemaker_timeout_seconds | int + 300 }}"
      poll: 0
      register: rulemaker_job
      changed_when: false

    - name: Wait until this host is a running member
      ansible.builtin.async_status:
        jid: "{{ rulemaker_job.ansible_job_id }}"
      register: rulemaker_setup
      until: rulemaker_setup.finished
      retries: "{{ (rulemaker_timeout_seconds | int + 300) // 3 }}"
      delay: 3
      changed_when: rulemaker_setup.rc | default(1) == 0 and (rulemaker_setup.stdout | from_json).changed

    - name: Report differences between the cluster and rulemaker_members
      ansible.builtin.debug:
        msg: "{{ rulemaker_setup.stderr_lines }}"
      when: (rulemaker_setup.stdout | from_json).warnings | length > 0
  always:
    - name: Delete the secret
      ansible.builtin.file:
        path: "{{ rulemaker_secret_file }}"
        state: absent
      changed_when: false
