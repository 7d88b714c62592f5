# Up means that it serves. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/house.yaml, ../essential/watching.yaml]
evaluation_interval: 1m

tests:
  - name: the error of a website is named, and a login ends its alert without a recovery although a host is down
    interval: 1m
    input_series:
      - {series: 'house_probe_success{job="e",instance="odin",layer="web",target="wiki"}', values: 0x14 stale _x14 0x14}
      - {series: 'house_website_status{job="e",instance="odin",target="wiki"}', values: 502x14 401x14 502x14}
      - {series: 'house_website_login_only{job="e",instance="odin",target="wiki"}', values: _x15 1x14 stale}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-2"}', values: 0x45}
    promql_expr_test:
      - expr: group by (alert_state) (count_over_time(gjallarhorn:alert:state{alertname="WebsiteDown",alert_state=~"healthy|removed|unproven"}[28m]))
        eval_time: 28m
        exp_samples: [{labels: '{alert_state="unproven"}', value: 1}]
    alert_rule_test:
      - {alertname: WebsiteDown, eval_time: 28m, exp_alerts: []}
      - alertname: WebsiteDown
        eval_time: 42m
        exp_alerts:
          - exp_labels: {severity: warning, target: wiki}
            exp_annotations:
              evidence: "fault 2520 2520 WebsiteDown/warning/wiki\ninterval 60"
              summary: "wiki: answers with the error 502. Check its service or pod"
              over: "wiki: alert cleared"
              action: "See how it fails, on the host that watches it: `gjallarhorn-exporter explain house`. Then read the log of its service or pod. An error 502 or 503 often comes from a proxy whose app does not run."
              description: It does not answer, or answers with an error or without the text that you expect.
              condition: 'house_probe_success{layer="web"} == 0'
              runbook_url: /runbooks/WebsiteDown

  - name: a port, and a UPS on bypass
    interval: 1m
    input_series:
      - {series: 'house_probe_success{job="e",instance="odin",layer="tcp",target="nas:445"}', values: 1x4 0x15}
      - {series: 'house_probe_success{job="e",instance="odin",layer="tcp",target="switch:22"}', values: 1x4 0x4 1x10}
      - {series: 'house_ups_status{job="e",instance="odin",ups="rack",status="BYPASS"}', values: 0x9 1x10}
      - {series: 'house_ups_status{job="e",instance="odin",ups="rack",status="OFF"}', values: 0x20}
      - {series: 'house_ups_status{job="e",instance="odin",ups="tested",status="OFF"}', values: 0x9 1 0x9}
    alert_rule_test:
      - {alertname: PortDown, eval_time: 14m, exp_alerts: []}
      - alertname: PortDown
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, target: "nas:445"}
            exp_annotations:
              evidence: "fault 960 960 PortDown/warning/nas:445\ninterval 60"
              summary: "nas:445: port takes no connections. Check the device and its service"
              over: "nas:445: port alert cleared"
              action: "See how it fails, on the host that watches it: `gjallarhorn-exporter explain house`."
              description: The device is off or cut off, or its service has stopped.
              condition: 'max by (target) (house_probe_success{layer="tcp"}) == 0'
              runbook_url: /runbooks/PortDown
              nodes: nas
      - {alertname: UpsNotProtecting, eval_time: 14m, exp_alerts: []}
      - alertname: UpsNotProtecting
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, ups: rack}
            exp_annotations:
              evidence: "fault 960 960 UpsNotProtecting/warning/rack\ninterval 60"
              summary: "rack: UPS is on bypass and protects nothing. Read its display"
              over: "rack: UPS protection alert cleared"
              action: Read the display of the UPS, and check its load. Shut a server down before you unplug it.
              description: In this state the battery does not supply its devices in a power cut.
              condition: 'house_ups_status{status=~"OFF|BYPASS|OVER"} == 1'
              runbook_url: /runbooks/UpsNotProtecting

  - name: hosts and an internet that are away most of an hour, and two reboots
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-exporter",instance="five-of-six"}', values: &five 1 0x4 1 0x4 1 0x4 1 0x4 1 0x4 1 0x4 1 0x4 1 0x4 1 0x4 1 0x4 1 0x4 1 0x4 1x30}
      - {series: 'up{job="gjallarhorn-exporter",instance="voter"}', values: *five}
      - {series: 'quorum_peer_up{job="gjallarhorn-exporter",instance="rebooted",node="voter"}', values: *five}
      - {series: 'quorum_member_info{job="gjallarhorn-exporter",instance="rebooted",node="voter",role="voter"}', values: 1x102}
      - {series: 'up{job="gjallarhorn-exporter",instance="eight-of-twelve"}', values: 1x3 0x7 1x3 0x7 1x3 0x7 1x3 0x7 1x3 0x7 1x3 0x7 1x30}
      - {series: 'up{job="gjallarhorn-exporter",instance="rebooted"}', values: 1x4 0x5 1x13 0x5 1x71}
      - {series: 'house_probe_success{job="e",instance="odin",layer="internet",target="192.0.2.1"}', values: 1 0x3 1 0x3 1 0x3 1 0x3 1 0x3 1x77}
    promql_expr_test:
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertname=~"ExporterDown|InternetDown"}[70m]))
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="ExporterDown",instance="five-of-six"}', value: 1}
          - {labels: '{alertname="ExporterDown",instance="voter"}', value: 1}
          - {labels: '{alertname="ExporterDown",instance="eight-of-twelve"}', value: 1}
          - {labels: '{alertname="InternetDown"}', value: 1}
      # Each stays one alert.
      - expr: min(count_over_time(ALERTS{alertname="ExporterDown"}[24m30s]))
        eval_time: 70m
        exp_samples: [{labels: '{}', value: 25}]
      - {expr: 'ALERTS{alertname=~"ExporterDown|InternetDown"}', eval_time: 95m, exp_samples: []}
