# ipmi_exporter. `promtool test rules rules/tests/*.yaml`
rule_files: [../house/ipmi.yaml]
evaluation_interval: 1m

tests:
  - name: a power supply without its cable is one alert, although the redundancy is lost a scrape earlier
    interval: 1m
    input_series:
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="85",name="Status",type="Power Supply"}', values: 0x40}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="86",name="Status",type="Power Supply"}', values: 0x5 2x14 0x19}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="97",name="PS Redundancy",type="Power Supply"}', values: 0x4 2x16 0x18}
    alert_rule_test:
      - {alertname: ServerPartFailed, eval_time: 10m, exp_alerts: []}
      - alertname: ServerPartFailed
        eval_time: 12m
        exp_alerts:
          - exp_labels: {job: ipmi, instance: odin, id: "86", name: Status, type: Power Supply, severity: warning}
            exp_annotations:
              evidence: "fault 720 720 ServerPartFailed/warning/ipmi/odin/86/Status\ninterval 60"
              summary: "odin: power supply has a fault, says sensor 86 (Status). Look for an amber light"
              over: "odin: power supply, sensor 86 alert cleared"
              action: "Look at the server's lights and cables. Its own log says what happened: `sudo ipmi-sel --tail 20`."
              description: "The server may have no spare for this part now, so the next fault can stop it or lose data."
              condition: 'ipmi_sensor_state{type=~"Power Supply|Fan|Battery|Drive Slot"} > 0 or ipmi_sensor_state{type="Memory"} == 2 or ipmi_fan_speed_state > 0'
              runbook_url: /runbooks/ServerPartFailed
      - {alertname: ServerPartFailed, eval_time: 23m, exp_alerts: []}
    promql_expr_test:
      - expr: count by (id) (count_over_time(ALERTS{alertstate="firing"}[40m]))
        eval_time: 40m
        exp_samples: [{labels: '{id="86"}', value: 1}]

  - name: each part is an alert, and so is a lost redundancy that no part of its type and host explains
    interval: 1m
    input_series:
      - {series: 'ipmi_fan_speed_state{job="ipmi",instance="odin",id="14",name="Fan1"}', values: 2x10}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="62",name="Fan Redundancy",type="Fan"}', values: 2x10}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="97",name="PS Redundancy",type="Power Supply"}', values: 2x10}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="120",name="Drive 0",type="Drive Slot"}', values: 0x10}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="120",name="Drive 1",type="Drive Slot"}', values: 2x10}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="120",name="Drive 2",type="Drive Slot"}', values: 2x10}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="130",name="ROMB Battery",type="Battery"}', values: 1x10}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="thor",id="85",name="Status",type="Power Supply"}', values: 2x10}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="thor",id="86",name="Status",type="Power Supply"}', values: 2x10}
    promql_expr_test:
      - expr: count by (instance, name) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{instance="odin",name="Fan1"}', value: 1}
          - {labels: '{instance="odin",name="PS Redundancy"}', value: 1}
          - {labels: '{instance="odin",name="Drive 1"}', value: 1}
          - {labels: '{instance="odin",name="Drive 2"}', value: 1}
          - {labels: '{instance="odin",name="ROMB Battery"}', value: 1}
          - {labels: '{instance="thor",name="Status"}', value: 2}

  - name: other types, an unknown state, a short fault, another collector and a restart of the BMC are quiet
    interval: 1m
    input_series:
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="60",name="Intrusion",type="Physical Security"}', values: 2x40}
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="130",name="ROMB Battery",type="Battery"}', values: NaN NaN NaN NaN NaN NaN NaN NaN}
      - {series: 'ipmi_fan_speed_state{job="ipmi",instance="odin",id="14",name="Fan1"}', values: 0x5 1x2 0x31}
      - {series: 'ipmi_up{job="ipmi",instance="odin",collector="dcmi"}', values: 0x40}
      - {series: 'ipmi_up{job="ipmi",instance="odin",collector="ipmi"}', values: 1x10 0x9 1x19}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[40m])', eval_time: 40m, exp_samples: []}

  - name: an unknown state and an unreadable BMC are no health, and a sensor that is gone ends its alert
    interval: 1m
    input_series:
      - series: 'ipmi_fan_speed_state{job="ipmi",instance="odin",id="14",name="Fan1"}'
        values: 2x9 NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN stale
      - {series: 'ipmi_sensor_state{job="ipmi",instance="odin",id="12",name="PG",type="Voltage"}', values: 0x19 stale _x18 0x20}
      - {series: 'ipmi_up{job="ipmi",instance="odin",collector="ipmi"}', values: 1x19 0x19 1x20}
      - {series: 'up{job="ipmi",instance="odin"}', values: 1x60}
    promql_expr_test:
      - &open
        expr: count(ALERTS{alertname="ServerPartFailed",alertstate="firing"})
        eval_time: 19m
        exp_samples: [{labels: '{}', value: 1}]
      - {<<: *open, eval_time: 39m}
      - {<<: *open, eval_time: 50m, exp_samples: []}
    alert_rule_test:
      - {alertname: BmcUnreadable, eval_time: 34m, exp_alerts: []}
      - alertname: BmcUnreadable
        eval_time: 36m
        exp_alerts:
          - exp_labels: {job: ipmi, instance: odin, severity: warning}
            exp_annotations:
              evidence: "fault 2160 2160 BmcUnreadable/warning/ipmi/odin\ninterval 60"
              summary: "odin: BMC cannot be read, a failed power supply or fan would not ring"
              over: "odin: unreadable BMC alert cleared"
              action: "Read why: `sudo journalctl -u prometheus-ipmi-exporter -n 20`."
              description: "ipmi_exporter runs, but has had no readings from the server's management controller for 15 min."
              condition: 'max by (job, instance) (ipmi_up{collector="ipmi"}) == 0'
              runbook_url: /runbooks/BmcUnreadable
      - {alertname: BmcUnreadable, eval_time: 42m, exp_alerts: []}
