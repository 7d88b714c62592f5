# Configuration of Prometheus for `make run`. scripts/run/chain.sh replaces the names between @ signs.
global:
  scrape_interval: @INTERVAL@
  scrape_timeout: @INTERVAL@
  evaluation_interval: @INTERVAL@

rule_files:
  - @STATE@/rules/*.yaml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ['@HERE@:19093']

# Alerts show the label `instance`, so it is set to the name of the machine instead of the address.
scrape_configs:
  - job_name: gjallarhorn-exporter
    file_sd_configs:
      - files: ['@STATE@/exporters.yml']
  - job_name: gjallarhorn-router
    static_configs:
      - targets: ['@HERE@:19193']
        labels: { instance: '@HOST@' }
  - job_name: prometheus
    static_configs:
      - targets: ['@HERE@:19090']
        labels: { instance: '@HOST@' }
  - job_name: alertmanager
    static_configs:
      - targets: ['@HERE@:19093']
        labels: { instance: '@HOST@' }
