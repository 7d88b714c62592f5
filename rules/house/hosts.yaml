# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-house-hosts
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-hosts"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-house-hosts
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (job, instance, device) (
          node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint!~".*/kubelet/.*|/boot.*"} / 2^30
          and node_filesystem_avail_bytes / node_filesystem_size_bytes < 1 - 90 / 100
        ) < 20
        # Once the alert fires, this keeps it firing.
        or on (job, instance, device) (
          min by (job, instance, device) (
            node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint!~".*/kubelet/.*|/boot.*"} / 2^30
            and node_filesystem_avail_bytes / node_filesystem_size_bytes < 1.1 * (1 - 90 / 100)
          ) < 1.1 * 20
        )
        and on (job, instance, device) (
          gjallarhorn:alert:open{alertname="HostDiskFilling",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="HostDiskFilling",severity="warning"}[1d]) >= 3600
        ),
        "alert_id", "/", "job", "instance", "device"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostDiskFilling",severity="warning"}
        and on (job, instance, device) (
          node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs"} and node_filesystem_size_bytes
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostDiskFilling
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        100 * min by (job, instance, device) (node_filesystem_files_free{fstype=~"ext4|f2fs"} / node_filesystem_files) < 5,
        "alert_id", "/", "job", "instance", "device"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostInodesLow",severity="warning"}
        and on (job, instance, device) (
          node_filesystem_files_free{fstype=~"ext4|f2fs"} and node_filesystem_files
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostInodesLow
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance) (resets((node_time_seconds - node_boot_time_seconds)[1h:1m])) >= 3,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostRebootLoop",severity="warning"}
        and on (job, instance) (
          node_time_seconds and node_boot_time_seconds
          and on (job, instance) node_boot_time_seconds offset 15m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostRebootLoop
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        100 * (
          max by (job, instance) (node_memory_MemAvailable_bytes)
          + (
            max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
            or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
          )
        ) / max by (job, instance) (node_memory_MemTotal_bytes) < 5,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostMemoryLow",severity="warning"}
        and on (job, instance) (
          node_memory_MemAvailable_bytes and node_memory_MemTotal_bytes
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostMemoryLow
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(max by (job, instance) (increase(node_vmstat_oom_kill[15m]))) > 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostOutOfMemory",severity="warning"}
        and on (job, instance) (
          node_vmstat_oom_kill
          and on (job, instance) node_vmstat_oom_kill offset 13m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostOutOfMemory
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        sum by (job, instance) (max by (job, instance, controller) (increase(node_edac_uncorrectable_errors_total[1h]))) > 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="EccUncorrected",severity="critical"} < 3600
        and gjallarhorn:alert:open{alertname="EccUncorrected",severity="critical"}
        and on (job, instance) (
          node_edac_uncorrectable_errors_total
          and on (job, instance) node_edac_uncorrectable_errors_total offset 15m
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="EccUncorrected",severity="critical"}
        and on (job, instance) (
          node_edac_uncorrectable_errors_total
          and on (job, instance) node_edac_uncorrectable_errors_total offset 15m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: EccUncorrected
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(sum by (job, instance) (max by (job, instance, controller) (increase(node_edac_correctable_errors_total[1d])))) > 10,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="EccCorrected",severity="warning"} < 3600
        and gjallarhorn:alert:open{alertname="EccCorrected",severity="warning"}
        and on (job, instance) (
          node_edac_correctable_errors_total
          and on (job, instance) node_edac_correctable_errors_total offset 15m
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="EccCorrected",severity="warning"}
        and on (job, instance) (
          node_edac_correctable_errors_total
          and on (job, instance) node_edac_correctable_errors_total offset 15m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: EccCorrected
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, chip) (
          node_hwmon_temp_celsius
          >= on (job, instance, chip, sensor) group_left ()
          min by (job, instance, chip, sensor) ((node_hwmon_temp_crit_celsius > 40) < 130) - 5
        )
        # Once the alert fires, this keeps it firing.
        or on (job, instance, chip) (
          max by (job, instance, chip) (
            node_hwmon_temp_celsius
            >= on (job, instance, chip, sensor) group_left ()
            min by (job, instance, chip, sensor) ((node_hwmon_temp_crit_celsius > 40) < 130) - 8
          )
        )
        and on (job, instance, chip) (
          gjallarhorn:alert:open{alertname="HostTooHot",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="HostTooHot",severity="warning"}[1d]) >= 600
        ),
        "alert_id", "/", "job", "instance", "chip"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostTooHot",severity="warning"}
        and on (job, instance, chip) (
          node_hwmon_temp_celsius and node_hwmon_temp_crit_celsius
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostTooHot
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance) (node_timex_sync_status == 0 and node_timex_maxerror_seconds >= 16),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostClockNotSynced",severity="warning"}
        and on (job, instance) (
          node_timex_sync_status == 1
          or node_timex_maxerror_seconds < 16
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostClockNotSynced
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, name) (
          node_systemd_unit_state{state="failed",name=~".+[.](service|mount)",name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|.*-wait-online)[.]service"}
        ) == 1,
        "alert_id", "/", "job", "instance", "name"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostUnitFailed",severity="warning"}
        and on (job, instance) node_systemd_unit_state{state="failed"},
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostUnitFailed
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, device) (node_network_speed_bytes{device=~"(en|eth).+"} > 0) / 125000
        < max by (job, instance, device) (max_over_time(node_network_speed_bytes{device=~"(en|eth).+"}[7d])) / 125000,
        "alert_id", "/", "job", "instance", "device"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostLinkSlow",severity="warning"}
        and on (job, instance, device) (
          node_network_speed_bytes{device=~"(en|eth).+"} > 0
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
      alertname: HostLinkSlow
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-hosts"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-house-hosts
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-hosts"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-hosts"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-hosts"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-house-hosts
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-hosts"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-hosts"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-hosts
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-hosts"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-hosts",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-hosts",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-hosts"}
    labels:
      alert_group: gjallarhorn-house-hosts
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-house-hosts
  - alert: HostDiskFilling
    expr: |-
      gjallarhorn:alert:value{alertname="HostDiskFilling",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostDiskFilling",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Find where it is mounted: `findmnt {{ $labels.device }}`. Then find what is large there: `sudo du -xh FOLDER | sort -h | tail -20`.'
      description: There is still time. HostDiskFull is critical when less than 2 GiB is left on the disk of the system.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostDiskFilling",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostDiskFilling",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostDiskFilling",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostDiskFilling/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?" "" $labels.device }}, disk space alert cleared'
      runbook_url: /runbooks/HostDiskFilling
      summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?" "" $labels.device }} is more than 90% full, {{ printf "%.1f" $value }} GiB left. See what is large with du'
  - alert: HostInodesLow
    expr: |-
      gjallarhorn:alert:value{alertname="HostInodesLow",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostInodesLow",severity="warning"} >= 1800
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Find folders with many small files: `sudo du -x --inodes / | sort -n | tail -20`.'
      description: Nothing can create a file when the inodes are used up, although `df -h` still shows free space.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostInodesLow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostInodesLow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostInodesLow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostInodesLow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?" "" $labels.device }}, too many files alert cleared'
      runbook_url: /runbooks/HostInodesLow
      summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?" "" $labels.device }} has too many files ({{ printf "%.0f" $value }}% of inodes left), soon no new ones. Delete old ones'
  - alert: HostRebootLoop
    expr: |-
      gjallarhorn:alert:value{alertname="HostRebootLoop",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostRebootLoop",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check the power supply and the cable first. Then read how the last run ended: `journalctl -b -1 -n 50`.'
      description: A weak power supply, a watchdog or a kernel panic restarts this host. Each time it can damage its disk.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostRebootLoop",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostRebootLoop",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostRebootLoop",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostRebootLoop/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: repeated reboots alert cleared'
      runbook_url: /runbooks/HostRebootLoop
      summary: '{{ stripPort $labels.instance }}: rebooted {{ $value }} times within an hour. Check its power supply, then its log'
  - alert: HostMemoryLow
    expr: |-
      gjallarhorn:alert:value{alertname="HostMemoryLow",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostMemoryLow",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See what uses it: `top -o %MEM`. Restart it, or give it a limit.'
      description: When memory runs out, the kernel kills the largest program, whatever that is.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostMemoryLow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostMemoryLow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostMemoryLow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostMemoryLow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: low memory alert cleared'
      runbook_url: /runbooks/HostMemoryLow
      summary: '{{ stripPort $labels.instance }}: only {{ printf "%.0f" $value }}% of memory left, the kernel kills programs next. Run top -o %MEM'
  - alert: HostOutOfMemory
    expr: |-
      gjallarhorn:alert:value{alertname="HostOutOfMemory",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostOutOfMemory",severity="warning"} >= 120
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See which program it was: `journalctl -k -g ''killed process''`. Then check whether it runs again.'
      description: A program needed more memory than the host had, or more than the limit of its container.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostOutOfMemory",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostOutOfMemory",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostOutOfMemory",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostOutOfMemory/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: out of memory alert cleared'
      runbook_url: /runbooks/HostOutOfMemory
      summary: '{{ stripPort $labels.instance }}: out of memory, the kernel killed {{ $value }} {{ if eq $value 1.0 }}program{{ else }}programs{{ end }}. Run journalctl -k -g ''killed process'''
  - alert: EccUncorrected
    expr: |-
      gjallarhorn:alert:value{alertname="EccUncorrected",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="EccUncorrected",severity="critical"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Stop what writes important data, and shut the host down. The log names the memory module: `journalctl -k -g EDAC`.'
      description: ECC memory found an error that it could not correct. What was read from there is wrong, and may already be on a disk.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="EccUncorrected",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="EccUncorrected",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="EccUncorrected",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} EccUncorrected/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: memory error alert cleared'
      runbook_url: /runbooks/EccUncorrected
      summary: '{{ stripPort $labels.instance }}: memory returned wrong data, files may get damaged. Shut down and replace the module'
  - alert: EccCorrected
    expr: |-
      gjallarhorn:alert:value{alertname="EccCorrected",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="EccCorrected",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See which module it is: `journalctl -k -g EDAC`. At the next occasion, take it out and put it back. If the errors return, replace it.'
      description: ECC memory corrected these errors, so no data is wrong yet.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="EccCorrected",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="EccCorrected",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="EccCorrected",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} EccCorrected/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: corrected memory errors alert cleared'
      runbook_url: /runbooks/EccCorrected
      summary: '{{ stripPort $labels.instance }}: {{ $value }} memory errors corrected within a day, a module starts to fail. Reseat it'
  - alert: HostTooHot
    expr: |-
      gjallarhorn:alert:value{alertname="HostTooHot",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostTooHot",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check that all fans turn and that dust does not block the air. Then see what keeps the host busy: `top`.'
      description: At its limit the device slows down or switches itself off.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostTooHot",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostTooHot",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostTooHot",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostTooHot/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^(platform|nvme|thermal_thermal)_" "" $labels.chip }} temperature alert cleared'
      runbook_url: /runbooks/HostTooHot
      summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^(platform|nvme|thermal_thermal)_" "" $labels.chip }} at {{ printf "%.0f" $value }} °C, close to its limit. Check fans and dust'
  - alert: HostClockNotSynced
    expr: |-
      gjallarhorn:alert:value{alertname="HostClockNotSynced",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostClockNotSynced",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Run `timedatectl`. If it says `NTP service: inactive`: `sudo timedatectl set-ntp true`.'
      description: No time server has set this clock for hours. A clock that is minutes off breaks TLS, logins with codes, and the cluster.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostClockNotSynced",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostClockNotSynced",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostClockNotSynced",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostClockNotSynced/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: clock alert cleared'
      runbook_url: /runbooks/HostClockNotSynced
      summary: '{{ stripPort $labels.instance }}: clock is not synchronised, logins and certificates fail when it is wrong. Run timedatectl'
  - alert: HostUnitFailed
    expr: |-
      gjallarhorn:alert:value{alertname="HostUnitFailed",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostUnitFailed",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read why: `journalctl -u {{ $labels.name }} -n 50`. Then start it: `sudo systemctl restart {{ $labels.name }}`.'
      description: systemd has given up on this unit. It does not start again by itself.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostUnitFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostUnitFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostUnitFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostUnitFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.name }}, failed unit alert cleared'
      runbook_url: /runbooks/HostUnitFailed
      summary: '{{ stripPort $labels.instance }}: {{ $labels.name }} failed and does not run. See systemctl status {{ $labels.name }}'
  - alert: HostLinkSlow
    expr: |-
      gjallarhorn:alert:value{alertname="HostLinkSlow",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HostLinkSlow",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Replace the cable, or try another port of the switch.
      description: One damaged wire in the cable is enough for 100 instead of 1000 Mbit/s. Backups and volumes on the network get ten times slower.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostLinkSlow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostLinkSlow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostLinkSlow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostLinkSlow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.device }}, slow network alert cleared'
      runbook_url: /runbooks/HostLinkSlow
      summary: '{{ stripPort $labels.instance }}: {{ $labels.device }} runs at {{ $value }} {{- with query (printf `max(max_over_time(node_network_speed_bytes{instance=%q,device=%q}[7d])) / 125000` $labels.instance $labels.device) }} instead of {{ (first .).Value }}{{ end }} Mbit/s. Replace the cable'
