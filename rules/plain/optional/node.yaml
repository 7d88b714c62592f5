# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-node-optional
  rules:

  # NodeNotConform, from rules/source/optional/node.yaml
  - alert: NodeNotConform
    expr: node_conformity_ok{check=~"cgroup_memory|page_size_expected|kernel_64bit"} == 0
    for: 16m
    labels:
      severity: warning
    annotations:
      action: '{{ if eq $labels.check "cgroup_memory" }}Add `cgroup_enable=memory` to the kernel''s command line, then reboot, as the runbook says.{{ else }}Choose the kernel in `/boot/firmware/config.txt`: `arm_64bit=1`, and `kernel=kernel8.img` for a page size of 4 KiB. Then reboot as the runbook says.{{ end }}'
      description: The kernel of this host runs with a setting that causes problems for Kubernetes. Changing it needs a reboot.
      over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "_" " " $labels.check }} alert cleared'
      runbook_url: /runbooks/NodeNotConform
      summary: |-
        {{ stripPort $labels.instance }}: {{ if eq $labels.check "cgroup_memory" }}memory cgroup is off, memory limits of pods have no effect. Add cgroup_enable=memory
        {{- else if eq $labels.check "kernel_64bit" }}kernel is 32-bit, 64-bit images do not run. Set arm_64bit=1
        {{- else }}kernel has an unexpected page size, some images crash. Check kernel= in config.txt{{ end }}
