# What rings at night after hours. Apart from severity.yaml, so that the rules are evaluated only when there is a new sample.
rule_files: ["../essential/*.yaml"]
evaluation_interval: 5m

tests:
  - name: a full pool is critical when it is about to stop writing
    interval: 5m
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x100}
      - {series: 'up{job="gjallarhorn-exporter",instance="odin"}', values: 1x100}
      - {series: 'zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="archive"}', values: 24000x100}
      - {series: 'zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="archive"}', values: 23040x100}
      - {series: 'zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}', values: 24000x100}
      - {series: 'zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}', values: 22320+10x60 22920x40}
    promql_expr_test:
      - expr: count by (pool, severity) (ALERTS{alertname=~"ZfsPool(Full|Capacity)",alertstate="firing"})
        eval_time: 5h
        exp_samples:
          - {labels: '{pool="archive",severity="warning"}', value: 1}
          - {labels: '{pool="tank",severity="warning"}', value: 1}
          - {labels: '{pool="tank",severity="critical"}', value: 1}

  - name: backups are critical when they are missing, empty or gone, and not while the last good one is in time
    interval: 5m
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x100}
      - {series: 'up{job="gjallarhorn-exporter",instance="odin"}', values: 1x100}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="late"}', values: 600x100}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="late"}', values: 7200x100}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="gone"}', values: 600x10 0x90}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="gone"}', values: 0x10 1x90}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="empty"}', values: 600x100}
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="empty"}', values: 0x100}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="empty",result="ok"}', values: 1x100}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="new"}', values: 0x100}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="new"}', values: 0x100}
      - {series: 'backup_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="new"}', values: 600x100}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="new"}', values: 7200x100}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="deleted"}', values: 1200x10 600x90}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="deleted"}', values: 0x10 1x90}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="failed",result="failed"}', values: 1x100}
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="shrunk"}', values: 10x100}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="shrunk"}', values: 1000x100}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="unseen",state="refused"}', values: 1x100}
    promql_expr_test:
      - expr: count by (alertname, target, severity) (ALERTS{alertname=~"Backup.*",alertstate="firing"})
        eval_time: 4h
        exp_samples:
          - {labels: '{alertname="BackupOverdue",target="late",severity="critical"}', value: 1}
          - {labels: '{alertname="BackupLost",target="gone",severity="critical"}', value: 1}
          - {labels: '{alertname="BackupEmpty",target="empty",severity="critical"}', value: 1}
          - {labels: '{alertname="BackupNeverSucceeded",target="new",severity="warning"}', value: 1}
          - {labels: '{alertname="BackupLost",target="deleted",severity="warning"}', value: 1}
          - {labels: '{alertname="BackupIncomplete",target="failed",severity="warning"}', value: 1}
          - {labels: '{alertname="BackupShrunk",target="shrunk",severity="warning"}', value: 1}
          - {labels: '{alertname="BackupUnreadable",target="unseen",severity="warning"}', value: 1}
