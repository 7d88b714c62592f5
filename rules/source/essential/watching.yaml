# The monitoring itself: exporters, the sources they read, the rules, and the alert router.
#
# How these rules are made:
# - One alert per source, not per pool: when reading a source hangs, it hangs for every pool, and that is one cause.
#   `gjallarhorn-exporter explain` lists the pools.
# - A role that was never seen on a host is not missed (`gjallarhorn_role_expected` is 0 there).
# - Alerts that start with Router cannot rely on the router: deploy/alertmanager/alertmanager.yml also sends them by
#   Alertmanager's own mail. That mail does not depend on the severity, so only a dead router is critical.
# - Jobs are found by `gjallarhorn-exporter` and `gjallarhorn-router` in their name (docs/rules.md).
# - Two rules with one name are one alert with two severities. The second leaves out what the first one covers. `&exporter_down`
#   and `*exporter_down` give both the same texts.
groups:
  - name: gjallarhorn-watching
    terms:
      is_critical: gjallarhorn:check{alertname="ExporterDown",severity="critical",alert_state=""}
      exporters: up{job=~".*gjallarhorn-exporter.*"}
      # The chart's pods for the quorum and for backups, on a host whose own exporter is down too. One host is one alert.
      second_exporters: (up{job=~".*gjallarhorn-exporter-(quorum|backup)"} and on (instance) up{job=~".*gjallarhorn-exporter"} == 0)
      # For each host that is down, a time that differs between two hosts as the starts of their faults do.
      down_for: gjallarhorn:alert:lasted
      # The chart's pod for backups is named by its cluster.
      of_hosts: alertname="ExporterDown",job!="gjallarhorn-exporter-backup"
      # In a text: sets $hosts to the hosts that went away within two minutes of this one, with this one.
      together: >-
        {{ $hosts := query (printf `group by (host) (label_replace(abs(${down_for}{${of_hosts},instance!=""} - scalar(max(${down_for}{${of_hosts},instance=%q}))) <= 120, "host", "$1", "instance", "(.+?)(:[0-9]+)?"))` (or $labels.instance "-")) | sortByLabel "host" -}}
      # In a text: each scrape fails at once, as with a closed port or the status 403. A host without power takes seconds.
      if_turned_away: >-
        {{ if query (printf `max_over_time(scrape_duration_seconds{job=%q,instance=%q}[10m]) < 1` $labels.job $labels.instance) -}}
      # In a text: sets $hosts to all with the same mistake in the same file. An exporter before 0.6 names neither.
      same_mistake: >-
        {{ $hosts := query (printf `gjallarhorn_config_mistake_info and on (job, file, mistake) gjallarhorn_config_mistake_info{job=%q,instance=%q}` $labels.job $labels.instance) | sortByLabel "instance" -}}
      # These sources of a Pi need the same device as gencmd, so one alert is enough.
      behind_gencmd: |-
        (gjallarhorn_source_state{role="pi",source=~"firmware|pmic|tag",state="denied"} == 1
        and on (job, instance) gjallarhorn_source_state{source="gencmd",state="denied"} == 1)
      # In a text: the alert is about a Pi whose firmware may not be read.
      if_vcio: >-
        {{ if and (eq $labels.source "gencmd") (query (printf `gjallarhorn_source_state{instance=%q,source="gencmd",state="denied"} == 1` $labels.instance)) -}}
      had_zfs: last_over_time(gjallarhorn_role_expected{role="zfs"}[1d]) == 1
      # The target answers, and no exporter of its host knows of this role.
      answers_without_role: |-
        and on (job, instance) gjallarhorn_build_info
        unless on (instance, role) gjallarhorn_role_expected == 1
      # Of the hostnames behind a target, the one that it has had for the longest time within a day.
      usual_name: topk by (job, instance) (1, count_over_time(host_name_info[1d]))
      # The hosts that had another name with the same machine-id. Copied SD cards share one, so the new name must be nobody else's.
      renamed: |-
        host_name_info
        and on (job, instance) (
          node_conformity_info and on (job, instance, machine_id_hash) count by (job, instance, machine_id_hash) (
            group by (job, instance, machine_id_hash, hostname) (last_over_time(node_conformity_info{machine_id_hash!=""}[1d]))
          ) > 1
        )
        unless on (nodename) ${usual_name}
      role_forgotten: |-
        on (job, instance) gjallarhorn_role_expected
        unless on (job, instance, role) gjallarhorn_role_expected == 1
      # A host has some 30 sources, and only those with an open alert need a proof of their health. All rules share these two selections.
      of_open: and on (job, instance, role, source) (gjallarhorn:current{source!=""} or gjallarhorn:held{source!=""})
      source_waits: gjallarhorn_source_blocked_seconds ${of_open}
      source_results: gjallarhorn_source_up ${of_open}
      # The exporter answers, and does not read this source any more or finds that the host does not have it.
      source_gone: |-
        on (job, instance) gjallarhorn_build_info
        unless on (job, instance, role, source) (
          ${source_waits}
          unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
        )
      # After a restart of the exporter, an attempt that will hang has not been stuck yet, and has no result.
      source_answers: |-
        ${source_waits}
        and on (job, instance, role, source, item) ${source_results}
      failing_rules: |-
        sum by (job, instance, rule_group) (
          (increase(prometheus_rule_evaluation_failures_total[3m]) or idelta(prometheus_rule_evaluation_failures_total[5m]))
          and prometheus_rule_evaluation_failures_total{rule_group=~".*gjallarhorn-.*"}
        ) > 0
      # When each group was last evaluated. Those that a setting can unload are left out.
      groups_evaluated: |-
        max by (rule_group) (label_replace(
          last_over_time(gjallarhorn:alert:evaluated{alert_group!~".*-optional.*|.*-house-(hosts|kubernetes|watchers)"}[30m]),
          "rule_group", "$1", "alert_group", "(.*)"
        ))
      # In place of the clock, so that a group has two minutes after a start of Prometheus.
      earlier_evaluation: scalar(max(last_over_time(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching-urgent"}[30m] offset 2m)))
      id: >-
        {{ with .Labels }}{{ .alertname }}/{{ .severity }}/{{ printf (or (and (match "[[:cntrl:]]" .alert_id) "%q") "%s") .alert_id }}{{ end }}
    recorded: [usual_name, source_waits, source_results]
    plain_terms:
      down_for: ALERTS_FOR_STATE
      # A setting may give the critical rule another severity.
      is_critical: (ALERTS{alertname="ExporterDown",severity="critical",default_severity=""} or ALERTS{alertname="ExporterDown",default_severity="critical"})
    rules:
      - alert: ExporterDown
        # Critical where the host had ZFS within the last day, or was the last one that reported its cluster. It keeps its severity after
        # that day: an alert whose labels change is a new alert. Ten minutes: a server with many disks needs most of them to reboot.
        roles: [zfs, quorum]
        for: 10m
        expr: |-
          ${exporters} == 0
          and on (job, instance)
          (
            ${had_zfs}
            or on (instance)
            (last_over_time(quorum_voters[1d]) unless on (cluster) quorum_voters)
          )
        condition: ${exporters} == 0
        while: ${exporters} == 0
        identity: [job, instance]
        healthy: ${exporters}
        answers: ${exporters}
        removed: on () up
        tile: no answer
        placeholders: {HOST: host}
        router:
          kinds: [host_down, about_node]
          waits_for_cause:
            # Its hosts went away up to two minutes apart, and a later one may be critical.
            - {for: 3m, if_several_nodes: true}
            # The chart names that pod by its cluster, so it is not known on which node it ran.
            - {for: 5m, if: [job="gjallarhorn-exporter-backup"]}
          explains_no_data: 1
          explains:
            - {alerts: [GhostMember], same: [instance], lingers: true}
            - {alerts: [RoleMissing, Source*], same: [instance]}
            # Two exporters of one host.
            - {alerts: [ExporterDown], with: [severity="warning"], if: [severity="critical"], same: [instance]}
            # A host that is down.
            - {alerts: [KubeNodeDown, NodeNotReady, ScrapeFailing], same: [instance]}
          explained_by:
            # Without data, every alert about something that is absent fires.
            - {alerts: [PrometheusNotStoring], with: [severity="critical"], same: [instance]}
            # Hosts that go away together are one message: each of their alerts names them all. A cluster on them sends nothing meanwhile.
            - {alerts: [ExporterDown], same_node: true, same_start: true}
            - {alerts: [QuorumNoTolerance, VoterDown], same_node: true}
            # The chart's pod for backups is named by its cluster.
            - alerts: [QuorumNoTolerance, VoterDown, GhostMember, ApiServerDown, NodeNotReady, KubeNodeDown, KubeNodeNotReady,
                KubeNodeUnreachable]
              if: [job="gjallarhorn-exporter-backup"]
              cause_is_a_node: true
              same_start: true
        labels:
          severity: critical
        annotations: &exporter_down
          summary: >-
            ${together}
            {{ if gt (len $hosts) 1 -}}
            home: {{ len $hosts }} hosts are not responding (
            {{- range $at, $one := $hosts }}{{ if lt $at 5 }}{{ if $at }}, {{ end }}{{ reReplaceAll `^([^.0-9][^.]*)[.].*` "$1" .Labels.host }}{{ else if eq $at 5 }}, …{{ end }}{{ end -}}
            ). Check ${if_turned_away} network and allow-from{{ else }}power and network{{ end }}
            {{- else if $labels.instance -}}
            {{ stripPort $labels.instance }}: exporter is not responding, this host is not monitored.
            Check ${if_turned_away} its service and allow-from{{ else }}power and network{{ end }}
            {{- else -}}
            prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check prometheus.yml
            {{- end }}
          over: >-
            {{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down alert cleared{{ else -}}
            prometheus: missing exporter job alert cleared{{ end }}
          action: >-
            {{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort $labels.instance | ${quote} }}`. If it is, run there:
            `systemctl status gjallarhorn-exporter`.{{ else }}Open the targets page of Prometheus. The name of the job must
            contain `gjallarhorn-exporter`.{{ end }}
          description: >-
            ${together}
            {{ if gt (len $hosts) 1 }}{{ range $at, $one := $hosts }}{{ if $at }}, {{ end }}{{ .Labels.host }}{{ end }} went away together, and are not
            monitored. Look at what they share: the power, or the switch.
            {{- else if $labels.instance }}Prometheus has had no answer for ${for}. The host is down or cut off, or its exporter has
            stopped.{{ else }}No alert about pools, boards or the cluster can fire.{{ end }}
          runbook_url: /runbooks/ExporterDown
          nodes: >-
            ${together}
            {{ if gt (len $hosts) 1 }}{{ range $at, $one := $hosts }}{{ if $at }} {{ end }}{{ .Labels.host }}{{ end }}{{ end }}

      - alert: ExporterDown
        # A voter that is down has VoterDown, or an alert that explains that. The last part: no exporter is scraped at all, which no
        # `up == 0` can show. Somebody changed prometheus.yml.
        for: 10m
        expr: |-
          ${exporters} == 0
          unless ${second_exporters}
          unless on (job, instance)
          ${is_critical}
          unless on (instance)
          (
            label_replace(
              max by (node) (quorum_peer_up) == 0 and on (node) quorum_member_info{role="voter"} == 1,
              "instance", "$1", "node", "(.+)"
            )
            # Each return starts the wait of the cluster's alerts anew.
            unless on (instance) resets(${exporters}[1h]) >= 3
          )
          or
          absent(${exporters})
        condition: ${exporters} == 0 or absent(${exporters})
        while: |-
          ${exporters} == 0
          unless on (job, instance) ALERTS{alertname="ExporterDown",severity="critical"}
        identity: [job, instance]
        healthy: ${exporters} or group(${exporters})
        answers: ${exporters}
        # Also the chart's pod for backups.
        removed: on () up
        labels:
          severity: warning
        annotations: *exporter_down

      - alert: RoleMissing
        # After a boot the module may load late. ZfsPoolMissing and SourceStale, which this explains, wait a minute longer. The value
        # is 0 if only Prometheus remembers the pools: another machine has the address, or the exporter has lost its state.
        roles: [zfs]
        for: 4m
        expr: |-
          gjallarhorn_role_expected{role="zfs"} == 1
          and on (job, instance, role)
          gjallarhorn_role_active == 0
          or on (job, instance, role) (
            label_replace(0 * max without (pool) (
              last_over_time(zfs_pool_imported[1d]) == 1
              unless on (job, instance, pool) last_over_time(zfs_pool_removed_timestamp_seconds[1d])
            ), "role", "zfs", "", "")
            ${answers_without_role}
          )
        condition: gjallarhorn_role_expected{role="zfs"} == 1 and on (job, instance, role) gjallarhorn_role_active == 0
        identity: [job, instance, role]
        healthy: gjallarhorn_role_active == 1
        removed: ${role_forgotten}
        tile: answers without its role {role}
        placeholders: {HOST: host, NODE: host_name}
        router:
          explains_no_data: 4
          explains:
            # Without the kernel module there is no pool; without an exporter there is no data.
            - {alerts: [ZfsPoolMissing], if: [role="zfs"], same: [instance]}
            - {alerts: [Source*], same: [instance, role]}
            # Another machine has the host's address, or the host was renamed.
            - {alerts: [RoleMissing], with: [role="smart"], if: [role="zfs"], same: [instance]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}:
            {{ if $value }}ZFS is not loaded any more, all its pools are unavailable. Run sudo modprobe zfs
            {{- else }}answers without ZFS, its pools are not monitored. Is another machine at its address?{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: missing ZFS alert cleared
          action: >-
            {{ if $value }}Run `sudo modprobe zfs`. The runbook has the steps if that fails, and for the reboot that imports the pools.
            {{- else }}See which machine answers: `ssh {{ stripPort $labels.instance | ${quote} }} hostname`. If it is the right one, run
            `sudo modprobe zfs` there.{{ end }}
          description: >-
            This host had ZFS before, and now its kernel module is not loaded. No pool on it can be used or monitored.
          runbook_url: /runbooks/RoleMissing

      - alert: RoleMissing
        # MicroK8s does not disappear by itself, and the other nodes still watch its cluster. The value is 0 if only Prometheus remembers
        # the role. That lasts for a day.
        roles: [smart, pi, node, host, quorum, backup, house]
        for: 4m
        expr: |-
          gjallarhorn_role_expected{role!="zfs"} == 1
          and on (job, instance, role)
          gjallarhorn_role_active == 0
          or on (job, instance, role) (
            0 * (max_over_time(gjallarhorn_role_active{role!="zfs"}[30m]) == 1)
            ${answers_without_role}
            # The exporter has missed it first, so a person has told it to forget the role.
            unless sum_over_time(gjallarhorn_role_expected[30m]) > sum_over_time(gjallarhorn_role_active[30m])
            # Without a target, the backup role only looks at the datasets, and goes with the last pool.
            unless (
              max_over_time(gjallarhorn_role_active{role="backup"}[30m])
              unless on (job, instance) max_over_time(backup_target_info[30m])
            )
          )
        condition: gjallarhorn_role_expected{role!="zfs"} == 1 and on (job, instance, role) gjallarhorn_role_active == 0
        while: |-
          ${last} == 0 and ${lasted} < 86400
          ${answers_without_role}
        identity: [job, instance, role]
        healthy: gjallarhorn_role_active == 1
        removed: ${role_forgotten}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: nothing found for the {{ $labels.role }} role any more.
            Run gjallarhorn-exporter discover
          over: >-
            {{ stripPort $labels.instance }}: missing {{ $labels.role }} role alert cleared
          action: >-
            See what the exporter looks for: `gjallarhorn-exporter discover`.
          description: >-
            The exporter monitored this on the host before and no longer finds it. It was removed, or a container does not see
            the host's files.
          runbook_url: /runbooks/RoleMissing

      - alert: HostnameChanged
        # Longer than NodeHostnameMismatch, which has the better advice for a node of Kubernetes. Docker names each container anew.
        for: 20m
        expr: |-
          host_name_info{nodename!~"[0-9a-f]{12}"}
          unless on (job, instance, nodename) ${usual_name}
          # It has the name by which Prometheus asks for it.
          unless on (job, instance, nodename) label_replace(group by (job, instance) (host_name_info), "nodename", "$1", "instance", "([^.:]+).*")
          unless on (job, instance) (${renamed})
        condition: host_name_info unless topk by (job, instance) (1, count_over_time(host_name_info[1d]))
        identity: [job, instance, nodename]
        # The old name is back.
        healthy: on (job, instance) host_name_info unless on (job, instance, nodename) host_name_info
        # The new name has become the usual one.
        removed: on (job, instance) host_name_info
        tile: another machine has its address
        router:
          explained_by:
            - {alerts: [RoleMissing, NodeHostnameMismatch], same: [instance], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: a machine called {{ $labels.nodename }} answers at its address now. Check that address
          over: >-
            {{ stripPort $labels.instance }}: changed hostname alert cleared
          action: >-
            Unless you have renamed the host, give it its address back, and reserve that in your DHCP server.
          description: >-
            If this is another machine, the right one is not monitored.
          runbook_url: /runbooks/HostnameChanged

      - alert: SourceBlocked
        # A kernel call that does not return. Pools that stall do this too; ZfsPoolStalled then inhibits this.
        urgent: true
        numbers: {seconds: 60}
        settings: {threshold: seconds, limits: {seconds: 10 to 3600 seconds without an answer}}
        roles: [zfs]
        for: 1m
        expr: max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role="zfs"}) > ${seconds}
        while: ${source_waits} > 0
        identity: [job, instance, role, source]
        healthy: ${source_answers}
        removed: ${source_gone}
        tile: "{role} does not respond"
        placeholders: {NODE: host_name}
        router:
          explains_no_data: 6
          explained_by:
            # A suspended or stalled pool holds a kernel lock that blocks the report of every pool on that host.
            - {alerts: [ZfsPoolSuspended, ZfsPoolStalled], if: [role="zfs"], same: [instance]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: ZFS has not responded for {{ humanizeDuration $value }}, a disk may be dead.
            Check dmesg -T
          over: >-
            {{ stripPort $labels.instance }}: ZFS hang alert cleared
          action: >-
            Run `sudo dmesg -T | tail -50` and look for a disk that is named again and again. Do not run `zpool` or `zfs` yet, they
            would hang too.
          description: >-
            A call from the exporter to ZFS does not return ({{ $labels.source }}). Most often a disk or controller neither
            answers nor reports an error.
          runbook_url: /runbooks/SourceBlocked

      - alert: SourceBlocked
        numbers: {seconds: 60}
        roles: [smart, pi, node, host, quorum, backup, house]
        for: 1m
        expr: max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role!="zfs"}) > ${seconds}
        while: ${source_waits} > 0
        identity: [job, instance, role, source]
        healthy: ${source_answers}
        removed: ${source_gone}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: reading {{ $labels.role }} {{ $labels.source }} has hung for
            {{ humanizeDuration $value }}, its alerts may not fire. Check dmesg -T
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, hanging read alert cleared
          action: >-
            Run `sudo dmesg -T | tail -50` and look for errors of the disk or the firmware.
          description: >-
            A call from the exporter to the kernel does not return. Its metrics are dropped after a few minutes, and alerts that
            need them cannot fire.
          runbook_url: /runbooks/SourceBlocked

      - alert: SourceStale
        # Three missed reads and five minutes, or no success at all since the exporter started (then the value is 0). ZFS needs
        # every source. A board or node lacks some by its model, and what it never had is not missed. Nor is the Pi's device
        # for root, /dev/vcio, where /dev/vcio_gencmd can be read. Backups have BackupUnreadable, which names the target,
        # SmartReadingOld names the disk, and UpsSilent the UPS.
        numbers: {seconds: 300, missed_reads: 3}
        settings:
          threshold: seconds
          limits: {seconds: 60 to 86400 seconds after the missed reads, missed_reads: 1 to 100 missed reads}
        roles: [zfs, smart, pi, node, host, quorum, house]
        for: 5m
        expr: |-
          max by (job, instance, role, source) (
            (
              time() - gjallarhorn_source_last_success_timestamp_seconds
              > ${seconds} + ${missed_reads} * (gjallarhorn_source_interval_seconds or 0 * gjallarhorn_source_last_success_timestamp_seconds)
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
            or ${behind_gencmd}
          )
        condition: time() - gjallarhorn_source_last_success_timestamp_seconds > ${seconds} or gjallarhorn_source_up == 0
        identity: [job, instance, role, source]
        healthy: |-
          (
            ${source_results} == 1
            or time() - gjallarhorn_source_last_success_timestamp_seconds <= ${seconds}
          )
          and on (job, instance, role) gjallarhorn_role_expected == 1
          # After a restart of the exporter, every item has to be tried first.
          unless on (job, instance, role, source) (${source_waits} unless ${source_results})
        removed: ${source_gone}
        tile: no {role} data
        placeholders: {ROLE: role}
        router:
          waits_for_cause: [{for: 10m, if: [role="quorum"]}]
          explains_no_data: 7
          explained_by:
            - {alerts: [ZfsPoolSuspended, ZfsPoolStalled], if: [role="zfs"], same: [instance]}
            # What keeps the status of the pools from being read does the same to their datasets.
            - alerts: [SourceBlocked, SourceStale]
              with: [role="zfs", source="pool_stats"]
              if: [role="zfs", source="datasets"]
              same: [instance]
            - {alerts: [UpsSilent], if: [role="house", source="ups"], same: [instance]}
            - {alerts: [SourceBlocked, SourceLost], same: [instance, role, source]}
            # The essential and the optional alert about one source.
            - {alerts: [PiSamplerStale], same: [instance, role, source], router_only: true}
            - {alerts: [QuorumNoTolerance, VoterDown, GhostMember], if: [role="quorum"], same_node: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: ${if_vcio}
            the exporter may not ask the firmware, throttling is not monitored. Add a udev rule
            {{- else }}no {{ if ne $labels.role "quorum" }}{{ $labels.role }} {{ end }}{{ $labels.source }} data
            {{ if gt $value 0.0 }}for {{ humanizeDuration $value }}{{ else }}since the exporter started{{ end }}
            {{- with query (printf `count by (state) (gjallarhorn_source_state{instance=%q,role=%q,source=%q,state!="ok"} == 1)` $labels.instance $labels.role $labels.source) }} ({{ with . | sortByLabel "state" | first }}{{ .Labels.state }}{{ end }}){{ end -}}
            . Run gjallarhorn-exporter explain {{ $labels.role }}{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, missing data alert cleared
          action: >-
            ${if_vcio}
            With the package, run `sudo gjallarhorn-exporter setup`. Otherwise this prints the rule: `gjallarhorn-exporter explain pi`.
            {{- else }}See the reason: `gjallarhorn-exporter explain {{ $labels.role }}`.{{ end }}
          description: >-
            The exporter cannot read {{ $labels.source }}. Old metrics are dropped, and alerts that need them cannot fire.
          runbook_url: /runbooks/SourceStale

      - alert: SourceLost
        for: 1m
        expr: max by (job, instance, role, source) (gjallarhorn_source_state{state="lost"}) == 1
        identity: [job, instance, role, source]
        healthy: gjallarhorn_source_state
        removed: ${source_gone}
        tile: helper for {role} has died
        placeholders: {NODE: host_name}
        router:
          explains_no_data: 5
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: helper process for {{ $labels.role }} {{ $labels.source }} died. Check dmesg -T,
            then restart the exporter
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source }}, dead helper alert cleared
          action: >-
            Check for a kernel crash: `sudo dmesg -T | grep -iE 'oops|BUG|killed'`. If there is none, restart the exporter as the
            runbook says.
          description: >-
            The child process that makes the kernel calls is gone. The exporter does not start a new one: after a kernel
            crash it would hang.
          runbook_url: /runbooks/SourceLost

      - alert: SeriesLeftOut
        # More series than the role's limit, or some that the exporter refuses.
        for: 15m
        expr: gjallarhorn_series_dropped > 0
        identity: [job, instance, role]
        healthy: gjallarhorn_series_dropped
        removed: on (job, instance) gjallarhorn_build_info
        tile: too much {role} data to watch
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ printf "%.0f" $value }} {{ $labels.role }} series left out, alerts may be missing
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.role }}, left-out series alert cleared
          action: >-
            See which: ask Prometheus for `gjallarhorn_series_left_out`. Then let the role watch less, or report it as a bug if that finds
            nothing.
          description: >-
            {{ range query (printf `topk(1, gjallarhorn_series_left_out{instance=%q,role=%q})` $labels.instance $labels.role) }}The role has
            more series than its limit, above all of {{ .Labels.family }}. {{ end -}}
            Alerts and dashboards cannot show what is not on the exporter's page.
          runbook_url: /runbooks/SeriesLeftOut

      - alert: ExporterConfigRefused
        # The wait leaves time to correct a typing error.
        for: 2m
        expr: gjallarhorn_config_refused == 1
        identity: [job, instance]
        healthy: gjallarhorn_config_refused
        # A downgrade.
        removed: on (job, instance) gjallarhorn_build_info
        tile: exporter's configuration is wrong
        router:
          explains:
            # Hosts with the same mistake in their file are one message: one commit gives it to all.
            - {alerts: [ExporterConfigRefused], same: [job], same_node: true, same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${same_mistake}
            {{ if gt (len $hosts) 1 }}home: {{ len $hosts }} exporters{{ else }}{{ stripPort $labels.instance }}: exporter{{ end }}
            cannot use {{ with $hosts }}{{ with (first .).Labels }}{{ reReplaceAll "^.*/" "" .file }} ({{ .mistake }}){{ end }}
            {{- else }}its configuration{{ end }}, the last good one runs
          over: >-
            {{ stripPort $labels.instance }}: exporter configuration alert cleared
          action: >-
            ${same_mistake}
            See the reason: `sudo gjallarhorn-exporter check`.
            {{- with $hosts }}{{ if eq (first .).Labels.mistake "no backup left" }}
            Restore the backup targets. To drop them all on purpose, write `targets: {}` in their place.{{ end }}{{ end }}
          description: >-
            ${same_mistake}
            Your change has no effect
            {{- range $at, $one := $hosts }}{{ if $at }},{{ else }} in {{ .Labels.file }} on{{ end }} {{ stripPort .Labels.instance }}{{ end }}.
            With the chart, correct its value
            {{ if match "exporter-(quorum|backup)$" $labels.job }}{{ reReplaceAll "^.*-" "" $labels.job }}{{ else }}exporter{{ end }}.config.
          runbook_url: /runbooks/ExporterConfigRefused
          nodes: >-
            ${same_mistake}
            {{ if gt (len $hosts) 1 }}{{ range $at, $one := $hosts }}{{ if $at }} {{ end }}{{ stripPort .Labels.instance }}{{ end }}{{ end }}

      - alert: RulesFailing
        # Needs Prometheus to scrape itself. A rule that cannot be evaluated never fires. The window is shorter than the wait, so that a
        # failure that is over does not ring later. With rare scrapes it may have only one sample, and then the last two count.
        # The second part finds a group that is no longer evaluated, without `instance`. The Watchdog proves the group of this rule.
        urgent: true
        for: 5m
        expr: |-
          ${failing_rules}
          or ${groups_evaluated} < ${earlier_evaluation} - 90
        plain: ${failing_rules}
        condition: increase(prometheus_rule_evaluation_failures_total[3m]) > 0
        identity: [job, instance, rule_group]
        healthy: |-
          prometheus_rule_evaluation_failures_total
          and on (job, instance, rule_group) prometheus_rule_evaluation_failures_total offset 2m
          or ${groups_evaluated}
        removed: |-
          on (job, instance) prometheus_rule_evaluation_failures_total
          unless on (job, instance, rule_group) prometheus_rule_evaluation_failures_total
        tile: alert rules fail
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ with $labels.instance }}{{ stripPort . }}: rules in {{ reReplaceAll "^.*;" "" $labels.rule_group }} fail, alerts may be
            missing. Read the log of Prometheus
            {{- else }}prometheus: rules in {{ $labels.rule_group }} have stopped. Load them again{{ end }}
          over: >-
            {{ stripPort (or $labels.instance "prometheus") }}: {{ reReplaceAll "^.*;" "" $labels.rule_group }}, failing rules alert cleared
          action: >-
            {{ if $labels.instance }}Find the error on the rules page of Prometheus, or with `sudo journalctl -u prometheus`.
            {{- else }}Restore their file or PrometheusRule. The runbook has the steps.{{ end }}
          description: >-
            {{ if $labels.instance }}Prometheus cannot evaluate some of Gjallarhorn's rules, most often because two jobs scrape the same host.
            {{- else }}Their file or PrometheusRule is gone or was refused, so their alerts cannot fire.{{ end }}
          runbook_url: /runbooks/RulesFailing

      - alert: Watchdog
        # Always fires. The router uses it as a heartbeat and raises an alert when it stops. Alertmanager sends nothing when only an
        # annotation changes, and nothing about a silenced alert, so `evidence` lists the alerts that have no data, and those that have
        # ended. There may be hundreds of info alerts: 1e10 is added to a time, and taken away again, to sort them last.
        urgent: true
        settings: {fixed: the router learns from it that alerts arrive}
        expr: vector(1)
        identity: []
        healthy: vector(1)
        # Its constant fault takes the way of every other through the recording rules, so it stops if no alert can fire: if the fault is
        # not seen any more, or if it is not recalled. If nothing can be stored, it goes on, because PrometheusNotStoring says that.
        fires: |-
          group(
            last_over_time(gjallarhorn:alert:state{alertname="Watchdog",alert_state="fault"}[3m30s])
            unless on () (gjallarhorn:alert:state{alertname="Watchdog"} offset 2m unless on () ${open})
            or last_over_time(gjallarhorn:alert:value{alertname="Watchdog"}[1d]) and on () absent(up)
          )
        labels:
          severity: info
        annotations:
          summary: "prometheus: alerts get from the rules to the router (heartbeat, always on)"
          over: "prometheus: heartbeat lost, always-on alert cleared"
          action: Nothing to do. If it stops, check Prometheus and Alertmanager.
          description: >-
            A test alert that always fires. If it no longer arrives, real alerts do not arrive either.
          runbook_url: /runbooks/Watchdog
          evidence: |-
            {{ $now := query "floor(vector(time()))" | first | value | printf "%.0f" -}}
            running {{ $now }} {{ query `floor(max(ALERTS_FOR_STATE{alertname="Watchdog",severity="info"}) or vector(time()))` | first | value | printf "%.0f" }} Watchdog
            {{- range query `floor(bottomk(100, (gjallarhorn:alert:last_seen{severity!="info"} > 0 or (gjallarhorn:alert:last_seen > 0) + 1e10) and on (alertname, severity, alert_id) gjallarhorn:alert:state{alert_state="no_data"}) % 1e10)` }}
            no_data {{ $now }} {{ printf "%.0f" .Value }} ${id}
            {{- end }}
            {{- range query `floor(topk(100, (last_over_time(gjallarhorn:alert:state{alert_state=~"healthy|removed|off|unproven|expired",severity!="info"}[6h]) + 1e10 or last_over_time(gjallarhorn:alert:state{alert_state=~"healthy|removed|off|unproven|expired",severity="info"}[6h])) unless on (alertname, severity, alert_id) gjallarhorn:alert:last_seen > 0) % 1e10)` }}
            {{ .Labels.alert_state }} {{ printf "%.0f %.0f" .Value .Value }} ${id}
            {{- end }}

  - name: gjallarhorn-router
    terms:
      routers: up{job=~".*gjallarhorn-router.*"}
      # Then Alertmanager reaches nobody either, and would ring when all is over. The alert about the network says why messages are late.
      is_online: unless on () ALERTS{alertname=~"GatewayDown|InternetDown|DnsDown",alertstate="firing"}
      # The router answers, and does not have this target any more.
      target_gone: |-
        on (job, instance) gjallarhorn_router_journal_up
        unless on (job, instance, target) gjallarhorn_router_target_up
    rules:
      - alert: RouterDown
        # Five minutes: its host may reboot.
        for: 5m
        # The value is 0 if it does not answer, and 1 if no target takes its messages. Both need Alertmanager's own receiver, to which
        # the routes of all releases send this name. A partner that delivers tells of the second by itself.
        expr: |-
          ${routers} == 0
          or on (job, instance) (
            1 - gjallarhorn_router_delivery_up == 1
            unless on (job, instance) (gjallarhorn_router_partner_up == 1 and on () gjallarhorn_router_delivery_up == 1)
            ${is_online}
          )
        condition: up{job=~".*gjallarhorn-router.*"} == 0 or gjallarhorn_router_delivery_up == 0
        while: 1 - gjallarhorn_router_delivery_up == 1
        identity: [job, instance]
        healthy: ${routers}
        tile: alert router does not deliver
        router:
          kinds: [about_delivery, about_partner]
          explains:
            - {alerts: [RouterOldestUndelivered, RouterTargetDown, RouterJournalDown, RouterDeadLetters], same: [instance]}
            # A router that is down is one message, also from its partner.
            - alerts: [AlertmanagerNotSending, AlertmanagerClusterFailedToSendAlerts, AlertmanagerFailedToSendAlerts]
              with: [integration="webhook"]
              same_start: true
            - {alerts: [TargetDown], with: [job=~".*gjallarhorn-router.*"], same_start: true}
          explained_by:
            - {alerts: [PrometheusNotStoring], with: [severity="critical"], same: [instance]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ if eq $value 1.0 }}no target takes the alert router's messages, alerts are missing. Read its
            log{{ else }}Prometheus cannot reach the alert router, alerts may be missing. Check that it runs{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: router down alert cleared
          action: >-
            On {{ stripPort $labels.instance }}: `systemctl status gjallarhorn-router`, then
            `sudo journalctl -u gjallarhorn-router -n 50`.
          description: >-
            While the router is down or no target takes its messages, nobody is notified. If the router itself has sent this, correct its
            scrape job.
          runbook_url: /runbooks/RouterDown

      - alert: RouterDown
        for: 5m
        expr: absent(${routers})
        identity: []
        healthy: ${routers}
        labels:
          severity: warning
        annotations:
          summary: "prometheus: no gjallarhorn-router is scraped, nobody sees it fail. Check prometheus.yml"
          over: "prometheus: missing router job alert cleared"
          action: >-
            Open the targets page of Prometheus. The name of the job must contain `gjallarhorn-router`.
          description: >-
            Alerts may still be delivered, but Prometheus does not monitor the router that delivers them.
          runbook_url: /runbooks/RouterDown

      - alert: RouterOldestUndelivered
        numbers: {seconds: 120}
        settings: {threshold: seconds, limits: {seconds: 30 to 86400 seconds undelivered}}
        for: 1m
        expr: max by (job, instance, target) (gjallarhorn_router_oldest_undelivered_seconds) > ${seconds}
        identity: [job, instance, target]
        healthy: gjallarhorn_router_oldest_undelivered_seconds
        removed: ${target_gone}
        tile: messages to {target} are late
        router:
          kinds: [about_target]
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: a message to {{ $labels.target }} has been waiting for {{ humanizeDuration $value }}.
            Run sudo gjallarhorn-router explain
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.target }}, late messages alert cleared
          action: >-
            See the reason: `sudo gjallarhorn-router explain`, or `sudo journalctl -u gjallarhorn-router -n 50`.
          description: >-
            The router cannot deliver to {{ $labels.target }} at the moment. It keeps retrying and marks the message as late.
          runbook_url: /runbooks/RouterOldestUndelivered

      - alert: RouterTargetDown
        # The webhook is gone, the password is wrong, or every message is refused.
        for: 1m
        expr: min by (job, instance, target) (gjallarhorn_router_target_up) == 0
        identity: [job, instance, target]
        healthy: gjallarhorn_router_target_up
        removed: ${target_gone}
        tile: "{target} rejects all messages"
        router:
          kinds: [about_target]
          explains:
            - {alerts: [RouterOldestUndelivered], same: [instance, target]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $labels.target }} rejects all messages. Check its webhook address or password
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.target }}, rejected messages alert cleared
          action: >-
            See the reason: `sudo journalctl -u gjallarhorn-router -n 50`. Fix the address or password, then test it:
            `sudo gjallarhorn-router send-test`.
          description: >-
            {{ $labels.target }} rejects messages: the webhook was deleted, the password is wrong, or the account is blocked.
            Its alerts wait until this is fixed.
          runbook_url: /runbooks/RouterTargetDown

      - alert: RouterHeartbeatFailing
        # A service that has never had a heartbeat may not miss it.
        for: 1h
        expr: gjallarhorn_router_heartbeat_up == 0 ${is_online}
        condition: gjallarhorn_router_heartbeat_up == 0
        while: gjallarhorn_router_heartbeat_up == 0
        identity: [job, instance]
        healthy: gjallarhorn_router_heartbeat_up
        removed: on (job, instance) (gjallarhorn_router_journal_up unless on (job, instance) gjallarhorn_router_heartbeat_up)
        tile: heartbeat does not arrive
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: the alert router's heartbeat does not arrive. Check its URL
          over: >-
            {{ stripPort $labels.instance }}: heartbeat alert cleared
          action: >-
            See the reason: `sudo gjallarhorn-router check`.
          description: >-
            The service outside your house may not tell you when the router or the power fails.
          runbook_url: /runbooks/RouterHeartbeatFailing

      - alert: RouterJournalDown
        for: 1m
        expr: min by (job, instance) (gjallarhorn_router_journal_up) == 0
        identity: [job, instance]
        healthy: gjallarhorn_router_journal_up
        tile: alert router cannot write to disk
        router:
          kinds: [about_journal]
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: alert router cannot write to disk, a restart would lose alerts.
            Check df -h and dmesg
          over: >-
            {{ stripPort $labels.instance }}: router journal alert cleared
          action: >-
            Check whether the disk is full or read-only: `df -h /var/lib/gjallarhorn-router`, `sudo dmesg -T | tail -50`.
          description: >-
            Alerts are still delivered from memory, and Alertmanager is asked to send them again. Do not restart the router until
            the disk works.
          runbook_url: /runbooks/RouterJournalDown

      - alert: RouterDeadLetters
        # Counted since the router started; fires for an hour after each, also if the router is restarted.
        expr: |-
          max by (job, instance) (
            gjallarhorn_router_dead_letters_total > min_over_time(gjallarhorn_router_dead_letters_total[1h])
          )
        while: |-
          ${last}
          and on (job, instance) (increase(gjallarhorn_router_dead_letters_total[1h]) > 0 and gjallarhorn_router_dead_letters_total)
        looks_back: true
        identity: [job, instance]
        healthy: |-
          gjallarhorn_router_dead_letters_total
          and on (job, instance) gjallarhorn_router_dead_letters_total offset 15m
        tile: messages were not delivered
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $value }} {{ if eq $value 1.0 }}message{{ else }}messages{{ end }} could not be
            delivered, the router gave up. Run sudo gjallarhorn-router explain
          over: >-
            {{ stripPort $labels.instance }}: undelivered messages alert cleared
          action: >-
            Read the messages and the reason: `sudo gjallarhorn-router explain`.
          description: >-
            The target rejected the message for good, or could not be reached for a whole day. Other targets may have got it.
          runbook_url: /runbooks/RouterDeadLetters
