# The Watchdog fires only while other alerts can. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/watching.yaml]
evaluation_interval: 1m

tests:
  - name: its fault passes through the recording rules
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-exporter",instance="odin"}', values: 1x10}
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x10}
    promql_expr_test:
      - expr: max by (alertname) (gjallarhorn:alert:lasted)
        eval_time: 10m
        exp_samples: [{labels: '{alertname="Watchdog"}', value: 600}]
      - expr: count_over_time(ALERTS[1h])
        eval_time: 10m
        exp_samples: [{labels: '{alertname="Watchdog",alertstate="firing",severity="info"}', value: 11}]

  - name: alerts of the user that differ only in the labels of the recorded series
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-exporter",instance="odin"}', values: 0x12}
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x12}
      - {series: 'ALERTS_FOR_STATE{alertname="Lights",alert_group="a"}', values: 0x12}
      - {series: 'ALERTS_FOR_STATE{alertname="Lights",alert_group="b"}', values: 0x12}
      - {series: 'ALERTS_FOR_STATE{alertname="Doors",alert_id="a"}', values: 0x12}
      - {series: 'ALERTS_FOR_STATE{alertname="Doors",alert_id="b"}', values: 0x12}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="ExporterDown"}', value: 1}
          - {labels: '{alertname="Watchdog"}', value: 1}

  - name: a group is no longer evaluated, and then again
    interval: 1m
    input_series:
      - {series: 'gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}', values: 0+60x10 _x59 4200+60x10}
      - {series: 'gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}', values: 0+60x80}
      # A setting unloads these.
      - {series: 'gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}', values: 0+60x10}
      - {series: 'gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}', values: 0+60x10}
    alert_rule_test:
      - {alertname: RulesFailing, eval_time: 18m, exp_alerts: []}
      - alertname: RulesFailing
        eval_time: 19m
        exp_alerts:
          - exp_labels: {severity: warning, rule_group: gjallarhorn-backup}
            exp_annotations:
              summary: "prometheus: rules in gjallarhorn-backup have stopped. Load them again"
              over: "prometheus: gjallarhorn-backup, failing rules alert cleared"
              action: Restore their file or PrometheusRule. The runbook has the steps.
              description: Their file or PrometheusRule is gone or was refused, so their alerts cannot fire.
              condition: increase(prometheus_rule_evaluation_failures_total[3m]) > 0
              evidence: "fault 1140 1140 RulesFailing/warning///gjallarhorn-backup\ninterval 60"
              runbook_url: /runbooks/RulesFailing
      - {alertname: RulesFailing, eval_time: 70m, exp_alerts: []}
    promql_expr_test:
      - {eval_time: 69m, expr: 'count(ALERTS{alertname="RulesFailing"})', exp_samples: [{labels: '{}', value: 1}]}
