# Backups over days and weeks, evaluated once an hour. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 1h

tests:
  - name: an hourly snapshot and one of every third day are told in their own units
    interval: 1h
    input_series:
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="hourly"}', values: 3600x100}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="hourly"}', values: 8400x100}
      - {series: 'backup_expected_interval_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="hourly"}', values: 3600x100}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="offsite"}', values: 3600x100}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="offsite"}', values: 349200x100}
      - {series: 'backup_expected_interval_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="offsite"}', values: 259200x100}
    alert_rule_test:
      - alertname: BackupOverdue
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: tank, item: hourly}
            exp_annotations:
              evidence: "fault 14400 14400 BackupOverdue/critical/gjallarhorn-exporter/odin/tank/hourly\ninterval 3600"
              summary: "tank: no good backup of hourly for 3 h, due every 60 min"
              over: "tank: hourly, overdue backup alert cleared"
              action: >-
                See what is known on odin: `gjallarhorn-exporter explain backup`. If the data is mounted, start the backup by hand and read its output.
                If it has ended for good, add it to `retired` of the target.
              description: "If the data is lost now, everything since the last good backup is lost with it."
              condition: 'backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupOverdue
      - alertname: BackupOverdue
        eval_time: 99h
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: tank, item: hourly}
            exp_annotations:
              evidence: "fault 356400 356400 BackupOverdue/critical/gjallarhorn-exporter/odin/tank/hourly\ninterval 3600"
              summary: "tank: no good backup of hourly for 4 days, due every 60 min"
              over: "tank: hourly, overdue backup alert cleared"
              action: >-
                See what is known on odin: `gjallarhorn-exporter explain backup`. If the data is mounted, start the backup by hand and read its output.
                If it has ended for good, add it to `retired` of the target.
              description: "If the data is lost now, everything since the last good backup is lost with it."
              condition: 'backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupOverdue
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: tank, item: offsite}
            exp_annotations:
              evidence: "fault 356400 356400 BackupOverdue/critical/gjallarhorn-exporter/odin/tank/offsite\ninterval 3600"
              summary: "tank: no good backup of offsite for 4 days, due every 3 days"
              over: "tank: offsite, overdue backup alert cleared"
              action: >-
                See what is known on odin: `gjallarhorn-exporter explain backup`. If the data is mounted, start the backup by hand and read its output.
                If it has ended for good, add it to `retired` of the target.
              description: "If the data is lost now, everything since the last good backup is lost with it."
              condition: 'backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupOverdue

  - name: a job that has never reported is told how to
    interval: 1h
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="photos",kind="runs"}', values: 1x80}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x80}
      - {series: 'backup_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x80}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x80}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 118800x80}
    alert_rule_test:
      - alertname: BackupNeverSucceeded
        eval_time: 73h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 262800 262800 BackupNeverSucceeded/warning/gjallarhorn-exporter/odin/photos/\ninterval 3600"
              summary: "photos: never succeeded since it was set up 3 days ago. Does its job report?"
              over: "photos: missing backup alert cleared"
              action: >-
                Its job must report, through "gjallarhorn-exporter run" or a ping. See the line to change on odin:
                `sudo gjallarhorn-exporter check`.
              description: "This backup is in the exporter's configuration, and not one good copy of it was found."
              condition: backup_last_success_timestamp_seconds == 0 and backup_deadline_timestamp_seconds < time()
              runbook_url: /runbooks/BackupNeverSucceeded

  - name: a backup that never ran is told once its first deadline has passed
    interval: 1h
    input_series:
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="etcd-snapshots"}', values: 0x200}
      - {series: 'backup_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="etcd-snapshots"}', values: 0x200}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="etcd-snapshots"}', values: 0x200}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="etcd-snapshots"}', values: 118800x200}
    alert_rule_test:
      - {alertname: BackupNeverSucceeded, eval_time: 33h, exp_alerts: []}
      - {alertname: BackupOverdue, eval_time: 73h, exp_alerts: []}
      - {alertname: BackupLost, eval_time: 73h, exp_alerts: []}
      - alertname: BackupNeverSucceeded
        eval_time: 73h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: etcd-snapshots}
            exp_annotations:
              evidence: "fault 262800 262800 BackupNeverSucceeded/warning/gjallarhorn-exporter/odin/etcd-snapshots/\ninterval 3600"
              summary: "etcd-snapshots: never succeeded since it was set up 3 days ago. Start it by hand"
              over: "etcd-snapshots: missing backup alert cleared"
              action: >-
                Start the backup by hand and read its output. Then compare the place it writes to with `gjallarhorn-exporter explain
                backup` on odin.
              description: "This backup is in the exporter's configuration, and not one good copy of it was found."
              condition: 'backup_last_success_timestamp_seconds == 0 and backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupNeverSucceeded

  - name: all backups gone is critical, the newest deleted a warning for a day, an old one that expires is nothing
    interval: 1h
    input_series:
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 0x10 1x90}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 7200x10 0x90}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="home"}', values: 0x10 1x90}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="home"}', values: 7200x10 3600x90}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="calm"}', values: 3x100}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="calm"}', values: 7200x100}
    alert_rule_test:
      - alertname: BackupLost
        eval_time: 12h
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 43200 43200 BackupLost/critical/gjallarhorn-exporter/odin/photos/\ninterval 3600"
              summary: "photos: all good backups are GONE. Who deleted them?"
              over: "photos: lost backup alert cleared"
              action: >-
                Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup.
              description: >-
                Backups have disappeared. Clean-up jobs keep the newest one, so the cause is a person, a faulty script
                or an intruder.
              condition: 'backup_last_success_timestamp_seconds == 0 and backup_lost_total > 0'
              runbook_url: /runbooks/BackupLost
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: home}
            exp_annotations:
              evidence: "fault 43200 43200 BackupLost/warning/gjallarhorn-exporter/odin/home/\ninterval 3600"
              summary: "home: newest backup was deleted, the last good one is 11 h old"
              over: "home: lost backup alert cleared"
              action: >-
                Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup.
              description: >-
                Backups have disappeared. Clean-up jobs keep the newest one, so the cause is a person, a faulty script
                or an intruder.
              condition: 'increase(backup_lost_total[1d]) > 0'
              runbook_url: /runbooks/BackupLost
    promql_expr_test:
      - expr: count by (target) (ALERTS{alertname="BackupLost"})
        eval_time: 50h
        exp_samples: [{labels: '{target="photos"}', value: 1}]
