# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-prometheus
  rules:

  # PrometheusNotStoring, from rules/source/essential/prometheus.yaml
  - alert: PrometheusNotStoring
    expr: |-
      label_replace(absent(up) and on () last_over_time(up[100y] offset -100y1m), "cause", "clock", "", "")
      or on () absent(up)
    for: 5m
    labels:
      severity: critical
    annotations:
      action: 'On the host of Prometheus: {{ if $labels.cause }}`timedatectl`. Correct the time.{{ else }}`df -h`. Free some space, or read `sudo dmesg`.{{ end }}'
      description: Prometheus has no sample of the last five minutes. Nothing is monitored.
      over: 'prometheus: missing data alert cleared'
      runbook_url: /runbooks/PrometheusNotStoring
      summary: 'prometheus: stores no data, so no other alert can fire. {{ if $labels.cause }}Its clock is behind its data, run timedatectl{{ else }}Check whether its disk is full{{ end }}'

  # PrometheusNotStoring, from rules/source/essential/prometheus.yaml
  - alert: PrometheusNotStoring
    expr: max by (job, instance) (increase(prometheus_tsdb_compactions_failed_total[3h]) and prometheus_tsdb_compactions_failed_total) > 0
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Check the disk: `df -h`. The reason is in the log: `sudo journalctl -u prometheus -n 100`.'
      description: Alerts still fire. When its disk is full, Prometheus stores nothing more, and no alert can fire.
      over: '{{ stripPort $labels.instance }}: Prometheus storage alert cleared'
      runbook_url: /runbooks/PrometheusNotStoring
      summary: '{{ stripPort $labels.instance }}: Prometheus cannot compact its data, it stops storing next. Check its disk with df -h'

  # AlertmanagerNotSending, from rules/source/essential/prometheus.yaml
  - alert: AlertmanagerNotSending
    expr: |-
      sum by (job, instance, integration) (
        increase(alertmanager_notifications_failed_total[10m]) and alertmanager_notifications_failed_total
      ) > 0
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Read the reason: `sudo journalctl -u prometheus-alertmanager -n 50`. If it is the router, compare both tokens: `sudo gjallarhorn-router check`.'
      description: Alertmanager has failed to deliver by {{ $labels.integration }} for 15 min. It keeps trying.
      over: '{{ stripPort $labels.instance }}: Alertmanager {{ $labels.integration }}, failed messages alert cleared'
      runbook_url: /runbooks/AlertmanagerNotSending
      summary: '{{ stripPort $labels.instance }}: Alertmanager cannot send by {{ $labels.integration }}, alerts may not reach you. Read its log'
