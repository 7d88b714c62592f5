# Kubernetes, from kube-state-metrics 2.8 or newer, the kubelet and CoreDNS 1.8.5 or newer, as kube-prometheus-stack scrapes them.
#
# How these rules are made:
# - One alert per app, not per pod: most apps at home have one.
# - No label of kube-state-metrics' own pod stays in an alert. When that pod moves, the alert would be reported as cleared and fire again.
# - An alert about a node has its name in `instance`, like those of the exporters.
groups:
  - name: gjallarhorn-house-kubernetes
    rules:
      - alert: KubeNodeDown
        # A node that was drained for maintenance is down on purpose.
        expr: >-
          max by (instance) (
            label_replace(
              kube_node_status_condition{condition="Ready",status="true"} == 0
              unless on (node) kube_node_spec_unschedulable == 1,
              "instance", "$1", "node", "(.+)"
            )
          )
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.instance }}: Kubernetes has lost this node, its pods do not run. Check power and network
          over: >-
            {{ $labels.instance }}: lost node alert cleared
          action: >-
            Check whether the host is up: `ping {{ $labels.instance }}`. If it is, see why: `kubectl describe node {{ $labels.instance }}`.
          description: >-
            Kubernetes starts the pods on other nodes, except those with a volume on this one.
          runbook_url: /runbooks/KubeNodeDown

      - alert: KubeNodeEvicting
        expr: >-
          max by (instance, condition) (
            label_replace(
              kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"} == 1,
              "instance", "$1", "node", "(.+)"
            )
          )
        for: 10m
        keep_firing_for: 10m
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
        expr: >-
          max by (namespace, app) (
            label_replace(kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0, "app", "$1", "deployment", "(.+)")
            or label_replace(kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0, "app", "$1", "statefulset", "(.+)")
            or label_replace(kube_daemonset_status_number_available == 0 and kube_daemonset_status_desired_number_scheduled > 0, "app", "$1", "daemonset", "(.+)")
          )
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ $labels.app }}: has been down for 15 min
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

      - alert: AppUpdateFailed
        # Kubernetes gives up after ten minutes and keeps the old pods.
        expr: >-
          max by (namespace, app) (
            label_replace(kube_deployment_status_condition{condition="Progressing",status="false"} == 1, "app", "$1", "deployment", "(.+)")
          )
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ $labels.app }}: the new version does not start, the old one still runs.
            Run kubectl -n {{ $labels.namespace }} get pods
          over: >-
            {{ $labels.namespace }}/{{ $labels.app }}: failed update alert cleared
          action: >-
            See why the new pod does not start: `kubectl -n {{ $labels.namespace }} get pods`. To go back:
            `kubectl -n {{ $labels.namespace }} rollout undo deployment {{ $labels.app }}`, or revert the change in Git.
          description: >-
            Nobody notices yet. If the old pod stops, for example at a reboot, the app is down.
          runbook_url: /runbooks/AppUpdateFailed

      - alert: AppOutOfMemory
        expr: >-
          max by (namespace, pod, instance) (label_replace(kube_pod_info, "instance", "$1", "node", "(.+)"))
          and on (namespace, pod)
          (
            increase(kube_pod_container_status_restarts_total[15m]) > 0
            and on (namespace, pod, container)
            kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
          )
        keep_firing_for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$" "" $labels.pod }}: was killed, it needs more memory
            than its limit. Raise the limit
          over: >-
            {{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$" "" $labels.pod }}: out of memory alert cleared
          action: >-
            Compare its use with its limit: `kubectl -n {{ $labels.namespace }} top pod {{ $labels.pod }}`. Then raise
            `resources.limits.memory`.
          description: >-
            Kubernetes has started it again. If it always needs that much, this repeats.
          runbook_url: /runbooks/AppOutOfMemory

      - alert: VolumeFull
        # Volumes that are folders on the node's disk all report the numbers of that disk: one full disk, thirty alerts. HostDiskFull has
        # it. The value is in percent.
        expr: >-
          100 * min by (namespace, persistentvolumeclaim) (
            kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < 0.05
            and kubelet_volume_stats_available_bytes < 10 * 2^30
          )
          unless on (namespace, persistentvolumeclaim)
          kube_persistentvolumeclaim_info{storageclass=~".*(hostpath|local-path).*"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: volume is almost full ({{ printf "%.0f" $value }}% left), its
            app stops next. Make it larger
          over: >-
            {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: full volume alert cleared
          action: >-
            Delete something in the app, or make the volume larger:
            `kubectl -n {{ $labels.namespace }} edit pvc {{ $labels.persistentvolumeclaim }}`, `spec.resources.requests.storage`.
          description: >-
            A database on a full volume stops, and may not start again before there is space.
          runbook_url: /runbooks/VolumeFull

      - alert: CronJobFailing
        # Ends with the next success. A failed job that is still listed is no problem by itself. Six hours: a job of the night is
        # reported in the morning, and a long one may run for hours.
        expr: >-
          max by (namespace, cronjob) (
            (
              kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time
              or kube_cronjob_status_last_schedule_time unless kube_cronjob_status_last_successful_time
            )
            unless kube_cronjob_spec_suspend == 1
          )
        for: 6h
        keep_firing_for: 5m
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
        expr: >-
          100 * sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) / sum(rate(coredns_dns_responses_total[5m])) > 10
          and sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) > 0.2
        for: 10m
        keep_firing_for: 5m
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
