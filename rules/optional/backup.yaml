# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-backup-optional
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-backup-optional"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-backup-optional
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        time() - backup_running_since_timestamp_seconds
        and backup_run_deadline_timestamp_seconds < time(),
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupTakesTooLong",severity="warning"}
        and on (job, instance, target, item) (
          backup_last_success_timestamp_seconds
          unless on (job, instance, target) label_replace(gjallarhorn_source_up{role="backup"} == 0, "target", "$1", "item", "(.*)")
          unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items)
          unless on (job, instance, target, item) (backup_running_since_timestamp_seconds unless backup_run_deadline_timestamp_seconds)
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupTakesTooLong",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items)
        or gjallarhorn:alert:open{alertname="BackupTakesTooLong",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
        or gjallarhorn:alert:open{alertname="BackupTakesTooLong",severity="warning"} and on (job, instance, target) label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
        unless on (job, instance, target, item) backup_last_success_timestamp_seconds
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupTakesTooLong
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        backup_in_future_timestamp_seconds - time() > 0,
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupInFuture",severity="warning"}
        and on (job, instance, target, item) (
          backup_in_future_timestamp_seconds
          or backup_last_success_timestamp_seconds
          unless on (job, instance, target) label_replace(gjallarhorn_source_up{role="backup"} == 0, "target", "$1", "item", "(.*)")
          unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items)
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupInFuture",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items)
        or gjallarhorn:alert:open{alertname="BackupInFuture",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
        or gjallarhorn:alert:open{alertname="BackupInFuture",severity="warning"} and on (job, instance, target) label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
        unless on (job, instance, target, item) backup_last_success_timestamp_seconds
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupInFuture
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        backup_stale_locks > 0,
        "alert_id", "/", "job", "instance", "target"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupStaleLock",severity="warning"}
        and on (job, instance, target) (
          backup_stale_locks
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupStaleLock",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupStaleLock
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        backup_free_bytes
        < on (job, instance, target) group_left ()
        0.5 * max by (job, instance, target) (last_over_time(backup_free_bytes[1h] offset 7d)),
        "alert_id", "/", "job", "instance", "target"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupSpaceLow",severity="warning"}
        and on (job, instance, target) (
          backup_free_bytes
          and on (job, instance, target) last_over_time(backup_free_bytes[1h] offset 7d)
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupSpaceLow",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupSpaceLow
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        backup_verify_failed_timestamp_seconds > 0,
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupVerifyFailed",severity="warning"}
        and on (job, instance, target, item) (
          backup_verified_timestamp_seconds
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupVerifyFailed",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items)
        or gjallarhorn:alert:open{alertname="BackupVerifyFailed",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
        or gjallarhorn:alert:open{alertname="BackupVerifyFailed",severity="warning"} and on (job, instance, target) label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
        unless on (job, instance, target, item) backup_last_success_timestamp_seconds
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupVerifyFailed
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor((time() - backup_verified_timestamp_seconds) / 86400) >= 35,
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupVerifyOverdue",severity="warning"}
        and on (job, instance, target, item) (
          backup_verified_timestamp_seconds
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupVerifyOverdue",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items)
        or gjallarhorn:alert:open{alertname="BackupVerifyOverdue",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
        or gjallarhorn:alert:open{alertname="BackupVerifyOverdue",severity="warning"} and on (job, instance, target) label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
        unless on (job, instance, target, item) backup_last_success_timestamp_seconds
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupVerifyOverdue
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        backup_unreadable_snapshots > 0,
        "alert_id", "/", "job", "instance", "target"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupDamaged",severity="warning"}
        and on (job, instance, target) (
          backup_unreadable_snapshots
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupDamaged",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupDamaged
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        count by (kind, location) (
          group by (instance, kind, location) (backup_target_info{kind=~"velero|cronjobs|volumesnapshots"})
        ) > 1,
        "alert_id", "/", "kind", "location"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupWatchedTwice",severity="info"}
        and on (kind, location) backup_target_info
        # An exporter that does not answer still has its target.
        unless on (kind, location) (
          last_over_time(backup_target_info{kind=~"velero|cronjobs|volumesnapshots"}[1d])
          unless on (job, instance) gjallarhorn_build_info
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupWatchedTwice
      severity: info
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (
          sum by (asset, place) (max by (instance, asset, place) (last_over_time(backup_asset_fresh_copies[1h])) and on (asset, place) backup_asset_fresh_copies{place="offsite"})
          < on (asset) group_left () max by (asset) (backup_asset_needed_offsite_copies)
        )
        or on (asset)
        (
          sum by (asset) (max by (instance, asset, place) (last_over_time(backup_asset_fresh_copies[1h])) and on (asset) backup_asset_fresh_copies)
          < on (asset) max by (asset) (backup_asset_needed_copies)
        ),
        "alert_id", "/", "asset", "place"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupCopiesMissing",severity="warning"}
        and on (asset) backup_asset_fresh_copies
        and on (asset) backup_asset_needed_copies,
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
      alertname: BackupCopiesMissing
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-optional"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-backup-optional"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-optional"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-backup-optional
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-optional"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-backup-optional"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-optional"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-backup-optional
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-optional"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-backup-optional"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-optional"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-backup-optional"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-backup-optional"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup-optional
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-optional"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-optional",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-optional"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-backup-optional",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-backup-optional"}
    labels:
      alert_group: gjallarhorn-backup-optional
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-backup-optional
  - alert: BackupTakesTooLong
    expr: |-
      gjallarhorn:alert:value{alertname="BackupTakesTooLong",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupTakesTooLong",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Look whether it still reads or writes: `systemctl status UNIT`, `iotop -o`. If it does not, stop it and start it again.'
      description: The next backup cannot start, or runs beside this one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupTakesTooLong",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupTakesTooLong",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupTakesTooLong",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupTakesTooLong/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}long backup run alert cleared'
      runbook_url: /runbooks/BackupTakesTooLong
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} running for {{ template "span" $value }} {{- range query (printf `backup_usual_duration_seconds{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) }}, usually {{ template "span" .Value }}{{ end }}. Is it stuck?'
  - alert: BackupInFuture
    expr: |-
      gjallarhorn:alert:value{alertname="BackupInFuture",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupInFuture",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Compare `date` on the host that makes the backup and on {{ stripPort $labels.instance }}. Correct the clock, then delete the backup with the wrong time.
      description: It does not count before its time has come, so the backup may be reported as overdue.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupInFuture",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupInFuture",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupInFuture",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupInFuture/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}backup in the future alert cleared'
      runbook_url: /runbooks/BackupInFuture
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} is dated {{ template "span" $value }} ahead. Check the clocks'
  - alert: BackupStaleLock
    expr: |-
      gjallarhorn:alert:value{alertname="BackupStaleLock",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupStaleLock",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target) -}} Start the replication again. If it refuses to resume: `zfs receive -A DATASET` on the copy. {{- else -}} `restic unlock` removes the locks of programs that do not run any more, and no others.{{ end }}'
      description: A run was interrupted and did not clean up.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupStaleLock",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupStaleLock",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupStaleLock",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupStaleLock/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: stale lock alert cleared'
      runbook_url: /runbooks/BackupStaleLock
      summary: '{{ $labels.target }}: {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target) -}} {{ $value }} interrupted zfs receive, the next replication may fail. Resume or abort it {{- else -}} {{ $value }} stale {{ if eq $value 1.0 }}lock stops{{ else }}locks stop{{ end }} the next backup or its clean-up. Run restic unlock{{ end }}'
  - alert: BackupSpaceLow
    expr: |-
      gjallarhorn:alert:value{alertname="BackupSpaceLow",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupSpaceLow",severity="warning"} >= 21600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: See what uses the space, then delete old backups with the tool that made them, or add a disk.
      description: The backups stop when the disk is full.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupSpaceLow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupSpaceLow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupSpaceLow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupSpaceLow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: low backup space alert cleared'
      runbook_url: /runbooks/BackupSpaceLow
      summary: '{{ $labels.target }}: {{ humanize1024 $value }}B left for backups, full within a week at this rate. Make room'
  - alert: BackupVerifyFailed
    expr: |-
      gjallarhorn:alert:value{alertname="BackupVerifyFailed",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupVerifyFailed",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Read the log of the verification. Make a new backup on another disk before you repair anything.
      description: The stored data is damaged, or the verification itself did not work.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupVerifyFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupVerifyFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupVerifyFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupVerifyFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: failed verification alert cleared'
      runbook_url: /runbooks/BackupVerifyFailed
      summary: '{{ $labels.target }}: verification FAILED, some backups may not be restorable. Read the log of its job'
  - alert: BackupVerifyOverdue
    expr: |-
      gjallarhorn:alert:value{alertname="BackupVerifyOverdue",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupVerifyOverdue",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Start the verification by hand: `gjallarhorn-exporter run --target {{ $labels.target }} --event verify -- COMMAND`. Then see why its timer did not.'
      description: Damaged backups look good until somebody reads them.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupVerifyOverdue",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupVerifyOverdue",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupVerifyOverdue",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupVerifyOverdue/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: overdue verification alert cleared'
      runbook_url: /runbooks/BackupVerifyOverdue
      summary: '{{ $labels.target }}: backups were last verified {{ $value }} days ago. Verify them again'
  - alert: BackupDamaged
    expr: |-
      gjallarhorn:alert:value{alertname="BackupDamaged",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupDamaged",severity="warning"} >= 1800
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '`journalctl -u gjallarhorn-exporter | grep snapshot` on {{ stripPort $labels.instance }} names them. Then `restic check`.'
      description: These snapshots cannot be restored. Where some files are damaged, others may be.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupDamaged",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupDamaged",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupDamaged",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupDamaged/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: damaged snapshots alert cleared'
      runbook_url: /runbooks/BackupDamaged
      summary: '{{ $labels.target }}: {{ $value }} snapshot{{ if gt $value 1.0 }}s{{ end }} cannot be read, the disk may be failing. Run restic check'
  - alert: BackupWatchedTwice
    expr: |-
      gjallarhorn:alert:value{alertname="BackupWatchedTwice",severity="info"}
      and gjallarhorn:alert:lasted{alertname="BackupWatchedTwice",severity="info"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: Ask Prometheus for `backup_target_info{kind="{{ $labels.kind }}"}` to see which they are. Remove the target from `/etc/gjallarhorn/exporter.yaml` on all but one.
      description: Each of these exporters watches the backups of the whole cluster.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupWatchedTwice",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupWatchedTwice",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupWatchedTwice",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupWatchedTwice/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.kind }}: watched twice alert cleared'
      runbook_url: /runbooks/BackupWatchedTwice
      summary: '{{ $labels.kind }}: {{ $value }} exporters report the same backups, so each alert is sent {{ $value }} times. Keep one'
  - alert: BackupCopiesMissing
    expr: |-
      gjallarhorn:alert:value{alertname="BackupCopiesMissing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupCopiesMissing",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See which copy is missing: `gjallarhorn-exporter explain backup` on the hosts that watch them. Start that backup by hand.'
      description: A fire, a thief or a mistake can take all copies that are in one place. What is left now may not be enough.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupCopiesMissing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupCopiesMissing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupCopiesMissing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupCopiesMissing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.asset }}: missing copies alert cleared'
      runbook_url: /runbooks/BackupCopiesMissing
      summary: '{{ $labels.asset }}: {{ if eq $value 0.0 }}no fresh copy{{ else }}only {{ $value }} fresh {{ if eq $value 1.0 }}copy{{ else }}copies{{ end }}{{ end }} {{- if $labels.place }} in another house {{- range query (printf `max(last_over_time(backup_asset_needed_offsite_copies{asset=%q}[1h]))` $labels.asset) }} ({{ .Value }} needed){{ end }} {{- else }} {{- range query (printf `max(last_over_time(backup_asset_needed_copies{asset=%q}[1h]))` $labels.asset) }} ({{ .Value }} needed){{ end }}{{ end }}'
