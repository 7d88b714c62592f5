# Space and verification over weeks, evaluated once an hour. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup-upkeep.yaml]
evaluation_interval: 1h

tests:
  - name: a disk that fills up, one with a weekly rhythm, and one that was full from the start
    interval: 1h
    input_series:
      - {series: 'backup_free_bytes{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 536870912000-1073741824x400}
      - {series: 'backup_free_bytes{job="gjallarhorn-exporter",instance="odin",target="weekly"}', values: 900x83 100x83 900x83 100x83}
      - {series: 'backup_free_bytes{job="gjallarhorn-exporter",instance="odin",target="new"}', values: 1000-5x150}
    alert_rule_test:
      - {alertname: BackupSpaceLow, eval_time: 330h, exp_alerts: []}
      - alertname: BackupSpaceLow
        eval_time: 350h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 1260000 1260000 BackupSpaceLow/warning/gjallarhorn-exporter/odin/photos\ninterval 3600"
              summary: "photos: 150GiB left for backups, full within a week at this rate. Make room"
              over: "photos: low backup space alert cleared"
              action: "See what uses the space, then add a disk, or delete old backups as the runbook says."
              description: "The backups stop when the disk is full."
              condition: 'backup_free_bytes < on (job, instance, target) group_left () 0.5 * max by (job, instance, target) (last_over_time(backup_free_bytes[1h] offset 7d))'
              runbook_url: /runbooks/BackupSpaceLow

  - name: a verification that nobody runs any more, and one that is fine
    interval: 1h
    input_series:
      - {series: 'backup_verified_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 3600x900}
      - {series: 'backup_verified_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="archive"}', values: 3600+3600x900}
    alert_rule_test:
      - {alertname: BackupVerifyOverdue, eval_time: 35d, exp_alerts: []}
      - alertname: BackupVerifyOverdue
        eval_time: 36d
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 3110400 3110400 BackupVerifyOverdue/warning/gjallarhorn-exporter/odin/photos/\ninterval 3600"
              summary: "photos: backups were last verified 35 days ago. Verify them again"
              over: "photos: overdue verification alert cleared"
              action: >-
                Start the verification by hand: `sudo gjallarhorn-exporter run --target photos --event verify -- COMMAND`. Then see why its
                timer did not.
              description: "Damaged backups look good until somebody reads them."
              condition: 'floor((time() - backup_verified_timestamp_seconds) / 86400) >= 35'
              runbook_url: /runbooks/BackupVerifyOverdue
