# Disks that disappear, are slow, or are full. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/hosts.yaml, ../essential/house.yaml, ../essential/smart.yaml, ../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: the alerts of a disk that drops off stay until fstab no longer asks for it
    interval: 1m
    input_series:
      - {series: 'gjallarhorn_source_up{job="j",instance="pi-2",role="host",source="system_disk"}', values: 1x60}
      - {series: 'host_filesystem_size_bytes{job="j",instance="pi-2",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 3e10x60}
      - {series: 'host_filesystem_mounted{job="j",instance="pi-2",mountpoint="/"}', values: 1x60}
      - {series: 'house_filesystem_errors{job="j",instance="pi-2",device="mmcblk0p2"}', values: 0x60}
      - {series: 'host_filesystem_mounted{job="j",instance="pi-2",mountpoint="/var/openebs"}', values: 1x10 0x29 stale}
      - {series: 'host_filesystem_size_bytes{job="j",instance="pi-2",device="/dev/sda1",fstype="ext4",mountpoint="/var/openebs"}', values: 3e10x10 stale}
      - {series: 'host_filesystem_avail_bytes{job="j",instance="pi-2",device="/dev/sda1",fstype="ext4",mountpoint="/var/openebs"}', values: 0x10 stale}
      - {series: 'host_filesystem_became_readonly{job="j",instance="pi-2",device="/dev/sda1",fstype="ext4",mountpoint="/var/openebs"}', values: 1x10 stale}
      - {series: 'house_filesystem_info{job="j",instance="pi-2",device="sda1",mountpoint="/var/openebs"}', values: 1x10 stale}
      - {series: 'house_filesystem_last_error_timestamp_seconds{job="j",instance="pi-2",device="sda1"}', values: 1x10 stale}
    alert_rule_test:
      - {alertname: HostDiskMissing, eval_time: 12m, exp_alerts: []}
      - alertname: HostDiskMissing
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: pi-2, mountpoint: /var/openebs}
            exp_annotations:
              evidence: "fault 780 780 HostDiskMissing/warning/j/pi-2//var/openebs\ninterval 60"
              summary: "pi-2: /var/openebs is not mounted. Check its disk and cable"
              over: "pi-2: /var/openebs, missing disk alert cleared"
              action: >-
                Read `sudo dmesg -T | tail -50`, and reconnect the disk. If it is away on purpose, add `noauto` to its options in `/etc/fstab`, and mount it before each use.
              description: Programs miss its files. While it is not mounted, their new files fill another disk.
              condition: host_filesystem_mounted == 0 or host_filesystem_broken
              runbook_url: /runbooks/HostDiskMissing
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
      - {series: 'smart_disk_info{job="j",instance="odin",serial="K7PZ",name="serial K7PZ"}', values: 1x10 stale}
      - {series: 'smart_disk_failing{job="j",instance="odin",serial="K7PZ"}', values: 1x10 stale}
      - {series: 'smart_disk_gone_timestamp_seconds{job="j",instance="odin",serial="K7PZ",name="serial K7PZ"}', values: _x11 660x29 stale}
      - {series: 'smart_disk_gone_timestamp_seconds{job="j",instance="odin",serial="POOL",name="serial POOL"}', values: _x11 660x49}
      - {series: 'smart_disks_gone{job="j",instance="odin"}', values: 0x10 2x29 1x20}
      # A disk that left more than three days ago starts no alert.
      - {series: 'smart_disk_gone_timestamp_seconds{job="j",instance="nas",serial="OLD",name="serial OLD"}', values: -260000x60}
      # The pool has it until it is replaced.
      - {series: 'zfs_disk_info{job="j",instance="odin",serial="POOL",pool="tank",vdev="sda"}', values: 1x20 stale}
    alert_rule_test:
      - {alertname: SmartDiskGone, eval_time: 25m, exp_alerts: []}
      - alertname: SmartDiskGone
        eval_time: 26m
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: odin, serial: K7PZ, name: serial K7PZ}
            exp_annotations:
              evidence: "fault 1560 1560 SmartDiskGone/warning/j/odin/K7PZ\ninterval 60"
              summary: "odin: disk (serial K7PZ) is gone, it may be dead. Check its RAID or LVM volume"
              over: "odin: disk (serial K7PZ), missing disk alert cleared"
              action: >-
                Reconnect or replace it; a controller's volume stays degraded until it shows a rebuild. If you removed it on purpose, list K7PZ under `smart: ignore:` in the exporter's configuration.
              description: "A RAID volume hides that a disk has died, until the next one does."
              condition: smart_disk_gone_timestamp_seconds
              runbook_url: /runbooks/SmartDiskGone
    promql_expr_test:
      - eval_time: 40m
        expr: group by (alertname, serial) (ALERTS)
        exp_samples:
          - {labels: '{alertname="SmartDiskFailing",serial="K7PZ"}', value: 1}
          - {labels: '{alertname="SmartDiskGone",serial="K7PZ"}', value: 1}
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

  - name: a disk of a pool was away for a moment
    interval: 1m
    input_series:
      - {series: 'zfs_disk_info{job="j",instance="odin",pool="tank",vdev="mirror-0/sda",guid="7",name="bay 3"}', values: 1x20}
      - {series: 'zfs_disk_drops{job="j",instance="odin",pool="tank",vdev="mirror-0/sda",guid="7",name="bay 3"}', values: 0 1x9 0x10}
    alert_rule_test:
      - alertname: ZfsDiskDropped
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: j, instance: odin, pool: tank, vdev: mirror-0/sda, guid: "7", name: bay 3}
            exp_annotations:
              evidence: "fault 180 180 ZfsDiskDropped/warning/j/odin/tank/7\ninterval 60"
              summary: "odin: disk (bay 3) in pool tank was gone for a moment. Check its cable"
              over: "odin: disk (bay 3), dropped disk alert cleared"
              action: Look for the cause in `sudo dmesg -T`. Then `sudo zpool scrub tank` ends this alert, also if you pulled the disk yourself.
              description: A bad cable, weak power or a dying disk will drop it again.
              condition: zfs_disk_drops > 0
              runbook_url: /runbooks/ZfsDiskDropped
      - {alertname: ZfsDiskDropped, eval_time: 12m, exp_alerts: []}

  - name: a pool that is full of reservations is not told to delete
    interval: 1m
    input_series:
      - {series: 'zfs_pool_size_bytes{job="j",instance="odin",pool="tank"}', values: 1e9x20}
      - {series: 'zfs_pool_usable_bytes{job="j",instance="odin",pool="tank"}', values: 1e9x20}
      - {series: 'zfs_pool_available_bytes{job="j",instance="odin",pool="tank"}', values: 4e7-1e6x20}
      - {series: 'zfs_pool_held_bytes{job="j",instance="odin",pool="tank",holder="data",dataset="tank/a"}', values: 1048576x20}
      - series: zfs_pool_held_bytes{job="j",instance="odin",pool="tank",holder="reservations",dataset="tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9"}
        values: 833617920x20
    alert_rule_test:
      - alertname: ZfsPoolFull
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 420 420 ZfsPoolFull/critical/j/odin/tank\ninterval 60"
              summary: "odin: pool tank is 96 % full, writes will soon fail. Most is in reservations of …e-9d55-3f2a8c41d7e9"
              over: "odin: pool tank, almost full alert cleared"
              action: "Delete nothing, and make a reservation smaller. List them: `sudo zfs get -r reservation,refreservation tank`."
              description: >-
                The pool is full, or will be within 12 hours at this rate. Then every write fails with "no space left on device". In
                reservations: 795MiB, most in tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9. In data: 1MiB, most in tank/a.
              condition: 100 * (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes) >= 95
              runbook_url: /runbooks/ZfsPoolFull

  - name: the snapshots to list are those of the dataset that has the most in snapshots
    interval: 1m
    input_series:
      - {series: 'zfs_pool_size_bytes{job="j",instance="odin",pool="tank"}', values: 1e9x20}
      - {series: 'zfs_pool_usable_bytes{job="j",instance="odin",pool="tank"}', values: 1e9x20}
      - {series: 'zfs_pool_available_bytes{job="j",instance="odin",pool="tank"}', values: 4e7-1e6x20}
      - {series: 'zfs_pool_held_bytes{job="j",instance="odin",pool="tank",holder="data",dataset="tank/docs"}', values: 524288000x20}
      - {series: 'zfs_pool_held_bytes{job="j",instance="odin",pool="tank",holder="snapshots",dataset="tank/vm"}', values: 419430400x20}
    alert_rule_test:
      - alertname: ZfsPoolFull
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: j, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 420 420 ZfsPoolFull/critical/j/odin/tank\ninterval 60"
              summary: "odin: pool tank is 96 % full, writes will soon fail. Most is in tank/docs"
              over: "odin: pool tank, almost full alert cleared"
              action: >-
                Delete or move files that you do not need. Their space is free only when their snapshots are gone too. List them:
                `sudo zfs list -t snapshot tank/vm`. The runbook says which must stay, and how to destroy the others.
              description: >-
                The pool is full, or will be within 12 hours at this rate. Then every write fails with "no space left on device". In
                data: 500MiB, most in tank/docs. In snapshots: 400MiB, most in tank/vm.
              condition: 100 * (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes) >= 95
              runbook_url: /runbooks/ZfsPoolFull
