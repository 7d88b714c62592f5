# A day of an exporter that is down. Apart from severity.yaml, because a day at its interval takes promtool minutes.
rule_files: [../essential/watching.yaml]
evaluation_interval: 4m

tests:
  # odin has pools. loki has none, and is the last one that sees the cluster asgard; thor saw it too and went before.
  - name: an exporter that is down is critical where pools or voters are no longer watched, and stays so
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x3000}
      - {series: 'up{job="gjallarhorn-exporter",instance="odin"}', values: 1x5 0x2990}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="zfs"}', values: 1x5 stale}
      - {series: 'up{job="gjallarhorn-exporter",instance="thor"}', values: 1x5 0x2990}
      - {series: 'quorum_voters{job="gjallarhorn-exporter",instance="thor",cluster="asgard",backend="dqlite"}', values: 3x5 stale}
      - {series: 'up{job="gjallarhorn-exporter",instance="loki"}', values: 1x60 0x2930}
      - {series: 'quorum_voters{job="gjallarhorn-exporter",instance="loki",cluster="asgard",backend="dqlite"}', values: 3x60 stale}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-ui"}', values: 1x5 0x2990}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-ui",role="zfs"}', values: 0x5 stale}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-ui",role="pi"}', values: 1x5 stale}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="ExporterDown",alertstate="firing"}', eval_time: 15m, exp_samples: []}
      - expr: count by (instance, severity) (ALERTS{alertname="ExporterDown",alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{instance="odin",severity="critical"}', value: 1}
          - {labels: '{instance="thor",severity="warning"}', value: 1}
          - {labels: '{instance="pi-ui",severity="warning"}', value: 1}
      - expr: count by (instance, severity) (ALERTS{alertname="ExporterDown",alertstate="firing"})
        eval_time: 1h20m
        exp_samples: &unwatched
          - {labels: '{instance="odin",severity="critical"}', value: 1}
          - {labels: '{instance="thor",severity="critical"}', value: 1}
          - {labels: '{instance="loki",severity="critical"}', value: 1}
          - {labels: '{instance="pi-ui",severity="warning"}', value: 1}
      # A day later nothing remembers the pools but the alert itself.
      - expr: count by (instance, severity) (ALERTS{alertname="ExporterDown",alertstate="firing"})
        eval_time: 26h
        exp_samples: *unwatched
