# An upgrade that is left unfinished. Evaluated rarely, because it lasts a day.
rule_files: [../essential/microk8s.yaml]
evaluation_interval: 4m

tests:
  - name: a warning after a day, until the last node has the version
    interval: 1m
    input_series:
      - {series: 'quorum_kubernetes_minor_version{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 32x1500}
      - {series: 'quorum_kubernetes_minor_version{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 31x1460 32x40}
      - {series: 'quorum_kubernetes_minor_version{job="e",instance="pi-1",cluster="microk8s",node="pi-3"}', values: 31x1480 32x20}
      - {series: 'quorum_kubernetes_node_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 1x1500}
      - {series: 'quorum_kubernetes_minor_version{job="e",instance="pi-9",cluster="microk8s",node="pi-9"}', values: 34x1500}
    alert_rule_test:
      - {alertname: UpgradeUnfinished, eval_time: 1432m}
      - alertname: UpgradeUnfinished
        eval_time: 1452m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 87120 87120 UpgradeUnfinished/warning/microk8s\ninterval 240"
              summary: "microk8s: upgrade is unfinished, pi-2 still has 1.31 (2 nodes are behind). Finish it"
              over: "microk8s: unfinished upgrade alert cleared"
              action: "See the versions and the order: `gjallarhorn-exporter explain quorum`. Before each node: `gjallarhorn-exporter safe-to-stop --wait NODE`."
              description: "The nodes have had different minor versions of Kubernetes for a day. What a manifest may contain depends on the node that is asked."
              condition: 'max(quorum_kubernetes_minor_version) > min(quorum_kubernetes_minor_version)'
              subjects: "pi-2 pi-3"
              runbook_url: "/runbooks/UpgradeUnfinished"
      - alertname: UpgradeUnfinished
        eval_time: 1472m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 88320 88320 UpgradeUnfinished/warning/microk8s\ninterval 240"
              summary: "microk8s: upgrade is unfinished, pi-3 still has 1.31. Finish it"
              over: "microk8s: unfinished upgrade alert cleared"
              action: "See the versions and the order: `gjallarhorn-exporter explain quorum`. Before each node: `gjallarhorn-exporter safe-to-stop --wait NODE`."
              description: "The nodes have had different minor versions of Kubernetes for a day. What a manifest may contain depends on the node that is asked."
              condition: 'max(quorum_kubernetes_minor_version) > min(quorum_kubernetes_minor_version)'
              subjects: "pi-3"
              runbook_url: "/runbooks/UpgradeUnfinished"
      - {alertname: UpgradeUnfinished, eval_time: 1496m}
