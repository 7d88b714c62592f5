# The host role without node_exporter, and beside it. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/host-health.yaml, ../essential/pi.yaml]
evaluation_interval: 1m

tests:
  - name: each fault is one alert, with the host role alone (odin) and beside node_exporter (loki)
    interval: 1m
    input_series:
      - {series: 'host_name_info{job="e",instance="odin",nodename="odin"}', values: 1x40}
      - {series: 'host_memory_uncorrected_errors_total{job="e",instance="odin"}', values: 3x40}
      - {series: 'host_memory_corrected_errors_total{job="e",instance="odin"}', values: 0+5x40}
      - {series: 'host_chip_temperature_celsius{job="e",instance="odin",chip="pci0000:00_0000:00:18_3"}', values: 99x40}
      - {series: 'host_clock_synchronised{job="e",instance="odin"}', values: 0x40}
      - {series: 'host_unit_state{job="e",instance="odin",name="backup.timer",state="failed"}', values: 1x40}
      - {series: 'host_unit_state{job="e",instance="odin",name="openipmi.service",state="failed"}', values: 1x40}
      - {series: 'host_name_info{job="e",instance="loki",nodename="loki"}', values: 1x40}
      - {series: 'host_memory_uncorrected_errors_total{job="e",instance="loki"}', values: 3x40}
      - {series: 'host_memory_corrected_errors_total{job="e",instance="loki"}', values: 0+5x40}
      - {series: 'host_chip_temperature_celsius{job="e",instance="loki",chip="platform_coretemp_0"}', values: 99x40}
      - {series: 'host_chip_temperature_limit_celsius{job="e",instance="loki",chip="platform_coretemp_0"}', values: 100x40}
      - {series: 'host_chip_temperature_celsius{job="e",instance="loki",chip="platform_coretemp_1"}', values: 99x40}
      - {series: 'host_chip_temperature_limit_celsius{job="e",instance="loki",chip="platform_coretemp_1"}', values: 100x40}
      - {series: 'host_clock_synchronised{job="e",instance="loki"}', values: 0x40}
      - {series: 'host_unit_state{job="e",instance="loki",name="a.service",state="failed"}', values: 1x40}
      - {series: 'host_unit_state{job="e",instance="loki",name="b.service",state="failed"}', values: 1x40}
      - {series: 'node_uname_info{job="node",instance="10.0.0.2:9100",nodename="loki"}', values: 1x40}
      - {series: 'node_edac_uncorrectable_errors_total{job="node",instance="10.0.0.2:9100",controller="0"}', values: 3x40}
      - {series: 'node_edac_correctable_errors_total{job="node",instance="10.0.0.2:9100",controller="0"}', values: 0+5x40}
      - {series: 'node_hwmon_temp_celsius{job="node",instance="10.0.0.2:9100",chip="platform_coretemp_0",sensor="temp1"}', values: 99x40}
      - {series: 'node_hwmon_temp_crit_celsius{job="node",instance="10.0.0.2:9100",chip="platform_coretemp_0",sensor="temp1"}', values: 100x40}
      - {series: 'node_timex_sync_status{job="node",instance="10.0.0.2:9100"}', values: 0x40}
      - {series: 'node_timex_maxerror_seconds{job="node",instance="10.0.0.2:9100"}', values: 16x40}
      - {series: 'node_systemd_unit_state{job="node",instance="10.0.0.2:9100",name="a.service",state="failed"}', values: 1x40}
      - {series: 'host_chip_temperature_celsius{job="e",instance="ryzen",chip="pci0000:00_0000:00:18_3"}', values: 95.5x40}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{instance="odin"}[40m]))
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="EccUncorrected"}', value: 1}
          - {labels: '{alertname="EccCorrected"}', value: 1}
          - {labels: '{alertname="HostTooHot"}', value: 1}
          - {labels: '{alertname="HostClockNotSynced"}', value: 1}
          - {labels: '{alertname="HostUnitFailed"}', value: 1}
      - expr: count by (alertname) (count_over_time(ALERTS{instance!="odin"}[40m]))
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="EccUncorrected"}', value: 1}
          - {labels: '{alertname="EccCorrected"}', value: 1}
          - {labels: '{alertname="HostTooHot"}', value: 2}
          - {labels: '{alertname="HostClockNotSynced"}', value: 1}
          - {labels: '{alertname="HostUnitFailed"}', value: 2}

  - name: a service that restarts for ever, also slowly, and those that do not
    interval: 1m
    input_series:
      - {series: 'host_units_failed{job="e",instance="odin"}', values: 0x90}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="fast.service"}', values: 12+12x40 stale}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="slow.service"}', values: 1x6 2x6 3x6 4x6 5x6 6x6 7x6 8x6 9x6 10x6 11x6 12x6 13x6}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="waited.service"}', values: 2 14 26 30x87}
      - {series: 'host_unit_restarts_total{job="e",instance="odin",name="getty@tty1.service"}', values: 1+1x90}
      - {series: 'host_unit_state{job="e",instance="odin",name="backup.service",state="activating"}', values: 1x90}
    promql_expr_test:
      - expr: count by (name) (count_over_time(ALERTS{alertname="HostUnitFailed"}[90m]))
        eval_time: 90m
        exp_samples: [{labels: '{name="fast.service"}', value: 1}, {labels: '{name="slow.service"}', value: 1}]
      - expr: count by (name) (ALERTS{alertname="HostUnitFailed"})
        eval_time: 89m
        exp_samples: [{labels: '{name="slow.service"}', value: 1}]
    alert_rule_test:
      - alertname: HostUnitFailed
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: odin, job: e, name: fast.service, severity: warning}
            exp_annotations:
              evidence: "fault 900 900 HostUnitFailed/warning/e/odin/fast.service\ninterval 60"
              summary: "odin: fast.service keeps restarting. See systemctl status fast.service"
              over: "odin: fast.service, failed unit alert cleared"
              action: "Read why: `sudo journalctl -u fast.service -n 50`. Then start it: `sudo systemctl start fast.service`."
              description: It ends soon after each start, and systemd starts it again.
              condition: 'host_unit_state{state="failed"} or increase(host_unit_restarts_total[1h]) >= 3'
              runbook_url: /runbooks/HostUnitFailed

  - name: a reboot is told for ten minutes
    interval: 1m
    input_series:
      - {series: 'host_boot_age_seconds{job="e",instance="odin"}', values: 9000+60x9 _x3 90+60x20}
    alert_rule_test:
      - {alertname: HostRebooted, eval_time: 9m, exp_alerts: []}
      - alertname: HostRebooted
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: odin, job: e, severity: info}
            exp_annotations:
              evidence: "fault 900 900 HostRebooted/info/e/odin\ninterval 60"
              summary: "odin: has rebooted. If nobody did that, read its log"
              over: "odin: reboot alert cleared"
              action: "Read how the last run ended: `sudo journalctl -b -1 -n 50`."
              description: An update, a crash or a power cut has restarted this host.
              condition: 'host_boot_age_seconds < 600 unless on (instance) rpi_reset_cause{cause="under_voltage"} == 1'
              runbook_url: /runbooks/HostRebooted
      - {alertname: HostRebooted, eval_time: 25m, exp_alerts: []}

  - name: months after a power cut, the voltage resets a board every 35 minutes
    interval: 1m
    input_series:
      - {series: 'host_boot_age_seconds{job="e",instance="pi-5"}', values: 9000000+60x9 60+60x34 60+60x34 60+60x34}
      - {series: 'rpi_reset_cause{job="e",instance="pi-5",cause="under_voltage"}', values: 1x114}
      - {series: 'rpi_throttle_occurred_since_boot{job="e",instance="pi-5",condition="under_voltage"}', values: 1x114}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS)', eval_time: 9m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS)', eval_time: 17m, exp_samples: [{labels: '{alertname="PiUnderVoltageSinceBoot"}', value: 1}]}
      - {expr: 'count by (alertname) (ALERTS)', eval_time: 40m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS)', eval_time: 52m, exp_samples: [{labels: '{alertname="PiUnderVoltageSinceBoot"}', value: 1}]}
      - {expr: 'count by (alertname) (ALERTS{severity="warning"})', eval_time: 79m, exp_samples: []}
      - {expr: 'count by (alertname) (ALERTS{severity="warning"})', eval_time: 82m, exp_samples: [{labels: '{alertname="HostRebootLoop"}', value: 1}]}
