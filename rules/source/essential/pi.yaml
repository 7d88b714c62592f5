# Raspberry Pis: power supply, heat and fans. The first two slow a node down, and a weak supply corrupts SD cards, without a line in any log.
#
# How these rules are made:
# - One alert per board. Clock, fan and temperature go into the annotations, not into the labels.
# - Voltage drops are shorter than a scrape interval: the rule reads the exporter's counter, not the state at the scrape.
# - A board that cannot be read is covered by ExporterDown and SourceStale.
# - A weak supply throttles the CPU too, and heat is why a hot board is slow: the router
#   keeps only the cause.
groups:
  - name: gjallarhorn-pi
    roles: [pi]
    terms:
      temperature: max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
      throttled: rpi_throttle_active{condition=~"throttled|frequency_capped"}
      soft_limit: rpi_throttle_active{condition="soft_temperature_limit"}
      dropped: rpi_throttle_occurred_since_boot{condition="under_voltage"}
      reset: rpi_reset_cause{cause="under_voltage"}
      # Where the soft limit means overheating. A 3B+ or 3A+ reaches it by design, at 70 °C at the latest. Newer boards have it at 80 °C,
      # and often set no other bit while they slow down.
      overheats: >-
        rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."}
        or rpi_temperature_celsius{sensor=~"soc|soc_kernel"} >= 80
      # One degree below the limit at which the firmware throttles as far as it can (85 °C unless it says otherwise).
      too_hot: |-
        min by (job, instance) (rpi_temperature_limit_celsius{limit="throttle_hard"}) - 1
        or on (job, instance)
        group by (job, instance) (rpi_throttle_active{condition="throttled"}) * 84
        or on (job, instance)
        group by (job, instance) (rpi_temperature_celsius) * ${celsius_without_firmware}
    # The host is no Raspberry Pi any more, or the role is off.
    removed: on (job, instance) gjallarhorn_build_info unless on (job, instance) gjallarhorn_role_expected{role="pi"} == 1
    rules:
      - alert: PiUnderVoltage
        # The value is the number of drops in ten minutes; 0 means that the voltage was low the whole time. `floor` because
        # increase() extrapolates to the whole window.
        urgent: true
        clears_after: 5m
        expr: |-
          floor(increase(rpi_throttle_events_total{condition="under_voltage"}[10m])) > 0
          or
          0 * rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_active{condition="under_voltage"} == 0
        condition: |-
          increase(rpi_throttle_events_total{condition="under_voltage"}[10m]) > 0 or rpi_throttle_active{condition="under_voltage"} == 1
        looks_back: true
        identity: [job, instance]
        healthy: |-
          rpi_throttle_events_total{condition="under_voltage"}
          and on (job, instance) rpi_throttle_events_total{condition="under_voltage"} offset 8m
          or rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_events_total
        tile: weak power supply
        graph:
          title: Supply voltage
          unit: V
          hours: 6
          labels: [instance]
          # A dip between two points of the graph is shown.
          value: min(min_over_time(rpi_supply_volts{@}[90s]) or min without () (rpi_supply_volts{@}))
          # The firmware has this threshold.
          threshold: "4.63"
        placeholders: {NODE: host_name}
        router:
          explains:
            # A weak power supply throttles the CPU, and so does heat.
            - {alerts: [PiThrottled, PiClockBelowRequested, PiSupplyLow, PiUnderVoltageSinceBoot, PiPsuWeak], same: [instance], lingers: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: power supply too weak:
            {{ if gt $value 0.0 }}{{ $value }} voltage {{ if eq $value 1.0 }}drop{{ else }}drops{{ end }} in 10 min
            {{- else }}below 4.63 V the whole time{{ end }}. Check cable and charger
          over: >-
            {{ stripPort $labels.instance }}: power supply alert cleared
          action: >-
            Give it a short, thick cable and its official power supply. Shut down one board at a time for that, and on a node first ask
            `gjallarhorn-exporter safe-to-stop NODE`.
          description: >-
            The board gets less than 4.63 V instead of 5 V. The CPU slows down to cope; a deeper drop corrupts the SD card or resets
            the board.
          runbook_url: /runbooks/PiUnderVoltage

      - alert: PiUnderVoltageSinceBoot
        # The worst drop resets the board, and the exporter's counter with it. The value is 2 if the power chip of a Pi 5 has recorded
        # that, and 1 for the firmware's bit. A pulled plug looks the same, so this makes no sound. The alert about a reset ends 20 minutes
        # after the boot, so that the next one is news. HostRebootLoop rings for the third.
        for: 5m
        expr: |-
          (
            2 * label_replace(max without (cause) (${reset} == 1), "condition", "under_voltage", "", "")
            unless on (instance) host_boot_age_seconds > 1200
            or ${dropped} == 1 unless on (job, instance) ${reset} == 1
          )
          unless rpi_throttle_events_total{condition="under_voltage"} > 0
        condition: ${reset} == 1 or ${dropped} == 1
        identity: [job, instance]
        healthy: |-
          ${reset} and on (job, instance) ${last} == 2
          or ${dropped} unless on (job, instance) ${last} == 2
        unproven: {when: "${booted} unless on (job, instance) ${last} == 2", why: a reboot has reset the flag}
        tile: voltage has dropped once
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}:
            {{ if eq $value 2.0 }}was reset by a voltage drop or a pulled plug. Check cable and power supply
            {{- else }}voltage dropped at least once since boot, before the exporter started. Check the cable{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: voltage drop at boot alert cleared
          action: >-
            Check the cable first, then the power supply, then USB disks.
          description: >-
            The board has recorded that its voltage was too low. The exporter itself has seen no drop.
          runbook_url: /runbooks/PiUnderVoltageSinceBoot

      - alert: PiThrottled
        # The firmware throttles on and off every few seconds, so "within the last 90 s" is what has to last: a single blip does not fire.
        # If scrapes are further apart, the last one counts. The clock is the lowest while a bit was set: an idle board is slow too.
        # The summary is about the last moment with a bit, so that it does not blame the power supply once the board has cooled down.
        for: 2m
        clears_after: 5m
        expr: |-
          max by (job, instance) (
            max_over_time(${throttled}[90s])
            or ${throttled}
            or (max_over_time(${soft_limit}[90s]) or ${soft_limit}) and on (job, instance) (
              ${overheats}
            )
          ) == 1
        condition: rpi_throttle_active{condition!="under_voltage"} == 1
        looks_back: true
        identity: [job, instance]
        healthy: |-
          ${throttled}
          and on (job, instance) ${throttled} offset 2m
          # What the soft limit means is only known with the board's model and its temperature.
          unless on (job, instance) (
            ${soft_limit} == 1 unless on (job, instance) (rpi_board_info{soc!=""} and on (job, instance) ${temperature})
          )
        tile: CPU is slowed down
        graph:
          title: CPU temperature
          unit: °C
          hours: 6
          labels: [instance]
          value: max(rpi_temperature_celsius{@,sensor=~"soc|soc_kernel"})
        placeholders: {NODE: host_name}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $at := (first (query (printf `max(max_over_time(timestamp(rpi_throttle_active{instance=%q,condition!="under_voltage"} == 1 unless (${soft_limit} unless on (job, instance) (${overheats})))[10m:5s])) or vector(time())` $labels.instance))).Value -}}
            {{ $hot := query (printf `max(rpi_temperature_celsius{instance=%q,sensor=~"soc|soc_kernel"} @ %f)` $labels.instance $at) -}}
            {{ stripPort $labels.instance }}: CPU
            {{- with query (printf `min(min_over_time((rpi_clock_measured_hertz{instance=%q,clock="arm"} and on (job, instance) rpi_throttle_active == 1)[5m:5s] @ %f) or rpi_clock_measured_hertz{instance=%q,clock="arm"}) / 1e9` $labels.instance $at $labels.instance) }} at {{ printf "%.1f" (first .).Value }}
            {{- range query (printf `max(rpi_clock_max_hertz{instance=%q,clock="arm"}) / 1e9` $labels.instance) }} of {{ printf "%.1f" .Value }}{{ end }} GHz
            {{- else }} throttled{{ end }}
            {{- with $hot }}, {{ printf "%.0f" (first .).Value }} °C{{ end -}}
            .
            {{ if query (printf `rpi_fan_stalled{instance=%q} @ %f == 1` $labels.instance $at) }}Fan is not spinning
            {{- else if and $hot (lt (first $hot).Value 70.0) (query (printf `max_over_time(rpi_throttle_active{instance=%q,condition!="soft_temperature_limit"}[10m]) == 1` $labels.instance)) }}Check its power supply
            {{- else if query (printf `rpi_fan_duty_ratio{instance=%q} @ %f > 0` $labels.instance $at) }}Clean the fan and vents
            {{- else if $hot }}Add a fan or improve airflow
            {{- else }}Check its cooling and power supply{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: CPU throttling alert cleared
          action: >-
            Find the cause: `gjallarhorn-exporter explain pi`. If the board is hot, check fan, dust and airflow. If not, check the power
            supply.
          description: >-
            The firmware runs the CPU slower than Linux asks for. Everything on this board is slow, and tools such as `top` still
            show full speed.
          runbook_url: /runbooks/PiThrottled

      - alert: PiTooHot
        # A board whose firmware cannot be read has no PiThrottled, so this fires earlier there.
        numbers: {celsius_without_firmware: 80, clears_degrees_below: 3}
        settings:
          limits: {celsius_without_firmware: 50 to 100 °C if the firmware cannot be read}
          hint: It fires at the limit of the firmware. For a temperature of your own, use PiHot
        for: 1m
        expr: |-
          ${temperature}
          >= on (job, instance) (
            ${too_hot}
          )
        condition: rpi_temperature_celsius >= ignoring (limit) rpi_temperature_limit_celsius{limit="throttle_hard"} - 1
        while: |-
          ${temperature}
          >= on (job, instance) (
            ${too_hot}
          ) - ${clears_degrees_below}
        identity: [job, instance]
        healthy: ${temperature}
        tile: too hot
        graph:
          title: CPU temperature
          unit: °C
          hours: 6
          labels: [instance]
          value: max(rpi_temperature_celsius{@,sensor=~"soc|soc_kernel"})
          threshold: >-
            min(rpi_temperature_limit_celsius{@,limit="throttle_hard"}) - 1
            or group(rpi_throttle_active{@,condition="throttled"}) * 84
            or group(rpi_temperature_celsius{@}) * ${celsius_without_firmware}
        router:
          explains:
            - {alerts: [PiThrottled, PiHot, PiFanStalled, PiClockBelowRequested, PiSoftTempLimit], same: [instance], lingers: true}
            - {alerts: [HostTooHot], same: [instance], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: CPU at {{ printf "%.0f" $value }} °C, throttled to protect itself.
            {{ if query (printf `rpi_fan_stalled{instance=%q} == 1` $labels.instance) }}Fan is not spinning
            {{- else if query (printf `rpi_fan_duty_ratio{instance=%q} > 0` $labels.instance) }}Clean the fan and vents
            {{- else }}Add a fan or improve airflow{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: CPU temperature alert cleared
          action: >-
            Open the case or point a fan at the board. Then see what uses the CPU: `top`.
          description: >-
            The CPU is at its temperature limit and runs as slowly as it can. At 110 °C the board switches itself off.
          runbook_url: /runbooks/PiTooHot

      - alert: PiFanStalled
        # Some fans of a Pi 5 report 0 rpm while they spin. Those keep their board cooler than this.
        numbers: {celsius: 70}
        settings: {threshold: celsius, limits: {celsius: 0 to 85 °C from which it counts}}
        for: 5m
        expr: rpi_fan_stalled == 1 unless on (job, instance) ${temperature} < ${celsius}
        condition: rpi_fan_stalled == 1
        while: rpi_fan_stalled == 1
        identity: [job, instance, fan]
        healthy: rpi_fan_stalled
        # After a boot the board is cool, and its fan is not driven.
        unproven: {when: rpi_fan_stalled unless rpi_fan_rpm > 0, why: the fan is switched off}
        removed: on (job, instance) (rpi_fan_stalled or rpi_fan_expected == 0)
        tile: fan is not spinning
        router:
          explained_by:
            - {alerts: [PiThrottled], same: [instance]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: fan {{ $labels.fan }} is not spinning. Check its plug
          over: >-
            {{ stripPort $labels.instance }}: fan {{ $labels.fan }}, not spinning alert cleared
          action: >-
            Look at the fan. If it does not spin, check its plug and whether something blocks it.
          description: >-
            The fan is switched on but does not turn, so the CPU may overheat.
          runbook_url: /runbooks/PiFanStalled

      - alert: PiFanGone
        for: 15m
        expr: rpi_fan_expected == 0 and max_over_time(rpi_fan_expected[1d]) == 1
        # A renamed target has no past.
        while: rpi_fan_expected == 0 and on (job, instance) ${lasted} < 23 * 3600
        identity: [job, instance]
        healthy: rpi_fan_expected == 1
        removed: rpi_fan_expected == 0
        tile: fan was not detected
        placeholders: {NODE: host_name}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: fan was not detected at boot, nothing cools this board. Check its plug, then reboot
          over: >-
            {{ stripPort $labels.instance }}: missing fan alert cleared
          action: >-
            Push the plug in until it clicks, then reboot as the runbook says: the fan is only detected at boot.
          description: >-
            This board had a fan within the last day and has now booted without it.
          runbook_url: /runbooks/PiFanGone

      - alert: PiRtcCellLow
        numbers: {volts: 2.4}
        settings: {threshold: volts, limits: {volts: 1.5 to 3.2 V}}
        for: 1h
        expr: rpi_rtc_battery_volts > 0.5 and rpi_rtc_battery_volts < ${volts}
        identity: [job, instance]
        healthy: rpi_rtc_battery_volts > 0.5
        removed: rpi_rtc_battery_volts <= 0.5
        tile: clock battery is low
        graph:
          title: Voltage of the clock's battery
          unit: V
          hours: 336
          labels: [instance]
          value: min(rpi_rtc_battery_volts{@})
          threshold: ${volts}
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: clock battery at {{ printf "%.1f" $value }} V, the time is lost without power. Replace it
          over: >-
            {{ stripPort $labels.instance }}: clock battery alert cleared
          action: >-
            Replace the battery (ML-2020 if it gets charged). Never charge a battery that is not rechargeable.
          description: >-
            The battery that keeps the clock running while the board is off is almost empty.
          runbook_url: /runbooks/PiRtcCellLow
