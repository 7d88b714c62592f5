# Which disk an alert names, and its command. The other files have the series of an older exporter. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: a disk is gone; a second one is taken offline; the first is replaced
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}'
        values: 1x30
      - series: 'zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 1x4 0x4 1x4
      - series: 'zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0"}'
        values: 1x4 0x4 1x4
      - series: 'zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0"}'
        values: 2x14
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdd",guid="9184716305528843071",name="bay 3, serial …K7PZ",serial="WD-WCC7K0AK7PZ",model="WDC WD40EFRX",replace="zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdb",guid="4410963287752019356",name="bay 5, serial …9XQ2",serial="WD-WCC7K0A9XQ2",model="WDC WD40EFRX",replace="zpool replace tank 4410963287752019356 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_disk_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdd"}'
        values: 4000787030016x30
      - series: 'zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdd",state="removed"}'
        values: 1x9 stale
      - series: 'zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdb",state="offline"}'
        values: _x5 1x20
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdd",step="replace",state="removed"}'
        values: 1x9 stale
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdb",step="online",state="offline"}'
        values: _x5 2x4 1x9
    alert_rule_test:
      - alertname: ZfsPoolDegraded
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 180 180 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank lost a disk (bay 3, serial …K7PZ), can lose 1 more. Replace it"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: "Replace the disk (bay 3, serial …K7PZ): `sudo zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW`, where NEW is the new disk. If only a cable was loose: `sudo zpool online tank 9184716305528843071`."
              description: "tank is DEGRADED, but still serves all its data. The disk is gone (WDC WD40EFRX, 4 TB)."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: "9184716305528843071"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsPoolDegraded
      - alertname: ZfsPoolDegraded
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 420 420 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank lost 2 disks, can lose 0 more. Replace bay 3, serial …K7PZ first"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: "Replace the disk (bay 3, serial …K7PZ): `sudo zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW`, where NEW is the new disk. If only a cable was loose: `sudo zpool online tank 9184716305528843071`."
              description: "tank is DEGRADED, but still serves all its data. The most urgent disk is gone (WDC WD40EFRX, 4 TB). Next: bay 5, serial …9XQ2 is offline (WDC WD40EFRX, serial WD-WCC7K0A9XQ2, guid 4410963287752019356)."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: "9184716305528843071"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsPoolDegraded
      - alertname: ZfsRedundancyExhausted
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: raidz2-0}
            exp_annotations:
              evidence: "fault 420 420 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/raidz2-0\ninterval 60"
              subjects: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. Replace bay 3, serial …K7PZ now"
              over: "odin: pool tank, lost redundancy alert cleared"
              action: "Replace the disk (bay 3, serial …K7PZ): `sudo zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW`, where NEW is the new disk. If only a cable was loose: `sudo zpool online tank 9184716305528843071`."
              description: "If one more disk of the same vdev fails, all data on tank is lost. The most urgent disk is gone (WDC WD40EFRX, 4 TB). Next: bay 5, serial …9XQ2 is offline (WDC WD40EFRX, serial WD-WCC7K0A9XQ2, guid 4410963287752019356)."
              condition: 'zfs_vdev_redundancy_remaining <= 0'
              guid: "9184716305528843071"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsRedundancyExhausted
      - alertname: ZfsPoolDegraded
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 720 720 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank lost a disk (bay 5, serial …9XQ2), can lose 1 more. Bring it online"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: "Run `sudo zpool online tank 4410963287752019356`. If the disk (bay 5, serial …9XQ2) is broken: `sudo zpool replace tank 4410963287752019356 /dev/disk/by-id/NEW`, where NEW is the new disk."
              description: "tank is DEGRADED, but still serves all its data. The disk is offline."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: "4410963287752019356"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsPoolDegraded

  - name: a disk of the other mirror fails while the spare is filled; it has an alert of its own, which stays
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}'
        values: 1x30
      - series: 'zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 0x30
      - series: 'zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 0x9 1x9
      - series: 'zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 1x30
      - series: 'zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-1"}'
        values: 1x4 0x20
      - series: 'zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-1"}'
        values: 1x30
      - series: 'zfs_pool_spares{job="gjallarhorn-exporter",instance="odin",pool="tank",state="inuse"}'
        values: 1x30
      - series: 'zfs_pool_condition{job="gjallarhorn-exporter",instance="odin",pool="tank",condition="resilvering"}'
        values: 1x9 0x9
      - series: 'zfs_scan_remaining_seconds{job="gjallarhorn-exporter",instance="odin",pool="tank",function="resilver"}'
        values: 9000x9 stale
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/spare-0/sda",guid="9184716305528843071",name="bay 3, serial …K7PZ",serial="WD-WCC7K0AK7PZ",model="WDC WD40EFRX",replace="zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-1/sdb",guid="4410963287752019356",name="bay 5, serial …9XQ2",serial="WD-WCC7K0A9XQ2",model="WDC WD40EFRX",replace="zpool replace tank 4410963287752019356 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/spare-0/sda",state="removed"}'
        values: 1x30
      - series: 'zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-1/sdb",state="faulted"}'
        values: _x5 1x20
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/spare-0/sda",step="wait",state="removed"}'
        values: 1x4 2x4 stale
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/spare-0/sda",step="spared",state="removed"}'
        values: _x10 2x9
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-1/sdb",step="replace",state="faulted"}'
        values: _x5 1x20
    alert_rule_test:
      - alertname: ZfsPoolDegraded
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 180 180 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank lost a disk (bay 3, serial …K7PZ), can lose 0 more. Spare is resilvering, 3 h left"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: "Let the resilver finish, and pull no disk until then. Its progress: `sudo zpool status tank`."
              description: "tank is DEGRADED, but still serves all its data. Disk: bay 3, serial …K7PZ is gone (WDC WD40EFRX, serial WD-WCC7K0AK7PZ, guid 9184716305528843071)."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsPoolDegraded
      - alertname: ZfsRedundancyExhausted
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0}
            exp_annotations:
              evidence: "fault 420 420 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-0\ninterval 60"
              subjects: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. Resilvering, 3 h left"
              over: "odin: pool tank, lost redundancy alert cleared"
              action: "Let the resilver finish, and pull no disk until then. Its progress: `sudo zpool status tank`."
              description: "If one more disk of the same vdev fails, all data on tank is lost. Disk: bay 3, serial …K7PZ is gone (WDC WD40EFRX, serial WD-WCC7K0AK7PZ, guid 9184716305528843071)."
              condition: 'zfs_vdev_redundancy_remaining <= 0'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsRedundancyExhausted
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-1}
            exp_annotations:
              evidence: "fault 420 420 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-1\ninterval 60"
              subjects: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. Replace bay 5, serial …9XQ2 now"
              over: "odin: pool tank, lost redundancy alert cleared"
              action: "Replace the disk (bay 5, serial …9XQ2): `sudo zpool replace tank 4410963287752019356 /dev/disk/by-id/NEW`, where NEW is the new disk. If only a cable was loose: `sudo zpool clear tank 4410963287752019356`."
              description: "If one more disk of the same vdev fails, all data on tank is lost. The disk is faulted."
              condition: 'zfs_vdev_redundancy_remaining <= 0'
              guid: "4410963287752019356"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsRedundancyExhausted
      - alertname: ZfsRedundancyExhausted
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-1}
            exp_annotations:
              evidence: "fault 720 720 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-1\ninterval 60"
              subjects: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. Replace bay 5, serial …9XQ2 now"
              over: "odin: pool tank, lost redundancy alert cleared"
              action: "Replace the disk (bay 5, serial …9XQ2): `sudo zpool replace tank 4410963287752019356 /dev/disk/by-id/NEW`, where NEW is the new disk. If only a cable was loose: `sudo zpool clear tank 4410963287752019356`."
              description: "If one more disk of the same vdev fails, all data on tank is lost. The disk is faulted."
              condition: 'zfs_vdev_redundancy_remaining <= 0'
              guid: "4410963287752019356"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsRedundancyExhausted
      - alertname: ZfsPoolDegraded
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 720 720 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank lost 2 disks, can lose 0 more. Replace bay 5, serial …9XQ2 first"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: "Replace the disk (bay 5, serial …9XQ2): `sudo zpool replace tank 4410963287752019356 /dev/disk/by-id/NEW`, where NEW is the new disk. If only a cable was loose: `sudo zpool clear tank 4410963287752019356`."
              description: "tank is DEGRADED, but still serves all its data. The most urgent disk is faulted. Next: bay 3, serial …K7PZ is gone, a spare has its data (WDC WD40EFRX, serial WD-WCC7K0AK7PZ, guid 9184716305528843071)."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: "4410963287752019356"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsPoolDegraded

  - name: a disk with errors that is slow, and a dead spare
    interval: 1m
    input_series:
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",guid="9184716305528843071",name="bay 3, serial …K7PZ",serial="WD-WCC7K0AK7PZ",model="WDC WD40EFRX",device="sda",slot="pci-0000:00:17.0-ata-3.0",replace="zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",type="disk",class="normal",disk="sda"}'
        values: 1x30
      - series: 'zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",state="online"}'
        values: 1x30
      - series: 'zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",type="checksum"}'
        values: 35x30
      - series: 'zfs_vdev_slow_ios_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda"}'
        values: 0x4 2x20
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="wwn-0x5000c500a0000009",guid="4410963287752019356",name="bay 5, serial …9XQ2",serial="WD-WCC7K0A9XQ2",model="WDC WD40EFRX",replace="zpool remove tank 4410963287752019356 && zpool add tank spare /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="wwn-0x5000c500a0000009",type="disk",class="spare",disk="wwn-0x5000c500a0000009"}'
        values: 1x30
      - series: 'zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="wwn-0x5000c500a0000009",state="faulted"}'
        values: 1x30
    alert_rule_test:
      - alertname: ZfsDeviceErrors
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0/sda, disk: sda}
            exp_annotations:
              evidence: "fault 360 360 ZfsDeviceErrors/warning/gjallarhorn-exporter/odin/tank/mirror-0/sda\ninterval 60"
              summary: "odin: disk (bay 3, serial …K7PZ) in pool tank has 35 errors. Check its cable and SMART"
              over: "odin: disk (bay 3, serial …K7PZ) in pool tank, errors alert cleared"
              action: >-
                Find the cause: `sudo smartctl -iHA /dev/disk/by-path/pci-0000:00:17.0-ata-3.0`. If it was a cable: `sudo zpool clear tank` and `sudo zpool
                scrub tank`. If it is the disk (bay 3, serial …K7PZ): `sudo zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW`, where
                NEW is the new disk.
              description: "The disk (WDC WD40EFRX, serial WD-WCC7K0AK7PZ, guid 9184716305528843071) has had read, write or checksum errors since the pool was imported or last cleared. ZFS repaired what it could from the other disks."
              condition: 'zfs_vdev_errors_total{type=~"read|write|checksum"} > 0'
              guid: "9184716305528843071"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsDeviceErrors
      - alertname: ZfsDiskSlow
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0/sda, disk: sda}
            exp_annotations:
              evidence: "fault 480 480 ZfsDiskSlow/warning/gjallarhorn-exporter/odin/tank/mirror-0/sda\ninterval 60"
              summary: "odin: disk (bay 3, serial …K7PZ) in pool tank is very slow to answer. Check its cable and SMART"
              over: "odin: disk (bay 3, serial …K7PZ) in pool tank, slow disk alert cleared"
              action: "Find the cause: `sudo smartctl -iHA /dev/disk/by-path/pci-0000:00:17.0-ata-3.0` and `sudo dmesg -T | tail -50`. If it is the disk (bay 3, serial …K7PZ), replace it before it fails: `sudo zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW`, where NEW is the new disk."
              description: "The disk (WDC WD40EFRX, serial WD-WCC7K0AK7PZ, guid 9184716305528843071) had 2 slow requests within the last hour: it took over 30 seconds, or ZFS 2.4 stopped reading from it for a while. One slow disk slows down the whole pool."
              condition: 'increase(zfs_vdev_slow_ios_total[1h]) > 0'
              guid: "9184716305528843071"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsDiskSlow
      - alertname: ZfsSpareFailed
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: wwn-0x5000c500a0000009, disk: wwn-0x5000c500a0000009, class: spare}
            exp_annotations:
              evidence: "fault 360 360 ZfsSpareFailed/warning/gjallarhorn-exporter/odin/tank/wwn-0x5000c500a0000009\ninterval 60"
              summary: "odin: spare disk (bay 5, serial …9XQ2) of pool tank failed, it cannot take over. Replace it"
              over: "odin: spare disk (bay 5, serial …9XQ2) of pool tank, alert cleared"
              action: "Check the cable of the disk (bay 5, serial …9XQ2). If it does not come back: `sudo zpool add tank spare /dev/disk/by-id/NEW`, then `sudo zpool remove tank 4410963287752019356`, where NEW is the new disk."
              description: "When the next disk of tank fails, nothing takes its place. Disk: WDC WD40EFRX, serial WD-WCC7K0A9XQ2."
              condition: 'zfs_vdev_state{state!="online"} == 1 and on (vdev) zfs_vdev_info{class=~"spare|cache"}'
              guid: "4410963287752019356"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsSpareFailed

  - name: a disk that ZFS calls DEGRADED is named with its errors
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}'
        values: 1x30
      - series: 'zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 1x30
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",guid="9184716305528843071",name="bay 3, serial …K7PZ",serial="WD-WCC7K0AK7PZ",model="WDC WD40EFRX",device="sda",slot="pci-0000:00:17.0-ata-3.0",replace="zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",type="disk",class="normal",disk="sda"}'
        values: 1x30
      - series: 'zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",state="degraded"}'
        values: 1x30
      - series: 'zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",type="checksum"}'
        values: 35x30
      - series: 'zfs_disk_repair_order{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",step="replace",state="degraded"}'
        values: 1x30
    alert_rule_test:
      - alertname: ZfsPoolDegraded
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 180 180 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              subjects: ""
              summary: "odin: pool tank has a disk with 35 errors (bay 3, serial …K7PZ), can lose 1 more. Replace it"
              over: "odin: pool tank, DEGRADED alert cleared"
              action: "Replace the disk (bay 3, serial …K7PZ): `sudo zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW`, where NEW is the new disk. If only a cable was loose: `sudo zpool clear tank 9184716305528843071`."
              description: "tank is DEGRADED, but still serves all its data. The disk is degraded."
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: "9184716305528843071"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsPoolDegraded
      - alertname: ZfsDeviceErrors
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0/sda, disk: sda, state: degraded}
            exp_annotations:
              evidence: "fault 180 180 ZfsDeviceErrors/warning/gjallarhorn-exporter/odin/tank/mirror-0/sda\ninterval 60"
              summary: "odin: disk (bay 3, serial …K7PZ) in pool tank has 35 errors. ZFS calls it DEGRADED"
              over: "odin: disk (bay 3, serial …K7PZ) in pool tank, errors alert cleared"
              action: >-
                Find the cause: `sudo smartctl -iHA /dev/disk/by-path/pci-0000:00:17.0-ata-3.0`. If it was a cable: `sudo zpool clear tank` and `sudo zpool
                scrub tank`. If it is the disk (bay 3, serial …K7PZ): `sudo zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW`, where
                NEW is the new disk.
              description: "The disk (WDC WD40EFRX, serial WD-WCC7K0AK7PZ, guid 9184716305528843071) has had read, write or checksum errors since the pool was imported or last cleared. ZFS repaired what it could from the other disks."
              condition: 'zfs_vdev_errors_total{type=~"read|write|checksum"} > 0'
              guid: "9184716305528843071"
              new_device: "/dev/disk/by-id/NEW"
              runbook_url: /runbooks/ZfsDeviceErrors

  - name: the failed disks of a suspended pool are listed
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="suspended"}'
        values: 1x30
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",guid="9184716305528843071",name="bay 3, serial …K7PZ",serial="WD-WCC7K0AK7PZ",model="WDC WD40EFRX",replace="zpool replace tank 9184716305528843071 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",guid="4410963287752019356",name="bay 5, serial …9XQ2",serial="WD-WCC7K0A9XQ2",model="WDC WD40EFRX",replace="zpool replace tank 4410963287752019356 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_disk_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-1/sdc",guid="1",name="bay 6, serial …FINE",serial="FINE",model="WDC WD40EFRX",replace="zpool replace tank 1 /dev/disk/by-id/NEW"}'
        values: 1x30
      - series: 'zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",state="removed"}'
        values: 1x30
      - series: 'zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",type="write"}'
        values: 9x30
      - series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",type="disk"}'
        values: 1x30
    alert_rule_test:
      - alertname: ZfsPoolSuspended
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, state: suspended}
            exp_annotations:
              evidence: "fault 60 60 ZfsPoolSuspended/critical/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: pool tank SUSPENDED, all writes stopped, 2 disks of mirror-0 failed"
              over: "odin: pool tank, SUSPENDED alert cleared"
              action: "Reconnect the disks (cable, power, enclosure), then run `sudo zpool clear tank`. Do not reboot before that: unsaved writes are still in memory."
              description: "Too many disks of tank failed at once. ZFS holds all writes until they are back, and programs that write to the pool hang. Data already on disk is safe. Failed: bay 3, serial …K7PZ; bay 5, serial …9XQ2."
              condition: 'zfs_pool_state{state="suspended"} == 1'
              runbook_url: /runbooks/ZfsPoolSuspended

  - name: a new side is attached and the dead one detached; the alert ends with the resilver
    interval: 1m
    input_series:
      - series: 'zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 0x9 1x9
      - series: 'zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 1x4 0x4 1x9
      - series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0",type="mirror"}'
        values: 1x30
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="ZfsRedundancyExhausted"}) or vector(0)', eval_time: 8m, exp_samples: [{value: 1}]}
      - {expr: 'count(ALERTS{alertname="ZfsRedundancyExhausted"}) or vector(0)', eval_time: 11m, exp_samples: [{value: 0}]}

  - name: the alerts of a pool end within minutes of its destruction
    interval: 1m
    input_series:
      - series: 'zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 0x9 stale
      - series: 'zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}'
        values: 1x9 stale
      - series: 'zfs_pool_available_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 0x9 stale
      - series: 'zfs_pool_usable_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 1000x9 stale
      - series: 'zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 1000x9 stale
      - series: 'zfs_pool_removed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: _x11 600x20
    promql_expr_test:
      - {expr: 'count(ALERTS{severity="critical"}) or vector(0)', eval_time: 9m, exp_samples: [{value: 2}]}
      - {expr: 'count(ALERTS{severity="critical"}) or vector(0)', eval_time: 17m, exp_samples: [{value: 0}]}

  - name: a pool that never opened is given up
    interval: 1m
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="unavail"}'
        values: 1x4 stale
      - series: 'zfs_pool_expected{job="gjallarhorn-exporter",instance="odin",pool="tank"}'
        values: 1x4 stale
      - series: zfs_up{job="gjallarhorn-exporter",instance="odin"}
        values: 1x30
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="ZfsPoolUnavailable"}) or vector(0)', eval_time: 4m, exp_samples: [{value: 1}]}
      - {expr: 'count(ALERTS{alertname="ZfsPoolUnavailable"}) or vector(0)', eval_time: 11m, exp_samples: [{value: 0}]}
