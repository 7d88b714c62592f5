# A server's own sensors, from ipmi_exporter 1.4 or newer.
groups:
  - name: gjallarhorn-house-ipmi
    terms:
      # Healthy servers have sensors of other types in the state "warning". A state that is unknown is NaN.
      parts: |-
        max by (job, instance, id, name, type) (
          ipmi_sensor_state{type=~"Power Supply|Fan|Battery|Drive Slot"} >= 0
          # For memory, "warning" is an error that was corrected.
          or floor(ipmi_sensor_state{type="Memory"} / 2) >= 0
          or label_replace(ipmi_fan_speed_state >= 0, "type", "Fan", "", "")
        )
      redundancy: ipmi_sensor_state{name=~"(?i).*redund.*"}
      bmc: max by (job, instance) (ipmi_up{collector="ipmi"})
    rules:
      - alert: ServerPartFailed
        # The sensor for the redundancy counts only if no part of its type explains it. It can be the only sign of a part that was pulled.
        settings: {thing: {kind: sensor, label: id}}
        for: 5m
        expr: |-
          ${parts} > 0
          unless on (job, instance, id, name) (
            ${redundancy}
            and on (job, instance, type) (${parts} > 0 unless on (job, instance, id, name) ${redundancy})
          )
        condition: ipmi_sensor_state{type=~"Power Supply|Fan|Battery|Drive Slot"} > 0 or ipmi_sensor_state{type="Memory"} == 2 or ipmi_fan_speed_state > 0
        while: ${parts} > 0
        # The power supplies of a Dell share a name, and its drive slots an id.
        identity: [job, instance, id, name]
        healthy: ${parts}
        unproven: {when: 'ipmi_sensor_state{type="Memory"}', why: the BMC has reset its sensor}
        # The BMC answers with other sensors, and no longer has this one.
        removed: |-
          on (job, instance) ${bmc} == 1
          and on (job, instance) ipmi_sensor_state
          unless on (job, instance, id, name) (ipmi_sensor_state or ipmi_fan_speed_state)
        tile: "{type} has a fault"
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ toLower $labels.type }} has a fault, says sensor {{ $labels.id }} ({{ $labels.name }}).
            Look for an amber light
          over: >-
            {{ stripPort $labels.instance }}: {{ toLower $labels.type }}, sensor {{ $labels.id }} alert cleared
          action: >-
            Look at the server's lights and cables. Its own log says what happened: `sudo ipmi-sel --tail 20`.
          description: >-
            The server may have no spare for this part now, so the next fault can stop it or lose data.
          runbook_url: /runbooks/ServerPartFailed

      - alert: BmcUnreadable
        # A BMC restarts for some minutes after an update of its firmware.
        for: 15m
        expr: ${bmc} == 0
        identity: [job, instance]
        healthy: ${bmc}
        tile: BMC cannot be read
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: BMC cannot be read, a failed power supply or fan would not ring
          over: >-
            {{ stripPort $labels.instance }}: unreadable BMC alert cleared
          action: >-
            Read why: `sudo journalctl -u prometheus-ipmi-exporter -n 20`.
          description: >-
            ipmi_exporter runs, but has had no readings from the server's management controller for ${for}.
          runbook_url: /runbooks/BmcUnreadable
