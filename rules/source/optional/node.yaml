# Early warnings about the settings of a host. Opt-in: docs/rules.md says how to enable them. The comment above each rule
# says who needs it.
groups:
  - name: gjallarhorn-node-optional
    roles: [node]
    terms:
      # All sources of the role can be read, so the check is ignored in the configuration or no longer applies.
      check_ignored: |-
        on (job, instance) node_conformity_info
        unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1
      machine_ids: node_conformity_info{machine_id_hash!=""}
    rules:
      # For those who reboot nodes by hand: says before the reboot that swap will be on after it.
      - alert: NodeSwapWillReturn
        for: 1h
        expr: node_conformity_ok{check="swap_stays_off"} == 0
        identity: [job, instance]
        healthy: node_conformity_ok{check="swap_stays_off"}
        removed: ${check_ignored}
        labels:
          severity: info
        annotations:
          summary: >-
            {{ $by := query (printf `node_conformity_swap_at_boot{instance=%q} == 1` $labels.instance) | sortByLabel "by" -}}
            {{ stripPort $labels.instance }}: swap will be on again after a reboot
            {{- with $by }} (turned on by {{ reReplaceAll "_" "-" (first .).Labels.by }}){{ end }}. Disable it first
          over: >-
            {{ stripPort $labels.instance }}: swap after reboot alert cleared
          action: >-
            See what turns it on: `gjallarhorn-exporter explain node`. Then disable that, as the runbook says.
          description: >-
            Swap is off now, but something on this host turns it on at boot.
          runbook_url: /runbooks/NodeSwapWillReturn

      # For those who copy SD cards: two hosts with the same machine-id share DHCP leases, journals and node identities.
      - alert: NodeMachineIdDuplicate
        for: 15m
        expr: count by (machine_id_hash) (group by (instance, machine_id_hash) (${machine_ids})) > 1
        identity: [machine_id_hash]
        healthy: |-
          on () ${machine_ids}
          # A host that is switched off still has its id.
          unless on (machine_id_hash) (last_over_time(${machine_ids}[1d]) and on (job, instance) up unless on (instance) ${machine_ids})
        removed: on () up unless on (machine_id_hash) (last_over_time(${machine_ids}[1d]) and on (job, instance) up)
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $twins := query (printf `group by (instance) (node_conformity_info{machine_id_hash=%q})` $labels.machine_id_hash) | sortByLabel "instance" -}}
            {{ range $i, $twin := $twins }}{{ if $i }}+{{ end }}{{ stripPort $twin.Labels.instance }}{{ end }}: {{ $value }} hosts
            have the same machine-id. Give each its own
          over: >-
            machine-id: {{ $labels.machine_id_hash }}, duplicate alert cleared
          action: >-
            Give all but one a new machine-id, one host at a time. The runbook has the steps.
          description: >-
            An SD card was copied together with its machine-id. DHCP, journald and some cluster software take such hosts for one.
          runbook_url: /runbooks/NodeMachineIdDuplicate

      # For Kubernetes nodes that are set up by hand: settings that Raspberry Pi OS leaves off, and kernels changed by an update.
      - alert: NodeNotConform
        for: 15m
        expr: node_conformity_ok{check=~"cgroup_memory|page_size_expected|kernel_64bit"} == 0
        identity: [job, instance, check]
        healthy: node_conformity_ok
        removed: ${check_ignored}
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
            {{ if eq $labels.check "cgroup_memory" }}Add `cgroup_enable=memory` to the end of the only line in
            `/boot/firmware/cmdline.txt`, then reboot as the runbook says.{{ else }}Choose the kernel in `/boot/firmware/config.txt`:
            `arm_64bit=1`, and `kernel=kernel8.img` for a page size of 4 KiB. Then reboot as the runbook says.{{ end }}
          description: >-
            The kernel of this host runs with a setting that causes problems for Kubernetes. Changing it needs a reboot.
          runbook_url: /runbooks/NodeNotConform
