# Workers, nodes that have not joined, members without a vote, and certificates. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/quorum.yaml]
evaluation_interval: 1m

tests:
  - name: a node that has not joined hides no lost quorum
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: -1x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 3x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="a"}', values: 1x40}
      - {series: 'quorum_margin{job="e",instance="pi-4",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_voters{job="e",instance="pi-4",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-4",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-4",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="pi-4",cluster="microk8s",role="voter"}', values: 1x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-4",cluster="microk8s",node="pi-4",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-4",cluster="microk8s",fingerprint="b"}', values: 1x40}
    alert_rule_test:
      - alertname: QuorumLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 1200 1200 QuorumLost/critical/microk8s\ninterval 60"
              summary: "microk8s: no quorum, nothing can be changed (1 of 3 voters)"
              over: "microk8s: lost quorum alert cleared"
              action: "Start the nodes that are down, one by one. Do not let a node leave, and do not remove or reset one."
              description: "Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0'
              runbook_url: /runbooks/QuorumLost
      - alertname: SeparateCluster
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, job: e, instance: pi-4}
            exp_annotations:
              evidence: "fault 1200 1200 SeparateCluster/warning/e/pi-4/microk8s\ninterval 60"
              summary: "microk8s: pi-4 is a cluster of its own. Let it join, or give its cluster another name"
              over: "microk8s: pi-4, separate cluster alert cleared"
              action: >-
                If the node should be a member, let it join as the runbook says. It loses its own Kubernetes
                objects. To keep a cluster apart, set `quorum: {cluster: NAME}` in the exporter's configuration on its nodes.
              description: "Exporters report different clusters under one name. Most often a new node has not joined yet, or an old one has left."
              condition: 'count by (cluster) (group by (cluster, fingerprint) (quorum_certificate_info)) > 1'
              runbook_url: /runbooks/SeparateCluster

  - name: nor does it lag behind, or hide a log that does not grow
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 3x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="a"}', values: 1x40}
      - {series: 'quorum_raft_last_index{job="e",instance="pi-1",cluster="microk8s"}', values: 9000+0x40}
      - {series: 'quorum_margin{job="e",instance="pi-4",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_voters{job="e",instance="pi-4",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-4",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-4",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="pi-4",cluster="microk8s",role="voter"}', values: 1x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-4",cluster="microk8s",node="pi-4",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-4",cluster="microk8s",fingerprint="b"}', values: 1x40}
      - {series: 'quorum_raft_last_index{job="e",instance="pi-4",cluster="microk8s"}', values: 10+30x40}
    alert_rule_test:
      - {alertname: QuorumLost, eval_time: 20m, exp_alerts: []}
      - {alertname: VoterLagging, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: count(ALERTS{alertname="StoreFrozen",alertstate="firing"})
        eval_time: 20m
        exp_samples: [{labels: '{}', value: 1}]

  - name: its own failure is no lost quorum of the cluster
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 3x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="a"}', values: 1x40}
      - {series: 'quorum_margin{job="e",instance="pi-4",cluster="microk8s"}', values: -1x40}
      - {series: 'quorum_voters{job="e",instance="pi-4",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-4",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-4",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_members{job="e",instance="pi-4",cluster="microk8s",role="voter"}', values: 1x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-4",cluster="microk8s",node="pi-4",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-4",cluster="microk8s",fingerprint="b"}', values: 1x40}
    alert_rule_test:
      - {alertname: QuorumLost, eval_time: 20m, exp_alerts: []}

  - name: of two single nodes, each counts
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: -1x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 1x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="a"}', values: 1x40}
      - {series: 'quorum_margin{job="e",instance="pi-2",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_voters{job="e",instance="pi-2",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-2",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-2",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="pi-2",cluster="microk8s",role="voter"}', values: 1x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-2",cluster="microk8s",node="pi-2",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-2",cluster="microk8s",fingerprint="b"}', values: 1x40}
    alert_rule_test:
      - alertname: QuorumLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 1200 1200 QuorumLost/critical/microk8s\ninterval 60"
              summary: "microk8s: no quorum, nothing can be changed (0 of 1 voters)"
              over: "microk8s: lost quorum alert cleared"
              action: "Start the nodes that are down, one by one. Do not let a node leave, and do not remove or reset one."
              description: "Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0'
              runbook_url: /runbooks/QuorumLost
      - alertname: SeparateCluster
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, job: e, instance: pi-1}
            exp_annotations:
              evidence: "fault 1200 1200 SeparateCluster/warning/e/pi-1/microk8s\ninterval 60"
              summary: "microk8s: pi-1 is a cluster of its own. Let it join, or give its cluster another name"
              over: "microk8s: pi-1, separate cluster alert cleared"
              action: >-
                If the node should be a member, let it join as the runbook says. It loses its own Kubernetes
                objects. To keep a cluster apart, set `quorum: {cluster: NAME}` in the exporter's configuration on its nodes.
              description: "Exporters report different clusters under one name. Most often a new node has not joined yet, or an old one has left."
              condition: 'count by (cluster) (group by (cluster, fingerprint) (quorum_certificate_info)) > 1'
              runbook_url: /runbooks/SeparateCluster
          - exp_labels: {severity: warning, cluster: microk8s, job: e, instance: pi-2}
            exp_annotations:
              evidence: "fault 1200 1200 SeparateCluster/warning/e/pi-2/microk8s\ninterval 60"
              summary: "microk8s: pi-2 is a cluster of its own. Let it join, or give its cluster another name"
              over: "microk8s: pi-2, separate cluster alert cleared"
              action: >-
                If the node should be a member, let it join as the runbook says. It loses its own Kubernetes
                objects. To keep a cluster apart, set `quorum: {cluster: NAME}` in the exporter's configuration on its nodes.
              description: "Exporters report different clusters under one name. Most often a new node has not joined yet, or an old one has left."
              condition: 'count by (cluster) (group by (cluster, fingerprint) (quorum_certificate_info)) > 1'
              runbook_url: /runbooks/SeparateCluster

  - name: two clusters of three with one name, and two hosts of one are switched off
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: -1x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 3x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="a"}', values: 1x40}
      - {series: 'quorum_raft_last_index{job="e",instance="pi-1",cluster="microk8s"}', values: 10+0x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-2",cluster="microk8s",fingerprint="a"}', values: 1x3}
      - {series: 'quorum_margin{job="e",instance="odin",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters{job="e",instance="odin",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_voters_effective{job="e",instance="odin",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="odin",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="odin",cluster="microk8s",role="voter"}', values: 3x40}
      - {series: 'quorum_own_member_info{job="e",instance="odin",cluster="microk8s",node="odin",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="odin",cluster="microk8s",fingerprint="b"}', values: 1x40}
      - {series: 'quorum_raft_last_index{job="e",instance="odin",cluster="microk8s"}', values: 9000+30x40}
      - {series: 'quorum_certificate_info{job="e",instance="thor",cluster="microk8s",fingerprint="b"}', values: 1x40}
    alert_rule_test:
      - alertname: QuorumLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 1200 1200 QuorumLost/critical/microk8s\ninterval 60"
              summary: "microk8s: no quorum, nothing can be changed (1 of 3 voters)"
              over: "microk8s: lost quorum alert cleared"
              action: "Start the nodes that are down, one by one. Do not let a node leave, and do not remove or reset one."
              description: "Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0'
              runbook_url: /runbooks/QuorumLost
      - {alertname: VoterLagging, eval_time: 20m, exp_alerts: []}
      - alertname: SeparateCluster
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 1200 1200 SeparateCluster/warning///microk8s\ninterval 60"
              summary: "microk8s: 2 clusters have this name, one hides the faults of another. Give each its own"
              over: "microk8s: separate cluster alert cleared"
              action: >-
                If the node should be a member, let it join as the runbook says. It loses its own Kubernetes
                objects. To keep a cluster apart, set `quorum: {cluster: NAME}` in the exporter's configuration on its nodes.
              description: "Exporters report different clusters under one name. Most often a new node has not joined yet, or an old one has left."
              condition: 'count by (cluster) (group by (cluster, fingerprint) (quorum_certificate_info)) > 1'
              runbook_url: /runbooks/SeparateCluster

  - name: a member that is left with the old certificate is no cluster
    interval: 1m
    input_series:
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="old"}', values: 1x2 stale}
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 2x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 3x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="new"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-2",cluster="microk8s",fingerprint="new"}', values: 1x40}
      - {series: 'quorum_margin{job="e",instance="pi-3",cluster="microk8s"}', values: -1x40}
      - {series: 'quorum_voters{job="e",instance="pi-3",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-3",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-3",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_members{job="e",instance="pi-3",cluster="microk8s",role="voter"}', values: 3x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-3",cluster="microk8s",node="pi-3",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-3",cluster="microk8s",fingerprint="old"}', values: 1x40}
    alert_rule_test:
      - {alertname: QuorumLost, eval_time: 20m, exp_alerts: []}
      - {alertname: SeparateCluster, eval_time: 20m, exp_alerts: []}

  - name: a single node with a new address
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: -1x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 1x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="a"}', values: 1x40}
      - {series: 'quorum_member_down_cause{job="e",instance="pi-1",cluster="microk8s",node="pi-1",cause="address_changed"}', values: 1x40}
    alert_rule_test:
      - alertname: QuorumLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 1200 1200 QuorumLost/critical/microk8s\ninterval 60"
              summary: "microk8s: no quorum, nothing can be changed (0 of 1 voters). pi-1 has a new IP address"
              over: "microk8s: lost quorum alert cleared"
              action: "A start does not repair pi-1: run `gjallarhorn-exporter explain quorum` there. Do not let a node leave, and do not remove or reset one."
              description: "Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0'
              runbook_url: /runbooks/QuorumLost
      - {alertname: SeparateCluster, eval_time: 20m, exp_alerts: []}
      - {alertname: HaNotEnabled, eval_time: 20m, exp_alerts: []}

  - name: one voter and two workers
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 1x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="a"}', values: 1x40}
      - {series: 'quorum_ha{job="e",instance="pi-1",cluster="microk8s"}', values: 0x40}
      - {series: 'quorum_worker_info{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 1x40}
      - {series: 'quorum_worker_info{job="e",instance="pi-2",cluster="microk8s",node="pi-2"}', values: 1x40}
      - {series: 'quorum_worker_info{job="e",instance="pi-3",cluster="microk8s",node="pi-3"}', values: 1x40}
    alert_rule_test:
      - {alertname: SeparateCluster, eval_time: 20m, exp_alerts: []}
      - {alertname: QuorumLost, eval_time: 20m, exp_alerts: []}
      - alertname: HaNotEnabled
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 1200 1200 HaNotEnabled/warning/microk8s\ninterval 60"
              summary: "microk8s: HA is off: 2 of 3 nodes joined as workers. It needs 3 that join without --worker"
              over: "microk8s: HA off alert cleared"
              action: "Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns on by itself."
              description: "The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails."
              condition: 'max(quorum_ha) == 0 and max(quorum_voters) < 3'
              runbook_url: /runbooks/HaNotEnabled

  - name: three voters and a worker
    interval: 1m
    input_series:
      - {series: 'quorum_margin{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_voters_effective{job="e",instance="pi-1",cluster="microk8s"}', values: 3x40}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_members{job="e",instance="pi-1",cluster="microk8s",role="voter"}', values: 3x40}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x40}
      - {series: 'quorum_certificate_info{job="e",instance="pi-1",cluster="microk8s",fingerprint="a"}', values: 1x40}
      - {series: 'quorum_ha{job="e",instance="pi-1",cluster="microk8s"}', values: 1x40}
      - {series: 'quorum_worker_info{job="e",instance="pi-4",cluster="microk8s",node="pi-4"}', values: 1x40}
    alert_rule_test:
      - {alertname: HaNotEnabled, eval_time: 20m, exp_alerts: []}
      - {alertname: SeparateCluster, eval_time: 20m, exp_alerts: []}

  - name: members without a vote that stay down
    interval: 1m
    input_series:
      - {series: 'quorum_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-2",role="voter"}', values: 1x40}
      - {series: 'quorum_peer_up{job="e",instance="pi-1",cluster="microk8s",node="pi-2"}', values: 0x40}
      - {series: 'quorum_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-3",role="standby"}', values: 1x40}
      - {series: 'quorum_peer_up{job="e",instance="pi-1",cluster="microk8s",node="pi-3"}', values: 1x40}
      - {series: 'quorum_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-4",role="spare",address="10.0.0.4:19001"}', values: 1x40}
      - {series: 'quorum_peer_up{job="e",instance="pi-1",cluster="microk8s",node="pi-4"}', values: 0x40}
      - {series: 'quorum_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-5",role="standby"}', values: 1x40}
      - {series: 'quorum_peer_up{job="e",instance="pi-1",cluster="microk8s",node="pi-5"}', values: 0x40}
      - {series: 'quorum_member_down_cause{job="e",instance="pi-4",cluster="microk8s",node="pi-4",cause="log_gap"}', values: 1x40}
    alert_rule_test:
      - {alertname: GhostMember, eval_time: 11m, exp_alerts: []}
      - alertname: GhostMember
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-4, instance: pi-4}
            exp_annotations:
              evidence: "fault 780 780 GhostMember/warning/microk8s/pi-4\ninterval 60"
              summary: "microk8s: member pi-4 is down, it has a gap in its log. See the runbook"
              over: "microk8s: member pi-4, not responding alert cleared"
              action: >-
                On pi-4: `microk8s start`. If it stays down, see the runbook. If the node is gone for good, remove it as the
                runbook says. Its address is 10.0.0.4.
              description: "A member without a vote is not responding. It cannot take the place of a voter that fails."
              condition: 'max by (node) (quorum_peer_up) == 0'
              address: "10.0.0.4"
              runbook_url: /runbooks/GhostMember
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-5, instance: pi-5}
            exp_annotations:
              evidence: "fault 780 780 GhostMember/warning/microk8s/pi-5\ninterval 60"
              summary: "microk8s: member pi-5 has not responded for 12 min. Start it, or remove it if it no longer exists"
              over: "microk8s: member pi-5, not responding alert cleared"
              action: >-
                On pi-5: `microk8s start`. If it stays down, see the runbook. If the node is gone for good, remove it as the
                runbook says.
              description: "A member without a vote is not responding. It cannot take the place of a voter that fails."
              condition: 'max by (node) (quorum_peer_up) == 0'
              address: ""
              runbook_url: /runbooks/GhostMember

  - name: certificates that end
    interval: 1m
    input_series:
      - {series: 'quorum_certificate_not_after_timestamp_seconds{job="e",instance="pi-1",cluster="microk8s",file="cluster.crt"}', values: 1735200x100}
      - {series: 'quorum_certificate_not_after_timestamp_seconds{job="e",instance="pi-2",cluster="microk8s",file="cluster.crt"}', values: 1735200x100}
      - {series: 'quorum_certificate_not_after_timestamp_seconds{job="e",instance="pi-1",cluster="microk8s",file="front-proxy-client.crt"}', values: 34560000x100}
      - {series: 'quorum_certificate_not_after_timestamp_seconds{job="e",instance="pi-2",cluster="microk8s",file="front-proxy-client.crt"}', values: -100x100}
      - {series: 'quorum_certificate_not_after_timestamp_seconds{job="e",instance="pi-1",cluster="microk8s",file="ca.crt"}', values: 34560000x100}
    alert_rule_test:
      - {alertname: CertExpiring, eval_time: 50m, exp_alerts: []}
      - alertname: CertExpiring
        eval_time: 65m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, file: cluster.crt}
            exp_annotations:
              evidence: "fault 3900 3900 CertExpiring/warning/microk8s/cluster.crt\ninterval 60"
              summary: "microk8s: cluster.crt on 2 nodes expires in 20 days. Renew it"
              over: "microk8s: cluster.crt, certificate expiry alert cleared"
              action: "On pi-1, pi-2: renew it as the runbook says. The usual command of MicroK8s is not enough for this file."
              description: "All members have this certificate, so they all reject each other from the same minute on."
              condition: 'floor((min by (cluster, file) (quorum_certificate_not_after_timestamp_seconds) - time()) / 86400) < 30'
              runbook_url: /runbooks/CertExpiring
          - exp_labels: {severity: warning, cluster: microk8s, file: front-proxy-client.crt}
            exp_annotations:
              evidence: "fault 3900 3900 CertExpiring/warning/microk8s/front-proxy-client.crt\ninterval 60"
              summary: "microk8s: front-proxy-client.crt on pi-2 has expired. Renew it"
              over: "microk8s: front-proxy-client.crt, certificate expiry alert cleared"
              action: "On pi-2: renew it as the runbook says, one node at a time."
              description: "Without it, `kubectl top` and other extensions of the API fail."
              condition: 'floor((min by (cluster, file) (quorum_certificate_not_after_timestamp_seconds) - time()) / 86400) < 30'
              runbook_url: /runbooks/CertExpiring

  - name: nothing is written although the disk has space
    interval: 1m
    input_series:
      - {series: 'quorum_raft_last_index{job="e",instance="pi-1",cluster="microk8s"}', values: 900x10}
      - {series: 'quorum_leader_confirmed{job="e",instance="pi-1",cluster="microk8s"}', values: 1x10}
      - {series: 'quorum_voters{job="e",instance="pi-1",cluster="microk8s"}', values: 1x10}
      - {series: 'quorum_store_writable{job="e",instance="pi-1",cluster="microk8s"}', values: 1x10}
      - {series: 'quorum_own_member_info{job="e",instance="pi-1",cluster="microk8s",node="pi-1",role="voter"}', values: 1x10}
    alert_rule_test:
      - alertname: StoreFrozen
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 300 300 StoreFrozen/critical/microk8s\ninterval 60"
              summary: "microk8s: nothing is stored, although all voters have space. Check that Kubernetes runs"
              over: "microk8s: frozen datastore alert cleared"
              action: "On each node: `microk8s kubectl get --raw /readyz`. Where it fails: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`."
              description: "The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write, or Kubernetes does not run."
              condition: 'max(delta(quorum_raft_last_index[1m])) == 0'
              runbook_url: /runbooks/StoreFrozen
