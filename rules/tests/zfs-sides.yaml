# Disks that must stay out of their pool. Without `guid`, the page of the runbook fills no command in for them.
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: a mirror is back on its older side
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}'
        values: 1x9
      - series: 'zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 0x9
      - series: 'zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 0x9
      - series: 'zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 1x9
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",guid="91",name="bay 3, serial …K7PZ",replace="zpool replace tank 91 /dev/disk/by-id/NEW"}'
        values: 1x9
      - series: 'zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",state="cant_open"}'
        values: 1x9
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",step="newer",state="cant_open"}'
        values: 1x9
      - series: 'zfs_disk_next_step_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",action="Pool tank went back to an older state, and the disk (bay 3, serial …K7PZ) has newer data."}'
        values: 1x9
    alert_rule_test:
      - alertname: ZfsRedundancyExhausted
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0}
            exp_annotations:
              evidence: "fault 180 180 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-0\ninterval 60"
              subjects: ""
              summary: "odin: pool tank went back to an older state. Do not connect the newer disk (bay 3, serial …K7PZ)"
              over: "odin: pool tank, lost redundancy alert cleared"
              action: "Pool tank went back to an older state, and the disk (bay 3, serial …K7PZ) has newer data."
              description: "tank was imported from disks that had left it earlier. It lacks all that was written after they left. The disk is gone."
              condition: zfs_vdev_redundancy_remaining <= 0
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsRedundancyExhausted
      - alertname: ZfsPoolDegraded
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 180 180 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank went back to an older state. Do not connect the newer disk (bay 3, serial …K7PZ)"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: "Pool tank went back to an older state, and the disk (bay 3, serial …K7PZ) has newer data."
              description: "tank was imported from disks that had left it earlier. It lacks all that was written after they left. The disk is gone."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsPoolDegraded

  - name: it was imported from its newer side, and the older one is not erased yet
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}'
        values: 1x9
      - series: 'zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 0x9
      - series: 'zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 0x9
      - series: 'zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 1x9
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",guid="91",name="bay 3, serial …K7PZ",replace="zpool replace tank 91 /dev/disk/by-id/NEW"}'
        values: 1x9
      - series: 'zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",state="cant_open"}'
        values: 1x9
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",step="leave",state="cant_open"}'
        values: 1x9
      - series: 'zfs_disk_next_step_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",action="The disk (bay 3, serial …K7PZ) still has the older state of pool tank."}'
        values: 1x9
    alert_rule_test:
      - alertname: ZfsRedundancyExhausted
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0}
            exp_annotations:
              evidence: "fault 180 180 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-0\ninterval 60"
              subjects: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. Do not connect bay 3, serial …K7PZ yet"
              over: "odin: pool tank, lost redundancy alert cleared"
              action: "The disk (bay 3, serial …K7PZ) still has the older state of pool tank."
              description: "If one more disk of the same vdev fails, all data on tank is lost. The disk is gone."
              condition: zfs_vdev_redundancy_remaining <= 0
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsRedundancyExhausted
      - alertname: ZfsPoolDegraded
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 180 180 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank lost a disk (bay 3, serial …K7PZ), can lose 0 more. Do not connect it yet"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: "The disk (bay 3, serial …K7PZ) still has the older state of pool tank."
              description: "tank is DEGRADED, but still serves all its data. The disk is gone."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsPoolDegraded

  - name: the older side fails too
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="suspended"}'
        values: 1x9
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",guid="91",name="bay 3, serial …K7PZ"}'
        values: 1x9
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",step="newer",state="cant_open"}'
        values: 1x9
    alert_rule_test:
      - alertname: ZfsPoolSuspended
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, state: suspended}
            exp_annotations:
              evidence: "fault 180 180 ZfsPoolSuspended/critical/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: pool tank SUSPENDED, all writes stopped. Check disk cables and power"
              over: "odin: pool tank, SUSPENDED alert cleared"
              action: >-
                Leave the disk (bay 3, serial …K7PZ) disconnected: it has newer data than the pool. Reconnect the disks (cable, power,
                enclosure), then run `sudo zpool clear tank`. Do not reboot before that: unsaved writes are still in memory.
              description: >-
                Too many disks of tank failed at once. ZFS holds all writes until they are back, and programs that write to the pool hang.
                Data already on disk is safe.
              condition: 'zfs_pool_state{state="suspended"} == 1'
              runbook_url: /runbooks/ZfsPoolSuspended
