# Disks, from smartctl_exporter 0.9 or newer. DiskFailing is one of the essential alerts.
groups:
  - name: gjallarhorn-house-disks
    rules:
      - alert: DiskBadSectors
        # More than at any time within the last day: a few old ones that do not get more are no reason to replace a disk.
        expr: |-
          max by (job, instance, device) (
            smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}
            > min_over_time(smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}[1d])
          )
          # With the serial number, the alerts of the smart role can tell that this is the same disk.
          * on (job, instance, device) group_left (serial) (
            topk by (job, instance, device) (1, group by (job, instance, device, serial) (
              label_replace(smartctl_device, "serial", "$1", "serial_number", "(.*)") and on (serial) smart_disk_info
            ))
            or on (job, instance, device) group by (job, instance, device) (smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"})
          )
        identity: [job, instance, device]
        healthy: smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: disk {{ $labels.device }} has {{ $value }} unreadable
            {{ if eq $value 1.0 }}sector{{ else }}sectors{{ end }}, more than yesterday. Plan a new disk
          over: >-
            {{ stripPort $labels.instance }}: disk {{ $labels.device }}, new bad sectors alert cleared
          action: >-
            Check the backup of what is on it. Test the disk overnight: `sudo smartctl -t long /dev/{{ $labels.device }}`.
          description: >-
            The disk cannot read these sectors. What was in them is lost, unless a pool or a backup has it.
          runbook_url: /runbooks/DiskBadSectors
