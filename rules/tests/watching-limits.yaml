# Many series. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/watching.yaml]
evaluation_interval: 15m

tests:
  - name: series that a role leaves out
    interval: 15m
    input_series:
      - {series: 'gjallarhorn_series_dropped{job="gjallarhorn-exporter",instance="odin",role="zfs"}', values: 120x2}
      - {series: 'gjallarhorn_series_left_out{job="gjallarhorn-exporter",instance="odin",role="zfs",family="zfs_vdev_errors_total"}', values: 120x2}
      - {series: 'gjallarhorn_series_dropped{job="gjallarhorn-exporter",instance="odin",role="pi"}', values: 0x2}
    alert_rule_test:
      - {alertname: SeriesLeftOut, eval_time: 0m, exp_alerts: []}
      - alertname: SeriesLeftOut
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, role: zfs}
            exp_annotations:
              evidence: "fault 1800 1800 SeriesLeftOut/warning/gjallarhorn-exporter/odin/zfs\ninterval 900"
              summary: "odin: 120 zfs series left out, alerts may be missing"
              over: "odin: zfs, left-out series alert cleared"
              action: >-
                See which: ask Prometheus for `gjallarhorn_series_left_out`. Then let the role watch less, or report it as a bug if that
                finds nothing.
              description: >-
                The role has more series than its limit, above all of zfs_vdev_errors_total. Alerts and dashboards cannot show what is not
                on the exporter's page.
              condition: 'gjallarhorn_series_dropped > 0'
              runbook_url: /runbooks/SeriesLeftOut
