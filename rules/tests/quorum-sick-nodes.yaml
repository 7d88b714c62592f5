# Nodes that crash again and again, or are drained. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/microk8s.yaml]
evaluation_interval: 1m

tests:
  - name: kubelite runs for one minute of three; two restarts are no fault
    interval: 1m
    input_series:
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 1x40}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1x19}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-3"}', values: 1 0 0 0 1 1 0 0 0 1x31}
      # Workers.
      - {series: 'quorum_kubernetes_node_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-4"}', values: 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1 0 0 1x19}
      - {series: 'quorum_kubernetes_node_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-5"}', values: 1 0 0 0 1 1 0 0 0 1x31}
    alert_rule_test:
      - {alertname: ApiServerDown, eval_time: 11m}
      - alertname: ApiServerDown
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-2, instance: pi-2}
            exp_annotations:
              evidence: "fault 720 720 ApiServerDown/warning/microk8s/pi-2\ninterval 60"
              summary: "microk8s: Kubernetes keeps crashing on pi-2. Read the log of kubelite there, upgrade no other node"
              over: "microk8s: pi-2, API server alert cleared"
              action: "On pi-2: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`. The runbook has the usual causes."
              description: "The API server on this node is not ready, although the host is up. Another node still has one."
              condition: 'max by (node) (quorum_api_server_ready) == 0'
              runbook_url: /runbooks/ApiServerDown
    promql_expr_test:
      - expr: group by (alertname, instance) (ALERTS{alertstate="firing",alertname!="Watchdog"})
        eval_time: 18m
        exp_samples: [{labels: '{alertname="ApiServerDown",instance="pi-2"}', value: 1}, {labels: '{alertname="NodeNotReady",instance="pi-4"}', value: 1}]
      - expr: group by (alertname, instance) (ALERTS{alertstate="firing",alertname!="Watchdog"})
        eval_time: 27m
        exp_samples: []

  - name: a drained node is a fault only while a pod waits for its volume there
    interval: 1m
    input_series:
      - {series: 'kube_node_spec_unschedulable{job="kube-state-metrics",instance="10.1.65.7:8080",node="odin"}', values: 0 1x90 0x10}
      - {series: 'kube_node_spec_unschedulable{job="kube-state-metrics",instance="10.1.65.7:8080",node="pi-2"}', values: 1x100}
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-a",node="odin"}', values: 1 stale}
      - {series: 'kube_pod_spec_volumes_persistentvolumeclaims_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-a",persistentvolumeclaim="cloud"}', values: 1 stale}
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-b"}', values: _ 1x90 stale}
      - {series: 'kube_pod_spec_volumes_persistentvolumeclaims_info{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",pod="cloud-b",persistentvolumeclaim="cloud"}', values: _ 1x100}
      # The pod of kube-state-metrics before this one.
      - {series: 'kube_pod_info{job="kube-state-metrics",instance="10.1.65.6:8080",namespace="web",pod="cloud-a",node="odin"}', values: 1 stale}
      - {series: 'kube_node_spec_unschedulable{job="kube-state-metrics",instance="10.1.65.6:8080",node="odin"}', values: 0 1}
    alert_rule_test:
      - {alertname: KubeNodeDrained, eval_time: 12m, exp_alerts: []}
      - alertname: KubeNodeDrained
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, instance: odin, node: odin}
            exp_annotations:
              evidence: "fault 780 780 KubeNodeDrained/warning/odin\ninterval 60"
              summary: "odin: is drained, pods with a volume on it cannot start. Run kubectl uncordon odin"
              over: "odin: drained node alert cleared"
              action: "When your work on the node is done: `kubectl uncordon odin`."
              description: "These pods cannot start on another node."
              condition: 'kube_node_spec_unschedulable == 1 and on () kube_pod_info{node=""}'
              runbook_url: /runbooks/KubeNodeDrained
    promql_expr_test:
      - expr: group by (alertname, instance) (ALERTS{alertstate="firing",alertname!="Watchdog"})
        eval_time: 85m
        exp_samples: [{labels: '{alertname="KubeNodeDrained",instance="odin"}', value: 1}]
      - expr: group by (alertname, instance) (ALERTS{alertstate="firing",alertname!="Watchdog"})
        eval_time: 95m
        exp_samples: []
