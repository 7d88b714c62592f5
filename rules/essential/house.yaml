# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-house
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-house
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        time() - house_filesystem_last_error_timestamp_seconds < 86400,
        "alert_id", "/", "job", "instance", "device"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="DiskErrors",severity="warning"}
        and on (job, instance, device) (
          house_filesystem_last_error_timestamp_seconds or house_filesystem_errors
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: DiskErrors
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        house_ecc_reported == 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="EccNotReported",severity="warning"}
        and on (job, instance) (
          house_ecc_reported
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: EccNotReported
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (ups) (
          house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
        ) == 1
        unless on (ups) house_ups_status{status="CAL"} == 1,
        "alert_id", "/", "ups"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="MainsLost",severity="critical"}
        and on (ups) (
          house_ups_status or network_ups_tools_ups_status or nut_ups_status
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: MainsLost
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (ups) (
          house_ups_status{status="LB"} or network_ups_tools_ups_status{flag="LB"} or nut_ups_status{status="LB"}
        ) == 1
        and
        max by (ups) (
          house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
        ) == 1,
        "alert_id", "/", "ups"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="UpsBatteryLow",severity="critical"}
        and on (ups) (
          house_ups_status or network_ups_tools_ups_status or nut_ups_status
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: UpsBatteryLow
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (ups) (
          house_ups_status{status="RB"} or network_ups_tools_ups_status{flag="RB"} or nut_ups_status{status="RB"}
        ) == 1,
        "alert_id", "/", "ups"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="UpsBatteryOld",severity="warning"}
        and on (ups) (
          house_ups_status or network_ups_tools_ups_status or nut_ups_status
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: UpsBatteryOld
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        house_ups_up == 0,
        "alert_id", "/", "job", "instance", "ups"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="UpsSilent",severity="warning"}
        and on (job, instance, ups) (
          house_ups_up
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="UpsSilent",severity="warning"}
        and on (job, instance) gjallarhorn_build_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: UpsSilent
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"}) == 0
        unless
        max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 1,
        "alert_id", "/"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="GatewayDown",severity="warning"}
        and on () (
          max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"}) or max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 1
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: GatewayDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 0
        unless
        max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"}) == 0
        # Once the alert fires, this keeps it firing.
        or on () (
          max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 0
        )
        and on () (
          gjallarhorn:alert:open{alertname="InternetDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="InternetDown",severity="warning"}[1d]) >= 300
        ),
        "alert_id", "/"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="InternetDown",severity="warning"}
        and on () (
          max(house_probe_success{layer="internet"} or probe_success{layer="internet"})
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: InternetDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max(house_probe_success{layer="dns"} or probe_success{layer="dns"}) == 0
        and
        max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 1
        # Once the alert fires, this keeps it firing.
        or on () (
          max(house_probe_success{layer="dns"} or probe_success{layer="dns"}) == 0
        )
        and on () (
          gjallarhorn:alert:open{alertname="DnsDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="DnsDown",severity="warning"}[1d]) >= 180
        ),
        "alert_id", "/"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="DnsDown",severity="warning"}
        and on () (
          max(house_probe_success{layer="dns"} or probe_success{layer="dns"})
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: DnsDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (target) (
          house_probe_success{layer="web"}
          or
          label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
        ) == 0
        unless on ()
        min(max by (layer) (house_probe_success{layer=~"internet|dns"} or probe_success{layer=~"internet|dns"})) == 0
        # Once the alert fires, this keeps it firing.
        or on (target) (
          max by (target) (
            house_probe_success{layer="web"}
            or
            label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
          ) == 0
        )
        and on (target) (
          gjallarhorn:alert:open{alertname="WebsiteDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="WebsiteDown",severity="warning"}[1d]) >= 600
        ),
        "alert_id", "/", "target"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="WebsiteDown",severity="warning"}
        and on (target) (
          max by (target) (
            house_probe_success{layer="web"}
            or
            label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
          )
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="WebsiteDown",severity="warning"}
        and on () (house_probe_success or probe_success)
        unless on () (up{job=~".*gjallarhorn-exporter.*"} == 0 or up{layer="web"} == 0)
        unless on (target) max by (target) (
          house_probe_success{layer="web"}
          or
          label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: WebsiteDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (target) (
          house_certificate_expiry_timestamp_seconds
          or
          label_replace(probe_ssl_earliest_cert_expiry, "target", "$1", "instance", "(?:https?://)?(.+)")
        ) / 86400 - time() / 86400 < 7
        unless on (target) (
          changes(house_certificate_expiry_timestamp_seconds[4d]) > 0
          and house_certificate_expiry_timestamp_seconds > time()
        ),
        "alert_id", "/", "target"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="WebsiteCertExpiring",severity="warning"}
        and on (target) (
          max by (target) (
            house_certificate_expiry_timestamp_seconds
            or
            label_replace(probe_ssl_earliest_cert_expiry, "target", "$1", "instance", "(?:https?://)?(.+)")
          ) / 86400 - time() / 86400
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="WebsiteCertExpiring",severity="warning"}
        and on () (house_probe_success or probe_success)
        unless on () (up{job=~".*gjallarhorn-exporter.*"} == 0 or up{layer="web"} == 0)
        unless on (target) max by (target) (
          house_probe_success{layer="web"}
          or
          label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
      alertname: WebsiteCertExpiring
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-house
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-house
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-house
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house"}
    labels:
      alert_group: gjallarhorn-house
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-house
  - alert: DiskErrors
    expr: |-
      gjallarhorn:alert:value{alertname="DiskErrors",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="DiskErrors",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Copy what you need from it first: `lsblk /dev/{{ $labels.device }}` shows its folder. Then look at `dmesg | grep -i -e ext4 -e ''I/O error''`, and replace the disk or SD card.'
      description: The file system found damaged data within the last day. Many systems then stop all writing, although the disk still looks writable.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DiskErrors",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DiskErrors",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DiskErrors",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DiskErrors/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, errors alert cleared'
      runbook_url: /runbooks/DiskErrors
      summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} has errors, it may be read-only now. Save its data and replace it'
  - alert: EccNotReported
    expr: |-
      gjallarhorn:alert:value{alertname="EccNotReported",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="EccNotReported",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Load the driver for the memory controller: `modprobe amd64_edac` on AMD; the runbook has those for Intel. A board may have to show it first, in its firmware settings.'
      description: The memory has ECC, which corrects errors. Without the driver the kernel reports none of them, neither those that were corrected nor those that were not.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="EccNotReported",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="EccNotReported",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="EccNotReported",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} EccNotReported/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: memory driver alert cleared'
      runbook_url: /runbooks/EccNotReported
      summary: '{{ stripPort $labels.instance }}: nobody would notice a failing memory module, its driver is missing. Load the EDAC driver'
  - alert: MainsLost
    expr: |-
      gjallarhorn:alert:value{alertname="MainsLost",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="MainsLost",severity="critical"} >= 30
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Look whether the whole house is without power or only a fuse is out. If it lasts, shut down servers with disks before the battery is empty: `systemctl poweroff`.'
      description: The UPS supplies its devices from the battery. When that is empty, they stop without a warning.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="MainsLost",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="MainsLost",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="MainsLost",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} MainsLost/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ or $labels.ups "UPS" }}: power cut alert cleared'
      runbook_url: /runbooks/MainsLost
      summary: '{{ or $labels.ups "UPS" }}: power cut {{- with query (printf `min(house_ups_battery_runtime_seconds{ups=%q}) / 60` $labels.ups) }}, the battery lasts {{ printf "%.0f" (first .).Value }} min {{- else }}, running on battery{{ end }}. Shut down what can wait'
  - alert: UpsBatteryLow
    expr: |-
      gjallarhorn:alert:value{alertname="UpsBatteryLow",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="UpsBatteryLow",severity="critical"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Shut down every server that the UPS supplies, those with disks first: `systemctl poweroff`.'
      description: There is no mains power, and the battery lasts only for a few minutes.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="UpsBatteryLow",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="UpsBatteryLow",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="UpsBatteryLow",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} UpsBatteryLow/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ or $labels.ups "UPS" }}: low battery alert cleared'
      runbook_url: /runbooks/UpsBatteryLow
      summary: '{{ or $labels.ups "UPS" }}: battery nearly empty, everything on it stops within minutes. Shut down now'
  - alert: UpsBatteryOld
    expr: |-
      gjallarhorn:alert:value{alertname="UpsBatteryOld",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="UpsBatteryOld",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Order the battery for this model; most can be replaced while the UPS runs. Then start a test: `upscmd {{ or $labels.ups "UPS" }} test.battery.start`.'
      description: The UPS has tested its battery and asks for a new one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="UpsBatteryOld",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="UpsBatteryOld",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="UpsBatteryOld",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} UpsBatteryOld/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ or $labels.ups "UPS" }}: worn battery alert cleared'
      runbook_url: /runbooks/UpsBatteryOld
      summary: '{{ or $labels.ups "UPS" }}: battery is worn out, the next power cut stops everything. Order a new one'
  - alert: UpsSilent
    expr: |-
      gjallarhorn:alert:value{alertname="UpsSilent",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="UpsSilent",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the reason: `gjallarhorn-exporter explain house` on {{ stripPort $labels.instance }}. Most often unplugging the USB cable and plugging it in again helps.'
      description: Its server (NUT) does not answer or has no current data. It is unknown whether there is mains power.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="UpsSilent",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="UpsSilent",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="UpsSilent",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} UpsSilent/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.ups }}: silent UPS alert cleared'
      runbook_url: /runbooks/UpsSilent
      summary: '{{ $labels.ups }}: UPS cannot be read, a power cut would go unnoticed. Check its USB cable'
  - alert: GatewayDown
    expr: |-
      gjallarhorn:alert:value{alertname="GatewayDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="GatewayDown",severity="warning"} >= 180
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Look at the router's lights, then unplug it for ten seconds. If it runs, check the cable between it and the switch.
      description: Neither the router nor anything outside of the house answers.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="GatewayDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="GatewayDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="GatewayDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} GatewayDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: 'home: router alert cleared'
      runbook_url: /runbooks/GatewayDown
      summary: 'home: the router does not answer, nothing gets in or out. Restart it'
  - alert: InternetDown
    expr: |-
      gjallarhorn:alert:value{alertname="InternetDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="InternetDown",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Look at the lights of the modem and restart it. If that does not help, ask the provider about an outage.
      description: Backups to other places, certificates and updates have to wait, and so do these messages.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="InternetDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="InternetDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="InternetDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} InternetDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: 'home: internet alert cleared'
      runbook_url: /runbooks/InternetDown
      summary: 'home: no internet, nothing outside of the house answers. Check the modem, then call the provider'
  - alert: DnsDown
    expr: |-
      gjallarhorn:alert:value{alertname="DnsDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="DnsDown",severity="warning"} >= 180
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Restart the DNS server of the house. Until it works, a device can use another one: 9.9.9.9.'
      description: 'For most programs this is the same as no internet: websites do not open, and images are not pulled.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DnsDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DnsDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DnsDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DnsDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: 'home: DNS alert cleared'
      runbook_url: /runbooks/DnsDown
      summary: 'home: names are not resolved, the internet itself works. Restart the DNS server (router, Pi-hole)'
  - alert: WebsiteDown
    expr: |-
      gjallarhorn:alert:value{alertname="WebsiteDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="WebsiteDown",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See how it fails: `curl -vk https://{{ $labels.target }}`. An error 502 or 503 comes from the ingress: its pod does not run.'
      description: It does not answer, or answers with an error.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="WebsiteDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="WebsiteDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="WebsiteDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} WebsiteDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: website alert cleared'
      runbook_url: /runbooks/WebsiteDown
      summary: '{{ $labels.target }}: website does not work, internet and DNS do. Check its pod and the ingress'
  - alert: WebsiteCertExpiring
    expr: |-
      gjallarhorn:alert:value{alertname="WebsiteCertExpiring",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="WebsiteCertExpiring",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See why it was not renewed: `kubectl describe certificate -A` with cert-manager, `certbot renew` without.'
      description: Certificates are renewed weeks before their end. This one was not.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="WebsiteCertExpiring",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="WebsiteCertExpiring",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="WebsiteCertExpiring",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} WebsiteCertExpiring/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: certificate alert cleared'
      runbook_url: /runbooks/WebsiteCertExpiring
      summary: '{{ $labels.target }}: certificate {{- if le $value 0.0 }} has expired, browsers refuse the website {{- else if lt $value 2.0 }} ends in less than 2 days, then browsers refuse it {{- else }} ends in {{ printf "%.0f" $value }} days, then browsers refuse it{{ end }}. Renew it'
