# Disks that are slow, spares that are dead, resilvers that do not move. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: a slow disk is told for an hour after its last slow request; old counts and other disks are not
    interval: 1m
    input_series:
      - series: zfs_vdev_slow_ios_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/wwn-0x5000c500a0000003"}
        values: 4x9 6x200
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/wwn-0x5000c500a0000003",type="disk",class="normal",disk="wwn-0x5000c500a0000003"}
        values: 1x210
      - series: zfs_vdev_slow_ios_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdb"}
        values: 9x210
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdb",type="disk",class="normal",disk="sdb"}
        values: 1x210
      # The kernel counts on the vdev above the disk, too.
      - series: zfs_vdev_slow_ios_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0"}
        values: 4x9 6x200
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0",type="raidz",class="normal",disk=""}
        values: 1x210
    alert_rule_test:
      - {alertname: ZfsDiskSlow, eval_time: 11m, exp_alerts: []}
      - alertname: ZfsDiskSlow
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: raidz2-0/wwn-0x5000c500a0000003, disk: wwn-0x5000c500a0000003}
            exp_annotations:
              evidence: "fault 720 720 ZfsDiskSlow/warning/gjallarhorn-exporter/odin/tank/raidz2-0/wwn-0x5000c500a0000003\ninterval 60"
              summary: "odin: disk …0003 in pool tank is very slow to answer. Check its cable and SMART"
              over: "odin: disk …0003 in pool tank, slow disk alert cleared"
              action: >-
                Find the cause: `sudo smartctl -iHA DISK` and `sudo dmesg -T | tail -50`. If it is the disk, replace it before it fails:
                `sudo zpool replace tank OLD NEW`.
              description: >-
                Disk wwn-0x5000c500a0000003 (raidz2-0/wwn-0x5000c500a0000003) had 2 slow requests within the last hour: it took over
                30 seconds, or ZFS 2.4 stopped reading from it for a while. One slow disk slows down the whole pool.
              condition: 'increase(zfs_vdev_slow_ios_total[1h]) > 0'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsDiskSlow
      - {alertname: ZfsDiskSlow, eval_time: 1h25m, exp_alerts: []}

  - name: a dead spare is told, a dead cache too; a spare at work and one that is ready are not
    interval: 1m
    input_series:
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="wwn-0x5000c500a0000009",state="faulted"}
        values: 0x4 1x30
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="wwn-0x5000c500a0000009",state="online"}
        values: 1x4 0x30
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="wwn-0x5000c500a0000009",type="disk",class="spare",disk="wwn-0x5000c500a0000009"}
        values: 1x40
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="sdx",state="cant_open"}
        values: 1x40
      - series: zfs_vdev_aux{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="sdx",reason="spared"}
        values: 1x40
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="sdx",type="disk",class="spare",disk="sdx"}
        values: 1x40
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="loki",pool="tank",vdev="nvme0n1",state="removed"}
        values: 1x40
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="loki",pool="tank",vdev="nvme0n1",type="disk",class="cache",disk="nvme0n1"}
        values: 1x40
    alert_rule_test:
      - {alertname: ZfsSpareFailed, eval_time: 4m, exp_alerts: []}
      - alertname: ZfsSpareFailed
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: wwn-0x5000c500a0000009, class: spare, disk: wwn-0x5000c500a0000009}
            exp_annotations:
              evidence: "fault 600 600 ZfsSpareFailed/warning/gjallarhorn-exporter/odin/tank/wwn-0x5000c500a0000009\ninterval 60"
              summary: "odin: spare disk of pool tank failed, it cannot take over. Replace it"
              over: "odin: spare disk of pool tank, alert cleared"
              action: "See what is wrong with it: `sudo zpool status tank`. The runbook says how to replace it."
              description: "When the next disk of tank fails, nothing takes its place."
              condition: 'zfs_vdev_state{state!="online"} == 1 and on (vdev) zfs_vdev_info{class=~"spare|cache"}'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsSpareFailed
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: loki, pool: tank, vdev: nvme0n1, class: cache, disk: nvme0n1}
            exp_annotations:
              evidence: "fault 600 600 ZfsSpareFailed/warning/gjallarhorn-exporter/loki/tank/nvme0n1\ninterval 60"
              summary: "loki: cache disk of pool tank failed. Replace it"
              over: "loki: cache disk of pool tank, alert cleared"
              action: "See what is wrong with it: `sudo zpool status tank`. The runbook says how to replace it."
              description: "The data of tank is safe, reading it may be slower."
              condition: 'zfs_vdev_state{state!="online"} == 1 and on (vdev) zfs_vdev_info{class=~"spare|cache"}'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsSpareFailed

  - name: a resilver that copies nothing for three hours is told; one that moves now and then is not
    interval: 1m
    input_series:
      - series: zfs_scan_active{job="gjallarhorn-exporter",instance="odin",pool="tank",function="resilver"}
        values: 1x400
      - series: zfs_scan_issued_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank",function="resilver"}
        values: 0+100x30 3000x370
      - series: zfs_scan_active{job="gjallarhorn-exporter",instance="odin",pool="busy",function="resilver"}
        values: 1x400
      - series: zfs_scan_issued_bytes{job="gjallarhorn-exporter",instance="odin",pool="busy",function="resilver"}
        values: 0x150 1x150 2x100
      # It finished long ago.
      - series: zfs_scan_active{job="gjallarhorn-exporter",instance="odin",pool="calm",function="resilver"}
        values: 0x400
      - series: zfs_scan_issued_bytes{job="gjallarhorn-exporter",instance="odin",pool="calm",function="resilver"}
        values: 5000x400
    alert_rule_test:
      - {alertname: ZfsResilverStalled, eval_time: 3h40m, exp_alerts: []}
      - alertname: ZfsResilverStalled
        eval_time: 3h50m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, function: resilver}
            exp_annotations:
              evidence: "fault 13800 13800 ZfsResilverStalled/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: pool tank has not resilvered anything for 3 hours. Check dmesg -T"
              over: "odin: pool tank, stalled resilver alert cleared"
              action: >-
                Look for a disk that is slow or resets: `sudo dmesg -T | tail -50`, `sudo zpool iostat -v tank 5`.
              description: >-
                Until the resilver has finished, tank can lose fewer disks than it was built for.
              condition: 'changes(zfs_scan_issued_bytes{function="resilver"}[15m]) == 0'
              runbook_url: /runbooks/ZfsResilverStalled
