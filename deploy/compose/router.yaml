# Write the address at which your phone reaches this machine. The buttons in a message lead there.
external_url: http://pi-1.lan:19193

listen: [":19193"]
login: true
prometheus: http://prometheus:9090
alertmanagers: [http://alertmanager:9093]
senders: {alertmanager: {expect_rules: true}}
timing: {watchdog_after: 5m}
endpoint:
  bearer_token_files: [/run/secrets/token]
discord:
  phone:
    webhook_url_file: /run/secrets/discord-url
