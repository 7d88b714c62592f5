# How many disks a pool can still lose, and which one to replace. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 15s

tests:
  - name: raidz2 loses one disk, then a second; then one comes back
    interval: 15s
    input_series:
      # The state is live; the report that it contradicts is dropped for one scrape, and the first push has the new number.
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}
        values: 0x3 1x40
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 2x3 stale 1x7 0x12 1x20
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0"}
        values: 2x3 stale 1x7 0x12 1x20
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0"}
        values: 2x60
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/wwn-0x5000c500a0000003",disk="wwn-0x5000c500a0000003",state="removed"}
        values: _x5 1x40
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/wwn-0x5000c500a0000005",disk="wwn-0x5000c500a0000005",state="offline"}
        values: _x12 1x12 stale
    alert_rule_test:
      - {alertname: ZfsPoolDegraded, eval_time: 1m, exp_alerts: []}
      - {alertname: ZfsRedundancyExhausted, eval_time: 3m, exp_alerts: []}
      - {alertname: ZfsPoolDegraded, eval_time: 1m15s, exp_alerts: []}
      - alertname: ZfsPoolDegraded
        eval_time: 1m30s
        exp_alerts:
          - exp_labels: &degraded {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, state: degraded}
            exp_annotations:
              evidence: "fault 90 90 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              summary: "odin: pool tank lost a disk, can lose 1 more. See sudo zpool status tank"
              guid: ""
              new_device: ""
              <<: &words
                over: "odin: pool tank, DEGRADED alert cleared"
                action: &general "See which disk failed and why: `sudo zpool status tank`. Replace it: `sudo zpool replace tank OLD NEW`. If a resilver is running, let it finish."
                description: "tank is DEGRADED, but still serves all its data."
                condition: 'zfs_pool_state{state="degraded"} == 1'
                runbook_url: /runbooks/ZfsPoolDegraded
      - alertname: ZfsPoolDegraded
        eval_time: 4m
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 240 240 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank lost 2 disks, can lose 0 more. See sudo zpool status tank"
      - alertname: ZfsRedundancyExhausted
        eval_time: 3m15s
        exp_alerts:
          - exp_labels: &exhausted {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: raidz2-0}
            exp_annotations:
              evidence: "fault 195 195 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/raidz2-0\ninterval 15"
              subjects: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. See sudo zpool status tank"
              guid: ""
              new_device: ""
              <<: &last
                over: "odin: pool tank, lost redundancy alert cleared"
                action: *general
                description: >-
                  If one more disk of the same vdev fails, all data on tank is lost.
                condition: 'zfs_vdev_redundancy_remaining <= 0'
                runbook_url: /runbooks/ZfsRedundancyExhausted
      - {alertname: ZfsRedundancyExhausted, eval_time: 6m30s, exp_alerts: []}

  - name: what is going on is said, copying by a spare apart from a resilver
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}
        values: 1x100
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 1x100
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0"}
        values: 0x40
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0"}
        values: 2x40
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/spare-0/sdb",disk="sdb",state="cant_open"}
        values: 1x100
      - series: zfs_pool_condition{job="gjallarhorn-exporter",instance="odin",pool="tank",condition="resilvering"}
        values: 1x40 0x60
      - series: zfs_scan_remaining_seconds{job="gjallarhorn-exporter",instance="odin",pool="tank",function="resilver"}
        values: _x4 9000x10 _x25
      - series: zfs_pool_spares{job="gjallarhorn-exporter",instance="odin",pool="tank",state="inuse"}
        values: 1x14 0x30 1x60
    alert_rule_test:
      - alertname: ZfsPoolDegraded
        eval_time: 15s
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 15 15 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank lost a disk, can lose 1 more. Spare is resilvering"
      - alertname: ZfsPoolDegraded
        eval_time: 2m
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 120 120 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank lost a disk, can lose 1 more. Spare is resilvering, 3 h left"
      - alertname: ZfsPoolDegraded
        eval_time: 10m
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 600 600 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank lost a disk, can lose 1 more. Resilvering"
      - alertname: ZfsPoolDegraded
        eval_time: 15m
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 900 900 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank lost a disk, can lose 1 more. A spare has taken over"
      - alertname: ZfsRedundancyExhausted
        eval_time: 2m
        exp_alerts:
          - exp_labels: *exhausted
            exp_annotations:
              evidence: "fault 120 120 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/raidz2-0\ninterval 15"
              subjects: ""
              <<: *last
              guid: ""
              new_device: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. Resilvering, 3 h left"

  - name: no report in time, and it is told without a number; the report comes, and the number is said
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}
        values: 0x3 1x40
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 2x3 stale _x12 1x40
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="raidz2-0/sdb",disk="sdb",state="removed"}
        values: _x17 1x40
    alert_rule_test:
      # It was well within the last minute: the report may still come.
      - {alertname: ZfsPoolDegraded, eval_time: 1m45s, exp_alerts: []}
      - alertname: ZfsPoolDegraded
        eval_time: 2m30s
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 150 150 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank DEGRADED. See sudo zpool status tank"
      - alertname: ZfsPoolDegraded
        eval_time: 5m
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 300 300 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank lost a disk, can lose 1 more. See sudo zpool status tank"

  - name: the kernel name of a disk is not told; without a list of disks the words still hold
    interval: 15s
    input_series:
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}
        values: 0x40
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}
        values: 1x40
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sdb",disk="sdb",state="offline"}
        values: 1x8 stale
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}
        values: 1x40
    alert_rule_test:
      - alertname: ZfsRedundancyExhausted
        eval_time: 1m
        exp_alerts:
          - exp_labels: &mirror {severity: critical, job: gjallarhorn-exporter, instance: odin, pool: tank, vdev: mirror-0}
            exp_annotations:
              evidence: "fault 60 60 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-0\ninterval 15"
              subjects: ""
              <<: *last
              guid: ""
              new_device: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. See sudo zpool status tank"
      - alertname: ZfsRedundancyExhausted
        eval_time: 4m
        exp_alerts:
          - exp_labels: *mirror
            exp_annotations:
              evidence: "fault 240 240 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-0\ninterval 15"
              subjects: ""
              <<: *last
              guid: ""
              new_device: ""
              summary: "odin: pool tank DEGRADED, can lose 0 more disks. See sudo zpool status tank"
      - alertname: ZfsPoolDegraded
        eval_time: 1m
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 60 60 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank lost a disk. See sudo zpool status tank"
      - alertname: ZfsPoolDegraded
        eval_time: 4m
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 240 240 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank DEGRADED. See sudo zpool status tank"

  - name: a disk beside a mirror hides nothing; a single disk has nothing to exhaust; a twin elsewhere lends nothing
    interval: 15s
    input_series:
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="mixed",vdev="mirror-0"}
        values: 1x3 0x40
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="mixed",vdev="mirror-0"}
        values: 1x40
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="mixed",vdev="sdz"}
        values: 0x40
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="mixed",vdev="sdz"}
        values: 0x40
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="loki",pool="mixed",vdev="mirror-0"}
        values: 0x40
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="loki",pool="mixed",vdev="mirror-0"}
        values: 0x40
    promql_expr_test:
      - expr: count(ALERTS{alertname="ZfsRedundancyExhausted"}) or vector(0)
        eval_time: 45s
        exp_samples: [{value: 0}]
      - expr: ALERTS{alertname="ZfsRedundancyExhausted",alertstate="firing"}
        eval_time: 1m
        exp_samples:
          - labels: >-
              ALERTS{alertname="ZfsRedundancyExhausted",alertstate="firing",severity="critical",job="gjallarhorn-exporter",instance="odin",pool="mixed",vdev="mirror-0"}
            value: 1

  - name: a report that stops does not heal a pool, a dead half that is detached does
    interval: 1m
    input_series:
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="blind",vdev="mirror-0"}
        values: 0x5 stale
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="blind",vdev="mirror-0"}
        values: 1x5 stale
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="blind"}
        values: 0x5 stale
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="detached",vdev="mirror-0"}
        values: 0x5 stale
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="detached",vdev="mirror-0"}
        values: 1x5 stale
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="detached",vdev="sda"}
        values: _x6 0x84
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="detached",vdev="sda"}
        values: _x6 0x84
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="detached"}
        values: 0x90
    promql_expr_test:
      - expr: count by (pool) (ALERTS{alertname="ZfsRedundancyExhausted",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{pool="blind"}', value: 1}, {labels: '{pool="detached"}', value: 1}]
      - expr: count by (pool) (ALERTS{alertname="ZfsRedundancyExhausted",alertstate="firing"})
        eval_time: 10m
        exp_samples: [{labels: '{pool="blind"}', value: 1}]

  - name: a pool's name cannot break out of the words
    interval: 15s
    input_series:
      - series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="a b\"} or up{x=\"",state="degraded"}'
        values: 1x4
    alert_rule_test:
      - alertname: ZfsPoolDegraded
        eval_time: 30s
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: 'a b"} or up{x="', state: degraded}
            exp_annotations:
              evidence: "fault 30 30 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/a b\"} or up{x=\"\ninterval 15"
              subjects: ""
              summary: 'odin: pool a b"} or up{x=" DEGRADED. See sudo zpool status ''a b"} or up{x="'''
              over: 'odin: pool a b"} or up{x=", DEGRADED alert cleared'
              action: >-
                See which disk failed and why: `sudo zpool status 'a b"} or up{x="'`. Replace it: `sudo zpool replace 'a b"} or up{x="' OLD
                NEW`. If a resilver is running, let it finish.
              description: 'a b"} or up{x=" is DEGRADED, but still serves all its data.'
              condition: 'zfs_pool_state{state="degraded"} == 1'
              guid: ""
              new_device: ""
              runbook_url: /runbooks/ZfsPoolDegraded

  - name: a disk that is back is resilvered, and the pool says ONLINE; the time left has a unit that fits
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}
        values: 0x40
      - series: zfs_vdev_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}
        values: 0x40
      - series: zfs_vdev_redundancy_designed{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0"}
        values: 1x40
      - series: zfs_pool_condition{job="gjallarhorn-exporter",instance="odin",pool="tank",condition="resilvering"}
        values: 1x40
      - series: zfs_scan_remaining_seconds{job="gjallarhorn-exporter",instance="odin",pool="tank",function="resilver"}
        values: 5941x5 5940x5 10x30
    alert_rule_test:
      - alertname: ZfsRedundancyExhausted
        eval_time: 1m
        exp_alerts:
          - exp_labels: *mirror
            exp_annotations:
              evidence: "fault 60 60 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-0\ninterval 15"
              subjects: ""
              <<: *last
              guid: ""
              new_device: ""
              summary: "odin: pool tank can lose 0 more disks. Resilvering, 2 h left"
      - alertname: ZfsRedundancyExhausted
        eval_time: 2m
        exp_alerts:
          - exp_labels: *mirror
            exp_annotations:
              evidence: "fault 120 120 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-0\ninterval 15"
              subjects: ""
              <<: *last
              guid: ""
              new_device: ""
              summary: "odin: pool tank can lose 0 more disks. Resilvering, 99 min left"
      - alertname: ZfsRedundancyExhausted
        eval_time: 5m
        exp_alerts:
          - exp_labels: *mirror
            exp_annotations:
              evidence: "fault 300 300 ZfsRedundancyExhausted/critical/gjallarhorn-exporter/odin/tank/mirror-0\ninterval 15"
              subjects: ""
              <<: *last
              guid: ""
              new_device: ""
              summary: "odin: pool tank can lose 0 more disks. Resilvering, 1 min left"

  - name: a log device is no disk of the pool
    interval: 15s
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}
        values: 1x40
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 2x40
      - series: zfs_vdev_damaged{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="nvme0n1",disk="nvme0n1",state="removed"}
        values: 1x40
      - series: zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="nvme0n1",disk="nvme0n1",type="disk",class="log"}
        values: 1x40
    alert_rule_test:
      - alertname: ZfsPoolDegraded
        eval_time: 5m
        exp_alerts:
          - exp_labels: *degraded
            exp_annotations:
              evidence: "fault 300 300 ZfsPoolDegraded/warning/gjallarhorn-exporter/odin/tank\ninterval 15"
              subjects: ""
              <<: *words
              guid: ""
              new_device: ""
              summary: "odin: pool tank lost a log device, can lose 2 more. See sudo zpool status tank"
