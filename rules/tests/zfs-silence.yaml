# A pool of which nothing is heard any more keeps its alerts. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/zfs.yaml]
evaluation_interval: 1m

tests:
  - name: no alert of a pool ends because its exporter went quiet, and none begins
    interval: 1m
    input_series:
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="shut",state="removed"}
        values: 1x90 stale
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="unopened",state="transitioning"}
        values: 1x90 stale
      - series: zfs_pool_redundancy_remaining{job="gjallarhorn-exporter",instance="odin",pool="unopened"}
        values: -1x90 stale
      - series: zfs_pool_txg_syncing_seconds{job="gjallarhorn-exporter",instance="odin",pool="stalled"}
        values: 61x90 stale
      - series: zfs_pool_state{job="gjallarhorn-exporter",instance="odin",pool="degraded",state="degraded"}
        values: 1x90 stale
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="unscrubbed"}
        values: -4000000x90 stale
      - series: zfs_pool_first_seen_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="never-scrubbed"}
        values: -4000000x90 stale
      - series: zfs_pool_info{job="gjallarhorn-exporter",instance="odin",pool="never-scrubbed",guid="1"}
        values: 1x90 stale
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="scrubbing"}
        values: -4000000x90 stale
      - series: zfs_scan_active{job="gjallarhorn-exporter",instance="odin",pool="scrubbing",function="scrub"}
        values: 1x90 stale
      - series: zfs_pool_last_scrub_completed_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",pool="paused"}
        values: -4000000x90 stale
      - series: zfs_scan_active{job="gjallarhorn-exporter",instance="odin",pool="paused",function="scrub"}
        values: 1x90 stale
      - series: zfs_scan_paused{job="gjallarhorn-exporter",instance="odin",pool="paused",function="scrub"}
        values: 1x90 stale
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="full"}
        values: 100x90 stale
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="full"}
        values: 98x90 stale
      - series: zfs_pool_size_bytes{job="gjallarhorn-exporter",instance="odin",pool="between"}
        values: 1000x90 stale
      - series: zfs_pool_allocated_bytes{job="gjallarhorn-exporter",instance="odin",pool="between"}
        values: 975x30 945x60 stale
    promql_expr_test:
      - expr: &firing sort_desc(count by (alertname, pool) (ALERTS{alertstate="firing"}))
        eval_time: 90m
        exp_samples: &told
          - {labels: '{alertname="ZfsPoolUnavailable",pool="shut"}', value: 1}
          - {labels: '{alertname="ZfsPoolUnavailable",pool="unopened"}', value: 1}
          - {labels: '{alertname="ZfsPoolStalled",pool="stalled"}', value: 1}
          - {labels: '{alertname="ZfsPoolDegraded",pool="degraded"}', value: 1}
          - {labels: '{alertname="ZfsScrubOverdue",pool="unscrubbed"}', value: 1}
          - {labels: '{alertname="ZfsScrubOverdue",pool="never-scrubbed"}', value: 1}
          - {labels: '{alertname="ZfsScrubOverdue",pool="paused"}', value: 1}
          - {labels: '{alertname="ZfsPoolCapacity",pool="full"}', value: 1}
          - {labels: '{alertname="ZfsPoolCapacity",pool="between"}', value: 1}
          - {labels: '{alertname="ZfsPoolFull",pool="full"}', value: 1}
          - {labels: '{alertname="ZfsPoolFull",pool="between"}', value: 1}
      - {expr: *firing, eval_time: 3h, exp_samples: *told}
