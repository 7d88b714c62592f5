# Backups whose schedule was removed or paused, and those that are no longer expected. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 15m

tests:
  - name: a removed schedule is told, but not one that is created again at once, nor a destroyed dataset
    interval: 15m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="cluster",kind="velero"}', values: 1x12}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="jobs",kind="cronjobs"}', values: 1x12}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="tank",kind="zfs"}', values: 1x12}
      - {series: 'backup_removed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily"}', values: 0x5 -172800x6}
      - {series: 'backup_removed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="jobs",item="db/dump"}', values: 0x2 stale}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="jobs",item="db/dump"}', values: _x3 90000x9}
      - {series: 'backup_removed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="old"}', values: 0x12}
    alert_rule_test:
      - {alertname: BackupScheduleRemoved, eval_time: 45m, exp_alerts: []}
      - alertname: BackupScheduleRemoved
        eval_time: 1h15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster, item: daily}
            exp_annotations:
              evidence: "fault 4500 4500 BackupScheduleRemoved/warning/gjallarhorn-exporter/odin/cluster/daily\ninterval 900"
              summary: "cluster: the schedule daily was removed, it makes no more backups. Was that you?"
              over: "cluster: daily, removed schedule alert cleared"
              action: >-
                If it was a mistake, create it again under the same name. Otherwise the alert ends after 2 days, or when you add the name
                to `retired` of the target.
              description: >-
                Its backups are no longer expected, so nothing else tells you that they have stopped.
              condition: 'time() - backup_removed_timestamp_seconds < 2 * 86400 and on (job, instance, target) backup_target_info{kind=~"velero|cronjobs"}'
              runbook_url: /runbooks/BackupScheduleRemoved
    promql_expr_test:
      # From 90 min on it has been gone for two days.
      - expr: group by (item, alert_state) (last_over_time(gjallarhorn:alert:observed{alert_state=~"healthy|removed"}[1d]))
        eval_time: 2h
        exp_samples:
          - {labels: '{item="daily",alert_state="removed"}', value: 1}
          - {labels: '{item="db/dump",alert_state="healthy"}', value: 1}

  - name: a pause is told a week after the deadline
    interval: 15m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="cluster",kind="velero"}', values: 1x12}
      - {series: 'backup_paused{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily"}', values: 1 1 0}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily"}', values: -604800x2}
      - {series: 'backup_paused{job="gjallarhorn-exporter",instance="odin",target="cluster",item="weekly"}', values: 1x2}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="cluster",item="weekly"}', values: -500000x2}
    alert_rule_test:
      - {alertname: BackupPaused, eval_time: 0m, exp_alerts: []}
      - alertname: BackupPaused
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster, item: daily}
            exp_annotations:
              evidence: "fault 900 900 BackupPaused/warning/gjallarhorn-exporter/odin/cluster/daily\ninterval 900"
              summary: "cluster: daily is still paused, a backup was due 7 days ago. Resume it"
              over: "cluster: daily, paused backup alert cleared"
              action: >-
                Resume it: `velero schedule unpause NAME`. If it is not needed any more, add it to `retired` of the target.
              description: >-
                A paused schedule makes no backups and is never overdue, while its old backups may expire.
              condition: 'time() - backup_deadline_timestamp_seconds > 7 * 86400 and on (job, instance, target, item) backup_paused == 1'
              runbook_url: /runbooks/BackupPaused
    promql_expr_test:
      - expr: group by (alertname, item, alert_state) (last_over_time(gjallarhorn:alert:observed{alert_state=~"healthy|removed"}[1d]))
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="BackupPaused",item="daily",alert_state="healthy"}', value: 1}

  - name: an alert ends as removed when its backup is replaced, retired or no longer expected
    interval: 15m
    input_series:
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="odin"}', values: 1x12}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="nas",kind="restic"}', values: 1x12}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="nas"}', values: 1x12}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="usb",kind="restic"}', values: 1x12}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="usb"}', values: 1x5 0x6}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="replaced"}', values: 1x5 stale}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="replaced"}', values: -1x5 stale}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="nas",item="replaced",result="failed"}', values: 1x5 stale}
      # The target cannot be read, and says what was retired.
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="retired"}', values: 1x5 stale}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="retired"}', values: -1x5 stale}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="usb",item="retired",result="failed"}', values: 1x5 stale}
      - {series: 'backup_forgotten_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="retired",reason="retired"}', values: _x6 1x6}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="unknown"}', values: 1x5 stale}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="unknown"}', values: -1x5 stale}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="usb",item="unknown",result="failed"}', values: 1x5 stale}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="by-hand"}', values: 1x12}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="by-hand"}', values: -1x5 stale}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="lost"}', values: 0x12}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="nas",item="lost"}', values: 1x12}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="lost"}', values: 90000x5 stale}
    promql_expr_test:
      - expr: group by (alertname, item, alert_state) (last_over_time(gjallarhorn:alert:observed{alert_state=~"healthy|removed"}[1d]))
        eval_time: 2h
        exp_samples:
          - {labels: '{alertname="BackupOverdue",item="replaced",alert_state="removed"}', value: 1}
          - {labels: '{alertname="BackupIncomplete",item="replaced",alert_state="removed"}', value: 1}
          - {labels: '{alertname="BackupOverdue",item="retired",alert_state="removed"}', value: 1}
          - {labels: '{alertname="BackupIncomplete",item="retired",alert_state="removed"}', value: 1}
          - {labels: '{alertname="BackupOverdue",item="by-hand",alert_state="removed"}', value: 1}
          - {labels: '{alertname="BackupLost",item="lost",alert_state="removed"}', value: 1}

  - name: a backup whose series did not fit is not removed
    interval: 15m
    input_series:
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="odin"}', values: 1x4}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="backup",source="restic",item="nas"}', values: 1x4}
      - {series: 'backup_left_out_targets{job="gjallarhorn-exporter",instance="odin"}', values: 0 0 1x2}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="nas",kind="restic"}', values: 1 1 stale}
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="nas",result="failed"}', values: 1 1 stale}
    promql_expr_test:
      - expr: group by (alertname, alert_state) (gjallarhorn:alert:state{target="nas"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="BackupIncomplete",alert_state="no_data"}', value: 1}

  - name: targets and items that did not fit are told; details are not missed here
    interval: 15m
    input_series:
      - {series: 'backup_left_out_targets{job="gjallarhorn-exporter",instance="odin"}', values: 2x2}
      - {series: 'backup_left_out_items{job="gjallarhorn-exporter",instance="odin",target="nas",what="deadlines"}', values: 40x2}
      - {series: 'backup_left_out_items{job="gjallarhorn-exporter",instance="odin",target="nas",what="alerts"}', values: 450x2}
      - {series: 'backup_left_out_items{job="gjallarhorn-exporter",instance="odin",target="nas",what="details"}', values: 450x2}
      - {series: 'backup_left_out_targets{job="gjallarhorn-exporter",instance="pi-2"}', values: 0x2}
      - {series: 'backup_left_out_items{job="gjallarhorn-exporter",instance="pi-2",target="nas",what="details"}', values: 9x2}
    alert_rule_test:
      - {alertname: BackupsLeftOut, eval_time: 0m, exp_alerts: []}
      - alertname: BackupsLeftOut
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin}
            exp_annotations:
              evidence: "fault 1800 1800 BackupsLeftOut/warning/gjallarhorn-exporter/odin\ninterval 900"
              summary: "odin: too many backups, 452 are not fully watched. Run gjallarhorn-exporter explain backup"
              over: "odin: too many backups alert cleared"
              action: >-
                Give the targets fewer items (`group-by`, `exclude`, `retired`), or move some targets to a second exporter.
              description: >-
                Targets that are not read at all: 2. Backups that cannot become overdue: 40. Most is left out of nas. What is left out
                raises no alert if it fails.
              condition: 'sum by (job, instance) (backup_left_out_targets or max by (job, instance, target) (backup_left_out_items{what=~"deadlines|alerts"})) > 0'
              runbook_url: /runbooks/BackupsLeftOut

  - name: an overdue host of a restic repository
    interval: 15m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="nas",kind="restic"}', values: 1x12}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="job-x7k2p:/data"}', values: 1x5}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="job-x7k2p:/data"}', values: -1x5}
    alert_rule_test:
      - alertname: BackupOverdue
        eval_time: 1h15m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, target: nas, item: "job-x7k2p:/data"}
            exp_annotations:
              evidence: "fault 4500 4500 BackupOverdue/critical/gjallarhorn-exporter/odin/nas/job-x7k2p:/data\ninterval 900"
              summary: "nas: no good backup of job-x7k2p:/data for 74 min (restic)"
              over: "nas: job-x7k2p:/data, overdue backup alert cleared"
              action: >-
                See what is known on odin: `gjallarhorn-exporter explain backup`. If the data is mounted, start the backup by hand and read its output. If it
                has ended for good, add it to `retired` of the target.
              description: >-
                If the data is lost now, everything since the last good backup is lost with it. If restic does run: a new host name in
                each run needs `group-by: paths`, and `--skip-if-unchanged` leaves no snapshot.
              condition: 'backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupOverdue

  - name: one more dataset without a copy is left to BackupMissing, a target that never worked is not
    interval: 15m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="usb",kind="zfs",location="usb/data, copy of tank/data"}', values: 1x12}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="photos"}', values: 1x5}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="new"}', values: 0x5}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="new"}', values: -1x5}
      - {series: 'backup_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="new"}', values: -259200x5}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="usb",item="new"}', values: 0x5}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/data/new",state="none",reason="not-replicated"}', values: 1x5}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="tank",kind="zfs",location="tank/data"}', values: 1x12}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="photos hourly"}', values: 1x5}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="new"}', values: 0x5}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="new"}', values: -1x5}
      - {series: 'backup_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="new"}', values: -259200x5}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="tank",item="new"}', values: 0x5}
      # It has a copy by restic, and no snapshots.
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="mail"}', values: 0x5}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="mail"}', values: -1x5}
      - {series: 'backup_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="tank",item="mail"}', values: -259200x5}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="tank",item="mail"}', values: 0x5}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/data/mail",state="covered",reason="none"}', values: 1x5}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="zz-offsite",kind="zfs",location="far/data, copy of tank/data"}', values: 1x12}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="zz-offsite",item="new"}', values: 0x5}
      - {series: 'backup_deadline_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="zz-offsite",item="new"}', values: -1x5}
      - {series: 'backup_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="zz-offsite",item="new"}', values: -259200x5}
      - {series: 'backup_lost_total{job="gjallarhorn-exporter",instance="odin",target="zz-offsite",item="new"}', values: 0x5}
    alert_rule_test:
      - alertname: BackupNeverSucceeded
        eval_time: 1h15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: tank, item: mail}
            exp_annotations:
              evidence: "fault 4500 4500 BackupNeverSucceeded/warning/gjallarhorn-exporter/odin/tank/mail\ninterval 900"
              summary: "tank: no snapshot of mail, expected for 3 days. Does the job include it?"
              over: "tank: mail, missing backup alert cleared"
              action: &neversucceeded_action >-
                Add the dataset to the job that makes or sends the snapshots. If it needs none, the runbook says how to mark it.
              description: &neversucceeded_description >-
                This backup is in the exporter's configuration, and not one good copy of it was found.
              condition: 'backup_last_success_timestamp_seconds == 0 and backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupNeverSucceeded
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: zz-offsite, item: new}
            exp_annotations:
              evidence: "fault 4500 4500 BackupNeverSucceeded/warning/gjallarhorn-exporter/odin/zz-offsite/new\ninterval 900"
              summary: "zz-offsite: no snapshot of new, expected for 3 days. Does the job include it?"
              over: "zz-offsite: new, missing backup alert cleared"
              action: *neversucceeded_action
              description: *neversucceeded_description
              condition: 'backup_last_success_timestamp_seconds == 0 and backup_deadline_timestamp_seconds < time()'
              runbook_url: /runbooks/BackupNeverSucceeded

  - name: a disk that had backups before the exporter was restarted may be absent; a list is no target
    interval: 15m
    input_series:
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="zfs",item="usb",state="absent"}', values: 1x5}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="photos"}', values: 1x5}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="usb",item="mail"}', values: 1x5}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="zfs",item="typo",state="absent"}', values: 1x5}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="typo"}', values: 0x5}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="zfs",item="shut",state="denied"}', values: 1x5}
      - {series: 'backup_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="shut"}', values: 1x5}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="claims",state="denied"}', values: 1x5}
    promql_expr_test:
      - expr: group by (target) (ALERTS{alertname="BackupUnreadable"})
        eval_time: 1h15m
        exp_samples:
          - {labels: '{target="typo"}', value: 1}
          - {labels: '{target="shut"}', value: 1}
