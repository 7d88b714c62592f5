# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-zfs
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-zfs"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-zfs
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        zfs_pool_state{state="suspended"} == 1,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolSuspended",severity="critical"}
        and on (job, instance, pool) (
          zfs_pool_state{state="suspended"}
          unless on (job, instance, pool) zfs_pool_state{state!~"online|degraded"} == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolSuspended",severity="critical"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsPoolSuspended
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, pool) (zfs_pool_state{state=~"faulted|unavail|removed|offline|split"}) == 1
        or
        (
          max by (job, instance, pool) (zfs_pool_state{state="transitioning"}) == 1
          and on (job, instance, pool) zfs_pool_redundancy_remaining < 0
        )
        or
        max by (job, instance, pool) (
          min_over_time(zfs_pool_state{state="transitioning"}[10m]) == 1
          and on (job, instance, pool) zfs_pool_state{state="transitioning"} == 1
          and on (job, instance, pool) zfs_pool_state{state="transitioning"} offset 10m == 1
          unless on (job, instance, pool) zfs_pool_redundancy_remaining
        )
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool) (
          zfs_pool_state{state="transitioning"} == 1
        )
        and on (job, instance, pool) gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical"},
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical"}
        and on (job, instance, pool) (
          zfs_pool_state
          unless on (job, instance, pool) zfs_pool_state{state!~"online|degraded"} == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds
        or gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical"} and on (job, instance) zfs_up == 1
        unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsPoolUnavailable
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        zfs_pool_txg_syncing_seconds > 60,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolStalled",severity="critical"}
        and on (job, instance, pool) (
          zfs_pool_txg_syncing_seconds
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolStalled",severity="critical"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsPoolStalled
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        zfs_pool_imported == 0,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolMissing",severity="critical"}
        and on (job, instance, pool) (
          zfs_pool_imported
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolMissing",severity="critical"}
        and on (job, instance) zfs_up == 1
        unless on (job, instance, pool) zfs_pool_expected,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsPoolMissing
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        time() - zfs_pool_removed_timestamp_seconds < 3600,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolRemoved",severity="info"}
        and on (job, instance, pool) (
          zfs_pool_removed_timestamp_seconds or zfs_pool_state
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolRemoved",severity="info"}
        and on (job, instance) zfs_up == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsPoolRemoved
      severity: info
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (job, instance, pool, vdev) (
          zfs_vdev_redundancy_remaining
          and on (job, instance, pool, vdev) zfs_vdev_redundancy_designed > 0
        ) <= 0
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool, vdev) (
          min by (job, instance, pool, vdev) (
            zfs_vdev_redundancy_remaining and on (job, instance, pool, vdev) zfs_vdev_info{type="mirror"}
          ) <= 0
        )
        and on (job, instance, pool, vdev) gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical"},
        "alert_id", "/", "job", "instance", "pool", "vdev"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical"}
        and on (job, instance, pool, vdev) (zfs_vdev_redundancy_remaining and zfs_vdev_redundancy_designed)
        or gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical"} and on (job, instance, pool) (zfs_pool_redundancy_remaining and on (job, instance, pool) zfs_vdev_redundancy_designed)
        unless on (job, instance, pool, vdev) (zfs_vdev_redundancy_remaining or zfs_vdev_redundancy_designed),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsRedundancyExhausted
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        zfs_pool_state{state="degraded"} == 1
        unless on (job, instance, pool) (
          min_over_time(zfs_pool_state{state="degraded"}[1m]) == 0
          unless on (job, instance, pool) zfs_pool_redundancy_remaining
        )
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool) (
          zfs_pool_state{state!~"online|transitioning"} == 1
        )
        and on (job, instance, pool) (
          gjallarhorn:alert:open{alertname="ZfsPoolDegraded",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsPoolDegraded",severity="warning"}[1d]) >= 15
        ),
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolDegraded",severity="warning"}
        and on (job, instance, pool) (
          zfs_pool_state{state="degraded"} == 0
          unless on (job, instance, pool) zfs_pool_state{state!~"online|degraded"} == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolDegraded",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsPoolDegraded
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        zfs_pool_data_errors > 0,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDataErrors",severity="critical"}
        and on (job, instance, pool) (
          zfs_pool_data_errors
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDataErrors",severity="critical"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsDataErrors
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (
          sum by (job, instance, pool, vdev) (max by (job, instance, pool, vdev, type) (zfs_vdev_errors_total{type=~"read|write|checksum"}))
          * on (job, instance, pool, vdev) group_left (disk) max by (job, instance, pool, vdev, disk) (zfs_vdev_info{type=~"disk|file"})
        )
        * on (job, instance, pool, vdev) group_left (state) (
          max by (job, instance, pool, vdev, state) (zfs_vdev_state{state="degraded"} == 1)
          or on (job, instance, pool, vdev) max by (job, instance, pool, vdev) (zfs_vdev_state{state="online"} == 1)
        )
        > 0
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool, vdev) (
          sum by (job, instance, pool, vdev) (max by (job, instance, pool, vdev, type) (zfs_vdev_errors_total{type=~"read|write|checksum"}))
          * on (job, instance, pool, vdev) group_left (disk) max by (job, instance, pool, vdev, disk) (zfs_vdev_info{type=~"disk|file"}) > 0
        )
        and on (job, instance, pool, vdev) (
          gjallarhorn:alert:open{alertname="ZfsDeviceErrors",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsDeviceErrors",severity="warning"}[1d]) >= 120
        ),
        "alert_id", "/", "job", "instance", "pool", "vdev"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDeviceErrors",severity="warning"}
        and on (job, instance, pool) zfs_vdev_errors_total
        and on (job, instance, pool) zfs_vdev_info,
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDeviceErrors",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsDeviceErrors
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        (
          zfs_vdev_slow_ios_total
          * on (job, instance, pool, vdev) group_left (disk) max by (job, instance, pool, vdev, disk) (zfs_vdev_info{type=~"disk|file"})
        )
        - on (job, instance, pool, vdev) group_left ()
        min by (job, instance, pool, vdev) (min_over_time(zfs_vdev_slow_ios_total[1h]))
        > 0
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool, vdev) (
          last_over_time(gjallarhorn:alert:value{alertname="ZfsDiskSlow",severity="warning"}[1d])
          and on (job, instance, pool, vdev) (increase(zfs_vdev_slow_ios_total[1h]) > 0 and zfs_vdev_slow_ios_total)
        )
        and on (job, instance, pool, vdev) gjallarhorn:alert:open{alertname="ZfsDiskSlow",severity="warning"},
        "alert_id", "/", "job", "instance", "pool", "vdev"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDiskSlow",severity="warning"}
        and on (job, instance, pool) zfs_vdev_slow_ios_total
        and on (job, instance, pool) zfs_vdev_slow_ios_total offset 15m
        and on (job, instance, pool) zfs_vdev_info,
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDiskSlow",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsDiskSlow
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, pool, vdev) (zfs_vdev_state{state=~"closed|offline|removed|cant_open|faulted"})
        * on (job, instance, pool, vdev) group_left (class, disk)
        max by (job, instance, pool, vdev, class, disk) (zfs_vdev_info{class=~"spare|cache"})
        == 1
        unless on (job, instance, pool, vdev) zfs_vdev_aux{reason="spared"},
        "alert_id", "/", "job", "instance", "pool", "vdev"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsSpareFailed",severity="warning"}
        and on (job, instance, pool) zfs_vdev_state
        and on (job, instance, pool) zfs_vdev_info,
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsSpareFailed",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsSpareFailed
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        zfs_scan_active{function="resilver"} == 1
        and on (job, instance, pool)
        max by (job, instance, pool) (changes(zfs_scan_issued_bytes{function="resilver"}[15m])) == 0,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsResilverStalled",severity="warning"}
        and on (job, instance, pool) (
          zfs_scan_active{function!="resilver"}
          or zfs_scan_active{function="resilver"} == 0
          or changes(zfs_scan_issued_bytes{function="resilver"}[15m]) > 0
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsResilverStalled",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsResilverStalled
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor((time() - (
          zfs_pool_last_scrub_completed_timestamp_seconds
          or on (job, instance, pool)
          (zfs_pool_first_seen_timestamp_seconds and on (job, instance, pool) zfs_pool_info)
          or on (job, instance, pool)
          (
            zfs_pool_first_seen_timestamp_seconds and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_removed_timestamp_seconds)
          )
        )) / 86400) >= 35
        unless on (job, instance, pool)
        (
          last_over_time(zfs_scan_active{function="scrub"}[1h]) == 1
          unless on (job, instance, pool) last_over_time(zfs_scan_paused{function="scrub"}[1h]) == 1
        ),
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsScrubOverdue",severity="warning"}
        and on (job, instance, pool) (
          zfs_pool_last_scrub_completed_timestamp_seconds
          or on (job, instance, pool)
          (zfs_pool_first_seen_timestamp_seconds and on (job, instance, pool) zfs_pool_info)
          or on (job, instance, pool)
          (
            zfs_pool_first_seen_timestamp_seconds and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_removed_timestamp_seconds)
          )
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsScrubOverdue",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds
        or gjallarhorn:alert:open{alertname="ZfsScrubOverdue",severity="warning"} and on (job, instance) zfs_up == 1
        unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_first_seen_timestamp_seconds),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsScrubOverdue
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(100 * (
          1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
          or zfs_pool_allocated_bytes / zfs_pool_size_bytes
          unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
        )) >= 90
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool) (
          floor(100 * (
            1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
            or zfs_pool_allocated_bytes / zfs_pool_size_bytes
            unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
          )) >= 88
        )
        and on (job, instance, pool) (
          gjallarhorn:alert:open{alertname="ZfsPoolCapacity",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsPoolCapacity",severity="warning"}[1d]) >= 900
        ),
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolCapacity",severity="warning"}
        and on (job, instance, pool) (
          floor(100 * (
            1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
            or zfs_pool_allocated_bytes / zfs_pool_size_bytes
            unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
          ))
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolCapacity",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsPoolCapacity
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(100 * (
          1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
          or zfs_pool_allocated_bytes / zfs_pool_size_bytes
          unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
        )) >= 95
        and on (job, instance, pool)
        (
          zfs_pool_available_bytes + 12 * 3600 * deriv(zfs_pool_available_bytes[6h])
          or
          zfs_pool_size_bytes - clamp_max(zfs_pool_size_bytes / 32, 128 * 2^30)
          - zfs_pool_allocated_bytes - 12 * 3600 * deriv(zfs_pool_allocated_bytes[6h])
        ) <= 0.001 * zfs_pool_size_bytes
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool) (
          floor(100 * (
            1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
            or zfs_pool_allocated_bytes / zfs_pool_size_bytes
            unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
          )) >= 94
        )
        and on (job, instance, pool) (
          gjallarhorn:alert:open{alertname="ZfsPoolFull",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsPoolFull",severity="critical"}[1d]) >= 300
        ),
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolFull",severity="critical"}
        and on (job, instance, pool) (
          floor(100 * (
            1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
            or zfs_pool_allocated_bytes / zfs_pool_size_bytes
            unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
          ))
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolFull",severity="critical"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
      alertname: ZfsPoolFull
      severity: critical
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-zfs
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-zfs"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-zfs
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-zfs"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-zfs"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-zfs
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-zfs",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"}
    labels:
      alert_group: gjallarhorn-zfs
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-zfs
  - alert: ZfsPoolSuspended
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolSuspended",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolSuspended",severity="critical"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Reconnect the disks (cable, power, enclosure), then run `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Do not reboot before that: unsaved writes are still in memory.'
      description: 'Too many disks of {{ $labels.pool }} failed at once. ZFS holds all writes until they are back, and programs that write to the pool hang. Data already on disk is safe. {{- with query (printf `topk(12, zfs_disk_info{job=%q,instance=%q,pool=%q} and on (vdev) (zfs_vdev_damaged{job=%q,instance=%q,pool=%q} or zfs_vdev_errors_total{job=%q,instance=%q,pool=%q,type=~"read|write"} > 0))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool) }} Failed: {{ range $at, $disk := sortByLabel "name" . }}{{ if $at }}; {{ end }}{{ .Labels.name }}{{ end }}.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolSuspended",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolSuspended",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolSuspended",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolSuspended/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, SUSPENDED alert cleared'
      runbook_url: /runbooks/ZfsPoolSuspended
      summary: |-
        {{ stripPort $labels.instance }}: pool {{ $labels.pool }} SUSPENDED, all writes stopped {{- range query (printf `
          topk(1, count by (group) (label_replace(
            zfs_vdev_damaged{instance=%q,pool=%q} == 1
            or on (vdev)
            sum by (vdev) (zfs_vdev_errors_total{instance=%q,pool=%q,type=~"read|write"}) > 0
            and on (vdev) zfs_vdev_info{instance=%q,pool=%q,type=~"disk|file"},
            "group", "$1", "vdev", "([^/]+)/.*"
          )))` $labels.instance $labels.pool $labels.instance $labels.pool $labels.instance $labels.pool) -}}
        , {{ .Value }} {{ if eq .Value 1.0 }}disk{{ else }}disks{{ end }}{{ with .Labels.group }} of {{ . }}{{ end }} failed {{- else }}. Check disk cables and power{{ end }}
  - alert: ZfsPoolUnavailable
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolUnavailable",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolUnavailable",severity="critical"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'See which disks are missing: `ls -l /dev/disk/by-id`. Reconnect them (cable, power), then run `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.'
      description: '{{ $labels.pool }} has fewer disks than it needs, or its metadata is damaged. Nothing on it can be read until the disks are back. {{- with query (printf `topk(12, zfs_disk_info{job=%q,instance=%q,pool=%q} and on (vdev) (zfs_vdev_damaged{job=%q,instance=%q,pool=%q} or zfs_vdev_errors_total{job=%q,instance=%q,pool=%q,type=~"read|write"} > 0))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool) }} Failed: {{ range $at, $disk := sortByLabel "name" . }}{{ if $at }}; {{ end }}{{ .Labels.name }}{{ end }}.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolUnavailable",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolUnavailable",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolUnavailable/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, UNAVAILABLE alert cleared'
      runbook_url: /runbooks/ZfsPoolUnavailable
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} cannot be opened, its data is unavailable {{- range query (printf `count(zfs_vdev_damaged{instance=%q,pool=%q} == 1)` $labels.instance $labels.pool) -}} . {{ .Value }} {{ if eq .Value 1.0 }}disk is{{ else }}disks are{{ end }} missing {{- else }}. Check cables and power{{ end }}'
  - alert: ZfsPoolStalled
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolStalled",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolStalled",severity="critical"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: Do not run `zpool` yet, it may hang too. Run `dmesg -T | tail -50`, then reseat or power-cycle the disk that is named there.
      description: The disks of {{ $labels.pool }} neither answer nor report an error, so `zpool status` still says ONLINE. Programs that write to the pool hang.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolStalled",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolStalled",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolStalled",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolStalled/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stuck write alert cleared'
      runbook_url: /runbooks/ZfsPoolStalled
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not responding, write stuck for {{ humanizeDuration $value }}. Check cable and controller'
  - alert: ZfsPoolMissing
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolMissing",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolMissing",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'See which pools can be imported: `zpool import`. Then run `zpool import {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.'
      description: '{{ $labels.pool }} was here before the last boot, or is named in the exporter''s configuration, and is not imported now.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolMissing",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolMissing",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolMissing",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolMissing/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, missing pool alert cleared'
      runbook_url: /runbooks/ZfsPoolMissing
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not imported, its data is unavailable. Run zpool import {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}'
  - alert: ZfsPoolRemoved
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolRemoved",severity="info"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolRemoved",severity="info"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: 'If it was a mistake, see whether it can be imported: `zpool import`, for a destroyed pool `zpool import -D`.'
      description: '{{ $labels.pool }} was in use and is not any more. It is no longer watched, and not missed after a reboot.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolRemoved",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolRemoved",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolRemoved",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolRemoved/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, removed pool alert cleared'
      runbook_url: /runbooks/ZfsPoolRemoved
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} was exported or destroyed. Nothing to do if that was you'
  - alert: ZfsRedundancyExhausted
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsRedundancyExhausted",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="ZfsRedundancyExhausted",severity="critical"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ $below := print $labels.vdev "/.*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step }}{{ $name = .Labels.name }}{{ end -}} {{ range $first -}} {{ if eq $step "wait" }}Let the resilver finish, and pull no disk until then. Its progress: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. {{- else if eq $step "reconnect" }}Check cable and power of the disk ({{ $name }}), then run `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. A new disk cannot be filled without it. {{- else if eq $step "online" }}Run `zpool online {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} {{ .Labels.guid }}`. If the disk ({{ $name }}) is broken: `{{ .Labels.replace }}`, where NEW is the new disk. {{- else }}Replace the disk ({{ $name }}): `{{ .Labels.replace }}`, where NEW is the new disk. If only a cable was loose: `zpool {{ if match "faulted|degraded" .Labels.state }}clear{{ else }}online{{ end }} {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} {{ .Labels.guid }}`. {{- end }} {{- else }}See which disk failed and why: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Replace it: `zpool replace {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} OLD NEW`. If a resilver is running, let it finish. {{- end }}'
      description: '{{ $below := print $labels.vdev "/.*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step }}{{ $name = .Labels.name }}{{ end -}} One vdev of {{ $labels.pool }} has no redundancy left. If another of its disks fails, the whole pool is lost. {{- range $at, $disk := $repairs }}{{ if and (lt $at 4) (ne .Labels.state "online") }} {{ if $at }}Next{{ else }}Disk{{ end }}: {{ .Labels.name }} is {{ reReplaceAll "removed|cant_open|closed" "gone" .Labels.state }}{{ if eq .Labels.step "spared" }}, a spare has its data{{ end }} ({{ with .Labels.model }}{{ . }}, {{ end -}} {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)" "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}).{{ end }}{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsRedundancyExhausted",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsRedundancyExhausted",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsRedundancyExhausted/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, lost redundancy alert cleared'
      runbook_url: /runbooks/ZfsRedundancyExhausted
      summary: '{{ $below := print $labels.vdev "/.*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step }}{{ $name = .Labels.name }}{{ end -}} {{ stripPort $labels.instance }}: pool {{ $labels.pool }} {{- if query (printf `zfs_pool_state{job=%q,instance=%q,pool=%q,state="degraded"} == 1` $labels.job $labels.instance $labels.pool) }} DEGRADED,{{ end }} can lose 0 more disks. {{ if eq $step "replace" }}Replace {{ $name }} now {{- else if eq $step "online" }}Bring {{ $name }} online now {{- else if eq $step "reconnect" }}Reconnect {{ $name }} now {{- else if or (eq $step "wait") (query (printf `zfs_pool_condition{job=%q,instance=%q,pool=%q,condition=~"resilvering|rebuilding"} == 1` $labels.job $labels.instance $labels.pool)) }}Resilvering {{- range query (printf `ceil(zfs_scan_remaining_seconds{job=%q,instance=%q,pool=%q,function="resilver"} / 60) < 100` $labels.job $labels.instance $labels.pool) }}, {{ .Value }} min left{{ end }} {{- range query (printf `ceil((zfs_scan_remaining_seconds{job=%q,instance=%q,pool=%q,function="resilver"} > 5940) / 3600)` $labels.job $labels.instance $labels.pool) }}, {{ .Value }} h left{{ end }} {{- else }}See zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}{{ end }}'
  - alert: ZfsPoolDegraded
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolDegraded",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolDegraded",severity="warning"} >= 15
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ $below := ".*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step }}{{ $name = .Labels.name }}{{ end -}} {{ range $first -}} {{ if eq $step "wait" }}Let the resilver finish, and pull no disk until then. Its progress: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. {{- else if eq $step "reconnect" }}Check cable and power of the disk ({{ $name }}), then run `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. A new disk cannot be filled without it. {{- else if eq $step "online" }}Run `zpool online {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} {{ .Labels.guid }}`. If the disk ({{ $name }}) is broken: `{{ .Labels.replace }}`, where NEW is the new disk. {{- else }}Replace the disk ({{ $name }}): `{{ .Labels.replace }}`, where NEW is the new disk. If only a cable was loose: `zpool {{ if match "faulted|degraded" .Labels.state }}clear{{ else }}online{{ end }} {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} {{ .Labels.guid }}`. {{- end }} {{- else }}See which disk failed and why: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Replace it: `zpool replace {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} OLD NEW`. If a resilver is running, let it finish. {{- end }}'
      description: '{{ $below := ".*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step }}{{ $name = .Labels.name }}{{ end -}} {{ $labels.pool }} still serves all its data, but with fewer sound disks than it was built with. {{- range $at, $disk := $repairs }}{{ if and (lt $at 4) (ne .Labels.state "online") }} {{ if $at }}Next{{ else }}Disk{{ end }}: {{ .Labels.name }} is {{ reReplaceAll "removed|cant_open|closed" "gone" .Labels.state }}{{ if eq .Labels.step "spared" }}, a spare has its data{{ end }} ({{ with .Labels.model }}{{ . }}, {{ end -}} {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)" "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}).{{ end }}{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolDegraded",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolDegraded",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolDegraded",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolDegraded/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, DEGRADED alert cleared'
      runbook_url: /runbooks/ZfsPoolDegraded
      summary: '{{ $below := ".*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step }}{{ $name = .Labels.name }}{{ end -}} {{ $lost := query (printf `zfs_vdev_damaged{job=%q,instance=%q,pool=%q} == 1 unless on (vdev) zfs_vdev_info{job=%q,instance=%q,pool=%q,class="log"}` $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool) -}} {{ $log := query (printf `zfs_vdev_damaged{job=%q,instance=%q,pool=%q} == 1` $labels.job $labels.instance $labels.pool) -}} {{ $spare := query (printf `zfs_pool_spares{job=%q,instance=%q,pool=%q,state="inuse"} > 0` $labels.job $labels.instance $labels.pool) -}} {{ $alone := false }}{{ if eq (len $repairs) 1 }}{{ $alone = ne (first $repairs).Labels.state "online" }}{{ end -}} {{ stripPort $labels.instance }}: pool {{ $labels.pool }} {{- if gt (len $lost) 1 }} lost {{ len $lost }} disks{{ $alone = false }} {{- else if $lost }} lost a disk {{- else if $log }} lost a log device {{- else if $alone }} has a disk with {{ range query (printf `sum(zfs_vdev_errors_total{job=%q,instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"}) > 1` $labels.job $labels.instance $labels.pool (first $repairs).Labels.vdev) }}{{ .Value }} {{ end }}errors {{- else }} DEGRADED{{ end }} {{- if $alone }} ({{ $name }}){{ end }} {{- range query (printf `zfs_pool_redundancy_remaining{job=%q,instance=%q,pool=%q} >= 0` $labels.job $labels.instance $labels.pool) }}, can lose {{ .Value }} more{{ end -}} . {{ if eq $step "replace" }}Replace {{ if $alone }}it{{ else }}{{ $name }} first{{ end }} {{- else if eq $step "online" }}Bring {{ if $alone }}it{{ else }}{{ $name }}{{ end }} online {{- else if or (eq $step "wait") (query (printf `zfs_pool_condition{job=%q,instance=%q,pool=%q,condition=~"resilvering|rebuilding"} == 1` $labels.job $labels.instance $labels.pool)) }}{{ if $spare }}Spare is resilvering{{ else }}Resilvering{{ end }} {{- range query (printf `ceil(zfs_scan_remaining_seconds{job=%q,instance=%q,pool=%q,function="resilver"} / 60) < 100` $labels.job $labels.instance $labels.pool) }}, {{ .Value }} min left{{ end }} {{- range query (printf `ceil((zfs_scan_remaining_seconds{job=%q,instance=%q,pool=%q,function="resilver"} > 5940) / 3600)` $labels.job $labels.instance $labels.pool) }}, {{ .Value }} h left{{ end }} {{- else if $spare }}A spare has taken over {{- else }}See zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}{{ end }}'
  - alert: ZfsDataErrors
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsDataErrors",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="ZfsDataErrors",severity="critical"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'List the files as root: `zpool status -v {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Restore each from a backup or a snapshot, then run `zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.'
      description: ZFS found data on {{ $labels.pool }} that it could not repair from any copy. Reading it returns an error. All other data is fine.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDataErrors",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDataErrors",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDataErrors",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDataErrors/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, damaged files alert cleared'
      runbook_url: /runbooks/ZfsDataErrors
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has damaged files ({{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}). Restore them from a backup'
  - alert: ZfsDeviceErrors
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsDeviceErrors",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsDeviceErrors",severity="warning"} >= 120
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} Find the cause: `smartctl -a {{ $path := "DISK" }}{{ range $info }}{{ if and .Labels.device .Labels.slot }}{{ $path = print "/dev/disk/by-path/" .Labels.slot }}{{ end }}{{ end }}{{ $path }}`. If it was a cable: `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. If it is the disk: {{ range $info }}`{{ .Labels.replace }}`, where NEW is the new disk{{ else }}`zpool replace {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} OLD NEW`{{ end }}.'
      description: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ range $info }}The disk ({{ with .Labels.model }}{{ . }}, {{ end -}} {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)" "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}){{ else }}Disk {{ $labels.disk }} ({{ $labels.vdev }}){{ end }} has had read, write or checksum errors since the pool was imported or last cleared. ZFS repaired what it could from the other disks.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDeviceErrors",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDeviceErrors",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDeviceErrors",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDeviceErrors/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: disk {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool {{ $labels.pool }}, errors alert cleared'
      runbook_url: /runbooks/ZfsDeviceErrors
      summary: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: disk {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool {{ $labels.pool }} has {{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}. {{ if $labels.state }}ZFS calls it DEGRADED{{ else }}Check its cable and SMART{{ end }}'
  - alert: ZfsDiskSlow
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsDiskSlow",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsDiskSlow",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} Find the cause: `smartctl -a {{ $path := "DISK" }}{{ range $info }}{{ if and .Labels.device .Labels.slot }}{{ $path = print "/dev/disk/by-path/" .Labels.slot }}{{ end }}{{ end }}{{ $path }}` and `dmesg -T | tail -50`. If it is the disk, replace it before it fails: {{ range $info }}`{{ .Labels.replace }}`, where NEW is the new disk{{ else }}`zpool replace {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} OLD NEW`{{ end }}.'
      description: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ range $info }}The disk ({{ with .Labels.model }}{{ . }}, {{ end -}} {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)" "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}){{ else }}Disk {{ $labels.disk }} ({{ $labels.vdev }}){{ end }} had {{ $value }} slow {{ if eq $value 1.0 }}request{{ else }}requests{{ end }} within the last hour: it took over 30 seconds, or ZFS 2.4 stopped reading from it for a while. One slow disk slows down the whole pool.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDiskSlow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDiskSlow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDiskSlow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDiskSlow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: disk {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool {{ $labels.pool }}, slow disk alert cleared'
      runbook_url: /runbooks/ZfsDiskSlow
      summary: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: disk {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool {{ $labels.pool }} is very slow to answer. Check its cable and SMART'
  - alert: ZfsSpareFailed
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsSpareFailed",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsSpareFailed",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ range $info }}Check its cable. If it does not come back: `{{ .Labels.replace }}`, where NEW is the new disk. {{- else }}See what is wrong with it: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Remove it with `zpool remove`, then add a new one.{{ end }}'
      description: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ if eq $labels.class "spare" }}When the next disk of {{ $labels.pool }} fails, nothing takes its place. {{- else }}The data of {{ $labels.pool }} is safe, reading it may be slower.{{ end }} {{- range $info }} Disk: {{ with .Labels.model }}{{ . }}, {{ end -}} {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)" "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsSpareFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsSpareFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsSpareFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsSpareFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: {{ $labels.class }} disk{{ range $info }} ({{ .Labels.name }}){{ end }} of pool {{ $labels.pool }}, alert cleared'
      runbook_url: /runbooks/ZfsSpareFailed
      summary: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q} or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))` $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: {{ $labels.class }} disk{{ range $info }} ({{ .Labels.name }}){{ end }} of pool {{ $labels.pool }} failed {{- if eq $labels.class "spare" }}, it cannot take over{{ end }}. Replace it'
  - alert: ZfsResilverStalled
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsResilverStalled",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsResilverStalled",severity="warning"} >= 10800
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Look for a disk that is slow or resets: `dmesg -T | tail -50`, `zpool iostat -v {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} 5`.'
      description: Until the resilver has finished, {{ $labels.pool }} can lose fewer disks than it was built for.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsResilverStalled",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsResilverStalled",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsResilverStalled",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsResilverStalled/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stalled resilver alert cleared'
      runbook_url: /runbooks/ZfsResilverStalled
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has not resilvered anything for 3 hours. Check dmesg -T'
  - alert: ZfsScrubOverdue
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsScrubOverdue",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsScrubOverdue",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ if query (printf `zfs_up{instance=%q} == 1 unless on (instance) zfs_pool_state{pool=%q}` $labels.instance $labels.pool) -}} Import the pool, run `zpool scrub -w {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`, and wait 20 seconds before you export it again. {{- else -}} Start one: `zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Then find out why none ran: `systemctl list-timers ''zfs-scrub*''` and `cat /etc/cron.d/zfsutils-linux`.{{ end }}'
      description: A scrub reads all data and repairs silent corruption while there is still a good copy.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsScrubOverdue",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsScrubOverdue",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsScrubOverdue",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsScrubOverdue/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, overdue scrub alert cleared'
      runbook_url: /runbooks/ZfsScrubOverdue
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} not scrubbed for {{ $value }} days. Run zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}'
  - alert: ZfsPoolCapacity
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolCapacity",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolCapacity",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Delete the oldest snapshots first.'
      description: ZFS slows down above 90 %, and writes fail when the pool is full.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolCapacity",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolCapacity",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolCapacity",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolCapacity/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, 90 % full alert cleared'
      runbook_url: /runbooks/ZfsPoolCapacity
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full. Delete old snapshots or add disks'
  - alert: ZfsPoolFull
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolFull",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolFull",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Delete snapshots, or files that you can recreate.'
      description: The pool is full, or will be within 12 hours at this rate. Then every write fails with "no space left on device".
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolFull",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolFull",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolFull",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolFull/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, almost full alert cleared'
      runbook_url: /runbooks/ZfsPoolFull
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full, writes {{ if eq $value 100.0 }}fail{{ else }}will soon fail{{ end }}. Delete old snapshots now'
