# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-prometheus
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-prometheus"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-prometheus
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance) (increase(prometheus_tsdb_compactions_failed_total[3h])) > 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PrometheusNotStoring",severity="warning"}
        and on (job, instance) (
          prometheus_tsdb_compactions_failed_total
          and on (job, instance) prometheus_tsdb_compactions_failed_total offset 15m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-prometheus
      alertname: PrometheusNotStoring
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        sum by (job, instance, integration) (increase(alertmanager_notifications_failed_total[10m])) > 0,
        "alert_id", "/", "job", "instance", "integration"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="AlertmanagerNotSending",severity="warning"}
        and on (job, instance, integration) (
          alertmanager_notifications_failed_total
          and on (job, instance, integration) alertmanager_notifications_failed_total offset 8m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-prometheus
      alertname: AlertmanagerNotSending
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-prometheus"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-prometheus"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-prometheus
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-prometheus"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-prometheus"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-prometheus"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-prometheus
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-prometheus"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-prometheus"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-prometheus
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-prometheus"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-prometheus",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"}
    labels:
      alert_group: gjallarhorn-prometheus
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-prometheus
  - alert: PrometheusNotStoring
    expr: absent(up)
    for: 300s
    labels:
      severity: critical
    annotations:
      action: 'On the host of Prometheus: `df -h`. Free some space. Prometheus goes on by itself.'
      description: Prometheus has no sample of the last five minutes. Nothing is monitored until it can write to its disk again.
      over: 'prometheus: missing data alert cleared'
      runbook_url: /runbooks/PrometheusNotStoring
      summary: 'prometheus: stores no data, so no other alert can fire. Check whether its disk is full'
  - alert: PrometheusNotStoring
    expr: |-
      gjallarhorn:alert:value{alertname="PrometheusNotStoring",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PrometheusNotStoring",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check the disk: `df -h`. The reason is in the log: `journalctl -u prometheus -n 100`.'
      description: Alerts still fire. When its disk is full, Prometheus stores nothing more, and no alert can fire.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PrometheusNotStoring",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PrometheusNotStoring",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PrometheusNotStoring",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PrometheusNotStoring/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-prometheus"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: Prometheus storage alert cleared'
      runbook_url: /runbooks/PrometheusNotStoring
      summary: '{{ stripPort $labels.instance }}: Prometheus cannot compact its data, it stops storing next. Check its disk with df -h'
  - alert: AlertmanagerNotSending
    expr: |-
      gjallarhorn:alert:value{alertname="AlertmanagerNotSending",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="AlertmanagerNotSending",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the reason: `journalctl -u prometheus-alertmanager -n 50`. If it is the router, compare the token on both sides: `gjallarhorn-router check`.'
      description: Alertmanager has failed to deliver by {{ $labels.integration }} for 15 min. It keeps trying.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AlertmanagerNotSending",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AlertmanagerNotSending",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AlertmanagerNotSending",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AlertmanagerNotSending/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-prometheus"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: Alertmanager {{ $labels.integration }}, failed messages alert cleared'
      runbook_url: /runbooks/AlertmanagerNotSending
      summary: '{{ stripPort $labels.instance }}: Alertmanager cannot send by {{ $labels.integration }}, alerts may not reach you. Read its log'
