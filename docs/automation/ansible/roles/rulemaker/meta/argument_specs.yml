argument_specs:
  main:
    short_description: Install Rulemaker, and create or join a cluster
    options:
      rulemaker_cluster:
        description: Name of the cluster.
        type: str
        required: true
      rulemaker_members:
        description: The address of every member by node name; separate several links with commas.
        type: dict
        required: true
      rulemaker_secret:
        description: The secret with which new hosts join, from 'openssl rand -hex 32'.
        type: str
        required: true
        no_log: true
      rulemaker_node:
        description: Node name of this host.
        type: str
      rulemaker_package:
        description: The .deb file on the control node; empty if Rulemaker is already installed.
        type: str
      rulemaker_agent_packages:
        description: Packages with the resource agents and fence agents.
        type: list
        elements: str
      rulemaker_secrets:
        description: The values of the secret references in the configuration, by name.
        type: dict
        no_log: true
      rulemaker_configuration:
        description: Resources, fence devices and properties to load, in crmsh syntax.
        type: str
      rulemaker_timeout_seconds:
        description: How long a host waits for the others, and for the resources to start.
        type: int
