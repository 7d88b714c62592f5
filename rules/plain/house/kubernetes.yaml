# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house-kubernetes
  rules:

  # KubeNodeDown, from rules/source/house/kubernetes.yaml
  - alert: KubeNodeDown
    expr: |-
      max by (instance) (
        label_replace(
          max by (node) (kube_node_status_condition{condition="Ready",status="true"} == 0)
          unless on (node) kube_node_spec_unschedulable == 1,
          "instance", "$1", "node", "(.+)"
        )
      )
    for: 10m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $node := $labels.instance | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" -}}
        Check whether the host is up: `ping {{ $node }}`. If it is, see why: `kubectl describe node {{ $node }}`.
      description: Kubernetes starts the pods on other nodes, except those with a volume on this one.
      over: '{{ $labels.instance }}: lost node alert cleared'
      runbook_url: /runbooks/KubeNodeDown
      summary: '{{ $labels.instance }}: Kubernetes has lost this node, its pods do not run. Check power and network'

  # KubeNodeEvicting, from rules/source/house/kubernetes.yaml
  - alert: KubeNodeEvicting
    expr: |-
      max by (instance, condition) (
        label_replace(
          max by (node, condition) (kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"}) == 1,
          "instance", "$1", "node", "(.+)"
        )
      )
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'See which pods were stopped: `kubectl get pods -A --field-selector status.phase=Failed`. {{ if eq $labels.condition "DiskPressure" }}Then free space on the node.{{ else }}Then give the largest app a limit.{{ end }}'
      description: The node has less {{ if eq $labels.condition "DiskPressure" }}disk space{{ else }}memory{{ end }} left than Kubernetes keeps in reserve. The stopped pods start elsewhere, and the next node may be full soon.
      over: '{{ $labels.instance }}: full {{ if eq $labels.condition "DiskPressure" }}disk{{ else }}memory{{ end }}, stopped pods alert cleared'
      runbook_url: /runbooks/KubeNodeEvicting
      summary: '{{ $labels.instance }}: Kubernetes stops pods on this node, because its {{ if eq $labels.condition "DiskPressure" }}disk is full. Delete files{{ else }}memory is full. Move an app away{{ end }}'

  # AppDown, from rules/source/house/kubernetes.yaml
  - alert: AppDown
    expr: |-
      max by (namespace, app) (
        label_replace(kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0, "app", "$1", "deployment", "(.+)")
        or label_replace(kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0, "app", "$1", "statefulset", "(.+)")
        or label_replace(kube_daemonset_status_number_available == 0 and kube_daemonset_status_desired_number_scheduled > 0, "app", "$1", "daemonset", "(.+)")
      )
    for: 15m
    labels:
      severity: warning
    annotations:
      action: '`kubectl -n {{ $labels.namespace }} get pods`, then `kubectl -n {{ $labels.namespace }} describe pod NAME`: the last lines say why it does not run.'
      description: None of its pods is ready, so nobody can use it.
      nodes: |-
        {{ $pods := printf `namespace=%q,pod=~"%s-([0-9]+|[a-z0-9]+-[a-z0-9]{5})"` $labels.namespace $labels.app -}}
        {{ range query (printf `group by (node) (last_over_time(kube_pod_info{%s}[7d]) and on (pod) last_over_time(kube_pod_spec_volumes_persistentvolumeclaims_info{%s}[7d])) and on (node) (min_over_time(kube_node_status_condition{condition="Ready",status="true"}[15m]) == 0 or max_over_time(kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"}[15m]) == 1 or max_over_time(kube_node_spec_unschedulable[15m]) == 1)` $pods $pods) }}{{ .Labels.node }} {{ end }}
      over: '{{ $labels.namespace }}/{{ $labels.app }}: app down alert cleared'
      runbook_url: /runbooks/AppDown
      summary: |-
        {{ $labels.namespace }}/{{ $labels.app }}: has been down for 15 min
        {{- with query (printf `topk(1, count by (reason) (kube_pod_container_status_waiting_reason{namespace=%q,pod=~"%s-.+"} == 1))` $labels.namespace $labels.app) }} ({{ (first .).Labels.reason }}){{ end -}}
        . Run kubectl -n {{ $labels.namespace }} get pods

  # AppUpdateFailed, from rules/source/house/kubernetes.yaml
  - alert: AppUpdateFailed
    expr: |-
      max by (namespace, app) (
        label_replace(kube_deployment_status_condition{condition="Progressing",status="false"} == 1, "app", "$1", "deployment", "(.+)")
      )
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'See why the new pod does not start: `kubectl -n {{ $labels.namespace }} get pods`. Then fix it, or go back to the old version as the runbook says.'
      description: Nobody notices yet. If the old pod stops, for example at a reboot, the app is down.
      over: '{{ $labels.namespace }}/{{ $labels.app }}: failed update alert cleared'
      runbook_url: /runbooks/AppUpdateFailed
      summary: '{{ $labels.namespace }}/{{ $labels.app }}: the new version does not start, the old one still runs. Run kubectl -n {{ $labels.namespace }} get pods'

  # AppOutOfMemory, from rules/source/house/kubernetes.yaml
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
    labels:
      severity: warning
    annotations:
      action: 'Compare its use with its limit: `kubectl -n {{ $labels.namespace }} top pod {{ $labels.pod }}`. Then raise `resources.limits.memory`.'
      description: Kubernetes has started it again. If it always needs that much, this repeats.
      over: '{{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$" "" $labels.pod }}: out of memory alert cleared'
      runbook_url: /runbooks/AppOutOfMemory
      summary: '{{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$" "" $labels.pod }}: was killed, it needs more memory than its limit. Raise the limit'

  # VolumeFull, from rules/source/house/kubernetes.yaml
  - alert: VolumeFull
    expr: |-
      100 * min by (namespace, persistentvolumeclaim) (
        (
          kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes
          unless kubelet_volume_stats_used_bytes == 0
        ) < 5 / 100
        and kubelet_volume_stats_available_bytes < 10 * 2^30
      )
      unless on (namespace, persistentvolumeclaim) (
        last_over_time(kube_persistentvolumeclaim_info{storageclass=~".*(hostpath|local-path).*"}[1h])
        or last_over_time(kube_persistentvolumeclaim_access_mode{access_mode="ReadOnlyMany"}[1h])
      )
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Delete something in the app, or enlarge the claim as the runbook says.
      description: A database on a full volume stops, and may not start again before there is space.
      over: '{{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: full volume alert cleared'
      runbook_url: /runbooks/VolumeFull
      summary: '{{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: volume is {{ range query (printf "vector(100 - %f)" $value) }}{{ printf "%.0f" .Value }}{{ end }} % full, its app stops next. Make it larger'

  # CronJobFailing, from rules/source/house/kubernetes.yaml
  - alert: CronJobFailing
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
        unless max by (namespace, cronjob) (ALERTS{alertname="CronJobFailing"} or changes(kube_cronjob_status_last_schedule_time[6h]) > 1)
      )
    for: 6h
    labels:
      severity: warning
    annotations:
      action: 'Read the log of the last run: `kubectl -n {{ $labels.namespace }} get jobs`, then `kubectl -n {{ $labels.namespace }} logs job/NAME`.'
      description: This CronJob was started, and has not succeeded since.
      over: '{{ $labels.namespace }}/{{ $labels.cronjob }}: failing job alert cleared'
      runbook_url: /runbooks/CronJobFailing
      summary: |-
        {{ $labels.namespace }}/{{ $labels.cronjob }}:
        {{- with query (printf `(time() - max(kube_cronjob_status_last_successful_time{namespace=%q,cronjob=%q})) / 3600` $labels.namespace $labels.cronjob) }} last success {{ printf "%.0f" (first .).Value }} h ago
        {{- else }} has never succeeded{{ end -}}
        . Run kubectl -n {{ $labels.namespace }} get jobs

  # ClusterDnsFailing, from rules/source/house/kubernetes.yaml
  - alert: ClusterDnsFailing
    expr: |-
      100 * sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) / sum(rate(coredns_dns_responses_total[5m])) > 10
      and sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) > 0.2
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'Read the log: `kubectl -n kube-system logs -l k8s-app=kube-dns --tail 50`. Most often the server that it forwards to does not respond.'
      description: CoreDNS cannot answer (SERVFAIL). Apps that need another name than those in the cluster fail or get slow.
      over: 'cluster: failing DNS alert cleared'
      runbook_url: /runbooks/ClusterDnsFailing
      summary: 'cluster: {{ printf "%.0f" $value }}% of DNS queries fail, apps lose their connections. Check the DNS server of your network'
