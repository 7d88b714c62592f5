# Exporters, their roles and sources, the rules themselves. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/watching.yaml]
evaluation_interval: 15s

tests:
  - name: an exporter that does not answer for ten minutes fires; other jobs do not
    interval: 15s
    input_series:
      - series: up{job="gjallarhorn-exporter",instance="odin"}
        values: 1x3 0x50 1x10
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="zfs"}
        values: 1x3 stale
      # Without power, a host is not found in the network after three seconds.
      - series: scrape_duration_seconds{job="gjallarhorn-exporter",instance="odin"}
        values: 0.02x3 3.07x48 0.001 0.02x10
      - series: up{job="gjallarhorn-exporter",instance="pi-2"}
        values: 0x39 1x40
      - series: up{job="node",instance="odin"}
        values: 0x60
    alert_rule_test:
      - {alertname: ExporterDown, eval_time: 10m45s, exp_alerts: []}
      - alertname: ExporterDown
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin}
            exp_annotations:
              evidence: "fault 660 660 ExporterDown/critical/gjallarhorn-exporter/odin\ninterval 15"
              nodes: ""
              summary: "odin: exporter is not responding, this host is not monitored. Check power and network"
              over: "odin: exporter down alert cleared"
              action: >-
                Check whether the host is up: `ping odin`. If it is, run there: `systemctl status gjallarhorn-exporter`.
              description: >-
                Prometheus has had no answer for 10 min. The host is down or cut off, or its exporter has stopped.
              condition: 'up{job=~".*gjallarhorn-exporter.*"} == 0'
              runbook_url: /runbooks/ExporterDown
      - {alertname: ExporterDown, eval_time: 14m, exp_alerts: []}

  - name: an exporter that turns Prometheus away is not taken for a host without power
    interval: 15s
    input_series:
      - series: up{job="gjallarhorn-exporter",instance="odin"}
        values: 1x3 0x50
      - series: scrape_duration_seconds{job="gjallarhorn-exporter",instance="odin"}
        values: 0.02x3 0.002x50
    alert_rule_test:
      - alertname: ExporterDown
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin}
            exp_annotations:
              evidence: "fault 660 660 ExporterDown/warning/gjallarhorn-exporter/odin\ninterval 15"
              nodes: ""
              summary: "odin: exporter is not responding, this host is not monitored. Check its service and allow-from"
              over: "odin: exporter down alert cleared"
              action: >-
                Check whether the host is up: `ping odin`. If it is, run there: `systemctl status gjallarhorn-exporter`.
              description: >-
                Prometheus has had no answer for 10 min. The host is down or cut off, or its exporter has stopped.
              condition: 'up{job=~".*gjallarhorn-exporter.*"} == 0 or absent(up{job=~".*gjallarhorn-exporter.*"})'
              runbook_url: /runbooks/ExporterDown

  - name: no exporter at all fires too, which no value of up could show
    interval: 15s
    input_series:
      - series: up{job="node",instance="odin"}
        values: 1x60
    alert_rule_test:
      - {alertname: ExporterDown, eval_time: 9m45s, exp_alerts: []}
      - alertname: ExporterDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              evidence: "fault 600 600 ExporterDown/warning//\ninterval 15"
              nodes: ""
              summary: "prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check prometheus.yml"
              over: "prometheus: missing exporter job alert cleared"
              action: "Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-exporter`."
              description: No alert about pools, boards or the cluster can fire.
              condition: 'up{job=~".*gjallarhorn-exporter.*"} == 0 or absent(up{job=~".*gjallarhorn-exporter.*"})'
              runbook_url: /runbooks/ExporterDown

  - name: a role that is gone fires after four minutes; one that was never there does not
    interval: 15s
    input_series:
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-2",role="quorum"}
        values: 1x80
      - series: gjallarhorn_role_active{job="gjallarhorn-exporter",instance="pi-2",role="quorum"}
        values: 1x3 0x80
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="zfs"}
        values: 1x80
      - series: gjallarhorn_role_active{job="gjallarhorn-exporter",instance="odin",role="zfs"}
        values: 1x3 0x80
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-2",role="zfs"}
        values: 0x80
      - series: gjallarhorn_role_active{job="gjallarhorn-exporter",instance="pi-2",role="zfs"}
        values: 0x80
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="loki",role="zfs"}
        values: 1x80
    alert_rule_test:
      - {alertname: RoleMissing, eval_time: 4m45s, exp_alerts: []}
      - alertname: RoleMissing
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, role: zfs}
            exp_annotations:
              evidence: "fault 300 300 RoleMissing/critical/gjallarhorn-exporter/odin/zfs\ninterval 15"
              summary: "odin: ZFS is not loaded any more, all its pools are unavailable. Run sudo modprobe zfs"
              over: "odin: missing ZFS alert cleared"
              action: "Run `sudo modprobe zfs`. The runbook has the steps if that fails, and for the reboot that imports the pools."
              description: >-
                This host had ZFS before, and now its kernel module is not loaded. No pool on it can be used or monitored.
              condition: 'gjallarhorn_role_expected{role="zfs"} == 1 and on (job, instance, role) gjallarhorn_role_active == 0'
              runbook_url: /runbooks/RoleMissing
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2, role: quorum}
            exp_annotations:
              evidence: "fault 300 300 RoleMissing/warning/gjallarhorn-exporter/pi-2/quorum\ninterval 15"
              summary: "pi-2: nothing found for the quorum role any more. Run gjallarhorn-exporter discover"
              over: "pi-2: missing quorum role alert cleared"
              action: "See what the exporter looks for: `gjallarhorn-exporter discover`."
              description: >-
                The exporter monitored this on the host before and no longer finds it. It was removed, or a container does
                not see the host's files.
              condition: 'gjallarhorn_role_expected{role!="zfs"} == 1 and on (job, instance, role) gjallarhorn_role_active == 0'
              runbook_url: /runbooks/RoleMissing

  - name: a call that hangs is one alert for all its pools, and outlives a restart of the exporter
    interval: 15s
    input_series:
      - series: gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}
        values: 0x3 15+15x12 stale _x3 0 15 30 45 60 75 90 105 120 135 150 0x60
      - series: gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item="tank"}
        values: 0x3 15+15x12 stale _x3 0 15 30 45 60 75 90 105 120 135 150 0x60
      - series: gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="pi-2",role="pi",source="gencmd",item=""}
        values: 0x3 15+15x12 0x60
      # After the restart, the first attempt has no result until it is stuck.
      - series: gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}
        values: 1x3 0x12 stale _x4 0x9 1x60
      - series: gjallarhorn_source_up{job="gjallarhorn-exporter",instance="pi-2",role="pi",source="gencmd",item=""}
        values: 1x3 0x12 1x60
      - series: gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="loki",role="zfs",source="pool_stats",item=""}
        values: 0x3 15 30 45 60 60 60 60 60 60 60 0x60
    alert_rule_test:
      - {alertname: SourceBlocked, eval_time: 2m45s, exp_alerts: []}
      - alertname: SourceBlocked
        eval_time: 3m
        exp_alerts:
          - exp_labels: &hung {severity: critical, job: gjallarhorn-exporter, instance: odin, role: zfs, source: pool_stats}
            exp_annotations:
              evidence: "fault 180 180 SourceBlocked/critical/gjallarhorn-exporter/odin/zfs/pool_stats\ninterval 15"
              summary: "odin: ZFS has not responded for 2m 15s, a disk may be dead. Check dmesg -T"
              over: "odin: ZFS hang alert cleared"
              action: >-
                Run `sudo dmesg -T | tail -50` and look for a disk that is named again and again. Do not run `zpool` or `zfs` yet,
                they would hang too.
              description: >-
                A call from the exporter to ZFS does not return (pool_stats). Most often a disk or controller neither answers
                nor reports an error.
              condition: 'max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role="zfs"}) > 60'
              runbook_url: /runbooks/SourceBlocked
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2, role: pi, source: gencmd}
            exp_annotations:
              evidence: "fault 180 180 SourceBlocked/warning/gjallarhorn-exporter/pi-2/pi/gencmd\ninterval 15"
              summary: "pi-2: reading pi gencmd has hung for 2m 15s, its alerts may not fire. Check dmesg -T"
              over: "pi-2: pi gencmd, hanging read alert cleared"
              action: "Run `sudo dmesg -T | tail -50` and look for errors of the disk or the firmware."
              description: >-
                A call from the exporter to the kernel does not return. Its metrics are dropped after a few minutes, and
                alerts that need them cannot fire.
              condition: 'max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role!="zfs"}) > 60'
              runbook_url: /runbooks/SourceBlocked
    promql_expr_test:
      - expr: count(ALERTS{alertname="SourceBlocked",alertstate="firing",instance="odin"})
        eval_time: 5m30s
        exp_samples: [{value: 1}]
      - expr: ALERTS{alertname="SourceBlocked"}
        eval_time: 8m
        exp_samples: []

  - name: a source that is not read is told with its reason, once for all its pools
    interval: 15s
    input_series:
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="zfs"}
        values: 1x120
      - series: gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}
        values: 0x120
      - series: gjallarhorn_source_interval_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}
        values: 30x120
      - series: gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item="tank"}
        values: 0x120
      - series: gjallarhorn_source_interval_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item="tank"}
        values: 30x120
      - series: gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item="",state="denied"}
        values: 1x120
      - series: gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item="",state="ok"}
        values: 0x120
      # Read at each scrape: no interval.
      - series: gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="kstat",item=""}
        values: 0+15x120
    alert_rule_test:
      # 300 s and three rounds of 30 s, then five minutes.
      - {alertname: SourceStale, eval_time: 11m30s, exp_alerts: []}
      - alertname: SourceStale
        eval_time: 11m45s
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, role: zfs, source: pool_stats}
            exp_annotations:
              evidence: "fault 705 705 SourceStale/warning/gjallarhorn-exporter/odin/zfs/pool_stats\ninterval 15"
              summary: "odin: no zfs pool_stats data for 11m 45s (denied). Run gjallarhorn-exporter explain zfs"
              <<: &stale
                over: "odin: zfs pool_stats, missing data alert cleared"
                action: "See the reason: `gjallarhorn-exporter explain zfs`."
                description: >-
                  The exporter cannot read pool_stats. Old metrics are dropped, and alerts that need them cannot fire.
                condition: 'time() - gjallarhorn_source_last_success_timestamp_seconds > 300 or gjallarhorn_source_up == 0'
                runbook_url: /runbooks/SourceStale

  - name: never read since the start is told, a role that was never here is not, a slow round has its time
    interval: 15s
    input_series:
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="zfs"}
        values: 1x120
      - series: gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}
        values: 0x120
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-2",role="zfs"}
        values: 0x120
      - series: gjallarhorn_source_up{job="gjallarhorn-exporter",instance="pi-2",role="zfs",source="pool_stats",item=""}
        values: 0x120
      - series: gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="loki",role="zfs"}
        values: 1x120
      - series: gjallarhorn_source_last_success_timestamp_seconds{job="gjallarhorn-exporter",instance="loki",role="zfs",source="pool_stats",item=""}
        values: 0x120
      - series: gjallarhorn_source_interval_seconds{job="gjallarhorn-exporter",instance="loki",role="zfs",source="pool_stats",item=""}
        values: 600x120
    alert_rule_test:
      - {alertname: SourceStale, eval_time: 4m45s, exp_alerts: []}
      - alertname: SourceStale
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, role: zfs, source: pool_stats}
            exp_annotations:
              evidence: "fault 1500 1500 SourceStale/warning/gjallarhorn-exporter/odin/zfs/pool_stats\ninterval 15"
              summary: "odin: no zfs pool_stats data since the exporter started. Run gjallarhorn-exporter explain zfs"
              <<: *stale

  - name: what a board does not have is not missed, what may not be opened is told
    interval: 15s
    input_series:
      - {series: 'gjallarhorn_role_expected{job="e",instance="pi-2",role="pi"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="pi-2",role="pi",source="rtc",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="pi-2",role="pi",source="rtc",item="",state="absent"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="pi-2",role="pi",source="pmic",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="pi-2",role="pi",source="pmic",item="",state="unsupported"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="pi-2",role="pi",source="gencmd",item=""}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="pi-2",role="pi",source="tag",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="pi-2",role="pi",source="tag",item="",state="denied"}', values: 1x120}
      - {series: 'gjallarhorn_role_expected{job="e",instance="pi-3",role="pi"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="pi-3",role="pi",source="gencmd",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="pi-3",role="pi",source="gencmd",item="",state="absent"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="pi-3",role="pi",source="tag",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="pi-3",role="pi",source="tag",item="",state="denied"}', values: 1x120}
    alert_rule_test:
      - alertname: SourceStale
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: pi-3, role: pi, source: tag}
            exp_annotations:
              evidence: "fault 1500 1500 SourceStale/warning/e/pi-3/pi/tag\ninterval 15"
              summary: "pi-3: no pi tag data since the exporter started (denied). Run gjallarhorn-exporter explain pi"
              over: "pi-3: pi tag, missing data alert cleared"
              action: "See the reason: `gjallarhorn-exporter explain pi`."
              description: "The exporter cannot read tag. Old metrics are dropped, and alerts that need them cannot fire."
              condition: 'time() - gjallarhorn_source_last_success_timestamp_seconds > 300 or gjallarhorn_source_up == 0'
              runbook_url: /runbooks/SourceStale

  - name: an absent source of ZFS is missed
    interval: 15s
    input_series:
      - {series: 'gjallarhorn_role_expected{job="e",instance="odin",role="zfs"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="odin",role="zfs",source="pool_stats",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="odin",role="zfs",source="pool_stats",item="",state="absent"}', values: 1x120}
    promql_expr_test:
      - expr: count(ALERTS{alertname="SourceStale",alertstate="firing"})
        eval_time: 25m
        exp_samples: [{value: 1}]

  - name: a lost helper is told after a minute
    interval: 15s
    input_series:
      - series: gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item="",state="lost"}
        values: 0x3 1x20
      - series: gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item="tank",state="lost"}
        values: 0x3 1x20
      - series: gjallarhorn_source_state{job="gjallarhorn-exporter",instance="odin",role="zfs",source="kstat",item="",state="lost"}
        values: 0x30
    alert_rule_test:
      - {alertname: SourceLost, eval_time: 1m45s, exp_alerts: []}
      - alertname: SourceLost
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, role: zfs, source: pool_stats}
            exp_annotations:
              evidence: "fault 120 120 SourceLost/warning/gjallarhorn-exporter/odin/zfs/pool_stats\ninterval 15"
              summary: "odin: helper process for zfs pool_stats died. Check dmesg -T, then restart the exporter"
              over: "odin: zfs pool_stats, dead helper alert cleared"
              action: >-
                Check for a kernel crash: `sudo dmesg -T | grep -iE 'oops|BUG|killed'`. If there is none, restart the exporter as
                the runbook says.
              description: >-
                The child process that makes the kernel calls is gone. The exporter does not start a new one: after
                a kernel crash it would hang.
              condition: 'max by (job, instance, role, source) (gjallarhorn_source_state{state="lost"}) == 1'
              runbook_url: /runbooks/SourceLost

  - name: rules that cannot be evaluated are told, other people's are not
    interval: 15s
    input_series:
      - series: prometheus_rule_evaluation_failures_total{job="prometheus",instance="pi-1:9090",rule_group="/etc/prometheus/zfs.yaml;gjallarhorn-zfs"}
        values: 0x3 1+1x60
      - series: prometheus_rule_evaluation_failures_total{job="prometheus",instance="pi-1:9090",rule_group="/etc/prometheus/x.yaml;other"}
        values: 0x3 1+1x60
      - series: prometheus_rule_evaluation_failures_total{job="prometheus",instance="pi-1:9090",rule_group="/etc/prometheus/w.yaml;gjallarhorn-watching"}
        values: 7x60
    alert_rule_test:
      - {alertname: RulesFailing, eval_time: 5m45s, exp_alerts: []}
      - alertname: RulesFailing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: prometheus, instance: "pi-1:9090", rule_group: /etc/prometheus/zfs.yaml;gjallarhorn-zfs}
            exp_annotations:
              evidence: "fault 360 360 RulesFailing/warning/prometheus/pi-1:9090//etc/prometheus/zfs.yaml;gjallarhorn-zfs\ninterval 15"
              summary: "pi-1: rules in gjallarhorn-zfs fail, alerts may be missing. Read the log of Prometheus"
              over: "pi-1: gjallarhorn-zfs, failing rules alert cleared"
              action: "Find the error on the rules page of Prometheus, or with `sudo journalctl -u prometheus`."
              description: >-
                Prometheus cannot evaluate some of Gjallarhorn's rules, most often because two jobs scrape the same host.
              condition: 'increase(prometheus_rule_evaluation_failures_total[3m]) > 0'
              runbook_url: /runbooks/RulesFailing

  - name: a failure that is over does not ring later
    interval: 15s
    input_series:
      - series: prometheus_rule_evaluation_failures_total{job="prometheus",instance="pi-1:9090",rule_group="/etc/prometheus/w.yaml;gjallarhorn-watching"}
        values: 0x3 1+1x5 6x60
      # While its disk was full, Prometheus stored nothing for three minutes.
      - series: prometheus_rule_evaluation_failures_total{job="prometheus",instance="pi-2:9090",rule_group="/etc/prometheus/w.yaml;gjallarhorn-watching"}
        values: 0x3 _x12 12x60
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertname="RulesFailing",alertstate="firing"}[15m])
        eval_time: 15m
        exp_samples: []

  - name: the heartbeat is always on
    interval: 15s
    alert_rule_test:
      - alertname: Watchdog
        eval_time: 0s
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              evidence: running 0 0 Watchdog
              summary: "prometheus: alerts get from the rules to the router (heartbeat, always on)"
              over: "prometheus: heartbeat lost, always-on alert cleared"
              action: "Nothing to do. If it stops, check Prometheus and Alertmanager."
              description: "A test alert that always fires. If it no longer arrives, real alerts do not arrive either."
              runbook_url: /runbooks/Watchdog

  - name: a Pi whose firmware may not be read has one alert, with the device and the cure
    interval: 15s
    input_series:
      - {series: 'gjallarhorn_role_expected{job="e",instance="ui",role="pi"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="ui",role="pi",source="gencmd",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="ui",role="pi",source="gencmd",item="",state="denied"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="ui",role="pi",source="firmware",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="ui",role="pi",source="firmware",item="",state="denied"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="ui",role="pi",source="pmic",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="ui",role="pi",source="pmic",item="",state="denied"}', values: 1x120}
      - {series: 'gjallarhorn_source_up{job="e",instance="ui",role="pi",source="tag",item=""}', values: 0x120}
      - {series: 'gjallarhorn_source_state{job="e",instance="ui",role="pi",source="tag",item="",state="denied"}', values: 1x120}
    alert_rule_test:
      - alertname: SourceStale
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: ui, role: pi, source: gencmd}
            exp_annotations:
              evidence: "fault 1500 1500 SourceStale/warning/e/ui/pi/gencmd\ninterval 15"
              summary: "ui: the exporter may not ask the firmware, throttling is not monitored. Add a udev rule"
              over: "ui: pi gencmd, missing data alert cleared"
              action: >-
                With the package, run `sudo gjallarhorn-exporter setup`. Otherwise this prints the rule: `gjallarhorn-exporter explain pi`.
              description: "The exporter cannot read gencmd. Old metrics are dropped, and alerts that need them cannot fire."
              condition: 'time() - gjallarhorn_source_last_success_timestamp_seconds > 300 or gjallarhorn_source_up == 0'
              runbook_url: /runbooks/SourceStale

  - name: a configuration that stays refused is told
    interval: 15s
    input_series:
      - {series: 'gjallarhorn_config_refused{job="e",instance="odin"}', values: 1x40}
      - {series: 'gjallarhorn_config_refused{job="e",instance="pi-2"}', values: 1x4 0x35}
      - series: 'gjallarhorn_config_mistake_info{job="e",instance="odin",file="/etc/gjallarhorn/exporter.yaml",mistake="unknown key ignroe"}'
        values: 1x40
    alert_rule_test:
      - {alertname: ExporterConfigRefused, eval_time: 1m45s}
      - alertname: ExporterConfigRefused
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin}
            exp_annotations:
              evidence: "fault 180 180 ExporterConfigRefused/warning/e/odin\ninterval 15"
              summary: "odin: exporter cannot use exporter.yaml (unknown key ignroe), the last good one runs"
              over: "odin: exporter configuration alert cleared"
              action: "See the reason: `sudo gjallarhorn-exporter check`."
              description: "Your change has no effect in /etc/gjallarhorn/exporter.yaml on odin. With the chart, correct its value exporter.config."
              condition: gjallarhorn_config_refused == 1
              runbook_url: /runbooks/ExporterConfigRefused
              nodes: ""

  - name: a file that has lost its last backup is told with the way out
    interval: 15s
    input_series:
      - {series: 'gjallarhorn_config_refused{job="gjallarhorn-exporter-backup",instance="pi-1"}', values: 1x40}
      - series: 'gjallarhorn_config_mistake_info{job="gjallarhorn-exporter-backup",instance="pi-1",file="/exporter.yaml",mistake="no backup left"}'
        values: 1x40
    alert_rule_test:
      - alertname: ExporterConfigRefused
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter-backup, instance: pi-1}
            exp_annotations:
              evidence: "fault 180 180 ExporterConfigRefused/warning/gjallarhorn-exporter-backup/pi-1\ninterval 15"
              summary: "pi-1: exporter cannot use exporter.yaml (no backup left), the last good one runs"
              over: "pi-1: exporter configuration alert cleared"
              action: "See the reason: `sudo gjallarhorn-exporter check`. Restore the backup targets. To drop them all on purpose, write `targets: {}` in their place."
              description: "Your change has no effect in /exporter.yaml on pi-1. With the chart, correct its value backup.config."
              condition: gjallarhorn_config_refused == 1
              runbook_url: /runbooks/ExporterConfigRefused
              nodes: ""

  - name: pods with the same mistake name each other, and an old exporter names no mistake
    interval: 15s
    input_series:
      - {series: 'gjallarhorn_config_refused{job="gjallarhorn-exporter-quorum",instance="pi-1"}', values: 1x40}
      - {series: 'gjallarhorn_config_refused{job="gjallarhorn-exporter-quorum",instance="pi-2"}', values: 1x40}
      - {series: 'gjallarhorn_config_refused{job="gjallarhorn-exporter-quorum",instance="pi-3"}', values: 1x40}
      - series: 'gjallarhorn_config_mistake_info{job="gjallarhorn-exporter-quorum",instance="pi-1",file="/exporter.yaml",mistake="empty"}'
        values: 1x40
      - series: 'gjallarhorn_config_mistake_info{job="gjallarhorn-exporter-quorum",instance="pi-2",file="/exporter.yaml",mistake="empty"}'
        values: 1x40
    alert_rule_test:
      - alertname: ExporterConfigRefused
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter-quorum, instance: pi-1}
            exp_annotations:
              evidence: "fault 180 180 ExporterConfigRefused/warning/gjallarhorn-exporter-quorum/pi-1\ninterval 15"
              summary: "home: 2 exporters cannot use exporter.yaml (empty), the last good one runs"
              over: "pi-1: exporter configuration alert cleared"
              action: "See the reason: `sudo gjallarhorn-exporter check`."
              description: "Your change has no effect in /exporter.yaml on pi-1, pi-2. With the chart, correct its value quorum.config."
              condition: gjallarhorn_config_refused == 1
              runbook_url: /runbooks/ExporterConfigRefused
              nodes: "pi-1 pi-2"
          - exp_labels: {severity: warning, job: gjallarhorn-exporter-quorum, instance: pi-2}
            exp_annotations:
              evidence: "fault 180 180 ExporterConfigRefused/warning/gjallarhorn-exporter-quorum/pi-2\ninterval 15"
              summary: "home: 2 exporters cannot use exporter.yaml (empty), the last good one runs"
              over: "pi-2: exporter configuration alert cleared"
              action: "See the reason: `sudo gjallarhorn-exporter check`."
              description: "Your change has no effect in /exporter.yaml on pi-1, pi-2. With the chart, correct its value quorum.config."
              condition: gjallarhorn_config_refused == 1
              runbook_url: /runbooks/ExporterConfigRefused
              nodes: "pi-1 pi-2"
          - exp_labels: {severity: warning, job: gjallarhorn-exporter-quorum, instance: pi-3}
            exp_annotations:
              evidence: "fault 180 180 ExporterConfigRefused/warning/gjallarhorn-exporter-quorum/pi-3\ninterval 15"
              summary: "pi-3: exporter cannot use its configuration, the last good one runs"
              over: "pi-3: exporter configuration alert cleared"
              action: "See the reason: `sudo gjallarhorn-exporter check`."
              description: "Your change has no effect. With the chart, correct its value quorum.config."
              condition: gjallarhorn_config_refused == 1
              runbook_url: /runbooks/ExporterConfigRefused
              nodes: ""

  - name: a UPS that cannot be read is left to UpsSilent, unless the exporter knows no UPS
    interval: 1m
    input_series:
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="house"}', values: 1x10}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="odin",role="house",source="ups"}', values: 0x10}
      - {series: 'house_ups_up{job="gjallarhorn-exporter",instance="odin",ups="rack"}', values: 0x10}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-2",role="house"}', values: 1x10}
      - {series: 'gjallarhorn_source_up{job="gjallarhorn-exporter",instance="pi-2",role="house",source="ups"}', values: 0x10}
    promql_expr_test:
      - {eval_time: 8m, expr: 'count by (instance) (ALERTS{alertname="SourceStale"})', exp_samples: [{labels: '{instance="pi-2"}', value: 1}]}
