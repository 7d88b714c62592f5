# gjallarhorn-router: an example that sets everything. What you leave out has the default listed at the end.
# Secrets are in files of their own (or ${CREDENTIALS_DIRECTORY}/NAME under systemd, or env:NAME) and are read again
# when they change.

listen: ["127.0.0.1:19193"]

# The URL at which your phone reaches the router. Messages then have links to end the reminders and to silence an alert, and the
# button Runbook.
external_url: http://pi.lan:19193

# Only a browser that has logged in (`gjallarhorn-router login`) can start a maintenance or close an alert, and a reload needs the token.
# With `false`, everybody who reaches the router may do that.
login: true

# Prometheus: the page /wall then shows pools, hosts and backups, too.
prometheus: http://127.0.0.1:9090
# Only if it asks for a password or a token, or has a certificate of your own authority.
prometheus_access:
  basic_auth:
    username: gjallarhorn
    password_file: /etc/gjallarhorn/prometheus-password
  extra_root_file: /etc/gjallarhorn/ca.pem

# Every Alertmanager that sends here. The router compares its alerts with theirs, and corrects what a restart has lost.
alertmanagers: ["http://127.0.0.1:9093"]
# The same keys as in prometheus_access.
alertmanager_access:
  bearer_token_file: /etc/gjallarhorn/alertmanager-token

# Keep the journal on another disk, better on another machine, than the pool that is monitored.
state_dir: /var/lib/gjallarhorn-router

endpoint:
  # Several tokens, so that one can be rotated.
  bearer_token_files: [/etc/gjallarhorn/token]
  basic_auth:
    username: alertmanager
    password_file: /etc/gjallarhorn/webhook-password
  max_body: 16MiB

# Senders that must send a webhook now and then: /v1/alertmanager/NAME. Without a name the sender is called `alertmanager`.
senders:
  alertmanager:
    silent_after: 10m

discord:
  phone:
    webhook_url_file: /etc/gjallarhorn/discord-webhook
    mentions:
      critical:
        roles: ["123456789012345678"]
      warning:
        users: []
    # thread_id: 123456789012345678

# 👀 on a Discord message means "I'm on it", and 🔕 mutes it until it is fixed. Whoever can react can then mute alerts.
reactions: true

# /house, /alert, /maintenance and /explain in Discord, with an application of your own.
discord_commands:
  token_file: /etc/gjallarhorn/discord-token
  # Who gets an answer. Without this key, only the owner of the application does.
  users: ["123456789012345678"]

# These Discord and mail targets get a silent report every Sunday.
weekly_report: [phone]

mail:
  server:
    host: mail.example.org
    port: 587
    tls: starttls # or `tls` (the default on port 465), or `none` (this machine, or a relay without a login)
    username: alerts@example.org
    password_file: /etc/gjallarhorn/mail-password
    hello: router.example.org
    deadline: 60s
  from: "Gjallarhorn <alerts@example.org>"
  to:
    me: me@example.org

ntfy:
  tablet:
    topic_url_file: /etc/gjallarhorn/ntfy-topic # https://ntfy.sh/TOPIC
    token_file: /etc/gjallarhorn/ntfy-token # only if the topic is protected

slack:
  team:
    bot_token_file: /etc/gjallarhorn/slack-token # or, without `channel`: webhook_url_file
    channel: "#alerts"
    mentions:
      critical: [channel]
      warning: [U0123456789]

telegram:
  family:
    bot_token_file: /etc/gjallarhorn/telegram-token
    chat_id: "-1001234567890"
    # thread_id: 7

preview: true

# As in Alertmanager: the first child that matches takes the alert, and further ones if it says `continue`.
routes:
  targets: [phone]
  # If Discord accepts no message for five minutes, a mail is sent.
  fallback: {after: 5m, targets: [me]}
  routes:
    - match: ['severity="critical"']
      targets: [phone, me]
      reminder: 1h
    - match: ['node=~"pi-.*"', 'severity!="critical"']
      targets: [phone]
      continue: true
    - match: {alertname: CPUThrottlingHigh}
      drop: true

# Which alerts explain which others, as in Alertmanager. This replaces the rules for Gjallarhorn's own alerts, which are in
# rules/inhibitions.yaml and are used without this key. `inhibit_rules: []` turns them off.
inhibit_rules:
  - source_matchers: [alertname="NodeDown"]
    target_matchers: [alertname=~"Kube.*"]
    equal: [node]

timing:
  quiet_hours: 22:00-07:00      # off: warnings are sent at night, too
  reminder:
    critical: 4h
    warning: 1d
  watchdog_after: 10m

retention:
  ledger: 90d

# A request to a monitoring service while everything works; the service alerts you when the requests stop.
heartbeat:
  url_file: /etc/gjallarhorn/heartbeat-url
  every: 1m
  allow_http: false # true: http:// also to the internet; in the local network it is always allowed
  extra_root_file: /etc/gjallarhorn/ca.pem

# A second router on another machine: docs/two-routers.md
partner:
  url: http://pi-2:19193
  role: witness # of this router; or primary, or standby
  name: pi-2 # in messages; by default the host of the URL
  down_after: 30s
  access: {extra_root_file: /etc/gjallarhorn/ca.pem} # without a token or password here, that of `endpoint` is sent

# The defaults:
# listen: ["127.0.0.1:19193"]
# state_dir: /var/lib/gjallarhorn-router
# endpoint:
#   bearer_token_files: []
#   max_body: 16MiB
# senders: {}
# discord: {}
# reactions: false
# weekly_report: []
# ntfy: {}
# slack: {}
# telegram: {}
# preview: true
# routes: {}
# timing:
#   quiet_hours: 22:00-07:00
#   reminder:
#     critical: 4h
#     warning: 1d
#   late_after: 2m
#   settle: 90s
#   info_every: 1h
#   storm: 10
#   give_up_after: 1d
#   forget_after: 5d
# retention:
#   ledger: 90d
#   webhooks: 14d
#   size: 512MiB
