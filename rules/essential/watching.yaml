# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-watching
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-watching"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-watching
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        up{job=~".*gjallarhorn-exporter.*"} == 0
        and on (job, instance)
        (
          last_over_time(gjallarhorn_role_expected{role="zfs"}[1d]) == 1
          or on (job, instance)
          (last_over_time(quorum_voters[1d]) unless on (cluster) quorum_voters)
        )
        # Once the alert fires, this keeps it firing.
        or on (job, instance) (
          up{job=~".*gjallarhorn-exporter.*"} == 0
        )
        and on (job, instance) (
          gjallarhorn:alert:open{alertname="ExporterDown",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ExporterDown",severity="critical"}[1d]) >= 600
        ),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ExporterDown",severity="critical"}
        and on (job, instance) (
          up{job=~".*gjallarhorn-exporter.*"}
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ExporterDown",severity="critical"}
        and on () up,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: ExporterDown
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        up{job=~".*gjallarhorn-exporter.*"} == 0
        unless on (job, instance)
        gjallarhorn:alert:observed{alertname="ExporterDown",severity="critical",alert_state="fault"}
        unless on (instance)
        label_replace(
          max by (node) (quorum_peer_up) == 0 and on (node) quorum_member_info{role="voter"} == 1,
          "instance", "$1", "node", "(.+)"
        )
        or
        absent(up{job=~".*gjallarhorn-exporter.*"})
        # Once the alert fires, this keeps it firing.
        or on (job, instance) (
          up{job=~".*gjallarhorn-exporter.*"} == 0
          unless on (job, instance) ALERTS{alertname="ExporterDown",severity="critical"}
        )
        and on (job, instance) (
          gjallarhorn:alert:open{alertname="ExporterDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ExporterDown",severity="warning"}[1d]) >= 600
        ),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ExporterDown",severity="warning"}
        and on (job, instance) (
          up{job=~".*gjallarhorn-exporter.*"} or group(up{job=~".*gjallarhorn-exporter.*"})
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ExporterDown",severity="warning"}
        and on () up,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: ExporterDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        gjallarhorn_role_expected{role="zfs"} == 1
        and on (job, instance, role)
        gjallarhorn_role_active == 0,
        "alert_id", "/", "job", "instance", "role"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RoleMissing",severity="critical"}
        and on (job, instance, role) (
          gjallarhorn_role_active == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RoleMissing",severity="critical"}
        and on (job, instance) gjallarhorn_role_expected
        unless on (job, instance, role) gjallarhorn_role_expected == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: RoleMissing
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        gjallarhorn_role_expected{role!="zfs"} == 1
        and on (job, instance, role)
        gjallarhorn_role_active == 0,
        "alert_id", "/", "job", "instance", "role"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RoleMissing",severity="warning"}
        and on (job, instance, role) (
          gjallarhorn_role_active == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RoleMissing",severity="warning"}
        and on (job, instance) gjallarhorn_role_expected
        unless on (job, instance, role) gjallarhorn_role_expected == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: RoleMissing
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role="zfs"}) > 60
        # Once the alert fires, this keeps it firing.
        or on (job, instance, role, source) (
          gjallarhorn_source_blocked_seconds{role="zfs"} > 0
        )
        and on (job, instance, role, source) (
          gjallarhorn:alert:open{alertname="SourceBlocked",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="SourceBlocked",severity="critical"}[1d]) >= 60
        ),
        "alert_id", "/", "job", "instance", "role", "source"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SourceBlocked",severity="critical"}
        and on (job, instance, role, source) (
          gjallarhorn_source_blocked_seconds
          and on (job, instance, role, source, item) gjallarhorn_source_up
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SourceBlocked",severity="critical"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, role, source) (
          gjallarhorn_source_blocked_seconds
          unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: SourceBlocked
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role!="zfs"}) > 60
        # Once the alert fires, this keeps it firing.
        or on (job, instance, role, source) (
          gjallarhorn_source_blocked_seconds{role!="zfs"} > 0
        )
        and on (job, instance, role, source) (
          gjallarhorn:alert:open{alertname="SourceBlocked",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="SourceBlocked",severity="warning"}[1d]) >= 60
        ),
        "alert_id", "/", "job", "instance", "role", "source"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SourceBlocked",severity="warning"}
        and on (job, instance, role, source) (
          gjallarhorn_source_blocked_seconds
          and on (job, instance, role, source, item) gjallarhorn_source_up
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SourceBlocked",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, role, source) (
          gjallarhorn_source_blocked_seconds
          unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: SourceBlocked
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, role, source) (
          (
            time() - gjallarhorn_source_last_success_timestamp_seconds
            > 300 + 3 * (gjallarhorn_source_interval_seconds or 0 * gjallarhorn_source_last_success_timestamp_seconds)
          )
          or
          (
            gjallarhorn_source_up == 0
            unless gjallarhorn_source_last_success_timestamp_seconds
            unless on (job, instance, role, source, item)
            gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
            unless on (job, instance, role, source, item) (
              gjallarhorn_source_state{role="pi",source="tag",state="denied"} == 1
              and on (job, instance) gjallarhorn_source_up{role="pi",source="gencmd"} == 1
            )
          )
        )
        and on (job, instance, role) gjallarhorn_role_expected{role!="backup"} == 1
        unless on (job, instance, role, source) gjallarhorn_source_up{role="smart",source="disks"},
        "alert_id", "/", "job", "instance", "role", "source"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SourceStale",severity="warning"}
        and on (job, instance, role, source) (
          (
            gjallarhorn_source_up == 1
            or time() - gjallarhorn_source_last_success_timestamp_seconds <= 300
          )
          and on (job, instance, role) gjallarhorn_role_expected == 1
          # After a restart of the exporter, every item has to be tried first.
          unless on (job, instance, role, source) (gjallarhorn_source_blocked_seconds unless gjallarhorn_source_up)
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SourceStale",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, role, source) (
          gjallarhorn_source_blocked_seconds
          unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: SourceStale
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, role, source) (gjallarhorn_source_state{state="lost"}) == 1,
        "alert_id", "/", "job", "instance", "role", "source"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SourceLost",severity="warning"}
        and on (job, instance, role, source) (
          gjallarhorn_source_state
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SourceLost",severity="warning"}
        and on (job, instance) gjallarhorn_build_info
        unless on (job, instance, role, source) (
          gjallarhorn_source_blocked_seconds
          unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: SourceLost
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        gjallarhorn_series_dropped > 0,
        "alert_id", "/", "job", "instance", "role"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SeriesLeftOut",severity="warning"}
        and on (job, instance, role) (
          gjallarhorn_series_dropped
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SeriesLeftOut",severity="warning"}
        and on (job, instance) gjallarhorn_build_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: SeriesLeftOut
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        sum by (job, instance, rule_group) (
          increase(prometheus_rule_evaluation_failures_total{rule_group=~".*gjallarhorn-.*"}[10m])
        ) > 0,
        "alert_id", "/", "job", "instance", "rule_group"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RulesFailing",severity="warning"}
        and on (job, instance, rule_group) (
          prometheus_rule_evaluation_failures_total
          and on (job, instance, rule_group) prometheus_rule_evaluation_failures_total offset 8m
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RulesFailing",severity="warning"}
        and on (job, instance) prometheus_rule_evaluation_failures_total
        unless on (job, instance, rule_group) prometheus_rule_evaluation_failures_total,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
      alertname: RulesFailing
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-watching"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-watching"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-watching"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-watching
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-watching"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-watching"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-watching"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-watching
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-watching"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-watching"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-watching"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-watching"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-watching"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-watching
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-watching"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-watching"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-watching",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-watching"}
    labels:
      alert_group: gjallarhorn-watching
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-watching
  - alert: ExporterDown
    expr: |-
      gjallarhorn:alert:value{alertname="ExporterDown",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="ExporterDown",severity="critical"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort $labels.instance }}`. If it is, run there: `systemctl status gjallarhorn-exporter`.{{ else }}Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-exporter`.{{ end }}'
      description: '{{ if $labels.instance }}Prometheus has had no answer for 10 min. The host is down or cut off, or its exporter has stopped.{{ else }}No alert about pools, boards or the cluster can fire.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ExporterDown",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ExporterDown",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ExporterDown",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ExporterDown/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down alert cleared{{ else -}} prometheus: missing exporter job alert cleared{{ end }}'
      runbook_url: /runbooks/ExporterDown
      summary: '{{ if $labels.instance -}} {{ stripPort $labels.instance }}: exporter is not responding, this host is not monitored. Check power and network {{- else -}} prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check prometheus.yml {{- end }}'
  - alert: ExporterDown
    expr: |-
      gjallarhorn:alert:value{alertname="ExporterDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ExporterDown",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort $labels.instance }}`. If it is, run there: `systemctl status gjallarhorn-exporter`.{{ else }}Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-exporter`.{{ end }}'
      description: '{{ if $labels.instance }}Prometheus has had no answer for 10 min. The host is down or cut off, or its exporter has stopped.{{ else }}No alert about pools, boards or the cluster can fire.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ExporterDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ExporterDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ExporterDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ExporterDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down alert cleared{{ else -}} prometheus: missing exporter job alert cleared{{ end }}'
      runbook_url: /runbooks/ExporterDown
      summary: '{{ if $labels.instance -}} {{ stripPort $labels.instance }}: exporter is not responding, this host is not monitored. Check power and network {{- else -}} prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check prometheus.yml {{- end }}'
  - alert: RoleMissing
    expr: |-
      gjallarhorn:alert:value{alertname="RoleMissing",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="RoleMissing",severity="critical"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Load the module: `modprobe zfs`. If it is not found, the kernel was updated without it: `dkms autoinstall`.'
      description: This host had ZFS before, and now its kernel module is not loaded. No pool on it can be used or monitored.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RoleMissing",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RoleMissing",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RoleMissing",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RoleMissing/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: missing ZFS alert cleared'
      runbook_url: /runbooks/RoleMissing
      summary: '{{ stripPort $labels.instance }}: ZFS is not loaded any more, all its pools are unavailable. Run modprobe zfs'
  - alert: RoleMissing
    expr: |-
      gjallarhorn:alert:value{alertname="RoleMissing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RoleMissing",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See what the exporter looks for: `gjallarhorn-exporter discover`.'
      description: The exporter monitored this on the host before and does not find it now. It was removed, or a container does not see the host's files.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RoleMissing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RoleMissing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RoleMissing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RoleMissing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: missing {{ $labels.role }} role alert cleared'
      runbook_url: /runbooks/RoleMissing
      summary: '{{ stripPort $labels.instance }}: nothing found for the {{ $labels.role }} role any more. Run gjallarhorn-exporter discover'
  - alert: SourceBlocked
    expr: |-
      gjallarhorn:alert:value{alertname="SourceBlocked",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="SourceBlocked",severity="critical"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: Run `dmesg -T | tail -50` and look for a disk that is named again and again. Do not run `zpool` or `zfs` yet, they would hang too.
      description: A call from the exporter to ZFS does not return ({{ $labels.source }}). Most often a disk or controller neither answers nor reports an error.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SourceBlocked",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SourceBlocked",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SourceBlocked",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SourceBlocked/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: ZFS hang alert cleared'
      runbook_url: /runbooks/SourceBlocked
      summary: '{{ stripPort $labels.instance }}: ZFS has not responded for {{ humanizeDuration $value }}, a disk may be dead. Check dmesg -T'
  - alert: SourceBlocked
    expr: |-
      gjallarhorn:alert:value{alertname="SourceBlocked",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SourceBlocked",severity="warning"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Run `dmesg -T | tail -50` and look for errors of the disk or the firmware.
      description: A call from the exporter to the kernel does not return. Its metrics are dropped after a few minutes, and alerts that need them cannot fire.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SourceBlocked",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SourceBlocked",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SourceBlocked",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SourceBlocked/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, hanging read alert cleared'
      runbook_url: /runbooks/SourceBlocked
      summary: '{{ stripPort $labels.instance }}: reading {{ $labels.role }} {{ $labels.source }} has hung for {{ humanizeDuration $value }}, its alerts may not fire. Check dmesg -T'
  - alert: SourceStale
    expr: |-
      gjallarhorn:alert:value{alertname="SourceStale",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SourceStale",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the reason: `gjallarhorn-exporter explain {{ $labels.role }}`.'
      description: The exporter cannot read {{ $labels.source }}. Old metrics are dropped, and alerts that need them cannot fire.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SourceStale",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SourceStale",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SourceStale",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SourceStale/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, missing data alert cleared'
      runbook_url: /runbooks/SourceStale
      summary: '{{ stripPort $labels.instance }}: no {{ if ne $labels.role "quorum" }}{{ $labels.role }} {{ end }}{{ $labels.source }} data {{ if gt $value 0.0 }}for {{ humanizeDuration $value }}{{ else }}since the exporter started{{ end }} {{- with query (printf `count by (state) (gjallarhorn_source_state{instance=%q,role=%q,source=%q,state!="ok"} == 1)` $labels.instance $labels.role $labels.source) }} ({{ with . | sortByLabel "state" | first }}{{ .Labels.state }}{{ end }}){{ end -}} . Run gjallarhorn-exporter explain {{ $labels.role }}'
  - alert: SourceLost
    expr: |-
      gjallarhorn:alert:value{alertname="SourceLost",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SourceLost",severity="warning"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check for a kernel crash: `dmesg -T | grep -iE ''oops|BUG|killed''`. If there is none: `systemctl restart gjallarhorn-exporter`.'
      description: 'The child process that makes the kernel calls is gone. The exporter does not start a new one by itself: after a kernel crash it would hang.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SourceLost",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SourceLost",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SourceLost",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SourceLost/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, dead helper alert cleared'
      runbook_url: /runbooks/SourceLost
      summary: '{{ stripPort $labels.instance }}: helper process for {{ $labels.role }} {{ $labels.source }} died. Check dmesg -T, then restart the exporter'
  - alert: SeriesLeftOut
    expr: |-
      gjallarhorn:alert:value{alertname="SeriesLeftOut",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SeriesLeftOut",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See which: ask Prometheus for `gjallarhorn_series_left_out`. Then let the role watch less, or report it as a bug if that finds nothing.'
      description: '{{ range query (printf `topk(1, gjallarhorn_series_left_out{instance=%q,role=%q})` $labels.instance $labels.role) }}The role has more series than its limit, above all of {{ .Labels.family }}. {{ end -}} Alerts and dashboards cannot show what is not on the exporter''s page.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SeriesLeftOut",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SeriesLeftOut",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SeriesLeftOut",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SeriesLeftOut/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.role }}, left-out series alert cleared'
      runbook_url: /runbooks/SeriesLeftOut
      summary: '{{ stripPort $labels.instance }}: {{ printf "%.0f" $value }} {{ $labels.role }} series left out, alerts may be missing. Run gjallarhorn-exporter explain {{ $labels.role }}'
  - alert: RulesFailing
    expr: |-
      gjallarhorn:alert:value{alertname="RulesFailing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RulesFailing",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Find the error on the rules page of Prometheus, or with `journalctl -u prometheus`.
      description: Prometheus cannot evaluate some of Gjallarhorn's rules, most often because two jobs scrape the same host.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RulesFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RulesFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RulesFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RulesFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^.*;" "" $labels.rule_group }}, failing rules alert cleared'
      runbook_url: /runbooks/RulesFailing
      summary: '{{ stripPort $labels.instance }}: rules in {{ reReplaceAll "^.*;" "" $labels.rule_group }} fail, alerts may be missing. Run journalctl -u prometheus'
  - alert: Watchdog
    expr: vector(1)
    labels:
      severity: info
    annotations:
      action: Nothing to do. If it stops, check Prometheus and Alertmanager.
      description: A test alert that always fires. If it no longer arrives, real alerts do not arrive either.
      evidence: |-
        {{ $now := query "floor(vector(time()))" | first | value | printf "%.0f" -}}
        running {{ $now }} {{ query `floor(max(ALERTS_FOR_STATE{alertname="Watchdog",severity="info"}) or vector(time()))` | first | value | printf "%.0f" }} Watchdog
        {{- range query `floor(bottomk(100, (gjallarhorn:alert:last_seen{severity!="info"} > 0 or (gjallarhorn:alert:last_seen > 0) + 1e10) and on (alertname, severity, alert_id) gjallarhorn:alert:state{alert_state="no_data"}) % 1e10)` }}
        no_data {{ $now }} {{ printf "%.0f" .Value }} {{ .Labels.alertname }}/{{ .Labels.severity }}/{{ reReplaceAll "[[:cntrl:]]" "?" .Labels.alert_id }}
        {{- end }}
        {{- range query `floor(topk(100, (last_over_time(gjallarhorn:alert:state{alert_state=~"healthy|removed|expired",severity!="info"}[6h]) + 1e10 or last_over_time(gjallarhorn:alert:state{alert_state=~"healthy|removed|expired",severity="info"}[6h])) unless on (alertname, severity, alert_id) gjallarhorn:alert:last_seen > 0) % 1e10)` }}
        {{ .Labels.alert_state }} {{ printf "%.0f %.0f" .Value .Value }} {{ .Labels.alertname }}/{{ .Labels.severity }}/{{ reReplaceAll "[[:cntrl:]]" "?" .Labels.alert_id }}
        {{- end }}
      over: 'prometheus: heartbeat lost, always-on alert cleared'
      runbook_url: /runbooks/Watchdog
      summary: 'prometheus: alerts get from the rules to the router (heartbeat, always on)'
- name: gjallarhorn-router
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-router"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-router
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        up{job=~".*gjallarhorn-router.*"} == 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterDown",severity="critical"}
        and on (job, instance) (
          up{job=~".*gjallarhorn-router.*"}
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterDown",severity="critical"}
        and on () up,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-router
      alertname: RouterDown
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        absent(up{job=~".*gjallarhorn-router.*"}),
        "alert_id", "/"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterDown",severity="warning"}
        and on () (
          up{job=~".*gjallarhorn-router.*"}
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-router
      alertname: RouterDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, target) (gjallarhorn_router_oldest_undelivered_seconds) > 120,
        "alert_id", "/", "job", "instance", "target"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterOldestUndelivered",severity="warning"}
        and on (job, instance, target) (
          gjallarhorn_router_oldest_undelivered_seconds
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterOldestUndelivered",severity="warning"}
        and on (job, instance) gjallarhorn_router_journal_up
        unless on (job, instance, target) gjallarhorn_router_target_up,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-router
      alertname: RouterOldestUndelivered
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (job, instance, target) (gjallarhorn_router_target_up) == 0,
        "alert_id", "/", "job", "instance", "target"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterTargetDown",severity="warning"}
        and on (job, instance, target) (
          gjallarhorn_router_target_up
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterTargetDown",severity="warning"}
        and on (job, instance) gjallarhorn_router_journal_up
        unless on (job, instance, target) gjallarhorn_router_target_up,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-router
      alertname: RouterTargetDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (job, instance) (gjallarhorn_router_journal_up) == 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterJournalDown",severity="warning"}
        and on (job, instance) (
          gjallarhorn_router_journal_up
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-router
      alertname: RouterJournalDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance) (
          gjallarhorn_router_dead_letters_total > min_over_time(gjallarhorn_router_dead_letters_total[1h])
        )
        # Once the alert fires, this keeps it firing.
        or on (job, instance) (
          last_over_time(gjallarhorn:alert:value{alertname="RouterDeadLetters",severity="warning"}[1d])
          and on (job, instance) (increase(gjallarhorn_router_dead_letters_total[1h]) > 0 and gjallarhorn_router_dead_letters_total)
        )
        and on (job, instance) gjallarhorn:alert:open{alertname="RouterDeadLetters",severity="warning"},
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RouterDeadLetters",severity="warning"}
        and on (job, instance) (
          gjallarhorn_router_dead_letters_total
          and on (job, instance) gjallarhorn_router_dead_letters_total offset 15m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-router
      alertname: RouterDeadLetters
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-router"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-router"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-router"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-router
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-router"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-router"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-router"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-router
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-router"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-router"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-router"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-router"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-router"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-router
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-router"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-router"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-router",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-router"}
    labels:
      alert_group: gjallarhorn-router
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-router
  - alert: RouterDown
    expr: |-
      gjallarhorn:alert:value{alertname="RouterDown",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="RouterDown",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'On {{ stripPort $labels.instance }}: `systemctl status gjallarhorn-router`, then `journalctl -u gjallarhorn-router -n 50`.'
      description: Alertmanager keeps retrying, so no alert is lost, but nobody is notified until the router is back. This mail was sent by Alertmanager itself.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterDown",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterDown",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterDown",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterDown/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: router down alert cleared'
      runbook_url: /runbooks/RouterDown
      summary: '{{ stripPort $labels.instance }}: alert router is not responding, no alert is delivered. Start gjallarhorn-router'
  - alert: RouterDown
    expr: |-
      gjallarhorn:alert:value{alertname="RouterDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RouterDown",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-router`.
      description: Alerts may still be delivered, but Prometheus does not monitor the router that delivers them.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: 'prometheus: missing router job alert cleared'
      runbook_url: /runbooks/RouterDown
      summary: 'prometheus: no gjallarhorn-router is scraped, nobody sees it fail. Check prometheus.yml'
  - alert: RouterOldestUndelivered
    expr: |-
      gjallarhorn:alert:value{alertname="RouterOldestUndelivered",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RouterOldestUndelivered",severity="warning"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the reason: `gjallarhorn-router explain`, or `journalctl -u gjallarhorn-router -n 50`.'
      description: The router cannot deliver to {{ $labels.target }} at the moment. It keeps retrying and marks the message as late.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterOldestUndelivered",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterOldestUndelivered",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterOldestUndelivered",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterOldestUndelivered/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.target }}, late messages alert cleared'
      runbook_url: /runbooks/RouterOldestUndelivered
      summary: '{{ stripPort $labels.instance }}: a message to {{ $labels.target }} has been waiting for {{ humanizeDuration $value }}. Run gjallarhorn-router explain'
  - alert: RouterTargetDown
    expr: |-
      gjallarhorn:alert:value{alertname="RouterTargetDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RouterTargetDown",severity="warning"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the reason: `journalctl -u gjallarhorn-router -n 50`. Fix the address or password, then test it: `gjallarhorn-router send-test`.'
      description: '{{ $labels.target }} rejects messages for a reason that retrying does not fix: the webhook was deleted, or the password is wrong. No alert gets there until this is fixed.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterTargetDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterTargetDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterTargetDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterTargetDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.target }}, rejected messages alert cleared'
      runbook_url: /runbooks/RouterTargetDown
      summary: '{{ stripPort $labels.instance }}: {{ $labels.target }} rejects all messages. Check its webhook address or password'
  - alert: RouterJournalDown
    expr: |-
      gjallarhorn:alert:value{alertname="RouterJournalDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RouterJournalDown",severity="warning"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check whether the disk is full or read-only: `df -h /var/lib/gjallarhorn-router`, `dmesg -T | tail -50`.'
      description: Alerts are still delivered from memory, and Alertmanager is asked to send them again. Do not restart the router until the disk works.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterJournalDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterJournalDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterJournalDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterJournalDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: router journal alert cleared'
      runbook_url: /runbooks/RouterJournalDown
      summary: '{{ stripPort $labels.instance }}: alert router cannot write to disk, a restart would lose alerts. Check df -h and dmesg'
  - alert: RouterDeadLetters
    expr: |-
      gjallarhorn:alert:value{alertname="RouterDeadLetters",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RouterDeadLetters",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the messages and the reason: `gjallarhorn-router explain`.'
      description: The target rejected the message for good, or could not be reached for a whole day. Nobody was notified.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterDeadLetters",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterDeadLetters",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterDeadLetters",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterDeadLetters/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: undelivered messages alert cleared'
      runbook_url: /runbooks/RouterDeadLetters
      summary: '{{ stripPort $labels.instance }}: {{ $value }} {{ if eq $value 1.0 }}message{{ else }}messages{{ end }} could not be delivered, the router gave up. Run gjallarhorn-router explain'
