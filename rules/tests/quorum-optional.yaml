# The opt-in rules for a cluster: fires, keeps still, exact words. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/datastore.yaml, ../optional/quorum.yaml]
evaluation_interval: 1m

tests:
  - name: a standby that waits, and one that is taken
    interval: 1m
    input_series:
      - series: quorum_members_online{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",role="standby"}
        values: 1x20
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 2x17 3x3
      - series: quorum_members_online{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite",role="standby"}
        values: 1x20
      - series: quorum_voters_online{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 3x3 2 3x17
    alert_rule_test:
      - {alertname: VoterNotPromoted, eval_time: 14m, exp_alerts: []}
      - alertname: VoterNotPromoted
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 960 960 VoterNotPromoted/warning/microk8s\ninterval 60"
              summary: "microk8s: fewer than 3 voters, 1 standby is not promoted. Check the leader's log"
              over: "microk8s: standby not promoted alert cleared"
              action: >-
                Read the log on the leader: `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`. The usual causes are port
                19001 and the certificate.
              description: >-
                The leader should replace a failed voter with a standby within half a minute, and has not done so.
              condition: 'max by (cluster) (quorum_members_online{role="standby"}) > 0 and on (cluster) max by (cluster) (quorum_voters_online) < 3'
              runbook_url: /runbooks/VoterNotPromoted
      - {alertname: VoterNotPromoted, eval_time: 20m, exp_alerts: []}

  - name: five elections, and two
    interval: 1m
    input_series:
      - series: quorum_leader_changes_total{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x5 1 2 3 4 5x30
      - series: quorum_leader_changes_total{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 0x5 1 2x33
    alert_rule_test:
      - {alertname: LeaderFlapping, eval_time: 7m, exp_alerts: []}
      - alertname: LeaderFlapping
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 720 720 LeaderFlapping/warning/microk8s\ninterval 60"
              summary: "microk8s: 5 leader elections in 15 min, each stops all writes for seconds. Check disks and load"
              over: "microk8s: frequent elections alert cleared"
              action: >-
                Check the nodes that were leader: `iostat -x 5 3`, `top`, `free -m`. The usual causes are swap and slow SD
                cards.
              description: "The cluster keeps losing its leader because it answers too late, most often because of its disk."
              condition: 'floor(max by (cluster) (increase(quorum_leader_changes_total[15m]))) >= 4'
              runbook_url: /runbooks/LeaderFlapping
      - {alertname: LeaderFlapping, eval_time: 35m, exp_alerts: []}

  - name: two leaders, for more than half a minute
    interval: 1m
    input_series:
      - series: quorum_leader_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="1",address="10.0.0.1:19001",node="pi-1"}
        values: 1x20
      - series: quorum_leader_info{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite",member="2",address="10.0.0.2:19001",node="pi-2"}
        values: 1x3 stale _x5 1x10
      - series: quorum_leaders_claimed{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x20
      - series: quorum_leader_info{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite",member="7",address="10.0.1.1:19001",node="a1"}
        values: 1x20
      - series: quorum_leader_info{job="gjallarhorn-exporter",instance="a2",cluster="asgard",backend="dqlite",member="7",address="10.0.1.1:19001",node="a1"}
        values: 1x20
    alert_rule_test:
      - alertname: SplitView
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 120 120 SplitView/critical/microk8s\ninterval 60"
              summary: "microk8s: 2 nodes are seen as leader, the cluster may be split. Check the network"
              over: "microk8s: several leaders alert cleared"
              action: "Run `gjallarhorn-exporter explain quorum` on every node and compare. Do not restart any node."
              description: >-
                Exporters on different nodes see different leaders. Usually only one of them can store anything; if both do,
                the changes of one get lost.
              condition: 'count(group by (member) (quorum_leader_info)) > 1 or max(quorum_leaders_claimed) > 1'
              runbook_url: /runbooks/SplitView
      - {alertname: SplitView, eval_time: 7m, exp_alerts: []}
      - alertname: SplitView
        eval_time: 14m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: microk8s}
            exp_annotations:
              evidence: "fault 840 840 SplitView/critical/microk8s\ninterval 60"
              summary: "microk8s: 2 nodes are seen as leader, the cluster may be split. Check the network"
              over: "microk8s: several leaders alert cleared"
              action: "Run `gjallarhorn-exporter explain quorum` on every node and compare. Do not restart any node."
              description: >-
                Exporters on different nodes see different leaders. Usually only one of them can store anything; if both do,
                the changes of one get lost.
              condition: 'count(group by (member) (quorum_leader_info)) > 1 or max(quorum_leaders_claimed) > 1'
              runbook_url: /runbooks/SplitView

  - name: a way that is closed in one direction, and a node that is simply down
    interval: 1m
    input_series:
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 0x20
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 1x20
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.4:19001",node="pi-4"}
        values: 0x20
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",peer="10.0.0.4:19001",node="pi-4"}
        values: 0x20
    alert_rule_test:
      - {alertname: PartialPartition, eval_time: 9m, exp_alerts: []}
      - alertname: PartialPartition
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-1, cluster: microk8s, backend: dqlite, node: pi-2, peer: "10.0.0.2:19001"}
            exp_annotations:
              evidence: "fault 660 660 PartialPartition/warning/gjallarhorn-exporter/pi-1/microk8s/10.0.0.2:19001\ninterval 60"
              summary: "microk8s: pi-1 cannot reach pi-2, other nodes can. Check firewall and route"
              over: "microk8s: pi-1 to pi-2, connection alert cleared"
              action: >-
                On pi-1: `nc -vz pi-2 19001` and `ip route get pi-2`.
              description: "The connection between two members is blocked. The cluster may stop when the leader changes."
              condition: 'quorum_peer_up == 0 and on (cluster, peer) max by (cluster, peer) (quorum_peer_up) == 1'
              runbook_url: /runbooks/PartialPartition

  - name: an upgrade restarts five nodes, and each was the leader
    interval: 1m
    input_series:
      - {series: 'quorum_leader_changes_total{job="e",instance="pi-1",cluster="microk8s"}', values: 0x4 1 1 2 2 3 3 4 4 5x9}
      - {series: 'microk8s_service_cpu_seconds_total{job="e",instance="pi-1",service="k8s-dqlite"}', values: 9x4 1x17}
      - {series: 'microk8s_service_cpu_seconds_total{job="e",instance="pi-2",service="k8s-dqlite"}', values: 9x6 1x15}
      - {series: 'microk8s_service_cpu_seconds_total{job="e",instance="pi-3",service="k8s-dqlite"}', values: 9x8 1x13}
      - {series: 'microk8s_service_cpu_seconds_total{job="e",instance="pi-4",service="k8s-dqlite"}', values: 9x10 1x11}
      - {series: 'microk8s_service_cpu_seconds_total{job="e",instance="pi-5",service="k8s-dqlite"}', values: 9x12 1x9}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS[22m])', eval_time: 22m, exp_samples: []}

  - name: another list of members
    interval: 1m
    input_series:
      - series: quorum_peer_table_differs{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 1x30
      - series: quorum_peer_table_differs{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.3:19001",node="pi-3"}
        values: 0x30
    alert_rule_test:
      - {alertname: RoleTableDiffers, eval_time: 9m, exp_alerts: []}
      - alertname: RoleTableDiffers
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-2}
            exp_annotations:
              evidence: "fault 660 660 RoleTableDiffers/warning/microk8s/pi-2\ninterval 60"
              summary: "microk8s: pi-2 has a different member list than the leader, it may be behind. Check its log"
              over: "microk8s: pi-2, member list alert cleared"
              action: >-
                On pi-2: `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`.
              description: "A voter or standby should have the leader's member list within seconds."
              condition: 'max by (cluster, node) (quorum_peer_table_differs) == 1'
              runbook_url: /runbooks/RoleTableDiffers

  - name: removed and running, removed and gone, a member
    interval: 1m
    input_series:
      - series: quorum_peer_member{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 0x30
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}
        values: 1x30
      - series: quorum_peer_member{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.3:19001",node="pi-3"}
        values: 0x30
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.3:19001",node="pi-3"}
        values: 0x30
      - series: quorum_peer_member{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.4:19001",node="pi-4"}
        values: 1x30
      - series: quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.4:19001",node="pi-4"}
        values: 1x30
    alert_rule_test:
      - {alertname: RemovedNodeRunning, eval_time: 9m, exp_alerts: []}
      - alertname: RemovedNodeRunning
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s, node: pi-2}
            exp_annotations:
              evidence: "fault 660 660 RemovedNodeRunning/warning/microk8s/pi-2\ninterval 60"
              summary: "microk8s: pi-2 was removed but is still running, its pods are not managed. Let it leave"
              over: "microk8s: pi-2, removed node alert cleared"
              action: >-
                On pi-2: let it leave the cluster as the runbook says.
              description: "The node is running, but the leader does not list it as a member."
              condition: 'max by (cluster, node) (quorum_peer_member) == 0 and on (cluster, node) max by (cluster, node) (quorum_peer_up) == 1'
              runbook_url: /runbooks/RemovedNodeRunning

  - name: failure domains that are set, and ones that are not
    interval: 1m
    input_series:
      - series: quorum_domain_loss_tolerable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 0x30
      - series: quorum_failure_domains{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 2x30
      - series: quorum_domain_loss_tolerable{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 1x30
      - series: quorum_failure_domains{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite"}
        values: 3x30
      - series: quorum_failure_domains{job="gjallarhorn-exporter",instance="n1",cluster="nidavellir",backend="dqlite"}
        values: 1x30
    alert_rule_test:
      - {alertname: DomainNotTolerated, eval_time: 14m, exp_alerts: []}
      - alertname: DomainNotTolerated
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: info, cluster: microk8s}
            exp_annotations:
              evidence: "fault 960 960 DomainNotTolerated/info/microk8s\ninterval 60"
              summary: "microk8s: losing one failure domain stops the cluster, it has too many voters. Spread them"
              over: "microk8s: failure domain alert cleared"
              action: >-
                See which node is in which domain: `gjallarhorn-exporter explain quorum`. Three domains with one voter each
                survive the loss of one.
              description: "Even with all nodes up, the cluster loses its quorum when the domain with the most voters fails."
              condition: 'max by (cluster) (quorum_domain_loss_tolerable) == 0 and on (cluster) max by (cluster) (quorum_failure_domains) > 1'
              runbook_url: /runbooks/DomainNotTolerated

  - name: one node with another certificate
    interval: 1m
    input_series:
      - series: quorum_certificate_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",fingerprint="aa"}
        values: 1x30
      - series: quorum_certificate_info{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite",fingerprint="bb"}
        values: 1x30
      - series: quorum_certificate_info{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",fingerprint="aa"}
        values: 1x30
      - series: quorum_certificate_info{job="gjallarhorn-exporter",instance="a1",cluster="asgard",backend="dqlite",fingerprint="cc"}
        values: 1x30
    alert_rule_test:
      - {alertname: CertMismatch, eval_time: 9m, exp_alerts: []}
      - alertname: CertMismatch
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: microk8s}
            exp_annotations:
              evidence: "fault 660 660 CertMismatch/warning/microk8s\ninterval 60"
              summary: "microk8s: nodes have 2 different cluster certificates and reject each other. Copy one to all"
              over: "microk8s: different certificates alert cleared"
              action: "Compare them: `sha256sum /var/snap/microk8s/current/var/kubernetes/backend/cluster.crt` on each node."
              description: "All nodes of a cluster need the same certificate and key."
              condition: 'count by (cluster) (count by (cluster, fingerprint) (quorum_certificate_info unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"} unless on (cluster) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault",instance=""})) > 1'
              runbook_url: /runbooks/CertMismatch

  - name: room for the log, in bytes and in parts
    interval: 1m
    input_series:
      - series: quorum_store_free_bytes{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 200000000x20
      - series: quorum_store_size_bytes{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 2000000000x20
      - series: quorum_store_free_bytes{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 4000000000x20
      - series: quorum_store_size_bytes{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 100000000000x20
      - series: quorum_store_free_bytes{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 40000000000x20
      - series: quorum_store_size_bytes{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite"}
        values: 100000000000x20
    alert_rule_test:
      - {alertname: StoreDiskLow, eval_time: 9m, exp_alerts: []}
      - alertname: StoreDiskLow
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-1, cluster: microk8s, backend: dqlite}
            exp_annotations:
              evidence: "fault 660 660 StoreDiskLow/warning/gjallarhorn-exporter/pi-1\ninterval 60"
              summary: "pi-1: 190.7MiB left on the datastore's disk, this voter fails when it is full. Free up space"
              over: "pi-1: datastore disk space alert cleared"
              action: >-
                See what takes up the space: `sudo du -xh / | sort -h | tail -20`. The runbook says what is safe to delete.
              description: >-
                dqlite needs space for its log. When the disk is full, this voter still answers but stores nothing.
              condition: 'quorum_store_free_bytes < 256 * 2^20 or quorum_store_free_bytes < 5 / 100 * quorum_store_size_bytes'
              runbook_url: /runbooks/StoreDiskLow
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2, cluster: microk8s, backend: dqlite}
            exp_annotations:
              evidence: "fault 660 660 StoreDiskLow/warning/gjallarhorn-exporter/pi-2\ninterval 60"
              summary: "pi-2: 3.725GiB left on the datastore's disk, this voter fails when it is full. Free up space"
              over: "pi-2: datastore disk space alert cleared"
              action: >-
                See what takes up the space: `sudo du -xh / | sort -h | tail -20`. The runbook says what is safe to delete.
              description: >-
                dqlite needs space for its log. When the disk is full, this voter still answers but stores nothing.
              condition: 'quorum_store_free_bytes < 256 * 2^20 or quorum_store_free_bytes < 5 / 100 * quorum_store_size_bytes'
              runbook_url: /runbooks/StoreDiskLow

  - name: corrupt files and holes
    interval: 1m
    input_series:
      - series: quorum_store_corrupt_files{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x20
      - series: quorum_store_corrupt_files{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 0x20
      - series: quorum_store_gaps{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 1x20
      - series: quorum_store_gaps{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 0x20
    alert_rule_test:
      - {alertname: StoreCorrupt, eval_time: 4m, exp_alerts: []}
      - alertname: StoreCorrupt
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-1, cluster: microk8s, backend: dqlite}
            exp_annotations:
              evidence: "fault 360 360 StoreCorrupt/warning/gjallarhorn-exporter/pi-1\ninterval 60"
              summary: "pi-1: dqlite found 1 corrupt file and repaired the datastore. Check the disk"
              over: "pi-1: corrupt datastore files alert cleared"
              action: >-
                Check the disk: `sudo smartctl -iHA DISK`, or `sudo dmesg -T | grep -i mmc` for an SD card. Then delete the `corrupt-*`
                files.
              description: >-
                dqlite renamed the damaged file and copied its content from another node. The disk may do it again.
              condition: 'quorum_store_corrupt_files > 0'
              runbook_url: /runbooks/StoreCorrupt
      - {alertname: StoreGap, eval_time: 4m, exp_alerts: []}
      - alertname: StoreGap
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-1, cluster: microk8s, backend: dqlite}
            exp_annotations:
              evidence: "fault 360 360 StoreGap/warning/gjallarhorn-exporter/pi-1\ninterval 60"
              summary: "pi-1: datastore log has a gap, dqlite may not start again. Do not restart this node"
              over: "pi-1: datastore log gap alert cleared"
              action: >-
                Do not restart this node now. When the other voters are up, let it leave the cluster and join again
                (runbook).
              description: "Log entries are missing on the disk of this node."
              condition: 'quorum_store_gaps > 0'
              runbook_url: /runbooks/StoreGap

  - name: who a node says it is
    interval: 1m
    input_series:
      - series: quorum_identity_ok{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",check="address_local"}
        values: 0x20
      - series: quorum_identity_ok{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite",check="address_resolvable"}
        values: 0x20
      - series: quorum_identity_ok{job="gjallarhorn-exporter",instance="pi-3",cluster="microk8s",backend="dqlite",check="in_table"}
        values: 0x20
      - series: quorum_identity_ok{job="gjallarhorn-exporter",instance="pi-4",cluster="microk8s",backend="dqlite",check="cluster_yaml_fresh"}
        values: 0x20
      - series: quorum_identity_ok{job="gjallarhorn-exporter",instance="pi-5",cluster="microk8s",backend="dqlite",check="in_table"}
        values: 1x20
    alert_rule_test:
      - {alertname: IdentityBroken, eval_time: 9m, exp_alerts: []}
      - alertname: IdentityBroken
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-1, cluster: microk8s, backend: dqlite, check: address_local}
            exp_annotations:
              evidence: "fault 660 660 IdentityBroken/warning/gjallarhorn-exporter/pi-1/address_local\ninterval 60"
              summary: "pi-1: its cluster address is not on this host, it may not start again. Restore the address"
              over: "pi-1: node identity alert cleared"
              action: >-
                Compare `info.yaml` in `/var/snap/microk8s/current/var/kubernetes/backend` with `ip addr`. Give the node its
                old address back.
              description: "The cluster files on this node do not match its address or its membership."
              condition: 'quorum_identity_ok == 0'
              runbook_url: /runbooks/IdentityBroken
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-2, cluster: microk8s, backend: dqlite, check: address_resolvable}
            exp_annotations:
              evidence: "fault 660 660 IdentityBroken/warning/gjallarhorn-exporter/pi-2/address_resolvable\ninterval 60"
              summary: "pi-2: its cluster name has no IP address, other nodes cannot reach it. Check DNS"
              over: "pi-2: node identity alert cleared"
              action: >-
                Compare `info.yaml` in `/var/snap/microk8s/current/var/kubernetes/backend` with `ip addr`. Give the node its
                old address back.
              description: "The cluster files on this node do not match its address or its membership."
              condition: 'quorum_identity_ok == 0'
              runbook_url: /runbooks/IdentityBroken
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-4, cluster: microk8s, backend: dqlite, check: cluster_yaml_fresh}
            exp_annotations:
              evidence: "fault 660 660 IdentityBroken/warning/gjallarhorn-exporter/pi-4/cluster_yaml_fresh\ninterval 60"
              summary: "pi-4: member list is out of date. Run gjallarhorn-exporter explain quorum"
              over: "pi-4: node identity alert cleared"
              action: >-
                Compare `info.yaml` in `/var/snap/microk8s/current/var/kubernetes/backend` with `ip addr`. Give the node its
                old address back.
              description: "The cluster files on this node do not match its address or its membership."
              condition: 'quorum_identity_ok == 0'
              runbook_url: /runbooks/IdentityBroken
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-3, cluster: microk8s, backend: dqlite, check: in_table}
            exp_annotations:
              evidence: "fault 660 660 IdentityBroken/warning/gjallarhorn-exporter/pi-3/in_table\ninterval 60"
              summary: "pi-3: not in the leader's member list. Run gjallarhorn-exporter explain quorum"
              over: "pi-3: node identity alert cleared"
              action: >-
                Compare `info.yaml` in `/var/snap/microk8s/current/var/kubernetes/backend` with `ip addr`. Give the node its
                old address back.
              description: "The cluster files on this node do not match its address or its membership."
              condition: 'quorum_identity_ok == 0'
              runbook_url: /runbooks/IdentityBroken

  - name: asynchronous disk requests
    interval: 1m
    input_series:
      - series: host_aio_requests{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 61000x20
      - series: host_aio_requests_max{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}
        values: 65536x20
      - series: host_aio_requests{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 50000x20
      - series: host_aio_requests_max{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}
        values: 65536x20
    alert_rule_test:
      - {alertname: AioExhausted, eval_time: 4m, exp_alerts: []}
      - alertname: AioExhausted
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-1, cluster: microk8s, backend: dqlite}
            exp_annotations:
              evidence: "fault 360 360 AioExhausted/warning/gjallarhorn-exporter/pi-1\ninterval 60"
              summary: "pi-1: 93 % of async I/O requests are in use, dqlite may not start. Raise fs.aio-max-nr"
              over: "pi-1: async I/O limit alert cleared"
              action: >-
                Raise the limit: `sudo sysctl -w fs.aio-max-nr=1048576`. To keep it, put the setting into
                `/etc/sysctl.d/60-aio.conf`.
              description: "Programs on this host have reserved almost all asynchronous I/O requests that the kernel allows."
              condition: 'floor(100 * host_aio_requests / host_aio_requests_max) >= 90'
              runbook_url: /runbooks/AioExhausted

  - name: dqlite at a full core on one of two nodes
    interval: 1m
    input_series:
      - series: microk8s_service_cpu_seconds_total{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",service="k8s-dqlite"}
        values: 0+60x40
      - series: microk8s_service_cpu_seconds_total{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite",service="k8s-dqlite"}
        values: 0+30x40
      - series: microk8s_service_cpu_seconds_total{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite",service="kubelite"}
        values: 0+120x40
    alert_rule_test:
      - {alertname: DqliteCpuHigh, eval_time: 15m, exp_alerts: []}
      - alertname: DqliteCpuHigh
        eval_time: 25m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: pi-1, cluster: microk8s, backend: dqlite, service: k8s-dqlite}
            exp_annotations:
              evidence: "fault 1500 1500 DqliteCpuHigh/warning/gjallarhorn-exporter/pi-1\ninterval 60"
              summary: "pi-1: dqlite uses 100 % of a CPU core, the Kubernetes API is slow. Check disk and swap"
              over: "pi-1: dqlite CPU alert cleared"
              action: >-
                On pi-1: `iostat -x 5 3` and `free -m`. Then check the cluster: `gjallarhorn-exporter explain quorum`.
              description: "The datastore is permanently busy. Its voters answer late, which leads to leader elections."
              condition: 'floor(100 * rate(microk8s_service_cpu_seconds_total{service="k8s-dqlite"}[5m])) >= 90'
              runbook_url: /runbooks/DqliteCpuHigh
