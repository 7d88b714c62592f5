# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-hosts
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-hosts"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-hosts
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (job, instance, device) (
          node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint=~"/|/var(/.*)?",mountpoint!~".*/kubelet/.*"} / 2^30
          and node_filesystem_avail_bytes / node_filesystem_size_bytes < 10 / 100
        ) < 2
        # Once the alert fires, this keeps it firing.
        or on (job, instance, device) (
          min by (job, instance, device) (
            node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint=~"/|/var(/.*)?",mountpoint!~".*/kubelet/.*"} / 2^30
            and node_filesystem_avail_bytes / node_filesystem_size_bytes < 1.1 * 10 / 100
          ) < 1.1 * 2
        )
        and on (job, instance, device) (
          gjallarhorn:alert:open{alertname="HostDiskFull",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="HostDiskFull",severity="critical"}[1d]) >= 300
        ),
        "alert_id", "/", "job", "instance", "device"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HostDiskFull",severity="critical"}
        and on (job, instance, device) (
          node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs"} and node_filesystem_size_bytes
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-hosts
      alertname: HostDiskFull
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        group by (job, instance, device) (
          smartctl_device_smart_status == 0
          or floor(smartctl_device_critical_warning / 4) % 4 > 0
          or smartctl_device_available_spare < smartctl_device_available_spare_threshold
        )
        # With the serial number, the alerts of the smart role can tell that this is the same disk.
        * on (job, instance, device) group_left (serial) (
          topk by (job, instance, device) (1, group by (job, instance, device, serial) (
            label_replace(smartctl_device, "serial", "$1", "serial_number", "(.*)") and on (serial) smart_disk_info
          ))
          or on (job, instance, device) group by (job, instance, device) (smartctl_device_smart_status or smartctl_device_critical_warning or smartctl_device_available_spare)
        ),
        "alert_id", "/", "job", "instance", "device"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="DiskFailing",severity="warning"}
        and on (job, instance, device) (
          smartctl_device_smart_status or smartctl_device_critical_warning or smartctl_device_available_spare
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-hosts
      alertname: DiskFailing
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-hosts"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-hosts"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-hosts
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-hosts"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-hosts"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-hosts"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-hosts
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-hosts"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-hosts"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-hosts
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-hosts"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-hosts",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"}
    labels:
      alert_group: gjallarhorn-hosts
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-hosts
  - alert: HostDiskFull
    expr: |-
      gjallarhorn:alert:value{alertname="HostDiskFull",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="HostDiskFull",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Find what is large: `sudo du -xh / | sort -h | tail -20`. Logs are safe to shorten: `sudo journalctl --vacuum-size=200M`.'
      description: Databases and logs cannot write to a full disk ({{ $labels.device }}). MicroK8s stops pods when less than 1 GiB is free.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostDiskFull",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostDiskFull",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostDiskFull",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostDiskFull/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: full disk alert cleared'
      runbook_url: /runbooks/HostDiskFull
      summary: '{{ stripPort $labels.instance }}: only {{ printf "%.1f" $value }} GiB left on the system disk, programs fail when it is full. Delete files'
  - alert: DiskFailing
    expr: |-
      gjallarhorn:alert:value{alertname="DiskFailing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="DiskFailing",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Make sure that there is a good backup of what is on it, then replace it. {{- with query (printf `smartctl_device{instance=%q,device=%q}` $labels.instance $labels.device) }} {{- with (first .).Labels }} It is a {{ .model_name }} with the serial number {{ .serial_number }}.{{ end }}{{ end }}
      description: Disks that report this often stop within days or weeks. In a ZFS pool, the other disks still have the data.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DiskFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DiskFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DiskFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DiskFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-hosts"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, failing disk alert cleared'
      runbook_url: /runbooks/DiskFailing
      summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} reports that it is failing. Check its backup, then replace it'
