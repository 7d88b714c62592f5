# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-quorum-optional
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-quorum-optional"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-quorum-optional
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_members_online{role="standby"}) > 0
        and on (cluster)
        max by (cluster) (quorum_voters_online) < 3
        # Once the alert fires, this keeps it firing.
        or on (cluster) (
          last_over_time(gjallarhorn:alert:value{alertname="VoterNotPromoted",severity="warning"}[1d])
          and on (cluster) max by (cluster) (quorum_voters_online) < 3
        )
        and on (cluster) (
          gjallarhorn:alert:open{alertname="VoterNotPromoted",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="VoterNotPromoted",severity="warning"}[1d]) >= 180
        ),
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="VoterNotPromoted",severity="warning"}
        and on (cluster) (
          quorum_voters_online and on (cluster) quorum_members_online
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: VoterNotPromoted
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(max by (cluster) (increase(quorum_leader_changes_total[15m]))) >= 4,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="LeaderFlapping",severity="warning"}
        and on (cluster) (
          quorum_leader_changes_total
          and on (cluster) quorum_leader_changes_total offset 13m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: LeaderFlapping
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        count by (cluster) (count by (cluster, member) (
          quorum_leader_info
          unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
          unless on (cluster) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault",instance=""}
        )) > 1
        or on (cluster)
        max by (cluster) (quorum_leaders_claimed) > 1,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SplitView",severity="critical"}
        and on (cluster) (
          quorum_leaders_claimed or quorum_leader_info
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: SplitView
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        quorum_peer_up == 0
        and on (cluster, peer)
        max by (cluster, peer) (quorum_peer_up) == 1
        # Once the alert fires, this keeps it firing.
        or on (job, instance, cluster, peer) (
          quorum_peer_up == 0
        )
        and on (job, instance, cluster, peer) (
          gjallarhorn:alert:open{alertname="PartialPartition",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="PartialPartition",severity="warning"}[1d]) >= 120
        ),
        "alert_id", "/", "job", "instance", "cluster", "peer"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PartialPartition",severity="warning"}
        and on (job, instance, cluster, peer) (
          quorum_peer_up
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="PartialPartition",severity="warning"}
        and on (job, instance) quorum_peer_up,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: PartialPartition
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster, node) (quorum_peer_table_differs) == 1,
        "alert_id", "/", "cluster", "node"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RoleTableDiffers",severity="warning"}
        and on (cluster, node) (
          quorum_peer_table_differs
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RoleTableDiffers",severity="warning"}
        and on (cluster) quorum_member_info
        unless on (cluster, node) quorum_member_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: RoleTableDiffers
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster, node) (quorum_peer_member) == 0
        and on (cluster, node)
        max by (cluster, node) (quorum_peer_up) == 1,
        "alert_id", "/", "cluster", "node"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="RemovedNodeRunning",severity="warning"}
        and on (cluster) quorum_peer_member
        and on (cluster) quorum_peer_up,
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: RemovedNodeRunning
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_domain_loss_tolerable) == 0
        and on (cluster)
        max by (cluster) (quorum_failure_domains) > 1,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="DomainNotTolerated",severity="info"}
        and on (cluster) (
          quorum_domain_loss_tolerable and on (cluster) quorum_failure_domains
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="DomainNotTolerated",severity="info"}
        and on (cluster) (
          max by (cluster) (quorum_failure_domains) == 1
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: DomainNotTolerated
      severity: info
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        count by (cluster) (count by (cluster, fingerprint) (
          quorum_certificate_info
          unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
          unless on (cluster) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault",instance=""}
        )) > 1,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="CertMismatch",severity="warning"}
        and on (cluster) (
          quorum_certificate_info
          unless on (cluster) (last_over_time(quorum_certificate_info[1d]) unless on (instance) quorum_certificate_info)
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: CertMismatch
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        quorum_store_free_bytes < 256 * 2^20
        or
        quorum_store_free_bytes < 5 / 100 * quorum_store_size_bytes,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="StoreDiskLow",severity="warning"}
        and on (job, instance) (
          quorum_store_free_bytes and quorum_store_size_bytes
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: StoreDiskLow
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        quorum_store_corrupt_files > 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="StoreCorrupt",severity="warning"}
        and on (job, instance) (
          quorum_store_corrupt_files
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: StoreCorrupt
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        quorum_store_gaps > 0,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="StoreGap",severity="warning"}
        and on (job, instance) (
          quorum_store_gaps
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: StoreGap
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        quorum_identity_ok == 0,
        "alert_id", "/", "job", "instance", "check"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="IdentityBroken",severity="warning"}
        and on (job, instance, check) (
          quorum_identity_ok
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: IdentityBroken
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(100 * host_aio_requests / host_aio_requests_max) >= 90,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="AioExhausted",severity="warning"}
        and on (job, instance) (
          host_aio_requests and host_aio_requests_max
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: AioExhausted
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor(100 * rate(microk8s_service_cpu_seconds_total{service="k8s-dqlite"}[5m])) >= 90,
        "alert_id", "/", "job", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="DqliteCpuHigh",severity="warning"}
        and on (job, instance) (
          100 * irate(microk8s_service_cpu_seconds_total{service="k8s-dqlite"}[5m]) < 90
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
      alertname: DqliteCpuHigh
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum-optional"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-quorum-optional"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum-optional"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-quorum-optional
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum-optional"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-quorum-optional"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum-optional"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-quorum-optional
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum-optional"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-quorum-optional"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum-optional"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-quorum-optional"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-quorum-optional"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum-optional
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum-optional"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum-optional",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum-optional"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-quorum-optional",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-quorum-optional"}
    labels:
      alert_group: gjallarhorn-quorum-optional
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-quorum-optional
  - alert: VoterNotPromoted
    expr: |-
      gjallarhorn:alert:value{alertname="VoterNotPromoted",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="VoterNotPromoted",severity="warning"} >= 180
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the log on the leader: `journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`. The usual causes are port 19001 and the certificate.'
      description: The leader should replace a failed voter with a standby within half a minute, and has not done so.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VoterNotPromoted",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VoterNotPromoted",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VoterNotPromoted",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VoterNotPromoted/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: standby not promoted alert cleared'
      runbook_url: /runbooks/VoterNotPromoted
      summary: '{{ $labels.cluster }}: fewer than 3 voters, {{ $value }} {{ if eq $value 1.0 }}standby is{{ else }}standbys are{{ end }} not promoted. Check the leader''s log'
  - alert: LeaderFlapping
    expr: |-
      gjallarhorn:alert:value{alertname="LeaderFlapping",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="LeaderFlapping",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check the nodes that were leader: `iostat -x 5 3`, `top`, `free -m`. The usual causes are swap and slow SD cards.'
      description: The cluster keeps losing its leader because it answers too late, most often because of its disk.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="LeaderFlapping",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="LeaderFlapping",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="LeaderFlapping",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} LeaderFlapping/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: frequent elections alert cleared'
      runbook_url: /runbooks/LeaderFlapping
      summary: '{{ $labels.cluster }}: {{ $value }} leader elections in 15 min, each stops all writes for seconds. Check disks and load'
  - alert: SplitView
    expr: |-
      gjallarhorn:alert:value{alertname="SplitView",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="SplitView",severity="critical"} >= 30
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: Run `gjallarhorn-exporter explain quorum` on every node and compare. Do not restart any node.
      description: Exporters on different nodes see different leaders. Usually only one of them can store anything; if both do, the changes of one get lost.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SplitView",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SplitView",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SplitView",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SplitView/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: several leaders alert cleared'
      runbook_url: /runbooks/SplitView
      summary: '{{ $labels.cluster }}: {{ $value }} nodes are seen as leader, the cluster may be split. Check the network'
  - alert: PartialPartition
    expr: |-
      gjallarhorn:alert:value{alertname="PartialPartition",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="PartialPartition",severity="warning"} >= 120
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On {{ stripPort $labels.instance }}: `nc -vz {{ $labels.node }} {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}2379{{ else }}19001{{ end }}` and `ip route get {{ $labels.node }}`.'
      description: The connection between two members is blocked. The cluster may stop when the leader changes.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PartialPartition",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PartialPartition",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PartialPartition",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PartialPartition/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: {{ stripPort $labels.instance }} to {{ $labels.node }}, connection alert cleared'
      runbook_url: /runbooks/PartialPartition
      summary: '{{ $labels.cluster }}: {{ stripPort $labels.instance }} cannot reach {{ $labels.node }}, other nodes can. Check firewall and route'
  - alert: RoleTableDiffers
    expr: |-
      gjallarhorn:alert:value{alertname="RoleTableDiffers",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RoleTableDiffers",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On {{ $labels.node }}: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}read etcd''s log{{ else }}`journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`{{ end }}.'
      description: A voter or standby should have the leader's member list within seconds.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RoleTableDiffers",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RoleTableDiffers",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RoleTableDiffers",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RoleTableDiffers/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: {{ $labels.node }}, member list alert cleared'
      runbook_url: /runbooks/RoleTableDiffers
      summary: '{{ $labels.cluster }}: {{ $labels.node }} has a different member list than the leader, it may be behind. Check its log'
  - alert: RemovedNodeRunning
    expr: |-
      gjallarhorn:alert:value{alertname="RemovedNodeRunning",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="RemovedNodeRunning",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On {{ $labels.node }}: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}stop etcd{{ else }}`microk8s leave`{{ end }}.'
      description: The node is running, but the leader does not list it as a member.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RemovedNodeRunning",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RemovedNodeRunning",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RemovedNodeRunning",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RemovedNodeRunning/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: {{ $labels.node }}, removed node alert cleared'
      runbook_url: /runbooks/RemovedNodeRunning
      summary: '{{ $labels.cluster }}: {{ $labels.node }} was removed but is still running, its pods are not managed. Run leave there'
  - alert: DomainNotTolerated
    expr: |-
      gjallarhorn:alert:value{alertname="DomainNotTolerated",severity="info"}
      and gjallarhorn:alert:lasted{alertname="DomainNotTolerated",severity="info"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: 'See which node is in which domain: `gjallarhorn-exporter explain quorum`. Three domains with one voter each survive the loss of one.'
      description: Even with all nodes up, the cluster loses its quorum when the domain with the most voters fails.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DomainNotTolerated",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DomainNotTolerated",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DomainNotTolerated",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DomainNotTolerated/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: failure domain alert cleared'
      runbook_url: /runbooks/DomainNotTolerated
      summary: '{{ $labels.cluster }}: losing one failure domain stops the cluster, it has too many voters. Spread them'
  - alert: CertMismatch
    expr: |-
      gjallarhorn:alert:value{alertname="CertMismatch",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="CertMismatch",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Compare them: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}`sha256sum` of etcd''s authority{{ else }}`sha256sum /var/snap/microk8s/current/var/kubernetes/backend/cluster.crt`{{ end }} on each node.'
      description: All nodes of a cluster need the same {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}authority{{ else }}certificate and key{{ end }}.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="CertMismatch",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="CertMismatch",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="CertMismatch",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} CertMismatch/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: different certificates alert cleared'
      runbook_url: /runbooks/CertMismatch
      summary: '{{ $labels.cluster }}: nodes have {{ $value }} different cluster certificates and reject each other. Copy one to all'
  - alert: StoreDiskLow
    expr: |-
      gjallarhorn:alert:value{alertname="StoreDiskLow",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="StoreDiskLow",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See what takes up the space: `du -xh / | sort -h | tail -20`. Delete unused images: `microk8s ctr images prune --all`.'
      description: dqlite needs space for its log. When the disk is full, this voter still answers but stores nothing.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="StoreDiskLow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="StoreDiskLow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="StoreDiskLow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} StoreDiskLow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: datastore disk space alert cleared'
      runbook_url: /runbooks/StoreDiskLow
      summary: '{{ stripPort $labels.instance }}: {{ humanize1024 $value }}B left on the datastore''s disk, this voter fails when it is full. Free up space'
  - alert: StoreCorrupt
    expr: |-
      gjallarhorn:alert:value{alertname="StoreCorrupt",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="StoreCorrupt",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check the disk: `smartctl -a DISK`, or `dmesg -T | grep -i mmc` for an SD card. Then delete the `corrupt-*` files.'
      description: dqlite renamed the damaged file and copied its content from another node. The disk may do it again.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="StoreCorrupt",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="StoreCorrupt",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="StoreCorrupt",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} StoreCorrupt/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: corrupt datastore files alert cleared'
      runbook_url: /runbooks/StoreCorrupt
      summary: '{{ stripPort $labels.instance }}: dqlite found {{ $value }} corrupt {{ if eq $value 1.0 }}file{{ else }}files{{ end }} and repaired the datastore. Check the disk'
  - alert: StoreGap
    expr: |-
      gjallarhorn:alert:value{alertname="StoreGap",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="StoreGap",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Do not restart this node now. When the other voters are up, let it leave the cluster and join again (runbook).
      description: Log entries are missing on the disk of this node.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="StoreGap",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="StoreGap",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="StoreGap",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} StoreGap/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: datastore log gap alert cleared'
      runbook_url: /runbooks/StoreGap
      summary: '{{ stripPort $labels.instance }}: datastore log has a gap, dqlite may not start again. Do not restart this node'
  - alert: IdentityBroken
    expr: |-
      gjallarhorn:alert:value{alertname="IdentityBroken",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="IdentityBroken",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Compare `info.yaml` in `/var/snap/microk8s/current/var/kubernetes/backend` with `ip addr`. Give the node its old address back.
      description: The cluster files on this node do not match its address or its membership.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="IdentityBroken",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="IdentityBroken",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="IdentityBroken",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} IdentityBroken/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: node identity alert cleared'
      runbook_url: /runbooks/IdentityBroken
      summary: '{{ stripPort $labels.instance }}: {{ if eq $labels.check "address_local" }}its cluster address is not on this host, it may not start again. Restore the address {{- else if eq $labels.check "address_resolvable" }}its cluster name has no IP address, other nodes cannot reach it. Check DNS {{- else if eq $labels.check "in_table" }}not in the leader''s member list. Run gjallarhorn-exporter explain quorum {{- else }}member list is out of date. Run gjallarhorn-exporter explain quorum{{ end }}'
  - alert: AioExhausted
    expr: |-
      gjallarhorn:alert:value{alertname="AioExhausted",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="AioExhausted",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Raise the limit: `sysctl -w fs.aio-max-nr=1048576`. To keep it, put the setting into `/etc/sysctl.d/60-aio.conf`.'
      description: Programs on this host have reserved almost all asynchronous I/O requests that the kernel allows.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AioExhausted",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AioExhausted",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AioExhausted",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AioExhausted/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: async I/O limit alert cleared'
      runbook_url: /runbooks/AioExhausted
      summary: '{{ stripPort $labels.instance }}: {{ $value }} % of async I/O requests are in use, dqlite may not start. Raise fs.aio-max-nr'
  - alert: DqliteCpuHigh
    expr: |-
      gjallarhorn:alert:value{alertname="DqliteCpuHigh",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="DqliteCpuHigh",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On {{ stripPort $labels.instance }}: `iostat -x 5 3` and `free -m`. Then check the cluster: `gjallarhorn-exporter explain quorum`.'
      description: The datastore is permanently busy. Its voters answer late, which leads to leader elections.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DqliteCpuHigh",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DqliteCpuHigh",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DqliteCpuHigh",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DqliteCpuHigh/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum-optional"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: dqlite CPU alert cleared'
      runbook_url: /runbooks/DqliteCpuHigh
      summary: '{{ stripPort $labels.instance }}: dqlite uses {{ $value }} % of a CPU core, the Kubernetes API is slow. Check disk and swap'
