# Things that get another name while their alert fires. tests/suite/tests/gaps/renames.rs does that to every alert.
rule_files: [../essential/hosts.yaml, ../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: the text names the letter that a disk has now, and the disk that took its letter gets an alert of its own
    interval: 1m
    input_series:
      - {series: 'smartctl_device{job="s",instance="odin",device="sda",serial_number="A",model_name="Red"}', values: 1x7 stale}
      - {series: 'smartctl_device{job="s",instance="odin",device="sdb",serial_number="A",model_name="Red"}', values: _x8 1x12}
      - {series: 'smartctl_device{job="s",instance="odin",device="sda",serial_number="B",model_name="Red"}', values: _x8 1x12}
      - {series: 'smartctl_device_smart_status{job="s",instance="odin",device="sda"}', values: 0x7 1x3 0x8}
      - {series: 'smartctl_device_smart_status{job="s",instance="odin",device="sdb"}', values: _x8 0x12}
    alert_rule_test:
      - alertname: DiskFailing
        eval_time: 18m
        exp_alerts:
          - exp_labels: {job: s, instance: odin, device: sda, severity: warning}
            exp_annotations:
              summary: "odin: disk sdb reports that it is failing. Check its backup, then replace it"
              over: "odin: disk sdb, failing disk alert cleared"
              action: Make sure that there is a good backup of what is on it, then replace it. It is a Red with the serial number A.
              evidence: "fault 1080 1080 DiskFailing/warning/s/odin/sda\ninterval 60"
              <<: &failing
                description: Disks that report this often stop within days or weeks. In a ZFS pool, the other disks still have the data.
                condition: smartctl_device_smart_status == 0 or smartctl_device_critical_warning > 0
                runbook_url: /runbooks/DiskFailing
          - exp_labels: {job: s, instance: odin, device: sda, alert_subject: B, severity: warning}
            exp_annotations:
              <<: *failing
              summary: "odin: disk sda reports that it is failing. Check its backup, then replace it"
              over: "odin: disk sda, failing disk alert cleared"
              action: Make sure that there is a good backup of what is on it, then replace it. It is a Red with the serial number B.
              evidence: "fault 1080 1080 DiskFailing/warning/s/odin/sda/B\ninterval 60"

  - name: hosts behind two ports, the pods of a DaemonSet and those of a StatefulSet each have their own alert
    interval: 1m
    input_series:
      - {series: 'zfs_pool_data_errors{job="e",instance="localhost:19134",pool="tank"}', values: 1x3}
      - {series: 'zfs_pool_data_errors{job="e",instance="localhost:19135",pool="tank"}', values: 1x3}
      - {series: 'zfs_pool_data_errors{job="e",instance="10.1.0.1:80",pool="tank"}', values: 1x3}
      - {series: 'zfs_pool_data_errors{job="e",instance="10.1.0.2:80",pool="tank"}', values: 1x3}
      - {series: 'zfs_pool_data_errors{job="e",instance="10.1.0.3:80",pool="tank"}', values: 1x3}
      - {series: 'zfs_pool_data_errors{job="e",instance="10.1.0.4:80",pool="tank"}', values: 1x3}
      - {series: 'up{job="e",instance="10.1.0.1:80",pod="zfs-exporter-x7k2p"}', values: 1x3}
      - {series: 'up{job="e",instance="10.1.0.2:80",pod="zfs-exporter-m4q8z"}', values: 1x3}
      - {series: 'up{job="e",instance="10.1.0.3:80",pod="store-0"}', values: 1x3}
      - {series: 'up{job="e",instance="10.1.0.4:80",pod="store-1"}', values: 1x3}
    promql_expr_test:
      - {expr: count(ALERTS), eval_time: 3m, exp_samples: [{labels: '{}', value: 6}]}

  - name: the advice changes when ZFS marks a disk that had errors before
    interval: 1m
    input_series:
      - {series: 'zfs_vdev_errors_total{job="e",instance="odin",pool="tank",vdev="mirror-0/sda",type="checksum"}', values: 3x4 60x3}
      - {series: 'zfs_vdev_info{job="e",instance="odin",pool="tank",vdev="mirror-0/sda",type="disk",disk="sda",guid="7"}', values: 1x8}
      - {series: 'zfs_vdev_state{job="e",instance="odin",pool="tank",vdev="mirror-0/sda",state="online"}', values: 1x4 0x3}
      - {series: 'zfs_vdev_state{job="e",instance="odin",pool="tank",vdev="mirror-0/sda",state="degraded"}', values: 0x4 1x3}
    alert_rule_test:
      - alertname: ZfsDeviceErrors
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: e, instance: odin, pool: tank, vdev: mirror-0/sda, disk: sda, severity: warning}
            exp_annotations:
              summary: "odin: disk sda in pool tank has 60 errors. ZFS calls it DEGRADED"
              over: "odin: disk sda in pool tank, errors alert cleared"
              action: >-
                Find the cause: `sudo smartctl -iHA DISK`. If it was a cable: `sudo zpool clear tank` and `sudo zpool scrub tank`. If it is the disk: `sudo zpool
                replace tank OLD NEW`.
              description: >-
                Disk sda (mirror-0/sda) has had read, write or checksum errors since the pool was imported or last cleared. ZFS repaired
                what it could from the other disks.
              evidence: "fault 360 360 ZfsDeviceErrors/warning/e/odin/tank/mirror-0/sda\ninterval 60"
              condition: zfs_vdev_errors_total{type=~"read|write|checksum"} > 0
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsDeviceErrors

  - name: an alert says that its data is missing, and a line break in its id stays out of the evidence
    interval: 1m
    input_series:
      - {series: 'zfs_pool_data_errors{job="a\nb",instance="odin",pool="tank"}', values: 1x2 stale}
    alert_rule_test:
      - alertname: ZfsDataErrors
        eval_time: 4m
        exp_alerts:
          - exp_labels: {job: "a\nb", instance: odin, pool: tank, severity: critical}
            exp_annotations:
              summary: "odin: pool tank has damaged files (1 error). Restore them from a backup"
              over: "odin: pool tank, damaged files alert cleared"
              action: "List the files: `sudo zpool status -v tank`. Then follow the runbook: restore each from a backup, destroy the snapshots on the list, scrub and clear."
              description: ZFS found data on tank that it could not repair from any copy. Reading it returns an error. All other data is fine.
              evidence: "no_data 240 120 ZfsDataErrors/critical/\"a\\nb/odin/tank\"\ninterval 60\nno data since 1970-01-01 00:02:00 +0000 UTC"
              condition: zfs_pool_data_errors > 0
              runbook_url: /runbooks/ZfsDataErrors
