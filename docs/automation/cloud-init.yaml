#cloud-config
# User data for all three members; see ../how-to/automate.md. Replace the member list, the URL of
# the package, both secrets and the configuration.
packages:
  - curl
  - fence-agents
  - resource-agents

write_files:
  # The output of 'openssl rand -hex 32'.
  - path: /run/rulemaker-setup/secret
    permissions: "0600"
    content: REPLACE-ME
  # The password of the fence device.
  - path: /run/rulemaker-setup/pve
    permissions: "0600"
    content: REPLACE-ME
  - path: /run/rulemaker-setup/cluster.crm
    content: |
      primitive power stonith:fence_pve \
        params ip=10.0.0.250 username=fence@pve password={secret:pve} pcmk_host_map="s1:101;s2:102;s3:103" \
        op monitor interval=60s
      primitive vip ocf:heartbeat:IPaddr2 params ip=10.0.0.100 cidr_netmask=24 op monitor interval=10s

runcmd:
  - set -e
  - cd /run/rulemaker-setup
  - curl --fail --silent --show-error --output /root/rulemaker.deb https://packages.example.com/rulemaker.deb
  - apt-get install --yes /root/rulemaker.deb
  - install -d -m 700 /etc/rulemaker/secrets
  - install -m 600 pve /etc/rulemaker/secrets/pve
  - rulemaker cluster setup demo s1=10.0.0.1 s2=10.0.0.2 s3=10.0.0.3 --secret-file secret --now --json > result.json
  # A host that joins later must not load a configuration that may be outdated by then.
  - if grep -q '"created" *:.*true' result.json; then rulemaker configure load cluster.crm --wait; fi
  - rm secret pve
