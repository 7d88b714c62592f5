# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-backup
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-backup"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-backup
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        time() - (backup_last_success_timestamp_seconds > 0)
        and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
        unless on (job, instance, target, item) backup_paused == 1
        # Once the alert fires, this keeps it firing.
        or on (job, instance, target, item) (
          last_over_time(gjallarhorn:alert:value{alertname="BackupOverdue",severity="critical"}[1d])
          and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
          unless on (job, instance, target, item) backup_paused == 1
        )
        and on (job, instance, target, item) (
          gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="BackupOverdue",severity="critical"}[1d]) >= 3600
        ),
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"}
        and on (job, instance, target, item) (
          backup_last_success_timestamp_seconds > 0
          and on (job, instance, target, item) backup_deadline_timestamp_seconds >= time()
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        or gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"} and on (job, instance, target, item) backup_paused == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupOverdue
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        time() - backup_first_seen_timestamp_seconds
        and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
        and on (job, instance, target, item) backup_deadline_timestamp_seconds
        unless on (job, instance, target, item) backup_paused == 1
        and on (job, instance, target, item) backup_lost_total == 0
        and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
        # Once the alert fires, this keeps it firing.
        or on (job, instance, target, item) (
          time() - backup_first_seen_timestamp_seconds
          and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
          and on (job, instance, target, item) backup_deadline_timestamp_seconds
          unless on (job, instance, target, item) backup_paused == 1
        )
        and on (job, instance, target, item) (
          gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="BackupNeverSucceeded",severity="warning"}[1d]) >= 3600
        ),
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"}
        and on (job, instance, target, item) (
          backup_last_success_timestamp_seconds > 0
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"} and on (job, instance, target, item) backup_paused == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupNeverSucceeded
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (
          backup_last_files == 0
          or
          (backup_last_size_bytes == 0 unless on (job, instance, target, item) backup_last_files)
        )
        and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
        # Once the alert fires, this keeps it firing.
        or on (job, instance, target, item) (
          last_over_time(gjallarhorn:alert:value{alertname="BackupEmpty",severity="critical"}[1d])
          and on (job, instance, target, item) backup_last_result{result=~"partial|failed"} == 1
        )
        and on (job, instance, target, item) gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical"},
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical"}
        and on (job, instance, target, item) (
          (backup_last_files or backup_last_size_bytes)
          and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupEmpty
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        backup_last_result{result=~"partial|failed"} == 1,
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning"}
        and on (job, instance, target, item) (
          backup_last_result
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupIncomplete
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(100 * (
          (backup_last_files > 0) / (backup_usual_files > 0) < 50 / 100
          or
          (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0) < 50 / 100
        ))
        # Once the alert fires, this keeps it firing.
        or on (job, instance, target, item) (
          last_over_time(gjallarhorn:alert:value{alertname="BackupShrunk",severity="warning"}[1d])
          and on (job, instance, target, item) (backup_last_files == 0 or backup_last_size_bytes == 0 or backup_last_result{result="failed"} == 1)
        )
        and on (job, instance, target, item) gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"},
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"}
        and on (job, instance, target, item) (
          (backup_last_files > 0) / (backup_usual_files > 0) or (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0)
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupShrunk
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        backup_last_success_timestamp_seconds == 0
        and on (job, instance, target, item) backup_lost_total > 0
        # Once the alert fires, this keeps it firing.
        or on (job, instance, target, item) (
          backup_last_success_timestamp_seconds == 0
        )
        and on (job, instance, target, item) (
          gjallarhorn:alert:open{alertname="BackupLost",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="BackupLost",severity="critical"}[1d]) >= 300
        ),
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupLost",severity="critical"}
        and on (job, instance, target, item) (
          backup_last_success_timestamp_seconds
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupLost",severity="critical"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupLost
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        increase(backup_lost_total[1d]) > 0
        and on (job, instance, target, item) backup_last_success_timestamp_seconds > 0
        # Once the alert fires, this keeps it firing.
        or on (job, instance, target, item) (
          backup_last_success_timestamp_seconds == 0
          unless on (job, instance, target, item) ALERTS{alertname="BackupLost",severity="critical"}
        )
        and on (job, instance, target, item) (
          gjallarhorn:alert:open{alertname="BackupLost",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="BackupLost",severity="warning"}[1d]) >= 300
        ),
        "alert_id", "/", "job", "instance", "target", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupLost",severity="warning"}
        and on (job, instance, target, item) (
          backup_lost_total
          and on (job, instance, target, item) backup_last_success_timestamp_seconds
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupLost",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupLost
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        label_replace(
          max by (job, instance, item, state) (
            gjallarhorn_source_state{role="backup",source!="targets",state!~"ok|absent"} == 1
            or
            (
              gjallarhorn_source_state{role="backup",source!="targets",state="absent"} == 1
              unless on (job, instance, source, item) gjallarhorn_source_last_success_timestamp_seconds{role="backup"}
            )
          ),
          "target", "$1", "item", "(.*)"
        ),
        "alert_id", "/", "job", "instance", "item"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupUnreadable",severity="warning"}
        and on (job, instance, item) (
          gjallarhorn_source_state{role="backup",source!="targets"} == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupUnreadable",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupUnreadable
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        backup_store_available == 0,
        "alert_id", "/", "job", "instance", "target", "store"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning"}
        and on (job, instance, target, store) (
          backup_store_available
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        or gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning"} and on (job, instance, target) backup_store_available,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
      alertname: BackupStoreUnavailable
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-backup"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-backup
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-backup"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-backup
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-backup"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-backup"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-backup
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-backup",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-backup"}
    labels:
      alert_group: gjallarhorn-backup
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-backup
  - alert: BackupOverdue
    expr: |-
      gjallarhorn:alert:value{alertname="BackupOverdue",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="BackupOverdue",severity="critical"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'See what is known: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}. Then start the backup by hand and read its output.'
      description: If the data is lost now, everything since the last good backup is lost with it.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupOverdue",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupOverdue",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupOverdue/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}overdue backup alert cleared'
      runbook_url: /runbooks/BackupOverdue
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: no good backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} for {{ template "span" $value }} {{- range query (printf `last_over_time(backup_expected_interval_seconds{instance=%q,target=%q,item=%q}[1h])` $labels.instance $labels.target $labels.item) }}, due every {{ template "span" .Value }}{{ end }} {{- with query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }} ({{ (first .).Labels.kind }}){{ end }}'
  - alert: BackupNeverSucceeded
    expr: |-
      gjallarhorn:alert:value{alertname="BackupNeverSucceeded",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupNeverSucceeded",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Start the backup by hand and read its output. Then compare the place it writes to with `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.
      description: This backup is in the exporter's configuration, and not one good copy of it was found.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupNeverSucceeded/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}missing backup alert cleared'
      runbook_url: /runbooks/BackupNeverSucceeded
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end }}never succeeded since it was set up {{ template "span" $value }} ago. Start it by hand'
  - alert: BackupEmpty
    expr: |-
      gjallarhorn:alert:value{alertname="BackupEmpty",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="BackupEmpty",severity="critical"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: Look whether the folder that is backed up is mounted and has files in it. Then start the backup by hand. Do not delete older backups until then.
      description: The backup tool reported success, but there is nothing to restore from the newest backup. Clean-up jobs may soon delete the last good one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupEmpty",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupEmpty",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupEmpty/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}empty backup alert cleared'
      runbook_url: /runbooks/BackupEmpty
      summary: '{{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} is EMPTY ( {{- with query (printf `last_over_time(backup_usual_files{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}} 0 files, usually {{ . | first | value | printf "%.0f" }} {{- else }}{{ with query (printf `last_over_time(backup_usual_size_bytes{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}} 0 bytes, usually {{ . | first | value | humanize1024 }}B {{- else }}nothing in it{{ end }}{{ end }}). Is its folder mounted?'
  - alert: BackupIncomplete
    expr: |-
      gjallarhorn:alert:value{alertname="BackupIncomplete",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupIncomplete",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Read the log of the backup job for the first error, and start it again.
      description: '{{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}} {{ if eq $result "failed" }}Nothing can be restored from the newest backup.{{ else }}Some files or volumes are missing in the newest backup.{{ end }} Older ones are not affected.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupIncomplete",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupIncomplete",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupIncomplete/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}incomplete backup alert cleared'
      runbook_url: /runbooks/BackupIncomplete
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}} {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} {{ if eq $result "failed" }}failed{{ else }}is incomplete{{ end }} {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}} , the last good one is {{ template "span" (. | first | value) }} old {{- else }}. Read the log of its job{{ end }}'
  - alert: BackupShrunk
    expr: |-
      gjallarhorn:alert:value{alertname="BackupShrunk",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupShrunk",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Compare sizes and files: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}. If you deleted data on purpose, the alert ends after four more backups.'
      description: Much of what was in the backups before is missing in the newest one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupShrunk",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupShrunk",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupShrunk/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}shrunken backup alert cleared'
      runbook_url: /runbooks/BackupShrunk
      summary: '{{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} has only {{ $value }} % of what is usual. Is something not mounted?'
  - alert: BackupLost
    expr: |-
      gjallarhorn:alert:value{alertname="BackupLost",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="BackupLost",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup.'
      description: Backups that were there are not there any more. Clean-up jobs keep the newest one, so this was a person, a mistake in a script, or somebody who should not have access.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupLost",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupLost",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupLost",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupLost/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}lost backup alert cleared'
      runbook_url: /runbooks/BackupLost
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}} newest backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was deleted, the last good one is {{ template "span" (. | first | value) }} old {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}'
  - alert: BackupLost
    expr: |-
      gjallarhorn:alert:value{alertname="BackupLost",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupLost",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup.'
      description: Backups that were there are not there any more. Clean-up jobs keep the newest one, so this was a person, a mistake in a script, or somebody who should not have access.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupLost",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupLost",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupLost",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupLost/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}lost backup alert cleared'
      runbook_url: /runbooks/BackupLost
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}} newest backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was deleted, the last good one is {{ template "span" (. | first | value) }} old {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}'
  - alert: BackupUnreadable
    expr: |-
      gjallarhorn:alert:value{alertname="BackupUnreadable",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupUnreadable",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the reason and the command that helps: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.'
      description: The exporter cannot read where the backups of {{ $labels.target }} are. They may be fine. If this lasts until the next one is due, it counts as overdue.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupUnreadable",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupUnreadable",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupUnreadable",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupUnreadable/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: unreadable backups alert cleared'
      runbook_url: /runbooks/BackupUnreadable
      summary: '{{ $state := $labels.state }}{{ range query (printf `gjallarhorn_source_state{instance=%q,role="backup",item=%q,state!="ok"} == 1` $labels.instance $labels.item) }}{{ $state = .Labels.state }}{{ end -}} {{ $labels.target }}: cannot see its backups ({{ $state }}). Run gjallarhorn-exporter explain backup on {{ stripPort $labels.instance }}'
  - alert: BackupStoreUnavailable
    expr: |-
      gjallarhorn:alert:value{alertname="BackupStoreUnavailable",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupStoreUnavailable",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the reason: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}, or `velero backup-location get`.'
      description: Backups cannot be made or restored until the storage is available.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupStoreUnavailable/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ $labels.store }}, unavailable storage alert cleared'
      runbook_url: /runbooks/BackupStoreUnavailable
      summary: '{{ $labels.target }}: Velero cannot use its storage {{ $labels.store }}, the next backup will fail. Is the server up?'
