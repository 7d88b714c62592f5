# Pools that are frozen, shut, silent or gone. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 15s

tests:
  - name: a suspended pool is told at once, and its twin on another host is not
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="suspended"}
        values: 0x3 1x20 0x20
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="backup",state="suspended"}
        values: 0x50
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="loki",pool="tank",state="suspended"}
        values: 0x50
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",disk="sda",state="removed"}
        values: _x3 1x20
      # The kernel may call a lost disk online until it is asked; its failed writes are counted.
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",type="write"}
        values: _x3 4x20
      - series: zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0",type="write"}
        values: _x3 4x20
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",type="disk",disk="sdb"}
        values: 1x40
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0",type="mirror",disk=""}
        values: 1x40
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-1/sdc",disk="sdc",state="removed"}
        values: _x3 1x20
    alert_rule_test:
      - alertname: ZfsPoolSuspended
        eval_time: 45s
        exp_alerts: []
      - alertname: ZfsPoolSuspended
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, state: suspended}
            exp_annotations:
              evidence: "fault 60 60 ZfsPoolSuspended/critical/gjallarhorn-exporter/odin/tank\ninterval 15"
              summary: "odin: pool tank SUSPENDED, all writes stopped, 2 disks of mirror-0 failed"
              over: "odin: pool tank, SUSPENDED alert cleared"
              action: >-
                Reconnect the disks (cable, power, enclosure), then run `sudo zpool clear tank`. Do not reboot before that:
                unsaved writes are still in memory.
              description: >-
                Too many disks of tank failed at once. ZFS holds all writes until they are back, and programs that write to
                the pool hang. Data already on disk is safe.
              condition: 'zfs_pool_state{state="suspended"} == 1'
              runbook_url: /runbooks/ZfsPoolSuspended
      - alertname: ZfsPoolSuspended
        eval_time: 6m15s
        exp_alerts: []

  - name: without the names of its disks a suspended pool is told all the same; a port is no part of the host
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin:19134",pool="tank",state="suspended"}
        values: 1x4
    alert_rule_test:
      - alertname: ZfsPoolSuspended
        eval_time: 30s
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: "odin:19134", pool: tank, state: suspended}
            exp_annotations:
              evidence: "fault 30 30 ZfsPoolSuspended/critical/gjallarhorn-exporter/odin:19134/tank\ninterval 15"
              summary: "odin: pool tank SUSPENDED, all writes stopped. Check disk cables and power"
              over: "odin: pool tank, SUSPENDED alert cleared"
              action: >-
                Reconnect the disks (cable, power, enclosure), then run `sudo zpool clear tank`. Do not reboot before that:
                unsaved writes are still in memory.
              description: >-
                Too many disks of tank failed at once. ZFS holds all writes until they are back, and programs that write to
                the pool hang. Data already on disk is safe.
              condition: 'zfs_pool_state{state="suspended"} == 1'
              runbook_url: /runbooks/ZfsPoolSuspended

  - name: one disk, and it is its own vdev
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="usb",state="suspended"}
        values: 1x4
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="usb",vdev="sdz",disk="sdz",state="removed"}
        values: 1x4
    alert_rule_test:
      - alertname: ZfsPoolSuspended
        eval_time: 30s
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: usb, state: suspended}
            exp_annotations:
              evidence: "fault 30 30 ZfsPoolSuspended/critical/gjallarhorn-exporter/odin/usb\ninterval 15"
              summary: "odin: pool usb SUSPENDED, all writes stopped, 1 disk failed"
              over: "odin: pool usb, SUSPENDED alert cleared"
              action: >-
                Reconnect the disks (cable, power, enclosure), then run `sudo zpool clear usb`. Do not reboot before that: unsaved
                writes are still in memory.
              description: >-
                Too many disks of usb failed at once. ZFS holds all writes until they are back, and programs that write to
                the pool hang. Data already on disk is safe.
              condition: 'zfs_pool_state{state="suspended"} == 1'
              runbook_url: /runbooks/ZfsPoolSuspended

  - name: missing data is not good news; the first sample after it counts at once
    interval: 1m
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="suspended"}
        values: 1x5 stale _x30 0x5
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="loki",pool="tank",state="suspended"}
        values: 1x5 stale
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="ZfsPoolSuspended",alertstate="firing"})
        eval_time: 36m
        exp_samples:
          - {labels: '{instance="odin"}', value: 1}
          - {labels: '{instance="loki"}', value: 1}
      - expr: count by (instance) (ALERTS{alertname="ZfsPoolSuspended",alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{instance="loki"}', value: 1}]

  - name: a pool that is shut is told at once, whichever word the kernel has for it
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="faulted"}
        values: 0x3 1x4 0x20
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="unavail"}
        values: 0x3 0x4 1x4 0x20
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}
        values: 1x40
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sda",disk="sda",state="cant_open"}
        values: 1x40
    alert_rule_test:
      - {alertname: ZfsPoolUnavailable, eval_time: 45s, exp_alerts: []}
      - alertname: ZfsPoolUnavailable
        eval_time: 1m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 60 60 ZfsPoolUnavailable/critical/gjallarhorn-exporter/odin/tank\ninterval 15"
              summary: "odin: pool tank cannot be opened, its data is unavailable. 1 disk is missing"
              over: "odin: pool tank, unavailable pool alert cleared"
              action: >-
                See which disks are missing: `ls -l /dev/disk/by-id`. Reconnect them (cable, power), then run `sudo zpool clear
                tank`.
              description: >-
                tank has fewer disks than it needs, or its metadata is damaged. Nothing on it can be read until the disks are
                back.
              condition: 'zfs_pool_state{state!~"online|degraded|suspended"} == 1'
              runbook_url: /runbooks/ZfsPoolUnavailable
      - {alertname: ZfsPoolUnavailable, eval_time: 4m, exp_alerts: []}
    promql_expr_test:
      # The word changes and the alert stays the same one: its labels do not carry it.
      - {expr: 'max(count_over_time(ALERTS{alertname="ZfsPoolUnavailable"}[5m]))', eval_time: 2m15s, exp_samples: [{value: 6}]}

  - name: an import under way is not a pool that cannot be opened
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="importing",state="transitioning"}
        values: 1x60
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="importing"}
        values: 2x60
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="unread",state="transitioning"}
        values: 1x60
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="broken",state="transitioning"}
        values: 1x60
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="broken"}
        values: -1x60
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="loki",pool="broken",state="transitioning"}
        values: 0x60
    promql_expr_test:
      # Without a report nobody knows why it takes so long.
      - expr: count by (pool) (ALERTS{alertname="ZfsPoolUnavailable"})
        eval_time: 10m
        exp_samples:
          - {labels: '{pool="broken"}', value: 1}
          - {labels: '{pool="unread"}', value: 1}
    alert_rule_test:
      - alertname: ZfsPoolUnavailable
        eval_time: 9m45s
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: broken}
            exp_annotations:
              evidence: "fault 585 585 ZfsPoolUnavailable/critical/gjallarhorn-exporter/odin/broken\ninterval 15"
              summary: "odin: pool broken cannot be opened, its data is unavailable. Check cables and power"
              over: "odin: pool broken, unavailable pool alert cleared"
              action: >-
                See which disks are missing: `ls -l /dev/disk/by-id`. Reconnect them (cable, power), then run `sudo zpool clear
                broken`.
              description: >-
                broken has fewer disks than it needs, or its metadata is damaged. Nothing on it can be read until the disks
                are back.
              condition: 'zfs_pool_state{state!~"online|degraded|suspended"} == 1'
              runbook_url: /runbooks/ZfsPoolUnavailable

  - name: a write that is stuck for a minute is slow, for two it is told; at exactly 60 s nothing is
    interval: 15s
    input_series:
      - series: zfs_pool_txg_syncing_seconds{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 0x3 15+15x12 0x10
      - series: zfs_pool_txg_syncing_seconds{job="gjallarhorn-exporter",instance="odin",pool="edge"}
        values: 60x40
      - series: zfs_pool_txg_syncing_seconds{job="gjallarhorn-exporter",instance="odin",pool="slow"}
        values: 0 20 40 59 0 20 40 59 0 20 40 59 0 20 40 59
    alert_rule_test:
      - {alertname: ZfsPoolStalled, eval_time: 2m45s, exp_alerts: []}
      - alertname: ZfsPoolStalled
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 180 180 ZfsPoolStalled/critical/gjallarhorn-exporter/odin/tank\ninterval 15"
              summary: "odin: pool tank is not responding, write stuck for 2m 15s. Check cable and controller"
              over: "odin: pool tank, stuck write alert cleared"
              action: >-
                Do not run `zpool` yet, it may hang too. Run `sudo dmesg -T | tail -50`, then reseat or power-cycle the disk that
                is named there.
              description: >-
                The disks of tank neither answer nor report an error, so `zpool status` still says ONLINE. Programs that
                write to the pool hang.
              condition: 'zfs_pool_stalled_seconds > 60'
              runbook_url: /runbooks/ZfsPoolStalled
      - {alertname: ZfsPoolStalled, eval_time: 4m30s, exp_alerts: []}

  - name: a pool is missing only when the exporter looked and did not find it, for five minutes
    interval: 1m
    input_series:
      - series: zfs_pool_imported{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 1x3 0x10 1x5
      - series: zfs_pool_expected{job="gjallarhorn-exporter",instance="odin",pool="unread"}
        values: 1x20
      - series: zfs_pool_imported{job="gjallarhorn-exporter",instance="odin",pool="late"}
        values: 0x4 1x20
      - series: zfs_pool_imported{job="gjallarhorn-exporter",instance="loki",pool="tank"}
        values: 1x20
    alert_rule_test:
      - {alertname: ZfsPoolMissing, eval_time: 8m45s, exp_alerts: []}
      - alertname: ZfsPoolMissing
        eval_time: 9m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 540 540 ZfsPoolMissing/critical/gjallarhorn-exporter/odin/tank\ninterval 15"
              summary: "odin: pool tank is not imported, its data is unavailable. Import it"
              over: "odin: pool tank, missing pool alert cleared"
              action: "See which pools can be imported: `sudo zpool import`. Import it as the runbook says: a replica must not be mounted over its original."
              description: >-
                tank was here before the last boot, or is named in the exporter's configuration, and is not imported now.
              condition: 'zfs_pool_imported == 0'
              runbook_url: /runbooks/ZfsPoolMissing
      - {alertname: ZfsPoolMissing, eval_time: 16m, exp_alerts: []}

  - name: a restart of the exporter neither hides a missing pool nor makes one
    interval: 1m
    input_series:
      - series: zfs_pool_imported{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 0x10 stale _x5 0x10
      - series: zfs_pool_imported{job="gjallarhorn-exporter",instance="odin",pool="backup"}
        values: 1x10 stale _x5 1x10
    promql_expr_test:
      - expr: ALERTS{alertname="ZfsPoolMissing",alertstate="firing"}
        eval_time: 14m
        exp_samples:
          - labels: >-
              ALERTS{alertname="ZfsPoolMissing",alertstate="firing",severity="critical",job="gjallarhorn-exporter",instance="odin",pool="tank"}
            value: 1

  - name: a pool that was exported is told once, and is not missing
    interval: 1m
    input_series:
      # The last value is kept for an hour, and it is no 0.
      - series: zfs_pool_imported{job="gjallarhorn-exporter",instance="odin",pool="my old pool"}
        values: 1x10 stale
      - series: zfs_pool_removed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="my old pool"}
        values: _x12 600x200
    alert_rule_test:
      - {alertname: ZfsPoolRemoved, eval_time: 11m, exp_alerts: []}
      - {alertname: ZfsPoolMissing, eval_time: 1h, exp_alerts: []}
      - alertname: ZfsPoolRemoved
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, pool: my old pool}
            exp_annotations:
              evidence: "fault 780 780 ZfsPoolRemoved/info/gjallarhorn-exporter/odin/my old pool\ninterval 15"
              summary: "odin: pool my old pool was exported or destroyed. Nothing to do if that was you"
              over: "odin: pool my old pool, removed pool alert cleared"
              action: >-
                If it was a mistake, write nothing to its disks, and import it as the runbook says. That also works for a destroyed pool.
              description: "my old pool was in use and is not any more. It is no longer watched, and not missed after a reboot."
              condition: 'time() - zfs_pool_removed_timestamp_seconds < 3600'
              runbook_url: /runbooks/ZfsPoolRemoved
      - {alertname: ZfsPoolRemoved, eval_time: 1h11m, exp_alerts: []}

  - name: a name with a space is put in quotes where it can be copied
    interval: 1m
    input_series:
      - series: zfs_pool_imported{job="gjallarhorn-exporter",instance="odin",pool="my old pool"}
        values: 0x20
    alert_rule_test:
      - alertname: ZfsPoolMissing
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: my old pool}
            exp_annotations:
              evidence: "fault 600 600 ZfsPoolMissing/critical/gjallarhorn-exporter/odin/my old pool\ninterval 15"
              summary: "odin: pool my old pool is not imported, its data is unavailable. Import it"
              over: "odin: pool my old pool, missing pool alert cleared"
              action: "See which pools can be imported: `sudo zpool import`. Import it as the runbook says: a replica must not be mounted over its original."
              description: >-
                my old pool was here before the last boot, or is named in the exporter's configuration, and is not imported now.
              condition: 'zfs_pool_imported == 0'
              runbook_url: /runbooks/ZfsPoolMissing
