# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-datastore
  rules:

  # LeaderFlapping, from rules/source/essential/datastore.yaml
  - alert: LeaderFlapping
    expr: |-
      floor(max by (cluster) (increase(quorum_leader_changes_total[15m])))
      - scalar(sum(resets(microk8s_service_cpu_seconds_total{service="k8s-dqlite"}[15m])) or vector(0))
      >= 4
    labels:
      severity: warning
    annotations:
      action: 'Check the nodes that were leader: `iostat -x 5 3`, `top`, `free -m`. The usual causes are swap and slow SD cards.'
      description: The cluster keeps losing its leader because it answers too late, most often because of its disk.
      over: '{{ $labels.cluster }}: frequent elections alert cleared'
      runbook_url: /runbooks/LeaderFlapping
      summary: '{{ $labels.cluster }}: {{ $value }} leader elections in 15 min, each stops all writes for seconds. Check disks and load'

  # SplitView, from rules/source/essential/datastore.yaml
  - alert: SplitView
    expr: |-
      count by (cluster) (count by (cluster, member) (
        quorum_leader_info
        unless on (job, instance) ALERTS{alertname="SeparateCluster"}
        unless on (cluster) ALERTS{alertname="SeparateCluster",instance=""}
      )) > 1
      or on (cluster)
      max by (cluster) (quorum_leaders_claimed) > 1
    for: 30s
    labels:
      severity: critical
    annotations:
      action: Run `gjallarhorn-exporter explain quorum` on every node and compare. Do not restart any node.
      description: Exporters on different nodes see different leaders. Usually only one of them can store anything; if both do, the changes of one get lost.
      over: '{{ $labels.cluster }}: several leaders alert cleared'
      runbook_url: /runbooks/SplitView
      summary: '{{ $labels.cluster }}: {{ $value }} nodes are seen as leader, the cluster may be split. Check the network'

  # PartialPartition, from rules/source/essential/datastore.yaml
  - alert: PartialPartition
    expr: |-
      quorum_peer_up == 0
      and on (cluster, peer)
      max by (cluster, peer) (quorum_peer_up) == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $node := $labels.node | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" -}}
        On {{ stripPort $labels.instance }}: `nc -vz {{ $node }} {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}2379{{ else }}19001{{ end }}` and `ip route get {{ $node }}`.
      description: The connection between two members is blocked. The cluster may stop when the leader changes.
      over: '{{ $labels.cluster }}: {{ stripPort $labels.instance }} to {{ $labels.node }}, connection alert cleared'
      runbook_url: /runbooks/PartialPartition
      summary: '{{ $labels.cluster }}: {{ stripPort $labels.instance }} cannot reach {{ $labels.node }}, other nodes can. Check firewall and route'

  # RoleTableDiffers, from rules/source/essential/datastore.yaml
  - alert: RoleTableDiffers
    expr: max by (cluster, node) (quorum_peer_table_differs) == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'On {{ $labels.node }}: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}read etcd''s log{{ else }}`sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`{{ end }}.'
      description: A voter or standby should have the leader's member list within seconds.
      over: '{{ $labels.cluster }}: {{ $labels.node }}, member list alert cleared'
      runbook_url: /runbooks/RoleTableDiffers
      summary: '{{ $labels.cluster }}: {{ $labels.node }} has a different member list than the leader, it may be behind. Check its log'

  # RemovedNodeRunning, from rules/source/essential/datastore.yaml
  - alert: RemovedNodeRunning
    expr: |-
      max by (cluster, node) (quorum_peer_member) == 0
      and on (cluster, node)
      max by (cluster, node) (quorum_peer_up) == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'On {{ $labels.node }}: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}stop etcd{{ else }}let it leave the cluster as the runbook says{{ end }}.'
      description: The node is running, but the leader does not list it as a member.
      over: '{{ $labels.cluster }}: {{ $labels.node }}, removed node alert cleared'
      runbook_url: /runbooks/RemovedNodeRunning
      summary: '{{ $labels.cluster }}: {{ $labels.node }} was removed but is still running, its pods are not managed. Let it leave'

  # DomainNotTolerated, from rules/source/essential/datastore.yaml
  - alert: DomainNotTolerated
    expr: |-
      max by (cluster) (quorum_domain_loss_tolerable) == 0
      and on (cluster)
      max by (cluster) (quorum_failure_domains) > 1
    for: 15m
    labels:
      severity: info
    annotations:
      action: 'See which node is in which domain: `gjallarhorn-exporter explain quorum`. Three domains with one voter each survive the loss of one.'
      description: Even with all nodes up, the cluster loses its quorum when the domain with the most voters fails.
      over: '{{ $labels.cluster }}: failure domain alert cleared'
      runbook_url: /runbooks/DomainNotTolerated
      summary: '{{ $labels.cluster }}: losing one failure domain stops the cluster, it has too many voters. Spread them'

  # CertMismatch, from rules/source/essential/datastore.yaml
  - alert: CertMismatch
    expr: |-
      count by (cluster) (count by (cluster, fingerprint) (
        quorum_certificate_info
        unless on (job, instance) ALERTS{alertname="SeparateCluster"}
        unless on (cluster) ALERTS{alertname="SeparateCluster",instance=""}
      )) > 1
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'Compare them: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}`sha256sum` of etcd''s authority{{ else }}`sha256sum /var/snap/microk8s/current/var/kubernetes/backend/cluster.crt`{{ end }} on each node.'
      description: All nodes of a cluster need the same {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}authority{{ else }}certificate and key{{ end }}.
      over: '{{ $labels.cluster }}: different certificates alert cleared'
      runbook_url: /runbooks/CertMismatch
      summary: '{{ $labels.cluster }}: nodes have {{ $value }} different cluster certificates and reject each other. Copy one to all'

  # StoreCorrupt, from rules/source/essential/datastore.yaml
  - alert: StoreCorrupt
    expr: quorum_store_corrupt_files > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'Check the disk: `sudo smartctl -iHA DISK`, or `sudo dmesg -T | grep -i mmc` for an SD card. Then delete the `corrupt-*` files.'
      description: dqlite renamed the damaged file and copied its content from another node. The disk may do it again.
      over: '{{ stripPort $labels.instance }}: corrupt datastore files alert cleared'
      runbook_url: /runbooks/StoreCorrupt
      summary: '{{ stripPort $labels.instance }}: dqlite found {{ $value }} corrupt {{ if eq $value 1.0 }}file{{ else }}files{{ end }} and repaired the datastore. Check the disk'

  # StoreGap, from rules/source/essential/datastore.yaml
  - alert: StoreGap
    expr: quorum_store_gaps > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Do not restart this node now. When the other voters are up, let it leave the cluster and join again (runbook).
      description: Log entries are missing on the disk of this node.
      over: '{{ stripPort $labels.instance }}: datastore log gap alert cleared'
      runbook_url: /runbooks/StoreGap
      summary: '{{ stripPort $labels.instance }}: datastore log has a gap, dqlite may not start again. Do not restart this node'

  # IdentityBroken, from rules/source/essential/datastore.yaml
  - alert: IdentityBroken
    expr: quorum_identity_ok == 0
    for: 10m
    labels:
      severity: warning
    annotations:
      action: Compare `info.yaml` in `/var/snap/microk8s/current/var/kubernetes/backend` with `ip addr`. Give the node its old address back.
      description: The cluster files on this node do not match its address or its membership.
      over: '{{ stripPort $labels.instance }}: node identity alert cleared'
      runbook_url: /runbooks/IdentityBroken
      summary: |-
        {{ stripPort $labels.instance }}: {{ if eq $labels.check "address_local" }}its cluster address is not on this host, it may not start again. Restore the address
        {{- else if eq $labels.check "address_resolvable" }}its cluster name has no IP address, other nodes cannot reach it. Check DNS
        {{- else if eq $labels.check "in_table" }}not in the leader's member list. Run gjallarhorn-exporter explain quorum
        {{- else }}member list is out of date. Run gjallarhorn-exporter explain quorum{{ end }}

  # AioExhausted, from rules/source/essential/datastore.yaml
  - alert: AioExhausted
    expr: floor(100 * host_aio_requests / host_aio_requests_max) >= 90
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'Raise the limit: `sudo sysctl -w fs.aio-max-nr=1048576`. To keep it, put the setting into `/etc/sysctl.d/60-aio.conf`.'
      description: Programs on this host have reserved almost all asynchronous I/O requests that the kernel allows.
      over: '{{ stripPort $labels.instance }}: async I/O limit alert cleared'
      runbook_url: /runbooks/AioExhausted
      summary: '{{ stripPort $labels.instance }}: {{ $value }} % of async I/O requests are in use, dqlite may not start. Raise fs.aio-max-nr'

  # DqliteCpuHigh, from rules/source/essential/datastore.yaml
  - alert: DqliteCpuHigh
    expr: floor(100 * rate(microk8s_service_cpu_seconds_total{service="k8s-dqlite"}[5m])) >= 90
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'On {{ stripPort $labels.instance }}: `iostat -x 5 3` and `free -m`. Then check the cluster: `gjallarhorn-exporter explain quorum`.'
      description: The datastore is permanently busy. Its voters answer late, which leads to leader elections.
      over: '{{ stripPort $labels.instance }}: dqlite CPU alert cleared'
      runbook_url: /runbooks/DqliteCpuHigh
      summary: '{{ stripPort $labels.instance }}: dqlite uses {{ $value }} % of a CPU core, the Kubernetes API is slow. Check disk and swap'
