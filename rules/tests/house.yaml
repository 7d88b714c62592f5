# Disks, mains, internet and websites: fires, keeps still, exact words. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/house.yaml]
evaluation_interval: 30s

tests:
  # promtool starts at 1970, so the last error is before that, and a day old after 3600 s.
  - name: a disk is reported for a day after its last error, and memory whose errors nobody sees
    interval: 5m
    input_series:
      - {series: 'house_filesystem_last_error_timestamp_seconds{job="e",instance="pi-2:19134",device="mmcblk0p2"}', values: _x2 -82800x30}
      - {series: 'house_filesystem_errors{job="e",instance="pi-2:19134",device="mmcblk0p2"}', values: 0x2 3x30}
      - {series: 'house_filesystem_errors{job="e",instance="odin",device="sda1"}', values: 7x30}
      - {series: 'house_ecc_reported{job="e",instance="odin"}', values: 0x15 1x15}
      - {series: 'house_ecc_reported{job="e",instance="nas"}', values: 1x30}
    alert_rule_test:
      - {alertname: DiskErrors, eval_time: 5m, exp_alerts: []}
      - alertname: DiskErrors
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: "pi-2:19134", device: mmcblk0p2}
            exp_annotations:
              evidence: "fault 900 900 DiskErrors/warning/e/pi-2:19134/mmcblk0p2\ninterval 30"
              summary: "pi-2: disk mmcblk0p2 has errors, it may be read-only now. Save its data, replace the disk"
              over: "pi-2: disk mmcblk0p2, errors alert cleared"
              action: >-
                Copy what you need from it (mmcblk0p2) first. Then look at
                `sudo dmesg | grep -i -e ext4 -e 'I/O error'`, and replace the disk or SD card.
              description: >-
                The file system found damaged data within the last day. Many systems then stop all writing, although the disk
                still looks writable.
              condition: 'time() - house_filesystem_last_error_timestamp_seconds < 86400'
              subjects: ""
              runbook_url: /runbooks/DiskErrors
      - {alertname: DiskErrors, eval_time: 1h, exp_alerts: []}
      - {alertname: EccNotReported, eval_time: 55m, exp_alerts: []}
      - alertname: EccNotReported
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin}
            exp_annotations:
              evidence: "fault 3600 3600 EccNotReported/warning/e/odin\ninterval 30"
              summary: "odin: nobody would notice a failing memory module, its driver is missing. Load the EDAC driver"
              over: "odin: memory driver alert cleared"
              action: >-
                Load the driver for the memory controller: `sudo modprobe amd64_edac` on AMD; the runbook has those for Intel. A board
                may have to show it first, in its firmware settings.
              description: >-
                The memory has ECC, which corrects errors. Without the driver the kernel reports no error, corrected or
                not.
              condition: 'house_ecc_reported == 0'
              runbook_url: /runbooks/EccNotReported
      - {alertname: EccNotReported, eval_time: 2h, exp_alerts: []}

  # Two exporters read the UPS in the rack. That on the desk measures its battery, and falls silent later.
  - name: a power cut until the battery is empty
    interval: 30s
    input_series:
      - {series: 'house_ups_status{job="e",instance="odin",ups="rack",status="OB"}', values: 0x4 1x40}
      - {series: 'nut_ups_status{job="n",instance="nas",ups="rack",status="OB"}', values: 0x4 1x40}
      - {series: 'house_ups_status{job="e",instance="odin",ups="rack",status="LB"}', values: 0x30 1x14}
      - {series: 'house_ups_battery_runtime_seconds{job="e",instance="odin",ups="rack"}', values: 1560x44}
      - {series: 'network_ups_tools_ups_status{job="n",instance="pi",ups="cellar",flag="OB"}', values: 0x30 1x14}
      - {series: 'house_ups_status{job="e",instance="odin",ups="desk",status="OB"}', values: 1x20 stale}
      - {series: 'house_ups_status{job="e",instance="odin",ups="desk",status="CAL"}', values: 1x20 stale}
      # It was empty and is being charged.
      - {series: 'house_ups_status{job="e",instance="odin",ups="new",status="OB"}', values: 0x44}
      - {series: 'house_ups_status{job="e",instance="odin",ups="new",status="LB"}', values: 1x44}
      - {series: 'house_ups_up{job="e",instance="odin",ups="rack"}', values: 1x44}
      - {series: 'house_ups_up{job="e",instance="odin",ups="desk"}', values: 1x20 0x24}
    alert_rule_test:
      - {alertname: MainsLost, eval_time: 2m30s, exp_alerts: []}
      - alertname: MainsLost
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: critical, ups: rack}
            exp_annotations:
              evidence: "fault 180 180 MainsLost/critical/rack\ninterval 30"
              <<: &rack
                summary: "rack: power cut, the battery lasts 26 min. Shut down what can wait"
                over: "rack: power cut alert cleared"
                <<: &mains
                  action: >-
                    Check whether the whole house has no power or only a fuse is out. If it lasts, shut down servers with disks
                    before the battery is empty. The runbook has the steps.
                  description: >-
                    The UPS supplies its devices from the battery. When that is empty, they stop without a warning.
                  condition: 'house_ups_status{status="OB"} == 1 or house_ups_status{status="DISCHRG"} == 1 and on (ups) house_ups_battery_charge_ratio < 0.8'
                  runbook_url: /runbooks/MainsLost
      - alertname: MainsLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, ups: rack}
            exp_annotations: {evidence: "fault 1200 1200 MainsLost/critical/rack\ninterval 30", <<: *rack}
          - exp_labels: {severity: critical, ups: cellar}
            exp_annotations:
              evidence: "fault 1200 1200 MainsLost/critical/cellar\ninterval 30"
              <<: *mains
              summary: "cellar: power cut, running on battery. Shut down what can wait"
              over: "cellar: power cut alert cleared"
      - {alertname: UpsBatteryLow, eval_time: 15m, exp_alerts: []}
      - alertname: UpsBatteryLow
        eval_time: 15m30s
        exp_alerts:
          - exp_labels: {severity: critical, ups: rack}
            exp_annotations:
              evidence: "fault 930 930 UpsBatteryLow/critical/rack\ninterval 30"
              summary: "rack: battery nearly empty, everything on it stops within minutes. Shut down now"
              over: "rack: low battery alert cleared"
              action: "Shut down every server that the UPS supplies, those with disks first. The runbook has the command."
              description: There is no mains power, and the battery lasts only for a few minutes.
              condition: 'house_ups_status{status="LB"} == 1'
              runbook_url: /runbooks/UpsBatteryLow
      - {alertname: UpsSilent, eval_time: 15m, exp_alerts: []}
      - alertname: UpsSilent
        eval_time: 15m30s
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin, ups: desk}
            exp_annotations:
              evidence: "fault 930 930 UpsSilent/warning/e/odin/desk\ninterval 30"
              summary: "desk: UPS cannot be read, a power cut would go unnoticed. Check its USB cable"
              over: "desk: silent UPS alert cleared"
              action: >-
                See the reason: `gjallarhorn-exporter explain house` on odin. Most often unplugging the USB cable and plugging it in
                again helps.
              description: >-
                Its server (NUT) does not answer or has no current data. It is unknown whether there is mains power.
              condition: 'house_ups_up == 0'
              runbook_url: /runbooks/UpsSilent

  - name: a worn battery
    interval: 5m
    input_series:
      - {series: 'house_ups_status{job="e",instance="odin",ups="rack",status="RB"}', values: 1x20}
    alert_rule_test:
      - {alertname: UpsBatteryOld, eval_time: 55m, exp_alerts: []}
      - alertname: UpsBatteryOld
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, ups: rack}
            exp_annotations:
              evidence: "fault 3600 3600 UpsBatteryOld/warning/rack\ninterval 30"
              summary: "rack: battery is worn out, the next power cut stops everything. Order a new one"
              over: "rack: worn battery alert cleared"
              action: >-
                Order the battery for this model; most can be replaced while the UPS runs. Then test the new one, as the runbook says.
              description: The UPS has tested its battery and asks for a new one.
              condition: 'house_ups_status{status="RB"} == 1'
              runbook_url: /runbooks/UpsBatteryOld

  # The gateway dies, then only the line, then only DNS, then only a website. Each time everything above it fails too.
  - name: one cause gives one alert
    interval: 1m
    input_series:
      - {series: 'house_probe_success{job="e",instance="odin",layer="gateway",target="192.168.1.1"}', values: 1x5 0x15 1x100}
      - {series: 'house_probe_success{job="e",instance="odin",layer="internet",target="1.1.1.1"}', values: 1x5 0x15 0x20 1x80}
      - {series: 'house_probe_success{job="e",instance="odin",layer="internet",target="9.9.9.9"}', values: 1x5 0x15 0x20 1x80}
      - {series: 'house_probe_success{job="e",instance="odin",layer="dns",target="192.168.1.1"}', values: 1x5 0x15 0x20 0x20 1x60}
      - {series: 'house_probe_success{job="e",instance="odin",layer="web",target="cloud.example.org"}', values: 1x5 0x15 0x20 0x20 0x20 1x40}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[20m]))
        eval_time: 20m
        exp_samples: [{labels: '{alertname="GatewayDown"}', value: 1}]
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[18m]))
        eval_time: 40m
        exp_samples: [{labels: '{alertname="InternetDown"}', value: 1}]
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[18m]))
        eval_time: 61m
        exp_samples: [{labels: '{alertname="DnsDown"}', value: 1}]
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[18m]))
        eval_time: 82m
        exp_samples: [{labels: '{alertname="WebsiteDown"}', value: 1}]
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 90m, exp_samples: []}
    alert_rule_test:
      - alertname: GatewayDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              evidence: "fault 600 600 GatewayDown/warning/\ninterval 30"
              summary: "home: the gateway does not answer, nothing gets in or out. Restart it"
              over: "home: gateway alert cleared"
              action: >-
                Look at the gateway's lights, then unplug it for ten seconds. If it runs, check the cable between it and the switch.
              description: Neither the gateway nor anything outside of the house answers.
              condition: 'max(house_probe_success{layer="gateway"}) == 0'
              runbook_url: /runbooks/GatewayDown
      - alertname: InternetDown
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              evidence: "fault 1800 1800 InternetDown/warning/\ninterval 30"
              summary: "home: no internet, nothing outside of the house answers. Check the modem, then call the provider"
              over: "home: internet alert cleared"
              action: >-
                Look at the lights of the modem and restart it. If that does not help, ask the provider about an outage.
              description: >-
                Backups to other places, certificates and updates have to wait, and so do these messages.
              condition: 'max(house_probe_success{layer="internet"}) == 0'
              runbook_url: /runbooks/InternetDown
      - alertname: DnsDown
        eval_time: 50m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              evidence: "fault 3000 3000 DnsDown/warning/\ninterval 30"
              summary: "home: names are not resolved, the internet itself works. Restart the DNS server (gateway, Pi-hole)"
              over: "home: DNS alert cleared"
              action: >-
                Restart the DNS server of the house. Until it works, a device can use another one: 9.9.9.9.
              description: >-
                For most programs this is the same as no internet: websites do not open, and images are not pulled.
              condition: 'max(house_probe_success{layer="dns"}) == 0'
              runbook_url: /runbooks/DnsDown
      - alertname: WebsiteDown
        eval_time: 75m
        exp_alerts:
          - exp_labels: {severity: warning, target: cloud.example.org}
            exp_annotations:
              evidence: "fault 4500 4500 WebsiteDown/warning/cloud.example.org\ninterval 30"
              <<: &website
                summary: "cloud.example.org: website does not work. Check its service or pod"
                over: "cloud.example.org: website alert cleared"
                action: >-
                  See how it fails, on the host that watches it: `gjallarhorn-exporter explain house`. Then read the log of its service or pod. An error 502 or 503 often comes from a proxy whose app does not run.
                description: It does not answer, or answers with an error or without the text that you expect.
                condition: 'house_probe_success{layer="web"} == 0'
                runbook_url: /runbooks/WebsiteDown
      - {alertname: GatewayDown, eval_time: 30m, exp_alerts: []}
      - {alertname: InternetDown, eval_time: 10m, exp_alerts: []}
      - {alertname: DnsDown, eval_time: 30m, exp_alerts: []}
      - {alertname: WebsiteDown, eval_time: 50m, exp_alerts: []}

  - name: a gateway that ignores pings is fine, and blackbox_exporter counts too
    interval: 1m
    input_series:
      - {series: 'house_probe_success{job="e",instance="odin",layer="gateway",target="192.168.1.1"}', values: 0x60}
      - {series: 'probe_success{job="blackbox",instance="1.1.1.1",layer="internet"}', values: 1x60}
      - {series: 'probe_success{job="blackbox",instance="https://cloud.example.org",layer="web"}', values: 0x60}
      # Probes of others.
      - {series: 'probe_success{job="blackbox",instance="printer"}', values: 0x60}
    alert_rule_test:
      - {alertname: GatewayDown, eval_time: 1h, exp_alerts: []}
      - alertname: WebsiteDown
        eval_time: 1h
        exp_alerts: [{exp_labels: {severity: warning, target: cloud.example.org}, exp_annotations: {evidence: "fault 3600 3600 WebsiteDown/warning/cloud.example.org\ninterval 30", <<: *website}}]

  # That of `short` is valid for six days and was just replaced. That of `old` was replaced by an expired one.
  - name: a certificate is reported if it was not renewed
    interval: 5m
    input_series:
      - {series: 'house_certificate_expiry_timestamp_seconds{job="e",instance="odin",target="cloud"}', values: 518400x20}
      - {series: 'house_certificate_expiry_timestamp_seconds{job="e",instance="odin",target="mail"}', values: 100000x20}
      - {series: 'house_certificate_expiry_timestamp_seconds{job="e",instance="odin",target="old"}', values: 7776000x2 60x18}
      - {series: 'house_certificate_expiry_timestamp_seconds{job="e",instance="odin",target="short"}', values: 260000x2 518400x18}
      - {series: 'probe_ssl_earliest_cert_expiry{job="blackbox",instance="https://wiki"}', values: 7776000x20}
    alert_rule_test:
      - {alertname: WebsiteCertExpiring, eval_time: 55m, exp_alerts: []}
      - alertname: WebsiteCertExpiring
        eval_time: 75m
        exp_alerts:
          - exp_labels: {severity: warning, target: cloud}
            exp_annotations:
              evidence: "fault 4500 4500 WebsiteCertExpiring/warning/cloud\ninterval 30"
              summary: "cloud: certificate ends in 6 days, then browsers refuse it. Renew it"
              over: "cloud: certificate alert cleared"
              <<: &certificate
                action: >-
                  See why it was not renewed. With cert-manager: `kubectl describe certificate -A`. Without it: `sudo certbot renew`.
                description: Certificates are renewed weeks before their end. This one was not.
                condition: 'house_certificate_expiry_timestamp_seconds - time() < 7 * 86400'
                runbook_url: /runbooks/WebsiteCertExpiring
          - exp_labels: {severity: warning, target: mail}
            exp_annotations:
              evidence: "fault 4500 4500 WebsiteCertExpiring/warning/mail\ninterval 30"
              summary: "mail: certificate ends in less than 2 days, then browsers refuse it. Renew it"
              over: "mail: certificate alert cleared"
              <<: *certificate
          - exp_labels: {severity: warning, target: old}
            exp_annotations:
              evidence: "fault 4500 4500 WebsiteCertExpiring/warning/old\ninterval 30"
              summary: "old: certificate has expired, browsers refuse the website. Renew it"
              over: "old: certificate alert cleared"
              <<: *certificate

  - name: a UPS that discharges on line has a power cut below 80 %, unless it calibrates
    interval: 1m
    input_series:
      - {series: 'network_ups_tools_ups_status{job="n",instance="pi",ups="drains",flag="DISCHRG"}', values: 1x20}
      - {series: 'network_ups_tools_battery_charge{job="n",instance="pi",ups="drains"}', values: 90-2x20}
      - {series: 'network_ups_tools_ups_status{job="n",instance="pi",ups="full",flag="DISCHRG"}', values: 1x20}
      - {series: 'network_ups_tools_battery_charge{job="n",instance="pi",ups="full"}', values: 100x20}
      - {series: 'network_ups_tools_ups_status{job="n",instance="pi",ups="calibrates",flag="DISCHRG"}', values: 1x20}
      - {series: 'network_ups_tools_ups_status{job="n",instance="pi",ups="calibrates",flag="CAL"}', values: 1x20}
      - {series: 'network_ups_tools_battery_charge{job="n",instance="pi",ups="calibrates"}', values: 90-2x20}
      # Without its charge, nothing shows that the power is back.
      - {series: 'house_ups_status{job="e",instance="odin",ups="unknown",status="DISCHRG"}', values: 1x20}
      - {series: 'house_ups_battery_charge_ratio{job="e",instance="odin",ups="unknown"}', values: 0.5x5 stale}
    promql_expr_test:
      - expr: count by (ups) (ALERTS{alertname="MainsLost"})
        eval_time: 15m
        exp_samples: [{labels: '{ups="drains"}', value: 1}, {labels: '{ups="unknown"}', value: 1}]

  - name: a UPS that discharges with a low battery rings unless it is full, and one that has switched off has no power yet
    interval: 1m
    input_series:
      - {series: 'house_ups_status{job="e",instance="odin",ups="simple",status="DISCHRG"}', values: 1x20}
      - {series: 'house_ups_status{job="e",instance="odin",ups="simple",status="LB"}', values: 1x20}
      - {series: 'house_ups_status{job="e",instance="odin",ups="worn",status="DISCHRG"}', values: 1x20}
      - {series: 'house_ups_status{job="e",instance="odin",ups="worn",status="LB"}', values: 1x20}
      - {series: 'house_ups_battery_charge_ratio{job="e",instance="odin",ups="worn"}', values: 0.84x20}
      - {series: 'house_ups_status{job="e",instance="odin",ups="full",status="DISCHRG"}', values: 1x20}
      - {series: 'house_ups_status{job="e",instance="odin",ups="full",status="LB"}', values: 1x20}
      - {series: 'house_ups_battery_charge_ratio{job="e",instance="odin",ups="full"}', values: 0.99x20}
      - {series: 'house_ups_status{job="e",instance="odin",ups="empty",status="OB"}', values: 1x5 0x20}
      - {series: 'house_ups_status{job="e",instance="odin",ups="empty",status="OFF"}', values: 0x5 1x10 0x10}
    promql_expr_test:
      - expr: count by (ups) (ALERTS{alertname=~"MainsLost|UpsBatteryLow"})
        eval_time: 15m
        exp_samples: [{labels: '{ups="simple"}', value: 2}, {labels: '{ups="worn"}', value: 2}, {labels: '{ups="empty"}', value: 1}]
      - expr: ALERTS{ups="empty"}
        eval_time: 22m
        exp_samples: []
