# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-house-certificates
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-certificates"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-house-certificates
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (exported_namespace, namespace, name) (time() - certmanager_certificate_renewal_timestamp_seconds) > 86400,
        "alert_id", "/", "exported_namespace", "namespace", "name"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="CertificateNotRenewed",severity="warning"}
        and on (exported_namespace, namespace, name) (
          certmanager_certificate_renewal_timestamp_seconds
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="CertificateNotRenewed",severity="warning"}
        and on () certmanager_certificate_renewal_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-certificates
      alertname: CertificateNotRenewed
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-certificates"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-certificates"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-house-certificates
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-certificates"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-certificates"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-certificates"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-house-certificates
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-certificates"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-certificates"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-certificates
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-certificates"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-certificates",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-certificates",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-certificates"}
    labels:
      alert_group: gjallarhorn-house-certificates
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-house-certificates
  - alert: CertificateNotRenewed
    expr: |-
      gjallarhorn:alert:value{alertname="CertificateNotRenewed",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="CertificateNotRenewed",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the reason: `kubectl get challenges -A`, then `kubectl -n {{ or $labels.exported_namespace $labels.namespace }} describe certificate {{ $labels.name }}`.'
      description: cert-manager tries again and again, and fails. Most often the DNS entry or the token of the DNS provider has changed.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="CertificateNotRenewed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="CertificateNotRenewed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="CertificateNotRenewed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} CertificateNotRenewed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-certificates"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: certificate alert cleared'
      runbook_url: /runbooks/CertificateNotRenewed
      summary: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: certificate {{- with query (printf `(max(certmanager_certificate_expiration_timestamp_seconds{name=%q,namespace=%q,exported_namespace=%q} > 0) - time()) / 86400` $labels.name $labels.namespace $labels.exported_namespace) }} {{- if lt (first .).Value 0.0 }} expired, browsers refuse it {{- else }} is not renewed, expires in {{ printf "%.0f" (first .).Value }} days{{ end }} {{- else }} was not issued, browsers refuse the website{{ end -}} . Run kubectl get challenges -A'
