# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-pi-optional
  rules:

  # PiClockBelowRequested, from rules/source/optional/pi.yaml
  - alert: PiClockBelowRequested
    expr: |-
      floor(
        100 * max by (job, instance) (rpi_clock_measured_hertz{clock="arm"})
        / on (job, instance)
        max by (job, instance) (rpi_clock_requested_hertz{clock="arm"})
      ) < 80
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'Find the cause: `gjallarhorn-exporter explain pi`. It is heat, the power supply or a limit in the firmware.'
      description: Linux asked for a clock speed and shows it in every tool, but the firmware measures a lower one.
      over: '{{ stripPort $labels.instance }}: CPU clock alert cleared'
      runbook_url: /runbooks/PiClockBelowRequested
      summary: '{{ stripPort $labels.instance }}: CPU runs at {{ $value }} % of the clock speed that Linux asked for. Check heat and power'

  # PiHot, from rules/source/optional/pi.yaml
  - alert: PiHot
    expr: max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) > 75
    for: 10m
    labels:
      severity: warning
    annotations:
      action: Clean the fan and vents, and check that the fan spins.
      description: A few degrees more, and the firmware slows the CPU down.
      over: '{{ stripPort $labels.instance }}: warm CPU alert cleared'
      runbook_url: /runbooks/PiHot
      summary: '{{ stripPort $labels.instance }}: CPU at {{ printf "%.0f" $value }} °C for 10 min, throttles from 80 °C. Check fan and dust'

  # PiSoftTempLimit, from rules/source/optional/pi.yaml
  - alert: PiSoftTempLimit
    expr: |-
      rpi_throttle_active{condition="soft_temperature_limit"} == 1
      unless on (job, instance) (rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."} or max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) >= 80)
    for: 15m
    labels:
      severity: info
    annotations:
      action: Cool the board, or set `temp_soft_limit=70` in `/boot/firmware/config.txt` and reboot as the runbook says.
      description: The 3B+ and 3A+ slow down at 60 °C so that they need no heat sink.
      over: '{{ stripPort $labels.instance }}: soft temperature limit alert cleared'
      runbook_url: /runbooks/PiSoftTempLimit
      summary: '{{ stripPort $labels.instance }}: soft temperature limit reached, CPU runs at 1.2 GHz. Raise the limit or cool the board'

  # PiSupplyLow, from rules/source/optional/pi.yaml
  - alert: PiSupplyLow
    expr: max_over_time(rpi_supply_volts[5m]) < 4.8
    for: 10m
    labels:
      severity: warning
    annotations:
      action: Use a shorter cable, or give the USB disks their own power supply.
      description: The board has had less than 4.8 V for 10 min, 5 V is normal. Some boards already slow down at 4.75 V.
      over: '{{ stripPort $labels.instance }}: low supply voltage alert cleared'
      runbook_url: /runbooks/PiSupplyLow
      summary: '{{ stripPort $labels.instance }}: power supply at {{ printf "%.2f" $value }} V, the CPU slows down at 4.63 V. Check the cable'

  # PiPsuWeak, from rules/source/optional/pi.yaml
  - alert: PiPsuWeak
    expr: rpi_psu_max_current_amperes < 5 unless on (job, instance) rpi_usb_max_current_enabled == 1
    for: 1h
    labels:
      severity: info
    annotations:
      action: 'Use a USB-PD power supply with 5 V and 5 A. If a HAT powers the board: set `usb_max_current_enable=1` in `/boot/firmware/config.txt`.'
      description: This is what the power supply and the board agreed on at boot. A board that is powered through its pins always shows 3 A.
      over: '{{ stripPort $labels.instance }}: weak charger alert cleared'
      runbook_url: /runbooks/PiPsuWeak
      summary: '{{ stripPort $labels.instance }}: power supply gives {{ $value }} A instead of 5 A, USB is limited to 600 mA. Use the 27 W supply'

  # PiResetByPower, from rules/source/optional/pi.yaml
  - alert: PiResetByPower
    expr: |-
      max by (job, instance, cause) (rpi_reset_cause{cause=~"under_voltage|over_voltage|over_temperature"}) == 1
      and on (job, instance)
      time() - node_conformity_boot_timestamp_seconds < 3600
    labels:
      severity: warning
    annotations:
      action: '{{ if eq $labels.cause "over_temperature" }}Check fan, dust and airflow.{{ else }}Check the cable first, then the power supply, then USB disks.{{ end }}'
      description: The board's power chip records why it last reset the board.
      over: '{{ stripPort $labels.instance }}: reset alert cleared'
      runbook_url: /runbooks/PiResetByPower
      summary: '{{ stripPort $labels.instance }}: reset by {{ reReplaceAll "_" "-" $labels.cause }}. {{ if eq $labels.cause "over_temperature" }}Check fan and dust{{ else }}Check cable and power supply{{ end }}'

  # PiSensorLost, from rules/source/optional/pi.yaml
  - alert: PiSensorLost
    expr: |-
      max by (job, instance, role, source) (gjallarhorn_source_up{role="pi"}) == 0
      and
      max by (job, instance, role, source) (max_over_time(gjallarhorn_source_up{role="pi"}[1d])) == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'See the reason and the fix: `gjallarhorn-exporter explain pi`.'
      description: Without this sensor its alerts cannot fire. After a kernel update the usual cause is the permissions of a device.
      over: '{{ stripPort $labels.instance }}: {{ $labels.source }}, lost sensor alert cleared'
      runbook_url: /runbooks/PiSensorLost
      summary: '{{ stripPort $labels.instance }}: {{ $labels.source }} cannot be read any more. Run gjallarhorn-exporter explain pi'

  # PiSamplerStale, from rules/source/optional/pi.yaml
  - alert: PiSamplerStale
    expr: |-
      max by (job, instance, role, source) (
        timestamp(gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"})
        - gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"}
      ) > 30
    for: 2m
    labels:
      severity: warning
    annotations:
      action: 'Check whether the firmware hangs: `sudo dmesg -T | tail`, then `gjallarhorn-exporter explain pi`.'
      description: The exporter reads this board once a second between scrapes. That has stopped, so its metrics are out of date.
      over: '{{ stripPort $labels.instance }}: stuck sampler alert cleared'
      runbook_url: /runbooks/PiSamplerStale
      summary: '{{ stripPort $labels.instance }}: no sample for {{ humanizeDuration $value }}, voltage drops are not counted. Check dmesg -T'
