# Alerts that end after days, without data that shows health. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/pi.yaml, ../optional/pi.yaml]
evaluation_interval: 4h

tests:
  - name: no data for seven days
    interval: 4h
    input_series:
      - {series: 'rpi_fan_stalled{job="gjallarhorn-exporter",instance="pi-1",fan="fan1"}', values: 1x3 stale}
    promql_expr_test:
      - expr: group by (alertname, alert_state) (gjallarhorn:alert:state)
        eval_time: 180h
        exp_samples:
          - {labels: '{alertname="PiFanStalled",alert_state="no_data"}', value: 1}
      - expr: group by (alertname, alert_state) (gjallarhorn:alert:state)
        eval_time: 184h
        exp_samples:
          - {labels: '{alertname="PiFanStalled",alert_state="expired"}', value: 1}
      - expr: count by (alertname) (ALERTS)
        eval_time: 188h
        exp_samples: []

  - name: a fan and a sensor that stay away for a day count as removed
    interval: 1m
    input_series:
      - {series: 'rpi_fan_expected{job="gjallarhorn-exporter",instance="pi-1"}', values: 1x9 0x2000}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="pi-1",role="pi",source="fan"}', values: 1x9 0x2000}
    promql_expr_test:
      - expr: group by (alertname, alert_state) (gjallarhorn:alert:observed)
        eval_time: 28h
        exp_samples:
          - {labels: '{alertname="PiFanGone",alert_state="removed"}', value: 1}
          - {labels: '{alertname="PiSensorLost",alert_state="removed"}', value: 1}
