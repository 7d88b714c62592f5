# Prometheus without data, and Alertmanager that cannot send. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/prometheus.yaml]
evaluation_interval: 1m

tests:
  - name: Prometheus stores nothing from the tenth minute on
    interval: 1m
    input_series:
      - {series: 'up{job="node",instance="odin"}', values: 1x10 _x50}
    alert_rule_test:
      - {alertname: PrometheusNotStoring, eval_time: 18m, exp_alerts: []}
      - alertname: PrometheusNotStoring
        eval_time: 21m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "prometheus: stores no data, so no other alert can fire. Check whether its disk is full"
              <<: &prometheus_not_storing
                over: "prometheus: missing data alert cleared"
                action: "On the host of Prometheus: `df -h`. Free some space, or read `sudo dmesg`."
                description: >-
                  Prometheus has no sample of the last five minutes. Nothing is
                  monitored.
                runbook_url: >-
                  /runbooks/PrometheusNotStoring

  - name: Prometheus fails to compact its data
    interval: 1m
    input_series:
      - {series: 'up{job="node",instance="odin"}', values: 1x300}
      - {series: 'prometheus_tsdb_compactions_failed_total{job="prometheus",instance="pi-1:9090"}', values: 0x20 1x280}
      - {series: 'prometheus_tsdb_compactions_failed_total{job="prometheus",instance="pi-3:9090"}', values: 4x300}
    alert_rule_test:
      - {alertname: PrometheusNotStoring, eval_time: 30m, exp_alerts: []}
      - alertname: PrometheusNotStoring
        eval_time: 40m
        exp_alerts:
          - exp_labels: {instance: "pi-1:9090", job: prometheus, severity: warning}
            exp_annotations:
              evidence: "fault 2400 2400 PrometheusNotStoring/warning/prometheus/pi-1:9090\ninterval 60"
              summary: "pi-1: Prometheus cannot compact its data, it stops storing next. Check its disk with df -h"
              <<: &prometheus_not_storing_2
                over: "pi-1: Prometheus storage alert cleared"
                action: "Check the disk: `df -h`. The reason is in the log: `sudo journalctl -u prometheus -n 100`."
                description: >-
                  Alerts still fire. When its disk is full, Prometheus stores nothing more, and no alert
                  can fire.
                condition: 'increase(prometheus_tsdb_compactions_failed_total[3h]) > 0'
                runbook_url: >-
                  /runbooks/PrometheusNotStoring
      - {alertname: PrometheusNotStoring, eval_time: 4h, exp_alerts: []}

  - name: a wrong token is reported, a restart of the receiver is not
    interval: 1m
    input_series:
      - {series: 'alertmanager_notifications_failed_total{job="alertmanager",instance="pi-1:9093",integration="webhook"}', values: 0x5 1+1x60}
      - {series: 'alertmanager_notifications_failed_total{job="alertmanager",instance="pi-1:9093",integration="email"}', values: 0x5 1 2x60}
    alert_rule_test:
      - {alertname: AlertmanagerNotSending, eval_time: 19m, exp_alerts: []}
      - alertname: AlertmanagerNotSending
        eval_time: 22m
        exp_alerts:
          - exp_labels: {instance: "pi-1:9093", integration: webhook, job: alertmanager, severity: warning}
            exp_annotations:
              evidence: "fault 1320 1320 AlertmanagerNotSending/warning/alertmanager/pi-1:9093/webhook\ninterval 60"
              summary: "pi-1: Alertmanager cannot send by webhook, alerts may not reach you. Read its log"
              <<: &alertmanager_not_sending
                over: "pi-1: Alertmanager webhook, failed messages alert cleared"
                action: >-
                  Read the reason: `sudo journalctl -u prometheus-alertmanager -n 50`. If it is the router,
                  compare both tokens: `sudo gjallarhorn-router check`.
                description: "Alertmanager has failed to deliver by webhook for 15 min. It keeps trying."
                condition: 'increase(alertmanager_notifications_failed_total[10m]) > 0'
                runbook_url: >-
                  /runbooks/AlertmanagerNotSending
