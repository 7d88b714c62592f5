# docs/alertmanager.md explains each line.
route:
  receiver: gjallarhorn
  group_by: [alertname, instance, cluster]
  group_wait: 10s
  group_interval: 1m
  repeat_interval: 4h
  routes:
    - matchers: [alertname="Watchdog"]
      repeat_interval: 1m
receivers:
  - name: gjallarhorn
    webhook_configs:
      - url: http://router:19193/v1/alertmanager
        http_config: {authorization: {credentials_file: /run/secrets/token}}
