# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-pi-optional
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-pi-optional"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-pi-optional
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        rpi_throttle_occurred_since_boot{condition="under_voltage"} == 1
        unless rpi_throttle_events_total{condition="under_voltage"} > 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiUnderVoltageSinceBoot",severity="info"}
        and on (job, instance) (
          rpi_throttle_occurred_since_boot{condition="under_voltage"}
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiUnderVoltageSinceBoot
      severity: info
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(
          100 * max by (job, instance) (rpi_clock_measured_hertz{clock="arm"})
          / on (job, instance)
          max by (job, instance) (rpi_clock_requested_hertz{clock="arm"})
        ) < 80,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiClockBelowRequested",severity="warning"}
        and on (job, instance) (
          rpi_clock_measured_hertz{clock="arm"}
          and on (job, instance) rpi_clock_requested_hertz{clock="arm"}
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiClockBelowRequested
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) > 75
        # Once the alert fires, this keeps it firing.
        or on (job, instance) (
          max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) > 72
        )
        and on (job, instance) (
          gjallarhorn:alert:open{alertname="PiHot",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="PiHot",severity="warning"}[1d]) >= 600
        ),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiHot",severity="warning"}
        and on (job, instance) (
          max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiHot
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        rpi_throttle_active{condition="soft_temperature_limit"} == 1
        unless on (job, instance) (rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."} or max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) >= 80)
        # Once the alert fires, this keeps it firing.
        or on (job, instance) (
          rpi_throttle_active{condition="soft_temperature_limit"} == 1
        )
        and on (job, instance) (
          gjallarhorn:alert:open{alertname="PiSoftTempLimit",severity="info"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="PiSoftTempLimit",severity="info"}[1d]) >= 900
        ),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiSoftTempLimit",severity="info"}
        and on (job, instance) (
          rpi_throttle_active{condition="soft_temperature_limit"}
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiSoftTempLimit
      severity: info
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        rpi_fan_stalled == 1,
        "alert_id", "/", "job", "instance", "fan"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiFanStalled",severity="warning"}
        and on (job, instance, fan) (
          rpi_fan_stalled
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiFanStalled
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        rpi_fan_expected == 0 and max_over_time(rpi_fan_expected[1d]) == 1,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiFanGone",severity="warning"}
        and on (job, instance) (
          rpi_fan_expected == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiFanGone",severity="warning"}
        and on (job, instance) (
          rpi_fan_expected == 0
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiFanGone
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max_over_time(rpi_supply_volts[5m]) < 4.8
        # Once the alert fires, this keeps it firing.
        or on (job, instance) (
          rpi_supply_volts < 4.85
        )
        and on (job, instance) (
          gjallarhorn:alert:open{alertname="PiSupplyLow",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="PiSupplyLow",severity="warning"}[1d]) >= 600
        ),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiSupplyLow",severity="warning"}
        and on (job, instance) (
          rpi_supply_volts
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiSupplyLow
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        rpi_psu_max_current_amperes < 5,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiPsuWeak",severity="info"}
        and on (job, instance) (
          rpi_psu_max_current_amperes
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiPsuWeak
      severity: info
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, cause) (rpi_reset_cause{cause=~"under_voltage|over_voltage|over_temperature"}) == 1
        and on (job, instance)
        time() - node_conformity_boot_timestamp_seconds < 3600,
        "alert_id", "/", "job", "instance", "cause"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiResetByPower",severity="warning"}
        and on (job, instance, cause) (
          rpi_reset_cause and on (job, instance) node_conformity_boot_timestamp_seconds
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiResetByPower
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        rpi_rtc_battery_volts > 0.5 and rpi_rtc_battery_volts < 2.4,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiRtcCellLow",severity="info"}
        and on (job, instance) (
          rpi_rtc_battery_volts > 0.5
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiRtcCellLow",severity="info"}
        and on (job, instance) (
          rpi_rtc_battery_volts <= 0.5
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiRtcCellLow
      severity: info
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, role, source) (gjallarhorn_source_up{role="pi"}) == 0
        and
        max by (job, instance, role, source) (max_over_time(gjallarhorn_source_up{role="pi"}[1d])) == 1,
        "alert_id", "/", "job", "instance", "role", "source"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiSensorLost",severity="warning"}
        and on (job, instance, role, source) (
          gjallarhorn_source_up{role="pi"} == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiSensorLost",severity="warning"}
        and on (job, instance, role, source) (
          gjallarhorn_source_up{role="pi"} == 0
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiSensorLost
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, role, source) (
          timestamp(gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"})
          - gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"}
        ) > 30,
        "alert_id", "/", "job", "instance", "role", "source"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiSamplerStale",severity="warning"}
        and on (job, instance, role, source) (
          gjallarhorn_source_last_success_timestamp_seconds{role="pi",source="sampler"}
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
      alertname: PiSamplerStale
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi-optional"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-pi-optional"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi-optional"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-pi-optional
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi-optional"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-pi-optional"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi-optional"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-pi-optional
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi-optional"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-pi-optional"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi-optional"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-pi-optional"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-pi-optional"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi-optional
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi-optional"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi-optional",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi-optional"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-pi-optional",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-pi-optional"}
    labels:
      alert_group: gjallarhorn-pi-optional
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-pi-optional
  - alert: PiUnderVoltageSinceBoot
    expr: |-
      gjallarhorn:alert:value{alertname="PiUnderVoltageSinceBoot",severity="info"}
      and gjallarhorn:alert:lasted{alertname="PiUnderVoltageSinceBoot",severity="info"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: Check the cable first, then the power supply, then USB disks.
      description: The firmware records that the voltage was too low at least once since boot. The exporter itself has seen no drop.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiUnderVoltageSinceBoot",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiUnderVoltageSinceBoot",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiUnderVoltageSinceBoot",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiUnderVoltageSinceBoot/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: voltage drop at boot alert cleared'
      runbook_url: /runbooks/PiUnderVoltageSinceBoot
      summary: '{{ stripPort $labels.instance }}: voltage dropped at least once since boot, before the exporter started. Check the cable'
  - alert: PiClockBelowRequested
    expr: |-
      gjallarhorn:alert:value{alertname="PiClockBelowRequested",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiClockBelowRequested",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Find the cause: `gjallarhorn-exporter explain pi`. It is heat, the power supply or a limit in the firmware.'
      description: Linux asked for a clock speed and shows it in every tool, but the firmware measures a lower one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiClockBelowRequested",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiClockBelowRequested",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiClockBelowRequested",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiClockBelowRequested/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: CPU clock alert cleared'
      runbook_url: /runbooks/PiClockBelowRequested
      summary: '{{ stripPort $labels.instance }}: CPU runs at {{ $value }} % of the clock speed that Linux asked for. Check heat and power'
  - alert: PiHot
    expr: |-
      gjallarhorn:alert:value{alertname="PiHot",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiHot",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Clean the fan and vents, and check that the fan spins.
      description: A few degrees more, and the firmware slows the CPU down.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiHot",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiHot",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiHot",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiHot/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: warm CPU alert cleared'
      runbook_url: /runbooks/PiHot
      summary: '{{ stripPort $labels.instance }}: CPU at {{ printf "%.0f" $value }} °C for 10 min, throttles from 80 °C. Check fan and dust'
  - alert: PiSoftTempLimit
    expr: |-
      gjallarhorn:alert:value{alertname="PiSoftTempLimit",severity="info"}
      and gjallarhorn:alert:lasted{alertname="PiSoftTempLimit",severity="info"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: Cool the board, or set `temp_soft_limit=70` in `/boot/firmware/config.txt` and reboot.
      description: The 3B+ and 3A+ slow down at 60 °C so that they need no heat sink.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiSoftTempLimit",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiSoftTempLimit",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiSoftTempLimit",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiSoftTempLimit/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: soft temperature limit alert cleared'
      runbook_url: /runbooks/PiSoftTempLimit
      summary: '{{ stripPort $labels.instance }}: soft temperature limit reached, CPU runs at 1.2 GHz. Raise the limit or cool the board'
  - alert: PiFanStalled
    expr: |-
      gjallarhorn:alert:value{alertname="PiFanStalled",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiFanStalled",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Look at the fan. If it does not spin, check its plug and whether something blocks it.
      description: The fan is switched on but has not turned for a minute, and the CPU is getting warmer.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiFanStalled",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiFanStalled",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiFanStalled",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiFanStalled/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: fan {{ $labels.fan }}, not spinning alert cleared'
      runbook_url: /runbooks/PiFanStalled
      summary: '{{ stripPort $labels.instance }}: fan {{ $labels.fan }} is not spinning and the CPU gets warmer. Check its plug'
  - alert: PiFanGone
    expr: |-
      gjallarhorn:alert:value{alertname="PiFanGone",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiFanGone",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Push the plug in until it clicks, then reboot: the fan is only detected at boot.'
      description: This board had a fan within the last day and has now booted without it.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiFanGone",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiFanGone",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiFanGone",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiFanGone/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: missing fan alert cleared'
      runbook_url: /runbooks/PiFanGone
      summary: '{{ stripPort $labels.instance }}: fan was not detected at boot, nothing cools this board. Check its plug, then reboot'
  - alert: PiSupplyLow
    expr: |-
      gjallarhorn:alert:value{alertname="PiSupplyLow",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiSupplyLow",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Use a shorter cable, or give the USB disks their own power supply.
      description: The board has had less than 4.8 V for 10 min, 5 V is normal. Some boards already slow down at 4.75 V.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiSupplyLow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiSupplyLow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiSupplyLow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiSupplyLow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: low supply voltage alert cleared'
      runbook_url: /runbooks/PiSupplyLow
      summary: '{{ stripPort $labels.instance }}: power supply at {{ printf "%.2f" $value }} V, the CPU slows down at 4.63 V. Check the cable'
  - alert: PiPsuWeak
    expr: |-
      gjallarhorn:alert:value{alertname="PiPsuWeak",severity="info"}
      and gjallarhorn:alert:lasted{alertname="PiPsuWeak",severity="info"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: 'Use a USB-PD power supply with 5 V and 5 A. If a HAT powers the board: set `usb_max_current_enable=1` in `/boot/firmware/config.txt`.'
      description: This is what the power supply and the board agreed on at boot. A board that is powered through its pins always shows 3 A.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiPsuWeak",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiPsuWeak",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiPsuWeak",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiPsuWeak/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: weak charger alert cleared'
      runbook_url: /runbooks/PiPsuWeak
      summary: '{{ stripPort $labels.instance }}: power supply gives {{ $value }} A instead of 5 A, USB is limited to 600 mA. Use the 27 W supply'
  - alert: PiResetByPower
    expr: |-
      gjallarhorn:alert:value{alertname="PiResetByPower",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiResetByPower",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ if eq $labels.cause "over_temperature" }}Check fan, dust and airflow.{{ else }}Check the cable first, then the power supply, then USB disks.{{ end }}'
      description: The board's power chip records why it last reset the board.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiResetByPower",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiResetByPower",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiResetByPower",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiResetByPower/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: reset alert cleared'
      runbook_url: /runbooks/PiResetByPower
      summary: '{{ stripPort $labels.instance }}: reset by {{ reReplaceAll "_" "-" $labels.cause }}. {{ if eq $labels.cause "over_temperature" }}Check fan and dust{{ else }}Check cable and power supply{{ end }}'
  - alert: PiRtcCellLow
    expr: |-
      gjallarhorn:alert:value{alertname="PiRtcCellLow",severity="info"}
      and gjallarhorn:alert:lasted{alertname="PiRtcCellLow",severity="info"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: Replace the battery (ML-2020 if it gets charged). Never charge a battery that is not rechargeable.
      description: The battery that keeps the clock running while the board is off is almost empty.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiRtcCellLow",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiRtcCellLow",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiRtcCellLow",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiRtcCellLow/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: clock battery alert cleared'
      runbook_url: /runbooks/PiRtcCellLow
      summary: '{{ stripPort $labels.instance }}: clock battery at {{ printf "%.1f" $value }} V, the time is lost without power. Replace it'
  - alert: PiSensorLost
    expr: |-
      gjallarhorn:alert:value{alertname="PiSensorLost",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiSensorLost",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the reason and the fix: `gjallarhorn-exporter explain pi`.'
      description: Without this sensor its alerts cannot fire. After a kernel update the usual cause is the permissions of a device.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiSensorLost",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiSensorLost",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiSensorLost",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiSensorLost/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.source }}, lost sensor alert cleared'
      runbook_url: /runbooks/PiSensorLost
      summary: '{{ stripPort $labels.instance }}: {{ $labels.source }} cannot be read any more. Run gjallarhorn-exporter explain pi'
  - alert: PiSamplerStale
    expr: |-
      gjallarhorn:alert:value{alertname="PiSamplerStale",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiSamplerStale",severity="warning"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check whether the firmware hangs: `dmesg -T | tail`, then `gjallarhorn-exporter explain pi`.'
      description: The exporter reads this board once a second between scrapes. That has stopped, so its metrics are out of date.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiSamplerStale",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiSamplerStale",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiSamplerStale",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiSamplerStale/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: stuck sampler alert cleared'
      runbook_url: /runbooks/PiSamplerStale
      summary: '{{ stripPort $labels.instance }}: no sample for {{ humanizeDuration $value }}, voltage drops are not counted. Check dmesg -T'
