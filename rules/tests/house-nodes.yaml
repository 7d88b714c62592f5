# Nodes and the DNS of a cluster. `promtool test rules rules/tests/*.yaml`
rule_files: [../house/kubernetes.yaml]
evaluation_interval: 1m

tests:
  - name: a node is gone
    interval: 1m
    input_series:
      - {series: 'kube_node_status_condition{job="kube-state-metrics",instance="10.1.65.7:8080",node="pi-3",condition="Ready",status="true"}', values: 1x5 0x100}
      - {series: 'kube_node_spec_unschedulable{job="kube-state-metrics",instance="10.1.65.7:8080",node="pi-3"}', values: 0x120}
      # A reboot, and a node that was drained.
      - {series: 'kube_node_status_condition{job="kube-state-metrics",instance="10.1.65.7:8080",node="odin",condition="Ready",status="true"}', values: 1x5 0x5 1x100}
      - {series: 'kube_node_spec_unschedulable{job="kube-state-metrics",instance="10.1.65.7:8080",node="odin"}', values: 0x120}
      - {series: 'kube_node_status_condition{job="kube-state-metrics",instance="10.1.65.7:8080",node="pi-2",condition="Ready",status="true"}', values: 1x5 0x100}
      - {series: 'kube_node_spec_unschedulable{job="kube-state-metrics",instance="10.1.65.7:8080",node="pi-2"}', values: 1x120}
    alert_rule_test:
      - {alertname: KubeNodeDown, eval_time: 15m, exp_alerts: []}
      - alertname: KubeNodeDown
        eval_time: 17m
        exp_alerts:
          - exp_labels: {instance: pi-3, severity: warning}
            exp_annotations:
              evidence: "fault 1020 1020 KubeNodeDown/warning/pi-3\ninterval 60"
              summary: "pi-3: Kubernetes has lost this node, its pods do not run. Check power and network"
              <<: &kube_node_down
                over: "pi-3: lost node alert cleared"
                action: "Check whether the host is up: `ping pi-3`. If it is, see why: `kubectl describe node pi-3`."
                description: "Kubernetes starts the pods on other nodes, except those with a volume on this one."
                condition: 'max by (instance) (label_replace(max by (node) (kube_node_status_condition{condition="Ready",status="true"} == 0) unless on (node) kube_node_spec_unschedulable == 1, "instance", "$1", "node", "(.+)"))'
                runbook_url: "/runbooks/KubeNodeDown"

  - name: a full node stops pods
    interval: 1m
    input_series:
      - {series: 'kube_node_status_condition{job="kube-state-metrics",instance="10.1.65.7:8080",node="odin",condition="DiskPressure",status="true"}', values: 0x5 1x60}
      - {series: 'kube_node_status_condition{job="kube-state-metrics",instance="10.1.65.7:8080",node="pi-2",condition="MemoryPressure",status="true"}', values: 0x5 1x60}
      # Kubernetes deletes old images and has enough space again.
      - {series: 'kube_node_status_condition{job="kube-state-metrics",instance="10.1.65.7:8080",node="pi-3",condition="DiskPressure",status="true"}', values: 0x5 1x6 0x60}
    alert_rule_test:
      - {alertname: KubeNodeEvicting, eval_time: 14m, exp_alerts: []}
      - alertname: KubeNodeEvicting
        eval_time: 18m
        exp_alerts:
          - exp_labels: {condition: DiskPressure, instance: odin, severity: warning}
            exp_annotations:
              evidence: "fault 1080 1080 KubeNodeEvicting/warning/odin/DiskPressure\ninterval 60"
              summary: "odin: Kubernetes stops pods on this node, because its disk is full. Delete files"
              <<: &kube_node_evicting
                over: "odin: full disk, stopped pods alert cleared"
                action: >-
                  See which pods were stopped: `kubectl get pods -A --field-selector
                  status.phase=Failed`. Then free space on the node.
                description: >-
                  The node has less disk space left than Kubernetes keeps in reserve. The stopped pods
                  start elsewhere, and the next node may be full soon.
                condition: 'max by (instance, condition) (label_replace(max by (node, condition) (kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"}) == 1, "instance", "$1", "node", "(.+)"))'
                runbook_url: "/runbooks/KubeNodeEvicting"
          - exp_labels: {condition: MemoryPressure, instance: pi-2, severity: warning}
            exp_annotations:
              evidence: "fault 1080 1080 KubeNodeEvicting/warning/pi-2/MemoryPressure\ninterval 60"
              summary: "pi-2: Kubernetes stops pods on this node, because its memory is full. Move an app away"
              <<: &kube_node_evicting_2
                over: "pi-2: full memory, stopped pods alert cleared"
                action: >-
                  See which pods were stopped: `kubectl get pods -A --field-selector
                  status.phase=Failed`. Then give the largest app a limit.
                description: >-
                  The node has less memory left than Kubernetes keeps in reserve. The stopped pods start
                  elsewhere, and the next node may be full soon.
                condition: 'max by (instance, condition) (label_replace(max by (node, condition) (kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"}) == 1, "instance", "$1", "node", "(.+)"))'
                runbook_url: "/runbooks/KubeNodeEvicting"

  - name: DNS fails for a tenth of the queries and more
    interval: 1m
    input_series:
      - {series: 'coredns_dns_responses_total{job="coredns",instance="10.1.65.9:9153",rcode="SERVFAIL"}', values: 0+60x60}
      - {series: 'coredns_dns_responses_total{job="coredns",instance="10.1.65.9:9153",rcode="NOERROR"}', values: 0+120x60}
    alert_rule_test:
      - {alertname: ClusterDnsFailing, eval_time: 9m, exp_alerts: []}
      - alertname: ClusterDnsFailing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              evidence: "fault 900 900 ClusterDnsFailing/warning/\ninterval 60"
              summary: >-
                cluster: 33% of DNS queries fail, apps lose their connections. Check the DNS server of
                your network
              <<: &cluster_dns_failing
                over: "cluster: failing DNS alert cleared"
                action: >-
                  Read the log: `kubectl -n kube-system logs -l k8s-app=kube-dns --tail 50`. Most often
                  the server that it forwards to does not respond.
                description: >-
                  CoreDNS cannot answer (SERVFAIL). Apps that need another name than those in the
                  cluster fail or get slow.
                condition: '100 * sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) / sum(rate(coredns_dns_responses_total[5m])) > 10 and sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) > 0.2'
                runbook_url: "/runbooks/ClusterDnsFailing"

  - name: a few failures in a quiet night
    interval: 1m
    input_series:
      - {series: 'coredns_dns_responses_total{job="coredns",instance="10.1.65.9:9153",rcode="SERVFAIL"}', values: 0+3x60}
      - {series: 'coredns_dns_responses_total{job="coredns",instance="10.1.65.9:9153",rcode="NOERROR"}', values: 0+4x60}
    alert_rule_test:
      - {alertname: ClusterDnsFailing, eval_time: 50m, exp_alerts: []}
