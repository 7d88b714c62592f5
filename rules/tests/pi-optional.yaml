# The opt-in rules for a Pi: fires, keeps still, exact words. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/pi.yaml, ../optional/pi.yaml]
evaluation_interval: 1m

tests:
  - name: the clock that Linux believes in is not there
    interval: 1m
    input_series:
      - series: rpi_clock_measured_hertz{job="gjallarhorn-exporter",instance="odrerir",clock="arm"}
        values: 1000000000x20 2390000000x10
      - series: rpi_clock_requested_hertz{job="gjallarhorn-exporter",instance="odrerir",clock="arm"}
        values: 2400000000x30
      - series: rpi_clock_measured_hertz{job="gjallarhorn-exporter",instance="pi-2",clock="core"}
        values: 1000000x30
      - series: rpi_clock_requested_hertz{job="gjallarhorn-exporter",instance="pi-2",clock="arm"}
        values: 2400000000x30
      - series: rpi_clock_measured_hertz{job="gjallarhorn-exporter",instance="pi-2",clock="arm"}
        values: 600000000x30
      - series: rpi_clock_requested_hertz{job="gjallarhorn-exporter",instance="pi-3",clock="arm"}
        values: 600000000x30
      - series: rpi_clock_measured_hertz{job="gjallarhorn-exporter",instance="pi-3",clock="arm"}
        values: 600000000x30
    alert_rule_test:
      - {alertname: PiClockBelowRequested, eval_time: 4m, exp_alerts: []}
      - alertname: PiClockBelowRequested
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir}
            exp_annotations:
              evidence: "fault 360 360 PiClockBelowRequested/warning/gjallarhorn-exporter/odrerir\ninterval 60"
              summary: "odrerir: CPU runs at 41 % of the clock speed that Linux asked for. Check heat and power"
              over: "odrerir: CPU clock alert cleared"
              action: >-
                Find the cause: `gjallarhorn-exporter explain pi`. It is heat, the power supply or a limit in the firmware.
              description: "Linux asked for a clock speed and shows it in every tool, but the firmware measures a lower one."
              condition: 'floor(100 * max by (job, instance) (rpi_clock_measured_hertz{clock="arm"}) / on (job, instance) max by (job, instance) (rpi_clock_requested_hertz{clock="arm"})) < 80'
              runbook_url: /runbooks/PiClockBelowRequested
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2}
            exp_annotations:
              evidence: "fault 360 360 PiClockBelowRequested/warning/gjallarhorn-exporter/pi-2\ninterval 60"
              summary: "pi-2: CPU runs at 25 % of the clock speed that Linux asked for. Check heat and power"
              over: "pi-2: CPU clock alert cleared"
              action: >-
                Find the cause: `gjallarhorn-exporter explain pi`. It is heat, the power supply or a limit in the firmware.
              description: "Linux asked for a clock speed and shows it in every tool, but the firmware measures a lower one."
              condition: 'floor(100 * max by (job, instance) (rpi_clock_measured_hertz{clock="arm"}) / on (job, instance) max by (job, instance) (rpi_clock_requested_hertz{clock="arm"})) < 80'
              runbook_url: /runbooks/PiClockBelowRequested
      - alertname: PiClockBelowRequested
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2}
            exp_annotations:
              evidence: "fault 1500 1500 PiClockBelowRequested/warning/gjallarhorn-exporter/pi-2\ninterval 60"
              summary: "pi-2: CPU runs at 25 % of the clock speed that Linux asked for. Check heat and power"
              over: "pi-2: CPU clock alert cleared"
              action: >-
                Find the cause: `gjallarhorn-exporter explain pi`. It is heat, the power supply or a limit in the firmware.
              description: "Linux asked for a clock speed and shows it in every tool, but the firmware measures a lower one."
              condition: 'floor(100 * max by (job, instance) (rpi_clock_measured_hertz{clock="arm"}) / on (job, instance) max by (job, instance) (rpi_clock_requested_hertz{clock="arm"})) < 80'
              runbook_url: /runbooks/PiClockBelowRequested

  - name: warm for ten minutes
    interval: 1m
    input_series:
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="odrerir",sensor="soc"}
        values: 77.4x30 60x20
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="pi-2",sensor="soc"}
        values: 75x50
      - series: rpi_temperature_celsius{job="gjallarhorn-exporter",instance="pi-2",sensor="nvme0_composite"}
        values: 80x50
    alert_rule_test:
      - {alertname: PiHot, eval_time: 9m, exp_alerts: []}
      - alertname: PiHot
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir}
            exp_annotations:
              evidence: "fault 660 660 PiHot/warning/gjallarhorn-exporter/odrerir\ninterval 60"
              summary: "odrerir: CPU at 77 °C for 10 min, throttles from 80 °C. Check fan and dust"
              over: "odrerir: warm CPU alert cleared"
              action: "Clean the fan and vents, and check that the fan spins."
              description: "A few degrees more, and the firmware slows the CPU down."
              condition: 'max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) > 75'
              runbook_url: /runbooks/PiHot
      - {alertname: PiHot, eval_time: 40m, exp_alerts: []}

  - name: the soft limit of a 3B+
    interval: 1m
    input_series:
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="pi-3",condition="soft_temperature_limit"}
        values: 1x30 0x10
      - series: rpi_throttle_active{job="gjallarhorn-exporter",instance="pi-2",condition="throttled"}
        values: 1x40
      - {series: 'rpi_throttle_active{job="e",instance="pi-4",condition="soft_temperature_limit"}', values: 1x40}
      - {series: 'rpi_board_info{job="e",instance="pi-4",soc="bcm2711"}', values: 1x40}
    alert_rule_test:
      - {alertname: PiSoftTempLimit, eval_time: 14m, exp_alerts: []}
      - alertname: PiSoftTempLimit
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: pi-3, condition: soft_temperature_limit}
            exp_annotations:
              evidence: "fault 960 960 PiSoftTempLimit/info/gjallarhorn-exporter/pi-3\ninterval 60"
              summary: "pi-3: soft temperature limit reached, CPU runs at 1.2 GHz. Raise the limit or cool the board"
              over: "pi-3: soft temperature limit alert cleared"
              action: "Cool the board, or set `temp_soft_limit=70` in `/boot/firmware/config.txt` and reboot as the runbook says."
              description: "The 3B+ and 3A+ slow down at 60 °C so that they need no heat sink."
              condition: 'rpi_throttle_active{condition="soft_temperature_limit"} == 1 unless on (job, instance) (rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."} or max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) >= 80)'
              runbook_url: /runbooks/PiSoftTempLimit
      - {alertname: PiSoftTempLimit, eval_time: 35m, exp_alerts: []}

  - name: a fan that stands still, a fan that turns, a fan that was not found at boot
    interval: 1m
    input_series:
      - series: rpi_fan_stalled{job="gjallarhorn-exporter",instance="odrerir",fan="pwmfan"}
        values: 1x40
      - series: rpi_fan_stalled{job="gjallarhorn-exporter",instance="pi-2",fan="pwmfan"}
        values: 0x40
      # It spins, and reports 0 rpm.
      - {series: 'rpi_fan_stalled{job="gjallarhorn-exporter",instance="pi-4",fan="pwmfan"}', values: 1x40}
      - {series: 'rpi_temperature_celsius{job="gjallarhorn-exporter",instance="pi-4",sensor="soc"}', values: 62x40}
      - {series: 'rpi_temperature_celsius{job="gjallarhorn-exporter",instance="odrerir",sensor="soc"}', values: 72x40}
      - series: rpi_fan_expected{job="gjallarhorn-exporter",instance="odrerir"}
        values: 1x10 0x30
      - series: rpi_fan_expected{job="gjallarhorn-exporter",instance="pi-2"}
        values: 1x40
      - series: rpi_fan_expected{job="gjallarhorn-exporter",instance="pi-3"}
        values: 0x40
    alert_rule_test:
      - {alertname: PiFanStalled, eval_time: 4m, exp_alerts: []}
      - alertname: PiFanStalled
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir, fan: pwmfan}
            exp_annotations:
              evidence: "fault 360 360 PiFanStalled/warning/gjallarhorn-exporter/odrerir/pwmfan\ninterval 60"
              summary: "odrerir: fan pwmfan is not spinning. Check its plug"
              over: "odrerir: fan pwmfan, not spinning alert cleared"
              action: "Look at the fan. If it does not spin, check its plug and whether something blocks it."
              description: "The fan is switched on but does not turn, so the CPU may overheat."
              condition: 'rpi_fan_stalled == 1'
              runbook_url: /runbooks/PiFanStalled
      - {alertname: PiFanGone, eval_time: 20m, exp_alerts: []}
      - alertname: PiFanGone
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir}
            exp_annotations:
              evidence: "fault 1800 1800 PiFanGone/warning/gjallarhorn-exporter/odrerir\ninterval 60"
              summary: "odrerir: fan was not detected at boot, nothing cools this board. Check its plug, then reboot"
              over: "odrerir: missing fan alert cleared"
              action: "Push the plug in until it clicks, then reboot as the runbook says: the fan is only detected at boot."
              description: "This board had a fan within the last day and has now booted without it."
              condition: 'rpi_fan_expected == 0 and max_over_time(rpi_fan_expected[1d]) == 1'
              runbook_url: /runbooks/PiFanGone

  - name: less than 4.8 V for 10 min, and a dip of one
    interval: 1m
    input_series:
      - series: rpi_supply_volts{job="gjallarhorn-exporter",instance="odrerir"}
        values: 5.1x4 4.75x30 5.05x20
      - series: rpi_supply_volts{job="gjallarhorn-exporter",instance="pi-2"}
        values: 5.1x4 4.7 5.1x50
    alert_rule_test:
      - {alertname: PiSupplyLow, eval_time: 15m, exp_alerts: []}
      - alertname: PiSupplyLow
        eval_time: 22m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir}
            exp_annotations:
              evidence: "fault 1320 1320 PiSupplyLow/warning/gjallarhorn-exporter/odrerir\ninterval 60"
              summary: "odrerir: power supply at 4.75 V, the CPU slows down at 4.63 V. Check the cable"
              over: "odrerir: low supply voltage alert cleared"
              action: "Use a shorter cable, or give the USB disks their own power supply."
              description: >-
                The board has had less than 4.8 V for 10 min, 5 V is normal. Some boards already slow down at 4.75 V.
              condition: 'max_over_time(rpi_supply_volts[5m]) < 4.8'
              runbook_url: /runbooks/PiSupplyLow
      - {alertname: PiSupplyLow, eval_time: 50m, exp_alerts: []}

  - name: a supply that promises 3 A
    interval: 1m
    input_series:
      - series: rpi_psu_max_current_amperes{job="gjallarhorn-exporter",instance="odrerir"}
        values: 3x100
      - series: rpi_psu_max_current_amperes{job="gjallarhorn-exporter",instance="pi-2"}
        values: 5x100
      - {series: 'rpi_usb_max_current_enabled{job="gjallarhorn-exporter",instance="odrerir"}', values: 0x100}
      - {series: 'rpi_psu_max_current_amperes{job="gjallarhorn-exporter",instance="on-poe"}', values: 3x100}
      - {series: 'rpi_usb_max_current_enabled{job="gjallarhorn-exporter",instance="on-poe"}', values: 1x100}
    alert_rule_test:
      - {alertname: PiPsuWeak, eval_time: 50m, exp_alerts: []}
      - alertname: PiPsuWeak
        eval_time: 1h10m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odrerir}
            exp_annotations:
              evidence: "fault 4200 4200 PiPsuWeak/info/gjallarhorn-exporter/odrerir\ninterval 60"
              summary: "odrerir: power supply gives 3 A instead of 5 A, USB is limited to 600 mA. Use the 27 W supply"
              over: "odrerir: weak charger alert cleared"
              action: >-
                Use a USB-PD power supply with 5 V and 5 A. If a HAT powers the board: set `usb_max_current_enable=1` in
                `/boot/firmware/config.txt`.
              description: >-
                This is what the power supply and the board agreed on at boot. A board that is powered through its pins
                always shows 3 A.
              condition: 'rpi_psu_max_current_amperes < 5 unless on (job, instance) rpi_usb_max_current_enabled == 1'
              runbook_url: /runbooks/PiPsuWeak

  - name: why it reset, for an hour after boot
    interval: 1m
    input_series:
      - series: rpi_reset_cause{job="gjallarhorn-exporter",instance="odrerir",cause="under_voltage"}
        values: 1x90
      - series: node_conformity_boot_timestamp_seconds{job="gjallarhorn-exporter",instance="odrerir"}
        values: 0x90
      - series: rpi_reset_cause{job="gjallarhorn-exporter",instance="pi-2",cause="over_temperature"}
        values: 1x90
      - series: node_conformity_boot_timestamp_seconds{job="gjallarhorn-exporter",instance="pi-2"}
        values: 0x90
      - series: rpi_reset_cause{job="gjallarhorn-exporter",instance="pi-3",cause="watchdog"}
        values: 1x90
      - series: node_conformity_boot_timestamp_seconds{job="gjallarhorn-exporter",instance="pi-3"}
        values: 0x90
      - series: rpi_reset_cause{job="gjallarhorn-exporter",instance="pi-4",cause="under_voltage"}
        values: 1x90
      - series: node_conformity_boot_timestamp_seconds{job="gjallarhorn-exporter",instance="pi-4"}
        values: -9000x90
    alert_rule_test:
      - alertname: PiResetByPower
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2, cause: over_temperature}
            exp_annotations:
              evidence: "fault 600 600 PiResetByPower/warning/gjallarhorn-exporter/pi-2/over_temperature\ninterval 60"
              summary: "pi-2: reset by over-temperature. Check fan and dust"
              over: "pi-2: reset alert cleared"
              action: "Check fan, dust and airflow."
              description: "The board's power chip records why it last reset the board."
              condition: 'max by (job, instance, cause) (rpi_reset_cause{cause=~"under_voltage|over_voltage|over_temperature"}) == 1 and on (job, instance) time() - node_conformity_boot_timestamp_seconds < 3600'
              runbook_url: /runbooks/PiResetByPower
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir, cause: under_voltage}
            exp_annotations:
              evidence: "fault 600 600 PiResetByPower/warning/gjallarhorn-exporter/odrerir/under_voltage\ninterval 60"
              summary: "odrerir: reset by under-voltage. Check cable and power supply"
              over: "odrerir: reset alert cleared"
              action: "Check the cable first, then the power supply, then USB disks."
              description: "The board's power chip records why it last reset the board."
              condition: 'max by (job, instance, cause) (rpi_reset_cause{cause=~"under_voltage|over_voltage|over_temperature"}) == 1 and on (job, instance) time() - node_conformity_boot_timestamp_seconds < 3600'
              runbook_url: /runbooks/PiResetByPower
      - {alertname: PiResetByPower, eval_time: 1h1m, exp_alerts: []}

  - name: a cell that is low, one that is well, none at all
    interval: 1m
    input_series:
      - series: rpi_rtc_battery_volts{job="gjallarhorn-exporter",instance="odrerir"}
        values: 2.3x100
      - series: rpi_rtc_battery_volts{job="gjallarhorn-exporter",instance="pi-2"}
        values: 3.07x100
      - series: rpi_rtc_battery_volts{job="gjallarhorn-exporter",instance="pi-3"}
        values: 0x100
    alert_rule_test:
      - {alertname: PiRtcCellLow, eval_time: 50m, exp_alerts: []}
      - alertname: PiRtcCellLow
        eval_time: 1h10m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odrerir}
            exp_annotations:
              evidence: "fault 4200 4200 PiRtcCellLow/info/gjallarhorn-exporter/odrerir\ninterval 60"
              summary: "odrerir: clock battery at 2.3 V, the time is lost without power. Replace it"
              over: "odrerir: clock battery alert cleared"
              action: "Replace the battery (ML-2020 if it gets charged). Never charge a battery that is not rechargeable."
              description: "The battery that keeps the clock running while the board is off is almost empty."
              condition: 'rpi_rtc_battery_volts > 0.5 and rpi_rtc_battery_volts < 2.4'
              runbook_url: /runbooks/PiRtcCellLow

  - name: a sensor that a kernel update took, one that was never there, one of another role
    interval: 1m
    input_series:
      - series: gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odrerir",role="pi",source="firmware",item=""}
        values: 1x20 0x40
      - series: gjallarhorn_source_up{job="gjallarhorn-exporter",instance="pi-2",role="pi",source="pmic",item=""}
        values: 0x60
      - series: gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}
        values: 1x20 0x40
    alert_rule_test:
      - {alertname: PiSensorLost, eval_time: 25m, exp_alerts: []}
      - alertname: PiSensorLost
        eval_time: 35m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir, role: pi, source: firmware}
            exp_annotations:
              evidence: "fault 2100 2100 PiSensorLost/warning/gjallarhorn-exporter/odrerir/pi/firmware\ninterval 60"
              summary: "odrerir: firmware cannot be read any more. Run gjallarhorn-exporter explain pi"
              over: "odrerir: firmware, lost sensor alert cleared"
              action: "See the reason and the fix: `gjallarhorn-exporter explain pi`."
              description: >-
                Without this sensor its alerts cannot fire. After a kernel update the usual cause is the permissions of a
                device.
              condition: 'max by (job, instance, role, source) (gjallarhorn_source_up{role="pi"}) == 0 and max by (job, instance, role, source) (max_over_time(gjallarhorn_source_up{role="pi"}[1d])) == 1'
              runbook_url: /runbooks/PiSensorLost

  - name: a sampler that stands still, and one that does not
    interval: 15s
    input_series:
      - series: gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odrerir",role="pi",source="sampler",item=""}
        values: 0+15x8 120x20
      - series: gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="pi-2",role="pi",source="sampler",item=""}
        values: 0+15x28
      - series: gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="pi-2",role="pi",source="pmic",item=""}
        values: 0x28
    alert_rule_test:
      - {alertname: PiSamplerStale, eval_time: 4m, exp_alerts: []}
      - alertname: PiSamplerStale
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir, role: pi, source: sampler}
            exp_annotations:
              evidence: "fault 300 300 PiSamplerStale/warning/gjallarhorn-exporter/odrerir/pi/sampler\ninterval 60"
              summary: "odrerir: no sample for 3m 0s, voltage drops are not counted. Check dmesg -T"
              over: "odrerir: stuck sampler alert cleared"
              action: "Check whether the firmware hangs: `sudo dmesg -T | tail`, then `gjallarhorn-exporter explain pi`."
              description: >-
                The exporter reads this board once a second between scrapes. That has stopped, so its metrics are out of
                date.
              condition: 'max by (job, instance, role, source) (timestamp(gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"}) - gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"}) > 30'
              runbook_url: /runbooks/PiSamplerStale
