# Memory that has had no power is not known to work. This test plays a whole day, so it loads only the rules that it needs.
# `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/host-health.yaml]
evaluation_interval: 2m

tests:
  - name: a host with bad memory is not repaired by a day without power
    interval: 2m
    input_series:
      - {series: 'host_memory_corrected_errors_total{job="e",instance="odin",controller="0"}', values: 0+5x15 stale _x750 0x30}
      - {series: 'host_boot_age_seconds{job="e",instance="odin"}', values: 90000+120x15 stale _x750 60+120x30}
    promql_expr_test:
      - expr: group by (alert_state) (count_over_time(gjallarhorn:alert:state{alertname="EccCorrected",alert_state!~"fault|no_data|clearing"}[27h]))
        eval_time: 26h30m
        exp_samples: [{labels: '{alert_state="unproven"}', value: 1}]
