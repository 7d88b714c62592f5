# What a backup holds: no bytes, almost nothing, or not all of its parts. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 15m

tests:
  - name: each part that is missing or empty is named, until it is back or retired
    interval: 15m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="cluster",kind="velero"}', values: 1x12}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="backup",source="velero",item="cluster"}', values: 1x12}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily"}', values: 1x12}
      - {series: 'backup_part_state{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily",part="web/db",state="present"}', values: 1 stale _ 1x9}
      - {series: 'backup_part_state{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily",part="web/db",state="missing"}', values: _ 1 1 stale}
      - {series: 'backup_part_state{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily",part="web/uploads",state="empty"}', values: _ 1 1 stale}
      - {series: 'backup_part_state{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily",part="web/cache",state="present"}', values: 1x12}
      - {series: 'backup_part_state{job="gjallarhorn-exporter",instance="odin",target="zz-copy",part="/srv/a/very/long/path/to/the/folder/with/the/photos/of/2026",state="missing"}', values: _ 1 1 stale}
    alert_rule_test:
      - {alertname: BackupPartMissing, eval_time: 0m, exp_alerts: []}
      - alertname: BackupPartMissing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster, item: daily, part: web/db, state: missing}
            exp_annotations:
              evidence: "fault 1800 1800 BackupPartMissing/warning/gjallarhorn-exporter/odin/cluster/daily/web/db\ninterval 900"
              summary: "cluster: part web/db missing in the last backup of daily, it had data before"
              over: "cluster: web/db, missing part alert cleared"
              action: &partmissing_action >-
                See why it was skipped: `velero backup describe NAME --details`. If it is gone on purpose, add it to `retired` of the
                target.
              description: &partmissing_description >-
                The tool reported success, but this cannot be restored from the newest backup. Older backups have it until they expire.
                Velero skips hostPath volumes, and the volumes of pods that do not run.
              condition: 'backup_part_state{state=~"missing|empty"} == 1'
              runbook_url: /runbooks/BackupPartMissing
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster, item: daily, part: web/uploads, state: empty}
            exp_annotations:
              evidence: "fault 1800 1800 BackupPartMissing/warning/gjallarhorn-exporter/odin/cluster/daily/web/uploads\ninterval 900"
              summary: "cluster: part web/uploads empty in the last backup of daily, it had data before"
              over: "cluster: web/uploads, missing part alert cleared"
              action: *partmissing_action
              description: *partmissing_description
              condition: 'backup_part_state{state=~"missing|empty"} == 1'
              runbook_url: /runbooks/BackupPartMissing
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: zz-copy, part: "/srv/a/very/long/path/to/the/folder/with/the/photos/of/2026", state: missing}
            exp_annotations:
              evidence: "fault 1800 1800 BackupPartMissing/warning/gjallarhorn-exporter/odin/zz-copy///srv/a/very/long/path/to/the/folder/with/the/photos/of/2026\ninterval 900"
              summary: "zz-copy: part /srv/a/very/…/with/the/photos/of/2026 missing in the last backup, it had data before"
              over: "zz-copy: …lder/with/the/photos/of/2026, missing part alert cleared"
              action: >-
                Look whether it is mounted and the job still includes it. If it is gone on purpose, add it to `retired` of the target.
              description: >-
                The tool reported success, but this cannot be restored from the newest backup. Older backups have it until they expire.
              condition: 'backup_part_state{state=~"missing|empty"} == 1'
              runbook_url: /runbooks/BackupPartMissing
    promql_expr_test:
      - expr: group by (part, alert_state) (last_over_time(gjallarhorn:alert:observed{alert_state=~"healthy|removed"}[1d]))
        eval_time: 1h
        exp_samples:
          - {labels: '{part="web/db",alert_state="healthy"}', value: 1}
          - {labels: '{part="web/uploads",alert_state="removed"}', value: 1}

  - name: files without bytes are empty, and one byte is shrunken
    interval: 15m
    input_series:
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="dump"}', values: 1x8}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="dump"}', values: 1x8}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="dump"}', values: 0x8}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="dump"}', values: 589000x8}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="dump",result="ok"}', values: 1x8}
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="one-byte"}', values: 1x8}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="one-byte"}', values: 1x8}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="one-byte"}', values: 1x8}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="one-byte"}', values: 589000x8}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="one-byte",result="ok"}', values: 1x8}
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="no-files"}', values: 0x8}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="no-files"}', values: 1000x8}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="no-files"}', values: 0x8}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="no-files"}', values: 589000x8}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="no-files",result="ok"}', values: 1x8}
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="both"}', values: 400x8}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="both"}', values: 1000x8}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="both"}', values: 58900x8}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="both"}', values: 589000x8}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="both",result="ok"}', values: 1x8}
    promql_expr_test:
      - expr: group by (alertname, target) (ALERTS)
        eval_time: 0m
        exp_samples:
          - {labels: '{alertname="BackupEmpty",target="dump"}', value: 1}
          - {labels: '{alertname="BackupEmpty",target="no-files"}', value: 1}
          - {labels: '{alertname="BackupShrunk",target="one-byte"}', value: 1}
          - {labels: '{alertname="BackupShrunk",target="both"}', value: 1}
      # The one that fell more counts.
      - {expr: 'max(gjallarhorn:alert:value{target="both"})', eval_time: 0m, exp_samples: [{labels: '{}', value: 10}]}

  - name: a dump of 0 bytes
    interval: 15m
    input_series:
      - {series: 'backup_last_files{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 1x8}
      - {series: 'backup_usual_files{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 1x8}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 0x8}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 589000x8}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="pg-dump",result="ok"}', values: 1x8}
    alert_rule_test: &failed_dump
      - alertname: BackupEmpty
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: pg-dump}
            exp_annotations:
              evidence: "fault 900 900 BackupEmpty/critical/gjallarhorn-exporter/odin/pg-dump/\ninterval 900"
              summary: "pg-dump: last backup is EMPTY (0 bytes, usually 575.2kiB). Did a dump fail?"
              over: "pg-dump: empty backup alert cleared"
              action: >-
                Read the log of the job that writes the files on odin, such as the dump of a database. Then start the backup by hand. Do not
                delete older backups until then.
              description: >-
                The backup tool reported success, but the newest backup has nothing to restore. Clean-up jobs may soon delete
                the last good one.
              condition: 'backup_last_files == 0 or backup_last_size_bytes == 0'
              runbook_url: /runbooks/BackupEmpty

  - name: an empty dump in a folder, which has no number of files
    interval: 15m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="pg-dump",kind="files"}', values: 1x8}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 0x8}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 589000x8}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="pg-dump",result="ok"}', values: 1x8}
    alert_rule_test: *failed_dump

  - name: a backup with almost nothing in it explains why it is overdue; usual-since ends both
    interval: 15m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="pg-dump",kind="restic"}', values: 1x12}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="pg-dump"}', values: 1x12}
      - {series: 'backup_last_size_bytes{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 20x12}
      - {series: 'backup_usual_size_bytes{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 589000x5 stale}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="pg-dump",result="ok"}', values: 1x12}
      - {series: 'backup_last_attempt_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 2x12}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: 1x5 2x6}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="pg-dump"}', values: -1x5 90000x6}
    alert_rule_test:
      - alertname: BackupShrunk
        eval_time: 1h15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: pg-dump}
            exp_annotations:
              evidence: "fault 4500 4500 BackupShrunk/warning/gjallarhorn-exporter/odin/pg-dump/\ninterval 900"
              summary: "pg-dump: last backup has under 1 % of what is usual. Is something not mounted?"
              over: "pg-dump: shrunken backup alert cleared"
              action: >-
                Compare sizes and files on odin: `gjallarhorn-exporter explain backup`. If you deleted data on purpose, set `usual-since`
                of the target to that day.
              description: >-
                Almost everything is missing in the newest backup. It does not count as good, so the backup becomes overdue at its
                deadline.
              condition: '100 * backup_last_files / backup_usual_files < 50 or 100 * backup_last_size_bytes / backup_usual_size_bytes < 50'
              runbook_url: /runbooks/BackupShrunk
      - alertname: BackupOverdue
        eval_time: 1h15m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: pg-dump}
            exp_annotations:
              evidence: "fault 4500 4500 BackupOverdue/critical/gjallarhorn-exporter/odin/pg-dump/\ninterval 900"
              summary: "pg-dump: no good backup for 74 min (restic)"
              over: "pg-dump: overdue backup alert cleared"
              action: >-
                See what is known on odin: `gjallarhorn-exporter explain backup`. If the data was deleted on purpose, set `usual-since` of
                the target to that day.
              description: >-
                If the data is lost now, everything since the last good backup is lost with it. Newer backups were made, but hold almost
                nothing and do not count.
              condition: 'backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupOverdue
    promql_expr_test:
      - expr: group by (alertname, alert_state) (last_over_time(gjallarhorn:alert:observed{alert_state=~"healthy|removed"}[1d]))
        eval_time: 2h
        exp_samples:
          - {labels: '{alertname="BackupShrunk",alert_state="removed"}', value: 1}
          - {labels: '{alertname="BackupOverdue",alert_state="healthy"}', value: 1}
