# Errors on most disks of a pool. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: errors on three of four disks are told before those of the first disk, and until they are cleared
    interval: 1m
    input_series:
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",type="disk",class="normal",disk="sda"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",type="checksum"}', values: 0x3 3x10 0x5}
      - {series: 'zfs_vdev_state{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",state="online"}', values: 1x20}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdb",type="disk",class="normal",disk="sdb"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdb",type="checksum"}', values: 0x4 2x9 0x5}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdc",type="disk",class="normal",disk="sdc"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdc",type="checksum"}', values: 0x20}
      - {series: 'zfs_disk_earlier_errors{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdc",was="online"}', values: _x5 7x9 stale}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdd",type="disk",class="normal",disk="sdd"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdd",type="checksum"}', values: 0x20}
      # These do not make the pool larger.
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sde",type="disk",class="spare",disk="sde"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sde",type="checksum"}', values: 0x20}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdf",type="disk",class="cache",disk="sdf"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdf",type="checksum"}', values: 0x20}
    alert_rule_test:
      - {alertname: ZfsErrorsOnMostDisks, eval_time: 4m, exp_alerts: []}
      - {alertname: ZfsDeviceErrors, eval_time: 5m, exp_alerts: []}
      - alertname: ZfsErrorsOnMostDisks
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 300 300 ZfsErrorsOnMostDisks/warning/e/odin/tank\ninterval 60"
              summary: "odin: pool tank has errors on 3 disks. Replace none yet, check controller, cables and power"
              over: "odin: pool tank, errors on most disks alert cleared"
              action: &check >-
                Most disks of the pool have errors, so replace none yet. Check what they share: controller, cables, power supply and memory
                (`sudo dmesg -T | tail -50`). Then run `sudo zpool clear tank` and `sudo zpool scrub tank`.
              description: Disks seldom fail together. A new disk would get the same errors, and its resilver can damage data.
              condition: 'count by (job, instance, pool) (sum without (type) (zfs_vdev_errors_total) > 0) >= 3'
              runbook_url: /runbooks/ZfsErrorsOnMostDisks
      - alertname: ZfsDeviceErrors
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin, pool: tank, vdev: raidz2-0/sda, disk: sda}
            exp_annotations:
              evidence: "fault 360 360 ZfsDeviceErrors/warning/e/odin/tank/raidz2-0/sda\ninterval 60"
              summary: "odin: disk sda in pool tank has 3 errors. Check its cable and SMART"
              over: "odin: disk sda in pool tank, errors alert cleared"
              action: *check
              description: >-
                Disk sda (raidz2-0/sda) has had read, write or checksum errors since the pool was imported or last cleared. ZFS repaired
                what it could from the other disks.
              condition: 'zfs_vdev_errors_total{type=~"read|write|checksum"} > 0'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsDeviceErrors
      - {alertname: ZfsErrorsOnMostDisks, eval_time: 16m, exp_alerts: []}

  - name: both sides of a mirror, or half of the disks, may be failing by themselves
    interval: 1m
    input_series:
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",type="disk",class="normal",disk="sda"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",type="checksum"}', values: 3x20}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdb",type="disk",class="normal",disk="sdb"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdb",type="checksum"}', values: 3x20}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0",type="raidz",class="normal"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0",type="checksum"}', values: 3x20}
      - {series: 'zfs_vdev_info{job="e",instance="loki",pool="tank",vdev="raidz2-0/sda",type="disk",class="normal",disk="sda"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="loki",pool="tank",vdev="raidz2-0/sda",type="checksum"}', values: 3x20}
      - {series: 'zfs_vdev_info{job="e",instance="loki",pool="tank",vdev="raidz2-0/sdb",type="disk",class="normal",disk="sdb"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="loki",pool="tank",vdev="raidz2-0/sdb",type="checksum"}', values: 3x20}
      - {series: 'zfs_vdev_info{job="e",instance="loki",pool="tank",vdev="raidz2-0/sdc",type="disk",class="normal",disk="sdc"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="loki",pool="tank",vdev="raidz2-0/sdc",type="checksum"}', values: 3x20}
      - {series: 'zfs_vdev_info{job="e",instance="loki",pool="tank",vdev="raidz2-0/sdd",type="disk",class="normal",disk="sdd"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="loki",pool="tank",vdev="raidz2-0/sdd",type="checksum"}', values: 0x20}
      - {series: 'zfs_vdev_info{job="e",instance="loki",pool="tank",vdev="raidz2-0/sde",type="disk",class="normal",disk="sde"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="loki",pool="tank",vdev="raidz2-0/sde",type="checksum"}', values: 0x20}
      - {series: 'zfs_vdev_info{job="e",instance="loki",pool="tank",vdev="raidz2-0/sdf",type="disk",class="normal",disk="sdf"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="loki",pool="tank",vdev="raidz2-0/sdf",type="checksum"}', values: 0x20}
    alert_rule_test:
      - {alertname: ZfsErrorsOnMostDisks, eval_time: 5m, exp_alerts: []}

  - name: the alerts of the pool say the same when ZFS has marked the disks
    interval: 1m
    input_series:
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",type="disk",class="normal",disk="sda"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",type="checksum"}', values: 30x20}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdb",type="disk",class="normal",disk="sdb"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdb",type="checksum"}', values: 30x20}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdc",type="disk",class="normal",disk="sdc"}', values: 1x20}
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="raidz2-0/sdc",type="checksum"}', values: 30x20}
      - {series: 'zfs_pool_state{job="e",instance="odin",pool="tank",state="degraded"}', values: 1x20}
      - {series: 'zfs_pool_data_errors{job="e",instance="odin",pool="tank"}', values: 2x20}
      - {series: 'zfs_vdev_redundancy_remaining{job="e",instance="odin",pool="tank",vdev="raidz2-0"}', values: 0x20}
      - {series: 'zfs_vdev_redundancy_designed{job="e",instance="odin",pool="tank",vdev="raidz2-0"}', values: 2x20}
      - {series: 'zfs_disk_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",guid="7",name="serial …SK08",serial="SK08"}', values: 1x20}
      - {series: 'zfs_disk_repair_order{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",step="check",state="degraded"}', values: 1x20}
      - {series: 'zfs_disk_next_step_info{job="e",instance="odin",pool="tank",vdev="raidz2-0/sda",action="As the exporter says."}', values: 1x20}
    alert_rule_test:
      - alertname: ZfsPoolDegraded
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 300 300 ZfsPoolDegraded/warning/e/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank DEGRADED. Replace no disk yet, check controller and cables"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: As the exporter says.
              description: >-
                tank is DEGRADED, but still serves all its data. Disk: serial …SK08 is degraded (serial
                SK08, guid 7).
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsPoolDegraded
      - alertname: ZfsRedundancyExhausted
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: e, instance: odin, pool: tank, vdev: raidz2-0}
            exp_annotations:
              evidence: "fault 300 300 ZfsRedundancyExhausted/critical/e/odin/tank/raidz2-0\ninterval 60"
              subjects: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. Replace no disk yet, check controller and cables"
              over: "odin: pool tank, lost redundancy alert cleared"
              action: As the exporter says.
              description: >-
                If one more disk of the same vdev fails, all data on tank is lost. Disk: serial …SK08 is
                degraded (serial SK08, guid 7).
              condition: zfs_vdev_redundancy_remaining <= 0
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsRedundancyExhausted
      - alertname: ZfsDataErrors
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: e, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 300 300 ZfsDataErrors/critical/e/odin/tank\ninterval 60"
              summary: "odin: pool tank has damaged files (2 errors). Restore them from a backup"
              over: "odin: pool tank, damaged files alert cleared"
              action: >-
                Most disks have errors: replace none yet, and check controller, cables, power supply and memory first. List the files: `sudo zpool status -v tank`. Then follow the runbook: restore each from a backup, destroy the snapshots on the list, scrub and clear.
              description: >-
                ZFS found data on tank that it could not repair from any copy. Reading it returns an error. All other data is fine.
              condition: zfs_pool_data_errors > 0
              runbook_url: /runbooks/ZfsDataErrors
