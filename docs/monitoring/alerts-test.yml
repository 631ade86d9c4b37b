# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  # The cause changes during the outage, and an isolated member does not count.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_service_down{job="demo", instance="n1", service="db", why="a"}', values: '_x10 1 stale'}
      - {series: 'rulemaker_service_down{job="demo", instance="n1", service="db", why="b"}', values: '_x11 1x9'}
      - {series: 'rulemaker_quorate{job="demo", instance="n1"}', values: '1x20'}
      - {series: 'rulemaker_service_down{job="demo", instance="n2", service="db"}', values: '1x20'}
      - {series: 'rulemaker_quorate{job="demo", instance="n2"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: ServiceDown, exp_alerts: []}
      - eval_time: 11m
        alertname: ServiceDown
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, service: db}
            exp_annotations:
              summary: Service db of demo is down
              description: Run 'rulemaker status' for the cause.
  # One member suffices.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_healthy{job="demo", instance="n1"}', values: '1x9 0x20'}
      - {series: 'rulemaker_healthy{job="demo", instance="n2"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 14m, alertname: ClusterUnhealthy, exp_alerts: []}
      - eval_time: 15m
        alertname: ClusterUnhealthy
        exp_alerts:
          - exp_labels: {severity: warning, job: demo}
            exp_annotations:
              summary: demo is not healthy
              description: Run 'rulemaker status' to list the problems.
  # The alert outlasts the last sample by hours.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_quorate{job="demo"}', values: '1x9 stale'}
      - {series: 'up{job="demo"}', values: '1x9 0x300'}
    alert_rule_test:
      - {eval_time: 9m, alertname: ClusterNotScraped, exp_alerts: []}
      - eval_time: 5h
        alertname: ClusterNotScraped
        exp_alerts:
          - exp_labels: {severity: critical, job: demo}
            exp_annotations:
              summary: No member of demo can be scraped
              description: The cluster may be down, and no other alert can report that. Check its hosts and the scrape errors.
  # No scrape has ever succeeded.
  - interval: 1m
    input_series:
      - {series: 'up{job="demo"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 4m, alertname: NoClusterScraped, exp_alerts: []}
      - eval_time: 10m
        alertname: NoClusterScraped
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: Prometheus has no metrics of any Rulemaker cluster
              description: Check the hosts, the scrape configuration and 'rulemaker cluster console'.
  - interval: 1m
    input_series:
      - {series: 'up{job="demo", instance="n2"}', values: '1x9 0x20'}
      - {series: 'rulemaker_quorate{job="demo", instance="n1"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 9m, alertname: MemberNotScraped, exp_alerts: []}
      - eval_time: 15m
        alertname: MemberNotScraped
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, instance: n2}
            exp_annotations:
              summary: Member n2 of demo cannot be scraped
  # An isolated member does not count while the others have quorum.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_quorate{job="demo", instance="n1"}', values: '1x9 0x20'}
      - {series: 'rulemaker_quorate{job="demo", instance="n2"}', values: '0x30'}
    alert_rule_test:
      - {eval_time: 9m, alertname: ClusterWithoutQuorum, exp_alerts: []}
      - eval_time: 12m
        alertname: ClusterWithoutQuorum
        exp_alerts:
          - exp_labels: {severity: critical, job: demo}
            exp_annotations:
              summary: No partition of demo has quorum
              description: no-quorum-policy applies to all resources. Start the members that are down.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_leader_known{job="demo"}', values: '1x9 0x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: ClusterWithoutLeader, exp_alerts: []}
      - eval_time: 12m
        alertname: ClusterWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: demo}
            exp_annotations:
              summary: demo has no leader
              description: No failover can occur. Run 'rulemaker status' on any node to list the missing members.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_scheduler_failing{job="demo", why="timeout"}', values: '0x9 1x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: SchedulerFailing, exp_alerts: []}
      - eval_time: 12m
        alertname: SchedulerFailing
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, why: timeout}
            exp_annotations:
              summary: The scheduler of demo is failing, so no actions are taken
              description: timeout
  - interval: 1m
    input_series:
      - {series: 'rulemaker_node_unclean{job="demo", node="n2"}', values: '0x9 1x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: NodeUnclean, exp_alerts: []}
      - eval_time: 12m
        alertname: NodeUnclean
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, node: n2}
            exp_annotations:
              summary: Node n2 has failed and has not been fenced
              description: Its resources cannot fail over until it is fenced. If you are certain that it is powered off, run 'rulemaker fence confirm n2'.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_safety_warning{job="demo", kind="cannot-decide", node="n2"}', values: '_x10 1x9'}
    alert_rule_test:
      - {eval_time: 9m, alertname: SafetyWarning, exp_alerts: []}
      - eval_time: 12m
        alertname: SafetyWarning
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, kind: cannot-decide, node: n2}
            exp_annotations:
              summary: "demo has a safety warning: cannot-decide n2"
              description: Run 'rulemaker status' for the cause and the fix.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_node_online{job="demo", node="n2"}', values: '1x9 0x20'}
    alert_rule_test:
      - {eval_time: 11m, alertname: NodeOffline, exp_alerts: []}
      - eval_time: 12m
        alertname: NodeOffline
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, node: n2}
            exp_annotations:
              summary: Node n2 is offline
  - interval: 1m
    input_series:
      - {series: 'rulemaker_resource_failed{job="demo", resource="db"}', values: '0x9 1x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: ResourceFailed, exp_alerts: []}
      - eval_time: 12m
        alertname: ResourceFailed
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, resource: db}
            exp_annotations:
              summary: Resource db has failed
              description: Run 'rulemaker explain db' for the cause and the fix.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_resource_blocked{job="demo", resource="db"}', values: '0x9 1x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: ResourceBlocked, exp_alerts: []}
      - eval_time: 12m
        alertname: ResourceBlocked
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, resource: db}
            exp_annotations:
              summary: Resource db is blocked and needs manual recovery
              description: Fix the cause, then run 'rulemaker resource cleanup db'.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_policy_disabled{job="demo", file="a.drl", why="timeout"}', values: '_x10 1x9'}
    alert_rule_test:
      - {eval_time: 9m, alertname: PolicyDisabled, exp_alerts: []}
      - eval_time: 10m
        alertname: PolicyDisabled
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, file: a.drl, why: timeout}
            exp_annotations:
              summary: Policy a.drl of demo is disabled
              description: timeout
  - interval: 1m
    input_series:
      - {series: 'rulemaker_fencing_verified_timestamp_seconds{job="demo", node="n2"}', values: '-604200x20'}
      - {series: 'rulemaker_fencing_enabled{job="demo"}', values: '1x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: FencingNotVerified, exp_alerts: []}
      - eval_time: 11m
        alertname: FencingNotVerified
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, node: n2}
            exp_annotations:
              summary: No fence device for n2 has responded in the last 7 days
              description: Run 'rulemaker fence check'.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_link_up{job="demo", node="n2", link="1"}', values: '1x9 0x20'}
    alert_rule_test:
      - {eval_time: 14m, alertname: LinkDown, exp_alerts: []}
      - eval_time: 15m
        alertname: LinkDown
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, node: n2, link: "1"}
            exp_annotations:
              summary: Link 1 to n2 is down
  - interval: 1m
    input_series:
      - {series: 'rulemaker_maintenance_mode{job="demo"}', values: '1x250'}
    alert_rule_test:
      - {eval_time: 3h, alertname: MaintenanceModeTooLong, exp_alerts: []}
      - eval_time: 4h
        alertname: MaintenanceModeTooLong
        exp_alerts:
          - exp_labels: {severity: warning, job: demo}
            exp_annotations:
              summary: demo has been in maintenance mode for 4 hours, so no failover can occur
  - interval: 1m
    input_series:
      - {series: 'rulemaker_stop_all_resources{job="demo"}', values: '1x70'}
    alert_rule_test:
      - {eval_time: 30m, alertname: AllResourcesStopped, exp_alerts: []}
      - eval_time: 1h
        alertname: AllResourcesStopped
        exp_alerts:
          - exp_labels: {severity: warning, job: demo}
            exp_annotations:
              summary: demo has had stop-all-resources set for an hour
  - interval: 1m
    input_series:
      - {series: 'rulemaker_node_standby{job="demo", node="n2"}', values: '1x1450'}
    alert_rule_test:
      - {eval_time: 23h, alertname: NodeStandbyTooLong, exp_alerts: []}
      - eval_time: 24h
        alertname: NodeStandbyTooLong
        exp_alerts:
          - exp_labels: {severity: warning, job: demo, node: n2}
            exp_annotations:
              summary: Node n2 has been in standby for 24 hours
  - interval: 1m
    input_series:
      - {series: 'rulemaker_unsurvived_single_failures{job="demo"}', values: '2x70'}
    alert_rule_test:
      - {eval_time: 59m, alertname: SingleFailureCausesOutage, exp_alerts: []}
      - eval_time: 1h
        alertname: SingleFailureCausesOutage
        exp_alerts:
          - exp_labels: {severity: warning, job: demo}
            exp_annotations:
              summary: 2 single failures would cause an outage or a split brain in demo
              description: Run 'rulemaker survive' to list the failures and their remedies.
  - interval: 1m
    input_series:
      - {series: 'rulemaker_certificate_expiry_timestamp_seconds{job="demo"}', values: '1210200x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: CertificateExpiresSoon, exp_alerts: []}
      - eval_time: 11m
        alertname: CertificateExpiresSoon
        exp_alerts:
          - exp_labels: {severity: warning, job: demo}
            exp_annotations:
              summary: A certificate of demo expires within 14 days
  # A healthy cluster raises no alert, even if a target of another job is down.
  - interval: 1m
    input_series:
      - {series: 'up{job="demo"}', values: '1x30'}
      - {series: 'rulemaker_quorate{job="demo"}', values: '1x30'}
      - {series: 'rulemaker_healthy{job="demo"}', values: '1x30'}
      - {series: 'up{job="other"}', values: '0x30'}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
