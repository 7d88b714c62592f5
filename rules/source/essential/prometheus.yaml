# Prometheus and Alertmanager themselves, if Prometheus scrapes them.
groups:
  - name: gjallarhorn-prometheus
    rules:
      - alert: PrometheusNotStoring
        # If its disk is full, Prometheus drops every sample, also those about itself and those of recording rules. Rules are still
        # evaluated, but find nothing. It also drops every sample while the clock is behind its data. That cause has a label, and so a
        # wait of its own: otherwise `for` would pass at the moment when the clock is set forward. The range reaches from
        # a minute after the evaluation, so that it misses a scrape that has just ended, to 100 years later, for a clock in 1970.
        settings: {fixed: it reports that no other alert can work}
        for: 5m
        expr: |-
          label_replace(absent(up) and on () last_over_time(up[100y] offset -100y1m), "cause", "clock", "", "")
          or on () absent(up)
        remembered: false
        tile: Prometheus has trouble storing data
        labels:
          severity: critical
        annotations:
          summary: >-
            prometheus: stores no data, so no other alert can fire.
            {{ if $labels.cause }}Its clock is behind its data, run timedatectl{{ else }}Check whether its disk is full{{ end }}
          over: "prometheus: missing data alert cleared"
          action: >-
            On the host of Prometheus:
            {{ if $labels.cause }}`timedatectl`. Correct the time.{{ else }}`df -h`. Free some space, or read `sudo dmesg`.{{ end }}
          description: >-
            Prometheus has no sample of the last five minutes. Nothing is monitored.
          runbook_url: /runbooks/PrometheusNotStoring

      - alert: PrometheusNotStoring
        # It compacts its data every two hours. This fails first when the disk gets full.
        for: 15m
        expr: |-
          max by (job, instance) (increase(prometheus_tsdb_compactions_failed_total[3h]) and prometheus_tsdb_compactions_failed_total) > 0
        condition: increase(prometheus_tsdb_compactions_failed_total[3h]) > 0
        identity: [job, instance]
        healthy: |-
          prometheus_tsdb_compactions_failed_total
          and on (job, instance) prometheus_tsdb_compactions_failed_total offset 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: Prometheus cannot compact its data, it stops storing next. Check its disk with df -h
          over: >-
            {{ stripPort $labels.instance }}: Prometheus storage alert cleared
          action: >-
            Check the disk: `df -h`. The reason is in the log: `sudo journalctl -u prometheus -n 100`.
          description: >-
            Alerts still fire. When its disk is full, Prometheus stores nothing more, and no alert can fire.
          runbook_url: /runbooks/PrometheusNotStoring

      - alert: AlertmanagerNotSending
        # Counted when Alertmanager gives up one attempt with its retries. The heartbeat is one every minute. A receiver that restarts
        # fails once or twice.
        for: 15m
        expr: |-
          sum by (job, instance, integration) (
            increase(alertmanager_notifications_failed_total[10m]) and alertmanager_notifications_failed_total
          ) > 0
        condition: increase(alertmanager_notifications_failed_total[10m]) > 0
        identity: [job, instance, integration]
        healthy: |-
          alertmanager_notifications_failed_total
          and on (job, instance, integration) alertmanager_notifications_failed_total offset 8m
        removed: |-
          on (job, instance) alertmanager_notifications_failed_total
          unless on (job, instance, integration) alertmanager_notifications_failed_total
        tile: Alertmanager cannot send
        router:
          kinds: [about_delivery, about_partner, about_journal, slow_to_end]
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: Alertmanager cannot send by {{ $labels.integration }}, alerts may not reach you. Read its log
          over: >-
            {{ stripPort $labels.instance }}: Alertmanager {{ $labels.integration }}, failed messages alert cleared
          action: >-
            Read the reason: `sudo journalctl -u prometheus-alertmanager -n 50`. If it is the router, compare both tokens:
            `sudo gjallarhorn-router check`.
          description: >-
            Alertmanager has failed to deliver by {{ $labels.integration }} for ${for}. It keeps trying.
          runbook_url: /runbooks/AlertmanagerNotSending
