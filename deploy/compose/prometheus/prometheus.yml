global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - /var/lib/gjallarhorn-rules/*.yaml
alerting:
  alertmanagers:
    - static_configs: [{targets: ["alertmanager:9093"]}]
scrape_configs:
  - job_name: gjallarhorn-exporter
    file_sd_configs: [{files: [hosts.yml]}]
  # Messages about these three begin with "monitoring".
  - job_name: gjallarhorn-router
    static_configs: [{targets: ["router:19193"], labels: {instance: monitoring}}]
  - job_name: alertmanager
    static_configs: [{targets: ["alertmanager:9093"], labels: {instance: monitoring}}]
  - job_name: prometheus
    static_configs: [{targets: ["127.0.0.1:9090"], labels: {instance: monitoring}}]
