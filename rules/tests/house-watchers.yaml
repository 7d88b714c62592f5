# The configuration and the targets of Prometheus. `promtool test rules rules/tests/*.yaml`
rule_files: [../house/watchers.yaml]
evaluation_interval: 1m

tests:
  - name: a configuration with a mistake
    interval: 1m
    input_series:
      - {series: 'prometheus_config_last_reload_successful{job="prometheus",instance="pi-1:9090"}', values: 1x5 0x90}
      - {series: 'alertmanager_config_last_reload_successful{job="alertmanager",instance="pi-1:9093"}', values: 1x5 0x90}
      # Repaired after five minutes.
      - {series: 'prometheus_config_last_reload_successful{job="prometheus",instance="pi-3:9090"}', values: 1x5 0x5 1x90}
    alert_rule_test:
      - {alertname: ConfigRejected, eval_time: 15m, exp_alerts: []}
      - alertname: ConfigRejected
        eval_time: 22m
        exp_alerts:
          - exp_labels: {instance: "pi-1:9090", job: prometheus, severity: warning}
            exp_annotations:
              evidence: "fault 1320 1320 ConfigRejected/warning/prometheus/pi-1:9090\ninterval 60"
              summary: "pi-1: prometheus rejected its new configuration, the old one is in use. Read its log"
              <<: &config_rejected
                over: "pi-1: prometheus, rejected configuration alert cleared"
                action: >-
                  Find the mistake: `promtool check config /etc/prometheus/prometheus.yml`, or `amtool
                  check-config /etc/prometheus/alertmanager.yml`.
                description: "New rules and targets are not in use. After a restart, the program will not start at all."
                condition: 'min by (job, instance) (prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful) == 0'
                runbook_url: "/runbooks/ConfigRejected"
          - exp_labels: {instance: "pi-1:9093", job: alertmanager, severity: warning}
            exp_annotations:
              evidence: "fault 1320 1320 ConfigRejected/warning/alertmanager/pi-1:9093\ninterval 60"
              summary: "pi-1: alertmanager rejected its new configuration, the old one is in use. Read its log"
              <<: &config_rejected_2
                over: "pi-1: alertmanager, rejected configuration alert cleared"
                action: >-
                  Find the mistake: `promtool check config /etc/prometheus/prometheus.yml`, or `amtool
                  check-config /etc/prometheus/alertmanager.yml`.
                description: "New rules and targets are not in use. After a restart, the program will not start at all."
                condition: 'min by (job, instance) (prometheus_config_last_reload_successful or alertmanager_config_last_reload_successful) == 0'
                runbook_url: "/runbooks/ConfigRejected"

  - name: an exporter does not respond
    interval: 1m
    input_series:
      - {series: 'up{job="smartctl",instance="odin:9633"}', values: 1x5 0x90}
      # They have alerts of their own, or do not exist in MicroK8s.
      - {series: 'up{job="gjallarhorn-exporter",instance="odin"}', values: 0x90}
      - {series: 'up{job="kube-scheduler",instance="10.0.0.2:10259"}', values: 0x90}
      # The kubelet of a node that is down.
      - {series: 'up{job="kubelet",instance="10.0.0.1:10250"}', values: 1x90}
      - {series: 'up{job="kubelet",instance="10.0.0.2:10250"}', values: 1x5 0x90}
      # A reboot.
      - {series: 'up{job="node",instance="odin"}', values: 1x5 0x5 1x90}
    alert_rule_test:
      - {alertname: ScrapeFailing, eval_time: 19m, exp_alerts: []}
      - alertname: ScrapeFailing
        eval_time: 22m
        exp_alerts:
          - exp_labels: {instance: "odin:9633", job: smartctl, severity: warning}
            exp_annotations:
              evidence: "fault 1320 1320 ScrapeFailing/warning/smartctl/odin:9633\ninterval 60"
              summary: "odin: smartctl does not respond to Prometheus, its alerts cannot fire. Is it running?"
              <<: &scrape_failing
                over: "odin: smartctl, failing scrape alert cleared"
                action: >-
                  The targets page of Prometheus (`/targets`) has the error. Start the program. If it is gone for good,
                  remove its target: with `setup --remove`, or from `prometheus.yml`.
                description: "Prometheus has had no metrics from this target for 15 min."
                condition: 'max by (job, instance) (up{job!~".*gjallarhorn-.*|kube-(controller-manager|scheduler|proxy|etcd)"}) == 0 unless on (job) up{job=~"kubelet|apiserver"} == 1'
                runbook_url: "/runbooks/ScrapeFailing"
