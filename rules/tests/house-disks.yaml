# Disks, from smartctl_exporter. `promtool test rules rules/tests/*.yaml`
rule_files: [../house/disks.yaml]
evaluation_interval: 10m

tests:
  - name: a disk gets more unreadable sectors
    interval: 10m
    input_series:
      - {series: 'smartctl_device_attribute{job="smartctl",instance="odin:9633",device="sda",attribute_id="197",attribute_value_type="raw"}', values: 8x200 16x300}
      - {series: 'smartctl_device_attribute{job="smartctl",instance="odin:9633",device="sda",attribute_id="198",attribute_value_type="raw"}', values: 8x200 16x300}
      # Eight old ones, seen for the first time, and again after the exporter was stopped for hours. And a value that is no count.
      - {series: 'smartctl_device_attribute{job="smartctl",instance="odin:9633",device="sdb",attribute_id="197",attribute_value_type="raw"}', values: _x100 8x50 stale _x30 8x300}
      - {series: 'smartctl_device_attribute{job="smartctl",instance="odin:9633",device="sdc",attribute_id="197",attribute_value_type="value"}', values: 90x100 100x300}
      - {series: 'smartctl_device_attribute{job="smartctl",instance="odin:9633",device="sdc",attribute_id="9",attribute_value_type="raw"}', values: 0+1x400}
    alert_rule_test:
      - {alertname: DiskBadSectors, eval_time: 33h, exp_alerts: []}
      - alertname: DiskBadSectors
        eval_time: 34h
        exp_alerts:
          - exp_labels: {device: sda, instance: "odin:9633", job: smartctl, severity: warning}
            exp_annotations:
              evidence: "fault 122400 122400 DiskBadSectors/warning/smartctl/odin:9633/sda\ninterval 600"
              summary: "odin: disk sda has 16 unreadable sectors, more than yesterday. Plan a new disk"
              <<: &disk_bad_sectors
                over: "odin: disk sda, new bad sectors alert cleared"
                action: "Check the backup of what is on it. Test the disk overnight: `sudo smartctl -t long /dev/sda`."
                description: >-
                  The disk cannot read these sectors. What was in them is lost, unless a pool or a
                  backup has it.
                condition: 'delta(smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}[1d]) > 0'
                runbook_url: "/runbooks/DiskBadSectors"
      - {alertname: DiskBadSectors, eval_time: 72h, exp_alerts: []}
