# Prometheus alerting rules. Every node reports the state of the whole cluster. Scrape all nodes of
# a cluster under one job; the rules aggregate by job, so each problem raises one alert.
groups:
  - name: rulemaker
    rules:
      - alert: ServiceDown
        # A node without quorum cannot know whether the service runs in another partition.
        expr: max by (job, service) (rulemaker_service_down unless on (job, instance) rulemaker_quorate == 0) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Service {{ $labels.service }} of {{ $labels.job }} is down
          description: Run 'rulemaker status' for the cause.
      - alert: ClusterUnhealthy
        # This is the verdict of 'rulemaker status --simple', so it covers problems without a rule.
        expr: min by (job) (rulemaker_healthy) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} is not healthy"
          description: Run 'rulemaker status' to list the problems.
      - alert: ClusterNotScraped
        # The second term keeps the alert active for as long as the job has targets.
        expr: |
          (
            group by (job) (last_over_time(rulemaker_quorate[1h]))
            or group by (job) (last_over_time(ALERTS{alertname="ClusterNotScraped"}[1h])) and on (job) up
          ) unless on (job) rulemaker_quorate
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No member of {{ $labels.job }} can be scraped
          description: The cluster may be down, and no other alert can report that. Check its hosts and the scrape errors.
      - alert: NoClusterScraped
        expr: absent(rulemaker_quorate) unless on () ALERTS{alertname="ClusterNotScraped"}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Prometheus has no metrics of any Rulemaker cluster
          description: Check the hosts, the scrape configuration and 'rulemaker cluster console'.
      - alert: MemberNotScraped
        expr: up == 0 and on (job) rulemaker_quorate
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Member {{ $labels.instance }} of {{ $labels.job }} cannot be scraped
      - alert: ClusterWithoutQuorum
        expr: max by (job) (rulemaker_quorate) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No partition of {{ $labels.job }} has quorum
          description: no-quorum-policy applies to all resources. Start the members that are down.
      - alert: ClusterWithoutLeader
        expr: max by (job) (rulemaker_leader_known) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader"
          description: No failover can occur. Run 'rulemaker status' on any node to list the missing members.
      - alert: SchedulerFailing
        expr: max by (job, why) (rulemaker_scheduler_failing) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The scheduler of {{ $labels.job }} is failing, so no actions are taken
          description: "{{ $labels.why }}"
      - alert: NodeUnclean
        expr: max by (job, node) (rulemaker_node_unclean) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.node }} has failed and has not been fenced
          description: Its resources cannot fail over until it is fenced. If you are certain that it is powered off, run 'rulemaker fence confirm {{ $labels.node }}'.
      - alert: SafetyWarning
        expr: max by (job, kind, node) (rulemaker_safety_warning) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has a safety warning: {{ $labels.kind }} {{ $labels.node }}"
          description: Run 'rulemaker status' for the cause and the fix.
      - alert: NodeOffline
        expr: max by (job, node) (rulemaker_node_online) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} is offline
      - alert: ResourceFailed
        expr: max by (job, resource) (rulemaker_resource_failed) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Resource {{ $labels.resource }} has failed
          description: Run 'rulemaker explain {{ $labels.resource }}' for the cause and the fix.
      - alert: ResourceBlocked
        expr: max by (job, resource) (rulemaker_resource_blocked) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Resource {{ $labels.resource }} is blocked and needs manual recovery
          description: Fix the cause, then run 'rulemaker resource cleanup {{ $labels.resource }}'.
      - alert: PolicyDisabled
        expr: max by (job, file, why) (rulemaker_policy_disabled) == 1
        labels: {severity: warning}
        annotations:
          summary: Policy {{ $labels.file }} of {{ $labels.job }} is disabled
          description: "{{ $labels.why }}"
      - alert: FencingNotVerified
        expr: (time() - min by (job, node) (rulemaker_fencing_verified_timestamp_seconds)) > 7 * 86400 and on (job) max by (job) (rulemaker_fencing_enabled) == 1
        labels: {severity: warning}
        annotations:
          summary: No fence device for {{ $labels.node }} has responded in the last 7 days
          description: Run 'rulemaker fence check'.
      - alert: LinkDown
        expr: min by (job, node, link) (rulemaker_link_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Link {{ $labels.link }} to {{ $labels.node }} is down
      - alert: MaintenanceModeTooLong
        expr: max by (job) (rulemaker_maintenance_mode) == 1
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has been in maintenance mode for 4 hours, so no failover can occur"
      - alert: AllResourcesStopped
        expr: max by (job) (rulemaker_stop_all_resources) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has had stop-all-resources set for an hour"
      - alert: NodeStandbyTooLong
        expr: max by (job, node) (rulemaker_node_standby) == 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.node }} has been in standby for 24 hours
      - alert: SingleFailureCausesOutage
        expr: max by (job) (rulemaker_unsurvived_single_failures) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} single failures would cause an outage or a split brain in {{ $labels.job }}"
          description: Run 'rulemaker survive' to list the failures and their remedies.
      - alert: CertificateExpiresSoon
        expr: min by (job) (rulemaker_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: A certificate of {{ $labels.job }} expires within 14 days
