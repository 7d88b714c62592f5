# Apps, volumes and jobs in a cluster. `promtool test rules rules/tests/*.yaml`
rule_files: [../house/kubernetes.yaml]
evaluation_interval: 1m

tests:
  - name: an app is down because its image cannot be pulled
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud"}', values: 1x5 0x100}
      - {series: 'kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud"}', values: 1x120}
      - {series: 'kube_pod_container_status_waiting_reason{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-7d9c5b8f6b-x2x4v",container="app",reason="ImagePullBackOff"}', values: 1x120}
      # Stopped on purpose, and an update that takes eight minutes.
      - {series: 'kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="wiki"}', values: 0x120}
      - {series: 'kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="wiki"}', values: 0x120}
      - {series: 'kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="photos"}', values: 1x5 0x8 1x100}
      - {series: 'kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="photos"}', values: 1x120}
    alert_rule_test:
      - {alertname: AppDown, eval_time: 19m, exp_alerts: []}
      - alertname: AppDown
        eval_time: 22m
        exp_alerts:
          - exp_labels: {app: cloud, namespace: web, severity: warning}
            exp_annotations:
              evidence: "fault 1320 1320 AppDown/warning/web/cloud\ninterval 60"
              summary: "web/cloud: has been down for 15 min (ImagePullBackOff). Run kubectl -n web get pods"
              <<: &app_down
                over: "web/cloud: app down alert cleared"
                action: >-
                  `kubectl -n web get pods`, then `kubectl -n web describe pod NAME`: the last lines say
                  why it does not run.
                description: "None of its pods is ready, so nobody can use it."
                condition: 'kube_deployment_status_replicas_available == 0 or kube_statefulset_status_replicas_ready == 0 or kube_daemonset_status_number_available == 0'
                runbook_url: "/runbooks/AppDown"
              nodes: ""

  - name: an app names the node of its volume only while that node takes no pods
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud"}', values: 0x60}
      - {series: 'kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud"}', values: 1x60}
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-7d9c5b8f6b-x2x4v",node="odin"}', values: 1x2 stale}
      - {series: 'kube_pod_spec_volumes_persistentvolumeclaims_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-7d9c5b8f6b-x2x4v",persistentvolumeclaim="cloud"}', values: 1x2 stale}
      # Another app, whose name begins alike.
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-db-0",node="pi-2"}', values: 1x60}
      - {series: 'kube_pod_spec_volumes_persistentvolumeclaims_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-db-0",persistentvolumeclaim="db"}', values: 1x60}
      - {series: 'kube_node_spec_unschedulable{job="kube-state-metrics",instance="10.1.65.7:8080",node="odin"}', values: 1x20 0x40}
      - {series: 'kube_node_spec_unschedulable{job="kube-state-metrics",instance="10.1.65.7:8080",node="pi-2"}', values: 1x60}
    alert_rule_test:
      - alertname: AppDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {app: cloud, namespace: web, severity: warning}
            exp_annotations:
              <<: *app_down
              evidence: "fault 1200 1200 AppDown/warning/web/cloud\ninterval 60"
              summary: "web/cloud: has been down for 15 min. Run kubectl -n web get pods"
              nodes: "odin "
      - alertname: AppDown
        eval_time: 40m
        exp_alerts:
          - exp_labels: {app: cloud, namespace: web, severity: warning}
            exp_annotations:
              <<: *app_down
              evidence: "fault 2400 2400 AppDown/warning/web/cloud\ninterval 60"
              summary: "web/cloud: has been down for 15 min. Run kubectl -n web get pods"
              nodes: ""

  - name: a database and a service on every node are down
    interval: 1m
    input_series:
      - {series: 'kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",statefulset="db"}', values: 0x120}
      - {series: 'kube_statefulset_replicas{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",statefulset="db"}', values: 1x120}
      - {series: 'kube_daemonset_status_number_available{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="kube-system",daemonset="speaker"}', values: 0x120}
      - {series: 'kube_daemonset_status_desired_number_scheduled{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="kube-system",daemonset="speaker"}', values: 3x120}
    alert_rule_test:
      - {alertname: AppDown, eval_time: 14m, exp_alerts: []}
      - alertname: AppDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {app: db, namespace: web, severity: warning}
            exp_annotations:
              evidence: "fault 1200 1200 AppDown/warning/web/db\ninterval 60"
              summary: "web/db: has been down for 15 min. Run kubectl -n web get pods"
              <<: &app_down_2
                over: "web/db: app down alert cleared"
                action: >-
                  `kubectl -n web get pods`, then `kubectl -n web describe pod NAME`: the last lines say
                  why it does not run.
                description: "None of its pods is ready, so nobody can use it."
                condition: 'kube_deployment_status_replicas_available == 0 or kube_statefulset_status_replicas_ready == 0 or kube_daemonset_status_number_available == 0'
                runbook_url: "/runbooks/AppDown"
                nodes: ""
          - exp_labels: {app: speaker, namespace: kube-system, severity: warning}
            exp_annotations:
              evidence: "fault 1200 1200 AppDown/warning/kube-system/speaker\ninterval 60"
              summary: "kube-system/speaker: has been down for 15 min. Run kubectl -n kube-system get pods"
              <<: &app_down_3
                over: "kube-system/speaker: app down alert cleared"
                action: >-
                  `kubectl -n kube-system get pods`, then `kubectl -n kube-system describe pod NAME`:
                  the last lines say why it does not run.
                description: "None of its pods is ready, so nobody can use it."
                condition: 'kube_deployment_status_replicas_available == 0 or kube_statefulset_status_replicas_ready == 0 or kube_daemonset_status_number_available == 0'
                runbook_url: "/runbooks/AppDown"
                nodes: ""

  - name: kube-state-metrics moves, and the alert about an app stays the same
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud"}', values: 0x40 stale}
      - {series: 'kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud"}', values: 1x120}
      - {series: 'kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.1.88.3:8080",namespace="web",deployment="cloud"}', values: _x43 0x60}
      - {series: 'kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.1.88.3:8080",namespace="web",deployment="cloud"}', values: _x43 1x60}
    promql_expr_test:
      - expr: min_over_time((count(ALERTS{alertname="AppDown",alertstate="firing"}) or vector(0))[45m:1m])
        eval_time: 1h20m
        exp_samples:
          - {labels: '{}', value: 1}

  - name: a new version does not start
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_condition{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud",condition="Progressing",status="false"}', values: 0x5 1x100}
      - {series: 'kube_deployment_status_replicas_available{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud"}', values: 1x120}
      - {series: 'kube_deployment_spec_replicas{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",deployment="cloud"}', values: 1x120}
    alert_rule_test:
      - {alertname: AppUpdateFailed, eval_time: 14m, exp_alerts: []}
      - alertname: AppUpdateFailed
        eval_time: 16m
        exp_alerts:
          - exp_labels: {app: cloud, namespace: web, severity: warning}
            exp_annotations:
              evidence: "fault 960 960 AppUpdateFailed/warning/web/cloud\ninterval 60"
              summary: "web/cloud: the new version does not start, the old one still runs. Run kubectl -n web get pods"
              <<: &app_update_failed
                over: "web/cloud: failed update alert cleared"
                action: >-
                  See why the new pod does not start: `kubectl -n web get pods`. Then fix it, or go back to
                  the old version as the runbook says.
                description: "Nobody notices yet. If the old pod stops, for example at a reboot, the app is down."
                condition: 'max by (namespace, app) (label_replace(kube_deployment_status_condition{condition="Progressing",status="false"} == 1, "app", "$1", "deployment", "(.+)"))'
                runbook_url: "/runbooks/AppUpdateFailed"
      - {alertname: AppDown, eval_time: 1h, exp_alerts: []}

  - name: a container needs more memory than its limit
    interval: 1m
    input_series:
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-7d9c5b8f6b-x2x4v",node="pi-2"}', values: 1x120}
      - {series: 'kube_pod_container_status_restarts_total{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-7d9c5b8f6b-x2x4v",container="app"}', values: 0x5 1x100}
      - {series: 'kube_pod_container_status_last_terminated_reason{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-7d9c5b8f6b-x2x4v",container="app",reason="OOMKilled"}', values: 1x120}
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="db-0",node="odin"}', values: 1x120}
      - {series: 'kube_pod_container_status_restarts_total{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="db-0",container="app"}', values: 3x5 4x100}
      - {series: 'kube_pod_container_status_last_terminated_reason{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="db-0",container="app",reason="OOMKilled"}', values: 1x120}
      # Killed last week, and restarted for another reason.
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="wiki-0",node="pi-2"}', values: 1x120}
      - {series: 'kube_pod_container_status_restarts_total{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="wiki-0",container="app"}', values: 1x120}
      - {series: 'kube_pod_container_status_last_terminated_reason{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="wiki-0",container="app",reason="OOMKilled"}', values: 1x120}
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="photos-0",node="pi-2"}', values: 1x120}
      - {series: 'kube_pod_container_status_restarts_total{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="photos-0",container="app"}', values: 0x5 1x100}
      - {series: 'kube_pod_container_status_last_terminated_reason{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="photos-0",container="app",reason="Error"}', values: 1x120}
    alert_rule_test:
      - {alertname: AppOutOfMemory, eval_time: 5m, exp_alerts: []}
      - alertname: AppOutOfMemory
        eval_time: 7m
        exp_alerts:
          - exp_labels: {instance: odin, namespace: web, pod: db-0, severity: warning}
            exp_annotations:
              evidence: "fault 420 420 AppOutOfMemory/warning/web/db-0\ninterval 60"
              summary: "web/db-0: was killed, it needs more memory than its limit. Raise the limit"
              <<: &app_out_of_memory
                over: "web/db-0: out of memory alert cleared"
                action: >-
                  Compare its use with its limit: `kubectl -n web top pod db-0`. Then raise
                  `resources.limits.memory`.
                description: "Kubernetes has started it again. If it always needs that much, this repeats."
                condition: 'increase(kube_pod_container_status_restarts_total[15m]) > 0 and ignoring (reason) kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1'
                runbook_url: "/runbooks/AppOutOfMemory"
          - exp_labels: {instance: pi-2, namespace: web, pod: cloud-7d9c5b8f6b-x2x4v, severity: warning}
            exp_annotations:
              evidence: "fault 420 420 AppOutOfMemory/warning/web/cloud-7d9c5b8f6b-x2x4v\ninterval 60"
              summary: "web/cloud: was killed, it needs more memory than its limit. Raise the limit"
              <<: &app_out_of_memory_2
                over: "web/cloud: out of memory alert cleared"
                action: >-
                  Compare its use with its limit: `kubectl -n web top pod cloud-7d9c5b8f6b-x2x4v`. Then
                  raise `resources.limits.memory`.
                description: "Kubernetes has started it again. If it always needs that much, this repeats."
                condition: 'increase(kube_pod_container_status_restarts_total[15m]) > 0 and ignoring (reason) kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1'
                runbook_url: "/runbooks/AppOutOfMemory"
      - {alertname: AppOutOfMemory, eval_time: 1h, exp_alerts: []}

  - name: a container is killed while kube-state-metrics gets a new pod
    interval: 1m
    input_series:
      - {series: 'kube_pod_info{instance="10.1.65.8:8080",namespace="web",pod="db-0",node="odin"}', values: _x6 1x10}
      - {series: 'kube_pod_container_status_restarts_total{instance="10.1.65.7:8080",namespace="web",pod="db-0",container="app"}', values: 0x4 stale}
      - {series: 'kube_pod_container_status_restarts_total{instance="10.1.65.8:8080",namespace="web",pod="db-0",container="app"}', values: _x6 1x10}
      - {series: 'kube_pod_container_status_last_terminated_reason{instance="10.1.65.8:8080",namespace="web",pod="db-0",container="app",reason="OOMKilled"}', values: _x6 1x10}
    promql_expr_test:
      - {eval_time: 8m, expr: 'count by (pod) (ALERTS{alertname="AppOutOfMemory"})', exp_samples: [{labels: '{pod="db-0"}', value: 1}]}

  - name: a volume is almost full
    interval: 1m
    input_series:
      - {series: 'kubelet_volume_stats_available_bytes{job="kubelet",instance="odin",namespace="web",persistentvolumeclaim="data-db-0"}', values: 644245094x120}
      - {series: 'kubelet_volume_stats_capacity_bytes{job="kubelet",instance="odin",namespace="web",persistentvolumeclaim="data-db-0"}', values: 21474836480x120}
      - {series: 'kube_persistentvolumeclaim_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",persistentvolumeclaim="data-db-0",storageclass="zfs"}', values: 1x120}
      # Folders on the disk of the node, which is full. And a large volume with 60 GiB free.
      - {series: 'kubelet_volume_stats_available_bytes{job="kubelet",instance="odin",namespace="web",persistentvolumeclaim="cache-0"}', values: 536870912x120}
      - {series: 'kubelet_volume_stats_capacity_bytes{job="kubelet",instance="odin",namespace="web",persistentvolumeclaim="cache-0"}', values: 31138512896x120}
      - {series: 'kube_persistentvolumeclaim_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",persistentvolumeclaim="cache-0",storageclass="microk8s-hostpath"}', values: 1x120}
      - {series: 'kubelet_volume_stats_available_bytes{job="kubelet",instance="odin",namespace="web",persistentvolumeclaim="cache-1"}', values: 536870912x120}
      - {series: 'kubelet_volume_stats_capacity_bytes{job="kubelet",instance="odin",namespace="web",persistentvolumeclaim="cache-1"}', values: 31138512896x120}
      - {series: 'kube_persistentvolumeclaim_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",persistentvolumeclaim="cache-1",storageclass="openebs-hostpath"}', values: 1x120}
      - {series: 'kubelet_volume_stats_available_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="films"}', values: 64424509440x120}
      - {series: 'kubelet_volume_stats_capacity_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="films"}', values: 2147483648000x120}
      - {series: 'kube_persistentvolumeclaim_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="media",persistentvolumeclaim="films",storageclass="zfs"}', values: 1x120}
    alert_rule_test:
      - {alertname: VolumeFull, eval_time: 4m, exp_alerts: []}
      - alertname: VolumeFull
        eval_time: 6m
        exp_alerts:
          - exp_labels: {namespace: web, persistentvolumeclaim: data-db-0, severity: warning}
            exp_annotations:
              evidence: "fault 360 360 VolumeFull/warning/web/data-db-0\ninterval 60"
              summary: "web/data-db-0: volume is 97 % full, its app stops next. Make it larger"
              <<: &volume_full
                over: "web/data-db-0: full volume alert cleared"
                action: >-
                  Delete something in the app, or enlarge the claim as the runbook says.
                description: "A database on a full volume stops, and may not start again before there is space."
                condition: '100 * kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < 5'
                runbook_url: "/runbooks/VolumeFull"
