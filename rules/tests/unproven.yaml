# A fault that is out of sight is not repaired. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml, ../essential/pi.yaml, ../essential/smart.yaml, ../house/ipmi.yaml]
evaluation_interval: 2m

tests:
  - name: a memory module that the BMC calls critical rings, and a reboot does not repair it
    interval: 2m
    input_series:
      - {series: 'ipmi_sensor_state{job="e",instance="odin",id="2",name="A 2",type="Memory"}', values: 0x2 2x9 0x9}
      - {series: 'ipmi_sensor_state{job="e",instance="odin",id="3",name="A 3",type="Memory"}', values: 1x22}
    promql_expr_test:
      - expr: group by (name) (count_over_time(ALERTS{alertname=~"ServerPartFailed"}[40m]))
        eval_time: 40m
        exp_samples: [{labels: '{name="A 2"}', value: 1}]
      - expr: group by (alert_state) (count_over_time(gjallarhorn:alert:state{alertname="ServerPartFailed",alert_state!~"fault|no_data"}[40m]))
        eval_time: 40m
        exp_samples: [{labels: '{alert_state="unproven"}', value: 1}]

  - name: a disk that is back behind a RAID controller is not known to be rebuilt
    interval: 2m
    input_series:
      - {series: 'smart_disk_gone_timestamp_seconds{job="e",instance="odin",serial="A",name="A"}', values: 0x12 stale}
      - {series: 'smart_disk_gone_timestamp_seconds{job="e",instance="odin",serial="B",name="B"}', values: 0x12 stale}
      - {series: 'smart_disk_info{job="e",instance="odin",serial="A",device="megaraid,2"}', values: _x13 1x9}
      - {series: 'smart_disk_info{job="e",instance="odin",serial="B",device="sdb"}', values: _x13 1x9}
    promql_expr_test:
      - expr: group by (serial, alert_state) (count_over_time(gjallarhorn:alert:state{alertname="SmartDiskGone",alert_state!~"fault|no_data"}[40m]))
        eval_time: 40m
        exp_samples: [{labels: '{serial="A",alert_state="unproven"}', value: 1}, {labels: '{serial="B",alert_state="healthy"}', value: 1}]

  - name: a Pi with a weak supply dies, and has no data from then on
    interval: 2m
    input_series:
      - {series: 'rpi_throttle_events_total{job="e",instance="pi-5",condition="under_voltage"}', values: 0+1x5 stale}
      - {series: 'up{job="e",instance="pi-5"}', values: 1x5 0x9}
    promql_expr_test:
      - expr: max(gjallarhorn:alert:last_seen{alertname="PiUnderVoltage"})
        eval_time: 18m
        exp_samples: [{labels: '{}', value: 600}]

  - name: a failed backup that is deleted is not repaired, and one that a good backup follows is
    interval: 2m
    input_series:
      - {series: 'backup_last_result{job="e",instance="odin",target="deleted",result="failed"}', values: 1x9 0x9}
      - {series: 'backup_last_success_timestamp_seconds{job="e",instance="odin",target="deleted"}', values: -86400x19}
      - {series: 'backup_last_result{job="e",instance="odin",target="repeated",result="failed"}', values: 1x9 0x9}
      - {series: 'backup_last_success_timestamp_seconds{job="e",instance="odin",target="repeated"}', values: -86400x9 1100x9}
    promql_expr_test:
      - expr: group by (target, alert_state) (count_over_time(gjallarhorn:alert:state{alertname="BackupIncomplete",alert_state!~"fault|no_data"}[38m]))
        eval_time: 38m
        exp_samples: [{labels: '{target="deleted",alert_state="unproven"}', value: 1}, {labels: '{target="repeated",alert_state="healthy"}', value: 1}]

  - name: whole newest snapshots of restic do not prove the older ones, but Velero's verification reads all backups
    interval: 2m
    input_series:
      - {series: 'backup_damaged{job="gjallarhorn-exporter",instance="odin",target="photos"}', values: 1x20 0x10}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="photos",kind="restic"}', values: 1x31}
      - {series: 'backup_damaged{job="gjallarhorn-exporter",instance="odin",target="cluster"}', values: 1x20 0x10}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="odin",target="cluster",kind="velero"}', values: 1x31}
    promql_expr_test:
      - expr: group by (target, alert_state) (last_over_time(gjallarhorn:alert:state{alertname="BackupDamaged",alert_state!~"fault|no_data"}[1h]))
        eval_time: 1h
        exp_samples:
          - {labels: '{target="photos",alert_state="unproven"}', value: 1}
          - {labels: '{target="cluster",alert_state="healthy"}', value: 1}
