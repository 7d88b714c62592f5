# One failed night is one message. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 2m

tests:
  - name: a job overwrites its dump with an empty one, also after an earlier loss
    interval: 2m
    input_series:
      - {series: 'backup_last_success_timestamp_seconds{job="e",instance="odin",target="wiki"}', values: 1x4 0x94 12000x20}
      - {series: 'backup_overwritten_timestamp_seconds{job="e",instance="odin",target="wiki"}', values: _x5 1x94 stale}
      - {series: 'backup_lost_total{job="e",instance="odin",target="wiki"}', values: 1x120}
      - {series: 'backup_first_seen_timestamp_seconds{job="e",instance="odin",target="wiki"}', values: 0x120}
      - {series: 'backup_deadline_timestamp_seconds{job="e",instance="odin",target="wiki"}', values: 6000x99 99000x20}
      - {series: 'backup_last_size_bytes{job="e",instance="odin",target="wiki"}', values: 900x4 0x94 900x20}
      - {series: 'backup_last_result{job="e",instance="odin",target="wiki",result="ok"}', values: 1x120}
    promql_expr_test:
      - expr: group by (alertname) (count_over_time(ALERTS{alertname=~".+"}[2h]))
        eval_time: 2h
        exp_samples: [{labels: '{alertname="BackupEmpty"}', value: 1}]
      - expr: group by (alertname) (count_over_time(ALERTS{alertname=~".+"}[4h]))
        eval_time: 4h
        exp_samples: [{labels: '{alertname="BackupEmpty"}', value: 1}, {labels: '{alertname="BackupOverdue"}', value: 1}]
      - expr: group by (alertname) (ALERTS{alertname=~".+"})
        eval_time: 4h
        exp_samples: []

  - name: a new backup after a loss of all ends the alert, and no warning follows
    interval: 2m
    input_series:
      - {series: 'backup_last_success_timestamp_seconds{job="e",instance="odin",target="wiki"}', values: 1x4 0x14 2400x20}
      - {series: 'backup_lost_total{job="e",instance="odin",target="wiki"}', values: 0x4 1x35}
    promql_expr_test:
      - expr: group by (severity) (count_over_time(ALERTS{alertname=~".+"}[80m]))
        eval_time: 80m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
      - expr: group by (alertname) (ALERTS{alertname=~".+"})
        eval_time: 80m
        exp_samples: []
