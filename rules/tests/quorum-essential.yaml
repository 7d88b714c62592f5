# Whether the cluster survives one more failure: fires, keeps still, exact words. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/quorum.yaml]
evaluation_interval: 15s

tests:
  - name: one of three voters dies, and nothing of a cluster that is well
    interval: 15s
    input_series:
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x72
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x72
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x80
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x80
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x72
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x72
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x80
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x80
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x7 2x72
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x7 2x72
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x7 2x72
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x7 2x72
      - series: quorum_ha{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x72
      - series: quorum_ha{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x72
      - series: quorum_ha_reported{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x80
      - series: quorum_ha_reported{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x80
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="0",address="10.0.0.1:19001",node="pi-1",role="voter"}
        values: 1x80
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="1",address="10.0.0.2:19001",node="pi-2",role="voter"}
        values: 1x80
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="2",address="10.0.0.3:19001",node="pi-3",role="voter"}
        values: 1x80
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="0",address="10.0.0.1:19001",node="pi-1",role="voter"}
        values: 1x80
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="1",address="10.0.0.2:19001",node="pi-2",role="voter"}
        values: 1x80
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="2",address="10.0.0.3:19001",node="pi-3",role="voter"}
        values: 1x80
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 1x7 0x72
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 1x7 0x72
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.1:19001",node="pi-1"}
        values: 1x80
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",peer="10.0.0.1:19001",node="pi-1"}
        values: 1x80
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.3:19001",node="pi-3"}
        values: 1x80
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",peer="10.0.0.3:19001",node="pi-3"}
        values: 1x80
      - series: quorum_peer_failures_total{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2",reason="timeout"}
        values: 0x7 1+3x72
      - series: quorum_peer_failures_total{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2",reason="timeout"}
        values: 0x7 1+3x72
      - series: quorum_peer_failures_total{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2",reason="refused"}
        values: 2x80
      - series: quorum_peer_failures_total{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2",reason="refused"}
        values: 2x80
      - series: quorum_margin{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_voters{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 3x80
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 3x80
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 3x80
      - series: quorum_ha{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_ha_reported{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_store_writable{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1000+5x80
    alert_rule_test:
      - {alertname: QuorumNoTolerance, eval_time: 11m45s, exp_alerts: []}
      - alertname: QuorumNoTolerance
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 720 720 QuorumNoTolerance/critical/microk8s\ninterval 15"
              subjects: "pi-2"
              nodes: "pi-2"
              summary: "microk8s: one more failure stops the cluster (pi-2 is down). Do not restart any node"
              over: "microk8s: lost HA alert cleared"
              action: >-
                Bring back the node that is named. Run there: `microk8s start`. Before you restart any other node, run
                `gjallarhorn-exporter safe-to-stop NODE`.
              description: >-
                Just enough voters are left for a quorum. `microk8s status` still says "high-availability: yes".
              condition: 'max by (cluster) (quorum_failures_tolerable) == 0 and on (cluster) max by (cluster) (quorum_voters) >= 3'
              runbook_url: /runbooks/QuorumNoTolerance
      - {alertname: HaStatusLies, eval_time: 11m45s, exp_alerts: []}
      - alertname: HaStatusLies
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 720 720 HaStatusLies/warning/microk8s\ninterval 15"
              nodes: "pi-2"
              summary: "microk8s: status says HA, but pi-2 has been down since 00:01 UTC"
              over: "microk8s: wrong HA status alert cleared"
              action: "Trust `gjallarhorn-exporter explain quorum`, not `microk8s status`. Start the node that is down."
              description: >-
                `microk8s status` says "high-availability: yes" as long as three members have the voter role, even if they
                are down.
              condition: 'max by (cluster) (quorum_ha_reported) == 1 and on (cluster) max by (cluster) (quorum_ha) == 0'
              runbook_url: /runbooks/HaStatusLies
      - {alertname: VoterDown, eval_time: 11m45s, exp_alerts: []}
      - alertname: VoterDown
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 720 720 VoterDown/warning/microk8s\ninterval 15"
              subjects: "pi-2"
              nodes: "pi-2"
              summary: "microk8s: voter pi-2 is down (timeout), 2 left. Start it, do not restart any other node"
              over: "microk8s: voter down alert cleared"
              action: "Switch that node on. If it is on, run there: `microk8s start`. Do not restart any other node until it is back."
              description: >-
                A voter of the cluster's datastore is not responding. If there is a standby, it takes over within half a
                minute.
              condition: 'max by (cluster) (quorum_voters_online) < on (cluster) max by (cluster) (quorum_voters)'
              runbook_url: /runbooks/VoterDown
      - {alertname: QuorumLost, eval_time: 19m, exp_alerts: []}
      - {alertname: HaNotEnabled, eval_time: 19m, exp_alerts: []}
      - {alertname: VoterLagging, eval_time: 19m, exp_alerts: []}
      - {alertname: StoreFrozen, eval_time: 19m, exp_alerts: []}

  - name: a reboot of a minute and an election are not told
    interval: 15s
    input_series:
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x5 1x60
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x5 1x60
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x5 1x60
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x5 1x60
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x80
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x80
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x7 2x5 3x60
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x7 2x5 3x60
      - series: quorum_ha{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x5 1x60
      - series: quorum_ha{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x5 1x60
      - series: quorum_ha_reported{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x80
      - series: quorum_ha_reported{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x80
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x9 0 1x60
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x9 0 1x60
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x80
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x80
    alert_rule_test:
      - {alertname: QuorumNoTolerance, eval_time: 3m15s, exp_alerts: []}
      - {alertname: QuorumNoTolerance, eval_time: 6m, exp_alerts: []}
      - {alertname: VoterDown, eval_time: 6m, exp_alerts: []}
      - {alertname: HaStatusLies, eval_time: 6m, exp_alerts: []}
      - {alertname: QuorumLost, eval_time: 3m, exp_alerts: []}

  - name: two of three are gone
    interval: 15s
    input_series:
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x7 -1x40 0x30
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x7 0x40 1x30
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x80
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 2x7 1x40 2x30
    alert_rule_test:
      - {alertname: QuorumLost, eval_time: 6m45s, exp_alerts: []}
      - alertname: QuorumLost
        eval_time: 7m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 420 420 QuorumLost/critical/microk8s\ninterval 15"
              summary: "microk8s: no quorum, nothing can be changed (1 of 3 voters)"
              over: "microk8s: lost quorum alert cleared"
              action: "Start the nodes that are down, one by one. Do not let a node leave, and do not remove or reset one."
              description: >-
                Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved
                or changed.
              condition: 'max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0'
              runbook_url: /runbooks/QuorumLost
      - {alertname: QuorumLost, eval_time: 14m, exp_alerts: []}

  - name: a node that was cut off sees no quorum, the others do
    interval: 15s
    input_series:
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: -1x40
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x40
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 0x40
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 0x40
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x40
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x40
    alert_rule_test:
      - {alertname: QuorumLost, eval_time: 9m, exp_alerts: []}

  - name: voters enough, and none leads
    interval: 15s
    input_series:
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x40
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x40
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x40
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 0x40
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x40
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x40
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x40
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x40
    alert_rule_test:
      - alertname: QuorumLost
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 300 300 QuorumLost/critical/microk8s\ninterval 15"
              summary: "microk8s: no leader, nothing can be changed (3 of 3 voters)"
              over: "microk8s: lost quorum alert cleared"
              action: "Start the nodes that are down, one by one. Do not let a node leave, and do not remove or reset one."
              description: >-
                Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved
                or changed.
              condition: 'max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0'
              runbook_url: /runbooks/QuorumLost

  - name: a voter whose disk is full answers as if it were well
    interval: 15s
    input_series:
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x60
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 0x60
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 0x60
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x60
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x60
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x60
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 3x60
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 2x60
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 2x60
      - series: quorum_store_writable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x60
      - series: quorum_store_writable{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x60
      - series: quorum_store_writable{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 1x3 0x56
      - series: quorum_store_free_bytes{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 4096x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1000+5x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1000+5x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 993x60
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x60
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x60
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x60
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 0x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="0",address="10.0.0.1:19001",node="pi-1",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="1",address="10.0.0.2:19001",node="pi-2",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="2",address="10.0.0.3:19001",node="pi-3",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="0",address="10.0.0.1:19001",node="pi-1",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="1",address="10.0.0.2:19001",node="pi-2",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="2",address="10.0.0.3:19001",node="pi-3",role="voter"}
        values: 1x60
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 1x60
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 1x60
    alert_rule_test:
      - {alertname: VoterLagging, eval_time: 10m45s, exp_alerts: []}
      - alertname: VoterLagging
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2, cluster: microk8s, backend: dqlite, node: pi-2}
            exp_annotations:
              evidence: "fault 660 660 VoterLagging/warning/gjallarhorn-exporter/pi-2/microk8s\ninterval 15"
              summary: "microk8s: voter pi-2 cannot write (4kiB free), it counts as down. Free up disk space there"
              over: "microk8s: voter pi-2, disk alert cleared"
              action: >-
                On pi-2: `df -h /var/snap`, then `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 50`. Do not stop any
                other node.
              description: >-
                This voter answers on the network but does not store anything. It is no help when another voter fails.
              condition: 'quorum_store_writable == 0 or scalar(max(quorum_raft_last_index)) - quorum_raft_last_index > 1024'
              runbook_url: /runbooks/VoterLagging
      - alertname: QuorumNoTolerance
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 600 600 QuorumNoTolerance/critical/microk8s\ninterval 15"
              subjects: ""
              nodes: ""
              summary: "microk8s: one more failure stops the cluster (pi-2 cannot write). Do not restart any node"
              over: "microk8s: lost HA alert cleared"
              action: >-
                Bring back the node that is named. Run there: `microk8s start`. Before you restart any other node, run
                `gjallarhorn-exporter safe-to-stop NODE`.
              description: >-
                Just enough voters are left for a quorum. `microk8s status` still says "high-availability: yes".
              condition: 'max by (cluster) (quorum_failures_tolerable) == 0 and on (cluster) max by (cluster) (quorum_voters) >= 3'
              runbook_url: /runbooks/QuorumNoTolerance
      - {alertname: VoterDown, eval_time: 9m, exp_alerts: []}
      - {alertname: StoreFrozen, eval_time: 9m, exp_alerts: []}

  - name: a voter far behind, and a spare that has no log by design
    interval: 15s
    input_series:
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 5000+5x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 5000+5x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 3000x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-4",cluster="microk8s",backend="dqlite"}
        values: 12x60
      - series: quorum_store_writable{job="gjallarhorn-exporter",instance="pi-4",cluster="microk8s",backend="dqlite"}
        values: 0x60
      - series: quorum_own_member_info{job="gjallarhorn-exporter",instance="pi-4",cluster="microk8s",backend="dqlite",node="pi-4",role="spare"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="0",address="10.0.0.1:19001",node="pi-1",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="1",address="10.0.0.2:19001",node="pi-2",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="2",address="10.0.0.3:19001",node="pi-3",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="0",address="10.0.0.1:19001",node="pi-1",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="1",address="10.0.0.2:19001",node="pi-2",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="2",address="10.0.0.3:19001",node="pi-3",role="voter"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="0",address="10.0.0.1:19001",node="pi-4",role="spare"}
        values: 1x60
      - series: quorum_member_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",member="0",address="10.0.0.1:19001",node="pi-4",role="spare"}
        values: 1x60
    alert_rule_test:
      - {alertname: VoterLagging, eval_time: 9m45s, exp_alerts: []}
      - alertname: VoterLagging
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2, cluster: microk8s, backend: dqlite, node: pi-2}
            exp_annotations:
              evidence: "fault 660 660 VoterLagging/warning/gjallarhorn-exporter/pi-2/microk8s\ninterval 15"
              summary: "microk8s: voter pi-2 is 2220 log entries behind, it counts as down. Check its disk"
              over: "microk8s: voter pi-2, disk alert cleared"
              action: >-
                On pi-2: `df -h /var/snap`, then `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 50`. Do not stop any
                other node.
              description: >-
                This voter answers on the network but does not store anything. It is no help when another voter fails.
              condition: 'quorum_store_writable == 0 or scalar(max(quorum_raft_last_index)) - quorum_raft_last_index > 1024'
              runbook_url: /runbooks/VoterLagging

  - name: a leader is there and nothing is stored
    interval: 15s
    input_series:
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1000+5x11 1060x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 1000+5x11 1060x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-4",cluster="microk8s",backend="dqlite"}
        values: 993x60
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x60
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1x60
      - series: quorum_leader_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="1",address="10.0.0.1:19001",node="pi-1"}
        values: 1x60
      - series: quorum_margin{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_voters{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 3x80
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 3x80
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 3x80
      - series: quorum_ha{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_ha_reported{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_store_writable{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x80
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1000+5x80
    alert_rule_test:
      - {alertname: StoreFrozen, eval_time: 4m45s, exp_alerts: []}
      - alertname: StoreFrozen
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 300 300 StoreFrozen/critical/microk8s\ninterval 15"
              summary: "microk8s: datastore accepts no writes, the Kubernetes API hangs. Check voters for a full disk"
              over: "microk8s: frozen datastore alert cleared"
              action: "Check the disk of every voter: `df -h /var/snap`. Free up space before you restart anything."
              description: >-
                The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write.
              condition: 'max(delta(quorum_raft_last_index[1m])) == 0'
              runbook_url: /runbooks/StoreFrozen

  - name: a voter that stays behind is named, since only its restart helps
    interval: 15s
    input_series:
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1060x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 1057x60
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x60
      - series: quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: -1x60
      - series: quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x60
      - series: quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 3x60
      - series: quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x60
      - series: quorum_peer_stays_behind{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.1:19001",node="pi-1"}
        values: 0x60
      - series: quorum_peer_stays_behind{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 1x60
    alert_rule_test:
      - alertname: StoreFrozen
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 120 120 StoreFrozen/critical/microk8s\ninterval 15"
              summary: "microk8s: datastore accepts no writes, the Kubernetes API hangs. Restart MicroK8s on pi-2"
              over: "microk8s: frozen datastore alert cleared"
              action: >-
                On pi-2: `df -h /var/snap`. If it has space, restart MicroK8s there as the runbook says. Its dqlite no longer
                stores the last
                write, most often since its disk was full for a moment.
              description: >-
                The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write.
              condition: 'max(delta(quorum_raft_last_index[1m])) == 0'
              runbook_url: /runbooks/StoreFrozen
      - alertname: QuorumLost
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 300 300 QuorumLost/critical/microk8s\ninterval 15"
              summary: "microk8s: no quorum, nothing can be changed (1 of 3 voters). Restart MicroK8s on pi-2"
              over: "microk8s: lost quorum alert cleared"
              action: "Start the nodes that are down, one by one. Do not let a node leave, and do not remove or reset one."
              description: >-
                Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved
                or changed.
              condition: 'max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0'
              runbook_url: /runbooks/QuorumLost
      - alertname: QuorumNoTolerance
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 600 600 QuorumNoTolerance/critical/microk8s\ninterval 15"
              subjects: ""
              nodes: "pi-2"
              summary: "microk8s: one more failure stops the cluster. Restart MicroK8s on pi-2, no other node"
              over: "microk8s: lost HA alert cleared"
              action: >-
                Bring back the node that is named. Run there: `microk8s start`. Before you restart any other node, run
                `gjallarhorn-exporter safe-to-stop NODE`.
              description: >-
                Just enough voters are left for a quorum. `microk8s status` still says "high-availability: yes".
              condition: 'max by (cluster) (quorum_failures_tolerable) == 0 and on (cluster) max by (cluster) (quorum_voters) >= 3'
              runbook_url: /runbooks/QuorumNoTolerance

  - name: a store that stands still without a leader is told by another name
    interval: 15s
    input_series:
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1060x60
      - series: quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 1060x60
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x60
      - series: quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 0x60
    alert_rule_test:
      - {alertname: StoreFrozen, eval_time: 10m, exp_alerts: []}

  - name: why HA is off
    interval: 1m
    input_series:
      - series: quorum_ha{job="gjallarhorn-exporter",instance="n1",cluster="two",backend="dqlite"}
        values: 0x30
      - series: quorum_voters{job="gjallarhorn-exporter",instance="n1",cluster="two",backend="dqlite"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="two",backend="dqlite",role="voter"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="two",backend="dqlite",role="spare"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="two",backend="dqlite",reason="too_few_members"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="two",backend="dqlite",reason="ok"}
        values: 0x30
      - series: quorum_ha{job="gjallarhorn-exporter",instance="n1",cluster="unpromoted",backend="dqlite"}
        values: 0x30
      - series: quorum_voters{job="gjallarhorn-exporter",instance="n1",cluster="unpromoted",backend="dqlite"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="unpromoted",backend="dqlite",role="voter"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="unpromoted",backend="dqlite",role="spare"}
        values: 2x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="unpromoted",backend="dqlite",reason="voters_not_promoted"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="unpromoted",backend="dqlite",reason="ok"}
        values: 0x30
      - series: quorum_ha{job="gjallarhorn-exporter",instance="n1",cluster="off",backend="dqlite"}
        values: 0x30
      - series: quorum_voters{job="gjallarhorn-exporter",instance="n1",cluster="off",backend="dqlite"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="off",backend="dqlite",role="voter"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="off",backend="dqlite",role="spare"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="off",backend="dqlite",reason="addon_disabled"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="off",backend="dqlite",reason="ok"}
        values: 0x30
      - series: quorum_ha{job="gjallarhorn-exporter",instance="n1",cluster="small",backend="dqlite"}
        values: 0x30
      - series: quorum_voters{job="gjallarhorn-exporter",instance="n1",cluster="small",backend="dqlite"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="small",backend="dqlite",role="voter"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="small",backend="dqlite",role="spare"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="small",backend="dqlite",reason="low_memory_guard"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="small",backend="dqlite",reason="ok"}
        values: 0x30
      - series: quorum_ha{job="gjallarhorn-exporter",instance="n1",cluster="single",backend="dqlite"}
        values: 0x30
      - series: quorum_voters{job="gjallarhorn-exporter",instance="n1",cluster="single",backend="dqlite"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="single",backend="dqlite",role="voter"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="single",backend="dqlite",role="spare"}
        values: 0x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="single",backend="dqlite",reason="too_few_members"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="single",backend="dqlite",reason="ok"}
        values: 0x30
      - series: quorum_ha{job="gjallarhorn-exporter",instance="n1",cluster="far",backend="dqlite"}
        values: 0x30
      - series: quorum_voters{job="gjallarhorn-exporter",instance="n1",cluster="far",backend="dqlite"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="far",backend="dqlite",role="voter"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="far",backend="dqlite",role="spare"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="far",backend="dqlite",reason="no_leader"}
        values: 1x30
      - series: quorum_ha_reason{job="gjallarhorn-exporter",instance="n1",cluster="far",backend="dqlite",reason="ok"}
        values: 0x30
      - series: quorum_ha{job="gjallarhorn-exporter",instance="n1",cluster="mute",backend="dqlite"}
        values: 0x30
      - series: quorum_voters{job="gjallarhorn-exporter",instance="n1",cluster="mute",backend="dqlite"}
        values: 1x30
      - series: quorum_members{job="gjallarhorn-exporter",instance="n1",cluster="mute",backend="dqlite",role="voter"}
        values: 2x30
    alert_rule_test:
      - {alertname: HaNotEnabled, eval_time: 14m, exp_alerts: []}
      - alertname: HaNotEnabled
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: far}
            exp_annotations:
              evidence: "fault 960 960 HaNotEnabled/warning/far\ninterval 15"
              summary: "far: HA is off, one failure stops the cluster. Reason: no leader"
              over: "far: HA off alert cleared"
              action: >-
                Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns
                on by itself.
              description: >-
                The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
              condition: 'max(quorum_ha) == 0 and max(quorum_voters) < 3'
              runbook_url: /runbooks/HaNotEnabled
          - exp_labels: {severity: warning, cluster: mute}
            exp_annotations:
              evidence: "fault 960 960 HaNotEnabled/warning/mute\ninterval 15"
              summary: "mute: HA is off, one failure stops the cluster. Run gjallarhorn-exporter explain quorum"
              over: "mute: HA off alert cleared"
              action: >-
                Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns
                on by itself.
              description: >-
                The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
              condition: 'max(quorum_ha) == 0 and max(quorum_voters) < 3'
              runbook_url: /runbooks/HaNotEnabled
          - exp_labels: {severity: warning, cluster: off}
            exp_annotations:
              evidence: "fault 960 960 HaNotEnabled/warning/off\ninterval 15"
              summary: "off: HA is off, one failure stops the cluster. Enable the ha-cluster addon"
              over: "off: HA off alert cleared"
              action: >-
                Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns
                on by itself.
              description: >-
                The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
              condition: 'max(quorum_ha) == 0 and max(quorum_voters) < 3'
              runbook_url: /runbooks/HaNotEnabled
          - exp_labels: {severity: warning, cluster: small}
            exp_annotations:
              evidence: "fault 960 960 HaNotEnabled/warning/small\ninterval 15"
              summary: "small: HA is off, one failure stops the cluster. A node has too little memory for dqlite"
              over: "small: HA off alert cleared"
              action: >-
                Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns
                on by itself.
              description: >-
                The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
              condition: 'max(quorum_ha) == 0 and max(quorum_voters) < 3'
              runbook_url: /runbooks/HaNotEnabled
          - exp_labels: {severity: warning, cluster: two}
            exp_annotations:
              evidence: "fault 960 960 HaNotEnabled/warning/two\ninterval 15"
              summary: "two: HA is off, one failure stops the cluster. It has 2 nodes, add a third"
              over: "two: HA off alert cleared"
              action: >-
                Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns
                on by itself.
              description: >-
                The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
              condition: 'max(quorum_ha) == 0 and max(quorum_voters) < 3'
              runbook_url: /runbooks/HaNotEnabled
          - exp_labels: {severity: warning, cluster: unpromoted}
            exp_annotations:
              evidence: "fault 960 960 HaNotEnabled/warning/unpromoted\ninterval 15"
              summary: "unpromoted: HA is off, one failure stops the cluster. 3 nodes, fewer than 3 voters. See the runbook"
              over: "unpromoted: HA off alert cleared"
              action: >-
                Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns
                on by itself.
              description: >-
                The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
              condition: 'max(quorum_ha) == 0 and max(quorum_voters) < 3'
              runbook_url: /runbooks/HaNotEnabled
