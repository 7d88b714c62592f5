# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-house-watchers
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-watchers"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-house-watchers
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (job, instance) (prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful) == 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ConfigRejected",severity="warning"}
        and on (job, instance) (
          prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-watchers
      alertname: ConfigRejected
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance) (up{job!~".*gjallarhorn-.*|kube-(controller-manager|scheduler|proxy|etcd)"}) == 0
        unless on (job) up{job=~"kubelet|apiserver"} == 1
        # Once the alert fires, this keeps it firing.
        or on (job, instance) (
          up == 0
        )
        and on (job, instance) (
          gjallarhorn:alert:open{alertname="ScrapeFailing",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ScrapeFailing",severity="warning"}[1d]) >= 900
        ),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ScrapeFailing",severity="warning"}
        and on (job, instance) (
          up
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ScrapeFailing",severity="warning"}
        and on () up,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-watchers
      alertname: ScrapeFailing
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-watchers"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-watchers"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-house-watchers
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-watchers"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-watchers"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-watchers"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-house-watchers
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-watchers"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-watchers"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-watchers
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-watchers"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-watchers",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-watchers",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-watchers"}
    labels:
      alert_group: gjallarhorn-house-watchers
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-house-watchers
  - alert: ConfigRejected
    expr: |-
      gjallarhorn:alert:value{alertname="ConfigRejected",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ConfigRejected",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Find the mistake: `promtool check config /etc/prometheus/prometheus.yml`, or `amtool check-config /etc/prometheus/alertmanager.yml`.'
      description: New rules and targets are not in use. After a restart, the program will not start at all.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ConfigRejected",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ConfigRejected",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ConfigRejected",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ConfigRejected/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-watchers"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.job }}, rejected configuration alert cleared'
      runbook_url: /runbooks/ConfigRejected
      summary: '{{ stripPort $labels.instance }}: {{ $labels.job }} rejected its new configuration, the old one is in use. Read its log'
  - alert: ScrapeFailing
    expr: |-
      gjallarhorn:alert:value{alertname="ScrapeFailing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ScrapeFailing",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: The targets page of Prometheus (`/targets`) has the error. Start the exporter, or remove the target from `prometheus.yml`.
      description: Prometheus has had no metrics from this target for 15 min.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ScrapeFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ScrapeFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ScrapeFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ScrapeFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-watchers"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.job }}, failing scrape alert cleared'
      runbook_url: /runbooks/ScrapeFailing
      summary: '{{ stripPort $labels.instance }}: {{ $labels.job }} does not respond to Prometheus, its alerts cannot fire. Is it running?'
