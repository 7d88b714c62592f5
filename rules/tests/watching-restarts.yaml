# A restart in the middle of trouble, and the edges of the thresholds. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/watching.yaml]
evaluation_interval: 15s

tests:
  - name: an exporter that is restarted does not end what it told before
    interval: 15s
    input_series:
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="zfs"}
        values: 1x80 stale _x7 1x80
      - series: gjallarhorn_role_active{job="gjallarhorn-exporter",instance="odin",role="zfs"}
        values: 0x80 stale _x7 1x80
      - series: gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}
        values: 0x80 stale _x7 1x80
      - series: gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item="",state="lost"}
        values: 1x80 stale _x7 0x80
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname!~"ExporterDown|RouterDown|Watchdog",alertstate="firing"})
        eval_time: 22m
        exp_samples:
          - {labels: '{alertname="RoleMissing"}', value: 1}
          - {labels: '{alertname="SourceStale"}', value: 1}
          - {labels: '{alertname="SourceLost"}', value: 1}
      - expr: ALERTS{alertname!~"ExporterDown|RouterDown|Watchdog"}
        eval_time: 22m15s
        exp_samples: []

  - name: a second past the threshold is told
    interval: 15s
    input_series:
      - series: gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}
        values: 61x40
      - series: gjallarhorn_router_oldest_undelivered_seconds{job="gjallarhorn-router",instance="pi-2",target="discord"}
        values: 121x40
      # Each evaluation fails.
      - series: prometheus_rule_evaluation_failures_total{job="prometheus",instance="pi-1",rule_group="w.yaml;gjallarhorn-zfs"}
        values: 0x3 1+1x40
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname!~"ExporterDown|RouterDown|Watchdog",alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="SourceBlocked"}', value: 1}
          - {labels: '{alertname="RouterOldestUndelivered"}', value: 1}
          - {labels: '{alertname="RulesFailing"}', value: 1}
