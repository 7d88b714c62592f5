# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-node
  rules:

  # NodeSwapOn, from rules/source/essential/node.yaml
  - alert: NodeSwapOn
    expr: node_conformity_ok{check="swap_off"} == 0
    for: 1m
    labels:
      severity: warning
    annotations:
      action: 'See what turns it on at each boot: `gjallarhorn-exporter explain node`. The runbook has the commands that turn it off for good.'
      description: 'Kubernetes does not account for swapped memory: instead of one pod being killed, the whole node gets slow. MicroK8s does not refuse to run with swap.'
      over: '{{ stripPort $labels.instance }}: swap alert cleared'
      runbook_url: /runbooks/NodeSwapOn
      subjects: '{{ range $at, $one := query (printf `node_conformity_swap_size_bytes{instance=%q}` $labels.instance) | sortByLabel "device" }}{{ if $at }} {{ end }}{{ .Labels.device }}{{ end }}'
      summary: |-
        {{ $known := query (printf `node_conformity_swap_device_info{instance=%q} == 1` $labels.instance) | sortByLabel "device" -}}
        {{ $on := query (printf `node_conformity_swap_size_bytes{instance=%q}` $labels.instance) | sortByLabel "device" -}}
        {{ stripPort $labels.instance }}: {{ if $value }}swap is off only until the next boot. Remove what turns it on{{ else }}swap is on
        {{- if query (printf `max_over_time(node_conformity_ok{instance=%q,check="swap_off"}[7d]) == 1` $labels.instance) }} again{{ end }} (
        {{- with $on }}{{ reReplaceAll "^/dev/" "" (first .).Labels.device }}
        {{- if gt (len .) 1 }} and {{ len (slice . 1) }} more{{ end }}, {{ end -}}
        {{ if and $known (ne (first $known).Labels.by "unknown") }}brought back by {{ reReplaceAll "_" "-" (first $known).Labels.by }}
        {{- else }}cause unknown{{ end }}){{ end }}

  # NodeHostnameMismatch, from rules/source/essential/node.yaml
  - alert: NodeHostnameMismatch
    expr: min by (job, instance) (node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}) == 0
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'See the names: `gjallarhorn-exporter explain node`. Give the host the name of its node, not a new one. The runbook has the steps.'
      description: Kubernetes knows a node by its name. With two names it registers twice, or loses its volumes and certificates.
      over: '{{ stripPort $labels.instance }}: hostname alert cleared'
      runbook_url: /runbooks/NodeHostnameMismatch
      summary: |-
        {{ stripPort $labels.instance }}:
        {{- with query (printf `node_conformity_info{instance=%q}` $labels.instance) }}{{ with (first .).Labels }}
        {{- if query (printf `node_conformity_ok{instance=%q,check="hostname_node"} == 0` $labels.instance) }} node is called "{{ .node }}" in the cluster and "{{ .hostname }}" on the host. Rename the host
        {{- else if query (printf `node_conformity_ok{instance=%q,check="hostname_file"} == 0` $labels.instance) }} hostname "{{ .hostname }}" becomes "{{ .etc_hostname }}" after a reboot. Fix /etc/hostname
        {{- else }} hostname "{{ .hostname }}" is not a valid Kubernetes node name. Rename the host{{ end -}}
        {{ end }}{{ else }} hostname and node name differ. Run gjallarhorn-exporter explain node{{ end }}

  # NodeMemoryCgroupOff, from rules/source/essential/node.yaml
  - alert: NodeMemoryCgroupOff
    expr: |-
      node_conformity_ok{check="cgroup_memory"} == 0
      and on (job, instance) (node_conformity_info{node!=""} or node_conformity_ok{check="swap_off"})
    for: 15m
    labels:
      severity: warning
    annotations:
      action: Add `cgroup_enable=memory cgroup_memory=1` to the kernel's command line, as the runbook says. Then reboot one node at a time, when `gjallarhorn-exporter safe-to-stop NODE` says yes.
      description: Without it the kubelet may not start, and one pod can use all the memory of the node.
      over: '{{ stripPort $labels.instance }}: memory cgroup alert cleared'
      runbook_url: /runbooks/NodeMemoryCgroupOff
      summary: '{{ stripPort $labels.instance }}: memory cgroup is off, Kubernetes cannot limit memory. Add cgroup_enable=memory'

  # NodeSwapWillReturn, from rules/source/essential/node.yaml
  - alert: NodeSwapWillReturn
    expr: node_conformity_ok{check="swap_stays_off"} == 0
    for: 1h
    labels:
      severity: info
    annotations:
      action: 'See what turns it on: `gjallarhorn-exporter explain node`. Then disable that, as the runbook says.'
      description: Swap is off now, but something on this host turns it on at boot.
      over: '{{ stripPort $labels.instance }}: swap after reboot alert cleared'
      runbook_url: /runbooks/NodeSwapWillReturn
      summary: |-
        {{ $by := query (printf `node_conformity_swap_at_boot{instance=%q} == 1` $labels.instance) | sortByLabel "by" -}}
        {{ stripPort $labels.instance }}: swap will be on again after a reboot
        {{- with $by }} (turned on by {{ reReplaceAll "_" "-" (first .).Labels.by }}){{ end }}. Disable it first

  # NodeMachineIdDuplicate, from rules/source/essential/node.yaml
  - alert: NodeMachineIdDuplicate
    expr: count by (machine_id_hash) (group by (instance, machine_id_hash) (node_conformity_info{machine_id_hash!=""})) > 1
    for: 15m
    labels:
      severity: warning
    annotations:
      action: Give all but one a new machine-id, one host at a time. The runbook has the steps.
      description: An SD card was copied together with its machine-id. DHCP, journald and some cluster software take such hosts for one.
      over: 'machine-id: {{ $labels.machine_id_hash }}, duplicate alert cleared'
      runbook_url: /runbooks/NodeMachineIdDuplicate
      subjects: '{{ range $at, $one := query (printf `group by (instance) (node_conformity_info{machine_id_hash=%q})` $labels.machine_id_hash) | sortByLabel "instance" }}{{ if $at }} {{ end }}{{ stripPort .Labels.instance }}{{ end }}'
      summary: |-
        {{ $twins := query (printf `group by (instance) (node_conformity_info{machine_id_hash=%q})` $labels.machine_id_hash) | sortByLabel "instance" -}}
        {{ range $i, $twin := $twins }}{{ if $i }}+{{ end }}{{ stripPort $twin.Labels.instance }}{{ end }}: {{ $value }} hosts have the same machine-id. Give each its own
