# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-zfs-io
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-zfs-io"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-zfs-io
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        zfs_vdev_slowdown_ratio
        * on (job, instance, pool, vdev) group_left (name, serial)
        topk by (job, instance, pool, vdev) (1, zfs_disk_info) >= 3
        and on (job, instance, pool, vdev) zfs_vdev_slowdown_ratio offset 10m >= 3
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool, vdev) (
          zfs_vdev_slowdown_ratio
          * on (job, instance, pool, vdev) group_left (name, serial)
          topk by (job, instance, pool, vdev) (1, zfs_disk_info) > 2
        )
        and on (job, instance, pool, vdev) (
          gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsDiskLagging",severity="warning"}[1d]) >= 3000
        ),
        "alert_id", "/", "job", "instance", "pool", "vdev"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning"}
        and on (job, instance, pool, vdev) (
          zfs_vdev_slowdown_ratio
          * on (job, instance, pool, vdev) group_left (name, serial)
          topk by (job, instance, pool, vdev) (1, zfs_disk_info) < 3
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds
        or gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning"} and on (job, instance, pool) zfs_disk_info
        unless on (job, instance, pool, vdev) zfs_disk_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs-io
      alertname: ZfsDiskLagging
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs-io"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs-io"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-zfs-io
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs-io"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-zfs-io"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs-io"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-zfs-io
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-zfs-io"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-zfs-io"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs-io
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs-io"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-zfs-io",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"}
    labels:
      alert_group: gjallarhorn-zfs-io
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-zfs-io
  - alert: ZfsDiskLagging
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsDiskLagging",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsDiskLagging",severity="warning"} >= 3000
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check its cable, and look for resets: `dmesg -T | tail -50`. If it stays slow, replace it {{- range query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance $labels.pool $labels.vdev) -}} : `{{ .Labels.replace }}`{{ end }}.'
      description: For an hour, this disk has taken at least 3 times as long as the other disks of its vdev. It slows down the whole pool, and may be about to fail.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDiskLagging",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDiskLagging",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDiskLagging/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs-io"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{ $labels.pool }}, latency alert cleared'
      runbook_url: /runbooks/ZfsDiskLagging
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{ $labels.pool }} is {{ printf "%.0f" $value }} times slower than its neighbours'
