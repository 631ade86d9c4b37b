# promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      # One node is isolated; the other two still have quorum.
      - {series: 'rulemaker_quorate{job="demo", instance="n1"}', values: '1x20'}
      - {series: 'rulemaker_quorate{job="demo", instance="n2"}', values: '0x20'}
      - {series: 'rulemaker_node_unclean{job="demo", instance="n1", node="n2"}', values: '0 0 1x18'}
      - {series: 'rulemaker_resource_failed{job="demo", instance="n1", resource="web"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: ClusterWithoutQuorum, exp_alerts: []}
      - {eval_time: 5m, alertname: ResourceFailed, exp_alerts: []}
      - eval_time: 5m
        alertname: NodeUnclean
        exp_alerts:
          - exp_labels: {severity: critical, job: demo, node: n2}
            exp_annotations:
              summary: Node n2 has failed and has not been fenced
              description: Its resources cannot fail over until it is fenced. If you are certain that it is powered off, run 'rulemaker fence confirm n2'.
