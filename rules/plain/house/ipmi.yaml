# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house-ipmi
  rules:

  # ServerPartFailed, from rules/source/house/ipmi.yaml
  - alert: ServerPartFailed
    expr: |-
      max by (job, instance, id, name, type) (
        ipmi_sensor_state{type=~"Power Supply|Fan|Battery|Drive Slot"} >= 0
        # For memory, "warning" is an error that was corrected.
        or floor(ipmi_sensor_state{type="Memory"} / 2) >= 0
        or label_replace(ipmi_fan_speed_state >= 0, "type", "Fan", "", "")
      ) > 0
      unless on (job, instance, id, name) (
        ipmi_sensor_state{name=~"(?i).*redund.*"}
        and on (job, instance, type) (max by (job, instance, id, name, type) (
          ipmi_sensor_state{type=~"Power Supply|Fan|Battery|Drive Slot"} >= 0
          # For memory, "warning" is an error that was corrected.
          or floor(ipmi_sensor_state{type="Memory"} / 2) >= 0
          or label_replace(ipmi_fan_speed_state >= 0, "type", "Fan", "", "")
        ) > 0 unless on (job, instance, id, name) ipmi_sensor_state{name=~"(?i).*redund.*"})
      )
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'Look at the server''s lights and cables. Its own log says what happened: `sudo ipmi-sel --tail 20`.'
      description: The server may have no spare for this part now, so the next fault can stop it or lose data.
      over: '{{ stripPort $labels.instance }}: {{ toLower $labels.type }}, sensor {{ $labels.id }} alert cleared'
      runbook_url: /runbooks/ServerPartFailed
      summary: '{{ stripPort $labels.instance }}: {{ toLower $labels.type }} has a fault, says sensor {{ $labels.id }} ({{ $labels.name }}). Look for an amber light'

  # BmcUnreadable, from rules/source/house/ipmi.yaml
  - alert: BmcUnreadable
    expr: max by (job, instance) (ipmi_up{collector="ipmi"}) == 0
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Read why: `sudo journalctl -u prometheus-ipmi-exporter -n 20`.'
      description: ipmi_exporter runs, but has had no readings from the server's management controller for 15 min.
      over: '{{ stripPort $labels.instance }}: unreadable BMC alert cleared'
      runbook_url: /runbooks/BmcUnreadable
      summary: '{{ stripPort $labels.instance }}: BMC cannot be read, a failed power supply or fan would not ring'
