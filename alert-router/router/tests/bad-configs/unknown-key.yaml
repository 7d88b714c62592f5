listn: ["127.0.0.1:1"]
#> unknown-key.yaml:1: unknown key `listn`; did you mean `listen`? (known here: `listen`, `external_url`, `prometheus`, `alertmanagers`, `state_dir`, `endpoint`, `intake`, `senders`, `discord`, `mail`, `ntfy`, `preview`, `routes`, `inhibit_rules`, `timing`, `keep`, `retention`, `heartbeat`, `old_metric_labels`)
