# Alerts for Prometheus. Every node shows the whole cluster; scrape all of them under one job a cluster:
# what at least one of them says counts once.
groups:
  - name: rulemaker
    rules:
      - alert: ClusterWithoutQuorum
        expr: max by (job) (rulemaker_quorate) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No partition of {{ $labels.job }} has quorum
          description: Services follow no-quorum-policy. See which members are down, and start them.
      - alert: ClusterWithoutLeader
        expr: max by (job) (rulemaker_leader_known) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader"
          description: Nothing is decided. 'rulemaker status' on any node says whom it waits for.
      - alert: ClusterCannotDecide
        expr: max by (job, why) (rulemaker_undecided) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} cannot decide, and all stays as it is"
          description: "{{ $labels.why }}"
      - alert: NodeToBeFenced
        expr: max by (job, node) (rulemaker_node_unclean) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.node }} is lost, and its fencing does not succeed
          description: Its services start elsewhere only after that. If you are sure that it is off, run 'rulemaker fence confirm {{ $labels.node }}'.
      - alert: SafetyWarning
        expr: max by (job, kind, node) (rulemaker_safety_warning) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} is not safe against the next failure: {{ $labels.kind }} {{ $labels.node }}"
          description: Run 'rulemaker status' for the cause and the fix.
      - alert: NodeOffline
        expr: max by (job, node) (rulemaker_node_online) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} is offline
      - alert: ServiceFailed
        expr: max by (job, resource) (rulemaker_resource_failed) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Resource {{ $labels.resource }} has failed
          description: "'rulemaker explain --live {{ $labels.resource }}' says why, and what to do."
      - alert: ServiceBlocked
        expr: max by (job, resource) (rulemaker_resource_blocked) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Resource {{ $labels.resource }} is blocked until a person mends it
          description: Mend the cause, then run 'rulemaker resource cleanup {{ $labels.resource }}'.
      - alert: PolicyDisabled
        expr: max by (job, file, why) (rulemaker_policy_disabled) == 1
        labels: {severity: warning}
        annotations:
          summary: Policy {{ $labels.file }} of {{ $labels.job }} is disabled
          description: "{{ $labels.why }}"
      - alert: FencingNotProven
        expr: (time() - min by (job, node) (rulemaker_fencing_proven_timestamp_seconds)) > 7 * 86400 and on (job) max by (job) (rulemaker_fencing_enabled) == 1
        labels: {severity: warning}
        annotations:
          summary: No fence device answered for {{ $labels.node }} within a week
          description: Run 'rulemaker fence check'.
      - alert: LinkDown
        expr: min by (job, node, link) (rulemaker_link_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Link {{ $labels.link }} to {{ $labels.node }} is down
      - alert: MaintenanceForgotten
        expr: max by (job) (rulemaker_maintenance_mode) == 1
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} is in maintenance: nothing is started or moved"
      - alert: StandbyForgotten
        expr: max by (job, node) (rulemaker_node_standby) == 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} is in standby for a day
      - alert: SingleLossDoesHarm
        expr: max by (job) (rulemaker_single_loss_exceptions) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "[{{ $value }}] single losses would stop a service of {{ $labels.job }}, or run it twice"
          description: "'rulemaker survive --live' names them, each with what mends it."
      - alert: CertificateEndsSoon
        expr: min by (job) (rulemaker_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A certificate of {{ $labels.job }} ends within two weeks
