# More about Raspberry Pis, and earlier. Opt-in: docs/rules.md says how to enable them. The comment above each rule
# says who needs it.
groups:
  - name: gjallarhorn-pi-optional
    roles: [pi]
    terms:
      temperature: max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
    # The host is no Raspberry Pi any more, or the role is off.
    removed: on (job, instance) gjallarhorn_build_info unless on (job, instance) gjallarhorn_role_expected{role="pi"} == 1
    rules:
      # For boards whose speed matters: the only proof that the CPU does not run at the clock that Linux shows.
      - alert: PiClockBelowRequested
        numbers: {percent: 80}
        settings: {threshold: percent, limits: {percent: 10 to 99 % of the requested speed}}
        for: 5m
        expr: |-
          floor(
            100 * max by (job, instance) (rpi_clock_measured_hertz{clock="arm"})
            / on (job, instance)
            max by (job, instance) (rpi_clock_requested_hertz{clock="arm"})
          ) < ${percent}
        identity: [job, instance]
        healthy: |-
          rpi_clock_measured_hertz{clock="arm"}
          and on (job, instance) rpi_clock_requested_hertz{clock="arm"}
        tile: CPU is slowed down
        router:
          explained_by:
            - {alerts: [PiThrottled], same: [instance]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: CPU runs at {{ $value }} % of the clock speed that Linux asked for.
            Check heat and power
          over: >-
            {{ stripPort $labels.instance }}: CPU clock alert cleared
          action: >-
            Find the cause: `gjallarhorn-exporter explain pi`. It is heat, the power supply or a limit in the firmware.
          description: >-
            Linux asked for a clock speed and shows it in every tool, but the firmware measures a lower one.
          runbook_url: /runbooks/PiClockBelowRequested

      # For those who would rather clean a fan than wait for PiThrottled: fires five degrees before the firmware throttles.
      - alert: PiHot
        numbers: {celsius: 75, clears_below_by: 3}
        settings: {threshold: celsius, limits: {celsius: 40 to 100 °C}}
        for: 10m
        expr: ${temperature} > ${celsius}
        while: ${temperature} > ${celsius} - ${clears_below_by}
        identity: [job, instance]
        healthy: ${temperature}
        tile: hot
        graph:
          title: CPU temperature
          unit: °C
          hours: 6
          labels: [instance]
          value: max(rpi_temperature_celsius{@,sensor=~"soc|soc_kernel"})
          threshold: ${celsius}
        router:
          explained_by:
            - {alerts: [PiThrottled], same: [instance]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: CPU at {{ printf "%.0f" $value }} °C for ${for}, throttles from 80 °C. Check fan and dust
          over: >-
            {{ stripPort $labels.instance }}: warm CPU alert cleared
          action: >-
            Clean the fan and vents, and check that the fan spins.
          description: >-
            A few degrees more, and the firmware slows the CPU down.
          runbook_url: /runbooks/PiHot

      # For owners of a 3B+ or 3A+ whose speed matters. These models slow down by design.
      - alert: PiSoftTempLimit
        for: 15m
        # On other boards, and from 80 °C, it is PiThrottled.
        expr: |-
          rpi_throttle_active{condition="soft_temperature_limit"} == 1
          unless on (job, instance) (rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."} or ${temperature} >= 80)
        while: rpi_throttle_active{condition="soft_temperature_limit"} == 1
        identity: [job, instance]
        healthy: rpi_throttle_active{condition="soft_temperature_limit"}
        tile: warm, CPU is slowed down
        graph:
          title: CPU temperature
          unit: °C
          hours: 6
          labels: [instance]
          value: max(rpi_temperature_celsius{@,sensor=~"soc|soc_kernel"})
        placeholders: {NODE: host_name}
        router:
          explained_by:
            - {alerts: [PiThrottled], same: [instance]}
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: soft temperature limit reached, CPU runs at 1.2 GHz. Raise the limit or cool the
            board
          over: >-
            {{ stripPort $labels.instance }}: soft temperature limit alert cleared
          action: >-
            Cool the board, or set `temp_soft_limit=70` in `/boot/firmware/config.txt` and reboot as the runbook says.
          description: >-
            The 3B+ and 3A+ slow down at 60 °C so that they need no heat sink.
          runbook_url: /runbooks/PiSoftTempLimit

      # For a Pi 5 with disks: an early warning before PiUnderVoltage.
      - alert: PiSupplyLow
        numbers: {volts: 4.8, clears_above_by: 0.05}
        settings: {threshold: volts, limits: {volts: 4.5 to 5.1 V}}
        for: 10m
        expr: max_over_time(rpi_supply_volts[5m]) < ${volts}
        while: rpi_supply_volts < ${volts} + ${clears_above_by}
        identity: [job, instance]
        healthy: rpi_supply_volts
        tile: voltage is low
        graph:
          title: Supply voltage
          unit: V
          hours: 6
          labels: [instance]
          # A dip between two points of the graph is shown.
          value: min(min_over_time(rpi_supply_volts{@}[90s]) or min without () (rpi_supply_volts{@}))
          threshold: ${volts}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: power supply at {{ printf "%.2f" $value }} V, the CPU slows down at 4.63 V. Check the cable
          over: >-
            {{ stripPort $labels.instance }}: low supply voltage alert cleared
          action: >-
            Use a shorter cable, or give the USB disks their own power supply.
          description: >-
            The board has had less than ${volts} V for ${for}, 5 V is normal. Some boards already slow down at 4.75 V.
          runbook_url: /runbooks/PiSupplyLow

      # For a Pi 5 with an NVMe or USB disk: with a supply of less than 5 A it limits all USB ports together to 600 mA.
      - alert: PiPsuWeak
        for: 1h
        expr: rpi_psu_max_current_amperes < 5 unless on (job, instance) rpi_usb_max_current_enabled == 1
        identity: [job, instance]
        healthy: rpi_psu_max_current_amperes
        tile: power supply limits USB
        placeholders: {NODE: host_name}
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: power supply gives {{ $value }} A instead of 5 A, USB is limited to 600 mA. Use the 27 W supply
          over: >-
            {{ stripPort $labels.instance }}: weak charger alert cleared
          action: >-
            Use a USB-PD power supply with 5 V and 5 A. If a HAT powers the board: set `usb_max_current_enable=1` in
            `/boot/firmware/config.txt`.
          description: >-
            This is what the power supply and the board agreed on at boot. A board that is powered through its pins always shows 3 A.
          runbook_url: /runbooks/PiPsuWeak

      # For those who want to know in the morning why a node was down at night.
      - alert: PiResetByPower
        urgent: true
        numbers: {seconds: 3600}
        expr: |-
          max by (job, instance, cause) (rpi_reset_cause{cause=~"under_voltage|over_voltage|over_temperature"}) == 1
          and on (job, instance)
          time() - node_conformity_boot_timestamp_seconds < ${seconds}
        identity: [job, instance, cause]
        healthy: rpi_reset_cause and on (job, instance) node_conformity_boot_timestamp_seconds
        tile: was reset by power or heat
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: reset by {{ reReplaceAll "_" "-" $labels.cause }}.
            {{ if eq $labels.cause "over_temperature" }}Check fan and dust{{ else }}Check cable and power supply{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: reset alert cleared
          action: >-
            {{ if eq $labels.cause "over_temperature" }}Check fan, dust and airflow.{{ else }}Check the cable first, then the power
            supply, then USB disks.{{ end }}
          description: >-
            The board's power chip records why it last reset the board.
          runbook_url: /runbooks/PiResetByPower

      # For those who change kernels and udev rules: names the sensor that an update took away, earlier than SourceStale.
      - alert: PiSensorLost
        for: 10m
        expr: |-
          max by (job, instance, role, source) (gjallarhorn_source_up{role="pi"}) == 0
          and
          max by (job, instance, role, source) (max_over_time(gjallarhorn_source_up{role="pi"}[1d])) == 1
        # A renamed target has no past.
        while: gjallarhorn_source_up{role="pi"} == 0 and on (job, instance, source) ${lasted} < 23 * 3600
        identity: [job, instance, role, source]
        healthy: gjallarhorn_source_up{role="pi"} == 1
        removed: gjallarhorn_source_up{role="pi"} == 0
        tile: "{source} cannot be read"
        placeholders: {NODE: host_name}
        router:
          explained_by:
            - {alerts: [SourceBlocked, SourceLost], same: [instance, role, source]}
            - {alerts: [SourceStale], same: [instance, role, source]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $labels.source }} cannot be read any more.
            Run gjallarhorn-exporter explain pi
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.source }}, lost sensor alert cleared
          action: >-
            See the reason and the fix: `gjallarhorn-exporter explain pi`.
          description: >-
            Without this sensor its alerts cannot fire. After a kernel update the usual cause is the permissions of a device.
          runbook_url: /runbooks/PiSensorLost

      # For those who need every voltage drop counted: while the sampler is stuck, none is.
      - alert: PiSamplerStale
        # The age at the time of the scrape, which may be minutes ago.
        numbers: {seconds: 30}
        settings: {threshold: seconds, limits: {seconds: 5 to 3600 seconds without a sample}}
        # A minute more than its cause, which is in another group.
        for: 2m
        expr: |-
          max by (job, instance, role, source) (
            timestamp(gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"})
            - gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"}
          ) > ${seconds}
        identity: [job, instance, role, source]
        healthy: gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"}
        tile: voltage drops are not counted
        placeholders: {NODE: host_name}
        router:
          explained_by:
            - {alerts: [SourceBlocked, SourceLost], same: [instance, role, source]}
            - {alerts: [SourceStale], same: [instance, role, source]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: no sample for {{ humanizeDuration $value }}, voltage drops are not counted. Check dmesg -T
          over: >-
            {{ stripPort $labels.instance }}: stuck sampler alert cleared
          action: >-
            Check whether the firmware hangs: `sudo dmesg -T | tail`, then `gjallarhorn-exporter explain pi`.
          description: >-
            The exporter reads this board once a second between scrapes. That has stopped, so its metrics are out of date.
          runbook_url: /runbooks/PiSamplerStale
