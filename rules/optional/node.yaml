# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-node-optional
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-node-optional"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-node-optional
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        node_conformity_ok{check="swap_stays_off"} == 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeSwapWillReturn",severity="info"}
        and on (job, instance) (
          node_conformity_ok{check="swap_stays_off"}
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeSwapWillReturn",severity="info"}
        and on (job, instance) node_conformity_info
        unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-node-optional
      alertname: NodeSwapWillReturn
      severity: info
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        count by (machine_id_hash) (group by (instance, machine_id_hash) (node_conformity_info{machine_id_hash!=""})) > 1,
        "alert_id", "/", "machine_id_hash"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeMachineIdDuplicate",severity="warning"}
        and on () node_conformity_info{machine_id_hash!=""}
        # A host that is switched off still has its id.
        unless on (machine_id_hash) (last_over_time(node_conformity_info{machine_id_hash!=""}[1d]) unless on (instance) node_conformity_info{machine_id_hash!=""}),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-node-optional
      alertname: NodeMachineIdDuplicate
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        node_conformity_ok{check=~"cgroup_memory|page_size_expected|kernel_64bit"} == 0,
        "alert_id", "/", "job", "instance", "check"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeNotConform",severity="warning"}
        and on (job, instance, check) (
          node_conformity_ok
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeNotConform",severity="warning"}
        and on (job, instance) node_conformity_info
        unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-node-optional
      alertname: NodeNotConform
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-node-optional"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-node-optional"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node-optional"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node-optional"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-node-optional
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-node-optional"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-node-optional"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-node-optional"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-node-optional
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node-optional"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-node-optional"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node-optional"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-node-optional"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-node-optional"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-node-optional
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-node-optional"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node-optional",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node-optional"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-node-optional",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-node-optional"}
    labels:
      alert_group: gjallarhorn-node-optional
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-node-optional
  - alert: NodeSwapWillReturn
    expr: |-
      gjallarhorn:alert:value{alertname="NodeSwapWillReturn",severity="info"}
      and gjallarhorn:alert:lasted{alertname="NodeSwapWillReturn",severity="info"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: 'Disable what turns it on: `gjallarhorn-exporter explain node` names it, the runbook has the commands.'
      description: Swap is off now, but something on this host turns it on at boot.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeSwapWillReturn",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeSwapWillReturn",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeSwapWillReturn",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeSwapWillReturn/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: swap after reboot alert cleared'
      runbook_url: /runbooks/NodeSwapWillReturn
      summary: '{{ $by := query (printf `node_conformity_swap_at_boot{instance=%q} == 1` $labels.instance) | sortByLabel "by" -}} {{ stripPort $labels.instance }}: swap will be on again after a reboot {{- with $by }} (turned on by {{ reReplaceAll "_" "-" (first .).Labels.by }}){{ end }}. Disable it first'
  - alert: NodeMachineIdDuplicate
    expr: |-
      gjallarhorn:alert:value{alertname="NodeMachineIdDuplicate",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="NodeMachineIdDuplicate",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On all but one: `rm /etc/machine-id /var/lib/dbus/machine-id`, then `systemd-machine-id-setup` and reboot.'
      description: An SD card was copied together with its machine-id. DHCP, journald and some cluster software take such hosts for one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeMachineIdDuplicate",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeMachineIdDuplicate",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeMachineIdDuplicate",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeMachineIdDuplicate/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: 'machine-id: {{ $labels.machine_id_hash }}, duplicate alert cleared'
      runbook_url: /runbooks/NodeMachineIdDuplicate
      summary: '{{ $twins := query (printf `group by (instance) (node_conformity_info{machine_id_hash=%q})` $labels.machine_id_hash) | sortByLabel "instance" -}} {{ range $i, $twin := $twins }}{{ if $i }}+{{ end }}{{ stripPort $twin.Labels.instance }}{{ end }}: {{ $value }} hosts have the same machine-id. Give each its own'
  - alert: NodeNotConform
    expr: |-
      gjallarhorn:alert:value{alertname="NodeNotConform",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="NodeNotConform",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ if eq $labels.check "cgroup_memory" }}Add `cgroup_enable=memory` to the end of the only line in `/boot/firmware/cmdline.txt`, then reboot.{{ else }}Choose the kernel in `/boot/firmware/config.txt`: `arm_64bit=1`, and `kernel=kernel8.img` for a page size of 4 KiB. Then reboot.{{ end }}'
      description: The kernel of this host runs with a setting that causes problems for Kubernetes. Changing it needs a reboot.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeNotConform",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeNotConform",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeNotConform",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeNotConform/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "_" " " $labels.check }} alert cleared'
      runbook_url: /runbooks/NodeNotConform
      summary: '{{ stripPort $labels.instance }}: {{ if eq $labels.check "cgroup_memory" }}memory cgroup is off, memory limits of pods have no effect. Add cgroup_enable=memory {{- else if eq $labels.check "kernel_64bit" }}kernel is 32-bit, 64-bit images do not run. Set arm_64bit=1 {{- else }}kernel has an unexpected page size, some images crash. Check kernel= in config.txt{{ end }}'
