# Stored data that cannot be read back. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 15m

tests:
  - name: snapshots that cannot be read
    interval: 5m
    input_series:
      - {series: 'backup_unreadable_snapshots{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 1x50}
      - {series: 'backup_unreadable_snapshots{job="gjallarhorn-exporter",instance="odin",target="good"}', values: 0x50}
    alert_rule_test:
      - {alertname: BackupDamaged, eval_time: 25m, exp_alerts: []}
      - alertname: BackupDamaged
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 3600 3600 BackupDamaged/warning/gjallarhorn-exporter/odin/photos\ninterval 900"
              subjects: ""
              summary: "photos: 1 snapshot cannot be read, the disk may be failing. Run restic check"
              over: "photos: damaged repository alert cleared"
              action: "See what is damaged on odin: `gjallarhorn-exporter explain backup`. Confirm it before you change anything: `restic -r REPOSITORY check --read-data`."
              description: "Where some files are damaged, others may be. New backups can depend on them too."
              condition: 'backup_unreadable_snapshots > 0 or backup_damaged == 1'
              runbook_url: /runbooks/BackupDamaged

  - name: reading back finds damage; a new pod has not read back yet; then it is repaired
    interval: 5m
    input_series:
      - {series: 'backup_unreadable_snapshots{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x50}
      - {series: 'backup_damaged{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 1x15 stale _x14 0x20}
      - {series: 'backup_read_back_state{job="gjallarhorn-exporter",instance="odin",target="photos",state="failed"}', values: _x16 1x14 stale}
      - {series: 'backup_unreadable_snapshots{job="gjallarhorn-exporter",instance="odin",target="good"}', values: 0x50}
    alert_rule_test:
      - {alertname: BackupDamaged, eval_time: 25m, exp_alerts: []}
      - alertname: BackupDamaged
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 3600 3600 BackupDamaged/warning/gjallarhorn-exporter/odin/photos\ninterval 900"
              subjects: ""
              summary: "photos: repository is DAMAGED, some files cannot be restored. Run restic check"
              over: "photos: damaged repository alert cleared"
              action: "See what is damaged on odin: `gjallarhorn-exporter explain backup`. Confirm it before you change anything: `restic -r REPOSITORY check --read-data`."
              description: "Where some files are damaged, others may be. New backups can depend on them too."
              condition: 'backup_unreadable_snapshots > 0 or backup_damaged == 1'
              runbook_url: /runbooks/BackupDamaged
      - {alertname: BackupDamaged, eval_time: 4h, exp_alerts: []}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="BackupDamaged"})', eval_time: 150m, exp_samples: [{labels: "{}", value: 1}]}

  - name: a verification that failed, and a good one after it
    interval: 5m
    input_series:
      - {series: 'backup_verify_failed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: _x10 3000x10 stale}
      - {series: 'backup_verify_exit_code{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: _x10 2x10 stale}
      - {series: 'backup_verified_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: _x21 6300x20}
    alert_rule_test:
      - {alertname: BackupVerifyFailed, eval_time: 45m, exp_alerts: []}
      - alertname: BackupVerifyFailed
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 3600 3600 BackupVerifyFailed/warning/gjallarhorn-exporter/odin/photos/\ninterval 900"
              summary: "photos: verification FAILED on odin (exit code 2), some backups may not restore"
              over: "photos: failed verification alert cleared"
              action: "See why on odin: `sudo gjallarhorn-exporter explain backup`. Make a new backup on another disk before you repair anything."
              description: "The stored data is damaged, or the verification itself did not work."
              condition: 'backup_verify_failed_timestamp_seconds > 0'
              runbook_url: /runbooks/BackupVerifyFailed
      - {alertname: BackupVerifyFailed, eval_time: 3h, exp_alerts: []}

  - name: two repositories of Velero are damaged, and repaired later
    interval: 5m
    input_series:
      - {series: 'backup_damaged{job="gjallarhorn-exporter",instance="odin",target="cluster"}', values: 1x15 0x30}
      - {series: 'backup_part_damaged{job="gjallarhorn-exporter",instance="odin",target="cluster",part="media/db"}', values: 1x15 stale}
      - {series: 'backup_part_damaged{job="gjallarhorn-exporter",instance="odin",target="cluster",part="home/photos"}', values: 1x15 stale}
      - {series: 'backup_read_back_state{job="gjallarhorn-exporter",instance="odin",target="cluster",state="done"}', values: 1x45}
    alert_rule_test:
      - alertname: BackupDamaged
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster}
            exp_annotations:
              evidence: "fault 3600 3600 BackupDamaged/warning/gjallarhorn-exporter/odin/cluster\ninterval 900"
              subjects: "home/photos media/db"
              summary: "cluster: backup of home/photos and more is DAMAGED, it may not restore"
              over: "cluster: damaged repository alert cleared"
              action: "See what is damaged on odin: `gjallarhorn-exporter explain backup`. Confirm it with a restore before you change anything. Claims: home/photos media/db"
              description: "Where some files are damaged, others may be. New backups can depend on them too."
              condition: 'backup_unreadable_snapshots > 0 or backup_damaged == 1'
              runbook_url: /runbooks/BackupDamaged
      - {alertname: BackupDamaged, eval_time: 3h, exp_alerts: []}

  - name: reading back stops for days; a limit that is reached each evening is no fault
    interval: 5m
    input_series:
      - {series: 'backup_read_back_state{job="gjallarhorn-exporter",instance="odin",target="photos",state="denied"}', values: 1x400 stale}
      - {series: 'backup_read_back_state{job="gjallarhorn-exporter",instance="odin",target="photos",state="limit"}', values: _x401 1x499 stale}
      - {series: 'backup_read_back_state{job="gjallarhorn-exporter",instance="odin",target="photos",state="done"}', values: _x901 1x50}
      - {series: 'backup_read_back_state{job="gjallarhorn-exporter",instance="odin",target="hourly",state="limit"}', values: 1x279 stale _x9 1x279 stale _x9 1x279 stale _x9 1x90}
      - {series: 'backup_read_back_state{job="gjallarhorn-exporter",instance="odin",target="hourly",state="done"}', values: _x280 1x9 stale _x279 1x9 stale _x279 1x9 stale}
    alert_rule_test:
      - {alertname: BackupNotReadBack, eval_time: 71h, exp_alerts: []}
      - alertname: BackupNotReadBack
        eval_time: 74h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 266400 266400 BackupNotReadBack/warning/gjallarhorn-exporter/odin/photos\ninterval 900"
              summary: "photos: not read back for days, so damage goes unnoticed. Run gjallarhorn-exporter explain backup"
              over: "photos: read-back alert cleared"
              action: "See the reason on odin: `gjallarhorn-exporter explain backup`."
              description: "The backups may be fine."
              condition: 'backup_read_back_state{state=~"denied|limit|failed"}'
              runbook_url: /runbooks/BackupNotReadBack
      - {alertname: BackupNotReadBack, eval_time: 78h, exp_alerts: []}

  - name: the verification of Velero fails for days
    interval: 5m
    input_series:
      - {series: 'backup_read_back_state{job="gjallarhorn-exporter",instance="odin",target="cluster",state="failed"}', values: 1x900}
    promql_expr_test:
      - {expr: 'group by (alertname) (ALERTS{alertstate="firing"})', eval_time: 74h, exp_samples: [{labels: '{alertname="BackupNotReadBack"}', value: 1}]}
