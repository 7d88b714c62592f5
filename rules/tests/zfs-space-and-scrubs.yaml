# Scrubs that do not run, pools that fill up. `promtool test rules rules/tests/*.yaml`
# The clock starts at 1970-01-01, so what happened before has a negative time: -35 days = -3024000.
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: told an hour after the 35th day; a day less is early; a twin elsewhere lends nothing
    interval: 1m
    input_series:
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: -3024000x180
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="recent"}
        values: -2937600x180
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="loki",pool="tank"}
        values: 0x180
      - series: zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="loki",pool="tank"}
        values: -9000000x180
      - series: zfs_pool_info{job="gjallarhorn-exporter",instance="loki",pool="tank",guid="1"}
        values: 1x180
    alert_rule_test:
      - {alertname: ZfsScrubOverdue, eval_time: 59m, exp_alerts: []}
      - alertname: ZfsScrubOverdue
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 3600 3600 ZfsScrubOverdue/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: pool tank not scrubbed for 35 days. Run sudo zpool scrub tank"
              over: "odin: pool tank, overdue scrub alert cleared"
              action: >-
                Start one: `sudo zpool scrub tank`. Then find out why none ran: `systemctl list-timers 'zfs-scrub*'` and `cat
                /etc/cron.d/zfsutils-linux`.
              description: "A scrub reads all data and repairs silent corruption while there is still a good copy."
              condition: 'time() - zfs_pool_last_scrub_completed_timestamp_seconds >= 35 * 86400'
              runbook_url: /runbooks/ZfsScrubOverdue

  - name: a scrub under way ends it, a paused one does not, a resilver is no scrub
    interval: 1m
    input_series:
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="running"}
        values: -4000000x180
      - series: zfs_scan_active{job="gjallarhorn-exporter",instance="odin",pool="running",function="scrub"}
        values: 0x90 1x90
      - series: zfs_scan_paused{job="gjallarhorn-exporter",instance="odin",pool="running",function="scrub"}
        values: 0x180
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="paused"}
        values: -4000000x180
      - series: zfs_scan_active{job="gjallarhorn-exporter",instance="odin",pool="paused",function="scrub"}
        values: 1x180
      - series: zfs_scan_paused{job="gjallarhorn-exporter",instance="odin",pool="paused",function="scrub"}
        values: 1x180
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="resilvering"}
        values: -4000000x180
      - series: zfs_scan_active{job="gjallarhorn-exporter",instance="odin",pool="resilvering",function="resilver"}
        values: 1x180
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="ZfsScrubOverdue",alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - {labels: '{pool="running"}', value: 1}
          - {labels: '{pool="paused"}', value: 1}
          - {labels: '{pool="resilvering"}', value: 1}
      - expr: count by (pool) (ALERTS{alertname="ZfsScrubOverdue",alertstate="firing"})
        eval_time: 92m
        exp_samples:
          - {labels: '{pool="paused"}', value: 1}
          - {labels: '{pool="resilvering"}', value: 1}

  - name: never scrubbed counts from the first sight, if there is a report that says never; a young pool has time
    interval: 1m
    input_series:
      - series: zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="old"}
        values: -4000000x180
      - series: zfs_pool_info{job="gjallarhorn-exporter",instance="odin",pool="old",guid="1"}
        values: 1x180
      - series: zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="unread"}
        values: -4000000x180
      - series: zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="young"}
        values: 0x180
      - series: zfs_pool_info{job="gjallarhorn-exporter",instance="odin",pool="young",guid="2"}
        values: 1x180
      - series: zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="scrubbed"}
        values: -4000000x180
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="scrubbed"}
        values: -100000x10 stale
      - series: zfs_pool_info{job="gjallarhorn-exporter",instance="odin",pool="scrubbed",guid="3"}
        values: 1x10 stale
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="ZfsScrubOverdue"})
        eval_time: 3h
        exp_samples: [{labels: '{pool="old"}', value: 1}]

  - name: 90 % starts it after a quarter of an hour, 89 does not, below 88 ends it
    interval: 1m
    input_series:
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 1000x100
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 899x10 904x20 885x20 879x20
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="edge"}
        values: 1000x100
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="edge"}
        values: 899x100
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="loki",pool="edge"}
        values: 1000x100
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="loki",pool="edge"}
        values: 100x100
    alert_rule_test:
      - {alertname: ZfsPoolCapacity, eval_time: 25m, exp_alerts: []}
      - alertname: ZfsPoolCapacity
        eval_time: 26m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 1560 1560 ZfsPoolCapacity/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: pool tank is 90 % full. Free space"
              over: "odin: pool tank, 90 % full alert cleared"
              action: >-
                Delete or move files that you do not need. Their space is free only when their snapshots are gone too. List them: `sudo zfs list -t snapshot tank`.
                The runbook says which must stay, and how to destroy the others.
              description: "ZFS slows down above 90 %, and writes fail when the pool is full."
              condition: '100 * (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes) >= 90'
              runbook_url: /runbooks/ZfsPoolCapacity
    promql_expr_test:
      - expr: count(ALERTS{alertname="ZfsPoolCapacity",alertstate="firing"})
        eval_time: 52m
        exp_samples: [{value: 1}]
      - expr: ALERTS{alertname="ZfsPoolCapacity"}
        eval_time: 54m
        exp_samples: []

  - name: 95 % and rising is critical after five minutes and ends below 94
    interval: 1m
    input_series:
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 1000x100
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 949x10 961x10 940x10 939x10
    alert_rule_test:
      - {alertname: ZfsPoolFull, eval_time: 15m, exp_alerts: []}
      - alertname: ZfsPoolFull
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 960 960 ZfsPoolFull/critical/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: pool tank is 96 % full, writes will soon fail. Free space"
              over: "odin: pool tank, almost full alert cleared"
              action: >-
                Delete or move files that you do not need. Their space is free only when their snapshots are gone too. List them: `sudo zfs list -t snapshot tank`.
                The runbook says which must stay, and how to destroy the others.
              description: >-
                The pool is full, or will be within 12 hours at this rate. Then every write fails with "no space left on device".
              condition: '100 * (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes) >= 95'
              runbook_url: /runbooks/ZfsPoolFull
    promql_expr_test:
      - expr: count(ALERTS{alertname="ZfsPoolFull",alertstate="firing"})
        eval_time: 32m
        exp_samples: [{value: 1}]
      - expr: ALERTS{alertname="ZfsPoolFull"}
        eval_time: 33m
        exp_samples: []

  # In bytes, because the kernel's reserve is 1/32 of a pool and at most 128 GiB: 30 GiB of the small one, 0.5 % of the large one.
  - name: writes fail at 97 % of a small pool and at 99 % of a large one; a pool at which they fail already is critical, too
    interval: 1m
    input_series:
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="large"}
        values: 24e12x800
      # 97.5 % and another 0.1 % a day: there is room for two weeks.
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="large"}
        values: 23.4e12+17e6x800
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="small"}
        values: 1e12x800
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="small"}
        values: 0.9687e12x800
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="brim"}
        values: 24e12x800
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="brim"}
        values: 23.86e12x800
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="ZfsPoolFull",alertstate="firing"})
        eval_time: 12h
        exp_samples:
          - {labels: '{pool="small"}', value: 1}
          - {labels: '{pool="brim"}', value: 1}

  - name: a pool is full when nothing more can be written, whatever is allocated
    interval: 1m
    input_series:
      - {series: 'zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="small"}', values: 1000x60}
      - {series: 'zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="small"}', values: 100 440x59}
      - {series: 'zfs_pool_usable_bytes{job="gjallarhorn-exporter",instance="odin",pool="small"}', values: 1000x60}
      - {series: 'zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="small"}', values: 400 0x59}
    alert_rule_test:
      - {alertname: ZfsPoolFull, eval_time: 5m, exp_alerts: []}
      - alertname: ZfsPoolFull
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: small}
            exp_annotations:
              evidence: "fault 360 360 ZfsPoolFull/critical/gjallarhorn-exporter/odin/small\ninterval 60"
              summary: "odin: pool small is 100 % full, writes fail. Free space"
              over: "odin: pool small, almost full alert cleared"
              action: >-
                Delete or move files that you do not need. Their space is free only when their snapshots are gone too. List them: `sudo zfs list -t snapshot small`.
                The runbook says which must stay, and how to destroy the others.
              description: >-
                The pool is full, or will be within 12 hours at this rate. Then every write fails with "no space left on device".
              condition: '100 * (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes) >= 95'
              runbook_url: /runbooks/ZfsPoolFull

  # A raidz2 of six: a third of the raw space is parity.
  - name: what can still be written decides, and only a pool that will be full in 12 hours is critical
    interval: 1m
    input_series:
      # Reservations take what is not allocated. Nothing changes.
      - {series: 'zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="reserved"}', values: 24e12x800}
      - {series: 'zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="reserved"}', values: 12e12x800}
      - {series: 'zfs_pool_usable_bytes{job="gjallarhorn-exporter",instance="odin",pool="reserved"}', values: 16e12x800}
      - {series: 'zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="reserved"}', values: 0.4e12x800}
      # The same, and 1 GB less each minute: full in 7 hours.
      - {series: 'zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="filling"}', values: 24e12x800}
      - {series: 'zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="filling"}', values: 12e12+1.5e9x800}
      - {series: 'zfs_pool_usable_bytes{job="gjallarhorn-exporter",instance="odin",pool="filling"}', values: 16e12x800}
      - {series: 'zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="filling"}', values: 1.14e12-1e9x800}
      # 89 % full by either measure.
      - {series: 'zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="roomy"}', values: 24e12x800}
      - {series: 'zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="roomy"}', values: 21.4e12x800}
      - {series: 'zfs_pool_usable_bytes{job="gjallarhorn-exporter",instance="odin",pool="roomy"}', values: 16e12x800}
      - {series: 'zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="roomy"}', values: 1.61e12x800}
    promql_expr_test:
      - expr: count by (alertname, pool) (ALERTS{alertstate="firing"})
        eval_time: 12h
        exp_samples:
          - {labels: '{alertname="ZfsPoolCapacity",pool="reserved"}', value: 1}
          - {labels: '{alertname="ZfsPoolCapacity",pool="filling"}', value: 1}
          - {labels: '{alertname="ZfsPoolFull",pool="filling"}', value: 1}
