# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-microk8s
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-microk8s"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-microk8s
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
        unless on (cluster) max by (cluster) (quorum_margin unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) < 0
        unless on (cluster) max by (cluster) (quorum_leader_confirmed unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
        # Once the alert fires, this keeps it firing.
        or on (cluster) (
          max by (cluster) (quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
        )
        and on (cluster) (
          gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="KubernetesDown",severity="critical"}[1d]) >= 300
        ),
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical"} < 30
        and (
          gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="KubernetesDown",severity="critical"}[1d]) >= 300
        )
        and on (cluster) (
          quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical"}
        and on (cluster) (
          quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-microk8s
      alertname: KubernetesDown
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        label_replace(max by (cluster, node) (quorum_api_server_ready) == 0, "instance", "$1", "node", "(.+)")
        and on (cluster) quorum_api_server_ready == 1
        unless on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
        # Once the alert fires, this keeps it firing.
        or on (cluster, node) (
          label_replace(max by (cluster, node) (quorum_api_server_ready) == 0, "instance", "$1", "node", "(.+)")
        )
        and on (cluster, node) (
          gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ApiServerDown",severity="warning"}[1d]) >= 300
        ),
        "alert_id", "/", "cluster", "node"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"} < 30
        and (
          gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ApiServerDown",severity="warning"}[1d]) >= 300
        )
        and on (cluster, node) (
          quorum_api_server_ready
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"}
        and on (cluster, node) (
          quorum_api_server_ready
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"}
        and on (cluster) quorum_kubernetes_node_ready
        unless on (cluster, node) quorum_kubernetes_info{duty="control_plane"},
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-microk8s
      alertname: ApiServerDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (
          max by (job, instance, cluster) (quorum_kubernetes_minor_version)
          - min by (job, instance, cluster) (quorum_kubernetes_minor_version)
        ) > 0,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="UpgradeUnfinished",severity="warning"}
        and on (cluster) (
          quorum_kubernetes_minor_version and on (job, instance) quorum_kubernetes_node_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-microk8s
      alertname: UpgradeUnfinished
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (cluster) (quorum_kubernetes_version_supported) == 0,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="VersionSkewUnsupported",severity="warning"}
        and on (cluster) (
          quorum_kubernetes_version_supported and on (job, instance) quorum_kubernetes_node_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-microk8s
      alertname: VersionSkewUnsupported
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster, node) (quorum_kubernetes_node_mismatch)
        unless on (cluster, node) (quorum_kubernetes_node_matches == 1 unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
        # A member whose Kubernetes does not run cannot register.
        unless on (cluster, node) max by (cluster, node) (quorum_api_server_ready) == 0
        # NodeHostnameMismatch says to give the host this name back.
        unless on (node) (node_conformity_info and on (job, instance) node_conformity_ok{check="hostname_node"} == 0)
        # Once the alert fires, this keeps it firing.
        or on (cluster, node) (
          max by (cluster, node) (quorum_kubernetes_node_matches unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
        )
        and on (cluster, node) (
          gjallarhorn:alert:open{alertname="NodeListMismatch",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="NodeListMismatch",severity="warning"}[1d]) >= 1800
        ),
        "alert_id", "/", "cluster", "node"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeListMismatch",severity="warning"}
        and on (cluster, node) (
          quorum_kubernetes_node_matches == 1 unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeListMismatch",severity="warning"}
        and on (cluster) (quorum_kubernetes_node_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
        unless on (cluster, node) (quorum_kubernetes_info unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-microk8s
      alertname: NodeListMismatch
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (cluster, node) (quorum_kubernetes_labels_ok) == 0,
        "alert_id", "/", "cluster", "node"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeRoleLabelWrong",severity="warning"}
        and on (cluster, node) (
          quorum_kubernetes_labels_ok unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="NodeRoleLabelWrong",severity="warning"}
        and on (cluster) (quorum_kubernetes_node_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
        unless on (cluster, node) (quorum_kubernetes_info unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-microk8s
      alertname: NodeRoleLabelWrong
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-microk8s"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-microk8s
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-microk8s"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-microk8s"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-microk8s"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-microk8s
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-microk8s"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-microk8s"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-microk8s
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-microk8s"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-microk8s",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"}
    labels:
      alert_group: gjallarhorn-microk8s
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-microk8s
  - alert: KubernetesDown
    expr: |-
      gjallarhorn:alert:value{alertname="KubernetesDown",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="KubernetesDown",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'On a node of the control plane: `journalctl -u snap.microk8s.daemon-kubelite -n 50`. Do not run `microk8s leave`, `remove-node` or `reset`.'
      description: No API server is ready. Running pods keep running, but nothing can be started, moved or changed.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="KubernetesDown",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="KubernetesDown",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} KubernetesDown/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: Kubernetes down alert cleared'
      runbook_url: /runbooks/KubernetesDown
      summary: '{{ $faults := query (printf `group by (node, reason) (quorum_api_server_fault{cluster=%q})` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: Kubernetes is down {{- if query (printf `quorum_api_server_fault{cluster=%q,reason="no_datastore"}` $labels.cluster) }}, it cannot use its datastore {{- else if query (printf `quorum_margin{cluster=%q} >= 0` $labels.cluster) }}, its datastore has a quorum{{ end -}} . Read the log of kubelite{{ with $faults }} on {{ (first .).Labels.node }}{{ end }}'
  - alert: ApiServerDown
    expr: |-
      gjallarhorn:alert:value{alertname="ApiServerDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ApiServerDown",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On {{ $labels.node }}: `journalctl -u snap.microk8s.daemon-kubelite -n 50`. If an upgrade broke it: `sudo snap revert microk8s`.'
      description: The API server on this node is not ready, although the host is up. Another node still has one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ApiServerDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ApiServerDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ApiServerDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: {{ $labels.node }}, API server alert cleared'
      runbook_url: /runbooks/ApiServerDown
      summary: '{{ $labels.cluster }}: Kubernetes {{ with query (printf `group by (reason) (quorum_api_server_fault{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "reason" }}{{ with first . }}{{ with .Labels.reason }}{{ if eq . "down" }}does not run {{- else if eq . "timeout" }}does not respond {{- else if eq . "no_datastore" }}cannot use its datastore{{ else }}is not ready{{ end }}{{ end }}{{ end }}{{ else }}is not ready{{ end }} on {{ $labels.node }}. Read the log of kubelite there, upgrade no other node'
  - alert: UpgradeUnfinished
    expr: |-
      gjallarhorn:alert:value{alertname="UpgradeUnfinished",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="UpgradeUnfinished",severity="warning"} >= 86400
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the versions and the order: `gjallarhorn-exporter explain quorum`. Before each node: `gjallarhorn-exporter safe-to-stop --wait NODE`.'
      description: The nodes have had different minor versions of Kubernetes for a day. What a manifest may contain depends on the node that is asked.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="UpgradeUnfinished",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="UpgradeUnfinished",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="UpgradeUnfinished",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} UpgradeUnfinished/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: unfinished upgrade alert cleared'
      runbook_url: /runbooks/UpgradeUnfinished
      summary: '{{ $labels.cluster }}: upgrade is unfinished {{- with query (printf `max by (node) (quorum_kubernetes_minor_version{cluster=%q} < on (job, instance) group_left () max by (job, instance) (quorum_kubernetes_minor_version))` $labels.cluster) | sortByLabel "node" }}, {{ (first .).Labels.node }} still has 1.{{ (first .).Value }} {{- if gt (len .) 1 }} ({{ len . }} nodes are behind){{ end }}{{ end }}. Finish it'
  - alert: VersionSkewUnsupported
    expr: |-
      gjallarhorn:alert:value{alertname="VersionSkewUnsupported",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="VersionSkewUnsupported",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the versions and the order: `gjallarhorn-exporter explain quorum`. Upgrade by one minor version at a time.'
      description: API servers may differ by one minor version. A worker may be up to three older than they are, and never newer.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VersionSkewUnsupported",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VersionSkewUnsupported",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VersionSkewUnsupported",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VersionSkewUnsupported/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: version skew alert cleared'
      runbook_url: /runbooks/VersionSkewUnsupported
      summary: '{{ $labels.cluster }}: Kubernetes does not support {{ with query (printf `max by (node) (quorum_kubernetes_minor_version and quorum_kubernetes_version_supported{cluster=%q} == 0)` $labels.cluster) | sortByLabel "node" -}} 1.{{ (first .).Value }} on {{ (first .).Labels.node }} beside the other nodes{{ else }}these versions together{{ end }}. Upgrade the oldest'
  - alert: NodeListMismatch
    expr: |-
      gjallarhorn:alert:value{alertname="NodeListMismatch",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="NodeListMismatch",severity="warning"} >= 1800
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ if query (printf `quorum_kubernetes_node_mismatch{cluster=%q,node=%q,reason="left_over"}` $labels.cluster $labels.node) -}} Check that no volume is bound to it, as the runbook says. Then: `microk8s kubectl delete node {{ $labels.node }}`. {{- else }}Compare the two lists: `gjallarhorn-exporter explain quorum`.{{ end }}'
      description: '`kubectl get nodes` and the members of the datastore differ, so the cluster has fewer nodes than one of them shows.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeListMismatch",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeListMismatch",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeListMismatch",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeListMismatch/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      nodes: '{{ $labels.node }}'
      over: '{{ $labels.cluster }}: {{ $labels.node }}, node list alert cleared'
      runbook_url: /runbooks/NodeListMismatch
      summary: '{{ $why := "" }}{{ range query (printf `group by (reason) (quorum_kubernetes_node_mismatch{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "reason" }}{{ $why = .Labels.reason }}{{ end -}} {{ $labels.cluster }}: {{ if eq $why "no_node" }}member {{ $labels.node }} is no Node of Kubernetes, it runs no pods. Read the log of kubelite there {{- else if eq $why "left_over" }}Node {{ $labels.node }} is left over, its address has another name now. Delete it {{- else if eq $why "no_member" }}{{ $labels.node }} is labelled as control plane, but is no member of dqlite. See the runbook {{- else }}Kubernetes and dqlite disagree about {{ $labels.node }}. See the runbook{{ end }}'
  - alert: NodeRoleLabelWrong
    expr: |-
      gjallarhorn:alert:value{alertname="NodeRoleLabelWrong",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="NodeRoleLabelWrong",severity="warning"} >= 1800
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ with query (printf `group by (object, label) (quorum_kubernetes_wrong_label{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "label" -}} Remove it: `microk8s kubectl label node {{ (first .).Labels.object }}{{ range . }} {{ .Labels.label }}-{{ end }}`. {{- else }}See which label it is: `gjallarhorn-exporter explain quorum`.{{ end }}'
      description: A label does not change what a node does. Whoever trusts it misjudges HA, or restarts a voter as if it were a worker.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeRoleLabelWrong",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeRoleLabelWrong",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeRoleLabelWrong",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeRoleLabelWrong/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      nodes: '{{ $labels.node }}'
      over: '{{ $labels.cluster }}: {{ $labels.node }}, role label alert cleared'
      runbook_url: /runbooks/NodeRoleLabelWrong
      summary: '{{ $labels.cluster }}: {{ $labels.node }} {{ if query (printf `quorum_kubernetes_wrong_label{cluster=%q,node=%q,duty="worker"}` $labels.cluster $labels.node) -}} is labelled as control plane, but is a worker{{ else }}is labelled as a worker, but runs the control plane{{ end }}. Remove the label'
