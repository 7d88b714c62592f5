# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-house-stores
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-stores"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-house-stores
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        100 * max by (job) (
          minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
          or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
        ) < 5
        # Once the alert fires, this keeps it firing.
        or on (job) (
          100 * max by (job) (
            minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
            or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
          ) < 6
        )
        and on (job) (
          gjallarhorn:alert:open{alertname="MinioFull",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="MinioFull",severity="warning"}[1d]) >= 1800
        ),
        "alert_id", "/", "job"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="MinioFull",severity="warning"}
        and on (job) (
          100 * max by (job) (
            minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
            or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
          )
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-stores
      alertname: MinioFull
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job) (minio_cluster_drive_offline_total or minio_cluster_health_drives_offline_count) > 0,
        "alert_id", "/", "job"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="MinioDriveOffline",severity="warning"}
        and on (job) (
          minio_cluster_drive_offline_total or minio_cluster_health_drives_offline_count or minio_cluster_health_drives_online_count
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-stores
      alertname: MinioDriveOffline
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-stores"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-stores"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-house-stores
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-stores"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-stores"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-stores"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-house-stores
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-stores"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-stores"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-stores
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-stores"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-stores",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-stores",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-stores"}
    labels:
      alert_group: gjallarhorn-house-stores
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-house-stores
  - alert: MinioFull
    expr: |-
      gjallarhorn:alert:value{alertname="MinioFull",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="MinioFull",severity="warning"} >= 1800
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See which bucket is large: `mc du --depth 2 ALIAS`. Delete old backups with the tool that made them.'
      description: Whatever is stored there cannot be written when it is full.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="MinioFull",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="MinioFull",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="MinioFull",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} MinioFull/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-stores"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.job }}: full MinIO alert cleared'
      runbook_url: /runbooks/MinioFull
      summary: '{{ $labels.job }}: MinIO is almost full ({{ printf "%.0f" $value }}% left), backups fail next. Delete old ones'
  - alert: MinioDriveOffline
    expr: |-
      gjallarhorn:alert:value{alertname="MinioDriveOffline",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="MinioDriveOffline",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See which drive it is: `mc admin info ALIAS`. Then check whether its disk is mounted.'
      description: MinIO spreads data over its drives and survives the loss of some.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="MinioDriveOffline",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="MinioDriveOffline",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="MinioDriveOffline",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} MinioDriveOffline/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-stores"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.job }}: MinIO drive alert cleared'
      runbook_url: /runbooks/MinioDriveOffline
      summary: '{{ $labels.job }}: MinIO has lost {{ $value }} {{ if eq $value 1.0 }}drive{{ else }}drives{{ end }}, backups may become unreadable. Run mc admin info'
