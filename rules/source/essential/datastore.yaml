# Faults of the datastore while it still has its quorum: its members, links, certificates and files.
groups:
  - name: gjallarhorn-datastore
    roles: [quorum]
    terms:
      # In a text: whether the datastore is etcd.
      etcd: query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)
      # The cluster has a member list, and this node is not in it.
      member_gone: |-
        on (cluster) quorum_member_info
        unless on (cluster, node) quorum_member_info
      # Each cluster has its own leader and certificate. SeparateCluster finds those that share a name.
      one_cluster: |-
        unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
        unless on (cluster) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault",instance=""}
    plain_terms:
      one_cluster: |-
        unless on (job, instance) ALERTS{alertname="SeparateCluster"}
        unless on (cluster) ALERTS{alertname="SeparateCluster",instance=""}
    # The cluster has another name now, or no exporter expects one any more.
    removed: |-
      on () (quorum_view_authority or gjallarhorn_role_expected{role="quorum"} == 0 unless on () gjallarhorn_role_expected{role="quorum"} == 1)
      unless on (cluster) quorum_view_authority
      unless on () up{job=~".*gjallarhorn-exporter.*"} == 0
    rules:
      - alert: LeaderFlapping
        urgent: true
        numbers: {elections: 4}
        settings: {threshold: elections, limits: {elections: 2 to 100 elections in 15 min}}
        # Each restart of a node may cause an election, as in an upgrade.
        expr: |-
          floor(max by (cluster) (increase(quorum_leader_changes_total[15m])))
          - scalar(sum(resets(microk8s_service_cpu_seconds_total{service="k8s-dqlite"}[15m])) or vector(0))
          >= ${elections}
        condition: floor(max by (cluster) (increase(quorum_leader_changes_total[15m]))) >= ${elections}
        identity: [cluster]
        healthy: |-
          quorum_leader_changes_total
          and on (cluster) quorum_leader_changes_total offset 13m
        tile: leader changes often
        router:
          kinds: [slow_to_end]
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: {{ $value }} leader elections in 15 min, each stops all writes for seconds. Check disks and load
          over: >-
            {{ $labels.cluster }}: frequent elections alert cleared
          action: >-
            Check the nodes that were leader: `iostat -x 5 3`, `top`, `free -m`. The usual causes are swap and slow SD cards.
          description: >-
            The cluster keeps losing its leader because it answers too late, most often because of its disk.
          runbook_url: /runbooks/LeaderFlapping

      - alert: SplitView
        urgent: true
        for: 30s
        expr: |-
          count by (cluster) (count by (cluster, member) (
            quorum_leader_info
            ${one_cluster}
          )) > 1
          or on (cluster)
          max by (cluster) (quorum_leaders_claimed) > 1
        condition: count(group by (member) (quorum_leader_info)) > 1 or max(quorum_leaders_claimed) > 1
        identity: [cluster]
        healthy: quorum_leaders_claimed or quorum_leader_info
        tile: has several leaders
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.cluster }}: {{ $value }} nodes are seen as leader, the cluster may be split. Check the network
          over: >-
            {{ $labels.cluster }}: several leaders alert cleared
          action: >-
            Run `gjallarhorn-exporter explain quorum` on every node and compare. Do not restart any node.
          description: >-
            Exporters on different nodes see different leaders. Usually only one of them can store anything; if both do, the changes of
            one get lost.
          runbook_url: /runbooks/SplitView

      - alert: PartialPartition
        # As long as the alerts about a voter, which explain it.
        for: 10m
        expr: |-
          quorum_peer_up == 0
          and on (cluster, peer)
          max by (cluster, peer) (quorum_peer_up) == 1
        while: quorum_peer_up == 0
        identity: [job, instance, cluster, peer]
        healthy: quorum_peer_up
        removed: on (job, instance) quorum_peer_up
        tile: a node cannot reach {node}
        placeholders: {-vz PEER: node}
        router:
          explained_by:
            # A voter that the others cannot reach, and why.
            - {alerts: [QuorumLost, StoreFrozen, QuorumNoTolerance, VoterDown], same: [cluster], same_start: true}
            - {alerts: [CertMismatch], same: [cluster], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: {{ stripPort $labels.instance }} cannot reach {{ $labels.node }}, other nodes can. Check firewall
            and route
          over: >-
            {{ $labels.cluster }}: {{ stripPort $labels.instance }} to {{ $labels.node }}, connection alert cleared
          action: >-
            {{ $node := $labels.node | ${quote} -}}
            On {{ stripPort $labels.instance }}: `nc -vz {{ $node }} {{ if ${etcd} }}2379{{ else }}19001{{ end }}` and `ip route get {{ $node }}`.
          description: >-
            The connection between two members is blocked. The cluster may stop when the leader changes.
          runbook_url: /runbooks/PartialPartition

      - alert: RoleTableDiffers
        for: 10m
        expr: max by (cluster, node) (quorum_peer_table_differs) == 1
        identity: [cluster, node]
        healthy: quorum_peer_table_differs
        removed: ${member_gone}
        tile: "{node} has another member list"
        placeholders: {NODE: node}
        router:
          explained_by:
            - {alerts: [QuorumLost, StoreFrozen, QuorumNoTolerance, VoterDown], same: [cluster], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: {{ $labels.node }} has a different member list than the leader, it may be behind. Check its log
          over: >-
            {{ $labels.cluster }}: {{ $labels.node }}, member list alert cleared
          action: >-
            On {{ $labels.node }}: {{ if ${etcd} }}read etcd's log{{ else }}`sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`{{ end }}.
          description: >-
            A voter or standby should have the leader's member list within seconds.
          runbook_url: /runbooks/RoleTableDiffers

      - alert: RemovedNodeRunning
        for: 10m
        expr: |-
          max by (cluster, node) (quorum_peer_member) == 0
          and on (cluster, node)
          max by (cluster, node) (quorum_peer_up) == 1
        identity: [cluster, node]
        healthy: |-
          on (cluster) quorum_peer_member
          and on (cluster) quorum_peer_up
        tile: "{node} was removed, and still runs"
        placeholders: {NODE: node}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: {{ $labels.node }} was removed but is still running, its pods are not managed. Let it leave
          over: >-
            {{ $labels.cluster }}: {{ $labels.node }}, removed node alert cleared
          action: >-
            On {{ $labels.node }}: {{ if ${etcd} }}stop etcd{{ else }}let it leave the cluster as the runbook says{{ end }}.
          description: >-
            The node is running, but the leader does not list it as a member.
          runbook_url: /runbooks/RemovedNodeRunning

      - alert: DomainNotTolerated
        for: 15m
        expr: |-
          max by (cluster) (quorum_domain_loss_tolerable) == 0
          and on (cluster)
          max by (cluster) (quorum_failure_domains) > 1
        identity: [cluster]
        healthy: quorum_domain_loss_tolerable and on (cluster) quorum_failure_domains
        removed: max by (cluster) (quorum_failure_domains) == 1
        tile: too many voters in one domain
        router:
          explained_by:
            # One voter is down: one line says so, with its name and what not to do.
            - {alerts: [QuorumNoTolerance], same: [cluster]}
        labels:
          severity: info
        annotations:
          summary: >-
            {{ $labels.cluster }}: losing one failure domain stops the cluster, it has too many voters. Spread them
          over: >-
            {{ $labels.cluster }}: failure domain alert cleared
          action: >-
            See which node is in which domain: `gjallarhorn-exporter explain quorum`. Three domains with one voter each survive the loss
            of one.
          description: >-
            Even with all nodes up, the cluster loses its quorum when the domain with the most voters fails.
          runbook_url: /runbooks/DomainNotTolerated

      - alert: CertMismatch
        for: 10m
        expr: |-
          count by (cluster) (count by (cluster, fingerprint) (
            quorum_certificate_info
            ${one_cluster}
          )) > 1
        identity: [cluster]
        healthy: |-
          quorum_certificate_info
          unless on (cluster) (last_over_time(quorum_certificate_info[1d]) and on (job, instance) up unless on (instance) quorum_certificate_info)
        tile: nodes have different certificates
        router:
          explained_by:
            - {alerts: [QuorumLost, StoreFrozen, QuorumNoTolerance, VoterDown], same: [cluster], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: nodes have {{ $value }} different cluster certificates and reject each other. Copy one to all
          over: >-
            {{ $labels.cluster }}: different certificates alert cleared
          action: >-
            Compare them:
            {{ if ${etcd} }}`sha256sum` of etcd's authority{{ else }}`sha256sum /var/snap/microk8s/current/var/kubernetes/backend/cluster.crt`{{ end }} on each node.
          description: >-
            All nodes of a cluster need the same {{ if ${etcd} }}authority{{ else }}certificate and key{{ end }}.
          runbook_url: /runbooks/CertMismatch

      - alert: StoreCorrupt
        urgent: true
        for: 5m
        expr: quorum_store_corrupt_files > 0
        identity: [job, instance]
        healthy: quorum_store_corrupt_files
        tile: datastore had a corrupt file
        placeholders: {NODE: host_name}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: dqlite found {{ $value }} corrupt {{ if eq $value 1.0 }}file{{ else }}files{{ end }} and
            repaired the datastore. Check the disk
          over: >-
            {{ stripPort $labels.instance }}: corrupt datastore files alert cleared
          action: >-
            Check the disk: `sudo smartctl -iHA DISK`, or `sudo dmesg -T | grep -i mmc` for an SD card. Then delete the `corrupt-*` files.
          description: >-
            dqlite renamed the damaged file and copied its content from another node. The disk may do it again.
          runbook_url: /runbooks/StoreCorrupt

      - alert: StoreGap
        urgent: true
        for: 5m
        expr: quorum_store_gaps > 0
        identity: [job, instance]
        healthy: quorum_store_gaps
        tile: datastore's log has a gap
        placeholders: {NODE: host_name}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: datastore log has a gap, dqlite may not start again. Do not restart this node
          over: >-
            {{ stripPort $labels.instance }}: datastore log gap alert cleared
          action: >-
            Do not restart this node now. When the other voters are up, let it leave the cluster and join again (runbook).
          description: >-
            Log entries are missing on the disk of this node.
          runbook_url: /runbooks/StoreGap

      - alert: IdentityBroken
        for: 10m
        expr: quorum_identity_ok == 0
        identity: [job, instance, check]
        healthy: quorum_identity_ok
        tile: dqlite may not start again
        placeholders: {NODE: host_name}
        router:
          explained_by:
            - {alerts: [QuorumLost, StoreFrozen, QuorumNoTolerance, VoterDown], same: [cluster], same_start: true}
            - {alerts: [RemovedNodeRunning, RoleTableDiffers], same_node: true, same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}:
            {{ if eq $labels.check "address_local" }}its cluster address is not on this host, it may not start again. Restore the address
            {{- else if eq $labels.check "address_resolvable" }}its cluster name has no IP address, other nodes cannot reach it. Check DNS
            {{- else if eq $labels.check "in_table" }}not in the leader's member list. Run gjallarhorn-exporter explain quorum
            {{- else }}member list is out of date. Run gjallarhorn-exporter explain quorum{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: node identity alert cleared
          action: >-
            Compare `info.yaml` in `/var/snap/microk8s/current/var/kubernetes/backend` with `ip addr`. Give the node its old address
            back.
          description: >-
            The cluster files on this node do not match its address or its membership.
          runbook_url: /runbooks/IdentityBroken

      - alert: AioExhausted
        urgent: true
        numbers: {percent: 90}
        settings: {threshold: percent, limits: {percent: 10 to 100 % in use}}
        for: 5m
        expr: floor(100 * host_aio_requests / host_aio_requests_max) >= ${percent}
        identity: [job, instance]
        healthy: host_aio_requests and host_aio_requests_max
        tile: async I/O is nearly used up
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $value }} % of async I/O requests are in use, dqlite may not start. Raise fs.aio-max-nr
          over: >-
            {{ stripPort $labels.instance }}: async I/O limit alert cleared
          action: >-
            Raise the limit: `sudo sysctl -w fs.aio-max-nr=1048576`. To keep it, put the setting into `/etc/sysctl.d/60-aio.conf`.
          description: >-
            Programs on this host have reserved almost all asynchronous I/O requests that the kernel allows.
          runbook_url: /runbooks/AioExhausted

      - alert: DqliteCpuHigh
        numbers: {percent: 90}
        settings: {threshold: percent, limits: {percent: 10 to 100 % of a core}}
        for: 15m
        expr: floor(100 * rate(microk8s_service_cpu_seconds_total{service="k8s-dqlite"}[5m])) >= ${percent}
        identity: [job, instance]
        # A rate over a window with a gap is too low.
        healthy: 100 * irate(microk8s_service_cpu_seconds_total{service="k8s-dqlite"}[5m]) < ${percent}
        tile: dqlite uses a whole CPU
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: dqlite uses {{ $value }} % of a CPU core, the Kubernetes API is slow. Check disk and swap
          over: >-
            {{ stripPort $labels.instance }}: dqlite CPU alert cleared
          action: >-
            On {{ stripPort $labels.instance }}: `iostat -x 5 3` and `free -m`. Then check the cluster:
            `gjallarhorn-exporter explain quorum`.
          description: >-
            The datastore is permanently busy. Its voters answer late, which leads to leader elections.
          runbook_url: /runbooks/DqliteCpuHigh
