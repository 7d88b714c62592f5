# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-house-kubernetes
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-kubernetes"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-house-kubernetes
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (instance) (
          label_replace(
            kube_node_status_condition{condition="Ready",status="true"} == 0
            unless on (node) kube_node_spec_unschedulable == 1,
            "instance", "$1", "node", "(.+)"
          )
        ),
        "alert_id", "/", "instance"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="KubeNodeDown",severity="warning"}
        and on (instance) (
          label_replace(kube_node_status_condition{condition="Ready",status="true"}, "instance", "$1", "node", "(.+)") == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="KubeNodeDown",severity="warning"}
        and on () label_replace(kube_node_status_condition{condition="Ready",status="true"}, "instance", "$1", "node", "(.+)"),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
      alertname: KubeNodeDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (instance, condition) (
          label_replace(
            kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"} == 1,
            "instance", "$1", "node", "(.+)"
          )
        ),
        "alert_id", "/", "instance", "condition"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="KubeNodeEvicting",severity="warning"}
        and on (instance, condition) (
          label_replace(
            kube_node_status_condition{status="true"}
            unless on (node, condition) kube_node_status_condition{status="unknown"} == 1,
            "instance", "$1", "node", "(.+)"
          )
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="KubeNodeEvicting",severity="warning"}
        and on () label_replace(kube_node_status_condition{condition="Ready",status="true"}, "instance", "$1", "node", "(.+)")
        unless on (instance) label_replace(kube_node_status_condition{condition="Ready",status="true"}, "instance", "$1", "node", "(.+)"),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
      alertname: KubeNodeEvicting
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (namespace, app) (
          label_replace(kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0, "app", "$1", "deployment", "(.+)")
          or label_replace(kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0, "app", "$1", "statefulset", "(.+)")
          or label_replace(kube_daemonset_status_number_available == 0 and kube_daemonset_status_desired_number_scheduled > 0, "app", "$1", "daemonset", "(.+)")
        ),
        "alert_id", "/", "namespace", "app"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="AppDown",severity="warning"} < 60
        and (
          gjallarhorn:alert:open{alertname="AppDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="AppDown",severity="warning"}[1d]) >= 900
        )
        and on (namespace, app) (
          (
            label_replace(kube_deployment_status_replicas_available, "app", "$1", "deployment", "(.+)")
            or label_replace(kube_statefulset_status_replicas_ready, "app", "$1", "statefulset", "(.+)")
            or label_replace(kube_daemonset_status_number_available, "app", "$1", "daemonset", "(.+)")
          ) > 0
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="AppDown",severity="warning"}
        and on (namespace, app) (
          (
            label_replace(kube_deployment_status_replicas_available, "app", "$1", "deployment", "(.+)")
            or label_replace(kube_statefulset_status_replicas_ready, "app", "$1", "statefulset", "(.+)")
            or label_replace(kube_daemonset_status_number_available, "app", "$1", "daemonset", "(.+)")
          ) > 0
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="AppDown",severity="warning"}
        and on () kube_deployment_spec_replicas
        unless on (namespace, app) (
          label_replace(kube_deployment_spec_replicas, "app", "$1", "deployment", "(.+)")
          or label_replace(kube_statefulset_replicas, "app", "$1", "statefulset", "(.+)")
          or label_replace(kube_daemonset_status_desired_number_scheduled, "app", "$1", "daemonset", "(.+)")
        ) > 0,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
      alertname: AppDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (namespace, app) (
          label_replace(kube_deployment_status_condition{condition="Progressing",status="false"} == 1, "app", "$1", "deployment", "(.+)")
        ),
        "alert_id", "/", "namespace", "app"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="AppUpdateFailed",severity="warning"}
        and on (namespace, app) (
          label_replace(kube_deployment_status_condition{condition="Progressing"}, "app", "$1", "deployment", "(.+)")
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="AppUpdateFailed",severity="warning"}
        and on () kube_deployment_spec_replicas
        unless on (namespace, app) (
          label_replace(kube_deployment_spec_replicas, "app", "$1", "deployment", "(.+)")
          or label_replace(kube_statefulset_replicas, "app", "$1", "statefulset", "(.+)")
          or label_replace(kube_daemonset_status_desired_number_scheduled, "app", "$1", "daemonset", "(.+)")
        ) > 0,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
      alertname: AppUpdateFailed
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (namespace, pod, instance) (label_replace(kube_pod_info, "instance", "$1", "node", "(.+)"))
        and on (namespace, pod)
        (
          increase(kube_pod_container_status_restarts_total[15m]) > 0
          and on (namespace, pod, container)
          kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
        ),
        "alert_id", "/", "namespace", "pod"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="AppOutOfMemory",severity="warning"}
        and on (namespace, pod) (
          kube_pod_info
          and on (namespace, pod) kube_pod_container_status_restarts_total offset 13m
          and on (namespace, pod) kube_pod_container_status_last_terminated_reason
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="AppOutOfMemory",severity="warning"}
        and on () kube_pod_info
        unless on (namespace, pod) kube_pod_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
      alertname: AppOutOfMemory
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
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
        # Once the alert fires, this keeps it firing.
        or on (namespace, persistentvolumeclaim) (
          100 * min by (namespace, persistentvolumeclaim) (
            (
              kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes
              unless kubelet_volume_stats_used_bytes == 0
            ) < 1.2 * 5 / 100
            and kubelet_volume_stats_available_bytes < 1.2 * 10 * 2^30
          )
        )
        and on (namespace, persistentvolumeclaim) (
          gjallarhorn:alert:open{alertname="VolumeFull",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="VolumeFull",severity="warning"}[1d]) >= 300
        ),
        "alert_id", "/", "namespace", "persistentvolumeclaim"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="VolumeFull",severity="warning"}
        and on (namespace, persistentvolumeclaim) (
          kubelet_volume_stats_available_bytes and kubelet_volume_stats_capacity_bytes
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="VolumeFull",severity="warning"}
        and on () kube_pod_info
        unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
      alertname: VolumeFull
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (namespace, cronjob) (
          (
            kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time
            or kube_cronjob_status_last_schedule_time unless kube_cronjob_status_last_successful_time
          )
          unless kube_cronjob_spec_suspend == 1
        ),
        "alert_id", "/", "namespace", "cronjob"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="CronJobFailing",severity="warning"}
        and on (namespace, cronjob) (
          kube_cronjob_status_last_successful_time >= kube_cronjob_status_last_schedule_time
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="CronJobFailing",severity="warning"}
        and on () kube_pod_info
        unless on (namespace, cronjob) kube_cronjob_spec_suspend == 0,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
      alertname: CronJobFailing
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        100 * sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) / sum(rate(coredns_dns_responses_total[5m])) > 10
        and sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) > 0.2,
        "alert_id", "/"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ClusterDnsFailing",severity="warning"}
        and on () (
          coredns_dns_responses_total
          and on () coredns_dns_responses_total offset 3m
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
      alertname: ClusterDnsFailing
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-kubernetes"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-house-kubernetes
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-kubernetes"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-kubernetes"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-kubernetes"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-house-kubernetes
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-kubernetes"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-kubernetes"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-kubernetes
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-kubernetes"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-kubernetes",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-kubernetes",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-kubernetes"}
    labels:
      alert_group: gjallarhorn-house-kubernetes
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-house-kubernetes
  - alert: KubeNodeDown
    expr: |-
      gjallarhorn:alert:value{alertname="KubeNodeDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="KubeNodeDown",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Check whether the host is up: `ping {{ $labels.instance }}`. If it is, see why: `kubectl describe node {{ $labels.instance }}`.'
      description: Kubernetes starts the pods on other nodes, except those with a volume on this one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="KubeNodeDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="KubeNodeDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="KubeNodeDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} KubeNodeDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.instance }}: lost node alert cleared'
      runbook_url: /runbooks/KubeNodeDown
      summary: '{{ $labels.instance }}: Kubernetes has lost this node, its pods do not run. Check power and network'
  - alert: KubeNodeEvicting
    expr: |-
      gjallarhorn:alert:value{alertname="KubeNodeEvicting",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="KubeNodeEvicting",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See which pods were stopped: `kubectl get pods -A --field-selector status.phase=Failed`. {{ if eq $labels.condition "DiskPressure" }}Then free space on the node.{{ else }}Then give the largest app a limit.{{ end }}'
      description: The node has less {{ if eq $labels.condition "DiskPressure" }}disk space{{ else }}memory{{ end }} left than Kubernetes keeps in reserve. The stopped pods start elsewhere, and the next node may be full soon.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="KubeNodeEvicting",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="KubeNodeEvicting",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="KubeNodeEvicting",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} KubeNodeEvicting/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.instance }}: full {{ if eq $labels.condition "DiskPressure" }}disk{{ else }}memory{{ end }}, stopped pods alert cleared'
      runbook_url: /runbooks/KubeNodeEvicting
      summary: '{{ $labels.instance }}: Kubernetes stops pods on this node, because its {{ if eq $labels.condition "DiskPressure" }}disk is full. Delete files{{ else }}memory is full. Move an app away{{ end }}'
  - alert: AppDown
    expr: |-
      gjallarhorn:alert:value{alertname="AppDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="AppDown",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '`kubectl -n {{ $labels.namespace }} get pods`, then `kubectl -n {{ $labels.namespace }} describe pod NAME`: the last lines say why it does not run.'
      description: None of its pods is ready, so nobody can use it.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AppDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AppDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AppDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AppDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.namespace }}/{{ $labels.app }}: app down alert cleared'
      runbook_url: /runbooks/AppDown
      summary: '{{ $labels.namespace }}/{{ $labels.app }}: has been down for 15 min {{- with query (printf `topk(1, count by (reason) (kube_pod_container_status_waiting_reason{namespace=%q,pod=~"%s-.+"} == 1))` $labels.namespace $labels.app) }} ({{ (first .).Labels.reason }}){{ end -}} . Run kubectl -n {{ $labels.namespace }} get pods'
  - alert: AppUpdateFailed
    expr: |-
      gjallarhorn:alert:value{alertname="AppUpdateFailed",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="AppUpdateFailed",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See why the new pod does not start: `kubectl -n {{ $labels.namespace }} get pods`. To go back: `kubectl -n {{ $labels.namespace }} rollout undo deployment {{ $labels.app }}`, or revert the change in Git.'
      description: Nobody notices yet. If the old pod stops, for example at a reboot, the app is down.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AppUpdateFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AppUpdateFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AppUpdateFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AppUpdateFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.namespace }}/{{ $labels.app }}: failed update alert cleared'
      runbook_url: /runbooks/AppUpdateFailed
      summary: '{{ $labels.namespace }}/{{ $labels.app }}: the new version does not start, the old one still runs. Run kubectl -n {{ $labels.namespace }} get pods'
  - alert: AppOutOfMemory
    expr: |-
      gjallarhorn:alert:value{alertname="AppOutOfMemory",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="AppOutOfMemory",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Compare its use with its limit: `kubectl -n {{ $labels.namespace }} top pod {{ $labels.pod }}`. Then raise `resources.limits.memory`.'
      description: Kubernetes has started it again. If it always needs that much, this repeats.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AppOutOfMemory",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AppOutOfMemory",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AppOutOfMemory",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AppOutOfMemory/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$" "" $labels.pod }}: out of memory alert cleared'
      runbook_url: /runbooks/AppOutOfMemory
      summary: '{{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$" "" $labels.pod }}: was killed, it needs more memory than its limit. Raise the limit'
  - alert: VolumeFull
    expr: |-
      gjallarhorn:alert:value{alertname="VolumeFull",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="VolumeFull",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Delete something in the app, or make the volume larger: `kubectl -n {{ $labels.namespace }} edit pvc {{ $labels.persistentvolumeclaim }}`, `spec.resources.requests.storage`.'
      description: A database on a full volume stops, and may not start again before there is space.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VolumeFull",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VolumeFull",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VolumeFull",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VolumeFull/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: full volume alert cleared'
      runbook_url: /runbooks/VolumeFull
      summary: '{{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: volume is almost full ({{ printf "%.0f" $value }}% left), its app stops next. Make it larger'
  - alert: CronJobFailing
    expr: |-
      gjallarhorn:alert:value{alertname="CronJobFailing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="CronJobFailing",severity="warning"} >= 21600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the log of the last run: `kubectl -n {{ $labels.namespace }} get jobs`, then `kubectl -n {{ $labels.namespace }} logs job/NAME`.'
      description: This CronJob was started, and has not succeeded since.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="CronJobFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="CronJobFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="CronJobFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} CronJobFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.namespace }}/{{ $labels.cronjob }}: failing job alert cleared'
      runbook_url: /runbooks/CronJobFailing
      summary: '{{ $labels.namespace }}/{{ $labels.cronjob }}: {{- with query (printf `(time() - max(kube_cronjob_status_last_successful_time{namespace=%q,cronjob=%q})) / 3600` $labels.namespace $labels.cronjob) }} last success {{ printf "%.0f" (first .).Value }} h ago {{- else }} has never succeeded{{ end -}} . Run kubectl -n {{ $labels.namespace }} get jobs'
  - alert: ClusterDnsFailing
    expr: |-
      gjallarhorn:alert:value{alertname="ClusterDnsFailing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ClusterDnsFailing",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the log: `kubectl -n kube-system logs -l k8s-app=kube-dns --tail 50`. Most often the server that it forwards to does not respond.'
      description: CoreDNS cannot answer (SERVFAIL). Apps that need another name than those in the cluster fail or get slow.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ClusterDnsFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ClusterDnsFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ClusterDnsFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ClusterDnsFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-kubernetes"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: 'cluster: failing DNS alert cleared'
      runbook_url: /runbooks/ClusterDnsFailing
      summary: 'cluster: {{ printf "%.0f" $value }}% of DNS queries fail, apps lose their connections. Check the DNS server of your network'
