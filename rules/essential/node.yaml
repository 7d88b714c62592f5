# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-node
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-node"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-node
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        node_conformity_ok{check="swap_off"} == 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeSwapOn",severity="warning"}
        and on (job, instance) (
          node_conformity_ok{check="swap_off"}
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeSwapOn",severity="warning"}
        and on (job, instance) node_conformity_info
        unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-node
      alertname: NodeSwapOn
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (job, instance) (node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}) == 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeHostnameMismatch",severity="warning"}
        and on (job, instance) (
          node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}
          # The check that failed has to be among those that pass.
          unless on (job, instance) (last_over_time(node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}[1d]) == 0 unless on (job, instance, check) node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"})
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeHostnameMismatch",severity="warning"}
        and on (job, instance) node_conformity_info
        unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-node
      alertname: NodeHostnameMismatch
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        node_conformity_ok{check="cgroup_memory"} == 0
        and on (job, instance) (node_conformity_info{node!=""} or node_conformity_ok{check="swap_off"}),
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeMemoryCgroupOff",severity="warning"}
        and on (job, instance) (
          node_conformity_ok{check="cgroup_memory"} == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeMemoryCgroupOff",severity="warning"}
        and on (job, instance) node_conformity_info
        unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-node
      alertname: NodeMemoryCgroupOff
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-node"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-node"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-node
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-node"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-node"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-node"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-node
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-node"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-node"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-node"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-node
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-node"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-node",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-node"}
    labels:
      alert_group: gjallarhorn-node
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-node
  - alert: NodeSwapOn
    expr: |-
      gjallarhorn:alert:value{alertname="NodeSwapOn",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="NodeSwapOn",severity="warning"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Turn it off: `swapoff -a`. Then remove what turns it on, or it is back after the next reboot: the runbook has the commands.'
      description: 'Kubernetes does not account for swapped memory: instead of one pod being killed, the whole node gets slow. MicroK8s does not refuse to run with swap.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeSwapOn",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeSwapOn",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeSwapOn",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeSwapOn/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: swap alert cleared'
      runbook_url: /runbooks/NodeSwapOn
      summary: '{{ $known := query (printf `node_conformity_swap_device_info{instance=%q} == 1` $labels.instance) | sortByLabel "device" -}} {{ $on := query (printf `node_conformity_swap_size_bytes{instance=%q}` $labels.instance) | sortByLabel "device" -}} {{ stripPort $labels.instance }}: swap is on {{- if query (printf `max_over_time(node_conformity_ok{instance=%q,check="swap_off"}[7d]) == 1` $labels.instance) }} again{{ end }} ( {{- with $on }}{{ reReplaceAll "^/dev/" "" (first .).Labels.device }} {{- if gt (len .) 1 }} and {{ len (slice . 1) }} more{{ end }}, {{ end -}} {{ if and $known (ne (first $known).Labels.by "unknown") }}brought back by {{ reReplaceAll "_" "-" (first $known).Labels.by }} {{- else }}cause unknown{{ end }})'
  - alert: NodeHostnameMismatch
    expr: |-
      gjallarhorn:alert:value{alertname="NodeHostnameMismatch",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="NodeHostnameMismatch",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Choose one lowercase name and set it on the host: `hostnamectl set-hostname NAME`. The name in the cluster changes only when the node leaves and joins again (runbook).'
      description: Kubernetes knows a node by its name. With two names it registers twice, or loses its volumes and certificates.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeHostnameMismatch",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeHostnameMismatch",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeHostnameMismatch",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeHostnameMismatch/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: hostname alert cleared'
      runbook_url: /runbooks/NodeHostnameMismatch
      summary: '{{ stripPort $labels.instance }}: {{- with query (printf `node_conformity_info{instance=%q}` $labels.instance) }}{{ with (first .).Labels }} {{- if query (printf `node_conformity_ok{instance=%q,check="hostname_node"} == 0` $labels.instance) }} node is called "{{ .node }}" in the cluster and "{{ .hostname }}" on the host. Rename the host {{- else if query (printf `node_conformity_ok{instance=%q,check="hostname_file"} == 0` $labels.instance) }} hostname "{{ .hostname }}" becomes "{{ .etc_hostname }}" after a reboot. Fix /etc/hostname {{- else }} hostname "{{ .hostname }}" is not a valid Kubernetes node name. Rename the host{{ end -}} {{ end }}{{ else }} hostname and node name differ. Run gjallarhorn-exporter explain node{{ end }}'
  - alert: NodeMemoryCgroupOff
    expr: |-
      gjallarhorn:alert:value{alertname="NodeMemoryCgroupOff",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="NodeMemoryCgroupOff",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Add `cgroup_enable=memory cgroup_memory=1` to the end of the only line in `/boot/firmware/cmdline.txt`, then reboot.
      description: Without it the kubelet may not start, and one pod can use all the memory of the node.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeMemoryCgroupOff",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeMemoryCgroupOff",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeMemoryCgroupOff",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeMemoryCgroupOff/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: memory cgroup alert cleared'
      runbook_url: /runbooks/NodeMemoryCgroupOff
      summary: '{{ stripPort $labels.instance }}: memory cgroup is off, Kubernetes cannot limit memory. Add cgroup_enable=memory'
