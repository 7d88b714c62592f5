# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-smart
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-smart"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-smart
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (smart_disk_failing == 1)
        * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
        * on (instance, serial) group_left (pool, vdev) (
          topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
            zfs_disk_info{serial!=""}
            or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
            * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
          ))
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        )
        * on (instance, serial) group_left (told_by) (
          label_replace(
            topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
              zfs_disk_info{serial!=""}
              or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
              * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
            ))
            and on (instance, pool, vdev) zfs_vdev_damaged == 1,
            "told_by", "zfs_state", "", ""
          )
          or on (instance, serial) label_replace(
            topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
              zfs_disk_info{serial!=""}
              or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
              * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
            ))
            and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
            "told_by", "zfs_errors", "", ""
          )
          or on (instance, serial) label_replace(
            group by (instance, serial) (smart_disk_info and on (serial) ALERTS{alertname="DiskFailing",alertstate="firing"}),
            "told_by", "smartctl_exporter", "", ""
          )
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        )
        unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
        # Once the alert fires, this keeps it firing.
        or on (job, instance, serial) (
          smart_disk_failing == 1
        )
        and on (job, instance, serial) gjallarhorn:alert:open{alertname="SmartDiskFailing",severity="warning"},
        "alert_id", "/", "job", "instance", "serial"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartDiskFailing",severity="warning"}
        and on (job, instance, serial) (
          smart_disk_failing == 0 and on (job, instance, serial) smart_disk_info
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartDiskFailing",severity="warning"}
        and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
        unless on (job, instance, serial) smart_disk_info
        unless on (job, instance, serial) smart_disk_state,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-smart
      alertname: SmartDiskFailing
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (max by (job, instance, serial) (smart_disk_errors_new{kind!="cable"}) > 0)
        * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
        * on (instance, serial) group_left (pool, vdev) (
          topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
            zfs_disk_info{serial!=""}
            or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
            * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
          ))
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        )
        * on (instance, serial) group_left (told_by) (
          label_replace(
            topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
              zfs_disk_info{serial!=""}
              or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
              * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
            ))
            and on (instance, pool, vdev) zfs_vdev_damaged == 1,
            "told_by", "zfs_state", "", ""
          )
          or on (instance, serial) label_replace(
            topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
              zfs_disk_info{serial!=""}
              or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
              * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
            ))
            and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
            "told_by", "zfs_errors", "", ""
          )
          or on (instance, serial) label_replace(
            group by (instance, serial) (smart_disk_info and on (serial) ALERTS{alertname=~"DiskFailing|DiskBadSectors",alertstate="firing"}),
            "told_by", "smartctl_exporter", "", ""
          )
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        )
        unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
        # Once the alert fires, this keeps it firing.
        or on (job, instance, serial) (
          max by (job, instance, serial) (smart_disk_errors_new{kind!="cable"}) > 0
        )
        and on (job, instance, serial) gjallarhorn:alert:open{alertname="SmartErrorsGrowing",severity="warning"},
        "alert_id", "/", "job", "instance", "serial"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartErrorsGrowing",severity="warning"}
        and on (job, instance, serial) (
          max by (job, instance, serial) (smart_disk_errors_new{kind!="cable"}) and on (job, instance, serial) smart_disk_info
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartErrorsGrowing",severity="warning"}
        and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
        unless on (job, instance, serial) smart_disk_info
        unless on (job, instance, serial) smart_disk_state,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-smart
      alertname: SmartErrorsGrowing
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (max by (job, instance, serial) (smart_disk_errors_new{kind="cable"}) >= 2)
        * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
        * on (instance, serial) group_left (pool, vdev) (
          topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
            zfs_disk_info{serial!=""}
            or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
            * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
          ))
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        )
        * on (instance, serial) group_left (told_by) (
          label_replace(
            topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
              zfs_disk_info{serial!=""}
              or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
              * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
            ))
            and on (instance, pool, vdev) zfs_vdev_damaged == 1,
            "told_by", "zfs_state", "", ""
          )
          or on (instance, serial) label_replace(
            topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
              zfs_disk_info{serial!=""}
              or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
              * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
            ))
            and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
            "told_by", "zfs_errors", "", ""
          )
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        )
        unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
        # Once the alert fires, this keeps it firing.
        or on (job, instance, serial) (
          max by (job, instance, serial) (smart_disk_errors_new{kind="cable"}) > 0
        )
        and on (job, instance, serial) gjallarhorn:alert:open{alertname="SmartCableErrors",severity="warning"},
        "alert_id", "/", "job", "instance", "serial"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartCableErrors",severity="warning"}
        and on (job, instance, serial) (
          max by (job, instance, serial) (smart_disk_errors_new{kind="cable"}) and on (job, instance, serial) smart_disk_info
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartCableErrors",severity="warning"}
        and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
        unless on (job, instance, serial) smart_disk_info
        unless on (job, instance, serial) smart_disk_state,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-smart
      alertname: SmartCableErrors
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (round(100 * smart_disk_wear_ratio) >= 90)
        * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
        * on (instance, serial) group_left (pool, vdev) (
          topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
            zfs_disk_info{serial!=""}
            or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
            * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
          ))
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        ),
        "alert_id", "/", "job", "instance", "serial"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartDiskWorn",severity="warning"}
        and on (job, instance, serial) (
          smart_disk_wear_ratio and on (job, instance, serial) smart_disk_info
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartDiskWorn",severity="warning"}
        and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
        unless on (job, instance, serial) smart_disk_info
        unless on (job, instance, serial) smart_disk_state,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-smart
      alertname: SmartDiskWorn
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (
          smart_disk_temperature_celsius > 70
          or smart_disk_temperature_celsius > 55 and on (job, instance, serial) smart_disk_info{medium="hdd"}
          or smart_disk_temperature_celsius and on (job, instance, serial) smart_disk_problem{problem="temperature"}
        )
        * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
        * on (instance, serial) group_left (pool, vdev) (
          topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
            zfs_disk_info{serial!=""}
            or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
            * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
          ))
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        )
        # Once the alert fires, this keeps it firing.
        or on (job, instance, serial) (
          smart_disk_temperature_celsius > 70 - 3
          or smart_disk_temperature_celsius > 55 - 3 and on (job, instance, serial) smart_disk_info{medium="hdd"}
        )
        and on (job, instance, serial) (
          gjallarhorn:alert:open{alertname="SmartDiskHot",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="SmartDiskHot",severity="warning"}[1d]) >= 1500
        ),
        "alert_id", "/", "job", "instance", "serial"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartDiskHot",severity="warning"}
        and on (job, instance, serial) (
          smart_disk_temperature_celsius and on (job, instance, serial) smart_disk_info
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartDiskHot",severity="warning"}
        and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
        unless on (job, instance, serial) smart_disk_info
        unless on (job, instance, serial) smart_disk_state,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-smart
      alertname: SmartDiskHot
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (
          (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) and on (job, instance, serial) smart_disk_state{state="failed"}
          or (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) > 8 * 86400 and on (job, instance, serial) smart_disk_state{state="idle"}
          or (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) > 36 * 86400 and on (job, instance, serial) smart_disk_state{state="asleep"}
        )
        * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
        * on (instance, serial) group_left (pool, vdev) (
          topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
            zfs_disk_info{serial!=""}
            or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
            * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
          ))
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        )
        * on (instance, serial) group_left (told_by) (
          label_replace(
            topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
              zfs_disk_info{serial!=""}
              or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
              * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
            ))
            and on (instance, pool, vdev) zfs_vdev_damaged == 1,
            "told_by", "zfs_state", "", ""
          )
          or on (instance, serial) label_replace(
            topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
              zfs_disk_info{serial!=""}
              or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
              * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
            ))
            and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
            "told_by", "zfs_errors", "", ""
          )
          or on (instance, serial) group by (instance, serial) (smart_disk_info)
        ),
        "alert_id", "/", "job", "instance", "serial"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartReadingOld",severity="warning"}
        and on (job, instance, serial) (
          time() - smart_disk_read_timestamp_seconds < 86400
          and on (job, instance, serial) smart_disk_state{state!="failed"} and on (job, instance, serial) smart_disk_info
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SmartReadingOld",severity="warning"}
        and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
        unless on (job, instance, serial) smart_disk_info
        unless on (job, instance, serial) smart_disk_state,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-smart
      alertname: SmartReadingOld
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-smart"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-smart"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-smart"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-smart
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-smart"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-smart"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-smart"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-smart
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-smart"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-smart"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-smart"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-smart"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-smart"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-smart
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-smart"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-smart"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-smart",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-smart"}
    labels:
      alert_group: gjallarhorn-smart
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-smart
  - alert: SmartDiskFailing
    expr: |-
      gjallarhorn:alert:value{alertname="SmartDiskFailing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SmartDiskFailing",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Check that there is a good backup. Then {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}` $labels.instance $labels.pool $labels.vdev) -}} connect a new disk and run `{{ (first .).Labels.replace }}`. Leave the old one in until the resilver has finished {{- else }}copy what is on it to a new disk{{ end }}.
      description: 'Disks that report this often stop within days or weeks.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }} Its full report: `sudo smartctl -a {{ with query (printf `smart_disk_info{instance=%q,serial=%q}` $labels.instance $labels.serial) }}{{ (first .).Labels.smartctl }}{{ else }}DISK{{ end }}`.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartDiskFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartDiskFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartDiskFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartDiskFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, failing disk alert cleared'
      runbook_url: /runbooks/SmartDiskFailing
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} {{ $problem := "" }} {{- with query (printf `smart_disk_problem{instance=%q,serial=%q,problem!="temperature"}` $labels.instance $labels.serial) }} {{- $problem = (. | sortByLabel "problem" | first).Labels.problem }}{{ end }} {{- if eq $problem "read_only" }}has become read-only {{- else if eq $problem "self_test" }}failed its self-test {{- else if eq $problem "spare" }}has few spare blocks left {{- else }}reports that it is failing{{ end }}. Replace it'
  - alert: SmartErrorsGrowing
    expr: |-
      gjallarhorn:alert:value{alertname="SmartErrorsGrowing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SmartErrorsGrowing",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check the backup, then test the disk overnight: `sudo smartctl -t long {{ with query (printf `smart_disk_info{instance=%q,serial=%q}` $labels.instance $labels.serial) }}{{ (first .).Labels.smartctl }}{{ else }}DISK{{ end }}`. If the count grows again, {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}` $labels.instance $labels.pool $labels.vdev) -}} connect a new disk and run `{{ (first .).Labels.replace }}`. Leave the old one in until the resilver has finished {{- else }}copy what is on it to a new disk{{ end }}.'
      description: 'The disk has counted more errors of its own within three days {{- range $place, $count := query (printf `smart_disk_errors{instance=%q,serial=%q,kind!="cable"} > 0` $labels.instance $labels.serial) | sortByLabel "kind" }} {{- if $place }},{{ else }}. In all:{{ end }} {{ printf "%.0f" $count.Value }} {{ $count.Labels.kind }}{{ end }}.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartErrorsGrowing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartErrorsGrowing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartErrorsGrowing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartErrorsGrowing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, new errors alert cleared'
      runbook_url: /runbooks/SmartErrorsGrowing
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} has {{ printf "%.0f" $value }} new {{ if query (printf `max(smart_disk_errors_new{instance=%q,serial=%q,kind=~"reallocated|pending|uncorrectable"}) == max(smart_disk_errors_new{instance=%q,serial=%q,kind!="cable"})` $labels.instance $labels.serial $labels.instance $labels.serial) }}bad sector{{ else }}media error{{ end }} {{- if ne $value 1.0 }}s{{ end }}. Plan a new disk'
  - alert: SmartCableErrors
    expr: |-
      gjallarhorn:alert:value{alertname="SmartCableErrors",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SmartCableErrors",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Switch the host off, then reseat or replace the data cable of this disk, or move the disk to another bay.
      description: 'Data was damaged between the disk and its controller. A new disk would not help.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartCableErrors",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartCableErrors",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartCableErrors",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartCableErrors/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, cable alert cleared'
      runbook_url: /runbooks/SmartCableErrors
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} has {{ printf "%.0f" $value }} new CRC {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}. Check its cable'
  - alert: SmartDiskWorn
    expr: |-
      gjallarhorn:alert:value{alertname="SmartDiskWorn",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SmartDiskWorn",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Within the next weeks, {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}` $labels.instance $labels.pool $labels.vdev) -}} connect a new disk and run `{{ (first .).Labels.replace }}`. Leave the old one in until the resilver has finished {{- else }}copy what is on it to a new disk{{ end }}.
      description: 'This SSD has used {{ $value }} % of the writes that it is made for. It may work for longer, or become read-only.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartDiskWorn",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartDiskWorn",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartDiskWorn",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartDiskWorn/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, wear alert cleared'
      runbook_url: /runbooks/SmartDiskWorn
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} is {{ $value }} % worn. Plan a new disk'
  - alert: SmartDiskHot
    expr: |-
      gjallarhorn:alert:value{alertname="SmartDiskHot",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SmartDiskHot",severity="warning"} >= 1500
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Check that the fans turn and that air reaches the disk. An NVMe disk may need a heat sink.
      description: 'For 25 min the disk has been near or outside the limit of its temperature. That shortens its life.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartDiskHot",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartDiskHot",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartDiskHot",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartDiskHot/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, heat alert cleared'
      runbook_url: /runbooks/SmartDiskHot
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} is at {{ $value }} °C. Check fans and dust'
  - alert: SmartReadingOld
    expr: |-
      gjallarhorn:alert:value{alertname="SmartReadingOld",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SmartReadingOld",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the reason: `gjallarhorn-exporter explain smart`. If the disk only sleeps, list it under `smart: wake:` in the configuration.'
      description: 'The health of this disk is unknown, and its other SMART alerts cannot fire.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartReadingOld",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartReadingOld",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartReadingOld",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartReadingOld/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, old SMART data alert cleared'
      runbook_url: /runbooks/SmartReadingOld
      summary: '{{ stripPort $labels.instance }}: no SMART data of disk ({{ $labels.name }}) for {{ reReplaceAll " .*" "" (humanizeDuration $value) }}. Run gjallarhorn-exporter explain smart'
