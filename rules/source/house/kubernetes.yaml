# Kubernetes, from kube-state-metrics 2.8 or newer, the kubelet and CoreDNS 1.8.5 or newer, as kube-prometheus-stack scrapes them.
#
# How these rules are made:
# - One alert per app, not per pod: most apps at home have one.
# - No label of kube-state-metrics' own pod stays in an alert. When that pod moves, the alert goes on.
# - An alert about a node has its name in `instance`, like those of the exporters.
groups:
  - name: gjallarhorn-house-kubernetes
    terms:
      ready_nodes: label_replace(max by (node) (kube_node_status_condition{condition="Ready",status="true"}), "instance", "$1", "node", "(.+)")
      closed_nodes: >-
        min_over_time(kube_node_status_condition{condition="Ready",status="true"}[15m]) == 0
        or max_over_time(kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"}[15m]) == 1
        or max_over_time(kube_node_spec_unschedulable[15m]) == 1
      # Of each app.
      ready_pods: |-
        label_replace(kube_deployment_status_replicas_available, "app", "$1", "deployment", "(.+)")
        or label_replace(kube_statefulset_status_replicas_ready, "app", "$1", "statefulset", "(.+)")
        or label_replace(kube_daemonset_status_number_available, "app", "$1", "daemonset", "(.+)")
      wanted_pods: |-
        label_replace(kube_deployment_spec_replicas, "app", "$1", "deployment", "(.+)")
        or label_replace(kube_statefulset_replicas, "app", "$1", "statefulset", "(.+)")
        or label_replace(kube_daemonset_status_desired_number_scheduled, "app", "$1", "daemonset", "(.+)")
      # It was deleted, or scaled to 0.
      app_gone: |-
        on () kube_deployment_spec_replicas
        unless on (namespace, app) (
          ${wanted_pods}
        ) > 0
      # Of each volume. Raw block volumes report nothing as available and nothing as used.
      free_share: |-
        kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes
        unless kubelet_volume_stats_used_bytes == 0
      percent_failed: |-
        100 * sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) / sum(rate(coredns_dns_responses_total[5m]))
    recorded: [ready_pods]
    rules:
      - alert: KubeNodeDown
        # A node that was drained for maintenance is down on purpose, and counts as removed.
        for: 10m
        expr: |-
          max by (instance) (
            label_replace(
              max by (node) (kube_node_status_condition{condition="Ready",status="true"} == 0)
              unless on (node) kube_node_spec_unschedulable == 1,
              "instance", "$1", "node", "(.+)"
            )
          )
        identity: [instance]
        healthy: ${ready_nodes} == 1
        removed: on () ${ready_nodes}
        tile: Kubernetes has lost it
        placeholders: {HOST: host, node NAME: instance, NODE: instance}
        router:
          kinds: [about_node]
          waits_for_cause: [{for: 5m}]
          explains_no_data: 2
          explains:
            - {alerts: [NodeNotReady, ScrapeFailing], same: [instance], lingers: true}
          explained_by:
            - {alerts: [QuorumNoTolerance, VoterDown, GhostMember, ExporterDown], same_node: true}
            - {alerts: [KubeNodeNotReady], same_node: true}
            - {alerts: [ApiServerDown, NodeNotReady], same_node: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}: Kubernetes has lost this node, its pods do not run. Check power and network
          over: >-
            {{ $labels.instance }}: lost node alert cleared
          action: >-
            {{ $node := $labels.instance | ${quote} -}}
            Check whether the host is up: `ping {{ $node }}`. If it is, see why: `kubectl describe node {{ $node }}`.
          description: >-
            Kubernetes starts the pods on other nodes, except those with a volume on this one.
          runbook_url: /runbooks/KubeNodeDown

      - alert: KubeNodeEvicting
        for: 10m
        expr: |-
          max by (instance, condition) (
            label_replace(
              max by (node, condition) (kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"}) == 1,
              "instance", "$1", "node", "(.+)"
            )
          )
        identity: [instance, condition]
        healthy: |-
          label_replace(
            max by (node, condition) (kube_node_status_condition{status="true"})
            unless on (node, condition) kube_node_status_condition{status="unknown"} == 1,
            "instance", "$1", "node", "(.+)"
          )
        removed: |-
          on () ${ready_nodes}
          unless on (instance) ${ready_nodes}
        tile: Kubernetes stops its pods
        router:
          explains:
            - {alerts: [HostMemoryLow], if: [condition="MemoryPressure"], same: [instance], router_only: true}
          explained_by:
            - {alerts: [HostOutOfMemory, HostMemoryLow], if: [condition="MemoryPressure"], same: [instance], lingers: true}
            # The kubelet takes pods again only five minutes after there is space.
            - {alerts: [HostDiskFull], if: [condition="DiskPressure"], same_node: true, same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}: Kubernetes stops pods on this node, because its
            {{ if eq $labels.condition "DiskPressure" }}disk is full. Delete files{{ else }}memory is full. Move an app away{{ end }}
          over: >-
            {{ $labels.instance }}: full {{ if eq $labels.condition "DiskPressure" }}disk{{ else }}memory{{ end }}, stopped pods alert cleared
          action: >-
            See which pods were stopped: `kubectl get pods -A --field-selector status.phase=Failed`.
            {{ if eq $labels.condition "DiskPressure" }}Then free space on the node.{{ else }}Then give the largest app a limit.{{ end }}
          description: >-
            The node has less {{ if eq $labels.condition "DiskPressure" }}disk space{{ else }}memory{{ end }} left than Kubernetes keeps
            in reserve. The stopped pods start elsewhere, and the next node may be full soon.
          runbook_url: /runbooks/KubeNodeEvicting

      - alert: AppDown
        # A pod that keeps crashing is ready for a moment after each start. That is no health, and does not start the wait anew.
        for: 15m
        clears_after: 1m
        expr: |-
          max by (namespace, app) (
            label_replace(kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0, "app", "$1", "deployment", "(.+)")
            or label_replace(kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0, "app", "$1", "statefulset", "(.+)")
            or label_replace(kube_daemonset_status_number_available == 0 and kube_daemonset_status_desired_number_scheduled > 0, "app", "$1", "daemonset", "(.+)")
          )
        condition: |-
          kube_deployment_status_replicas_available == 0 or kube_statefulset_status_replicas_ready == 0 or kube_daemonset_status_number_available == 0
        identity: [namespace, app]
        healthy: ${ready_pods} > 0
        answers: ${ready_pods}
        removed: ${app_gone}
        tile: "{app} is down"
        placeholders: {NAMESPACE: namespace}
        router:
          kinds: [about_any_program, about_pods]
          explains:
            - {alerts: [AppUpdateFailed], same: [namespace, app]}
          explained_by:
            # An app whose volume is on that node. One that could have started on another node names none, and is news.
            - alerts: [QuorumNoTolerance, VoterDown, GhostMember, ApiServerDown, NodeNotReady, KubeNodeDown, KubeNodeNotReady,
                KubeNodeUnreachable, KubeNodeDrained]
              same_node: true
            - {alerts: [KubeNodeEvicting, HostDiskFull], same_node: true, same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ $labels.app }}: has been down for ${for}
            {{- with query (printf `topk(1, count by (reason) (kube_pod_container_status_waiting_reason{namespace=%q,pod=~"%s-.+"} == 1))` $labels.namespace $labels.app) }} ({{ (first .).Labels.reason }}){{ end -}}
            . Run kubectl -n {{ $labels.namespace }} get pods
          over: >-
            {{ $labels.namespace }}/{{ $labels.app }}: app down alert cleared
          action: >-
            `kubectl -n {{ $labels.namespace }} get pods`, then `kubectl -n {{ $labels.namespace }} describe pod NAME`: the last lines
            say why it does not run.
          description: >-
            None of its pods is ready, so nobody can use it.
          runbook_url: /runbooks/AppDown
          # The nodes on which its pods with a volume have run, if those took no pods within the last 15 minutes. The router lists the
          # app under the alert about that node, and holds it back in its maintenance.
          nodes: >-
            {{ $pods := printf `namespace=%q,pod=~"%s-([0-9]+|[a-z0-9]+-[a-z0-9]{5})"` $labels.namespace $labels.app -}}
            {{ range query (printf `group by (node) (last_over_time(kube_pod_info{%s}[7d]) and on (pod) last_over_time(kube_pod_spec_volumes_persistentvolumeclaims_info{%s}[7d])) and on (node) (${closed_nodes})` $pods $pods) }}{{ .Labels.node }} {{ end }}

      - alert: AppUpdateFailed
        # Kubernetes gives up after ten minutes and keeps the old pods.
        for: 10m
        expr: |-
          max by (namespace, app) (
            label_replace(kube_deployment_status_condition{condition="Progressing",status="false"} == 1, "app", "$1", "deployment", "(.+)")
          )
        identity: [namespace, app]
        healthy: label_replace(kube_deployment_status_condition{condition="Progressing"}, "app", "$1", "deployment", "(.+)")
        removed: ${app_gone}
        tile: update of {app} has failed
        placeholders: {NAMESPACE: namespace, deployment NAME: app}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ $labels.app }}: the new version does not start, the old one still runs.
            Run kubectl -n {{ $labels.namespace }} get pods
          over: >-
            {{ $labels.namespace }}/{{ $labels.app }}: failed update alert cleared
          action: >-
            See why the new pod does not start: `kubectl -n {{ $labels.namespace }} get pods`. Then fix it, or go back to the old
            version as the runbook says.
          description: >-
            Nobody notices yet. If the old pod stops, for example at a reboot, the app is down.
          runbook_url: /runbooks/AppUpdateFailed

      - alert: AppOutOfMemory
        expr: |-
          max by (namespace, pod, instance) (label_replace(max by (namespace, pod, node) (kube_pod_info), "instance", "$1", "node", "(.+)"))
          and on (namespace, pod)
          (
            (
              increase(kube_pod_container_status_restarts_total[15m]) > 0
              # The kill may come while kube-state-metrics gets a new pod, whose series are new ones.
              or max by (namespace, pod, container) (kube_pod_container_status_restarts_total)
              > min by (namespace, pod, container) (min_over_time(kube_pod_container_status_restarts_total[15m]))
            )
            and on (namespace, pod, container)
            kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
          )
        condition: |-
          increase(kube_pod_container_status_restarts_total[15m]) > 0 and ignoring (reason) kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
        identity: [namespace, pod]
        # A Deployment is known by its name.
        subject: |-
          label_replace(label_join(kube_pod_info, "alert_subject", "/", "namespace", "pod"), "alert_subject", "$1", "alert_subject", "(.+)-[b-df-hj-np-tv-z2-9]{6,10}-.{5}")
        healthy: |-
          kube_pod_info
          and on (namespace, pod) kube_pod_container_status_restarts_total offset 13m
          and on (namespace, pod) kube_pod_container_status_last_terminated_reason
        removed: |-
          on () kube_pod_info
          unless on (namespace, pod) kube_pod_info
        tile: "{pod} ran out of RAM"
        placeholders: {NAMESPACE: namespace, NAME: pod}
        router:
          explains:
            # The kernel counts it, and Kubernetes has the name of the pod.
            - {alerts: [HostOutOfMemory, HostMemoryLimitReached], same: [instance], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$" "" $labels.pod }}: was killed, it needs more memory
            than its limit. Raise the limit
          over: >-
            {{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$" "" $labels.pod }}: out of memory alert cleared
          action: >-
            ${current_labels}
            Compare its use with its limit: `kubectl -n {{ $labels.namespace }} top pod {{ $labels.pod }}`. Then raise
            `resources.limits.memory`.
          description: >-
            Kubernetes has started it again. If it always needs that much, this repeats.
          runbook_url: /runbooks/AppOutOfMemory

      - alert: VolumeFull
        # Volumes that are folders on the node's disk all report the numbers of that disk: one full disk, thirty alerts. HostDiskFull has
        # it. Nothing is written to a read-only volume. The value is in percent.
        numbers: {percent: 5, gibibytes: 10}
        settings: {limits: {percent: 1 to 50 % left, gibibytes: 0.1 to 10000 GiB left}, hint: It fires if both are reached}
        for: 5m
        expr: |-
          100 * min by (namespace, persistentvolumeclaim) (
            (
              ${free_share}
            ) < ${percent} / 100
            and kubelet_volume_stats_available_bytes < ${gibibytes} * 2^30
          )
          unless on (namespace, persistentvolumeclaim) (
            last_over_time(kube_persistentvolumeclaim_info{storageclass=~".*(hostpath|local-path).*"}[1h])
            or last_over_time(kube_persistentvolumeclaim_access_mode{access_mode="ReadOnlyMany"}[1h])
          )
        condition: 100 * kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < ${percent}
        while: |-
          100 * min by (namespace, persistentvolumeclaim) (
            (
              ${free_share}
            ) < 1.2 * ${percent} / 100
            and kubelet_volume_stats_available_bytes < 1.2 * ${gibibytes} * 2^30
          )
        identity: [namespace, persistentvolumeclaim]
        healthy: kubelet_volume_stats_available_bytes and kubelet_volume_stats_capacity_bytes
        removed: |-
          on () kube_pod_info
          unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_info
        tile: volume {persistentvolumeclaim} is nearly full
        graph:
          title: Free space
          unit: B
          hours: 168
          labels: [persistentvolumeclaim, namespace]
          value: min(kubelet_volume_stats_available_bytes{@})
          threshold: clamp_max(min(kubelet_volume_stats_capacity_bytes{@}) * ${percent} / 100, ${gibibytes} * 2^30)
        placeholders: {NAMESPACE: namespace, NAME: persistentvolumeclaim}
        router:
          explains:
            - {alerts: [KubePersistentVolumeFillingUp], with: [severity="warning"], same: [namespace, persistentvolumeclaim]}
          explained_by:
            - {alerts: [KubePersistentVolumeFillingUp], with: [severity="critical"], same: [namespace, persistentvolumeclaim]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: volume is
            {{ range query (printf "vector(100 - %f)" $value) }}{{ printf "%.0f" .Value }}{{ end }} % full, its app stops next. Make it larger
          over: >-
            {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: full volume alert cleared
          action: >-
            Delete something in the app, or enlarge the claim as the runbook says.
          description: >-
            A database on a full volume stops, and may not start again before there is space.
          runbook_url: /runbooks/VolumeFull

      - alert: CronJobFailing
        # Ends with the next success. A failed job that is still listed is no problem by itself. Six hours: a job of the night is
        # reported in the morning, and a long one may run for hours.
        for: 6h
        expr: |-
          max by (namespace, cronjob) (
            (
              kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time
              or kube_cronjob_status_last_schedule_time unless kube_cronjob_status_last_successful_time
            )
            unless kube_cronjob_spec_suspend == 1
          )
          # The first run after a success has not failed while it runs, for 18 hours.
          unless (
            max by (namespace, cronjob) (kube_cronjob_status_active > 0 and time() - kube_cronjob_status_last_schedule_time < 64800)
            unless max by (namespace, cronjob) (${lasted} or changes(kube_cronjob_status_last_schedule_time[6h]) > 1)
          )
        condition: kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time
        identity: [namespace, cronjob]
        healthy: kube_cronjob_status_last_successful_time >= kube_cronjob_status_last_schedule_time
        removed: |-
          on () kube_pod_info
          unless on (namespace, cronjob) kube_cronjob_spec_suspend == 0
        tile: CronJob {cronjob} fails
        placeholders: {NAMESPACE: namespace, cronjob/NAME: cronjob}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ $labels.cronjob }}:
            {{- with query (printf `(time() - max(kube_cronjob_status_last_successful_time{namespace=%q,cronjob=%q})) / 3600` $labels.namespace $labels.cronjob) }} last success {{ printf "%.0f" (first .).Value }} h ago
            {{- else }} has never succeeded{{ end -}}
            . Run kubectl -n {{ $labels.namespace }} get jobs
          over: >-
            {{ $labels.namespace }}/{{ $labels.cronjob }}: failing job alert cleared
          action: >-
            Read the log of the last run: `kubectl -n {{ $labels.namespace }} get jobs`, then
            `kubectl -n {{ $labels.namespace }} logs job/NAME`.
          description: >-
            This CronJob was started, and has not succeeded since.
          runbook_url: /runbooks/CronJobFailing

      - alert: ClusterDnsFailing
        # The value is in percent. Without the second half, three failures in a quiet night would be many.
        numbers: {percent: 10, per_second: 0.2}
        settings:
          threshold: percent
          limits: {percent: 2 to 90 % of the queries, per_second: 0.01 to 1000 failures a second}
        for: 10m
        expr: |-
          ${percent_failed} > ${percent}
          and sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) > ${per_second}
        identity: []
        healthy: |-
          coredns_dns_responses_total
          and on () coredns_dns_responses_total offset 3m
        # CoreDNS is no longer scraped.
        removed: on () up unless on () (up and on (job) present_over_time(coredns_dns_responses_total{rcode="NOERROR"}[1d]))
        tile: cluster's DNS fails
        router:
          explained_by:
            - {alerts: [GatewayDown, InternetDown, DnsDown], same: [cluster], lingers: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            cluster: {{ printf "%.0f" $value }}% of DNS queries fail, apps lose their connections. Check the DNS server of your network
          over: "cluster: failing DNS alert cleared"
          action: >-
            Read the log: `kubectl -n kube-system logs -l k8s-app=kube-dns --tail 50`. Most often the server that it forwards to does not
            respond.
          description: >-
            CoreDNS cannot answer (SERVFAIL). Apps that need another name than those in the cluster fail or get slow.
          runbook_url: /runbooks/ClusterDnsFailing
