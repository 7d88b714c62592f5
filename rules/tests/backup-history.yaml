# A history that is lost, evaluated once an hour. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 1h

tests:
  - name: a lost history rings once a new backup is there, in place of the warning about the newest one
    interval: 1h
    input_series:
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x10 1x200}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 7200x211}
      - {series: 'backup_history_lost_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x10 25920000x167 0x30}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="calm"}', values: 3x211}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="calm"}', values: 7200x211}
    alert_rule_test:
      - {alertname: BackupLost, eval_time: 12h, exp_alerts: []}
      - alertname: BackupHistoryLost
        eval_time: 12h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 43200 43200 BackupHistoryLost/warning/gjallarhorn-exporter/odin/photos/\ninterval 3600"
              summary: "photos: 300 days of backups are GONE, only the newest are left"
              over: "photos: lost history alert cleared"
              action: >-
                Stop clean-up jobs (`prune`, `forget`), then see on odin whether the backup disk is mounted, and who deleted them.
                If you did it on purpose, set `usual-since` of the target.
              description: A file that was deleted or damaged before the newest backups cannot be restored from them.
              condition: backup_history_lost_seconds > 0
              runbook_url: /runbooks/BackupHistoryLost
      - {alertname: BackupHistoryLost, eval_time: 185h, exp_alerts: []}

  - name: the warning about the newest backup rings while the history is whole
    interval: 1h
    input_series:
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x10 1x5}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 7200x10 3600x5}
      - {series: 'backup_history_lost_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x16}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertname=~"Backup.*Lost"})
        eval_time: 13h
        exp_samples: [{labels: '{alertname="BackupLost",severity="warning"}', value: 1}]
