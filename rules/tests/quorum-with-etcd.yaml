# The quorum alerts with etcd: its alarms, and advice without the commands of dqlite. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/quorum.yaml]
evaluation_interval: 1m

tests:
  - name: the quota is reached, and later a member is corrupt
    interval: 1m
    input_series:
      - {series: 'quorum_view_authority{job="e",cluster="k3s",backend="etcd",instance="pi-1",source="leader"}', values: 1x30}
      - {series: 'quorum_alarm{job="e",cluster="k3s",backend="etcd",instance="pi-1",alarm="NOSPACE"}', values: 0x2 1x5 0x20}
      - {series: 'quorum_alarm{job="e",cluster="k3s",backend="etcd",instance="pi-1",alarm="CORRUPT"}', values: 0x15 1x12}
      - {series: 'quorum_member_alarm{job="e",cluster="k3s",backend="etcd",instance="pi-1",alarm="CORRUPT",node="pi-2"}', values: _x16 1x12}
    alert_rule_test:
      - {alertname: EtcdAlarm, eval_time: 2m, exp_alerts: []}
      - alertname: EtcdAlarm
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: k3s, alarm: NOSPACE}
            exp_annotations:
              evidence: "fault 360 360 EtcdAlarm/critical/k3s/NOSPACE\ninterval 60"
              summary: "k3s: etcd accepts no writes, its database is full. Compact and defragment it"
              over: "k3s: etcd NOSPACE alert cleared"
              action: "Compact and defragment the database, then disarm the alarm. The runbook has the steps."
              description: "etcd has raised the alarm NOSPACE. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max by (cluster, alarm) (quorum_alarm) == 1'
              subjects: ""
              runbook_url: /runbooks/EtcdAlarm
      - {alertname: EtcdAlarm, eval_time: 14m, exp_alerts: []}
      - alertname: EtcdAlarm
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: k3s, alarm: CORRUPT}
            exp_annotations:
              evidence: "fault 1200 1200 EtcdAlarm/critical/k3s/CORRUPT\ninterval 60"
              summary: "k3s: etcd accepts no writes, the data of pi-2 is corrupt. Replace that member"
              over: "k3s: etcd CORRUPT alert cleared"
              action: "Stop and replace the member, then disarm the alarm. The runbook has the steps."
              description: "etcd has raised the alarm CORRUPT. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max by (cluster, alarm) (quorum_alarm) == 1'
              subjects: "pi-2"
              runbook_url: /runbooks/EtcdAlarm

  - name: a voter and a learner are down
    interval: 1m
    input_series:
      - {series: 'quorum_view_authority{job="e",cluster="k3s",backend="etcd",instance="pi-1",source="leader"}', values: 1x30}
      - {series: 'quorum_failures_tolerable{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 0x30}
      - {series: 'quorum_voters{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 3x30}
      - {series: 'quorum_voters_online{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 2x30}
      - {series: 'quorum_peer_up{job="e",cluster="k3s",backend="etcd",instance="pi-1",node="pi-2"}', values: 0x30}
      - {series: 'quorum_member_info{job="e",cluster="k3s",backend="etcd",instance="pi-1",node="pi-2",role="voter"}', values: 1x30}
      - {series: 'quorum_peer_up{job="e",cluster="k3s",backend="etcd",instance="pi-1",node="pi-4"}', values: 0x30}
      - {series: 'quorum_member_info{job="e",cluster="k3s",backend="etcd",instance="pi-1",node="pi-4",role="learner"}', values: 1x30}
    alert_rule_test:
      - alertname: QuorumNoTolerance
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: k3s}
            exp_annotations:
              evidence: "fault 1200 1200 QuorumNoTolerance/critical/k3s\ninterval 60"
              subjects: "pi-2"
              summary: "k3s: one more failure stops the cluster (pi-2 is down). Do not restart any node"
              over: "k3s: lost HA alert cleared"
              action: "Bring back the node that is named: start its etcd, or read its log. Before you restart any other node, run `gjallarhorn-exporter safe-to-stop NODE`."
              description: "Just enough voters are left for a quorum."
              nodes: "pi-2"
              condition: 'max by (cluster) (quorum_failures_tolerable) == 0 and on (cluster) max by (cluster) (quorum_voters) >= 3'
              runbook_url: /runbooks/QuorumNoTolerance
      - alertname: VoterDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: k3s}
            exp_annotations:
              evidence: "fault 1200 1200 VoterDown/warning/k3s\ninterval 60"
              subjects: "pi-2"
              summary: "k3s: voter pi-2 is down, 2 left. Start it, do not restart any other node"
              over: "k3s: voter down alert cleared"
              action: "Switch that node on. If it is on, start etcd there. Do not restart any other node until it is back."
              description: "A voter of the cluster's datastore is not responding."
              nodes: "pi-2"
              condition: 'max by (cluster) (quorum_voters_online) < on (cluster) max by (cluster) (quorum_voters)'
              runbook_url: /runbooks/VoterDown
      - alertname: GhostMember
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: k3s, node: pi-4, instance: pi-4}
            exp_annotations:
              evidence: "fault 1200 1200 GhostMember/warning/k3s/pi-4\ninterval 60"
              summary: "k3s: member pi-4 has not responded for 12 min. Start it, or remove it if it no longer exists"
              over: "k3s: member pi-4, not responding alert cleared"
              action: >-
                On pi-4: start etcd. If it stays down, see the runbook. If the node is gone for good, remove it as the runbook says.
              description: "A member without a vote is not responding. It cannot take the place of a voter that fails."
              condition: 'max by (node) (quorum_peer_up) == 0'
              address: ""
              runbook_url: /runbooks/GhostMember

  - name: no quorum
    interval: 1m
    input_series:
      - {series: 'quorum_view_authority{job="e",cluster="k3s",backend="etcd",instance="pi-1",source="leader"}', values: 1x30}
      - {series: 'quorum_margin{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: -1x30}
      - {series: 'quorum_leader_confirmed{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 0x30}
      - {series: 'quorum_voters{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 3x30}
      - {series: 'quorum_voters_effective{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 1x30}
    alert_rule_test:
      - alertname: QuorumLost
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: k3s}
            exp_annotations:
              evidence: "fault 1200 1200 QuorumLost/critical/k3s\ninterval 60"
              summary: "k3s: no quorum, nothing can be changed (1 of 3 voters)"
              over: "k3s: lost quorum alert cleared"
              action: "Start the nodes that are down, one by one. Do not remove members, reset the cluster or delete etcd's data."
              description: "Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed."
              condition: 'max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0'
              runbook_url: /runbooks/QuorumLost

  - name: nothing is stored
    interval: 1m
    input_series:
      - {series: 'quorum_view_authority{job="e",cluster="k3s",backend="etcd",instance="pi-1",source="leader"}', values: 1x30}
      - {series: 'quorum_raft_last_index{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 500x30}
      - {series: 'quorum_leader_confirmed{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 1x30}
    alert_rule_test:
      - alertname: StoreFrozen
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: k3s}
            exp_annotations:
              evidence: "fault 1200 1200 StoreFrozen/critical/k3s\ninterval 60"
              summary: "k3s: etcd has a leader and stores nothing. Check its disks, and that Kubernetes runs"
              over: "k3s: frozen datastore alert cleared"
              action: "On each member: `sudo dmesg -T | tail -50`, and read etcd's log. Then check the API server."
              description: "The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write, or Kubernetes does not run."
              condition: 'max(delta(quorum_raft_last_index[1m])) == 0'
              runbook_url: /runbooks/StoreFrozen

  - name: a voter that has caught up is healthy, and a learner may be behind
    interval: 1m
    input_series:
      - {series: 'quorum_view_authority{job="e",cluster="k3s",backend="etcd",instance="pi-1",source="leader"}', values: 1x30}
      - {series: 'quorum_raft_last_index{job="e",cluster="k3s",backend="etcd",instance="pi-1"}', values: 9000+60x30}
      - {series: 'quorum_raft_last_index{job="e",cluster="k3s",backend="etcd",instance="pi-2"}', values: 0x15 9960+60x14}
      - {series: 'quorum_raft_last_index{job="e",cluster="k3s",backend="etcd",instance="pi-4"}', values: 0x30}
      - {series: 'quorum_own_member_info{job="e",cluster="k3s",backend="etcd",instance="pi-4",node="pi-4",role="learner"}', values: 1x30}
    promql_expr_test:
      - expr: group by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: [{labels: '{alertname="VoterLagging",instance="pi-2"}', value: 1}]
      - {expr: ALERTS, eval_time: 25m, exp_samples: []}

  - name: MicroK8s without the addon and with a worker
    interval: 1m
    input_series:
      - {series: 'quorum_view_authority{job="e",cluster="microk8s",backend="etcd",instance="pi-1",source="leader"}', values: 1x30}
      - {series: 'quorum_ha{job="e",cluster="microk8s",backend="etcd",instance="pi-1"}', values: 0x30}
      - {series: 'quorum_voters{job="e",cluster="microk8s",backend="etcd",instance="pi-1"}', values: 1x30}
      - {series: 'quorum_members{job="e",cluster="microk8s",backend="etcd",instance="pi-1",role="voter"}', values: 1x30}
      - {series: 'quorum_ha_reason{job="e",cluster="microk8s",backend="etcd",instance="pi-1",reason="addon_disabled"}', values: 1x30}
      - {series: 'quorum_worker_info{job="e",cluster="microk8s",backend="etcd",instance="pi-1",node="pi-2"}', values: 1x30}
    alert_rule_test:
      - alertname: HaNotEnabled
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 1200 1200 HaNotEnabled/warning/microk8s\ninterval 60"
              summary: "microk8s: HA is off, one failure stops the cluster. Enable the ha-cluster addon"
              over: "microk8s: HA off alert cleared"
              action: "Find the reason: `gjallarhorn-exporter explain quorum`. etcd needs three voters."
              description: "The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails."
              condition: 'max(quorum_ha) == 0 and max(quorum_voters) < 3'
              runbook_url: /runbooks/HaNotEnabled
