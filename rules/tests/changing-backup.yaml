# Faults that change while they last. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 2m

tests:
  - name: a store that is refused, then does not answer, is unreadable all the time
    interval: 2m
    input_series:
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="photos",state="refused"}', values: 1x19 stale _x2 1x19}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="photos",state="timeout"}', values: _x20 1x2 stale}
    promql_expr_test:
      - expr: group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 1h4m
        exp_samples:
          - {labels: '{alertname="BackupUnreadable"}', value: 1}

  - name: failed scrapes do not start the waiting time anew
    interval: 2m
    input_series:
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 1x14 stale 1x14 stale 1x9}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 2x14 stale 2x14 stale 2x9}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 1h8m
        exp_samples: []
      - expr: count by (alertname) (ALERTS)
        eval_time: 1h12m
        exp_samples:
          - {labels: '{alertname="BackupOverdue"}', value: 1}

  - name: a partial backup, then a failed one, is one alert
    interval: 2m
    input_series:
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="photos",result="partial"}', values: 1x5 0x5}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="photos",result="failed"}', values: 0x5 1x5}
    promql_expr_test:
      - expr: count by (alertname, result) (ALERTS)
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="BackupIncomplete",result="partial"}', value: 1}
