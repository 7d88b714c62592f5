# A disk that is slower than its neighbours. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs-io.yaml]
evaluation_interval: 1m

tests:
  - name: it fires after an hour at 3 or more, and clears at 2
    interval: 1m
    input_series:
      - series: zfs_vdev_slowdown_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda"}
        values: 8.2x69 2.5x19 2x9
      - series: zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",name="bay 3, serial …K7PA",serial="WD-K7PA",guid="1234",replace="zpool replace tank 1234 /dev/disk/by-id/NEW"}
        values: 1x100
      - series: zfs_vdev_slowdown_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb"}
        values: 2.9x100
      - series: zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",name="bay 3, serial …K7PB",serial="WD-K7PB",guid="1235",replace="zpool replace tank 1235 /dev/disk/by-id/NEW"}
        values: 1x100
    alert_rule_test:
      - {alertname: ZfsDiskLagging, eval_time: 58m, exp_alerts: []}
      - alertname: ZfsDiskLagging
        eval_time: 61m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0/sda, name: "bay 3, serial …K7PA", serial: WD-K7PA}
            exp_annotations:
              evidence: "fault 3660 3660 ZfsDiskLagging/warning/gjallarhorn-exporter/odin/tank/mirror-0/sda\ninterval 60"
              summary: "odin: disk (bay 3, serial …K7PA) in pool tank is 8 times slower than its neighbours"
              over: "odin: disk (bay 3, serial …K7PA) in pool tank, latency alert cleared"
              action: >-
                Check the cable of the disk (bay 3, serial …K7PA), and look for resets: `sudo dmesg -T | tail -50`. If it stays slow, replace it:
                `sudo zpool replace tank 1234 /dev/disk/by-id/NEW`.
              description: >-
                This disk keeps taking at least 3 times as long as the other disks of its vdev. It slows down the whole
                pool, and may be about to fail.
              condition: 'zfs_vdev_slowdown_ratio >= 3'
              guid: "1234"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsDiskLagging
      - {alertname: ZfsDiskLagging, eval_time: 92m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="ZfsDiskLagging"}) or vector(0)
        eval_time: 85m
        exp_samples: [{value: 1}]

  - name: a disk that wakes up twelve times, with nothing to compare in between, is not slow
    interval: 1m
    input_series:
      - series: zfs_vdev_slowdown_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda"}
        values: 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12 9x6 stale _x12
      - series: zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",name="bay 3, serial …K7PA",serial="WD-K7PA",guid="1234",replace="zpool replace tank 1234 /dev/disk/by-id/NEW"}
        values: 1x240
    alert_rule_test:
      - {alertname: ZfsDiskLagging, eval_time: 239m, exp_alerts: []}

  - name: a good reading starts the hour anew
    interval: 1m
    input_series:
      - series: zfs_vdev_slowdown_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda"}
        values: 8x39 1x4 8x49
      - series: zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",name="bay 3, serial …K7PA",serial="WD-K7PA",guid="1234",replace="zpool replace tank 1234 /dev/disk/by-id/NEW"}
        values: 1x95
    alert_rule_test:
      - {alertname: ZfsDiskLagging, eval_time: 94m, exp_alerts: []}

  - name: it stays while the disk is idle, and ends when the disk has left the pool
    interval: 1m
    input_series:
      - series: zfs_vdev_slowdown_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda"}
        values: 8x64 stale
      - series: zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",name="bay 3, serial …K7PA",serial="WD-K7PA",guid="1234",replace="zpool replace tank 1234 /dev/disk/by-id/NEW"}
        values: 1x89 stale
      - series: zfs_vdev_slowdown_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb"}
        values: 1x64 stale
      - series: zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",name="bay 3, serial …K7PB",serial="WD-K7PB",guid="1235",replace="zpool replace tank 1235 /dev/disk/by-id/NEW"}
        values: 1x110
    promql_expr_test:
      - expr: count(ALERTS{alertname="ZfsDiskLagging"}) or vector(0)
        eval_time: 88m
        exp_samples: [{value: 1}]
      - expr: count(ALERTS{alertname="ZfsDiskLagging"}) or vector(0)
        eval_time: 100m
        exp_samples: [{value: 0}]
