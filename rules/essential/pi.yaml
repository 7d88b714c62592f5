# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-pi
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-pi"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-pi
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(increase(rpi_throttle_events_total{condition="under_voltage"}[10m])) > 0
        or
        0 * rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_active{condition="under_voltage"} == 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="PiUnderVoltage",severity="warning"} < 300
        and gjallarhorn:alert:open{alertname="PiUnderVoltage",severity="warning"}
        and on (job, instance) (
          rpi_throttle_events_total{condition="under_voltage"}
          and on (job, instance) rpi_throttle_events_total{condition="under_voltage"} offset 8m
          or rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_events_total
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiUnderVoltage",severity="warning"}
        and on (job, instance) (
          rpi_throttle_events_total{condition="under_voltage"}
          and on (job, instance) rpi_throttle_events_total{condition="under_voltage"} offset 8m
          or rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_events_total
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi
      alertname: PiUnderVoltage
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance) (
          max_over_time(rpi_throttle_active{condition=~"throttled|frequency_capped"}[90s])
          or rpi_throttle_active{condition=~"throttled|frequency_capped"}
          or (max_over_time(rpi_throttle_active{condition="soft_temperature_limit"}[90s]) or rpi_throttle_active{condition="soft_temperature_limit"}) and on (job, instance) (
            rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."}
            or rpi_temperature_celsius{sensor=~"soc|soc_kernel"} >= 80
          )
        ) == 1,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="PiThrottled",severity="warning"} < 300
        and (
          gjallarhorn:alert:open{alertname="PiThrottled",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="PiThrottled",severity="warning"}[1d]) >= 120
        )
        and on (job, instance) (
          rpi_throttle_active{condition=~"throttled|frequency_capped"}
          and on (job, instance) rpi_throttle_active{condition=~"throttled|frequency_capped"} offset 2m
          # What the soft limit means is only known with the board's model and its temperature.
          unless on (job, instance) (
            rpi_throttle_active{condition="soft_temperature_limit"} == 1 unless on (job, instance) (rpi_board_info{soc!=""} and on (job, instance) max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}))
          )
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiThrottled",severity="warning"}
        and on (job, instance) (
          rpi_throttle_active{condition=~"throttled|frequency_capped"}
          and on (job, instance) rpi_throttle_active{condition=~"throttled|frequency_capped"} offset 2m
          # What the soft limit means is only known with the board's model and its temperature.
          unless on (job, instance) (
            rpi_throttle_active{condition="soft_temperature_limit"} == 1 unless on (job, instance) (rpi_board_info{soc!=""} and on (job, instance) max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}))
          )
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi
      alertname: PiThrottled
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
        >= on (job, instance) (
          min by (job, instance) (rpi_temperature_limit_celsius{limit="throttle_hard"}) - 1
          or on (job, instance)
          group by (job, instance) (rpi_throttle_active{condition="throttled"}) * 84
          or on (job, instance)
          group by (job, instance) (rpi_temperature_celsius) * 80
        )
        # Once the alert fires, this keeps it firing.
        or on (job, instance) (
          max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
          >= on (job, instance) (
            min by (job, instance) (rpi_temperature_limit_celsius{limit="throttle_hard"}) - 1
            or on (job, instance)
            group by (job, instance) (rpi_throttle_active{condition="throttled"}) * 84
            or on (job, instance)
            group by (job, instance) (rpi_temperature_celsius) * 80
          ) - 3
        )
        and on (job, instance) (
          gjallarhorn:alert:open{alertname="PiTooHot",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="PiTooHot",severity="warning"}[1d]) >= 60
        ),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PiTooHot",severity="warning"}
        and on (job, instance) (
          max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi
      alertname: PiTooHot
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-pi"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-pi
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-pi"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-pi
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-pi"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-pi"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-pi"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-pi
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-pi",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-pi"}
    labels:
      alert_group: gjallarhorn-pi
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-pi
  - alert: PiUnderVoltage
    expr: |-
      gjallarhorn:alert:value{alertname="PiUnderVoltage",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiUnderVoltage",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Use a short, thick cable and the official power supply for this board. If it must keep running until then, unplug USB disks: they draw the most power.'
      description: The board gets less than 4.63 V instead of 5 V. The CPU slows down to cope; a deeper drop corrupts the SD card or resets the board.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiUnderVoltage",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiUnderVoltage",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiUnderVoltage",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiUnderVoltage/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: power supply alert cleared'
      runbook_url: /runbooks/PiUnderVoltage
      summary: '{{ stripPort $labels.instance }}: power supply too weak: {{ if gt $value 0.0 }}{{ $value }} voltage {{ if eq $value 1.0 }}drop{{ else }}drops{{ end }} in 10 min {{- else }}below 4.63 V the whole time{{ end }}. Check cable and charger'
  - alert: PiThrottled
    expr: |-
      gjallarhorn:alert:value{alertname="PiThrottled",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiThrottled",severity="warning"} >= 120
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Find the cause: `gjallarhorn-exporter explain pi`. If the board is hot, check fan, dust and airflow. If not, check the power supply.'
      description: The firmware runs the CPU slower than Linux asks for. Everything on this board is slow, and tools such as `top` still show full speed.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiThrottled",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiThrottled",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiThrottled",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiThrottled/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: CPU throttling alert cleared'
      runbook_url: /runbooks/PiThrottled
      summary: '{{ $hot := query (printf `max(rpi_temperature_celsius{instance=%q,sensor=~"soc|soc_kernel"})` $labels.instance) -}} {{ stripPort $labels.instance }}: CPU {{- with query (printf `min(min_over_time((rpi_clock_measured_hertz{instance=%q,clock="arm"} and on (job, instance) rpi_throttle_active == 1)[5m:5s]) or rpi_clock_measured_hertz{instance=%q,clock="arm"}) / 1e9` $labels.instance $labels.instance) }} at {{ printf "%.1f" (first .).Value }} {{- range query (printf `max(rpi_clock_max_hertz{instance=%q,clock="arm"}) / 1e9` $labels.instance) }} of {{ printf "%.1f" .Value }}{{ end }} GHz {{- else }} throttled{{ end }} {{- with $hot }}, {{ printf "%.0f" (first .).Value }} °C{{ end -}} . {{ if query (printf `rpi_fan_stalled{instance=%q} == 1` $labels.instance) }}Fan is not spinning {{- else if and $hot (lt (first $hot).Value 70.0) (query (printf `max_over_time(rpi_throttle_active{instance=%q,condition!="soft_temperature_limit"}[10m]) == 1` $labels.instance)) }}Check its power supply {{- else if query (printf `rpi_fan_duty_ratio{instance=%q} > 0` $labels.instance) }}Clean the fan and vents {{- else }}Add a fan or improve airflow{{ end }}'
  - alert: PiTooHot
    expr: |-
      gjallarhorn:alert:value{alertname="PiTooHot",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PiTooHot",severity="warning"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Open the case or point a fan at the board. Then see what uses the CPU: `top`.'
      description: The CPU is at its temperature limit and runs as slowly as it can. At 110 °C the board switches itself off.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiTooHot",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiTooHot",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiTooHot",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiTooHot/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: CPU temperature alert cleared'
      runbook_url: /runbooks/PiTooHot
      summary: '{{ stripPort $labels.instance }}: CPU at {{ printf "%.0f" $value }} °C, throttled to protect itself. {{ if query (printf `rpi_fan_stalled{instance=%q} == 1` $labels.instance) }}Fan is not spinning {{- else if query (printf `rpi_fan_duty_ratio{instance=%q} > 0` $labels.instance) }}Clean the fan and vents {{- else }}Add a fan or improve airflow{{ end }}'
