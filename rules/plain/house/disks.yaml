# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house-disks
  rules:

  # DiskBadSectors, from rules/source/house/disks.yaml
  - alert: DiskBadSectors
    expr: |-
      max by (job, instance, device) (
        (max by (job, instance, alert_subject, attribute_id) (
          smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"} * on (job, instance, device) group_left (alert_subject) topk by (job, instance, device) (1, label_replace(smartctl_device{serial_number!=""}, "alert_subject", "$1", "serial_number", "(.*)"))
        ) > min_over_time(max by (job, instance, alert_subject, attribute_id) (
          smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"} * on (job, instance, device) group_left (alert_subject) topk by (job, instance, device) (1, label_replace(smartctl_device{serial_number!=""}, "alert_subject", "$1", "serial_number", "(.*)"))
        )[1d:2m]))
        * on (job, instance, alert_subject) group_left (device) topk by (job, instance, alert_subject) (1, label_replace(smartctl_device{serial_number!=""}, "alert_subject", "$1", "serial_number", "(.*)"))
        or smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"} > min_over_time(smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}[1d]) unless on (job, instance, device) label_replace(smartctl_device{serial_number!=""}, "alert_subject", "$1", "serial_number", "(.*)")
      )
      # With the serial number, the alerts of the smart role can tell that this is the same disk.
      * on (job, instance, device) group_left (serial) (
        topk by (job, instance, device) (1, group by (job, instance, device, serial) (
          label_replace(smartctl_device, "serial", "$1", "serial_number", "(.*)") and on (serial) smart_disk_info
        ))
        or on (job, instance, device) group by (job, instance, device) (smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"})
      )
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'Check the backup of what is on it. Test the disk overnight: `sudo smartctl -t long {{ print "/dev/" $labels.device | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`.'
      description: The disk cannot read these sectors. What was in them is lost, unless a pool or a backup has it.
      over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, new bad sectors alert cleared'
      runbook_url: /runbooks/DiskBadSectors
      summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} has {{ $value }} unreadable {{ if eq $value 1.0 }}sector{{ else }}sectors{{ end }}, more than yesterday. Plan a new disk'
