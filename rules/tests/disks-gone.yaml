# Disks that disappear, are slow, or are full. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/hosts.yaml, ../essential/house.yaml, ../essential/smart.yaml, ../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: the alerts of a disk that drops off stay until it is taken out of fstab
    interval: 1m
    input_series:
      - {series: 'gjallarhorn_source_up{job="j",instance="pi-2",role="host",source="system_disk"}', values: 1x60}
      - {series: 'host_filesystem_size_bytes{job="j",instance="pi-2",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 3e10x60}
      - {series: 'house_filesystem_errors{job="j",instance="pi-2",device="mmcblk0p2"}', values: 0x60}
      - {series: 'host_filesystem_mounted{job="j",instance="pi-2",mountpoint="/var/openebs"}', values: 1x10 0x29 stale}
      - {series: 'host_filesystem_size_bytes{job="j",instance="pi-2",device="/dev/sda1",fstype="ext4",mountpoint="/var/openebs"}', values: 3e10x10 stale}
      - {series: 'host_filesystem_avail_bytes{job="j",instance="pi-2",device="/dev/sda1",fstype="ext4",mountpoint="/var/openebs"}', values: 0x10 stale}
      - {series: 'host_filesystem_became_readonly{job="j",instance="pi-2",device="/dev/sda1",fstype="ext4",mountpoint="/var/openebs"}', values: 1x10 stale}
      - {series: 'house_filesystem_info{job="j",instance="pi-2",device="sda1",mountpoint="/var/openebs"}', values: 1x10 stale}
      - {series: 'house_filesystem_last_error_timestamp_seconds{job="j",instance="pi-2",device="sda1"}', values: 1x10 stale}
    promql_expr_test:
      - eval_time: 40m
        expr: group by (alertname) (ALERTS)
        exp_samples:
          - {labels: '{alertname="DiskErrors"}', value: 1}
          - {labels: '{alertname="HostDiskFull"}', value: 1}
          - {labels: '{alertname="HostDiskMissing"}', value: 1}
          - {labels: '{alertname="HostDiskReadOnly"}', value: 1}
      - {eval_time: 50m, expr: 'gjallarhorn:alert:value', exp_samples: []}
      - {eval_time: 50m, expr: 'count_over_time(gjallarhorn:alert:state{alert_state="healthy"}[1h])', exp_samples: []}

  - name: a failing member of a RAID volume dies, and so does a disk of a pool
    interval: 1m
    input_series:
      - {series: 'gjallarhorn_source_up{job="j",instance="odin",role="smart",source="timer"}', values: 1x60}
      - {series: 'smart_disk_info{job="j",instance="odin",serial="RAID",name="serial RAID"}', values: 1x10 stale}
      - {series: 'smart_disk_failing{job="j",instance="odin",serial="RAID"}', values: 1x10 stale}
      - {series: 'smart_disk_gone_timestamp_seconds{job="j",instance="odin",serial="RAID",name="serial RAID"}', values: _x11 660x29 stale}
      - {series: 'smart_disk_gone_timestamp_seconds{job="j",instance="odin",serial="POOL",name="serial POOL"}', values: _x11 660x49}
      # The pool has it until it is replaced.
      - {series: 'zfs_disk_info{job="j",instance="odin",serial="POOL",pool="tank",vdev="sda"}', values: 1x20 stale}
    promql_expr_test:
      - eval_time: 40m
        expr: group by (alertname, serial) (ALERTS)
        exp_samples:
          - {labels: '{alertname="SmartDiskFailing",serial="RAID"}', value: 1}
          - {labels: '{alertname="SmartDiskGone",serial="RAID"}', value: 1}
      - {eval_time: 55m, expr: ALERTS, exp_samples: []}

  - name: a slow pool is not stalled
    interval: 1m
    input_series:
      - {series: 'zfs_pool_txg_syncing_seconds{job="j",instance="odin",pool="slow"}', values: 0+60x5}
      - {series: 'zfs_pool_stalled_seconds{job="j",instance="odin",pool="slow"}', values: 0x5}
      - {series: 'zfs_pool_txg_syncing_seconds{job="j",instance="odin",pool="hung"}', values: 0+60x5}
      - {series: 'zfs_pool_stalled_seconds{job="j",instance="odin",pool="hung"}', values: 0+60x5}
    promql_expr_test:
      - {eval_time: 5m, expr: group by (pool) (ALERTS), exp_samples: [{labels: '{pool="hung"}', value: 1}]}
