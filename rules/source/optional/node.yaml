# Settings that only some hosts need. Opt-in: docs/rules.md says how to enable them. The comment above each rule
# says who needs it.
groups:
  - name: gjallarhorn-node-optional
    roles: [node]
    terms:
      # All sources of the role can be read, so the check is ignored in the configuration or no longer applies.
      check_ignored: |-
        on (job, instance) node_conformity_info
        unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1
    rules:
      # For Kubernetes nodes that are set up by hand: settings that Raspberry Pi OS leaves off, and kernels changed by an update.
      - alert: NodeNotConform
        # A minute more than its cause, which is in another group.
        for: 16m
        expr: node_conformity_ok{check=~"cgroup_memory|page_size_expected|kernel_64bit"} == 0
        identity: [job, instance, check]
        healthy: node_conformity_ok
        removed: ${check_ignored}
        tile: is not set up for Kubernetes
        placeholders: {NODE: host_name}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}:
            {{ if eq $labels.check "cgroup_memory" }}memory cgroup is off, memory limits of pods have no effect. Add cgroup_enable=memory
            {{- else if eq $labels.check "kernel_64bit" }}kernel is 32-bit, 64-bit images do not run. Set arm_64bit=1
            {{- else }}kernel has an unexpected page size, some images crash. Check kernel= in config.txt{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: {{ reReplaceAll "_" " " $labels.check }} alert cleared
          action: >-
            {{ if eq $labels.check "cgroup_memory" }}Add `cgroup_enable=memory` to the kernel's
            command line, then reboot, as the runbook says.{{ else }}Choose the kernel in `/boot/firmware/config.txt`:
            `arm_64bit=1`, and `kernel=kernel8.img` for a page size of 4 KiB. Then reboot as the runbook says.{{ end }}
          description: >-
            The kernel of this host runs with a setting that causes problems for Kubernetes. Changing it needs a reboot.
          runbook_url: /runbooks/NodeNotConform
