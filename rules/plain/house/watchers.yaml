# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house-watchers
  rules:

  # ConfigRejected, from rules/source/house/watchers.yaml
  - alert: ConfigRejected
    expr: min by (job, instance) (prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful) == 0
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'Find the mistake: `promtool check config /etc/prometheus/prometheus.yml`, or `amtool check-config /etc/prometheus/alertmanager.yml`.'
      description: New rules and targets are not in use. After a restart, the program will not start at all.
      over: '{{ stripPort $labels.instance }}: {{ $labels.job }}, rejected configuration alert cleared'
      runbook_url: /runbooks/ConfigRejected
      summary: '{{ stripPort $labels.instance }}: {{ $labels.job }} rejected its new configuration, the old one is in use. Read its log'

  # ScrapeFailing, from rules/source/house/watchers.yaml
  - alert: ScrapeFailing
    expr: |-
      max by (job, instance) (up{job!~".*gjallarhorn-.*|kube-(controller-manager|scheduler|proxy|etcd)"}) == 0
      unless on (job) up{job=~"kubelet|apiserver"} == 1
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'The targets page of Prometheus (`/targets`) has the error. Start the program. If it is gone for good, remove its target: with `setup --remove`, or from `prometheus.yml`.'
      description: Prometheus has had no metrics from this target for 15 min.
      over: '{{ stripPort $labels.instance }}: {{ $labels.job }}, failing scrape alert cleared'
      runbook_url: /runbooks/ScrapeFailing
      summary: '{{ stripPort $labels.instance }}: {{ $labels.job }} does not respond to Prometheus, its alerts cannot fire. Is it running?'
