# The opt-in rules for any host: fires, keeps still, exact words. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/node.yaml, ../optional/node.yaml]
evaluation_interval: 1m

tests:
  - name: swap that waits for the next boot
    interval: 1m
    input_series:
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="odrerir",check="swap_stays_off"}
        values: 0x200 1x100
      - series: node_conformity_swap_at_boot{job="gjallarhorn-exporter",instance="odrerir",by="dphys_swapfile",device="/var/swap",file="/etc/dphys-swapfile"}
        values: 1x200 stale
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-2",check="swap_stays_off"}
        values: 1x300
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-3",check="swap_stays_off"}
        values: 0x300
    alert_rule_test:
      - {alertname: NodeSwapWillReturn, eval_time: 50m, exp_alerts: []}
      - alertname: NodeSwapWillReturn
        eval_time: 1h10m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odrerir, check: swap_stays_off}
            exp_annotations:
              evidence: "fault 4200 4200 NodeSwapWillReturn/info/gjallarhorn-exporter/odrerir\ninterval 60"
              summary: "odrerir: swap will be on again after a reboot (turned on by dphys-swapfile). Disable it first"
              over: "odrerir: swap after reboot alert cleared"
              action: "See what turns it on: `gjallarhorn-exporter explain node`. Then disable that, as the runbook says."
              description: "Swap is off now, but something on this host turns it on at boot."
              condition: 'node_conformity_ok{check="swap_stays_off"} == 0'
              runbook_url: /runbooks/NodeSwapWillReturn
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: pi-3, check: swap_stays_off}
            exp_annotations:
              evidence: "fault 4200 4200 NodeSwapWillReturn/info/gjallarhorn-exporter/pi-3\ninterval 60"
              summary: "pi-3: swap will be on again after a reboot. Disable it first"
              over: "pi-3: swap after reboot alert cleared"
              action: "See what turns it on: `gjallarhorn-exporter explain node`. Then disable that, as the runbook says."
              description: "Swap is off now, but something on this host turns it on at boot."
              condition: 'node_conformity_ok{check="swap_stays_off"} == 0'
              runbook_url: /runbooks/NodeSwapWillReturn
      - alertname: NodeSwapWillReturn
        eval_time: 4h10m
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: pi-3, check: swap_stays_off}
            exp_annotations:
              evidence: "fault 15000 15000 NodeSwapWillReturn/info/gjallarhorn-exporter/pi-3\ninterval 60"
              summary: "pi-3: swap will be on again after a reboot. Disable it first"
              over: "pi-3: swap after reboot alert cleared"
              action: "See what turns it on: `gjallarhorn-exporter explain node`. Then disable that, as the runbook says."
              description: "Swap is off now, but something on this host turns it on at boot."
              condition: 'node_conformity_ok{check="swap_stays_off"} == 0'
              runbook_url: /runbooks/NodeSwapWillReturn

  - name: two hosts of one card
    interval: 1m
    input_series:
      - series: node_conformity_info{job="gjallarhorn-exporter",instance="pi-2",hostname="pi-2",etc_hostname="pi-2",node="",page_size="4096",machine_id_hash="3f2a"}
        values: 1x30
      - series: node_conformity_info{job="gjallarhorn-exporter",instance="pi-3",hostname="pi-3",etc_hostname="pi-3",node="",page_size="4096",machine_id_hash="3f2a"}
        values: 1x30
      - series: node_conformity_info{job="gjallarhorn-exporter",instance="pi-4",hostname="pi-4",etc_hostname="pi-4",node="",page_size="4096",machine_id_hash="77aa"}
        values: 1x30
      - series: node_conformity_info{job="gjallarhorn-exporter",instance="pi-5",hostname="pi-5",etc_hostname="pi-5",node="",page_size="4096",machine_id_hash=""}
        values: 1x30
      - series: node_conformity_info{job="gjallarhorn-exporter",instance="pi-6",hostname="pi-6",etc_hostname="pi-6",node="",page_size="4096",machine_id_hash=""}
        values: 1x30
      - series: node_conformity_info{job="twice",instance="pi-4",hostname="pi-4",etc_hostname="pi-4",node="",page_size="4096",machine_id_hash="77aa"}
        values: 1x30
    alert_rule_test:
      - {alertname: NodeMachineIdDuplicate, eval_time: 14m, exp_alerts: []}
      - alertname: NodeMachineIdDuplicate
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, machine_id_hash: "3f2a"}
            exp_annotations:
              evidence: "fault 960 960 NodeMachineIdDuplicate/warning/3f2a\ninterval 60"
              summary: "pi-2+pi-3: 2 hosts have the same machine-id. Give each its own"
              over: "machine-id: 3f2a, duplicate alert cleared"
              action: >-
                Give all but one a new machine-id, one host at a time. The runbook has the steps.
              description: >-
                An SD card was copied together with its machine-id. DHCP, journald and some cluster software take such hosts
                for one.
              condition: 'count by (machine_id_hash) (group by (instance, machine_id_hash) (node_conformity_info{machine_id_hash!=""})) > 1'
              subjects: "pi-2 pi-3"
              runbook_url: /runbooks/NodeMachineIdDuplicate

  - name: what a node boots with
    interval: 1m
    input_series:
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-2",check="cgroup_memory"}
        values: 0x30
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-3",check="page_size_expected"}
        values: 0x30
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-4",check="kernel_64bit"}
        values: 0x30
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-5",check="cgroup_memory"}
        values: 1x30
      - series: node_conformity_ok{job="gjallarhorn-exporter",instance="pi-5",check="swap_off"}
        values: 0x30
    alert_rule_test:
      - {alertname: NodeNotConform, eval_time: 14m, exp_alerts: []}
      - alertname: NodeNotConform
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2, check: cgroup_memory}
            exp_annotations:
              evidence: "fault 960 960 NodeNotConform/warning/gjallarhorn-exporter/pi-2/cgroup_memory\ninterval 60"
              summary: "pi-2: memory cgroup is off, memory limits of pods have no effect. Add cgroup_enable=memory"
              over: "pi-2: cgroup memory alert cleared"
              action: >-
                Add `cgroup_enable=memory` to the kernel's command line, then reboot, as the runbook says.
              description: >-
                The kernel of this host runs with a setting that causes problems for Kubernetes. Changing it needs a reboot.
              condition: 'node_conformity_ok{check=~"cgroup_memory|page_size_expected|kernel_64bit"} == 0'
              runbook_url: /runbooks/NodeNotConform
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-4, check: kernel_64bit}
            exp_annotations:
              evidence: "fault 960 960 NodeNotConform/warning/gjallarhorn-exporter/pi-4/kernel_64bit\ninterval 60"
              summary: "pi-4: kernel is 32-bit, 64-bit images do not run. Set arm_64bit=1"
              over: "pi-4: kernel 64bit alert cleared"
              action: >-
                Choose the kernel in `/boot/firmware/config.txt`: `arm_64bit=1`, and `kernel=kernel8.img` for a page size of
                4 KiB. Then reboot as the runbook says.
              description: >-
                The kernel of this host runs with a setting that causes problems for Kubernetes. Changing it needs a reboot.
              condition: 'node_conformity_ok{check=~"cgroup_memory|page_size_expected|kernel_64bit"} == 0'
              runbook_url: /runbooks/NodeNotConform
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-3, check: page_size_expected}
            exp_annotations:
              evidence: "fault 960 960 NodeNotConform/warning/gjallarhorn-exporter/pi-3/page_size_expected\ninterval 60"
              summary: "pi-3: kernel has an unexpected page size, some images crash. Check kernel= in config.txt"
              over: "pi-3: page size expected alert cleared"
              action: >-
                Choose the kernel in `/boot/firmware/config.txt`: `arm_64bit=1`, and `kernel=kernel8.img` for a page size of
                4 KiB. Then reboot as the runbook says.
              description: >-
                The kernel of this host runs with a setting that causes problems for Kubernetes. Changing it needs a reboot.
              condition: 'node_conformity_ok{check=~"cgroup_memory|page_size_expected|kernel_64bit"} == 0'
              runbook_url: /runbooks/NodeNotConform
