# Receiver and route for Gjallarhorn's rules. Works with Alertmanager 0.25 and newer. docs/alertmanager.md explains each line. Three lines
# are yours to change: the address of the router, the file with its token, and the mail server at the end.
route:
  receiver: gjallarhorn
  group_by: [alertname, instance, cluster]
  group_wait: 1s
  group_interval: 1m
  repeat_interval: 4h
  routes:
    # The heartbeat: as often as Alertmanager can, so that the router notices within minutes when it stops.
    - matchers: [alertname="Watchdog"]
      repeat_interval: 1m
    # The router cannot report its own failure, nor that Alertmanager cannot reach it, but may still report its other problems: these
    # alerts go both ways. Without a mail server, leave out the rest of this file, except the receiver `gjallarhorn`.
    - matchers: [alertname=~"Router.*|AlertmanagerNotSending"]
      receiver: mail-without-router
      continue: true
    - matchers: [alertname=~"Router.*|AlertmanagerNotSending"]

receivers:
  - name: gjallarhorn
    webhook_configs:
      - url: http://127.0.0.1:19193/v1/alertmanager
        http_config:
          authorization:
            credentials_file: /etc/alertmanager/gjallarhorn-token
  - name: mail-without-router
    email_configs:
      - to: root@localhost
        send_resolved: true
        headers:
          Subject: '{{ if eq .Status "resolved" }}OVER: {{ end }}{{ (index .Alerts 0).Annotations.summary }}'

global:
  smtp_smarthost: localhost:25
  smtp_hello: localhost # Other servers refuse this greeting. They need a name with a domain.
  smtp_from: alertmanager@localhost
  smtp_require_tls: false
