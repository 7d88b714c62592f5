# Backups that are late, empty, incomplete, shrunken or gone. `promtool test rules rules/tests/*.yaml`
# The clock starts at 1970-01-01 00:00: a backup that ended at 3600 ended an hour later.
rule_files: [../essential/backup.yaml]
evaluation_interval: 15m

tests:
  - name: one rule for every schedule; a paused one is not late; a restart of the exporter changes nothing
    interval: 5m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="photos",kind="restic",location="/srv/photos"}', values: 1x900}
      # Daily, with eight hours of grace: due at 33 h.
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 3600x416 stale _x3 3600x13 140000x400}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 118800x416 stale _x3 118800x13 260000x400}
      - {series: 'backup_expected_interval_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 86400x900}
      # Weekly: in time.
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="archive",item="pi-2:/home"}', values: 3600x900}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="archive",item="pi-2:/home"}', values: 800000x900}
      # Paused in Velero.
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="cluster",item="old"}', values: 3600x900}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="cluster",item="old"}', values: 7200x900}
      - {series: 'backup_paused{job="gjallarhorn-exporter",instance="odin",target="cluster",item="old"}', values: 1x900}
    alert_rule_test:
      - {alertname: BackupOverdue, eval_time: 33h, exp_alerts: []}
      - alertname: BackupOverdue
        eval_time: 34h15m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 123300 123300 BackupOverdue/critical/gjallarhorn-exporter/odin/photos/\ninterval 900"
              summary: "photos: no good backup for 33 h, due every 24 h (restic)"
              over: "photos: overdue backup alert cleared"
              action: >-
                See what is known on odin: `gjallarhorn-exporter explain backup`. If the data is mounted, start the backup by hand and read its output.
              description: "If the data is lost now, everything since the last good backup is lost with it."
              condition: 'backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupOverdue
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="BackupOverdue",alertstate="firing"}[2h])) == 1 and count(ALERTS{alertname="BackupOverdue",alertstate="firing"}) == 1
        eval_time: 35h
        exp_samples: [{labels: '{}', value: 1}]
      # The backup ran at 38 h 53 min.
      - {expr: 'ALERTS{alertname="BackupOverdue"}', eval_time: 40h, exp_samples: []}

  # Both laptops are closed from 20 h to 38 h, with their exporters. loki makes its backup 50 minutes after it was opened.
  - name: a host that was asleep at the deadline has an hour to catch up
    interval: 5m
    input_series:
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="loki",target="photos"}', values: 3600x240 _x215 3600x10 139800x100}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="loki",target="photos"}', values: 118800x240 _x215 118800x10 260000x100}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="thor",target="home"}', values: 3600x240 _x215 3600x110}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="thor",target="home"}', values: 118800x240 _x215 118800x110}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="BackupOverdue",alertstate="firing"}[39h])', eval_time: 38h55m, exp_samples: []}
      - expr: count by (target) (count_over_time(ALERTS{alertname="BackupOverdue",alertstate="firing"}[45h]))
        eval_time: 45h
        exp_samples: [{labels: '{target="home"}', value: 1}]

  - name: an empty backup is told at once, by files or by size; a failed one is not called empty
    interval: 5m
    input_series:
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 1204x10 0x30}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 1204x40}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="pg-dump",result="ok"}', values: 1x40}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="mail"}', values: 0x40}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="mail"}', values: 5368709120x40}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="mail",result="warning"}', values: 1x40}
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="failed"}', values: 0x40}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="failed",result="ok"}', values: 0x40}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="failed",result="failed"}', values: 1x40}
    alert_rule_test:
      - alertname: BackupEmpty
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: pg-dump}
            exp_annotations:
              evidence: "fault 3600 3600 BackupEmpty/critical/gjallarhorn-exporter/odin/pg-dump/\ninterval 900"
              summary: "pg-dump: last backup is EMPTY (0 files, usually 1204). Is its folder mounted?"
              over: "pg-dump: empty backup alert cleared"
              action: >-
                Look whether the folder that is backed up to or from odin is mounted and has files in it. Then start the backup by hand. Do not delete
                older backups until then.
              description: >-
                The backup tool reported success, but the newest backup has nothing to restore. Clean-up jobs may soon delete
                the last good one.
              condition: 'backup_last_files == 0 or backup_last_size_bytes == 0'
              runbook_url: /runbooks/BackupEmpty
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: mail}
            exp_annotations:
              evidence: "fault 3600 3600 BackupEmpty/critical/gjallarhorn-exporter/odin/mail/\ninterval 900"
              summary: "mail: last backup is EMPTY (0 bytes, usually 5GiB). Is its folder mounted?"
              over: "mail: empty backup alert cleared"
              action: >-
                Look whether the folder that is backed up to or from odin is mounted and has files in it. Then start the backup by hand. Do not delete
                older backups until then.
              description: >-
                The backup tool reported success, but the newest backup has nothing to restore. Clean-up jobs may soon delete
                the last good one.
              condition: 'backup_last_files == 0 or backup_last_size_bytes == 0'
              runbook_url: /runbooks/BackupEmpty

  - name: a backup with something in it, and no backup at all
    interval: 5m
    input_series:
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="good"}', values: 900x40}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="good"}', values: 1000x40}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="good",result="ok"}', values: 1x40}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="good",result="partial"}', values: 0x40}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="good",result="failed"}', values: 0x40}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="none"}', values: 0x40}
    alert_rule_test:
      - {alertname: BackupEmpty, eval_time: 1h, exp_alerts: []}
      - {alertname: BackupIncomplete, eval_time: 1h, exp_alerts: []}
      - {alertname: BackupShrunk, eval_time: 1h, exp_alerts: []}

  - name: a backup that failed or left something out
    interval: 5m
    input_series:
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="home",result="partial"}', values: 0x12 1x300}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="home",result="ok"}', values: 1x12 0x300}
      - {series: 'backup_last_errors{job="gjallarhorn-exporter",instance="odin",target="home"}', values: 12x312}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="home"}', values: 3600x312}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="nas",result="failed"}', values: 1x312}
      - {series: 'backup_last_exit_code{job="gjallarhorn-exporter",instance="odin",target="nas"}', values: 12x312}
    alert_rule_test:
      - alertname: BackupIncomplete
        eval_time: 25h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: home, result: partial}
            exp_annotations:
              evidence: "fault 90000 90000 BackupIncomplete/warning/gjallarhorn-exporter/odin/home/\ninterval 900"
              summary: "home: last backup on odin is incomplete, the last good one is 24 h old"
              over: "home: incomplete backup alert cleared"
              action: "See why on odin: `sudo gjallarhorn-exporter explain backup`. Correct that, and start the backup again."
              description: "Some files or volumes are missing in the newest backup."
              condition: 'backup_last_result{result=~"partial|failed"} == 1'
              subjects: ""
              runbook_url: /runbooks/BackupIncomplete
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: nas, result: failed}
            exp_annotations:
              evidence: "fault 90000 90000 BackupIncomplete/warning/gjallarhorn-exporter/odin/nas/\ninterval 900"
              summary: "nas: last backup on odin failed (exit code 12)"
              over: "nas: incomplete backup alert cleared"
              action: "See why on odin: `sudo gjallarhorn-exporter explain backup`. Correct that, and start the backup again."
              description: "Nothing can be restored from the newest backup."
              condition: 'backup_last_result{result=~"partial|failed"} == 1'
              subjects: ""
              runbook_url: /runbooks/BackupIncomplete
    promql_expr_test:
      - {expr: 'ALERTS{alertname="BackupIncomplete",target="home"}', eval_time: 1h, exp_samples: []}

  - name: half of what is usual is told, a little less is not, and empty has its own alert
    interval: 5m
    input_series:
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="half"}', values: 400x20}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="half"}', values: 1000x20}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="size"}', values: 100x20}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="size"}', values: 1000x20}
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="less"}', values: 800x20}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="less"}', values: 1000x20}
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="empty"}', values: 0x20}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="empty"}', values: 1000x20}
    alert_rule_test:
      - alertname: BackupShrunk
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: half}
            exp_annotations:
              evidence: "fault 1800 1800 BackupShrunk/warning/gjallarhorn-exporter/odin/half/\ninterval 900"
              summary: "half: last backup has only 40 % of what is usual. Is something not mounted?"
              over: "half: shrunken backup alert cleared"
              action: >-
                Compare sizes and files on odin: `gjallarhorn-exporter explain backup`. If you deleted data on purpose, the alert ends
                after four more backups.
              description: "Much of what was in the backups before is missing in the newest one."
              condition: '100 * backup_last_files / backup_usual_files < 50 or 100 * backup_last_size_bytes / backup_usual_size_bytes < 50'
              runbook_url: /runbooks/BackupShrunk
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: size}
            exp_annotations:
              evidence: "fault 1800 1800 BackupShrunk/warning/gjallarhorn-exporter/odin/size/\ninterval 900"
              summary: "size: last backup has only 10 % of what is usual. Is something not mounted?"
              over: "size: shrunken backup alert cleared"
              action: >-
                Compare sizes and files on odin: `gjallarhorn-exporter explain backup`. If you deleted data on purpose, the alert ends
                after four more backups.
              description: "Much of what was in the backups before is missing in the newest one."
              condition: '100 * backup_last_files / backup_usual_files < 50 or 100 * backup_last_size_bytes / backup_usual_size_bytes < 50'
              runbook_url: /runbooks/BackupShrunk

  - name: backups that cannot be seen; a disk that is plugged in only for its backups is nothing
    interval: 5m
    input_series:
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="photos",state="denied"}', values: 1x50}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="files",item="usb",state="absent"}', values: 1x50}
      - {series: 'gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",role="backup",source="files",item="usb"}', values: 0x50}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="files",item="typo",state="absent"}', values: 1x50}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="files",item="good",state="ok"}', values: 1x50}
    alert_rule_test:
      - {alertname: BackupUnreadable, eval_time: 55m, exp_alerts: []}
      - alertname: BackupUnreadable
        eval_time: 2h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, item: photos, target: photos, state: denied}
            exp_annotations:
              evidence: "fault 7200 7200 BackupUnreadable/warning/gjallarhorn-exporter/odin/photos\ninterval 900"
              summary: "photos: cannot see its backups (denied). Run gjallarhorn-exporter explain backup on odin"
              over: "photos: unreadable backups alert cleared"
              action: "See the reason and the command that helps on odin: `gjallarhorn-exporter explain backup`."
              description: >-
                The backups of photos are not known, and may be fine. If no new one is seen in time, it counts as overdue.
              condition: 'gjallarhorn_source_state{role="backup",state!="ok"} == 1'
              runbook_url: /runbooks/BackupUnreadable
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, item: typo, target: typo, state: absent}
            exp_annotations:
              evidence: "fault 7200 7200 BackupUnreadable/warning/gjallarhorn-exporter/odin/typo\ninterval 900"
              summary: "typo: cannot see its backups (absent). Run gjallarhorn-exporter explain backup on odin"
              over: "typo: unreadable backups alert cleared"
              action: "See the reason and the command that helps on odin: `gjallarhorn-exporter explain backup`."
              description: >-
                The backups of typo are not known, and may be fine. If no new one is seen in time, it counts as overdue.
              condition: 'gjallarhorn_source_state{role="backup",state!="ok"} == 1'
              runbook_url: /runbooks/BackupUnreadable

  - name: a storage location of Velero that becomes unavailable
    interval: 5m
    input_series:
      - {series: 'backup_store_available{job="gjallarhorn-exporter",instance="odin",target="cluster",store="nas"}', values: 1x10 0x40}
      - {series: 'backup_store_available{job="gjallarhorn-exporter",instance="odin",target="cluster",store="default"}', values: 1x50}
    alert_rule_test:
      - {alertname: BackupStoreUnavailable, eval_time: 1h, exp_alerts: []}
      - alertname: BackupStoreUnavailable
        eval_time: 2h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster, store: nas}
            exp_annotations:
              evidence: "fault 7200 7200 BackupStoreUnavailable/warning/gjallarhorn-exporter/odin/cluster/nas\ninterval 900"
              summary: "cluster: Velero cannot use its storage nas, the next backup will fail. Is the server up?"
              over: "cluster: nas, unavailable storage alert cleared"
              action: "Read the reason on odin: `gjallarhorn-exporter explain backup`, or `velero backup-location get`."
              description: "Backups cannot be made or restored until the storage is available."
              condition: 'backup_store_available == 0'
              runbook_url: /runbooks/BackupStoreUnavailable
