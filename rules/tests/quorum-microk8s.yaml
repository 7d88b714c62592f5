# Kubernetes beside its datastore. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/quorum.yaml, ../essential/microk8s.yaml]
evaluation_interval: 1m
group_eval_order: [gjallarhorn-quorum, gjallarhorn-microk8s]

tests:
  - name: Kubernetes is down and the datastore is not blamed
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_raft_last_index{job="e",instance="pi-1",cluster="microk8s"}', values: 900x20}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_store_writable{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 0x10 1x10}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-1",reason="down"}', values: 1x10 stale}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 0x20}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-2",reason="down"}', values: 1x20}
    alert_rule_test:
      - {alertname: KubernetesDown, eval_time: 4m}
      - alertname: KubernetesDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 600 600 KubernetesDown/critical/microk8s\ninterval 60"
              summary: "microk8s: Kubernetes is down, its datastore has a quorum. Read the log of kubelite on pi-1"
              over: "microk8s: Kubernetes down alert cleared"
              action: "On a node of the control plane: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`. Do not let a node leave, and do not remove or reset one."
              description: "No API server is ready. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_api_server_ready) == 0'
              runbook_url: "/runbooks/KubernetesDown"
      - {alertname: StoreFrozen, eval_time: 10m}
      - {alertname: ApiServerDown, eval_time: 10m}
      - {alertname: KubernetesDown, eval_time: 14m}

  - name: a datastore that stores nothing is blamed, although one API server has ended
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_raft_last_index{job="e",instance="pi-1",cluster="microk8s"}', values: 900x20}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_store_writable{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 0x20}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-1",reason="no_datastore"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 0x20}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-2",reason="down"}', values: 1x20}
    alert_rule_test:
      - alertname: StoreFrozen
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 600 600 StoreFrozen/critical/microk8s\ninterval 60"
              summary: "microk8s: nothing is stored, although all voters have space. Look for a slow disk"
              over: "microk8s: frozen datastore alert cleared"
              action: "On each voter: `iostat -x 5 3`, then `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`."
              description: "The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write."
              condition: 'max(delta(quorum_raft_last_index[1m])) == 0'
              runbook_url: "/runbooks/StoreFrozen"
      - alertname: KubernetesDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 600 600 KubernetesDown/critical/microk8s\ninterval 60"
              summary: "microk8s: Kubernetes is down, it cannot use its datastore. Read the log of kubelite on pi-1"
              over: "microk8s: Kubernetes down alert cleared"
              action: "On a node of the control plane: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`. Do not let a node leave, and do not remove or reset one."
              description: "No API server is ready. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_api_server_ready) == 0'
              runbook_url: "/runbooks/KubernetesDown"

  - name: a lost quorum explains Kubernetes
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: -1x20}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_raft_last_index{job="e",instance="pi-1",cluster="microk8s"}', values: 900x20}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_store_writable{job="e",instance="pi-1",cluster="microk8s"}', values: 1x20}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 0x20}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-1",reason="down"}', values: 1x20}
    alert_rule_test:
      - {alertname: KubernetesDown, eval_time: 10m}

  - name: a node that has not joined hides nothing
    interval: 1m
    input_series:
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 0x20}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-1",reason="down"}', values: 1x20}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x20}
      - {series: 'quorum_own_member_info{job="e",instance="pi-4",cluster="microk8s",node="pi-4",role="voter"}', values: 1x20}
      - {series: 'quorum_members{job="e",instance="pi-4",cluster="microk8s",role="voter"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-4",cluster="microk8s",node="pi-4"}', values: 1x20}
    alert_rule_test:
      - alertname: KubernetesDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 600 600 KubernetesDown/critical/microk8s\ninterval 60"
              summary: "microk8s: Kubernetes is down. Read the log of kubelite on pi-1"
              over: "microk8s: Kubernetes down alert cleared"
              action: "On a node of the control plane: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`. Do not let a node leave, and do not remove or reset one."
              description: "No API server is ready. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_api_server_ready) == 0'
              runbook_url: "/runbooks/KubernetesDown"

  - name: one API server is down, but not the one whose host is down or that another exporter reaches
    interval: 1m
    input_series:
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 0x10 1x10}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-2",reason="down"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-3"}', values: 0x20}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-3",reason="timeout"}', values: 1x20}
      - {series: 'quorum_peer_up{job="e",instance="pi-1",cluster="microk8s",node="pi-3"}', values: 0x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-4"}', values: 0x20}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-4",reason="timeout"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-4",cluster="microk8s",node="pi-4"}', values: 1x20}
    alert_rule_test:
      - {alertname: ApiServerDown, eval_time: 4m}
      - alertname: ApiServerDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-2, instance: pi-2}
            exp_annotations:
              evidence: "fault 600 600 ApiServerDown/warning/microk8s/pi-2\ninterval 60"
              summary: "microk8s: Kubernetes does not run on pi-2. Read the log of kubelite there, upgrade no other node"
              over: "microk8s: pi-2, API server alert cleared"
              action: "On pi-2: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`. The runbook has the usual causes."
              description: "The API server on this node is not ready, although the host is up. Another node still has one."
              condition: 'max by (node) (quorum_api_server_ready) == 0'
              runbook_url: "/runbooks/ApiServerDown"
      - {alertname: ApiServerDown, eval_time: 14m}
      - {alertname: KubernetesDown, eval_time: 10m}

  - name: an unsupported version
    interval: 1m
    input_series:
      - {series: 'quorum_kubernetes_minor_version{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 34x70}
      - {series: 'quorum_kubernetes_minor_version{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 32x70}
      - {series: 'quorum_kubernetes_version_supported{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 1x70}
      - {series: 'quorum_kubernetes_version_supported{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 0x70}
    alert_rule_test:
      - {alertname: VersionSkewUnsupported, eval_time: 59m}
      - alertname: VersionSkewUnsupported
        eval_time: 62m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 3720 3720 VersionSkewUnsupported/warning/microk8s\ninterval 60"
              summary: "microk8s: Kubernetes does not support 1.32 on pi-2 beside the other nodes. Upgrade the oldest"
              over: "microk8s: version skew alert cleared"
              action: "See the versions and the order: `gjallarhorn-exporter explain quorum`. Upgrade by one minor version at a time."
              description: "API servers may differ by one minor version. A worker may be up to three older than they are, and never newer."
              condition: 'min by (cluster) (quorum_kubernetes_version_supported) == 0'
              subjects: "pi-2"
              runbook_url: "/runbooks/VersionSkewUnsupported"

  - name: the lists differ, no node, and another alert explains pi-3
    interval: 1m
    input_series:
      - {series: 'quorum_kubernetes_node_mismatch{job="e",instance="pi-1",cluster="microk8s",node="pi-2",reason="no_node"}', values: 1x40}
      - {series: 'quorum_kubernetes_node_mismatch{job="e",instance="pi-1",cluster="microk8s",node="pi-3",reason="no_node"}', values: 1x40}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-3"}', values: 0x40}
    alert_rule_test:
      - {alertname: NodeListMismatch, eval_time: 29m}
      - alertname: NodeListMismatch
        eval_time: 32m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-2}
            exp_annotations:
              evidence: "fault 1920 1920 NodeListMismatch/warning/microk8s/pi-2\ninterval 60"
              summary: "microk8s: member pi-2 is no Node of Kubernetes, it runs no pods. Read the log of kubelite there"
              over: "microk8s: pi-2, node list alert cleared"
              action: "Compare the two lists: `gjallarhorn-exporter explain quorum`."
              description: "`kubectl get nodes` and the members of the datastore differ, so the cluster has fewer nodes than one of them shows."
              condition: 'quorum_kubernetes_node_mismatch == 1'
              runbook_url: "/runbooks/NodeListMismatch"
              nodes: "pi-2"

  - name: the lists differ, no member
    interval: 1m
    input_series:
      - {series: 'quorum_kubernetes_node_mismatch{job="e",instance="pi-1",cluster="microk8s",node="pi-2",reason="no_member"}', values: 1x40}
    alert_rule_test:
      - {alertname: NodeListMismatch, eval_time: 29m}
      - alertname: NodeListMismatch
        eval_time: 32m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-2}
            exp_annotations:
              evidence: "fault 1920 1920 NodeListMismatch/warning/microk8s/pi-2\ninterval 60"
              summary: "microk8s: pi-2 is labelled as control plane, but is no member of dqlite. See the runbook"
              over: "microk8s: pi-2, node list alert cleared"
              action: "Compare the two lists: `gjallarhorn-exporter explain quorum`."
              description: "`kubectl get nodes` and the members of the datastore differ, so the cluster has fewer nodes than one of them shows."
              condition: 'quorum_kubernetes_node_mismatch == 1'
              runbook_url: "/runbooks/NodeListMismatch"
              nodes: "pi-2"

  - name: the lists differ, left over, and another alert explains pi-3
    interval: 1m
    input_series:
      - {series: 'quorum_kubernetes_node_mismatch{job="e",instance="pi-1",cluster="microk8s",node="pi-2",reason="left_over"}', values: 1x40}
      - {series: 'quorum_kubernetes_node_mismatch{job="e",instance="pi-1",cluster="microk8s",node="pi-3",reason="left_over"}', values: 1x40}
      - {series: 'node_conformity_info{job="e",instance="attic",node="pi-3"}', values: 1x40}
      - {series: 'node_conformity_ok{job="e",instance="attic",check="hostname_node"}', values: 0x40}
    alert_rule_test:
      - {alertname: NodeListMismatch, eval_time: 29m}
      - alertname: NodeListMismatch
        eval_time: 32m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-2}
            exp_annotations:
              evidence: "fault 1920 1920 NodeListMismatch/warning/microk8s/pi-2\ninterval 60"
              summary: "microk8s: Node pi-2 is left over, its address has another name now. Delete it"
              over: "microk8s: pi-2, node list alert cleared"
              action: "Check that no volume is bound to it, save its labels, and delete the Node. The runbook has the steps."
              description: "`kubectl get nodes` and the members of the datastore differ, so the cluster has fewer nodes than one of them shows."
              condition: 'quorum_kubernetes_node_mismatch == 1'
              runbook_url: "/runbooks/NodeListMismatch"
              nodes: "pi-2"

  - name: a worker has two labels of the control plane
    interval: 1m
    input_series:
      - {series: 'quorum_kubernetes_labels_ok{job="e",instance="pi-1",cluster="microk8s",node="pi-4"}', values: 0x40}
      - {series: 'quorum_kubernetes_wrong_label{job="e",instance="pi-1",cluster="microk8s",node="pi-4",duty="worker",object="pi-4",label="node-role.kubernetes.io/master"}', values: 1x40}
      - {series: 'quorum_kubernetes_wrong_label{job="e",instance="pi-1",cluster="microk8s",node="pi-4",duty="worker",object="pi-4",label="node-role.kubernetes.io/control-plane"}', values: 1x40}
    alert_rule_test:
      - {alertname: NodeRoleLabelWrong, eval_time: 29m}
      - alertname: NodeRoleLabelWrong
        eval_time: 32m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-4}
            exp_annotations:
              evidence: "fault 1920 1920 NodeRoleLabelWrong/warning/microk8s/pi-4\ninterval 60"
              summary: "microk8s: pi-4 is labelled as control plane, but is a worker. Remove the label"
              over: "microk8s: pi-4, role label alert cleared"
              action: "Remove it: `microk8s kubectl label node pi-4 node-role.kubernetes.io/control-plane- node-role.kubernetes.io/master-`."
              description: "A label does not change what a node does. Whoever trusts it misjudges HA, or restarts a voter as if it were a worker."
              condition: 'min by (cluster, node) (quorum_kubernetes_labels_ok) == 0'
              runbook_url: "/runbooks/NodeRoleLabelWrong"
              nodes: "pi-4"

  - name: a Node is not ready, and no other alert says why
    interval: 1m
    input_series:
      - {series: 'quorum_kubernetes_node_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 0x15 1x5}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 1x20}
      - {series: 'quorum_kubernetes_node_ready{job="e",instance="pi-1",cluster="microk8s",node="no-api"}', values: 0x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="no-api"}', values: 0x20}
      - {series: 'quorum_kubernetes_node_ready{job="e",instance="pi-1",cluster="microk8s",node="off"}', values: 0x20}
      - {series: 'quorum_peer_up{job="e",instance="pi-1",cluster="microk8s",node="off"}', values: 0x20}
      - {series: 'quorum_kubernetes_node_ready{job="e",instance="pi-1",cluster="microk8s",node="old-name"}', values: 0x20}
      - {series: 'quorum_kubernetes_node_mismatch{job="e",instance="pi-1",cluster="microk8s",node="old-name",reason="left_over"}', values: 1x20}
      - {series: 'quorum_kubernetes_node_ready{job="e",instance="pi-1",cluster="microk8s",node="rebooted"}', values: 0x9 1x11}
    alert_rule_test:
      - {alertname: NodeNotReady, eval_time: 11m}
      - alertname: NodeNotReady
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-1, instance: pi-1}
            exp_annotations:
              evidence: "fault 780 780 NodeNotReady/warning/microk8s/pi-1\ninterval 60"
              summary: "microk8s: Node pi-1 is not ready, its pods do not run. Check kubelite and containerd there"
              over: "microk8s: pi-1, Node not ready alert cleared"
              action: "See why: `microk8s kubectl describe node pi-1`. On pi-1: `sudo journalctl -u snap.microk8s.daemon-kubelite -u snap.microk8s.daemon-containerd -n 50`."
              description: "Kubernetes starts its pods on other nodes, except those with a volume on this one."
              condition: 'quorum_kubernetes_node_ready == 0'
              runbook_url: "/runbooks/NodeNotReady"
      - {alertname: NodeNotReady, eval_time: 19m}

  - name: server.crt expires on one node, and then on the other
    interval: 1m
    input_series:
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-1"}', values: 0x20}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-1",reason="certificate_expired"}', values: 1x20}
      - {series: 'quorum_api_server_ready{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 1x9 0x10}
      - {series: 'quorum_api_server_fault{job="e",instance="pi-1",cluster="microk8s",node="pi-2",reason="certificate_expired"}', values: _x10 1x10}
    alert_rule_test:
      - alertname: ApiServerDown
        eval_time: 8m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-1, instance: pi-1}
            exp_annotations:
              evidence: "fault 480 480 ApiServerDown/warning/microk8s/pi-1\ninterval 60"
              summary: "microk8s: Kubernetes is not ready on pi-1, server.crt has expired. Renew it"
              over: "microk8s: pi-1, API server alert cleared"
              action: "On pi-1: renew the certificates as the runbook says."
              description: "The API server on this node is not ready, although the host is up. Another node still has one."
              condition: 'max by (node) (quorum_api_server_ready) == 0'
              runbook_url: "/runbooks/ApiServerDown"
      - alertname: KubernetesDown
        eval_time: 18m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 1080 1080 KubernetesDown/critical/microk8s\ninterval 60"
              summary: "microk8s: Kubernetes is down, server.crt has expired. Renew it on each node"
              over: "microk8s: Kubernetes down alert cleared"
              action: "On each node of the control plane: renew the certificates as the runbook says. Do not let a node leave, and do not remove or reset one."
              description: "No API server is ready. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_api_server_ready) == 0'
              runbook_url: "/runbooks/KubernetesDown"

  - name: a voter with damaged files is not told to start
    interval: 1m
    input_series:
      - {series: 'quorum_failures_tolerable{job="e",instance="pi-1",cluster="microk8s"}', values: 0x20}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 3x20}
      - {series: 'quorum_peer_up{job="e",instance="pi-1",cluster="microk8s",node="pi-3"}', values: 0x20}
      - {series: 'quorum_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-3",role="voter"}', values: 1x20}
      - {series: 'quorum_member_down_cause{job="e",instance="pi-1",cluster="microk8s",node="pi-3",cause="files_damaged"}', values: 1x20}
      - {series: 'quorum_raft_last_index{job="e",instance="pi-1",cluster="microk8s"}', values: 900+600x20}
      - {series: 'quorum_raft_last_index{job="e",instance="pi-3",cluster="microk8s"}', values: 900x20}
    alert_rule_test:
      - {alertname: VoterLagging, eval_time: 9m}
      - alertname: QuorumNoTolerance
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 720 720 QuorumNoTolerance/critical/microk8s\ninterval 60"
              subjects: "pi-3"
              summary: "microk8s: one more failure stops the cluster (pi-3 has damaged files). Do not restart any node"
              over: "microk8s: lost HA alert cleared"
              action: "A start does not repair pi-3: let it leave and join again, as the runbook says. Before you restart any other node, run `gjallarhorn-exporter safe-to-stop NODE`."
              description: "Just enough voters are left for a quorum. `microk8s status` still says \"high-availability: yes\"."
              condition: 'max by (cluster) (quorum_failures_tolerable) == 0 and on (cluster) max by (cluster) (quorum_voters) >= 3'
              runbook_url: "/runbooks/QuorumNoTolerance"
              nodes: pi-3
