# Disks of hosts. HostDiskFull needs node_exporter, DiskFailing needs smartctl_exporter; without them the rules never fire.
groups:
  - name: gjallarhorn-hosts
    terms:
      # A file system is known by its mount point, because its device may have another name after a reboot.
      mounts: label_replace(node_filesystem_size_bytes, "alert_subject", "$1", "mountpoint", "(.*)")
      # Of several mount points of a device, the one that its alert has already, or else `/`.
      one_mount: |-
        ${mounts} * 3 and on (job, instance, alert_subject) ${open}
        or label_replace(node_filesystem_size_bytes{mountpoint="/"} * 2, "alert_subject", "/", "", "")
        or ${mounts}
      unmounted: |-
        on (job, instance) node_filesystem_size_bytes
        unless on (job, instance, alert_subject) ${mounts}
        unless on (job, instance, device, alert_subject) node_filesystem_size_bytes
      # A disk is known by its serial number.
      serials: label_replace(smartctl_device{serial_number!=""}, "alert_subject", "$1", "serial_number", "(.*)")
      # A disk that sleeps is counted, and not listed.
      disk_gone: |-
        on (job, instance) smartctl_device
        unless on (job, instance, alert_subject) ${serials}
        unless on (job, instance, device, alert_subject) smartctl_device
        unless on (job, instance) count by (job, instance) (smartctl_device) < max by (job, instance) (smartctl_devices)
      assessed: (smartctl_device_smart_status or smartctl_device_critical_warning or smartctl_device_available_spare)
    rules:
      - alert: HostDiskFull
        # Only the disk of the system: a disk with films may be full for years. Volumes of Kubernetes have VolumeFull. The value is in GiB.
        numbers: {gibibytes: 2, percent_free: 10}
        settings:
          limits: {gibibytes: 0.1 to 1000 GiB left, percent_free: 1 to 50 % left}
          hint: It fires if both are reached
        for: 5m
        expr: |-
          min by (job, instance, device) (
            node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint=~"/|/var(/.*)?",mountpoint!~".*/kubelet/.*"} / 2^30
            and node_filesystem_avail_bytes / node_filesystem_size_bytes < ${percent_free} / 100
          ) < ${gibibytes}
        condition: |-
          node_filesystem_avail_bytes < ${gibibytes} * 2^30 and 100 * node_filesystem_avail_bytes / node_filesystem_size_bytes < ${percent_free}
        while: |-
          min by (job, instance, device) (
            node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint=~"/|/var(/.*)?",mountpoint!~".*/kubelet/.*"} / 2^30
            and node_filesystem_avail_bytes / node_filesystem_size_bytes < 1.1 * ${percent_free} / 100
          ) < 1.1 * ${gibibytes}
        identity: [job, instance, device]
        subject: ${one_mount}
        healthy: |-
          on (job, instance, alert_subject) (${mounts} and on (job, instance, device) node_filesystem_avail_bytes)
          or ${open} and on (job, instance, device, alert_subject) node_filesystem_avail_bytes and on (job, instance) node_filesystem_size_bytes
        removed: ${unmounted}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: only {{ printf "%.1f" $value }} GiB left on the system disk, programs fail when it is
            full. Delete files
          over: >-
            {{ stripPort $labels.instance }}: full disk alert cleared
          action: >-
            Find what is large: `sudo du -xh / | sort -h | tail -20`. Logs are safe to shorten: `sudo journalctl --vacuum-size=200M`.
          description: >-
            ${current_labels}
            Databases and logs cannot write to a full disk ({{ $labels.device }}). MicroK8s stops pods when less than 1 GiB is free.
          runbook_url: /runbooks/HostDiskFull

      - alert: DiskFailing
        # The disk's own verdict, or a NVMe disk that has used up its spare blocks, is unreliable or read-only (bits 2 and 3). Bit 1 is only
        # heat. smartctl_exporter leaves out disks that sleep: then there is no data.
        for: 5m
        expr: |-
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
            or on (job, instance, device) group by (job, instance, device) ${assessed}
          )
        condition: smartctl_device_smart_status == 0 or smartctl_device_critical_warning > 0
        identity: [job, instance, device]
        subject: ${serials} or 0 * ${assessed}
        healthy: |-
          on (job, instance, alert_subject) (${serials} and on (job, instance, device) ${assessed})
          or ${open} and on (job, instance, device, alert_subject) ${assessed}
        removed: ${disk_gone}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: disk {{ $labels.device }} reports that it is failing. Check its backup, then replace it
          over: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: disk {{ $labels.device }}, failing disk alert cleared
          action: >-
            ${current_labels}
            Make sure that there is a good backup of what is on it, then replace it.
            {{- with query (printf `smartctl_device{instance=%q,device=%q}` $labels.instance $labels.device) }}
            {{- with (first .).Labels }} It is a {{ .model_name }} with the serial number {{ .serial_number }}.{{ end }}{{ end }}
          description: >-
            Disks that report this often stop within days or weeks. In a ZFS pool, the other disks still have the data.
          runbook_url: /runbooks/DiskFailing
