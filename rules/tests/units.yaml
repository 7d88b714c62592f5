# A unit is well when it has succeeded or runs. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/host-health.yaml]
evaluation_interval: 1m

tests:
  - name: a job that has failed is well only after a good run, and a service also when it runs after a reboot
    interval: 1m
    input_series:
      - {series: 'host_units_failed{job="e",instance="odin"}', values: 4x19 stale _ 0x30}
      - {series: 'host_unit_state{job="e",instance="odin",name="monthly.service",state="failed"}', values: 1x19 stale}
      - {series: 'host_unit_state{job="e",instance="odin",name="tried.service",state="failed"}', values: 1x19 stale}
      - {series: 'host_unit_state{job="e",instance="odin",name="mended.service",state="failed"}', values: 1x19 stale}
      - {series: 'host_unit_state{job="e",instance="odin",name="daemon.service",state="failed"}', values: 1x19 stale}
      - {series: 'host_unit_state{job="e",instance="odin",name="tried.service",state="activating"}', values: _x22 1x30}
      - {series: 'host_unit_state{job="e",instance="odin",name="mended.service",state="activating"}', values: _x22 1x9 stale}
      - {series: 'host_unit_recovered{job="e",instance="odin",name="mended.service"}', values: _x32 1x20}
      - {series: 'host_unit_recovered{job="e",instance="odin",name="daemon.service"}', values: _x24 1x28}
    promql_expr_test:
      - expr: group by (name, alert_state) (count_over_time(gjallarhorn:alert:state{alertname="HostUnitFailed",alert_state!~"fault|no_data"}[50m]))
        eval_time: 50m
        exp_samples: [{labels: '{name="monthly.service",alert_state="unproven"}', value: 1}, {labels: '{name="mended.service",alert_state="healthy"}', value: 1}, {labels: '{name="daemon.service",alert_state="healthy"}', value: 1}]
      - expr: group by (name) (ALERTS{alertname=~"HostUnitFailed"})
        eval_time: 50m
        exp_samples: [{labels: '{name="tried.service"}', value: 1}]

  - name: node_exporter calls the attempt of a job active, and the host role knows better
    interval: 1m
    input_series:
      - {series: 'host_units_failed{job="e",instance="odin"}', values: 1x19 0x20}
      - {series: 'host_unit_state{job="e",instance="odin",name="job.service",state="failed"}', values: 1x19 stale}
      - {series: 'host_unit_state{job="e",instance="odin",name="job.service",state="activating"}', values: _x20 1x20}
      - {series: 'node_systemd_unit_state{job="node",instance="odin",name="job.service",state="failed"}', values: 1x19 0x20}
      - {series: 'node_systemd_unit_state{job="node",instance="odin",name="job.service",state="active"}', values: 0x19 1x20}
    promql_expr_test:
      - expr: group by (alert_state) (count_over_time(gjallarhorn:alert:state{alertname="HostUnitFailed",alert_state!~"fault|no_data"}[40m]))
        eval_time: 40m
        exp_samples: []
      - expr: group by (name) (ALERTS{alertname=~"HostUnitFailed"})
        eval_time: 40m
        exp_samples: [{labels: '{name="job.service"}', value: 1}]

  - name: a job runs every ten minutes, and fails after three
    interval: 1m
    input_series:
      - {series: 'host_units_failed{job="e",instance="odin"}', values: 1x30}
      - {series: 'host_unit_state{job="e",instance="odin",name="job.service",state="failed"}', values: 1x6 stale _x2 1x6 stale _x2 1x6}
      - {series: 'host_unit_state{job="e",instance="odin",name="job.service",state="activating"}', values: _x7 1x2 stale _x6 1x2 stale}
    promql_expr_test:
      - expr: group by (name) (ALERTS{alertname=~"HostUnitFailed"})
        eval_time: 16m
        exp_samples: [{labels: '{name="job.service"}', value: 1}]

  - name: a service that crashes three times an hour rings, and one that needed some attempts at the boot does not
    interval: 1m
    input_series:
      - {series: 'host_units_failed{job="e",instance="odin"}', values: 0x120}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="every-9.service"}', values: 1x8 2x8 3x8 4x8 5x8 6x8 7x8 8x8 9x8 10x8 11x8 12x8 13x8 14x8}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="every-15.service"}', values: 1x14 2x14 3x14 4x14 5x14 6x14 7x14 8x14 9x14}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="every-18.service"}', values: 1x17 2x17 3x17 4x17 5x17 6x17 7x17}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="every-40.service"}', values: 1x39 2x39 3x39 4x39}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="at-boot.service"}', values: 1 4 9x118}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="getty@tty1.service"}', values: 1x14 2x14 3x14 4x14 5x14 6x14 7x14 8x14 9x14}
      - {series: 'host_unit_state{job="e",instance="odin",name="hourly.service",state="retrying"}', values: 1x120}
      - {series: 'host_unit_state{job="e",instance="odin",name="systemd-networkd-wait-online@eth0.service",state="failed"}', values: 1x120}
    promql_expr_test:
      - expr: group by (name) (count_over_time(ALERTS{alertname=~"HostUnitFailed"}[2h]))
        eval_time: 2h
        exp_samples: [{labels: '{name="every-9.service"}', value: 1}, {labels: '{name="every-15.service"}', value: 1}, {labels: '{name="every-18.service"}', value: 1}, {labels: '{name="hourly.service"}', value: 1}]
      - expr: group by (name, alert_state) (count_over_time(gjallarhorn:alert:state{alertname="HostUnitFailed",name=~"every-(9|15).service",alert_state!~"fault|no_data"}[30m]))
        eval_time: 2h
        exp_samples: []
