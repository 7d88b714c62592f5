# Pools that fill up, over days. Space is in units of a byte, except in the first test. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/datasets.yaml]
evaluation_interval: 1h

tests:
  - name: 240 GiB a day, of which the largest dataset has none
    interval: 1h
    input_series:
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 4380866641920-10737418240x130
      - series: zfs_dataset_own_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/films"}
        values: 9663676416000x130
      - series: zfs_dataset_own_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/cameras"}
        values: 0+8589934592x130
      - series: zfs_dataset_used_by_snapshots_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/cameras"}
        values: 0+5368709120x130
      - series: zfs_dataset_own_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/mail"}
        values: 0+2147483648x130
      - series: zfs_dataset_own_bytes{job="gjallarhorn-exporter",instance="odin",pool="usb",dataset="usb/other"}
        values: 0+106300440576x130
    alert_rule_test:
      - {alertname: ZfsPoolFillingUp, eval_time: 95h, exp_alerts: []}
      - alertname: ZfsPoolFillingUp
        eval_time: 121h
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 435600 435600 ZfsPoolFillingUp/warning/gjallarhorn-exporter/odin/tank\ninterval 3600"
              summary: "odin: pool tank is full in 12 days. tank/cameras grows most"
              over: "odin: pool tank, filling up alert cleared"
              action: "See what takes up the space: `sudo zfs list -o space -r tank`. Stop what writes too much, or order disks."
              description: "tank has been growing for days, and every write fails when it is full. tank/cameras grew by 768GiB in four days, its snapshots by 480GiB."
              condition: 'predict_linear(zfs_pool_available_bytes[4d], 14 * 86400) <= 0'
              runbook_url: /runbooks/ZfsPoolFillingUp

  - name: only growth on every day fires, and only once
    interval: 1h
    input_series:
      # One copy of four hours takes most of the space, beside slow growth.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="copy"}
        values: 9000-1x129 8870-2000x3 2870-1x106
      # A copy of 47 hours.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="long-copy"}
        values: 9000x129 9000-180x46 700x62
      # Each night a job takes nearly all that is left, and gives it back.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="nightly"}
        values: 1000x19 100x3 1000x19 90x3 1000x19 110x3 1000x19 80x3 1000x19 100x3 1000x19 95x3 1000x19 120x3 1000x19 90x3 1000x19 100x3 1000x19 85x3
      # Full in a month.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="slow"}
        values: 9000-10x239
      # Less than four days of data.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="young"}
        values: _x160 900-10x79
      # Full in two weeks.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="steady"}
        values: 3000-10x239
      # The same at the nightly peak.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="nightly-and-steady"}
        values: 4000x19 3000x3 3760x19 2760x3 3520x19 2520x3 3280x19 2280x3 3040x19 2040x3 2800x19 1800x3 2560x19 1560x3 2320x19 1320x3 2080x19 1080x3 1840x19 840x3
      # A day without growth does not end it.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="quiet-day"}
        values: 3000-10x149 1500x23 1500-10x65
      # Old snapshots are deleted.
      - series: zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="freed"}
        values: 3000-10x149 9000-10x89
    promql_expr_test:
      - expr: count by (pool) (max_over_time(ALERTS{alertname="ZfsPoolFillingUp"}[10d])) > bool 0
        eval_time: 239h
        exp_samples:
          - {labels: '{pool="steady"}', value: 1}
          - {labels: '{pool="nightly-and-steady"}', value: 1}
          - {labels: '{pool="quiet-day"}', value: 1}
          - {labels: '{pool="freed"}', value: 1}
      # The hours of the last five days in which it fired.
      - expr: sum by (pool) (sum_over_time(ALERTS{alertname="ZfsPoolFillingUp",alertstate="firing",pool!="freed"}[119h30m]))
        eval_time: 239h
        exp_samples:
          - {labels: '{pool="steady"}', value: 120}
          - {labels: '{pool="nightly-and-steady"}', value: 120}
          - {labels: '{pool="quiet-day"}', value: 120}
      # It fires for 54 hours with Prometheus 2, and for 53 with Prometheus 3. Both are rounded to 54.
      - expr: sum(round(sum_over_time(ALERTS{alertname="ZfsPoolFillingUp",alertstate="firing",pool="freed"}[119h30m]), 2))
        eval_time: 239h
        exp_samples:
          - {labels: '{}', value: 54}
