# Swap and names of a host: fires, keeps still, exact words. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/node.yaml]
evaluation_interval: 15s

tests:
  - name: swap comes back, and who did it is in the line
    interval: 15s
    input_series:
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="odrerir",check="swap_off"}
        values: 1x3 0x20 1x20
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="odrerir",check="swap_stays_off"}
        values: 1x3 0x28 1x12
      - series: node_conformity_swap_size_bytes{job="gjallarhorn-exporter",instance="odrerir",device="/dev/zram0",kind="zram"}
        values: _x3 2147483648x20 stale
      - series: node_conformity_swap_device_info{job="gjallarhorn-exporter",instance="odrerir",device="/dev/zram0",kind="zram",by="rpi_swap"}
        values: _x3 1x20 stale
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-2",check="swap_off"}
        values: 1x60
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-2",check="swap_stays_off"}
        values: 0x60
      - series: node_conformity_swap_at_boot{job="gjallarhorn-exporter",instance="pi-2",by="fstab",device="/swap.img",file="/etc/fstab"}
        values: 1x60
    alert_rule_test:
      - {alertname: NodeSwapOn, eval_time: 1m45s, exp_alerts: []}
      - alertname: NodeSwapOn
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir, check: swap_off}
            exp_annotations:
              evidence: "fault 120 120 NodeSwapOn/warning/gjallarhorn-exporter/odrerir\ninterval 15"
              summary: "odrerir: swap is on again (zram0, brought back by rpi-swap)"
              subjects: "/dev/zram0"
              <<: &swap
                over: "odrerir: swap alert cleared"
                action: >-
                  See what turns it on at each boot: `gjallarhorn-exporter explain node`. The runbook has the commands that turn it off for
                  good.
                description: >-
                  Kubernetes does not account for swapped memory: instead of one pod being killed, the whole node gets slow.
                  MicroK8s does not refuse to run with swap.
                condition: 'node_conformity_ok{check="swap_off"} == 0'
                runbook_url: /runbooks/NodeSwapOn
      - alertname: NodeSwapOn
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odrerir, check: swap_off}
            exp_annotations:
              evidence: "fault 420 420 NodeSwapOn/warning/gjallarhorn-exporter/odrerir\ninterval 15"
              summary: "odrerir: swap is off only until the next boot. Remove what turns it on"
              subjects: ""
              <<: *swap
      - {alertname: NodeSwapOn, eval_time: 8m30s, exp_alerts: []}

  - name: several devices, several hands, or nobody's
    interval: 15s
    input_series:
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="odrerir",check="swap_off"}
        values: 0x40
      - series: node_conformity_swap_size_bytes{job="gjallarhorn-exporter",instance="odrerir",device="/var/swap",kind="file"}
        values: 1x40
      - series: node_conformity_swap_size_bytes{job="gjallarhorn-exporter",instance="odrerir",device="/dev/zram0",kind="zram"}
        values: 1x20 stale
      - series: node_conformity_swap_device_info{job="gjallarhorn-exporter",instance="odrerir",device="/dev/zram0",kind="zram",by="zram_generator"}
        values: 1x20 stale
      - series: node_conformity_swap_device_info{job="gjallarhorn-exporter",instance="odrerir",device="/var/swap",kind="file",by="unknown"}
        values: 1x40
    alert_rule_test:
      - alertname: NodeSwapOn
        eval_time: 2m
        exp_alerts:
          - exp_labels: &odrerir {severity: warning, job: gjallarhorn-exporter, instance: odrerir, check: swap_off}
            exp_annotations:
              evidence: "fault 120 120 NodeSwapOn/warning/gjallarhorn-exporter/odrerir\ninterval 15"
              summary: "odrerir: swap is on (zram0 and 1 more, brought back by zram-generator)"
              subjects: "/dev/zram0 /var/swap"
              <<: *swap
      - alertname: NodeSwapOn
        eval_time: 8m
        exp_alerts:
          - exp_labels: *odrerir
            exp_annotations: {evidence: "fault 480 480 NodeSwapOn/warning/gjallarhorn-exporter/odrerir\ninterval 15", summary: "odrerir: swap is on (/var/swap, cause unknown)", subjects: "/var/swap", <<: *swap}

  - name: three ways in which names disagree
    interval: 1m
    input_series:
      - {series: 'node_conformity_ok{job="e",instance="odrerir",check="hostname_node"}', values: 0x20 1x20}
      - {series: 'node_conformity_ok{job="e",instance="odrerir",check="hostname_file"}', values: 1x40}
      - series: node_conformity_info{job="e",instance="odrerir",hostname="odrerir",etc_hostname="odrerir",node="Odrerir"}
        values: 1x40
      - {series: 'node_conformity_ok{job="e",instance="pi-2",check="hostname_node"}', values: 1x40}
      - {series: 'node_conformity_ok{job="e",instance="pi-2",check="hostname_file"}', values: 0x40}
      - {series: 'node_conformity_info{job="e",instance="pi-2",hostname="pi-2",etc_hostname="pi-02",node="pi-2"}', values: 1x40}
      - {series: 'node_conformity_ok{job="e",instance="pi-3",check="hostname_valid"}', values: 0x40}
      - {series: 'node_conformity_info{job="e",instance="pi-3",hostname="My_Pi",etc_hostname="My_Pi",node="My_Pi"}', values: 1x40}
      - {series: 'node_conformity_ok{job="e",instance="pi-4",check="hostname_file"}', values: 0x40}
      - {series: 'node_conformity_ok{job="e",instance="pi-5",check="cgroup_memory"}', values: 0x40}
      - {series: 'node_conformity_ok{job="e",instance="pi-5",check="hostname_valid"}', values: 1x40}
    alert_rule_test:
      - {alertname: NodeHostnameMismatch, eval_time: 14m, exp_alerts: []}
      - alertname: NodeHostnameMismatch
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odrerir}
            exp_annotations:
              evidence: "fault 900 900 NodeHostnameMismatch/warning/e/odrerir\ninterval 15"
              summary: 'odrerir: node is called "Odrerir" in the cluster and "odrerir" on the host. Rename the host'
              over: "odrerir: hostname alert cleared"
              <<: &names
                action: >-
                  See the names: `gjallarhorn-exporter explain node`. Give the host the name of its node, not a new one. The runbook has the
                  steps.
                description: >-
                  Kubernetes knows a node by its name. With two names it registers twice, or loses its volumes and
                  certificates.
                condition: 'min by (job, instance) (node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}) == 0'
                runbook_url: /runbooks/NodeHostnameMismatch
          - exp_labels: {severity: warning, job: e, instance: pi-2}
            exp_annotations:
              evidence: "fault 900 900 NodeHostnameMismatch/warning/e/pi-2\ninterval 15"
              summary: 'pi-2: hostname "pi-2" becomes "pi-02" after a reboot. Fix /etc/hostname'
              over: "pi-2: hostname alert cleared"
              <<: *names
          - exp_labels: {severity: warning, job: e, instance: pi-3}
            exp_annotations:
              evidence: "fault 900 900 NodeHostnameMismatch/warning/e/pi-3\ninterval 15"
              summary: 'pi-3: hostname "My_Pi" is not a valid Kubernetes node name. Rename the host'
              over: "pi-3: hostname alert cleared"
              <<: *names
          - exp_labels: {severity: warning, job: e, instance: pi-4}
            exp_annotations:
              evidence: "fault 900 900 NodeHostnameMismatch/warning/e/pi-4\ninterval 15"
              summary: "pi-4: hostname and node name differ. Run gjallarhorn-exporter explain node"
              over: "pi-4: hostname alert cleared"
              <<: *names

  - name: the memory cgroup is off on a Kubernetes node, and on another Pi
    interval: 1m
    input_series:
      - {series: 'node_conformity_ok{job="e",instance="pi-2",check="cgroup_memory"}', values: 0x20 1x20}
      - {series: 'node_conformity_ok{job="e",instance="pi-2",check="swap_off"}', values: 1x40}
      - {series: 'node_conformity_ok{job="e",instance="pi-ui",check="cgroup_memory"}', values: 0x40}
      - {series: 'node_conformity_info{job="e",instance="pi-ui",hostname="pi-ui"}', values: 1x40}
    alert_rule_test:
      - {alertname: NodeMemoryCgroupOff, eval_time: 14m, exp_alerts: []}
      - alertname: NodeMemoryCgroupOff
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: pi-2, check: cgroup_memory}
            exp_annotations:
              evidence: "fault 900 900 NodeMemoryCgroupOff/warning/e/pi-2\ninterval 15"
              summary: "pi-2: memory cgroup is off, Kubernetes cannot limit memory. Add cgroup_enable=memory"
              over: "pi-2: memory cgroup alert cleared"
              action: >-
                Add `cgroup_enable=memory cgroup_memory=1` to the kernel's command line, as the runbook says. Then reboot one node
                at a time, when `gjallarhorn-exporter safe-to-stop NODE` says yes.
              description: Without it the kubelet may not start, and one pod can use all the memory of the node.
              condition: 'node_conformity_ok{check="cgroup_memory"} == 0'
              runbook_url: /runbooks/NodeMemoryCgroupOff
      - {alertname: NodeMemoryCgroupOff, eval_time: 22m, exp_alerts: []}
