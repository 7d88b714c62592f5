# A fault that gets worse has not cleared. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: a degraded pool is suspended, then does not open after a reboot
    interval: 1m
    input_series:
      - {series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="degraded"}', values: 1x4 0x9}
      - {series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="suspended"}', values: 0x4 1x4 0x4}
      - {series: 'zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="tank",state="transitioning"}', values: 0x9 1x4}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="ZfsPoolDegraded"}', value: 1}
          - {labels: '{alertname="ZfsPoolSuspended"}', value: 1}

  - name: a disk with errors is taken out
    interval: 1m
    input_series:
      - {series: 'zfs_vdev_errors_total{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",type="read"}', values: 9x9}
      - {series: 'zfs_vdev_info{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",type="disk",disk="sda"}', values: 1x9}
      - {series: 'zfs_vdev_state{job="gjallarhorn-exporter",instance="odin",pool="tank",vdev="mirror-0/sda",state="online"}', values: 1x4 0x4}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="ZfsDeviceErrors"}', value: 1}

  - name: an alert of the rules of an earlier release goes on without waiting
    interval: 1m
    input_series:
      - {series: 'zfs_pool_imported{job="gjallarhorn-exporter",instance="odin",pool="tank"}', values: _ 0x5}
      - {series: 'ALERTS_FOR_STATE{job="gjallarhorn-exporter",instance="odin",pool="tank",alertname="ZfsPoolMissing",severity="critical"}', values: -900}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="ZfsPoolMissing"}', value: 1}
