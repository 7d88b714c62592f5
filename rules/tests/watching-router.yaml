# The router and its targets. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/watching.yaml]
evaluation_interval: 15s

tests:
  - name: a router that does not answer for five minutes is critical
    interval: 15s
    input_series:
      - series: up{job="gjallarhorn-router",instance="pi-2"}
        values: 1x3 0x24 1x10
      - series: up{job="gjallarhorn-exporter",instance="pi-2"}
        values: 0x40
    alert_rule_test:
      - {alertname: RouterDown, eval_time: 5m45s, exp_alerts: []}
      - alertname: RouterDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-router, instance: pi-2}
            exp_annotations:
              evidence: "fault 360 360 RouterDown/critical/gjallarhorn-router/pi-2\ninterval 15"
              summary: "pi-2: Prometheus cannot reach the alert router, alerts may be missing. Check that it runs"
              over: "pi-2: router down alert cleared"
              action: "On pi-2: `systemctl status gjallarhorn-router`, then `sudo journalctl -u gjallarhorn-router -n 50`."
              description: &unheard >-
                While the router is down or no target takes its messages, nobody is notified. If the router itself has sent this, correct
                its scrape job.
              condition: &down 'up{job=~".*gjallarhorn-router.*"} == 0 or gjallarhorn_router_delivery_up == 0'
              runbook_url: /runbooks/RouterDown
      - {alertname: RouterDown, eval_time: 8m, exp_alerts: []}

  - name: so is one whose messages no target takes
    interval: 15s
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-2"}', values: 1x40}
      - {series: 'gjallarhorn_router_delivery_up{job="gjallarhorn-router",instance="pi-2"}', values: 1x3 0x24 1x10}
    alert_rule_test:
      - {alertname: RouterDown, eval_time: 5m45s, exp_alerts: []}
      - alertname: RouterDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-router, instance: pi-2}
            exp_annotations:
              evidence: "fault 360 360 RouterDown/critical/gjallarhorn-router/pi-2\ninterval 15"
              summary: "pi-2: no target takes the alert router's messages, alerts are missing. Read its log"
              over: "pi-2: router down alert cleared"
              action: "On pi-2: `systemctl status gjallarhorn-router`, then `sudo journalctl -u gjallarhorn-router -n 50`."
              description: *unheard
              condition: *down
              runbook_url: /runbooks/RouterDown
      - {alertname: RouterDown, eval_time: 8m, exp_alerts: []}

  - name: a pair is down only when neither router delivers
    interval: 15s
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x80}
      - {series: 'up{job="gjallarhorn-router",instance="pi-2"}', values: 1x80}
      - {series: 'gjallarhorn_router_partner_up{job="gjallarhorn-router",instance="pi-1"}', values: 1x80}
      - {series: 'gjallarhorn_router_partner_up{job="gjallarhorn-router",instance="pi-2"}', values: 1x80}
      - {series: 'gjallarhorn_router_delivery_up{job="gjallarhorn-router",instance="pi-1"}', values: 0x80}
      - {series: 'gjallarhorn_router_delivery_up{job="gjallarhorn-router",instance="pi-2"}', values: 1x40 0x40}
    promql_expr_test:
      - {expr: &count 'count(ALERTS{alertname=~"Router.*",alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - {expr: *count, eval_time: 16m, exp_samples: [{value: 2}]}

  - name: without internet, neither the targets nor the heartbeat are blamed
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-2"}', values: 1x80}
      - {series: 'gjallarhorn_router_delivery_up{job="gjallarhorn-router",instance="pi-2"}', values: 1x9 0x70}
      - {series: 'gjallarhorn_router_heartbeat_up{job="gjallarhorn-router",instance="pi-2"}', values: 0x80}
      - {series: 'ALERTS{alertname="InternetDown",alertstate="firing"}', values: _x5 1x75}
    promql_expr_test:
      - {expr: *count, eval_time: 75m, exp_samples: []}

  - name: a heartbeat that fails for an hour is a warning
    interval: 1m
    input_series:
      - {series: 'gjallarhorn_router_heartbeat_up{job="gjallarhorn-router",instance="pi-2"}', values: 0x64 1x5}
    alert_rule_test:
      - {alertname: RouterHeartbeatFailing, eval_time: 59m, exp_alerts: []}
      - alertname: RouterHeartbeatFailing
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-router, instance: pi-2}
            exp_annotations:
              evidence: "fault 3600 3600 RouterHeartbeatFailing/warning/gjallarhorn-router/pi-2\ninterval 15"
              summary: "pi-2: the alert router's heartbeat does not arrive. Check its URL"
              over: "pi-2: heartbeat alert cleared"
              action: "See the reason: `sudo gjallarhorn-router check`."
              description: "The service outside your house may not tell you when the router or the power fails."
              condition: gjallarhorn_router_heartbeat_up == 0
              runbook_url: /runbooks/RouterHeartbeatFailing
      - {alertname: RouterHeartbeatFailing, eval_time: 66m, exp_alerts: []}

  - name: a router that is not scraped is a warning, its alerts still arrive
    interval: 15s
    input_series:
      - series: up{job="node",instance="odin"}
        values: 1x40
    alert_rule_test:
      - {alertname: RouterDown, eval_time: 4m45s, exp_alerts: []}
      - alertname: RouterDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              evidence: "fault 300 300 RouterDown/warning/\ninterval 15"
              summary: "prometheus: no gjallarhorn-router is scraped, nobody sees it fail. Check prometheus.yml"
              over: "prometheus: missing router job alert cleared"
              action: "Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-router`."
              description: "Alerts may still be delivered, but Prometheus does not monitor the router that delivers them."
              condition: 'absent(up{job=~".*gjallarhorn-router.*"})'
              runbook_url: /runbooks/RouterDown

  - name: a message that waits for more than two minutes, a minute long; at exactly two minutes nothing is told
    interval: 15s
    input_series:
      - series: gjallarhorn_router_oldest_undelivered_seconds{job="gjallarhorn-router",instance="pi-2",target="discord"}
        values: 0x3 15+15x20 0x10
      - series: gjallarhorn_router_oldest_undelivered_seconds{job="gjallarhorn-router",instance="pi-2",target="mail"}
        values: 120x40
    alert_rule_test:
      - {alertname: RouterOldestUndelivered, eval_time: 3m45s, exp_alerts: []}
      - alertname: RouterOldestUndelivered
        eval_time: 4m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-router, instance: pi-2, target: discord}
            exp_annotations:
              evidence: "fault 240 240 RouterOldestUndelivered/warning/gjallarhorn-router/pi-2/discord\ninterval 15"
              summary: "pi-2: a message to discord has been waiting for 3m 15s. Run sudo gjallarhorn-router explain"
              over: "pi-2: discord, late messages alert cleared"
              action: "See the reason: `sudo gjallarhorn-router explain`, or `sudo journalctl -u gjallarhorn-router -n 50`."
              description: >-
                The router cannot deliver to discord at the moment. It keeps retrying and marks the message as late.
              condition: 'max by (job, instance, target) (gjallarhorn_router_oldest_undelivered_seconds) > 120'
              runbook_url: /runbooks/RouterOldestUndelivered
      - {alertname: RouterOldestUndelivered, eval_time: 7m, exp_alerts: []}

  - name: a target that was stopped
    interval: 15s
    input_series:
      - series: gjallarhorn_router_target_up{job="gjallarhorn-router",instance="pi-2",target="discord"}
        values: 1x3 0x40
      - series: gjallarhorn_router_target_up{job="gjallarhorn-router",instance="pi-2",target="mail"}
        values: 1x44
    alert_rule_test:
      - {alertname: RouterTargetDown, eval_time: 1m45s, exp_alerts: []}
      - alertname: RouterTargetDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-router, instance: pi-2, target: discord}
            exp_annotations:
              evidence: "fault 120 120 RouterTargetDown/warning/gjallarhorn-router/pi-2/discord\ninterval 15"
              summary: "pi-2: discord rejects all messages. Check its webhook address or password"
              over: "pi-2: discord, rejected messages alert cleared"
              action: >-
                See the reason: `sudo journalctl -u gjallarhorn-router -n 50`. Fix the address or password, then test it:
                `sudo gjallarhorn-router send-test`.
              description: >-
                discord rejects messages: the webhook was deleted, the password is wrong, or the account is blocked. Its alerts wait
                until this is fixed.
              condition: 'min by (job, instance, target) (gjallarhorn_router_target_up) == 0'
              runbook_url: /runbooks/RouterTargetDown

  - name: a journal that cannot be written for a minute
    interval: 15s
    input_series:
      - series: gjallarhorn_router_journal_up{job="gjallarhorn-router",instance="pi-2"}
        values: 1x3 0x20 1x5
    alert_rule_test:
      - {alertname: RouterJournalDown, eval_time: 1m45s, exp_alerts: []}
      - alertname: RouterJournalDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-router, instance: pi-2}
            exp_annotations:
              evidence: "fault 120 120 RouterJournalDown/warning/gjallarhorn-router/pi-2\ninterval 15"
              summary: "pi-2: alert router cannot write to disk, a restart would lose alerts. Check df -h and dmesg"
              over: "pi-2: router journal alert cleared"
              action: >-
                Check whether the disk is full or read-only: `df -h /var/lib/gjallarhorn-router`, `sudo dmesg -T | tail -50`.
              description: >-
                Alerts are still delivered from memory, and Alertmanager is asked to send them again. Do not restart the
                router until the disk works.
              condition: 'min by (job, instance) (gjallarhorn_router_journal_up) == 0'
              runbook_url: /runbooks/RouterJournalDown
      - {alertname: RouterJournalDown, eval_time: 6m30s, exp_alerts: []}

  - name: what was given up is told at once, for an hour; a restart counts anew and tells nothing
    interval: 15s
    input_series:
      - series: gjallarhorn_router_dead_letters_total{job="gjallarhorn-router",instance="pi-2"}
        values: 0x3 1x3 2x300
      - series: gjallarhorn_router_dead_letters_total{job="gjallarhorn-router",instance="pi-3"}
        values: 5x3 0x300
    alert_rule_test:
      - {alertname: RouterDeadLetters, eval_time: 45s, exp_alerts: []}
      - alertname: RouterDeadLetters
        eval_time: 1m
        exp_alerts:
          - exp_labels: &router {severity: warning, job: gjallarhorn-router, instance: pi-2}
            exp_annotations:
              evidence: "fault 60 60 RouterDeadLetters/warning/gjallarhorn-router/pi-2\ninterval 15"
              summary: "pi-2: 1 message could not be delivered, the router gave up. Run sudo gjallarhorn-router explain"
              <<: &dead
                over: "pi-2: undelivered messages alert cleared"
                action: "Read the messages and the reason: `sudo gjallarhorn-router explain`."
                description: >-
                  The target rejected the message for good, or could not be reached for a whole day. Other targets may have got it.
                condition: 'max by (job, instance) (gjallarhorn_router_dead_letters_total > min_over_time(gjallarhorn_router_dead_letters_total[1h]))'
                runbook_url: /runbooks/RouterDeadLetters
      - alertname: RouterDeadLetters
        eval_time: 2m30s
        exp_alerts:
          - exp_labels: *router
            exp_annotations: {evidence: "fault 150 150 RouterDeadLetters/warning/gjallarhorn-router/pi-2\ninterval 15", summary: "pi-2: 2 messages could not be delivered, the router gave up. Run sudo gjallarhorn-router explain", <<: *dead}
      - {alertname: RouterDeadLetters, eval_time: 1h5m, exp_alerts: []}
