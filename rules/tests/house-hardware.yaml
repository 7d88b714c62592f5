# Hosts, from node_exporter: memory modules, heat and cables. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/host-health.yaml]
evaluation_interval: 1m

tests:
  - name: ECC memory finds an error that it cannot correct
    interval: 1m
    input_series:
      - {series: 'node_edac_uncorrectable_errors_total{job="node",instance="odin:9100",controller="0"}', values: 0x10 1x180 0x20}
      - {series: 'node_edac_uncorrectable_errors_total{job="node",instance="loki",controller="0"}', values: 0x210}
    alert_rule_test:
      - {alertname: EccUncorrected, eval_time: 9m, exp_alerts: []}
      - alertname: EccUncorrected
        eval_time: 12m
        exp_alerts:
          - exp_labels: {instance: "odin:9100", job: node, severity: critical}
            exp_annotations:
              evidence: "fault 720 720 EccUncorrected/critical/node/odin:9100\ninterval 60"
              summary: "odin: memory returned wrong data, files may get damaged. Shut down and replace the module"
              <<: &ecc_uncorrected
                over: "odin: memory error alert cleared"
                action: "Note the memory module: `sudo journalctl _TRANSPORT=kernel -g EDAC`. Then shut the host down, as the runbook says."
                description: >-
                  ECC memory found an error that it could not correct. What was read from there is
                  wrong, and may already be on a disk.
                condition: 'sum by (job, instance) (max by (job, instance, controller) (node_edac_uncorrectable_errors_total or host_memory_uncorrected_errors_total)) > 0'
                runbook_url: "/runbooks/EccUncorrected"
      - {alertname: EccUncorrected, eval_time: 3h20m, exp_alerts: []}

  - name: ECC memory corrects many errors
    interval: 10m
    input_series:
      - {series: 'node_edac_correctable_errors_total{job="node",instance="odin:9100",controller="0"}', values: 0x10 0+9x100}
      - {series: 'node_edac_correctable_errors_total{job="node",instance="loki",controller="0"}', values: 0x10 1x50 2x50}
    alert_rule_test:
      - {alertname: EccCorrected, eval_time: 1h30m, exp_alerts: []}
      - alertname: EccCorrected
        eval_time: 18h20m
        exp_alerts:
          - exp_labels: {instance: "odin:9100", job: node, severity: warning}
            exp_annotations:
              evidence: "fault 66000 66000 EccCorrected/warning/node/odin:9100\ninterval 60"
              summary: "odin: 891 memory errors corrected within a day, a module starts to fail. Reseat it"
              <<: &ecc_corrected
                over: "odin: corrected memory errors alert cleared"
                action: >-
                  See which module it is: `sudo journalctl -k -g EDAC`. At the next occasion, take it out and
                  put it back. If the errors return, replace it.
                description: "ECC memory corrected these errors, so no data is wrong yet."
                condition: 'increase(host_memory_corrected_errors_total[1d]) > 10'
                runbook_url: "/runbooks/EccCorrected"

  - name: an NVMe disk is close to its limit
    interval: 1m
    input_series:
      - {series: 'node_hwmon_temp_celsius{job="node",instance="odin:9100",chip="nvme_nvme0",sensor="temp1"}', values: 55x5 82x54}
      - {series: 'node_hwmon_temp_crit_celsius{job="node",instance="odin:9100",chip="nvme_nvme0",sensor="temp1"}', values: 84.85x60}
      - {series: 'node_hwmon_temp_celsius{job="node",instance="odin:9100",chip="nvme_nvme0",sensor="temp2"}', values: 90x60}
      # Warm, but far from the limit; limits that cannot be right.
      - {series: 'node_hwmon_temp_celsius{job="node",instance="odin:9100",chip="platform_coretemp_0",sensor="temp1"}', values: 78x60}
      - {series: 'node_hwmon_temp_crit_celsius{job="node",instance="odin:9100",chip="platform_coretemp_0",sensor="temp1"}', values: 100x60}
      - {series: 'node_hwmon_temp_celsius{job="node",instance="odin:9100",chip="nvme_nvme1",sensor="temp1"}', values: 60x60}
      - {series: 'node_hwmon_temp_crit_celsius{job="node",instance="odin:9100",chip="nvme_nvme1",sensor="temp1"}', values: 0x60}
      - {series: 'node_hwmon_temp_celsius{job="node",instance="loki",chip="nvme_nvme1",sensor="temp2"}', values: 60x60}
      - {series: 'node_hwmon_temp_crit_celsius{job="node",instance="loki",chip="nvme_nvme1",sensor="temp2"}', values: 65261.85x60}
    alert_rule_test:
      - {alertname: HostTooHot, eval_time: 14m, exp_alerts: []}
      - alertname: HostTooHot
        eval_time: 17m
        exp_alerts:
          - exp_labels: {chip: nvme_nvme0, instance: "odin:9100", job: node, severity: warning}
            exp_annotations:
              evidence: "fault 1020 1020 HostTooHot/warning/node/odin:9100/nvme_nvme0\ninterval 60"
              summary: "odin: nvme0 at 82 °C, close to its limit. Check fans and dust"
              <<: &host_too_hot
                over: "odin: nvme0 temperature alert cleared"
                action: >-
                  Check that all fans turn and that dust does not block the air. Then see what keeps the
                  host busy: `top`.
                description: "At its limit the device slows down or switches itself off."
                condition: 'host_chip_temperature_celsius >= host_chip_temperature_limit_celsius - 5'
                runbook_url: "/runbooks/HostTooHot"

  - name: a link becomes slower
    interval: 1m
    input_series:
      - {series: 'node_network_speed_bytes{job="node",instance="pi-2:9100",device="eth0"}', values: 125000000x60 12500000x60}
      # It was always slow, it is unknown, and it is no cable.
      - {series: 'node_network_speed_bytes{job="node",instance="pi-3",device="eth0"}', values: 12500000x120}
      - {series: 'node_network_speed_bytes{job="node",instance="odin",device="eno1"}', values: 125000000x60 -125000x60}
      - {series: 'node_network_speed_bytes{job="node",instance="odin",device="wlan0"}', values: 125000000x60 12500000x60}
    alert_rule_test:
      - {alertname: HostLinkSlow, eval_time: 1h10m, exp_alerts: []}
      - alertname: HostLinkSlow
        eval_time: 1h20m
        exp_alerts:
          - exp_labels: {device: eth0, instance: "pi-2:9100", job: node, severity: warning}
            exp_annotations:
              evidence: "fault 4800 4800 HostLinkSlow/warning/node/pi-2:9100/eth0\ninterval 60"
              summary: "pi-2: eth0 runs at 100 instead of 1000 Mbit/s. Replace the cable"
              <<: &host_link_slow
                over: "pi-2: eth0, slow network alert cleared"
                action: "Replace the cable, or try another port of the switch."
                description: >-
                  One damaged wire in the cable is enough for 100 instead of 1000 Mbit/s. Backups and
                  volumes on the network get ten times slower.
                condition: 'node_network_speed_bytes < max_over_time(node_network_speed_bytes[7d])'
                runbook_url: "/runbooks/HostLinkSlow"
