# docs/alertmanager.md explains each line.
route:
  receiver: gjallarhorn
  group_by: [alertname, instance, cluster]
  group_wait: 1s
  group_interval: 1m
  repeat_interval: 4h
  routes:
    - matchers: [alertname="Watchdog"]
      repeat_interval: 1m
    - matchers: [alertname="RouterDown"]
      receiver: without-router
receivers:
  - name: gjallarhorn
    webhook_configs:
      - url: http://router:19193/v1/alertmanager
        http_config: {authorization: {credentials_file: /run/secrets/token}}
  - name: without-router
    discord_configs:
      - webhook_url_file: /run/secrets/discord-url
        content: '{{ if eq .Status "firing" }}🔴 Alert router does not deliver, alerts may be missing{{ else }}⚪ Router down alert has ended{{ end }}'
        title: '{{ if eq .Status "firing" }}Look at its container{{ else }}See that it runs{{ end }}'
        message: '`docker compose logs --tail 50 router`'
