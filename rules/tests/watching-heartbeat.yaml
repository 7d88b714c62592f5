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
