# Damaged files, disks that give errors. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 15s

tests:
  - name: one error, then three, then none
    interval: 15s
    input_series:
      - series: zfs_pool_data_errors{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 0x3 1x3 3x3 0x10
      - series: zfs_pool_data_errors{job="gjallarhorn-exporter",instance="odin",pool="backup"}
        values: 0x40
    alert_rule_test:
      - {alertname: ZfsDataErrors, eval_time: 45s, exp_alerts: []}
      - alertname: ZfsDataErrors
        eval_time: 1m
        exp_alerts:
          - exp_labels: &pool {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 60 60 ZfsDataErrors/critical/gjallarhorn-exporter/odin/tank\ninterval 15"
              summary: "odin: pool tank has damaged files (1 error). Restore them from a backup"
              <<: &damaged
                over: "odin: pool tank, damaged files alert cleared"
                action: >-
                  List the files: `sudo zpool status -v tank`. Then follow the runbook: restore each from a backup, destroy the snapshots on the list, scrub and clear.
                description: >-
                  ZFS found data on tank that it could not repair from any copy. Reading it returns an error. All other data
                  is fine.
                condition: 'zfs_pool_data_errors > 0'
                runbook_url: /runbooks/ZfsDataErrors
      - alertname: ZfsDataErrors
        eval_time: 2m
        exp_alerts:
          - exp_labels: *pool
            exp_annotations: {evidence: "fault 120 120 ZfsDataErrors/critical/gjallarhorn-exporter/odin/tank\ninterval 15", summary: "odin: pool tank has damaged files (3 errors). Restore them from a backup", <<: *damaged}
      - {alertname: ZfsDataErrors, eval_time: 3m, exp_alerts: []}

  - name: a report that stops repairs no file
    interval: 1m
    input_series:
      - series: zfs_pool_data_errors{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 3x5 stale
    promql_expr_test:
      - expr: count(ALERTS{alertname="ZfsDataErrors",alertstate="firing"})
        eval_time: 10m
        exp_samples: [{value: 1}]

  - name: errors of all kinds on one disk are one alert, told after two minutes, over after a clear
    interval: 15s
    input_series:
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/ata-WDC_WD40EFRX_WD-WCC7K0AB1234",type="read"}
        values: 0x3 1x20 0x60
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/ata-WDC_WD40EFRX_WD-WCC7K0AB1234",type="checksum"}
        values: 0x7 13x16 0x60
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/ata-WDC_WD40EFRX_WD-WCC7K0AB1234",type="trim"}
        values: 100x90
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/ata-WDC_WD40EFRX_WD-WCC7K0AB1234",type="disk",class="normal",disk="ata-WDC_WD40EFRX_WD-WCC7K0AB1234"}
        values: 1x90
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/ata-WDC_WD40EFRX_WD-WCC7K0AB1234",state="online"}
        values: 1x90
    alert_rule_test:
      - {alertname: ZfsDeviceErrors, eval_time: 2m45s, exp_alerts: []}
      - alertname: ZfsDeviceErrors
        eval_time: 3m
        exp_alerts:
          - exp_labels: &disk
              severity: warning
              job: gjallarhorn-exporter
              instance: odin
              pool: tank
              vdev: mirror-0/ata-WDC_WD40EFRX_WD-WCC7K0AB1234
              disk: ata-WDC_WD40EFRX_WD-WCC7K0AB1234
            exp_annotations:
              evidence: "fault 180 180 ZfsDeviceErrors/warning/gjallarhorn-exporter/odin/tank/mirror-0/ata-WDC_WD40EFRX_WD-WCC7K0AB1234\ninterval 15"
              summary: "odin: disk …1234 in pool tank has 14 errors. Check its cable and SMART"
              guid: ""
              new_device: ""
              <<: &errors
                over: "odin: disk …1234 in pool tank, errors alert cleared"
                action: >-
                  Find the cause: `sudo smartctl -iHA DISK`. If it was a cable: `sudo zpool clear tank` and `sudo zpool scrub tank`. If it is the disk:
                  `sudo zpool replace tank OLD NEW`.
                description: >-
                  Disk ata-WDC_WD40EFRX_WD-WCC7K0AB1234 (mirror-0/ata-WDC_WD40EFRX_WD-WCC7K0AB1234) has had read, write or
                  checksum errors since the pool was imported or last cleared. ZFS repaired what it could from the other
                  disks.
                condition: 'zfs_vdev_errors_total{type=~"read|write|checksum"} > 0'
                runbook_url: /runbooks/ZfsDeviceErrors
    promql_expr_test:
      # Cleared (or imported anew) at 6m15s: the counters start from 0.
      - expr: count(ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"})
        eval_time: 6m
        exp_samples: [{value: 1}]
      - expr: ALERTS{alertname="ZfsDeviceErrors"}
        eval_time: 6m30s
        exp_samples: []

  - name: a single error says so; errors of a disk that was taken out, of a vdev above disks, or of a twin elsewhere are not told
    interval: 15s
    input_series:
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",type="write"}
        values: 1x40
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",type="disk",disk="sda"}
        values: 1x40
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",state="online"}
        values: 1x40
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",type="write"}
        values: 9x40
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",type="disk",disk="sdb"}
        values: 1x40
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",state="online"}
        values: 0x40
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0",type="checksum"}
        values: 9x40
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0",type="mirror"}
        values: 1x40
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0",state="online"}
        values: 1x40
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="loki",pool="tank",vdev="mirror-0/sda",type="write"}
        values: 0x40
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="loki",pool="tank",vdev="mirror-0/sda",type="disk",disk="sda"}
        values: 1x40
      - series: zfs_vdev_state{job="gjallarhorn-exporter",instance="loki",pool="tank",vdev="mirror-0/sda",state="online"}
        values: 1x40
    alert_rule_test:
      - alertname: ZfsDeviceErrors
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0/sda, disk: sda}
            exp_annotations:
              evidence: "fault 300 300 ZfsDeviceErrors/warning/gjallarhorn-exporter/odin/tank/mirror-0/sda\ninterval 15"
              summary: "odin: disk sda in pool tank has 1 error. Check its cable and SMART"
              over: "odin: disk sda in pool tank, errors alert cleared"
              action: >-
                Find the cause: `sudo smartctl -iHA DISK`. If it was a cable: `sudo zpool clear tank` and `sudo zpool scrub tank`. If it is the disk: `sudo zpool
                replace tank OLD NEW`.
              description: >-
                Disk sda (mirror-0/sda) has had read, write or checksum errors since the pool was imported or last cleared.
                ZFS repaired what it could from the other disks.
              condition: 'zfs_vdev_errors_total{type=~"read|write|checksum"} > 0'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsDeviceErrors
