# Claims and datasets without a backup. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 15m

tests:
  - name: data that never had a copy is named with its reason; no other state is
    interval: 15m
    input_series:
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="media/jellyfin",state="none",reason="host-path",target="cluster"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db",state="none",reason="not-included"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/data/new",state="none",reason="not-replicated",target="usb"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/mail",state="none",reason="same-pool",target="tank"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/photos",state="none",reason="excluded",target="nas"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/covered",state="covered",reason="none"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/late",state="late",reason="none"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/new",state="new",reason="none"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/unknown",state="unknown",reason="none"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/scratch",state="scratch",reason="none"}', values: 1x2}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/copy",state="copy",reason="none"}', values: 1x2}
    alert_rule_test:
      - {alertname: BackupMissing, eval_time: 0m, exp_alerts: []}
      - {alertname: BackupDataDropped, eval_time: 30m, exp_alerts: []}
      - alertname: BackupMissing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, target: cluster, data: media/jellyfin, reason: host-path, state: none, type: claim}
            exp_annotations:
              evidence: "fault 1800 1800 BackupMissing/info/gjallarhorn-exporter/odin/claim/media/jellyfin\ninterval 900"
              summary: "odin: claim media/jellyfin has no backup, Velero skips hostPath volumes"
              over: "odin: claim media/jellyfin, backup alert cleared"
              action: &missing_action >-
                If a backup that is not watched here has it, name it in `elsewhere`, as the runbook says. Otherwise add it to a backup.
              description: &missing_description >-
                This data is lost if its disk or pool fails. Snapshots on the same pool are no backup, and Velero skips hostPath volumes,
                the default storage of MicroK8s. You are told only once.
              condition: 'backup_data_state{state="none"} == 1'
              runbook_url: /runbooks/BackupMissing
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, target: usb, data: tank/data/new, reason: not-replicated, state: none, type: dataset}
            exp_annotations:
              evidence: "fault 1800 1800 BackupMissing/info/gjallarhorn-exporter/odin/dataset/tank/data/new\ninterval 900"
              summary: "odin: dataset tank/data/new has no backup, it is not replicated with its parent"
              over: "odin: dataset tank/data/new, backup alert cleared"
              action: *missing_action
              description: *missing_description
              condition: 'backup_data_state{state="none"} == 1'
              runbook_url: /runbooks/BackupMissing
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, target: tank, data: tank/mail, reason: same-pool, state: none, type: dataset}
            exp_annotations:
              evidence: "fault 1800 1800 BackupMissing/info/gjallarhorn-exporter/odin/dataset/tank/mail\ninterval 900"
              summary: "odin: no backup is known here for dataset tank/mail. Name or make one"
              over: "odin: dataset tank/mail, backup alert cleared"
              action: *missing_action
              description: *missing_description
              condition: 'backup_data_state{state="none"} == 1'
              runbook_url: /runbooks/BackupMissing
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, target: nas, data: tank/photos, reason: excluded, state: none, type: dataset}
            exp_annotations:
              evidence: "fault 1800 1800 BackupMissing/info/gjallarhorn-exporter/odin/dataset/tank/photos\ninterval 900"
              summary: "odin: dataset tank/photos has no backup, nas excludes it"
              over: "odin: dataset tank/photos, backup alert cleared"
              action: *missing_action
              description: *missing_description
              condition: 'backup_data_state{state="none"} == 1'
              runbook_url: /runbooks/BackupMissing
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, data: web/db, reason: not-included, state: none, type: claim}
            exp_annotations:
              evidence: "fault 1800 1800 BackupMissing/info/gjallarhorn-exporter/odin/claim/web/db\ninterval 900"
              summary: "odin: claim web/db has no backup, no watched backup includes it"
              over: "odin: claim web/db, backup alert cleared"
              action: *missing_action
              description: *missing_description
              condition: 'backup_data_state{state="none"} == 1'
              runbook_url: /runbooks/BackupMissing

  - name: data that drops out of its backup
    interval: 15m
    input_series:
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db",state="dropped",reason="host-path",target="cluster"}', values: 1x2}
    alert_rule_test:
      - alertname: BackupDataDropped
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster, data: web/db, reason: host-path, state: dropped, type: claim}
            exp_annotations:
              evidence: "fault 1800 1800 BackupDataDropped/warning/gjallarhorn-exporter/odin/claim/web/db\ninterval 900"
              summary: "odin: claim web/db is no longer backed up, Velero skips hostPath volumes"
              over: "odin: claim web/db, backup alert cleared"
              action: >-
                Include it again in its backup (target cluster). If it needs none, the runbook says how to mark it.
              description: >-
                It had a copy, and the newest backups lack it. Its last copy is lost when the older backups expire.
              condition: 'backup_data_state{state="dropped"} == 1'
              runbook_url: /runbooks/BackupDataDropped

  - name: only a copy is health; what is unknown keeps its alert
    interval: 15m
    input_series:
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="odin"}', values: 1x4}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="backup",source="claims"}', values: 1x4}
      - {series: 'gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="odin",role="backup",source="claims"}', values: 0x4}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="backup",source="datasets"}', values: 1x2 0 0}
      - {series: 'gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="odin",role="backup",source="datasets"}', values: 0x4}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/saved",state="none",reason="none"}', values: 1x2 stale}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/saved",state="covered",reason="none"}', values: _x3 1 1}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/back",state="dropped",reason="none"}', values: 1x2 stale}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/back",state="covered",reason="none"}', values: _x3 1 1}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/cache",state="none",reason="none"}', values: 1x2 stale}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/cache",state="scratch",reason="none"}', values: _x3 1 1}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/unsure",state="dropped",reason="none"}', values: 1x2 stale}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/unsure",state="unknown",reason="none"}', values: _x3 1 1}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/late",state="dropped",reason="none"}', values: 1x2 stale}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/late",state="late",reason="none"}', values: _x3 1 1}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/far",state="none",reason="none"}', values: 1x2 stale}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/far",state="unknown",reason="elsewhere"}', values: _x3 1 1}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/deleted",state="dropped",reason="none"}', values: 1x2 stale}
      # Its list cannot be read any more.
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="dataset",data="tank/unseen",state="none",reason="none"}', values: 1x2 stale}
    promql_expr_test:
      - expr: group by (data, alert_state) (last_over_time(gjallarhorn:alert:observed{alert_state=~"healthy|removed"}[1d]))
        eval_time: 1h
        exp_samples:
          - {labels: '{data="web/saved",alert_state="healthy"}', value: 1}
          - {labels: '{data="web/back",alert_state="healthy"}', value: 1}
          - {labels: '{data="web/cache",alert_state="removed"}', value: 1}
          - {labels: '{data="web/far",alert_state="removed"}', value: 1}
          - {labels: '{data="web/deleted",alert_state="removed"}', value: 1}
      - expr: group by (data, alert_state) (gjallarhorn:alert:state{data=~".*(unsure|unseen|late)"})
        eval_time: 1h
        exp_samples:
          - {labels: '{data="web/unsure",alert_state="no_data"}', value: 1}
          - {labels: '{data="tank/unseen",alert_state="no_data"}', value: 1}
          - {labels: '{data="web/late",alert_state="fault"}', value: 1}

  - name: a removed schedule is told before the data that it leaves behind
    interval: 15m
    input_series:
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="cluster",kind="velero"}', values: 1x12}
      - {series: 'backup_removed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="cluster",item="daily"}', values: _ 900x6}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db",state="dropped",reason="not-included",target="cluster"}', values: _ 1x6}
    promql_expr_test:
      - expr: group by (alertname) (ALERTS)
        eval_time: 1h
        exp_samples: []
      - expr: group by (alertname) (ALERTS)
        eval_time: 1h15m
        exp_samples:
          - {labels: '{alertname="BackupScheduleRemoved"}', value: 1}
      - expr: group by (alertname) (ALERTS)
        eval_time: 1h30m
        exp_samples:
          - {labels: '{alertname="BackupScheduleRemoved"}', value: 1}
          - {labels: '{alertname="BackupDataDropped"}', value: 1}

  - name: a list that cannot be read
    interval: 15m
    input_series:
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="claims",state="denied"}', values: 1x5}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="backup",source="datasets",state="timeout"}', values: 1x5}
      - {series: 'gjallarhorn_source_state{job="gjallarhorn-exporter",instance="pi-2",role="backup",source="datasets",state="absent"}', values: 1x5}
    alert_rule_test:
      - {alertname: BackupCoverageUnknown, eval_time: 45m, exp_alerts: []}
      - alertname: BackupCoverageUnknown
        eval_time: 1h15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, source: claims, state: denied, type: claim}
            exp_annotations:
              evidence: "fault 4500 4500 BackupCoverageUnknown/warning/gjallarhorn-exporter/odin/claims\ninterval 900"
              summary: "odin: cannot list claims (denied), so missing backups go unnoticed. Update its RBAC"
              over: "odin: claims, unreadable list alert cleared"
              action: >-
                Since an upgrade the exporter needs the right to list claims and volumes: apply the new `backup-rbac.yaml`, or upgrade the
                chart. To do without: `coverage: {claims: false}` below `backup`.
              description: >-
                The backups are still watched, but nobody notices claims that are in none of them.
              condition: 'gjallarhorn_source_state{role="backup",source=~"claims|datasets",state!~"ok|absent"} == 1'
              runbook_url: /runbooks/BackupCoverageUnknown
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, source: datasets, state: timeout, type: dataset}
            exp_annotations:
              evidence: "fault 4500 4500 BackupCoverageUnknown/warning/gjallarhorn-exporter/odin/datasets\ninterval 900"
              summary: "odin: cannot list datasets (timeout), so missing backups go unnoticed"
              over: "odin: datasets, unreadable list alert cleared"
              action: >-
                See the reason on odin: `gjallarhorn-exporter explain backup`. To do without: `coverage: {datasets: false}` below
                `backup`.
              description: >-
                The backups are still watched, but nobody notices datasets that are in none of them.
              condition: 'gjallarhorn_source_state{role="backup",source=~"claims|datasets",state!~"ok|absent"} == 1'
              runbook_url: /runbooks/BackupCoverageUnknown

  - name: a last copy that expires within a week
    interval: 15m
    input_series:
      - {series: 'backup_data_expiry_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db"}', values: 450000x4}
      - {series: 'backup_data_expiry_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/later"}', values: 700000x4}
      - {series: 'backup_data_expiry_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/renewed"}', values: 0x4}
    alert_rule_test:
      - alertname: BackupCopyExpiring
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, type: claim, data: web/db}
            exp_annotations:
              evidence: "fault 3600 3600 BackupCopyExpiring/warning/gjallarhorn-exporter/odin/claim/web/db\ninterval 900"
              summary: "odin: last copy of claim web/db expires in 5 days. Back it up"
              over: "odin: claim web/db, expiry alert cleared"
              action: "Back it up again, with a Schedule whose `ttl` outlasts its next run."
              description: "Velero deletes that Backup, and no new one is expected before."
              condition: 'floor(((backup_data_expiry_timestamp_seconds > 0) - time()) / 86400) < 7'
              runbook_url: /runbooks/BackupCopyExpiring

  - name: a claim that was created anew names the last Backup of the earlier one
    interval: 15m
    input_series:
      - {series: 'backup_data_recreated_smaller{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db",target="cluster"}', values: 1x4}
      - {series: 'backup_data_recreated_smaller{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/restored",target="cluster"}', values: 0x4}
      - {series: 'backup_data_predecessor_expiry_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db",velero_backup="nightly-20261218010000"}', values: 1800147600x4}
    alert_rule_test:
      - alertname: BackupClaimRecreated
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster, type: claim, data: web/db, part: web/db}
            exp_annotations:
              evidence: "fault 3600 3600 BackupClaimRecreated/warning/gjallarhorn-exporter/odin/claim/web/db\ninterval 900"
              summary: "odin: claim web/db was created anew with far less data. Restore it?"
              over: "odin: claim web/db, new claim alert cleared"
              action: "Restore it from the Backup nightly-20261218010000 before 17 Jan. If it was on purpose, set `usual-since` of the target to that day."
              description: "Its earlier data is lost when the older Backups expire."
              condition: 'backup_data_recreated_smaller == 1'
              runbook_url: /runbooks/BackupClaimRecreated

  - name: one alert asks for the pool of a target
    interval: 15m
    input_series:
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db",state="unknown",reason="storage",target="cluster"}', values: 1x5}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/mail",state="unknown",reason="storage",target="cluster"}', values: 1x5}
      - {series: 'backup_data_state{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/wiki",state="unknown",reason="part",target="nas"}', values: 1x5}
    alert_rule_test:
      - {alertname: BackupPoolUnknown, eval_time: 45m, exp_alerts: []}
      - alertname: BackupPoolUnknown
        eval_time: 1h15m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, target: cluster}
            exp_annotations:
              evidence: "fault 4500 4500 BackupPoolUnknown/info/gjallarhorn-exporter/odin/cluster\ninterval 900"
              summary: "cluster: its backups may be on the same disks as the data. Set its pool"
              over: "cluster: unknown pool alert cleared"
              action: "Add `pool: POOL`, `pool: HOST:POOL` or `offsite: true` to the target on odin."
              description: "Until then its data does not count as covered. You are told only once."
              condition: 'count by (job, instance, target) (backup_data_state{reason="storage"})'
              runbook_url: /runbooks/BackupPoolUnknown

  - name: the volumes that failed are named
    interval: 15m
    input_series:
      - {series: 'backup_last_result{job="gjallarhorn-exporter",instance="odin",target="cluster",item="nightly",result="partial"}', values: 1x4}
      - {series: 'backup_part_failed{job="gjallarhorn-exporter",instance="odin",target="cluster",item="nightly",part="web/db"}', values: 1x4}
      - {series: 'backup_part_failed{job="gjallarhorn-exporter",instance="odin",target="cluster",item="nightly",part="web/mail"}', values: 1x4}
    alert_rule_test:
      - alertname: BackupIncomplete
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, target: cluster, item: nightly, result: partial}
            exp_annotations:
              evidence: "fault 3600 3600 BackupIncomplete/warning/gjallarhorn-exporter/odin/cluster/nightly\ninterval 900"
              summary: "cluster: last backup of nightly lacks web/db and more. Read its log"
              over: "cluster: nightly, incomplete backup alert cleared"
              action: "See why on odin: `sudo gjallarhorn-exporter explain backup`. Correct that, and start the backup again."
              description: "Some files or volumes are missing in the newest backup. Failed volumes: web/db web/mail"
              condition: 'backup_last_result{result=~"partial|failed"} == 1'
              subjects: "web/db web/mail"
              runbook_url: /runbooks/BackupIncomplete

  - name: a claim that was restored and is backed up every night
    interval: 15m
    input_series:
      - {series: 'backup_data_recreated_smaller{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db",target="cluster"}', values: 0x4}
      - {series: 'backup_data_expiry_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",type="claim",data="web/db"}', values: 0x4}
    alert_rule_test:
      - {alertname: BackupClaimRecreated, eval_time: 1h, exp_alerts: []}
      - {alertname: BackupCopyExpiring, eval_time: 1h, exp_alerts: []}
