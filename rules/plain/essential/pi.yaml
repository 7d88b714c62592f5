# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-pi
  rules:

  # PiUnderVoltage, from rules/source/essential/pi.yaml
  - alert: PiUnderVoltage
    expr: |-
      floor(increase(rpi_throttle_events_total{condition="under_voltage"}[10m])) > 0
      or
      0 * rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_active{condition="under_voltage"} == 0
    labels:
      severity: warning
    annotations:
      action: Give it a short, thick cable and its official power supply. Shut down one board at a time for that, and on a node first ask `gjallarhorn-exporter safe-to-stop NODE`.
      description: The board gets less than 4.63 V instead of 5 V. The CPU slows down to cope; a deeper drop corrupts the SD card or resets the board.
      over: '{{ stripPort $labels.instance }}: power supply alert cleared'
      runbook_url: /runbooks/PiUnderVoltage
      summary: |-
        {{ stripPort $labels.instance }}: power supply too weak: {{ if gt $value 0.0 }}{{ $value }} voltage {{ if eq $value 1.0 }}drop{{ else }}drops{{ end }} in 10 min
        {{- else }}below 4.63 V the whole time{{ end }}. Check cable and charger

  # PiUnderVoltageSinceBoot, from rules/source/essential/pi.yaml
  - alert: PiUnderVoltageSinceBoot
    expr: |-
      (
        2 * label_replace(max without (cause) (rpi_reset_cause{cause="under_voltage"} == 1), "condition", "under_voltage", "", "")
        unless on (instance) host_boot_age_seconds > 1200
        or rpi_throttle_occurred_since_boot{condition="under_voltage"} == 1 unless on (job, instance) rpi_reset_cause{cause="under_voltage"} == 1
      )
      unless rpi_throttle_events_total{condition="under_voltage"} > 0
    for: 5m
    labels:
      severity: info
    annotations:
      action: Check the cable first, then the power supply, then USB disks.
      description: The board has recorded that its voltage was too low. The exporter itself has seen no drop.
      over: '{{ stripPort $labels.instance }}: voltage drop at boot alert cleared'
      runbook_url: /runbooks/PiUnderVoltageSinceBoot
      summary: |-
        {{ stripPort $labels.instance }}: {{ if eq $value 2.0 }}was reset by a voltage drop or a pulled plug. Check cable and power supply
        {{- else }}voltage dropped at least once since boot, before the exporter started. Check the cable{{ end }}

  # PiThrottled, from rules/source/essential/pi.yaml
  - alert: PiThrottled
    expr: |-
      max by (job, instance) (
        max_over_time(rpi_throttle_active{condition=~"throttled|frequency_capped"}[90s])
        or rpi_throttle_active{condition=~"throttled|frequency_capped"}
        or (max_over_time(rpi_throttle_active{condition="soft_temperature_limit"}[90s]) or rpi_throttle_active{condition="soft_temperature_limit"}) and on (job, instance) (
          rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."} or rpi_temperature_celsius{sensor=~"soc|soc_kernel"} >= 80
        )
      ) == 1
    for: 2m
    labels:
      severity: warning
    annotations:
      action: 'Find the cause: `gjallarhorn-exporter explain pi`. If the board is hot, check fan, dust and airflow. If not, check the power supply.'
      description: The firmware runs the CPU slower than Linux asks for. Everything on this board is slow, and tools such as `top` still show full speed.
      over: '{{ stripPort $labels.instance }}: CPU throttling alert cleared'
      runbook_url: /runbooks/PiThrottled
      summary: |-
        {{ $at := (first (query (printf `max(max_over_time(timestamp(rpi_throttle_active{instance=%q,condition!="under_voltage"} == 1 unless (rpi_throttle_active{condition="soft_temperature_limit"} unless on (job, instance) (rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."} or rpi_temperature_celsius{sensor=~"soc|soc_kernel"} >= 80)))[10m:5s])) or vector(time())` $labels.instance))).Value -}}
        {{ $hot := query (printf `max(rpi_temperature_celsius{instance=%q,sensor=~"soc|soc_kernel"} @ %f)` $labels.instance $at) -}}
        {{ stripPort $labels.instance }}: CPU
        {{- with query (printf `min(min_over_time((rpi_clock_measured_hertz{instance=%q,clock="arm"} and on (job, instance) rpi_throttle_active == 1)[5m:5s] @ %f) or rpi_clock_measured_hertz{instance=%q,clock="arm"}) / 1e9` $labels.instance $at $labels.instance) }} at {{ printf "%.1f" (first .).Value }}
        {{- range query (printf `max(rpi_clock_max_hertz{instance=%q,clock="arm"}) / 1e9` $labels.instance) }} of {{ printf "%.1f" .Value }}{{ end }} GHz
        {{- else }} throttled{{ end }}
        {{- with $hot }}, {{ printf "%.0f" (first .).Value }} °C{{ end -}}
        . {{ if query (printf `rpi_fan_stalled{instance=%q} @ %f == 1` $labels.instance $at) }}Fan is not spinning
        {{- else if and $hot (lt (first $hot).Value 70.0) (query (printf `max_over_time(rpi_throttle_active{instance=%q,condition!="soft_temperature_limit"}[10m]) == 1` $labels.instance)) }}Check its power supply
        {{- else if query (printf `rpi_fan_duty_ratio{instance=%q} @ %f > 0` $labels.instance $at) }}Clean the fan and vents
        {{- else if $hot }}Add a fan or improve airflow
        {{- else }}Check its cooling and power supply{{ end }}

  # PiTooHot, from rules/source/essential/pi.yaml
  - alert: PiTooHot
    expr: |-
      max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
      >= on (job, instance) (
        min by (job, instance) (rpi_temperature_limit_celsius{limit="throttle_hard"}) - 1
        or on (job, instance)
        group by (job, instance) (rpi_throttle_active{condition="throttled"}) * 84
        or on (job, instance)
        group by (job, instance) (rpi_temperature_celsius) * 80
      )
    for: 1m
    labels:
      severity: warning
    annotations:
      action: 'Open the case or point a fan at the board. Then see what uses the CPU: `top`.'
      description: The CPU is at its temperature limit and runs as slowly as it can. At 110 °C the board switches itself off.
      over: '{{ stripPort $labels.instance }}: CPU temperature alert cleared'
      runbook_url: /runbooks/PiTooHot
      summary: |-
        {{ stripPort $labels.instance }}: CPU at {{ printf "%.0f" $value }} °C, throttled to protect itself. {{ if query (printf `rpi_fan_stalled{instance=%q} == 1` $labels.instance) }}Fan is not spinning
        {{- else if query (printf `rpi_fan_duty_ratio{instance=%q} > 0` $labels.instance) }}Clean the fan and vents
        {{- else }}Add a fan or improve airflow{{ end }}

  # PiFanStalled, from rules/source/essential/pi.yaml
  - alert: PiFanStalled
    expr: rpi_fan_stalled == 1 unless on (job, instance) max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) < 70
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Look at the fan. If it does not spin, check its plug and whether something blocks it.
      description: The fan is switched on but does not turn, so the CPU may overheat.
      over: '{{ stripPort $labels.instance }}: fan {{ $labels.fan }}, not spinning alert cleared'
      runbook_url: /runbooks/PiFanStalled
      summary: '{{ stripPort $labels.instance }}: fan {{ $labels.fan }} is not spinning. Check its plug'

  # PiFanGone, from rules/source/essential/pi.yaml
  - alert: PiFanGone
    expr: rpi_fan_expected == 0 and max_over_time(rpi_fan_expected[1d]) == 1
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Push the plug in until it clicks, then reboot as the runbook says: the fan is only detected at boot.'
      description: This board had a fan within the last day and has now booted without it.
      over: '{{ stripPort $labels.instance }}: missing fan alert cleared'
      runbook_url: /runbooks/PiFanGone
      summary: '{{ stripPort $labels.instance }}: fan was not detected at boot, nothing cools this board. Check its plug, then reboot'

  # PiRtcCellLow, from rules/source/essential/pi.yaml
  - alert: PiRtcCellLow
    expr: rpi_rtc_battery_volts > 0.5 and rpi_rtc_battery_volts < 2.4
    for: 1h
    labels:
      severity: info
    annotations:
      action: Replace the battery (ML-2020 if it gets charged). Never charge a battery that is not rechargeable.
      description: The battery that keeps the clock running while the board is off is almost empty.
      over: '{{ stripPort $labels.instance }}: clock battery alert cleared'
      runbook_url: /runbooks/PiRtcCellLow
      summary: '{{ stripPort $labels.instance }}: clock battery at {{ printf "%.1f" $value }} V, the time is lost without power. Replace it'
