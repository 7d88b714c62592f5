# A pool after a suspension, and one with a single disk. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: errors after a suspension ask for a scrub, and ring as damage if they outlast it
    interval: 1m
    input_series:
      - {series: 'zfs_pool_state{job="e",instance="odin",pool="usb",state="suspended"}', values: 0x4 1x4 0x80}
      - {series: 'zfs_pool_data_errors{job="e",instance="odin",pool="usb"}', values: 0x4 3x55 0x30}
      - {series: 'zfs_pool_last_scrub_completed_timestamp_seconds{job="e",instance="odin",pool="usb"}', values: -9000x59 3590x30}
      - {series: 'zfs_pool_state{job="e",instance="odin",pool="damaged",state="suspended"}', values: 0x4 1x4 0x80}
      - {series: 'zfs_pool_data_errors{job="e",instance="odin",pool="damaged"}', values: 0x4 3x85}
      - {series: 'zfs_pool_last_scrub_completed_timestamp_seconds{job="e",instance="odin",pool="damaged"}', values: -9000x59 3590x30}
      - {series: 'zfs_pool_state{job="e",instance="odin",pool="mirror",state="suspended"}', values: 0x4 1x4 0x80}
      - {series: 'zfs_pool_data_errors{job="e",instance="odin",pool="mirror"}', values: 0x4 3x7 0x78}
      - {series: 'zfs_pool_last_scrub_completed_timestamp_seconds{job="e",instance="odin",pool="mirror"}', values: -9000x59 3590x30}
    promql_expr_test:
      - expr: group by (alertname, pool) (count_over_time(ALERTS{alertname=~"ZfsDataErrors|ZfsScrubNeeded"}[60m]))
        eval_time: 60m
        exp_samples: [{labels: '{alertname="ZfsScrubNeeded",pool="usb"}', value: 1}, {labels: '{alertname="ZfsScrubNeeded",pool="damaged"}', value: 1}]
      - expr: group by (pool) (count_over_time(ALERTS{alertname=~"ZfsDataErrors"}[80m]))
        eval_time: 80m
        exp_samples: [{labels: '{pool="damaged"}', value: 1}]
      - expr: group by (pool, alert_state) (count_over_time(gjallarhorn:alert:state{alertname="ZfsScrubNeeded",alert_state!~"fault|no_data"}[80m]))
        eval_time: 80m
        exp_samples: [{labels: '{pool="usb",alert_state="healthy"}', value: 1}]

  - name: the host is off for an hour after the suspension
    interval: 1m
    input_series:
      - {series: 'zfs_pool_state{job="e",instance="odin",pool="usb",state="suspended"}', values: 0x4 1x4 stale _x59 0x10}
      - {series: 'zfs_pool_data_errors{job="e",instance="odin",pool="usb"}', values: 0x4 3x4 stale _x59 3x10}
    promql_expr_test:
      - expr: group by (alertname) (count_over_time(ALERTS{alertname=~"ZfsDataErrors|ZfsScrubNeeded"}[80m]))
        eval_time: 80m
        exp_samples: [{labels: '{alertname="ZfsScrubNeeded"}', value: 1}]
    alert_rule_test:
      - {alertname: ZfsScrubNeeded, eval_time: 12m, exp_alerts: []}
      - alertname: ZfsScrubNeeded
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin, pool: usb}
            exp_annotations:
              summary: "odin: pool usb lists errors after it was suspended. Run sudo zpool scrub usb"
              over: "odin: pool usb, needed scrub alert cleared"
              action: "Restore nothing yet. Scrub it: `sudo zpool scrub usb`."
              description: "ZFS also counts the writes that it had to hold, so the files may be whole. Errors that outlast the scrub get an alert of their own."
              runbook_url: "/runbooks/ZfsScrubNeeded"
              condition: "zfs_pool_data_errors > 0 and on (pool) max_over_time(zfs_pool_state{state=\"suspended\"}[1d]) == 1"
              evidence: "fault 4800 4800 ZfsScrubNeeded/warning/e/odin/usb\ninterval 60"

  - name: a single disk rings only beside a redundant vdev
    interval: 1m
    input_series:
      - {series: 'zfs_pool_redundancy_designed{job="e",instance="odin",pool="added"}', values: 0x20}
      - {series: 'zfs_vdev_redundancy_designed{job="e",instance="odin",pool="added",vdev="v0"}', values: 1x20}
      - {series: 'zfs_vdev_redundancy_designed{job="e",instance="odin",pool="added",vdev="v1"}', values: 0x20}
      - {series: 'zfs_pool_redundancy_designed{job="e",instance="odin",pool="stripe"}', values: 0x20}
      - {series: 'zfs_vdev_redundancy_designed{job="e",instance="odin",pool="stripe",vdev="v0"}', values: 0x20}
      - {series: 'zfs_vdev_redundancy_designed{job="e",instance="odin",pool="stripe",vdev="v1"}', values: 0x20}
      - {series: 'zfs_pool_redundancy_designed{job="e",instance="odin",pool="sound"}', values: 1x20}
      - {series: 'zfs_vdev_redundancy_designed{job="e",instance="odin",pool="sound",vdev="v0"}', values: 1x20}
      - {series: 'zfs_vdev_redundancy_designed{job="e",instance="odin",pool="sound",vdev="v1"}', values: 2x20}
    promql_expr_test:
      - expr: group by (pool) (count_over_time(ALERTS{alertname=~"ZfsSingleDiskVdev"}[20m]))
        eval_time: 20m
        exp_samples: [{labels: '{pool="added"}', value: 1}]
    alert_rule_test:
      - {alertname: ZfsSingleDiskVdev, eval_time: 14m, exp_alerts: []}
      - alertname: ZfsSingleDiskVdev
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin, pool: added}
            exp_annotations:
              summary: "odin: pool added has a disk without redundancy, and is lost if that fails. Mirror it"
              over: "odin: pool added, single disk alert cleared"
              action: "Find the disk that stands alone: `sudo zpool status added`. Then attach a second one to it, as the runbook says."
              description: "The other vdevs of added have redundancy, but ZFS spreads the data over all of them."
              runbook_url: "/runbooks/ZfsSingleDiskVdev"
              condition: "zfs_pool_redundancy_designed == 0 and on (job, instance, pool) zfs_vdev_redundancy_designed > 0"
              evidence: "fault 1200 1200 ZfsSingleDiskVdev/warning/e/odin/added\ninterval 60"
