# The opt-in rules for backups: fires, keeps still, exact words. `promtool test rules rules/tests/*.yaml`
# The clock starts at 1970-01-01 00:00: a backup that started at 3600 started an hour later.
rule_files: [../essential/backup-upkeep.yaml, ../optional/backup.yaml]
evaluation_interval: 15m

tests:
  - name: a run that takes longer than it may; one that is in time; one whose limit is not known
    interval: 5m
    input_series:
      - {series: 'backup_running_since_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 3600x150 stale}
      - {series: 'backup_run_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 14400x150 stale}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 1x150 45000x50}
      - {series: 'backup_usual_duration_seconds{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 1200x200}
      - {series: 'backup_running_since_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="archive",item="pi-2:/home"}', values: 3600x150}
      - {series: 'backup_run_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="archive",item="pi-2:/home"}', values: 90000x150}
      - {series: 'backup_running_since_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="first"}', values: 3600x150}
    alert_rule_test:
      - {alertname: BackupTakesTooLong, eval_time: 4h, exp_alerts: []}
      - alertname: BackupTakesTooLong
        eval_time: 10h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 36000 36000 BackupTakesTooLong/warning/gjallarhorn-exporter/odin/photos/\ninterval 900"
              summary: "photos: backup running for 9 h, usually 20 min. Is it stuck?"
              over: "photos: long backup run alert cleared"
              action: >-
                Look whether it still reads or writes: `systemctl status UNIT`, `sudo iotop -o`. If it does not, stop it and start it again.
              description: "The next backup cannot start, or runs beside this one."
              condition: 'time() - backup_running_since_timestamp_seconds and backup_run_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupTakesTooLong
      # It has ended.
      - {alertname: BackupTakesTooLong, eval_time: 13h, exp_alerts: []}

  - name: a backup that is dated ahead, until its time has come
    interval: 5m
    input_series:
      - {series: 'backup_in_future_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="photos",item="pi-2:/home"}', values: 86400x400}
    alert_rule_test:
      - alertname: BackupInFuture
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos, item: "pi-2:/home"}
            exp_annotations:
              evidence: "fault 3600 3600 BackupInFuture/warning/gjallarhorn-exporter/odin/photos/pi-2:/home\ninterval 900"
              summary: "photos: last backup of pi-2:/home is dated 23 h ahead. Check the clocks"
              over: "photos: pi-2:/home, backup in the future alert cleared"
              action: >-
                Compare `date` on the host that makes the backup and on odin. Correct the clock, then delete the backup with the wrong time,
                as the runbook says.
              description: "It does not count before its time has come, so the backup may be reported as overdue."
              condition: 'backup_in_future_timestamp_seconds - time() > 0'
              runbook_url: /runbooks/BackupInFuture
      - {alertname: BackupInFuture, eval_time: 24h, exp_alerts: []}

  - name: what an interrupted run leaves behind
    interval: 5m
    input_series:
      - {series: 'backup_stale_locks{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 2x50}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="photos",kind="restic",method="recorded",location="/srv/photos"}', values: 1x50}
      - {series: 'backup_stale_locks{job="gjallarhorn-exporter",instance="odin",target="usb-disk"}', values: 1x50}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="usb-disk",kind="zfs",method="recorded",location="usb/data"}', values: 1x50}
      - {series: 'backup_stale_locks{job="gjallarhorn-exporter",instance="odin",target="good"}', values: 0x50}
    alert_rule_test:
      - {alertname: BackupStaleLock, eval_time: 55m, exp_alerts: []}
      - alertname: BackupStaleLock
        eval_time: 2h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: photos}
            exp_annotations:
              evidence: "fault 7200 7200 BackupStaleLock/warning/gjallarhorn-exporter/odin/photos\ninterval 900"
              summary: "photos: 2 stale locks stop the next backup or its clean-up. Unlock the repository"
              over: "photos: stale lock alert cleared"
              action: "Check that no job still runs, then remove the stale locks. The runbook has the command."
              description: "A run was interrupted and did not clean up."
              condition: 'backup_stale_locks > 0'
              runbook_url: /runbooks/BackupStaleLock
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: usb-disk}
            exp_annotations:
              evidence: "fault 7200 7200 BackupStaleLock/warning/gjallarhorn-exporter/odin/usb-disk\ninterval 900"
              summary: "usb-disk: 1 interrupted zfs receive, the next replication may fail. Resume or abort it"
              over: "usb-disk: stale lock alert cleared"
              action: "Start the replication again. If it refuses to resume, the runbook has the steps."
              description: "A run was interrupted and did not clean up."
              condition: 'backup_stale_locks > 0'
              runbook_url: /runbooks/BackupStaleLock

  # Two hosts may well have folders of the same name.
  - name: two exporters that watch the same Velero
    interval: 5m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="pi-1",target="cluster",kind="velero",method="recorded",location="namespace velero"}', values: 1x60}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="pi-2",target="velero",kind="velero",method="recorded",location="namespace velero"}', values: _x20 1x20 stale}
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="pi-1"}', values: 1x60}
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="pi-2"}', values: 1x60}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="pi-1",target="dumps",kind="files",method="file-time",location="/srv/dumps"}', values: 1x60}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="pi-2",target="dumps",kind="files",method="file-time",location="/srv/dumps"}', values: 1x60}
    alert_rule_test:
      - {alertname: BackupWatchedTwice, eval_time: 1h30m, exp_alerts: []}
      - alertname: BackupWatchedTwice
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: info, kind: velero, location: namespace velero}
            exp_annotations:
              evidence: "fault 10800 10800 BackupWatchedTwice/info/velero/namespace velero\ninterval 900"
              summary: "velero: 2 exporters report the same backups, so each alert is sent 2 times. Keep one"
              over: "velero: watched twice alert cleared"
              action: >-
                Ask Prometheus for `backup_target_info{kind="velero"}` to see which they are. Remove the target from
                `/etc/gjallarhorn/exporter.yaml` on all but one.
              description: "Each of these exporters watches the backups of the whole cluster."
              condition: 'count by (kind, location) (group by (instance, kind, location) (backup_target_info{kind=~"velero|cronjobs|volumesnapshots"})) > 1'
              runbook_url: /runbooks/BackupWatchedTwice
      - {alertname: BackupWatchedTwice, eval_time: 5h, exp_alerts: []}

  - name: copies that two exporters watch are counted together
    interval: 5m
    input_series:
      # photos: two copies at home and one elsewhere, which becomes too old after 10 h.
      - {series: 'backup_asset_fresh_copies{job="gjallarhorn-exporter",instance="odin",asset="photos",place="home"}', values: 1x400}
      - {series: 'backup_asset_fresh_copies{job="gjallarhorn-exporter",instance="odin",asset="photos",place="offsite"}', values: 0x400}
      - {series: 'backup_asset_needed_copies{job="gjallarhorn-exporter",instance="odin",asset="photos"}', values: 2x400}
      - {series: 'backup_asset_needed_offsite_copies{job="gjallarhorn-exporter",instance="odin",asset="photos"}', values: 1x400}
      - {series: 'backup_asset_fresh_copies{job="gjallarhorn-exporter",instance="thor",asset="photos",place="home"}', values: 1x400}
      - {series: 'backup_asset_fresh_copies{job="gjallarhorn-exporter",instance="thor",asset="photos",place="offsite"}', values: 1x120 0x120 _x3 1x150}
      - {series: 'backup_asset_needed_copies{job="gjallarhorn-exporter",instance="thor",asset="photos"}', values: 2x400}
      - {series: 'backup_asset_needed_offsite_copies{job="gjallarhorn-exporter",instance="thor",asset="photos"}', values: 1x400}
      # mail: one copy, in another house.
      - {series: 'backup_asset_fresh_copies{job="gjallarhorn-exporter",instance="odin",asset="mail",place="home"}', values: 0x400}
      - {series: 'backup_asset_fresh_copies{job="gjallarhorn-exporter",instance="odin",asset="mail",place="offsite"}', values: 1x400}
      - {series: 'backup_asset_needed_copies{job="gjallarhorn-exporter",instance="odin",asset="mail"}', values: 2x400}
      - {series: 'backup_asset_needed_offsite_copies{job="gjallarhorn-exporter",instance="odin",asset="mail"}', values: 1x400}
    alert_rule_test:
      # Not before it has lasted an hour.
      - {alertname: BackupCopiesMissing, eval_time: 50m, exp_alerts: []}
      - alertname: BackupCopiesMissing
        eval_time: 9h
        exp_alerts:
          - exp_labels: {severity: warning, asset: mail}
            exp_annotations:
              evidence: "fault 32400 32400 BackupCopiesMissing/warning/mail/\ninterval 900"
              <<: &mail
                summary: "mail: only 1 fresh copy (2 needed)"
                over: "mail: missing copies alert cleared"
                action: &action >-
                  See which copy is missing: `gjallarhorn-exporter explain backup` on the hosts that watch them. Start that backup by hand.
                description: &description >-
                  A fire, a thief or a mistake can take all copies that are in one place. What is left now may not be enough.
                condition: 'sum by (asset) (backup_asset_fresh_copies) < max by (asset) (backup_asset_needed_copies)'
                runbook_url: &runbook /runbooks/BackupCopiesMissing
      - alertname: BackupCopiesMissing
        eval_time: 12h
        exp_alerts:
          - exp_labels: {severity: warning, asset: mail}
            exp_annotations: {evidence: "fault 43200 43200 BackupCopiesMissing/warning/mail/\ninterval 900", <<: *mail}
          - exp_labels: {severity: warning, asset: photos, place: offsite}
            exp_annotations:
              evidence: "fault 43200 43200 BackupCopiesMissing/warning/photos/offsite\ninterval 900"
              summary: "photos: no fresh copy in another house (1 needed)"
              over: "photos: missing copies alert cleared"
              action: *action
              description: *description
              condition: 'sum by (asset) (backup_asset_fresh_copies) < max by (asset) (backup_asset_needed_copies)'
              runbook_url: *runbook
      - alertname: BackupCopiesMissing
        eval_time: 22h
        exp_alerts:
          - exp_labels: {severity: warning, asset: mail}
            exp_annotations: {evidence: "fault 79200 79200 BackupCopiesMissing/warning/mail/\ninterval 900", <<: *mail}
