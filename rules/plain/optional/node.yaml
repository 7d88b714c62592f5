# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/plain-rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-node-optional
  rules:

  # NodeSwapWillReturn, from rules/source/optional/node.yaml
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

  # NodeMachineIdDuplicate, from rules/source/optional/node.yaml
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
      summary: |-
        {{ $twins := query (printf `group by (instance) (node_conformity_info{machine_id_hash=%q})` $labels.machine_id_hash) | sortByLabel "instance" -}}
        {{ range $i, $twin := $twins }}{{ if $i }}+{{ end }}{{ stripPort $twin.Labels.instance }}{{ end }}: {{ $value }} hosts have the same machine-id. Give each its own

  # NodeNotConform, from rules/source/optional/node.yaml
  - alert: NodeNotConform
    expr: node_conformity_ok{check=~"cgroup_memory|page_size_expected|kernel_64bit"} == 0
    for: 15m
    labels:
      severity: warning
    annotations:
      action: '{{ if eq $labels.check "cgroup_memory" }}Add `cgroup_enable=memory` to the end of the only line in `/boot/firmware/cmdline.txt`, then reboot as the runbook says.{{ else }}Choose the kernel in `/boot/firmware/config.txt`: `arm_64bit=1`, and `kernel=kernel8.img` for a page size of 4 KiB. Then reboot as the runbook says.{{ end }}'
      description: The kernel of this host runs with a setting that causes problems for Kubernetes. Changing it needs a reboot.
      over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "_" " " $labels.check }} alert cleared'
      runbook_url: /runbooks/NodeNotConform
      summary: |-
        {{ stripPort $labels.instance }}: {{ if eq $labels.check "cgroup_memory" }}memory cgroup is off, memory limits of pods have no effect. Add cgroup_enable=memory
        {{- else if eq $labels.check "kernel_64bit" }}kernel is 32-bit, 64-bit images do not run. Set arm_64bit=1
        {{- else }}kernel has an unexpected page size, some images crash. Check kernel= in config.txt{{ end }}
