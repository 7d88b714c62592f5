# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-microk8s
  rules:

  # KubernetesDown, from rules/source/essential/microk8s.yaml
  - alert: KubernetesDown
    expr: |-
      max by (cluster) (quorum_api_server_ready unless on (job, instance) ALERTS{alertname="SeparateCluster"}) == 0
      unless on (cluster) max by (cluster) (quorum_margin unless on (job, instance) ALERTS{alertname="SeparateCluster"}) < 0
      unless on (cluster) max by (cluster) (quorum_leader_confirmed unless on (job, instance) ALERTS{alertname="SeparateCluster"}) == 0
    for: 5m
    labels:
      severity: critical
    annotations:
      action: |-
        {{ if query (printf `quorum_api_server_fault{cluster=%q,reason="certificate_expired"}` $labels.cluster) }}On each node of the control plane: renew the certificates as the runbook says{{ else -}}
        On a node of the control plane: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`{{ end }}. Do not let a node leave, and do not remove or reset one.
      description: No API server is ready. Running pods keep running, but nothing can be started, moved or changed.
      over: '{{ $labels.cluster }}: Kubernetes down alert cleared'
      runbook_url: /runbooks/KubernetesDown
      summary: |-
        {{ $faults := query (printf `group by (node, reason) (quorum_api_server_fault{cluster=%q})` $labels.cluster) | sortByLabel "node" -}}
        {{ $labels.cluster }}: Kubernetes is down
        {{- if query (printf `quorum_api_server_fault{cluster=%q,reason="certificate_expired"}` $labels.cluster) }}, server.crt has expired. Renew it on each node{{ else }}
        {{- if query (printf `quorum_api_server_fault{cluster=%q,reason="no_datastore"}` $labels.cluster) }}, it cannot use its datastore
        {{- else if query (printf `quorum_margin{cluster=%q} >= 0` $labels.cluster) }}, its datastore has a quorum{{ end -}}
        . Read the log of kubelite{{ with $faults }} on {{ (first .).Labels.node }}{{ end }}{{ end }}

  # ApiServerDown, from rules/source/essential/microk8s.yaml
  - alert: ApiServerDown
    expr: |-
      label_replace(max by (cluster, node) (quorum_api_server_ready) == 0 or min_over_time((max by (cluster, node) (quorum_api_server_ready))[3m:30s]) == 0 and changes((max by (cluster, node) (quorum_api_server_ready))[15m:30s]) >= 5, "instance", "$1", "node", "(.+)")
      # The only one of a small cluster may keep crashing too.
      and on (cluster) max_over_time(quorum_api_server_ready[3m]) == 1
      unless on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: |-
        On {{ $labels.node }}: {{ if query (printf `quorum_api_server_fault{cluster=%q,node=%q,reason="certificate_expired"}` $labels.cluster $labels.node) }}renew the certificates as the runbook says{{ else -}}
        `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`. The runbook has the usual causes{{ end }}.
      description: The API server on this node is not ready, although the host is up. Another node still has one.
      over: '{{ $labels.cluster }}: {{ $labels.node }}, API server alert cleared'
      runbook_url: /runbooks/ApiServerDown
      summary: |-
        {{ $labels.cluster }}: Kubernetes {{ if query (printf `changes(max(quorum_api_server_ready{cluster=%q,node=%q})[15m:30s]) >= 5` $labels.cluster $labels.node) }}keeps crashing{{ else -}}
        {{ with query (printf `group by (reason) (quorum_api_server_fault{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "reason" }}{{ with first . }}{{ with .Labels.reason }}{{ if eq . "down" }}does not run
        {{- else if eq . "timeout" }}does not respond
        {{- else if eq . "no_datastore" }}cannot use its datastore{{ else }}is not ready{{ end }}{{ end }}{{ end }}{{ else }}is not ready{{ end }}{{ end }} on {{ $labels.node }}{{ if query (printf `quorum_api_server_fault{cluster=%q,node=%q,reason="certificate_expired"}` $labels.cluster $labels.node) }}, server.crt has expired. Renew it{{ else }}. Read the log of kubelite there, upgrade no other node{{ end }}

  # NodeNotReady, from rules/source/essential/microk8s.yaml
  - alert: NodeNotReady
    expr: |-
      label_replace(
        max by (cluster, node) (quorum_kubernetes_node_ready) == 0 or min_over_time((max by (cluster, node) (quorum_kubernetes_node_ready))[3m:30s]) == 0 and changes((max by (cluster, node) (quorum_kubernetes_node_ready))[15m:30s]) >= 3,
        "instance", "$1", "node", "(.+)"
      )
      # These have other alerts.
      unless on (cluster, node) quorum_kubernetes_node_mismatch
      unless on (cluster, node) max by (cluster, node) (quorum_api_server_ready) == 0
      unless on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
    for: 12m
    labels:
      severity: warning
    annotations:
      action: 'See why: `microk8s kubectl describe node {{ toLower $labels.node | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`. On {{ $labels.node }}: `sudo journalctl -u snap.microk8s.daemon-kubelite -u snap.microk8s.daemon-containerd -n 50`.'
      description: Kubernetes starts its pods on other nodes, except those with a volume on this one.
      over: '{{ $labels.cluster }}: {{ $labels.node }}, Node not ready alert cleared'
      runbook_url: /runbooks/NodeNotReady
      summary: '{{ $labels.cluster }}: Node {{ $labels.node }} is not ready, its pods do not run. Check kubelite and containerd there'

  # KubeNodeDrained, from rules/source/essential/microk8s.yaml
  - alert: KubeNodeDrained
    expr: |-
      label_replace(max by (node) (kube_node_spec_unschedulable) == 1, "instance", "$1", "node", "(.+)")
      and on (node) (
        last_over_time(kube_pod_info[1h])
        and on (namespace, pod) (last_over_time(kube_pod_spec_volumes_persistentvolumeclaims_info[1h]) and on (namespace, persistentvolumeclaim) (kube_pod_spec_volumes_persistentvolumeclaims_info and on (namespace, pod) kube_pod_info{node=""}))
      )
    for: 12m
    labels:
      severity: warning
    annotations:
      action: 'When your work on the node is done: `kubectl uncordon {{ $labels.instance | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`.'
      description: These pods cannot start on another node.
      over: '{{ $labels.instance }}: drained node alert cleared'
      runbook_url: /runbooks/KubeNodeDrained
      summary: '{{ $labels.instance }}: is drained, pods with a volume on it cannot start. Run kubectl uncordon {{ $labels.instance | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}'

  # UpgradeUnfinished, from rules/source/essential/microk8s.yaml
  - alert: UpgradeUnfinished
    expr: |-
      max by (cluster) (
        max by (job, instance, cluster) (quorum_kubernetes_minor_version)
        - min by (job, instance, cluster) (quorum_kubernetes_minor_version)
      ) > 0
    for: 24h
    labels:
      severity: warning
    annotations:
      action: 'See the versions and the order: `gjallarhorn-exporter explain quorum`. Before each node: `gjallarhorn-exporter safe-to-stop --wait NODE`.'
      description: The nodes have had different minor versions of Kubernetes for a day. What a manifest may contain depends on the node that is asked.
      over: '{{ $labels.cluster }}: unfinished upgrade alert cleared'
      runbook_url: /runbooks/UpgradeUnfinished
      subjects: '{{ range $at, $one := query (printf `max by (node) (quorum_kubernetes_minor_version{cluster=%q} < on (job, instance) group_left () max by (job, instance) (quorum_kubernetes_minor_version))` $labels.cluster) | sortByLabel "node" }}{{ if $at }} {{ end }}{{ .Labels.node }}{{ end }}'
      summary: |-
        {{ $labels.cluster }}: upgrade is unfinished
        {{- with query (printf `max by (node) (quorum_kubernetes_minor_version{cluster=%q} < on (job, instance) group_left () max by (job, instance) (quorum_kubernetes_minor_version))` $labels.cluster) | sortByLabel "node" }}, {{ (first .).Labels.node }} still has 1.{{ (first .).Value }}
        {{- if gt (len .) 1 }} ({{ len . }} nodes are behind){{ end }}{{ end }}. Finish it

  # VersionSkewUnsupported, from rules/source/essential/microk8s.yaml
  - alert: VersionSkewUnsupported
    expr: min by (cluster) (quorum_kubernetes_version_supported) == 0
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'See the versions and the order: `gjallarhorn-exporter explain quorum`. Upgrade by one minor version at a time.'
      description: API servers may differ by one minor version. A worker may be up to three older than they are, and never newer.
      over: '{{ $labels.cluster }}: version skew alert cleared'
      runbook_url: /runbooks/VersionSkewUnsupported
      subjects: '{{ range $at, $one := query (printf `group by (node) (quorum_kubernetes_version_supported{cluster=%q} == 0)` $labels.cluster) | sortByLabel "node" }}{{ if $at }} {{ end }}{{ .Labels.node }}{{ end }}'
      summary: |-
        {{ $labels.cluster }}: Kubernetes does not support {{ with query (printf `max by (node) (quorum_kubernetes_minor_version and quorum_kubernetes_version_supported{cluster=%q} == 0)` $labels.cluster) | sortByLabel "node" -}}
        1.{{ (first .).Value }} on {{ (first .).Labels.node }} beside the other nodes{{ else }}these versions together{{ end }}. Upgrade the oldest

  # NodeListMismatch, from rules/source/essential/microk8s.yaml
  - alert: NodeListMismatch
    expr: |-
      max by (cluster, node) (quorum_kubernetes_node_mismatch)
      unless on (cluster, node) (quorum_kubernetes_node_matches == 1 unless on (job, instance) ALERTS{alertname="SeparateCluster"})
      # A member whose Kubernetes does not run cannot register.
      unless on (cluster, node) max by (cluster, node) (quorum_api_server_ready) == 0
      # NodeHostnameMismatch says to give the host this name back.
      unless on (node) (node_conformity_info and on (job, instance) node_conformity_ok{check="hostname_node"} == 0)
    for: 30m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if query (printf `quorum_kubernetes_node_mismatch{cluster=%q,node=%q,reason="left_over"}` $labels.cluster $labels.node) -}}
        Check that no volume is bound to it, save its labels, and delete the Node. The runbook has the steps.
        {{- else }}Compare the two lists: `gjallarhorn-exporter explain quorum`.{{ end }}
      description: '`kubectl get nodes` and the members of the datastore differ, so the cluster has fewer nodes than one of them shows.'
      nodes: '{{ $labels.node }}'
      over: '{{ $labels.cluster }}: {{ $labels.node }}, node list alert cleared'
      runbook_url: /runbooks/NodeListMismatch
      summary: |-
        {{ $why := "" }}{{ range query (printf `group by (reason) (quorum_kubernetes_node_mismatch{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "reason" }}{{ $why = .Labels.reason }}{{ end -}}
        {{ $labels.cluster }}: {{ if eq $why "no_node" }}member {{ $labels.node }} is no Node of Kubernetes, it runs no pods. Read the log of kubelite there
        {{- else if eq $why "left_over" }}Node {{ $labels.node }} is left over, its address has another name now. Delete it
        {{- else if eq $why "no_member" }}{{ $labels.node }} is labelled as control plane, but is no member of dqlite. See the runbook
        {{- else }}Kubernetes and dqlite disagree about {{ $labels.node }}. See the runbook{{ end }}

  # NodeRoleLabelWrong, from rules/source/essential/microk8s.yaml
  - alert: NodeRoleLabelWrong
    expr: min by (cluster, node) (quorum_kubernetes_labels_ok) == 0
    for: 30m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ with query (printf `group by (object, label) (quorum_kubernetes_wrong_label{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "label" -}}
        Remove it: `microk8s kubectl label node {{ (first .).Labels.object }}{{ range . }} {{ .Labels.label }}-{{ end }}`.
        {{- else }}See which label it is: `gjallarhorn-exporter explain quorum`.{{ end }}
      description: A label does not change what a node does. Whoever trusts it misjudges HA, or restarts a voter as if it were a worker.
      nodes: '{{ $labels.node }}'
      over: '{{ $labels.cluster }}: {{ $labels.node }}, role label alert cleared'
      runbook_url: /runbooks/NodeRoleLabelWrong
      summary: |-
        {{ $labels.cluster }}: {{ $labels.node }} {{ if query (printf `quorum_kubernetes_wrong_label{cluster=%q,node=%q,duty="worker"}` $labels.cluster $labels.node) -}}
        is labelled as control plane, but is a worker{{ else }}is labelled as a worker, but runs the control plane{{ end }}. Remove the label
