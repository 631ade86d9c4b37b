# meta/argument_specs.yml describes all variables.
rulemaker_node: "{{ inventory_hostname }}"
rulemaker_package: ""
rulemaker_agent_packages: [fence-agents, resource-agents]
rulemaker_secrets: {}
rulemaker_configuration: ""
rulemaker_timeout_seconds: 300
