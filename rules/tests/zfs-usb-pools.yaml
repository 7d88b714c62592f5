# Pools that are only imported for their backups. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 30m

tests:
  - name: the scrubs of a pool are watched while it is away, until the exporter forgets it
    interval: 30m
    input_series:
      - {series: 'zfs_up{job="gjallarhorn-exporter",instance="odin"}', values: 1x6}
      - {series: 'zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="usb"}', values: -9000000x4}
      - {series: 'zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="usb"}', values: -3456000x4}
      - {series: 'zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="vault"}', values: -3456000x6}
      - {series: 'zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="fresh"}', values: -9000000x6}
      - {series: 'zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="fresh"}', values: 0x6}
      # It is missing, and ZfsPoolMissing says so.
      - {series: 'zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="tank"}', values: -3456000x6}
      - {series: 'zfs_pool_expected{job="gjallarhorn-exporter",instance="odin",pool="tank"}', values: 1x6}
    alert_rule_test:
      - alertname: ZfsScrubOverdue
        eval_time: 2h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: usb}
            exp_annotations:
              evidence: "fault 7200 7200 ZfsScrubOverdue/warning/gjallarhorn-exporter/odin/usb\ninterval 1800"
              summary: "odin: pool usb not scrubbed for 40 days. Run sudo zpool scrub usb"
              over: "odin: pool usb, overdue scrub alert cleared"
              action: >-
                Import the pool without mounting it, as the runbook says. Run `sudo zpool scrub -w usb`, and wait 20 seconds before you export it.
              description: &scruboverdue_description >-
                A scrub reads all data and repairs silent corruption while there is still a good copy.
              condition: 'time() - zfs_pool_last_scrub_completed_timestamp_seconds >= 35 * 86400'
              runbook_url: /runbooks/ZfsScrubOverdue
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: vault}
            exp_annotations:
              evidence: "fault 7200 7200 ZfsScrubOverdue/warning/gjallarhorn-exporter/odin/vault\ninterval 1800"
              summary: "odin: pool vault not scrubbed for 40 days. Run sudo zpool scrub vault"
              over: "odin: pool vault, overdue scrub alert cleared"
              action: >-
                Import the pool without mounting it, as the runbook says. Run `sudo zpool scrub -w vault`, and wait 20 seconds before you export it.
              description: *scruboverdue_description
              condition: 'time() - zfs_pool_last_scrub_completed_timestamp_seconds >= 35 * 86400'
              runbook_url: /runbooks/ZfsScrubOverdue
    promql_expr_test:
      - expr: group by (pool, alert_state) (last_over_time(gjallarhorn:alert:observed{alert_state=~"healthy|removed"}[1d]))
        eval_time: 2h30m
        exp_samples:
          - {labels: '{pool="usb",alert_state="removed"}', value: 1}
