# The latency of the disks of ZFS pools. zfs.yaml says how these rules are made.
groups:
  - name: gjallarhorn-zfs-io
    roles: [zfs]
    terms:
      # There is no sample for a disk that is idle or has no neighbour of its kind, nor during a resilver.
      slowdown: |-
        zfs_vdev_slowdown_ratio
        * on (job, instance, pool, vdev) group_left (name, serial)
        topk by (job, instance, pool, vdev) (1, zfs_disk_info)
      guids: label_replace(zfs_disk_info, "alert_subject", "$1", "guid", "(.*)")
      in_pool: query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev)
    rules:
      - alert: ZfsDiskLagging
        # A disk that wakes up is slow in one window of the exporter. Such windows must not add up to an hour, so the time only counts
        # if the disk was also slow ten minutes earlier, when its `instance` may have been another.
        numbers: {times: 3}
        settings: {threshold: times, limits: {times: 1.5 to 100 times slower}}
        for: 50m
        expr: |-
          ${slowdown} >= ${times}
          and on (pool, vdev) zfs_vdev_slowdown_ratio offset 10m >= ${times}
        condition: zfs_vdev_slowdown_ratio >= ${times}
        while: ${slowdown} > (1 + ${times}) / 2
        identity: [job, instance, pool, vdev]
        subject: ${guids}
        healthy: |-
          on (job, instance, alert_subject) (
            ${guids} and on (job, instance, pool, vdev) zfs_vdev_slowdown_ratio < ${times} unless on (alert_subject) vector(1)
          )
          or ${open} and on (job, instance, pool, vdev, alert_subject) ${slowdown} < ${times}
        # The disk has left the pool, or the pool was exported.
        removed: |-
          on (job, instance, pool) zfs_pool_removed_timestamp_seconds
          or ${open} and on (job, instance, pool) zfs_disk_info
          unless on (job, instance, pool, vdev) zfs_disk_info
          unless on (alert_subject) (${guids} unless on (alert_subject) vector(1))
        tile: "{disk}: slow"
        placeholders: {POOL: pool, OLD: guid}
        router:
          explained_by:
            - {alerts: [ZfsPoolStalled], same: [instance, pool]}
            - {alerts: [ZfsErrorsOnMostDisks], same: [instance, pool]}
            - {alerts: [ZfsDeviceErrors, ZfsDiskSlow], same: [instance, pool, vdev]}
            # One failing disk is one message: the alert that came first lists the others. A SMART alert that came later has `told_by`. None
            # that has it explains an alert of ZFS, so that no alerts explain each other in a circle.
            - {alerts: [SmartDiskFailing, SmartErrorsGrowing, SmartCableErrors], with: [told_by="", vdev!=""], same: [instance, pool, vdev]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{ $labels.pool }} is
            {{ printf "%.0f" $value }} times slower than its neighbours
          over: >-
            {{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{ $labels.pool }}, latency alert cleared
          action: >-
            ${current_labels}
            Check the cable of the disk ({{ $labels.name }}), and look for resets: `sudo dmesg -T | tail -50`. If it stays slow, replace it
            {{- range query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance $labels.pool $labels.vdev) -}}
            : {{ with query (printf `zfs_disk_replacement_info{instance=%q,pool=%q,vdev=%q}` $labels.instance $labels.pool $labels.vdev) -}}
            {{ (first .).Labels.steps }}{{ else }}`sudo {{ .Labels.replace }}`{{ end }}{{ end }}.
          description: >-
            This disk keeps taking at least ${times} times as long as the other disks of its vdev. It slows down the whole
            pool, and may be about to fail.
          guid: >-
            ${current_labels}
            {{ range ${in_pool} }}{{ .Labels.guid }}{{ end }}
          new_device: >-
            ${current_labels}
            {{ range ${in_pool} }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}
          runbook_url: /runbooks/ZfsDiskLagging
