# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-watching
  rules:

  # ExporterDown, from rules/source/essential/watching.yaml
  - alert: ExporterDown
    expr: |-
      up{job=~".*gjallarhorn-exporter.*"} == 0
      and on (job, instance)
      (
        last_over_time(gjallarhorn_role_expected{role="zfs"}[1d]) == 1
        or on (instance)
        (last_over_time(quorum_voters[1d]) unless on (cluster) quorum_voters)
      )
    for: 10m
    labels:
      severity: critical
    annotations:
      action: '{{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort $labels.instance | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`. If it is, run there: `systemctl status gjallarhorn-exporter`.{{ else }}Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-exporter`.{{ end }}'
      description: |-
        {{ $hosts := query (printf `group by (host) (label_replace(abs(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance!=""} - scalar(max(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance=%q}))) <= 120, "host", "$1", "instance", "(.+?)(:[0-9]+)?"))` (or $labels.instance "-")) | sortByLabel "host" -}}
        {{ if gt (len $hosts) 1 }}{{ range $at, $one := $hosts }}{{ if $at }}, {{ end }}{{ .Labels.host }}{{ end }} went away together, and are not monitored. Look at what they share: the power, or the switch.
        {{- else if $labels.instance }}Prometheus has had no answer for 10 min. The host is down or cut off, or its exporter has stopped.{{ else }}No alert about pools, boards or the cluster can fire.{{ end }}
      nodes: |-
        {{ $hosts := query (printf `group by (host) (label_replace(abs(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance!=""} - scalar(max(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance=%q}))) <= 120, "host", "$1", "instance", "(.+?)(:[0-9]+)?"))` (or $labels.instance "-")) | sortByLabel "host" -}}
        {{ if gt (len $hosts) 1 }}{{ range $at, $one := $hosts }}{{ if $at }} {{ end }}{{ .Labels.host }}{{ end }}{{ end }}
      over: |-
        {{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down alert cleared{{ else -}}
        prometheus: missing exporter job alert cleared{{ end }}
      runbook_url: /runbooks/ExporterDown
      summary: |-
        {{ $hosts := query (printf `group by (host) (label_replace(abs(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance!=""} - scalar(max(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance=%q}))) <= 120, "host", "$1", "instance", "(.+?)(:[0-9]+)?"))` (or $labels.instance "-")) | sortByLabel "host" -}}
        {{ if gt (len $hosts) 1 -}}
        home: {{ len $hosts }} hosts are not responding (
        {{- range $at, $one := $hosts }}{{ if lt $at 5 }}{{ if $at }}, {{ end }}{{ reReplaceAll `^([^.0-9][^.]*)[.].*` "$1" .Labels.host }}{{ else if eq $at 5 }}, …{{ end }}{{ end -}}
        ). Check {{ if query (printf `max_over_time(scrape_duration_seconds{job=%q,instance=%q}[10m]) < 1` $labels.job $labels.instance) -}}
        network and allow-from{{ else }}power and network{{ end }}
        {{- else if $labels.instance -}}
        {{ stripPort $labels.instance }}: exporter is not responding, this host is not monitored. Check {{ if query (printf `max_over_time(scrape_duration_seconds{job=%q,instance=%q}[10m]) < 1` $labels.job $labels.instance) -}}
        its service and allow-from{{ else }}power and network{{ end }}
        {{- else -}}
        prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check prometheus.yml
        {{- end }}

  # ExporterDown, from rules/source/essential/watching.yaml
  - alert: ExporterDown
    expr: |-
      up{job=~".*gjallarhorn-exporter.*"} == 0
      unless (up{job=~".*gjallarhorn-exporter-(quorum|backup)"} and on (instance) up{job=~".*gjallarhorn-exporter"} == 0)
      unless on (job, instance)
      (ALERTS{alertname="ExporterDown",severity="critical",default_severity=""} or ALERTS{alertname="ExporterDown",default_severity="critical"})
      unless on (instance)
      (
        label_replace(
          max by (node) (quorum_peer_up) == 0 and on (node) quorum_member_info{role="voter"} == 1,
          "instance", "$1", "node", "(.+)"
        )
        # Each return starts the wait of the cluster's alerts anew.
        unless on (instance) resets(up{job=~".*gjallarhorn-exporter.*"}[1h]) >= 3
      )
      or
      absent(up{job=~".*gjallarhorn-exporter.*"})
    for: 10m
    labels:
      severity: warning
    annotations:
      action: '{{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort $labels.instance | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`. If it is, run there: `systemctl status gjallarhorn-exporter`.{{ else }}Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-exporter`.{{ end }}'
      description: |-
        {{ $hosts := query (printf `group by (host) (label_replace(abs(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance!=""} - scalar(max(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance=%q}))) <= 120, "host", "$1", "instance", "(.+?)(:[0-9]+)?"))` (or $labels.instance "-")) | sortByLabel "host" -}}
        {{ if gt (len $hosts) 1 }}{{ range $at, $one := $hosts }}{{ if $at }}, {{ end }}{{ .Labels.host }}{{ end }} went away together, and are not monitored. Look at what they share: the power, or the switch.
        {{- else if $labels.instance }}Prometheus has had no answer for 10 min. The host is down or cut off, or its exporter has stopped.{{ else }}No alert about pools, boards or the cluster can fire.{{ end }}
      nodes: |-
        {{ $hosts := query (printf `group by (host) (label_replace(abs(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance!=""} - scalar(max(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance=%q}))) <= 120, "host", "$1", "instance", "(.+?)(:[0-9]+)?"))` (or $labels.instance "-")) | sortByLabel "host" -}}
        {{ if gt (len $hosts) 1 }}{{ range $at, $one := $hosts }}{{ if $at }} {{ end }}{{ .Labels.host }}{{ end }}{{ end }}
      over: |-
        {{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down alert cleared{{ else -}}
        prometheus: missing exporter job alert cleared{{ end }}
      runbook_url: /runbooks/ExporterDown
      summary: |-
        {{ $hosts := query (printf `group by (host) (label_replace(abs(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance!=""} - scalar(max(ALERTS_FOR_STATE{alertname="ExporterDown",job!="gjallarhorn-exporter-backup",instance=%q}))) <= 120, "host", "$1", "instance", "(.+?)(:[0-9]+)?"))` (or $labels.instance "-")) | sortByLabel "host" -}}
        {{ if gt (len $hosts) 1 -}}
        home: {{ len $hosts }} hosts are not responding (
        {{- range $at, $one := $hosts }}{{ if lt $at 5 }}{{ if $at }}, {{ end }}{{ reReplaceAll `^([^.0-9][^.]*)[.].*` "$1" .Labels.host }}{{ else if eq $at 5 }}, …{{ end }}{{ end -}}
        ). Check {{ if query (printf `max_over_time(scrape_duration_seconds{job=%q,instance=%q}[10m]) < 1` $labels.job $labels.instance) -}}
        network and allow-from{{ else }}power and network{{ end }}
        {{- else if $labels.instance -}}
        {{ stripPort $labels.instance }}: exporter is not responding, this host is not monitored. Check {{ if query (printf `max_over_time(scrape_duration_seconds{job=%q,instance=%q}[10m]) < 1` $labels.job $labels.instance) -}}
        its service and allow-from{{ else }}power and network{{ end }}
        {{- else -}}
        prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check prometheus.yml
        {{- end }}

  # RoleMissing, from rules/source/essential/watching.yaml
  - alert: RoleMissing
    expr: |-
      gjallarhorn_role_expected{role="zfs"} == 1
      and on (job, instance, role)
      gjallarhorn_role_active == 0
      or on (job, instance, role) (
        label_replace(0 * max without (pool) (
          last_over_time(zfs_pool_imported[1d]) == 1
          unless on (job, instance, pool) last_over_time(zfs_pool_removed_timestamp_seconds[1d])
        ), "role", "zfs", "", "")
        and on (job, instance) gjallarhorn_build_info
        unless on (instance, role) gjallarhorn_role_expected == 1
      )
    for: 4m
    labels:
      severity: critical
    annotations:
      action: |-
        {{ if $value }}Run `sudo modprobe zfs`. The runbook has the steps if that fails, and for the reboot that imports the pools.
        {{- else }}See which machine answers: `ssh {{ stripPort $labels.instance | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }} hostname`. If it is the right one, run `sudo modprobe zfs` there.{{ end }}
      description: This host had ZFS before, and now its kernel module is not loaded. No pool on it can be used or monitored.
      over: '{{ stripPort $labels.instance }}: missing ZFS alert cleared'
      runbook_url: /runbooks/RoleMissing
      summary: |-
        {{ stripPort $labels.instance }}: {{ if $value }}ZFS is not loaded any more, all its pools are unavailable. Run sudo modprobe zfs
        {{- else }}answers without ZFS, its pools are not monitored. Is another machine at its address?{{ end }}

  # RoleMissing, from rules/source/essential/watching.yaml
  - alert: RoleMissing
    expr: |-
      gjallarhorn_role_expected{role!="zfs"} == 1
      and on (job, instance, role)
      gjallarhorn_role_active == 0
      or on (job, instance, role) (
        0 * (max_over_time(gjallarhorn_role_active{role!="zfs"}[30m]) == 1)
        and on (job, instance) gjallarhorn_build_info
        unless on (instance, role) gjallarhorn_role_expected == 1
        # The exporter has missed it first, so a person has told it to forget the role.
        unless sum_over_time(gjallarhorn_role_expected[30m]) > sum_over_time(gjallarhorn_role_active[30m])
        # Without a target, the backup role only looks at the datasets, and goes with the last pool.
        unless (
          max_over_time(gjallarhorn_role_active{role="backup"}[30m])
          unless on (job, instance) max_over_time(backup_target_info[30m])
        )
      )
    for: 4m
    labels:
      severity: warning
    annotations:
      action: 'See what the exporter looks for: `gjallarhorn-exporter discover`.'
      description: The exporter monitored this on the host before and no longer finds it. It was removed, or a container does not see the host's files.
      over: '{{ stripPort $labels.instance }}: missing {{ $labels.role }} role alert cleared'
      runbook_url: /runbooks/RoleMissing
      summary: '{{ stripPort $labels.instance }}: nothing found for the {{ $labels.role }} role any more. Run gjallarhorn-exporter discover'

  # HostnameChanged, from rules/source/essential/watching.yaml
  - alert: HostnameChanged
    expr: |-
      host_name_info{nodename!~"[0-9a-f]{12}"}
      unless on (job, instance, nodename) topk by (job, instance) (1, count_over_time(host_name_info[1d]))
      # It has the name by which Prometheus asks for it.
      unless on (job, instance, nodename) label_replace(group by (job, instance) (host_name_info), "nodename", "$1", "instance", "([^.:]+).*")
      unless on (job, instance) (host_name_info
      and on (job, instance) (
        node_conformity_info and on (job, instance, machine_id_hash) count by (job, instance, machine_id_hash) (
          group by (job, instance, machine_id_hash, hostname) (last_over_time(node_conformity_info{machine_id_hash!=""}[1d]))
        ) > 1
      )
      unless on (nodename) topk by (job, instance) (1, count_over_time(host_name_info[1d])))
    for: 20m
    labels:
      severity: warning
    annotations:
      action: Unless you have renamed the host, give it its address back, and reserve that in your DHCP server.
      description: If this is another machine, the right one is not monitored.
      over: '{{ stripPort $labels.instance }}: changed hostname alert cleared'
      runbook_url: /runbooks/HostnameChanged
      summary: '{{ stripPort $labels.instance }}: a machine called {{ $labels.nodename }} answers at its address now. Check that address'

  # SourceBlocked, from rules/source/essential/watching.yaml
  - alert: SourceBlocked
    expr: max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role="zfs"}) > 60
    for: 1m
    labels:
      severity: critical
    annotations:
      action: Run `sudo dmesg -T | tail -50` and look for a disk that is named again and again. Do not run `zpool` or `zfs` yet, they would hang too.
      description: A call from the exporter to ZFS does not return ({{ $labels.source }}). Most often a disk or controller neither answers nor reports an error.
      over: '{{ stripPort $labels.instance }}: ZFS hang alert cleared'
      runbook_url: /runbooks/SourceBlocked
      summary: '{{ stripPort $labels.instance }}: ZFS has not responded for {{ humanizeDuration $value }}, a disk may be dead. Check dmesg -T'

  # SourceBlocked, from rules/source/essential/watching.yaml
  - alert: SourceBlocked
    expr: max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role!="zfs"}) > 60
    for: 1m
    labels:
      severity: warning
    annotations:
      action: Run `sudo dmesg -T | tail -50` and look for errors of the disk or the firmware.
      description: A call from the exporter to the kernel does not return. Its metrics are dropped after a few minutes, and alerts that need them cannot fire.
      over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, hanging read alert cleared'
      runbook_url: /runbooks/SourceBlocked
      summary: '{{ stripPort $labels.instance }}: reading {{ $labels.role }} {{ $labels.source }} has hung for {{ humanizeDuration $value }}, its alerts may not fire. Check dmesg -T'

  # SourceStale, from rules/source/essential/watching.yaml
  - alert: SourceStale
    expr: |-
      max by (job, instance, role, source) (
        (
          time() - gjallarhorn_source_last_success_timestamp_seconds
          > 300 + 3 * (gjallarhorn_source_interval_seconds or 0 * gjallarhorn_source_last_success_timestamp_seconds)
        )
        or
        (
          gjallarhorn_source_up == 0
          unless gjallarhorn_source_last_success_timestamp_seconds
          unless on (job, instance, role, source, item)
          gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
          unless on (job, instance, role, source, item) (
            gjallarhorn_source_state{role="pi",source="tag",state="denied"} == 1
            and on (job, instance) gjallarhorn_source_up{role="pi",source="gencmd"} == 1
          )
        )
      )
      and on (job, instance, role) gjallarhorn_role_expected{role!="backup"} == 1
      unless on (job, instance, role, source) (
        gjallarhorn_source_up{role="smart",source="disks"}
        or gjallarhorn_source_up{role="house",source="ups"} and on (job, instance) house_ups_up == 0
        or (gjallarhorn_source_state{role="pi",source=~"firmware|pmic|tag",state="denied"} == 1
        and on (job, instance) gjallarhorn_source_state{source="gencmd",state="denied"} == 1)
      )
    for: 5m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if and (eq $labels.source "gencmd") (query (printf `gjallarhorn_source_state{instance=%q,source="gencmd",state="denied"} == 1` $labels.instance)) -}}
        With the package, run `sudo gjallarhorn-exporter setup`. Otherwise this prints the rule: `gjallarhorn-exporter explain pi`.
        {{- else }}See the reason: `gjallarhorn-exporter explain {{ $labels.role }}`.{{ end }}
      description: The exporter cannot read {{ $labels.source }}. Old metrics are dropped, and alerts that need them cannot fire.
      over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, missing data alert cleared'
      runbook_url: /runbooks/SourceStale
      summary: |-
        {{ stripPort $labels.instance }}: {{ if and (eq $labels.source "gencmd") (query (printf `gjallarhorn_source_state{instance=%q,source="gencmd",state="denied"} == 1` $labels.instance)) -}}
        the exporter may not ask the firmware, throttling is not monitored. Add a udev rule
        {{- else }}no {{ if ne $labels.role "quorum" }}{{ $labels.role }} {{ end }}{{ $labels.source }} data {{ if gt $value 0.0 }}for {{ humanizeDuration $value }}{{ else }}since the exporter started{{ end }}
        {{- with query (printf `count by (state) (gjallarhorn_source_state{instance=%q,role=%q,source=%q,state!="ok"} == 1)` $labels.instance $labels.role $labels.source) }} ({{ with . | sortByLabel "state" | first }}{{ .Labels.state }}{{ end }}){{ end -}}
        . Run gjallarhorn-exporter explain {{ $labels.role }}{{ end }}

  # SourceLost, from rules/source/essential/watching.yaml
  - alert: SourceLost
    expr: max by (job, instance, role, source) (gjallarhorn_source_state{state="lost"}) == 1
    for: 1m
    labels:
      severity: warning
    annotations:
      action: 'Check for a kernel crash: `sudo dmesg -T | grep -iE ''oops|BUG|killed''`. If there is none, restart the exporter as the runbook says.'
      description: 'The child process that makes the kernel calls is gone. The exporter does not start a new one: after a kernel crash it would hang.'
      over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, dead helper alert cleared'
      runbook_url: /runbooks/SourceLost
      summary: '{{ stripPort $labels.instance }}: helper process for {{ $labels.role }} {{ $labels.source }} died. Check dmesg -T, then restart the exporter'

  # SeriesLeftOut, from rules/source/essential/watching.yaml
  - alert: SeriesLeftOut
    expr: gjallarhorn_series_dropped > 0
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'See which: ask Prometheus for `gjallarhorn_series_left_out`. Then let the role watch less, or report it as a bug if that finds nothing.'
      description: |-
        {{ range query (printf `topk(1, gjallarhorn_series_left_out{instance=%q,role=%q})` $labels.instance $labels.role) }}The role has more series than its limit, above all of {{ .Labels.family }}. {{ end -}}
        Alerts and dashboards cannot show what is not on the exporter's page.
      over: '{{ stripPort $labels.instance }}: {{ $labels.role }}, left-out series alert cleared'
      runbook_url: /runbooks/SeriesLeftOut
      summary: '{{ stripPort $labels.instance }}: {{ printf "%.0f" $value }} {{ $labels.role }} series left out, alerts may be missing'

  # ExporterConfigRefused, from rules/source/essential/watching.yaml
  - alert: ExporterConfigRefused
    expr: gjallarhorn_config_refused == 1
    for: 2m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $hosts := query (printf `gjallarhorn_config_mistake_info and on (job, file, mistake) gjallarhorn_config_mistake_info{job=%q,instance=%q}` $labels.job $labels.instance) | sortByLabel "instance" -}}
        See the reason: `sudo gjallarhorn-exporter check`.
        {{- with $hosts }}{{ if eq (first .).Labels.mistake "no backup left" }} Restore the backup targets. To drop them all on purpose, write `targets: {}` in their place.{{ end }}{{ end }}
      description: |-
        {{ $hosts := query (printf `gjallarhorn_config_mistake_info and on (job, file, mistake) gjallarhorn_config_mistake_info{job=%q,instance=%q}` $labels.job $labels.instance) | sortByLabel "instance" -}}
        Your change has no effect
        {{- range $at, $one := $hosts }}{{ if $at }},{{ else }} in {{ .Labels.file }} on{{ end }} {{ stripPort .Labels.instance }}{{ end }}. With the chart, correct its value {{ if match "exporter-(quorum|backup)$" $labels.job }}{{ reReplaceAll "^.*-" "" $labels.job }}{{ else }}exporter{{ end }}.config.
      nodes: |-
        {{ $hosts := query (printf `gjallarhorn_config_mistake_info and on (job, file, mistake) gjallarhorn_config_mistake_info{job=%q,instance=%q}` $labels.job $labels.instance) | sortByLabel "instance" -}}
        {{ if gt (len $hosts) 1 }}{{ range $at, $one := $hosts }}{{ if $at }} {{ end }}{{ stripPort .Labels.instance }}{{ end }}{{ end }}
      over: '{{ stripPort $labels.instance }}: exporter configuration alert cleared'
      runbook_url: /runbooks/ExporterConfigRefused
      summary: |-
        {{ $hosts := query (printf `gjallarhorn_config_mistake_info and on (job, file, mistake) gjallarhorn_config_mistake_info{job=%q,instance=%q}` $labels.job $labels.instance) | sortByLabel "instance" -}}
        {{ if gt (len $hosts) 1 }}home: {{ len $hosts }} exporters{{ else }}{{ stripPort $labels.instance }}: exporter{{ end }} cannot use {{ with $hosts }}{{ with (first .).Labels }}{{ reReplaceAll "^.*/" "" .file }} ({{ .mistake }}){{ end }}
        {{- else }}its configuration{{ end }}, the last good one runs

  # RulesFailing, from rules/source/essential/watching.yaml
  - alert: RulesFailing
    expr: |-
      sum by (job, instance, rule_group) (
        (increase(prometheus_rule_evaluation_failures_total[3m]) or idelta(prometheus_rule_evaluation_failures_total[5m]))
        and prometheus_rule_evaluation_failures_total{rule_group=~".*gjallarhorn-.*"}
      ) > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if $labels.instance }}Find the error on the rules page of Prometheus, or with `sudo journalctl -u prometheus`.
        {{- else }}Restore their file or PrometheusRule. The runbook has the steps.{{ end }}
      description: |-
        {{ if $labels.instance }}Prometheus cannot evaluate some of Gjallarhorn's rules, most often because two jobs scrape the same host.
        {{- else }}Their file or PrometheusRule is gone or was refused, so their alerts cannot fire.{{ end }}
      over: '{{ stripPort (or $labels.instance "prometheus") }}: {{ reReplaceAll "^.*;" "" $labels.rule_group }}, failing rules alert cleared'
      runbook_url: /runbooks/RulesFailing
      summary: |-
        {{ with $labels.instance }}{{ stripPort . }}: rules in {{ reReplaceAll "^.*;" "" $labels.rule_group }} fail, alerts may be missing. Read the log of Prometheus
        {{- else }}prometheus: rules in {{ $labels.rule_group }} have stopped. Load them again{{ end }}

  # Watchdog, from rules/source/essential/watching.yaml
  - alert: Watchdog
    expr: vector(1)
    labels:
      severity: info
    annotations:
      action: Nothing to do. If it stops, check Prometheus and Alertmanager.
      description: A test alert that always fires. If it no longer arrives, real alerts do not arrive either.
      over: 'prometheus: heartbeat lost, always-on alert cleared'
      runbook_url: /runbooks/Watchdog
      summary: 'prometheus: alerts get from the rules to the router (heartbeat, always on)'
- name: gjallarhorn-plain-router
  rules:

  # RouterDown, from rules/source/essential/watching.yaml
  - alert: RouterDown
    expr: |-
      up{job=~".*gjallarhorn-router.*"} == 0
      or on (job, instance) (
        1 - gjallarhorn_router_delivery_up == 1
        unless on (job, instance) (gjallarhorn_router_partner_up == 1 and on () gjallarhorn_router_delivery_up == 1)
        unless on () ALERTS{alertname=~"GatewayDown|InternetDown|DnsDown",alertstate="firing"}
      )
    for: 5m
    labels:
      severity: critical
    annotations:
      action: 'On {{ stripPort $labels.instance }}: `systemctl status gjallarhorn-router`, then `sudo journalctl -u gjallarhorn-router -n 50`.'
      description: While the router is down or no target takes its messages, nobody is notified. If the router itself has sent this, correct its scrape job.
      over: '{{ stripPort $labels.instance }}: router down alert cleared'
      runbook_url: /runbooks/RouterDown
      summary: '{{ stripPort $labels.instance }}: {{ if eq $value 1.0 }}no target takes the alert router''s messages, alerts are missing. Read its log{{ else }}Prometheus cannot reach the alert router, alerts may be missing. Check that it runs{{ end }}'

  # RouterDown, from rules/source/essential/watching.yaml
  - alert: RouterDown
    expr: absent(up{job=~".*gjallarhorn-router.*"})
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-router`.
      description: Alerts may still be delivered, but Prometheus does not monitor the router that delivers them.
      over: 'prometheus: missing router job alert cleared'
      runbook_url: /runbooks/RouterDown
      summary: 'prometheus: no gjallarhorn-router is scraped, nobody sees it fail. Check prometheus.yml'

  # RouterOldestUndelivered, from rules/source/essential/watching.yaml
  - alert: RouterOldestUndelivered
    expr: max by (job, instance, target) (gjallarhorn_router_oldest_undelivered_seconds) > 120
    for: 1m
    labels:
      severity: warning
    annotations:
      action: 'See the reason: `sudo gjallarhorn-router explain`, or `sudo journalctl -u gjallarhorn-router -n 50`.'
      description: The router cannot deliver to {{ $labels.target }} at the moment. It keeps retrying and marks the message as late.
      over: '{{ stripPort $labels.instance }}: {{ $labels.target }}, late messages alert cleared'
      runbook_url: /runbooks/RouterOldestUndelivered
      summary: '{{ stripPort $labels.instance }}: a message to {{ $labels.target }} has been waiting for {{ humanizeDuration $value }}. Run sudo gjallarhorn-router explain'

  # RouterTargetDown, from rules/source/essential/watching.yaml
  - alert: RouterTargetDown
    expr: min by (job, instance, target) (gjallarhorn_router_target_up) == 0
    for: 1m
    labels:
      severity: warning
    annotations:
      action: 'See the reason: `sudo journalctl -u gjallarhorn-router -n 50`. Fix the address or password, then test it: `sudo gjallarhorn-router send-test`.'
      description: '{{ $labels.target }} rejects messages: the webhook was deleted, the password is wrong, or the account is blocked. Its alerts wait until this is fixed.'
      over: '{{ stripPort $labels.instance }}: {{ $labels.target }}, rejected messages alert cleared'
      runbook_url: /runbooks/RouterTargetDown
      summary: '{{ stripPort $labels.instance }}: {{ $labels.target }} rejects all messages. Check its webhook address or password'

  # RouterHeartbeatFailing, from rules/source/essential/watching.yaml
  - alert: RouterHeartbeatFailing
    expr: gjallarhorn_router_heartbeat_up == 0 unless on () ALERTS{alertname=~"GatewayDown|InternetDown|DnsDown",alertstate="firing"}
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'See the reason: `sudo gjallarhorn-router check`.'
      description: The service outside your house may not tell you when the router or the power fails.
      over: '{{ stripPort $labels.instance }}: heartbeat alert cleared'
      runbook_url: /runbooks/RouterHeartbeatFailing
      summary: '{{ stripPort $labels.instance }}: the alert router''s heartbeat does not arrive. Check its URL'

  # RouterJournalDown, from rules/source/essential/watching.yaml
  - alert: RouterJournalDown
    expr: min by (job, instance) (gjallarhorn_router_journal_up) == 0
    for: 1m
    labels:
      severity: warning
    annotations:
      action: 'Check whether the disk is full or read-only: `df -h /var/lib/gjallarhorn-router`, `sudo dmesg -T | tail -50`.'
      description: Alerts are still delivered from memory, and Alertmanager is asked to send them again. Do not restart the router until the disk works.
      over: '{{ stripPort $labels.instance }}: router journal alert cleared'
      runbook_url: /runbooks/RouterJournalDown
      summary: '{{ stripPort $labels.instance }}: alert router cannot write to disk, a restart would lose alerts. Check df -h and dmesg'

  # RouterDeadLetters, from rules/source/essential/watching.yaml
  - alert: RouterDeadLetters
    expr: |-
      max by (job, instance) (
        gjallarhorn_router_dead_letters_total > min_over_time(gjallarhorn_router_dead_letters_total[1h])
      )
    labels:
      severity: warning
    annotations:
      action: 'Read the messages and the reason: `sudo gjallarhorn-router explain`.'
      description: The target rejected the message for good, or could not be reached for a whole day. Other targets may have got it.
      over: '{{ stripPort $labels.instance }}: undelivered messages alert cleared'
      runbook_url: /runbooks/RouterDeadLetters
      summary: '{{ stripPort $labels.instance }}: {{ $value }} {{ if eq $value 1.0 }}message{{ else }}messages{{ end }} could not be delivered, the router gave up. Run sudo gjallarhorn-router explain'
