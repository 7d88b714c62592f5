# Hosts whose settings have changed. `node_conformity_ok` is 1 where a check passes and absent where it does not apply.
groups:
  - name: gjallarhorn-node
    roles: [node]
    terms:
      unread: gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1
      # All sources of the role can be read, so the check is ignored in the configuration or no longer applies.
      check_ignored: |-
        on (job, instance) node_conformity_info
        unless on (job, instance) ${unread}
      hostname_checks: node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}
      machine_ids: node_conformity_info{machine_id_hash!=""}
    rules:
      - alert: NodeSwapOn
        for: 1m
        expr: node_conformity_ok{check="swap_off"} == 0
        # `swapoff -a` lasts until the next boot. The value is 1 while swap is off.
        while: |-
          node_conformity_ok{check="swap_off"}
          and on (job, instance) node_conformity_ok{check=~"swap_off|swap_stays_off"} == 0
        identity: [job, instance]
        # The second check has no sample if it is ignored, or if the host's files cannot be read.
        healthy: |-
          node_conformity_ok{check="swap_off"}
          and on (job, instance) (node_conformity_ok{check="swap_stays_off"} or node_conformity_info unless on (job, instance) ${unread})
        removed: ${check_ignored}
        tile: swap is on
        router:
          explains:
            # Swap that is on now needs no warning that it will be on after a reboot.
            - {alerts: [NodeSwapWillReturn], same: [instance]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $known := query (printf `node_conformity_swap_device_info{instance=%q} == 1` $labels.instance) | sortByLabel "device" -}}
            {{ $on := query (printf `node_conformity_swap_size_bytes{instance=%q}` $labels.instance) | sortByLabel "device" -}}
            {{ stripPort $labels.instance }}: {{ if $value }}swap is off only until the next boot. Remove what turns it on{{ else }}swap is on
            {{- if query (printf `max_over_time(node_conformity_ok{instance=%q,check="swap_off"}[7d]) == 1` $labels.instance) }} again{{ end }} (
            {{- with $on }}{{ reReplaceAll "^/dev/" "" (first .).Labels.device }}
            {{- if gt (len .) 1 }} and {{ len (slice . 1) }} more{{ end }}, {{ end -}}
            {{ if and $known (ne (first $known).Labels.by "unknown") }}brought back by {{ reReplaceAll "_" "-" (first $known).Labels.by }}
            {{- else }}cause unknown{{ end }}){{ end }}
          over: >-
            {{ stripPort $labels.instance }}: swap alert cleared
          action: >-
            See what turns it on at each boot: `gjallarhorn-exporter explain node`. The runbook has the commands that turn it off for good.
          description: >-
            Kubernetes does not account for swapped memory: instead of one pod being killed, the whole node gets slow. MicroK8s does
            not refuse to run with swap.
          subjects: >-
            {{ range $at, $one := query (printf `node_conformity_swap_size_bytes{instance=%q}` $labels.instance) | sortByLabel "device" }}{{ if $at }} {{ end }}{{ .Labels.device }}{{ end }}
          runbook_url: /runbooks/NodeSwapOn

      - alert: NodeHostnameMismatch
        for: 15m
        expr: min by (job, instance) (${hostname_checks}) == 0
        identity: [job, instance]
        healthy: |-
          ${hostname_checks}
          # The check that failed has to be among those that pass.
          unless on (job, instance) (last_over_time(${hostname_checks}[1d]) == 0 unless on (job, instance, check) ${hostname_checks})
        removed: ${check_ignored}
        tile: has another name in the cluster
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}:
            {{- with query (printf `node_conformity_info{instance=%q}` $labels.instance) }}{{ with (first .).Labels }}
            {{- if query (printf `node_conformity_ok{instance=%q,check="hostname_node"} == 0` $labels.instance) }} node is called "{{ .node }}" in the cluster and "{{ .hostname }}" on the host. Rename the host
            {{- else if query (printf `node_conformity_ok{instance=%q,check="hostname_file"} == 0` $labels.instance) }} hostname "{{ .hostname }}" becomes "{{ .etc_hostname }}" after a reboot. Fix /etc/hostname
            {{- else }} hostname "{{ .hostname }}" is not a valid Kubernetes node name. Rename the host{{ end -}}
            {{ end }}{{ else }} hostname and node name differ. Run gjallarhorn-exporter explain node{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: hostname alert cleared
          action: >-
            See the names: `gjallarhorn-exporter explain node`. Give the host the name of its node, not a new one. The runbook has the
            steps.
          description: >-
            Kubernetes knows a node by its name. With two names it registers twice, or loses its volumes and certificates.
          runbook_url: /runbooks/NodeHostnameMismatch

      - alert: NodeMemoryCgroupOff
        # Raspberry Pi OS has it off by default. Only a Kubernetes node has a name as a node, or a check of its swap.
        for: 15m
        expr: |-
          node_conformity_ok{check="cgroup_memory"} == 0
          and on (job, instance) (node_conformity_info{node!=""} or node_conformity_ok{check="swap_off"})
        condition: node_conformity_ok{check="cgroup_memory"} == 0
        identity: [job, instance]
        healthy: node_conformity_ok{check="cgroup_memory"} == 1
        removed: ${check_ignored}
        tile: memory cgroup is off
        placeholders: {NODE: host_name}
        router:
          explains:
            # The optional rule checks the same on every host.
            - {alerts: [NodeNotConform], same: [instance, check]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: memory cgroup is off, Kubernetes cannot limit memory. Add cgroup_enable=memory
          over: >-
            {{ stripPort $labels.instance }}: memory cgroup alert cleared
          action: >-
            Add `cgroup_enable=memory cgroup_memory=1` to the kernel's command line, as the runbook says.
            Then reboot one node at a time, when `gjallarhorn-exporter safe-to-stop NODE` says yes.
          description: >-
            Without it the kubelet may not start, and one pod can use all the memory of the node.
          runbook_url: /runbooks/NodeMemoryCgroupOff

      - alert: NodeSwapWillReturn
        for: 1h
        expr: node_conformity_ok{check="swap_stays_off"} == 0
        identity: [job, instance]
        healthy: node_conformity_ok{check="swap_stays_off"}
        removed: ${check_ignored}
        tile: swap returns after a reboot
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

      - alert: NodeMachineIdDuplicate
        for: 15m
        expr: count by (machine_id_hash) (group by (instance, machine_id_hash) (${machine_ids})) > 1
        identity: [machine_id_hash]
        healthy: |-
          on () ${machine_ids}
          # A host that is switched off still has its id.
          unless on (machine_id_hash) (last_over_time(${machine_ids}[1d]) and on (job, instance) up unless on (instance) ${machine_ids})
        removed: on () up unless on (machine_id_hash) (last_over_time(${machine_ids}[1d]) and on (job, instance) up)
        tile: hosts share a machine-id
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
          subjects: >-
            {{ range $at, $one := query (printf `group by (instance) (node_conformity_info{machine_id_hash=%q})` $labels.machine_id_hash) | sortByLabel "instance" }}{{ if $at }} {{ end }}{{ stripPort .Labels.instance }}{{ end }}
          runbook_url: /runbooks/NodeMachineIdDuplicate
