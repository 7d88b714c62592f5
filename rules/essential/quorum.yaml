# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-quorum
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-quorum"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_margin) < 0
        or on (cluster)
        max by (cluster) (quorum_leader_confirmed) == 0,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="QuorumLost",severity="critical"} < 30
        and (
          gjallarhorn:alert:open{alertname="QuorumLost",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="QuorumLost",severity="critical"}[1d]) >= 300
        )
        and on (cluster) (
          quorum_margin and on (cluster) quorum_leader_confirmed
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="QuorumLost",severity="critical"}
        and on (cluster) (
          quorum_margin and on (cluster) quorum_leader_confirmed
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: QuorumLost
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_failures_tolerable) == 0
        and on (cluster)
        max by (cluster) (quorum_voters) >= 3,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical"} < 30
        and (
          gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="QuorumNoTolerance",severity="critical"}[1d]) >= 600
        )
        and on (cluster) (
          quorum_failures_tolerable > 0
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical"}
        and on (cluster) (
          quorum_failures_tolerable > 0
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical"}
        and on (cluster) (
          max by (cluster) (quorum_voters) < 3
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: QuorumNoTolerance
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_ha) == 0
        and on (cluster) max by (cluster) (quorum_voters) < 3
        and on (cluster) max by (cluster) (sum by (cluster, instance) (max by (cluster, instance, role) (quorum_members))) >= 2,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HaNotEnabled",severity="warning"}
        and on (cluster) (
          quorum_ha and on (cluster) quorum_voters and on (cluster) quorum_members
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: HaNotEnabled
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_ha_reported) == 1
        and on (cluster)
        max by (cluster) (quorum_ha) == 0,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning"} < 30
        and (
          gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="HaStatusLies",severity="warning"}[1d]) >= 600
        )
        and on (cluster) (
          quorum_ha_reported and on (cluster) quorum_ha
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning"}
        and on (cluster) (
          quorum_ha_reported and on (cluster) quorum_ha
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: HaStatusLies
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_voters_online)
        < on (cluster)
        max by (cluster) (quorum_voters),
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="VoterDown",severity="warning"} < 30
        and (
          gjallarhorn:alert:open{alertname="VoterDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="VoterDown",severity="warning"}[1d]) >= 600
        )
        and on (cluster) (
          quorum_voters_online and on (cluster) quorum_voters
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="VoterDown",severity="warning"}
        and on (cluster) (
          quorum_voters_online and on (cluster) quorum_voters
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: VoterDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        label_replace(
          (quorum_store_writable == 0) - 1
          or
          floor(
            max by (cluster) (
              quorum_raft_last_index + (
                clamp_min(deriv(quorum_raft_last_index[5m]), 0) * (time() - timestamp(quorum_raft_last_index))
                or 0 * quorum_raft_last_index
              )
            )
            - on (cluster) group_right () (
              quorum_raft_last_index + (
                clamp_min(deriv(quorum_raft_last_index[5m]), 0) * (time() - timestamp(quorum_raft_last_index))
                or 0 * quorum_raft_last_index
              )
            )
          ) > 1024,
          "node", "$1", "instance", "([^:]+).*"
        )
        unless on (job, instance) quorum_own_member_info{role="spare"} == 1
        unless on (cluster, node) quorum_member_info{role="spare"} == 1,
        "alert_id", "/", "job", "instance", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="VoterLagging",severity="warning"} < 30
        and (
          gjallarhorn:alert:open{alertname="VoterLagging",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="VoterLagging",severity="warning"}[1d]) >= 300
        )
        and on (job, instance, cluster) (
          quorum_store_writable and on (job, instance) quorum_raft_last_index
          # A log is not in step only because the others are missing.
          unless on (cluster) (
            count by (cluster) (group by (cluster, instance) (quorum_raft_last_index)) == 1
            and count by (cluster) (group by (cluster, instance) (last_over_time(quorum_raft_last_index[1d]))) > 1
          )
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="VoterLagging",severity="warning"}
        and on (job, instance, cluster) (
          quorum_store_writable and on (job, instance) quorum_raft_last_index
          # A log is not in step only because the others are missing.
          unless on (cluster) (
            count by (cluster) (group by (cluster, instance) (quorum_raft_last_index)) == 1
            and count by (cluster) (group by (cluster, instance) (last_over_time(quorum_raft_last_index[1d]))) > 1
          )
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: VoterLagging
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (
          label_replace(
            quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
            or
            idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
            "node", "$1", "instance", "([^:]+).*"
          )
          unless on (job, instance) quorum_own_member_info{role="spare"} == 1
          unless on (cluster, node) quorum_member_info{role="spare"} == 1
        ) == 0
        and on (cluster)
        max by (cluster) (quorum_leader_confirmed) == 1
        # Once the alert fires, this keeps it firing.
        or on (cluster) (
          max by (cluster) (
            label_replace(
              quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
              or
              idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
              "node", "$1", "instance", "([^:]+).*"
            )
            unless on (job, instance) quorum_own_member_info{role="spare"} == 1
            unless on (cluster, node) quorum_member_info{role="spare"} == 1
          ) == 0
        )
        and on (cluster) (
          gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="StoreFrozen",severity="critical"}[1d]) >= 60
        ),
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical"} < 30
        and (
          gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="StoreFrozen",severity="critical"}[1d]) >= 60
        )
        and on (cluster) (
          max by (cluster) (
            label_replace(
              quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
              or
              idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
              "node", "$1", "instance", "([^:]+).*"
            )
            unless on (job, instance) quorum_own_member_info{role="spare"} == 1
            unless on (cluster, node) quorum_member_info{role="spare"} == 1
          ) > 0
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical"}
        and on (cluster) (
          max by (cluster) (
            label_replace(
              quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
              or
              idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
              "node", "$1", "instance", "([^:]+).*"
            )
            unless on (job, instance) quorum_own_member_info{role="spare"} == 1
            unless on (cluster, node) quorum_member_info{role="spare"} == 1
          ) > 0
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: StoreFrozen
      severity: critical
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-quorum"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-quorum"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-quorum"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-quorum",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"}
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-quorum
  - alert: QuorumLost
    expr: |-
      gjallarhorn:alert:value{alertname="QuorumLost",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="QuorumLost",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: Start the nodes that are down, one by one. Do not run `microk8s leave`, `remove-node` or `reset`.
      description: Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="QuorumLost",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="QuorumLost",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="QuorumLost",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} QuorumLost/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: lost quorum alert cleared'
      runbook_url: /runbooks/QuorumLost
      summary: '{{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: {{- if query (printf `max(quorum_margin{cluster=%q}) < 0` $labels.cluster) }} no quorum{{ else }} no leader{{ end -}} , nothing can be changed {{- range query (printf `max(quorum_voters_effective{cluster=%q})` $labels.cluster) }} ({{ .Value }} of {{- range query (printf `max(quorum_voters{cluster=%q})` $labels.cluster) }} {{ .Value }} voters{{ end }}){{ end }} {{- with $behind }}. Restart MicroK8s on {{ (first .).Labels.node }}{{ end }}'
  - alert: QuorumNoTolerance
    expr: |-
      gjallarhorn:alert:value{alertname="QuorumNoTolerance",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="QuorumNoTolerance",severity="critical"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Bring back the node that is named: `microk8s start` there. Before you restart any other node, run `gjallarhorn-exporter safe-to-stop NODE`.'
      description: 'Just enough voters are left for a quorum. `microk8s status` still says "high-availability: yes".'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="QuorumNoTolerance",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="QuorumNoTolerance",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} QuorumNoTolerance/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: lost HA alert cleared'
      runbook_url: /runbooks/QuorumNoTolerance
      summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}} {{ $full := query (printf `max by (instance) (quorum_store_writable{cluster=%q}) == 0` $labels.cluster) | sortByLabel "instance" -}} {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: one more failure stops the cluster {{- if $down }} ({{ (first $down).Labels.node }} is down) {{- else if $full }} ({{ stripPort (first $full).Labels.instance }} cannot write){{ end -}} . {{ if and $behind (not $down) }}Restart MicroK8s on {{ (first $behind).Labels.node }}, no other node{{ else }}Do not restart any node{{ end }}'
  - alert: HaNotEnabled
    expr: |-
      gjallarhorn:alert:value{alertname="HaNotEnabled",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HaNotEnabled",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns on by itself.'
      description: The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HaNotEnabled",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HaNotEnabled",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HaNotEnabled",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HaNotEnabled/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: HA off alert cleared'
      runbook_url: /runbooks/HaNotEnabled
      summary: '{{ $why := query (printf `count by (reason) (quorum_ha_reason{cluster=%q,reason!="ok"} == 1)` $labels.cluster) | sortByLabel "reason" -}} {{ $members := query (printf `max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q})))` $labels.cluster) -}} {{ $labels.cluster }}: HA is off, one failure stops the cluster. {{- with $why }}{{ with (first .).Labels.reason }} {{- if eq . "too_few_members" }}{{ with $members }} It has {{ (first .).Value }} nodes{{ end }}, add a third {{- else if eq . "voters_not_promoted" }}{{ with $members }} {{ (first .).Value }} nodes{{ end }}, fewer than 3 voters. See the runbook {{- else if eq . "addon_disabled" }} Enable the ha-cluster addon {{- else if eq . "low_memory_guard" }} A node has too little memory for dqlite {{- else }} Reason: {{ reReplaceAll "_" " " . }}{{ end }}{{ end }}{{ else }} Run gjallarhorn-exporter explain quorum{{ end }}'
  - alert: HaStatusLies
    expr: |-
      gjallarhorn:alert:value{alertname="HaStatusLies",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HaStatusLies",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Trust `gjallarhorn-exporter explain quorum`, not `microk8s status`. Start the node that is down.
      description: '`microk8s status` says "high-availability: yes" as long as three members have the voter role, even if they are down.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HaStatusLies",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HaStatusLies",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HaStatusLies/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: wrong HA status alert cleared'
      runbook_url: /runbooks/HaStatusLies
      summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: status says HA, but {{- with $down }}{{ with (first .).Labels.node }} {{ . }} has been down {{- range query (printf `max(max_over_time(timestamp(quorum_peer_up{cluster=%q,node=%q} == 1)[1d:1m]))` $labels.cluster .) }} since {{ (.Value | toTime).Format "15:04" }} UTC{{ end }} {{- end }}{{ else }} one more failure stops the cluster{{ end }}'
  - alert: VoterDown
    expr: |-
      gjallarhorn:alert:value{alertname="VoterDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="VoterDown",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On that node: `microk8s start`, or switch it on. Do not restart any other node until it is back.'
      description: A voter of the cluster's datastore is not responding. If there is a standby, it takes over within half a minute.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VoterDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VoterDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VoterDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VoterDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: voter down alert cleared'
      runbook_url: /runbooks/VoterDown
      summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: voter {{- with $down }}{{ with (first .).Labels.node }} {{ . }} is down {{- with query (printf `topk(1, sum by (reason) (increase(quorum_peer_failures_total{cluster=%q,node=%q}[2m])) > 0)` $labels.cluster .) }} ({{ reReplaceAll "_" " " (first .).Labels.reason }}){{ end }} {{- end }}{{ else }} is down{{ end -}} , {{ $value }} left. Start it, do not restart any other node'
  - alert: VoterLagging
    expr: |-
      gjallarhorn:alert:value{alertname="VoterLagging",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="VoterLagging",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On {{ stripPort $labels.instance }}: `df -h /var/snap`, then `journalctl -u snap.microk8s.daemon-k8s-dqlite -n 50`. Do not stop any other node.'
      description: This voter answers on the network but does not store anything. It is no help when another voter fails.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VoterLagging",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VoterLagging",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VoterLagging",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VoterLagging/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }}, disk alert cleared'
      runbook_url: /runbooks/VoterLagging
      summary: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }} {{- if lt $value 0.0 }} cannot write {{- range query (printf `quorum_store_free_bytes{cluster=%q,instance=%q}` $labels.cluster $labels.instance) }} ({{ humanize1024 .Value }}B free){{ end -}} , it counts as down. Free up disk space there {{- else }} is {{ $value }} log entries behind, it counts as down. Check its disk{{ end }}'
  - alert: StoreFrozen
    expr: |-
      gjallarhorn:alert:value{alertname="StoreFrozen",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="StoreFrozen",severity="critical"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ with query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}} On {{ (first .).Labels.node }}: `df -h /var/snap`, then `microk8s stop` and `microk8s start`. Its dqlite no longer stores the last write, most often since its disk was full for a moment. {{- else -}} Check the disk of every voter: `df -h /var/snap`. Free up space before you restart anything. {{- end }}'
      description: 'The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="StoreFrozen",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="StoreFrozen",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} StoreFrozen/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: frozen datastore alert cleared'
      runbook_url: /runbooks/StoreFrozen
      summary: '{{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: datastore accepts no writes, the Kubernetes API hangs. {{- with $behind }} Restart MicroK8s on {{ (first .).Labels.node }}{{ else }} Check voters for a full disk{{ end }}'
