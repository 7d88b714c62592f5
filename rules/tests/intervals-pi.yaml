# A board that is scraped every two minutes. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/pi.yaml, ../optional/pi.yaml]
evaluation_interval: 15s

tests:
  - name: it is throttled, and its sampler works
    interval: 2m
    input_series:
      - {series: 'rpi_throttle_active{job="gjallarhorn-exporter",instance="pi-1",condition="throttled"}', values: 1x4}
      - {series: 'gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="pi-1",role="pi",source="sampler"}', values: 0+120x4}
    promql_expr_test:
      - expr: group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="PiThrottled"}', value: 1}
