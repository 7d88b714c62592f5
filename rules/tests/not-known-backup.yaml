# Backups that the exporter cannot look into. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 15m

tests:
  - name: one warning, also while its disk is away; overdue only if nothing new has come
    interval: 15m
    input_series:
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="usb",state="denied"}', values: 1x1 stale}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="usb",state="absent"}', values: _x2 1x14}
      - {series: 'gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="usb"}', values: 1x16}
      - {series: 'backup_not_known_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb"}', values: 1x16}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb"}', values: 8000x16}
      - {series: 'backup_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb"}', values: 1x16}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="usb"}', values: 0x16}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples: [{labels: '{alertname="BackupUnreadable"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4h
        exp_samples: [{labels: '{alertname="BackupUnreadable"}', value: 1}, {labels: '{alertname="BackupOverdue"}', value: 1}]

  - name: an overdue backup stays so when it becomes not known, and a new file ends the alert without a success
    interval: 15m
    input_series:
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 1x7 stale}
      - {series: 'backup_not_known_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: _x8 1x3 10800x8}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 2x11 99000x8}
    promql_expr_test:
      - expr: count by (alert_state) (count_over_time(gjallarhorn:alert:observed{alertname="BackupOverdue"}[2h]))
        eval_time: 2h45m
        exp_samples: [{labels: '{alert_state="fault"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h45m
        exp_samples: [{labels: '{alertname="BackupOverdue"}', value: 1}]
      - expr: group by (alert_state) (last_over_time(gjallarhorn:alert:observed{alert_state=~"healthy|removed"}[1d]))
        eval_time: 5h
        exp_samples: [{labels: '{alert_state="removed"}', value: 1}]
