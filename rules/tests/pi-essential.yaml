# Supply and heat of a Pi: fires, keeps still, exact words. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/pi.yaml]
evaluation_interval: 15s

tests:
  - name: three drops within ten minutes, told at once and until ten minutes after the last
    interval: 15s
    input_series:
      - series: rpi_throttle_events_total{job="gjallarhorn-exporter",instance="pi-ui",condition="under_voltage"}
        values: 0x7 1x3 3x120
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="pi-ui",condition="under_voltage"}
        values: 0x130
      - series: rpi_throttle_events_total{job="gjallarhorn-exporter",instance="pi-3",condition="under_voltage"}
        values: 7x130
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="pi-3",condition="under_voltage"}
        values: 0x130
      - series: rpi_throttle_events_total{job="gjallarhorn-exporter",instance="pi-3",condition="throttled"}
        values: 0x10 5x120
    alert_rule_test:
      - {alertname: PiUnderVoltage, eval_time: 1m45s, exp_alerts: []}
      - alertname: PiUnderVoltage
        eval_time: 3m
        exp_alerts:
          - exp_labels: &ui {severity: warning, job: gjallarhorn-exporter, instance: pi-ui, condition: under_voltage}
            exp_annotations:
              evidence: "fault 180 180 PiUnderVoltage/warning/gjallarhorn-exporter/pi-ui\ninterval 15"
              summary: "pi-ui: power supply too weak: 3 voltage drops in 10 min. Check cable and charger"
              <<: &supply
                over: "pi-ui: power supply alert cleared"
                action: >-
                  Give it a short, thick cable and its official power supply. Shut down one board at a time for that, and on a node first
                  ask `gjallarhorn-exporter safe-to-stop NODE`.
                description: >-
                  The board gets less than 4.63 V instead of 5 V. The CPU slows down to cope; a deeper drop corrupts the SD
                  card or resets the board.
                condition: 'increase(rpi_throttle_events_total{condition="under_voltage"}[10m]) > 0 or rpi_throttle_active{condition="under_voltage"} == 1'
                runbook_url: /runbooks/PiUnderVoltage
      - alertname: PiUnderVoltage
        eval_time: 2m
        exp_alerts:
          - exp_labels: *ui
            exp_annotations: {evidence: "fault 120 120 PiUnderVoltage/warning/gjallarhorn-exporter/pi-ui\ninterval 15", summary: "pi-ui: power supply too weak: 1 voltage drop in 10 min. Check cable and charger", <<: *supply}
      - {alertname: PiUnderVoltage, eval_time: 18m30s, exp_alerts: []}

  - name: a supply that never comes back up counts no new drop and is told all the same
    interval: 15s
    input_series:
      - series: rpi_throttle_events_total{job="gjallarhorn-exporter",instance="pi-ui",condition="under_voltage"}
        values: 1x40
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="pi-ui",condition="under_voltage"}
        values: 1x40
    alert_rule_test:
      - alertname: PiUnderVoltage
        eval_time: 5m
        exp_alerts:
          - exp_labels: *ui
            exp_annotations:
              evidence: "fault 300 300 PiUnderVoltage/warning/gjallarhorn-exporter/pi-ui\ninterval 15"
              summary: "pi-ui: power supply too weak: below 4.63 V the whole time. Check cable and charger"
              <<: *supply

  - name: a restart of the exporter is no drop and ends nothing
    interval: 15s
    input_series:
      - series: rpi_throttle_events_total{job="gjallarhorn-exporter",instance="pi-ui",condition="under_voltage"}
        values: 4x7 5x7 0x20
      - series: rpi_throttle_events_total{job="gjallarhorn-exporter",instance="pi-3",condition="under_voltage"}
        values: 4x15 0x20
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="PiUnderVoltage",alertstate="firing"})
        eval_time: 6m
        exp_samples: [{labels: '{instance="pi-ui"}', value: 1}]

  - name: throttled by heat while the fan stands still
    interval: 15s
    input_series:
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="odrerir",condition="throttled"}
        values: 0 0 1 0 0 0 1 0 0 1 0 1 0 0 1 0x60
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="odrerir",condition="frequency_capped"}
        values: 0x75
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="odrerir",condition="soft_temperature_limit"}
        values: 0x75
      - series: rpi_clock_measured_hertz{job="gjallarhorn-exporter",instance="odrerir",clock="arm"}
        values: 2400000000x1 1000000000 2400003072x72
      - series: rpi_clock_max_hertz{job="gjallarhorn-exporter",instance="odrerir",clock="arm"}
        values: 2400000000x75
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="odrerir",sensor="soc"}
        values: 82.3x75
      - series: rpi_fan_stalled{job="gjallarhorn-exporter",instance="odrerir",fan="pwmfan"}
        values: 1x75
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="pi-2",condition="throttled"}
        values: 0 0 1 0x70
    alert_rule_test:
      - {alertname: PiThrottled, eval_time: 2m15s, exp_alerts: []}
      - alertname: PiThrottled
        eval_time: 2m45s
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir}
            exp_annotations:
              evidence: "fault 165 165 PiThrottled/warning/gjallarhorn-exporter/odrerir\ninterval 15"
              summary: "odrerir: CPU at 1.0 of 2.4 GHz, 82 °C. Fan is not spinning"
              <<: &throttled
                over: "odrerir: CPU throttling alert cleared"
                action: >-
                  Find the cause: `gjallarhorn-exporter explain pi`. If the board is hot, check fan, dust and airflow. If
                  not, check the power supply.
                description: >-
                  The firmware runs the CPU slower than Linux asks for. Everything on this board is slow, and tools such as
                  `top` still show full speed.
                condition: 'rpi_throttle_active{condition!="under_voltage"} == 1'
                runbook_url: /runbooks/PiThrottled
      - {alertname: PiThrottled, eval_time: 15m, exp_alerts: []}

  - name: what else it may say of the cause
    interval: 15s
    input_series:
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="odrerir",condition="frequency_capped"}
        values: 1x40
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="odrerir",sensor="soc"}
        values: 81x19 52x20
      - series: rpi_fan_duty_ratio{job="gjallarhorn-exporter",instance="odrerir",fan="pwmfan"}
        values: 0x9 1x30
      - series: rpi_fan_stalled{job="gjallarhorn-exporter",instance="odrerir",fan="pwmfan"}
        values: 0x40
    alert_rule_test:
      - alertname: PiThrottled
        eval_time: 2m
        exp_alerts:
          - exp_labels: &odrerir {severity: warning, job: gjallarhorn-exporter, instance: odrerir}
            exp_annotations: {evidence: "fault 120 120 PiThrottled/warning/gjallarhorn-exporter/odrerir\ninterval 15", summary: "odrerir: CPU throttled, 81 °C. Add a fan or improve airflow", <<: *throttled}
      - alertname: PiThrottled
        eval_time: 4m
        exp_alerts:
          - exp_labels: *odrerir
            exp_annotations: {evidence: "fault 240 240 PiThrottled/warning/gjallarhorn-exporter/odrerir\ninterval 15", summary: "odrerir: CPU throttled, 81 °C. Clean the fan and vents", <<: *throttled}
      - alertname: PiThrottled
        eval_time: 8m
        exp_alerts:
          - exp_labels: *odrerir
            exp_annotations: {evidence: "fault 480 480 PiThrottled/warning/gjallarhorn-exporter/odrerir\ninterval 15", summary: "odrerir: CPU throttled, 52 °C. Check its power supply", <<: *throttled}

  - name: the soft limit alone is heat on a Pi 4 or 5, and by design on a 3B+
    interval: 15s
    input_series:
      - {series: 'rpi_board_info{job="gjallarhorn-exporter",instance="odrerir",soc="bcm2711"}', values: 1x90}
      - {series: 'rpi_throttle_active{job="gjallarhorn-exporter",instance="odrerir",condition="throttled"}', values: 0x90}
      - {series: 'rpi_throttle_active{job="gjallarhorn-exporter",instance="odrerir",condition="soft_temperature_limit"}', values: 0x3 1x20 0x65}
      - {series: 'rpi_temperature_celsius{job="gjallarhorn-exporter",instance="odrerir",sensor="soc"}', values: 60x3 83.4x20 60x65}
      - {series: 'rpi_clock_measured_hertz{job="gjallarhorn-exporter",instance="odrerir",clock="arm"}', values: 600000000x3 1530000000x86}
      - {series: 'rpi_clock_max_hertz{job="gjallarhorn-exporter",instance="odrerir",clock="arm"}', values: 1800000000x90}
      - {series: 'rpi_board_info{job="e",instance="pi-5",soc="bcm2712"}', values: 1x90}
      - {series: 'rpi_throttle_active{job="e",instance="pi-5",condition="soft_temperature_limit"}', values: 0x30 1x59}
      - {series: 'rpi_temperature_celsius{job="e",instance="pi-5",sensor="soc"}', values: 79x90}
      - {series: 'rpi_throttle_active{job="e",instance="unknown",condition="soft_temperature_limit"}', values: 0x30 1x59}
      - {series: 'rpi_temperature_celsius{job="e",instance="unknown",sensor="soc"}', values: 82x90}
      - {series: 'rpi_board_info{job="e",instance="pi-3",soc="bcm2837"}', values: 1x90}
      - {series: 'rpi_throttle_active{job="e",instance="pi-3",condition="soft_temperature_limit"}', values: 1x90}
      - {series: 'rpi_temperature_celsius{job="e",instance="pi-3",sensor="soc"}', values: 71x90}
    alert_rule_test:
      - alertname: PiThrottled
        eval_time: 3m
        exp_alerts:
          - exp_labels: *odrerir
            exp_annotations: {evidence: "fault 180 180 PiThrottled/warning/gjallarhorn-exporter/odrerir\ninterval 15", summary: "odrerir: CPU at 1.5 of 1.8 GHz, 83 °C. Add a fan or improve airflow", <<: *throttled}
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="PiThrottled",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{instance="pi-5"}', value: 1}, {labels: '{instance="unknown"}', value: 1}]

  - name: too hot is one degree below the limit, 84 where none is told, 80 where the firmware cannot be asked
    interval: 15s
    input_series:
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="own-limit",condition="throttled"}
        values: 1x60
      - series: rpi_temperature_limit_celsius{job="gjallarhorn-exporter",instance="own-limit",sensor="soc",limit="throttle_hard"}
        values: 85x60
      - series: rpi_temperature_limit_celsius{job="gjallarhorn-exporter",instance="own-limit",sensor="soc_kernel",limit="critical"}
        values: 110x60
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="own-limit",sensor="soc"}
        values: 83.9x4 84.2x10 70x45
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="no-limit",condition="throttled"}
        values: 1x60
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="no-limit",sensor="soc"}
        values: 83x60
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="mainline",sensor="soc_kernel"}
        values: 80x60
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="mainline",sensor="nvme0_composite"}
        values: 99x60
      - series: rpi_fan_stalled{job="gjallarhorn-exporter",instance="own-limit",fan="pwmfan"}
        values: 1x60
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="odin",sensor="nvme0_composite"}
        values: 99x60
    alert_rule_test:
      - alertname: PiTooHot
        eval_time: 1m45s
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: mainline}
            exp_annotations:
              evidence: "fault 105 105 PiTooHot/warning/gjallarhorn-exporter/mainline\ninterval 15"
              summary: "mainline: CPU at 80 °C, throttled to protect itself. Add a fan or improve airflow"
              over: "mainline: CPU temperature alert cleared"
              <<: &hot
                action: "Open the case or point a fan at the board. Then see what uses the CPU: `top`."
                description: >-
                  The CPU is at its temperature limit and runs as slowly as it can. At 110 °C the board switches itself off.
                condition: 'rpi_temperature_celsius >= ignoring (limit) rpi_temperature_limit_celsius{limit="throttle_hard"} - 1'
                runbook_url: /runbooks/PiTooHot
      - alertname: PiTooHot
        eval_time: 2m30s
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: mainline}
            exp_annotations:
              evidence: "fault 150 150 PiTooHot/warning/gjallarhorn-exporter/mainline\ninterval 15"
              summary: "mainline: CPU at 80 °C, throttled to protect itself. Add a fan or improve airflow"
              over: "mainline: CPU temperature alert cleared"
              <<: *hot
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: own-limit}
            exp_annotations:
              evidence: "fault 150 150 PiTooHot/warning/gjallarhorn-exporter/own-limit\ninterval 15"
              summary: "own-limit: CPU at 84 °C, throttled to protect itself. Fan is not spinning"
              over: "own-limit: CPU temperature alert cleared"
              <<: *hot

  - name: a warm board is none of this
    interval: 1m
    input_series:
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="pi-2",sensor="soc"}
        values: 79x20
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="pi-2",condition="throttled"}
        values: 0x20
    alert_rule_test:
      - {alertname: PiTooHot, eval_time: 20m, exp_alerts: []}
      - {alertname: PiThrottled, eval_time: 20m, exp_alerts: []}

  - name: a sag before anything watched, and one that was counted
    interval: 1m
    input_series:
      - series: rpi_throttle_occurred_since_boot{job="gjallarhorn-exporter",instance="pi-ui",condition="under_voltage"}
        values: 1x20
      - series: rpi_throttle_events_total{job="gjallarhorn-exporter",instance="pi-ui",condition="under_voltage"}
        values: 0x12 1x8
      - series: rpi_throttle_occurred_since_boot{job="gjallarhorn-exporter",instance="pi-3",condition="throttled"}
        values: 1x20
      - series: rpi_throttle_occurred_since_boot{job="gjallarhorn-exporter",instance="pi-3",condition="under_voltage"}
        values: 0x20
      - series: rpi_throttle_occurred_since_boot{job="gjallarhorn-exporter",instance="pi-4",condition="under_voltage"}
        values: 1x20
      - series: rpi_throttle_events_total{job="gjallarhorn-exporter",instance="pi-4",condition="under_voltage"}
        values: 3x100
    alert_rule_test:
      - {alertname: PiUnderVoltageSinceBoot, eval_time: 4m, exp_alerts: []}
      - alertname: PiUnderVoltageSinceBoot
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: pi-ui, condition: under_voltage}
            exp_annotations:
              evidence: "fault 360 360 PiUnderVoltageSinceBoot/info/gjallarhorn-exporter/pi-ui\ninterval 15"
              summary: "pi-ui: voltage dropped at least once since boot, before the exporter started. Check the cable"
              over: "pi-ui: voltage drop at boot alert cleared"
              action: "Check the cable first, then the power supply, then USB disks."
              description: The board has recorded that its voltage was too low. The exporter itself has seen no drop.
              condition: 'rpi_reset_cause{cause="under_voltage"} == 1 or rpi_throttle_occurred_since_boot{condition="under_voltage"} == 1'
              runbook_url: /runbooks/PiUnderVoltageSinceBoot
      - {alertname: PiUnderVoltageSinceBoot, eval_time: 15m, exp_alerts: []}

  - name: only the source that has shown a drop can show that it is over
    interval: 1m
    input_series:
      # In a pod without the firmware's device, and rebooted after ten minutes.
      - {series: 'rpi_reset_cause{job="e",instance="pod",cause="under_voltage"}', values: 1x9 0x10}
      - {series: 'rpi_reset_cause{job="e",instance="no-firmware",cause="under_voltage"}', values: 0x20}
      - {series: 'rpi_throttle_occurred_since_boot{job="e",instance="no-firmware",condition="under_voltage"}', values: 1x9 stale}
      - {series: 'rpi_reset_cause{job="e",instance="no-tree",cause="under_voltage"}', values: 1x9 stale}
      - {series: 'rpi_throttle_occurred_since_boot{job="e",instance="no-tree",condition="under_voltage"}', values: 0x20}
    promql_expr_test:
      - expr: count(ALERTS{alertname="PiUnderVoltageSinceBoot",condition="under_voltage",cause=""})
        eval_time: 8m
        exp_samples: [{labels: '{}', value: 3}]
      - expr: count by (instance) (ALERTS{alertname="PiUnderVoltageSinceBoot"})
        eval_time: 18m
        exp_samples: [{labels: '{instance="no-firmware"}', value: 1}, {labels: '{instance="no-tree"}', value: 1}]

  - name: the text stays when the fan is repaired and the board has cooled down
    # No sample lies on the left edge of a range, which Prometheus 3 leaves out.
    interval: 14s
    input_series:
      - {series: 'rpi_throttle_active{job="gjallarhorn-exporter",instance="odrerir",condition="throttled"}', values: 1x16 0x40}
      # A 3B+ is at its soft limit by design.
      - {series: 'rpi_throttle_active{job="gjallarhorn-exporter",instance="odrerir",condition="soft_temperature_limit"}', values: 1x56}
      - {series: 'rpi_board_info{job="gjallarhorn-exporter",instance="odrerir",soc="bcm2837"}', values: 1x56}
      - {series: 'rpi_temperature_celsius{job="gjallarhorn-exporter",instance="odrerir",sensor="soc"}', values: 83x16 62x40}
      - {series: 'rpi_fan_stalled{job="gjallarhorn-exporter",instance="odrerir",fan="pwmfan"}', values: 1x16 0x40}
    alert_rule_test:
      - alertname: PiThrottled
        eval_time: 9m
        exp_alerts:
          - exp_labels: *odrerir
            exp_annotations: {evidence: "fault 540 300 PiThrottled/warning/gjallarhorn-exporter/odrerir\ninterval 15", summary: "odrerir: CPU throttled, 83 °C. Fan is not spinning", <<: *throttled}
