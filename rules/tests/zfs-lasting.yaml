# States that pass, faults that outlast a reboot, and the exporter's advice. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: disks that spin up fire nothing, and a pool that stays closed does
    interval: 30s
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="scrub",state="offline"}'
        values: 0 1 1 1 0 0 1 0x9
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="fault",state="unavail"}'
        values: 0 0 1 0x9
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="import",state="offline"}'
        values: _ _ 1 0x9
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="closed",state="offline"}'
        values: 0 0 1x9
    promql_expr_test:
      - expr: sum by (pool) (count_over_time(ALERTS[1h]))
        eval_time: 4m
        exp_samples: [{labels: '{pool="closed"}', value: 2}]

  - name: a reboot takes a faulted disk back and resets the errors of another; then both pass a scrub
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}'
        values: 1x4 stale 0x20
      - series: 'zfs_pool_failed_disks{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 1x4 stale 1x5 stale
      - series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/a",type="disk",guid="7"}'
        values: 1x4 stale _ 1x20
      - series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/b",type="disk",guid="8"}'
        values: 1x4 stale _ 1x20
      - series: 'zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/a",state="online"}'
        values: 0x4 stale _ 1x20
      - series: 'zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/b",state="online"}'
        values: 1x4 stale _ 1x20
      - series: 'zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/a",type="read"}'
        values: 97x4 stale _ 0x20
      - series: 'zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/b",type="checksum"}'
        values: 1x4 stale _ 0x20
      - series: 'zfs_disk_earlier_errors{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/a",was="faulted"}'
        values: _x7 97x4 stale
      - series: 'zfs_disk_earlier_errors{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/b",was="online"}'
        values: _x7 1x4 stale
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/a",guid="7",name="bay 3, serial …K7PZ"}'
        values: 1x20
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/b",guid="8",name="serial …1K1Q",serial="ZA101K1Q0000C832WB6A"}'
        values: 1x20
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/a",step="replace",state="online"}'
        values: _x7 1x4 stale
      - series: 'zfs_disk_next_step_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/a",action="Replace the disk."}'
        values: 1x11 stale
      - series: 'zfs_disk_replacement_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/b",steps="first copy the partitions"}'
        values: 1x20
    promql_expr_test:
      - expr: count(count_over_time(gjallarhorn:alert:state{alert_state="healthy"}[1h]))
        eval_time: 11m
        exp_samples: []
      - expr: count(gjallarhorn:alert:state{alert_state="healthy"})
        eval_time: 12m
        exp_samples: [{value: 2}]
    alert_rule_test:
      - alertname: ZfsPoolDegraded
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 660 660 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank uses a failed disk (bay 3, serial …K7PZ). Replace it"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: Replace the disk.
              description: "tank still serves all its data. ZFS calls the disk ONLINE, but threw it out earlier or in another pool."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: "7"
              new_device: ""
              runbook_url: /runbooks/ZfsPoolDegraded
      - alertname: ZfsDeviceErrors
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0/b}
            exp_annotations:
              evidence: "fault 660 660 ZfsDeviceErrors/warning/gjallarhorn-exporter/odin/tank/mirror-0/b\ninterval 60"
              summary: "odin: disk (serial …1K1Q) in pool tank has 1 error. Check its cable and SMART"
              over: "odin: disk (serial …1K1Q) in pool tank, errors alert cleared"
              action: "Find the cause: `sudo smartctl -iHA DISK`. If it was a cable: `sudo zpool clear tank` and `sudo zpool scrub tank`. If it is the disk (serial …1K1Q): first copy the partitions."
              description: "The disk (serial ZA101K1Q, guid 8) has had read, write or checksum errors that `zpool status` no longer shows. ZFS repaired what it could from the other disks."
              condition: 'zfs_vdev_errors_total{type=~"read|write|checksum"} > 0'
              guid: "8"
              new_device: ""
              runbook_url: /runbooks/ZfsDeviceErrors
