listn: ["127.0.0.1:1"]
#> unknown-key.yaml:1: unknown key `listn`; did you mean `listen`? (known here: `listen`, `external_url`, `login`, `prometheus`, `prometheus_access`, `alertmanagers`, `alertmanager_access`, `state_dir`, `endpoint`, `senders`, {kinds}, `routes`, `inhibit_rules`, `timing`, `retention`, `heartbeat`, `partner`, `reactions`, `discord_commands`, `weekly_report`)
