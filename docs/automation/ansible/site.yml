# See ../../how-to/automate.md.
- name: Set up the Rulemaker cluster
  hosts: rulemaker
  become: true
  gather_facts: false
  roles:
    - rulemaker
