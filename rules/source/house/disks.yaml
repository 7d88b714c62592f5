# Disks, from smartctl_exporter 0.9 or newer. DiskFailing is one of the essential alerts.
groups:
  - name: gjallarhorn-house-disks
    terms:
      # A disk is known by its serial number.
      serials: label_replace(smartctl_device{serial_number!=""}, "alert_subject", "$1", "serial_number", "(.*)")
      # A disk that sleeps is counted, and not listed.
      disk_gone: |-
        on (job, instance) smartctl_device
        unless on (job, instance, alert_subject) ${serials}
        unless on (job, instance, device, alert_subject) smartctl_device
        unless on (job, instance) count by (job, instance) (smartctl_device) < max by (job, instance) (smartctl_devices)
      sectors: smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}
      sectors_by_disk: |-
        max by (job, instance, alert_subject, attribute_id) (
          ${sectors} * on (job, instance, device) group_left (alert_subject) topk by (job, instance, device) (1, ${serials})
        )
    rules:
      - alert: DiskBadSectors
        # More than at any time within the last day: a few old ones that do not get more are no reason to replace a disk.
        # It waits as long as DiskFailing, which explains it.
        settings: {thing: {kind: disk, label: alert_subject}}
        for: 5m
        expr: |-
          max by (job, instance, device) (
            (${sectors_by_disk} > min_over_time(${sectors_by_disk}[1d:2m]))
            * on (job, instance, alert_subject) group_left (device) topk by (job, instance, alert_subject) (1, ${serials})
            or ${sectors} > min_over_time(${sectors}[1d]) unless on (job, instance, device) ${serials}
          )
          # With the serial number, the alerts of the smart role can tell that this is the same disk.
          * on (job, instance, device) group_left (serial) (
            topk by (job, instance, device) (1, group by (job, instance, device, serial) (
              label_replace(smartctl_device, "serial", "$1", "serial_number", "(.*)") and on (serial) smart_disk_info
            ))
            or on (job, instance, device) group by (job, instance, device) (${sectors})
          )
        condition: delta(${sectors}[1d]) > 0
        identity: [job, instance, device]
        subject: ${serials} or 0 * ${sectors}
        healthy: |-
          on (job, instance, alert_subject) (${serials} and on (job, instance, device) ${sectors})
          or ${open} and on (job, instance, device, alert_subject) ${sectors}
        removed: ${disk_gone}
        tile: "{disk}: bad sectors"
        labels:
          severity: warning
        annotations:
          summary: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: disk {{ $labels.device }} has {{ $value }} unreadable
            {{ if eq $value 1.0 }}sector{{ else }}sectors{{ end }}, more than yesterday. Plan a new disk
          over: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: disk {{ $labels.device }}, new bad sectors alert cleared
          action: >-
            ${current_labels}
            Check the backup of what is on it. Test the disk overnight: `sudo smartctl -t long {{ print "/dev/" $labels.device | ${quote} }}`.
          description: >-
            The disk cannot read these sectors. What was in them is lost, unless a pool or a backup has it.
          runbook_url: /runbooks/DiskBadSectors
