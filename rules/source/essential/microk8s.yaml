# Kubernetes beside its datastore: the API servers, the versions, and the Nodes compared with the members.
#
# - An API server is ready if one exporter sees that. Its own asks it over loopback.
# - What the datastore or a whole host explains is left to the alerts in quorum.yaml.
# - An upgrade or a reboot takes an API server away for up to three minutes on a Raspberry Pi.
groups:
  - name: gjallarhorn-microk8s
    roles: [quorum]
    terms:
      # Leaves out a node that is a cluster of its own.
      joined: unless on (job, instance) gjallarhorn:fault{alertname="SeparateCluster"}
      # The versions, where the Nodes can be listed: without them the workers are missing.
      minors: quorum_kubernetes_minor_version and on (job, instance) quorum_kubernetes_node_ready
      # The alert is about a node that the cluster no longer has.
      node_removed: |-
        on (cluster) (quorum_kubernetes_node_ready ${joined})
        unless on (cluster, node) (quorum_kubernetes_info ${joined})
      # In a text: what a sample of quorum_api_server_fault says.
      fault: >-
        {{ with .Labels.reason }}{{ if eq . "down" }}does not run
        {{- else if eq . "timeout" }}does not respond
        {{- else if eq . "no_datastore" }}cannot use its datastore{{ else }}is not ready{{ end }}{{ end }}
      # In a text: whether an API server of the cluster, or that of the alert's node, presents an expired certificate.
      expired: query (printf `quorum_api_server_fault{cluster=%q,reason="certificate_expired"}` $labels.cluster)
      expired_here: query (printf `quorum_api_server_fault{cluster=%q,node=%q,reason="certificate_expired"}` $labels.cluster $labels.node)
      # A kubelite that keeps crashing is ready for a moment each time. From its third crash on, those moments do not count.
      api_servers: max by (cluster, node) (quorum_api_server_ready)
      crashes: changes((${api_servers})[15m:30s]) >= 5
      api_down: |-
        label_replace(${api_servers} == 0 or min_over_time((${api_servers})[3m:30s]) == 0 and ${crashes}, "instance", "$1", "node", "(.+)")
      # The same for a Node, from its second crash on, because its alert waits longer.
      nodes: max by (cluster, node) (quorum_kubernetes_node_ready)
      not_ready: |-
        label_replace(
          ${nodes} == 0 or min_over_time((${nodes})[3m:30s]) == 0 and changes((${nodes})[15m:30s]) >= 3,
          "instance", "$1", "node", "(.+)"
        )
      cordoned: label_replace(max by (node) (kube_node_spec_unschedulable) == 1, "instance", "$1", "node", "(.+)")
      claims: kube_pod_spec_volumes_persistentvolumeclaims_info
      # Those of the pods that have no node.
      waiting_claims: (${claims} and on (namespace, pod) kube_pod_info{node=""})
      # In a text: the nodes with an older version than another one.
      behind: >-
        query (printf `max by (node) (quorum_kubernetes_minor_version{cluster=%q} < on (job, instance) group_left () max by (job, instance) (quorum_kubernetes_minor_version))` $labels.cluster) | sortByLabel "node"
    plain_terms:
      joined: unless on (job, instance) ALERTS{alertname="SeparateCluster"}
    # The cluster has another name now, or no exporter expects one any more.
    removed: |-
      on () (quorum_view_authority or gjallarhorn_role_expected{role="quorum"} == 0 unless on () gjallarhorn_role_expected{role="quorum"} == 1)
      unless on (cluster) quorum_view_authority
      unless on () up{job=~".*gjallarhorn-exporter.*"} == 0
    rules:
      - alert: KubernetesDown
        # As long as QuorumLost: the upgrade of a single node ends by itself.
        urgent: true
        for: 5m
        clears_after: 30s
        expr: |-
          max by (cluster) (quorum_api_server_ready ${joined}) == 0
          unless on (cluster) max by (cluster) (quorum_margin ${joined}) < 0
          unless on (cluster) max by (cluster) (quorum_leader_confirmed ${joined}) == 0
        condition: max(quorum_api_server_ready) == 0
        while: max by (cluster) (quorum_api_server_ready ${joined}) == 0
        identity: [cluster]
        healthy: quorum_api_server_ready ${joined}
        tile: Kubernetes is down
        router:
          explains:
            - {alerts: [CertExpiring], with: [file="server.crt"], same: [cluster]}
          explained_by:
            # Kubernetes is not ready without its datastore.
            - {alerts: [QuorumLost, StoreFrozen, EtcdAlarm], same: [cluster]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $faults := query (printf `group by (node, reason) (quorum_api_server_fault{cluster=%q})` $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}: Kubernetes is down
            {{- if ${expired} }}, server.crt has expired. Renew it on each node{{ else }}
            {{- if query (printf `quorum_api_server_fault{cluster=%q,reason="no_datastore"}` $labels.cluster) }}, it cannot use its datastore
            {{- else if query (printf `quorum_margin{cluster=%q} >= 0` $labels.cluster) }}, its datastore has a quorum{{ end -}}
            . Read the log of kubelite{{ with $faults }} on {{ (first .).Labels.node }}{{ end }}{{ end }}
          over: >-
            {{ $labels.cluster }}: Kubernetes down alert cleared
          action: >-
            {{ if ${expired} }}On each node of the control plane: renew the certificates as the runbook says{{ else -}}
            On a node of the control plane: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`{{ end }}. Do not let a node leave,
            and do not remove or reset one.
          description: >-
            No API server is ready. Running pods keep running, but nothing can be started, moved or changed.
          runbook_url: /runbooks/KubernetesDown

      - alert: ApiServerDown
        # `instance` is for the maintenance of that host, and for the alerts that this one explains.
        urgent: true
        for: 5m
        clears_after: 30s
        expr: |-
          ${api_down}
          # The only one of a small cluster may keep crashing too.
          and on (cluster) max_over_time(quorum_api_server_ready[3m]) == 1
          unless on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
        condition: max by (node) (quorum_api_server_ready) == 0
        while: label_replace(${api_servers} == 0, "instance", "$1", "node", "(.+)")
        identity: [cluster, node]
        healthy: quorum_api_server_ready
        removed: |-
          on (cluster) quorum_kubernetes_node_ready
          unless on (cluster, node) quorum_kubernetes_info{duty="control_plane"}
        tile: Kubernetes is down on {node}
        placeholders: {NODE: node}
        router:
          kinds: [about_node]
          explains:
            # The kubelet is in the same process as the API server.
            - {alerts: [KubeNodeDown, NodeNotReady], same: [instance], lingers: true}
          explained_by:
            - {alerts: [QuorumLost, StoreFrozen, EtcdAlarm, KubernetesDown], same: [cluster], lingers: true}
            - {alerts: [QuorumNoTolerance, VoterDown], same_node: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: Kubernetes
            {{ if query (printf `changes(max(quorum_api_server_ready{cluster=%q,node=%q})[15m:30s]) >= 5` $labels.cluster $labels.node) }}keeps crashing{{ else -}}
            {{ with query (printf `group by (reason) (quorum_api_server_fault{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "reason" }}{{ with first . }}${fault}{{ end }}{{ else }}is not ready{{ end }}{{ end }}
            on {{ $labels.node }}{{ if ${expired_here} }}, server.crt has expired. Renew it{{ else }}. Read the log of kubelite there, upgrade no other node{{ end }}
          over: >-
            {{ $labels.cluster }}: {{ $labels.node }}, API server alert cleared
          action: >-
            On {{ $labels.node }}: {{ if ${expired_here} }}renew the certificates as the runbook says{{ else -}}
            `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`. The runbook has the usual causes{{ end }}.
          description: >-
            The API server on this node is not ready, although the host is up. Another node still has one.
          runbook_url: /runbooks/ApiServerDown

      - alert: NodeNotReady
        # Later than ExporterDown, which explains it, and before the alerts of kube-prometheus-stack, which it explains.
        for: 12m
        expr: |-
          ${not_ready}
          # These have other alerts.
          unless on (cluster, node) quorum_kubernetes_node_mismatch
          unless on (cluster, node) max by (cluster, node) (quorum_api_server_ready) == 0
          unless on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
        condition: quorum_kubernetes_node_ready == 0
        while: label_replace(${nodes} == 0, "instance", "$1", "node", "(.+)")
        identity: [cluster, node]
        healthy: quorum_kubernetes_node_ready
        removed: ${node_removed}
        tile: Node {node} is not ready
        placeholders: {NODE: node}
        router:
          kinds: [about_node]
          explained_by:
            # One sick node is one message, whoever reports it.
            - {alerts: [QuorumNoTolerance, VoterDown, GhostMember, ExporterDown], same_node: true}
            - {alerts: [KubeNodeNotReady], same_node: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: Node {{ $labels.node }} is not ready, its pods do not run. Check kubelite and containerd there
          over: >-
            {{ $labels.cluster }}: {{ $labels.node }}, Node not ready alert cleared
          action: >-
            See why: `microk8s kubectl describe node {{ toLower $labels.node | ${quote} }}`. On {{ $labels.node }}:
            `sudo journalctl -u snap.microk8s.daemon-kubelite -u snap.microk8s.daemon-containerd -n 50`.
          description: >-
            Kubernetes starts its pods on other nodes, except those with a volume on this one.
          runbook_url: /runbooks/NodeNotReady

      - alert: KubeNodeDrained
        # Needs kube-state-metrics. A drained node is no fault until a pod waits for it. As long as NodeNotReady, for the same reasons.
        for: 12m
        expr: |-
          ${cordoned}
          and on (node) (
            last_over_time(kube_pod_info[1h])
            and on (namespace, pod) (last_over_time(${claims}[1h]) and on (namespace, persistentvolumeclaim) ${waiting_claims})
          )
        condition: kube_node_spec_unschedulable == 1 and on () kube_pod_info{node=""}
        while: ${cordoned} and on () ${waiting_claims}
        identity: [node]
        healthy: kube_node_spec_unschedulable == 0 or kube_node_spec_unschedulable and on () kube_pod_info and on () ${claims}
        removed: on () kube_node_spec_unschedulable unless on (node) kube_node_spec_unschedulable
        tile: is drained, pods wait for it
        router:
          explained_by:
            - {alerts: [QuorumNoTolerance, VoterDown, GhostMember, ExporterDown], same_node: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}: is drained, pods with a volume on it cannot start. Run kubectl uncordon {{ $labels.instance | ${quote} }}
          over: >-
            {{ $labels.instance }}: drained node alert cleared
          action: >-
            When your work on the node is done: `kubectl uncordon {{ $labels.instance | ${quote} }}`.
          description: >-
            These pods cannot start on another node.
          runbook_url: /runbooks/KubeNodeDrained

      - alert: UpgradeUnfinished
        for: 24h
        expr: |-
          max by (cluster) (
            max by (job, instance, cluster) (quorum_kubernetes_minor_version)
            - min by (job, instance, cluster) (quorum_kubernetes_minor_version)
          ) > 0
        condition: max(quorum_kubernetes_minor_version) > min(quorum_kubernetes_minor_version)
        identity: [cluster]
        healthy: ${minors} ${joined}
        tile: upgrade is unfinished
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: upgrade is unfinished
            {{- with ${behind} }}, {{ (first .).Labels.node }} still has 1.{{ (first .).Value }}
            {{- if gt (len .) 1 }} ({{ len . }} nodes are behind){{ end }}{{ end }}. Finish it
          over: >-
            {{ $labels.cluster }}: unfinished upgrade alert cleared
          action: >-
            See the versions and the order: `gjallarhorn-exporter explain quorum`. Before each node:
            `gjallarhorn-exporter safe-to-stop --wait NODE`.
          description: >-
            The nodes have had different minor versions of Kubernetes for a day. What a manifest may contain depends on the node that
            is asked.
          subjects: >-
            {{ range $at, $one := ${behind} }}{{ if $at }} {{ end }}{{ .Labels.node }}{{ end }}
          runbook_url: /runbooks/UpgradeUnfinished

      - alert: VersionSkewUnsupported
        for: 1h
        expr: min by (cluster) (quorum_kubernetes_version_supported) == 0
        identity: [cluster]
        healthy: quorum_kubernetes_version_supported and on (job, instance) quorum_kubernetes_node_ready ${joined}
        tile: versions are too far apart
        router:
          explains:
            - {alerts: [UpgradeUnfinished], same: [cluster]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: Kubernetes does not support
            {{ with query (printf `max by (node) (quorum_kubernetes_minor_version and quorum_kubernetes_version_supported{cluster=%q} == 0)` $labels.cluster) | sortByLabel "node" -}}
            1.{{ (first .).Value }} on {{ (first .).Labels.node }} beside the other nodes{{ else }}these versions together{{ end }}. Upgrade the oldest
          over: >-
            {{ $labels.cluster }}: version skew alert cleared
          action: >-
            See the versions and the order: `gjallarhorn-exporter explain quorum`. Upgrade by one minor version at a time.
          description: >-
            API servers may differ by one minor version. A worker may be up to three older than they are, and never newer.
          subjects: >-
            {{ range $at, $one := query (printf `group by (node) (quorum_kubernetes_version_supported{cluster=%q} == 0)` $labels.cluster) | sortByLabel "node" }}{{ if $at }} {{ end }}{{ .Labels.node }}{{ end }}
          runbook_url: /runbooks/VersionSkewUnsupported

      - alert: NodeListMismatch
        # A node that joins or leaves is in only one of the lists for some minutes.
        for: 30m
        expr: |-
          max by (cluster, node) (quorum_kubernetes_node_mismatch)
          unless on (cluster, node) (quorum_kubernetes_node_matches == 1 ${joined})
          # A member whose Kubernetes does not run cannot register.
          unless on (cluster, node) max by (cluster, node) (quorum_api_server_ready) == 0
          # NodeHostnameMismatch says to give the host this name back.
          unless on (node) (node_conformity_info and on (job, instance) node_conformity_ok{check="hostname_node"} == 0)
        condition: quorum_kubernetes_node_mismatch == 1
        while: max by (cluster, node) (quorum_kubernetes_node_matches ${joined}) == 0
        identity: [cluster, node]
        healthy: quorum_kubernetes_node_matches == 1 ${joined}
        removed: ${node_removed}
        tile: "{node} is no working member"
        placeholders: {NODE: node}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $why := "" }}{{ range query (printf `group by (reason) (quorum_kubernetes_node_mismatch{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "reason" }}{{ $why = .Labels.reason }}{{ end -}}
            {{ $labels.cluster }}:
            {{ if eq $why "no_node" }}member {{ $labels.node }} is no Node of Kubernetes, it runs no pods. Read the log of kubelite there
            {{- else if eq $why "left_over" }}Node {{ $labels.node }} is left over, its address has another name now. Delete it
            {{- else if eq $why "no_member" }}{{ $labels.node }} is labelled as control plane, but is no member of dqlite. See the runbook
            {{- else }}Kubernetes and dqlite disagree about {{ $labels.node }}. See the runbook{{ end }}
          over: >-
            {{ $labels.cluster }}: {{ $labels.node }}, node list alert cleared
          action: >-
            {{ if query (printf `quorum_kubernetes_node_mismatch{cluster=%q,node=%q,reason="left_over"}` $labels.cluster $labels.node) -}}
            Check that no volume is bound to it, save its labels, and delete the Node. The runbook has the steps.
            {{- else }}Compare the two lists: `gjallarhorn-exporter explain quorum`.{{ end }}
          description: >-
            `kubectl get nodes` and the members of the datastore differ, so the cluster has fewer nodes than one of them shows.
          runbook_url: /runbooks/NodeListMismatch
          nodes: "{{ $labels.node }}"

      - alert: NodeRoleLabelWrong
        for: 30m
        expr: min by (cluster, node) (quorum_kubernetes_labels_ok) == 0
        identity: [cluster, node]
        healthy: quorum_kubernetes_labels_ok ${joined}
        removed: ${node_removed}
        tile: "{node} has a wrong role label"
        placeholders: {NODE: node}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: {{ $labels.node }}
            {{ if query (printf `quorum_kubernetes_wrong_label{cluster=%q,node=%q,duty="worker"}` $labels.cluster $labels.node) -}}
            is labelled as control plane, but is a worker{{ else }}is labelled as a worker, but runs the control plane{{ end }}. Remove the label
          over: >-
            {{ $labels.cluster }}: {{ $labels.node }}, role label alert cleared
          action: >-
            {{ with query (printf `group by (object, label) (quorum_kubernetes_wrong_label{cluster=%q,node=%q})` $labels.cluster $labels.node) | sortByLabel "label" -}}
            Remove it: `microk8s kubectl label node {{ (first .).Labels.object }}{{ range . }} {{ .Labels.label }}-{{ end }}`.
            {{- else }}See which label it is: `gjallarhorn-exporter explain quorum`.{{ end }}
          description: >-
            A label does not change what a node does. Whoever trusts it misjudges HA, or restarts a voter as if it were a worker.
          runbook_url: /runbooks/NodeRoleLabelWrong
          nodes: "{{ $labels.node }}"
