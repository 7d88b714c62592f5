# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-quorum
  rules:

  # SeparateCluster, from rules/source/essential/quorum.yaml
  - alert: SeparateCluster
    expr: |-
      sum by (job, instance, cluster) (max by (job, instance, cluster, role, node) (quorum_members or quorum_worker_info)) == 1
      and on (job, instance) quorum_members
      and on (cluster) count by (cluster) (group by (cluster, node) (quorum_own_member_info)) > 1
      or
      count by (cluster) (
        (
          count by (cluster, fingerprint) (group by (cluster, fingerprint, instance) (
            quorum_certificate_info
            or last_over_time(quorum_certificate_info[1d]) unless on (job, instance) (quorum_view_authority or quorum_certificate_info)
          )) > 1
        )
      ) > 1
    for: 15m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}Let the node join, if it should be a member.{{ else -}}
        If the node should be a member, let it join as the runbook says. It loses its own Kubernetes objects.
        {{- end }} To keep a cluster apart, set `quorum: {cluster: NAME}` in the exporter's configuration on its nodes.
      description: Exporters report different clusters under one name. Most often a new node has not joined yet, or an old one has left.
      over: '{{ $labels.cluster }}: {{ with $labels.instance }}{{ stripPort . }}, {{ end }}separate cluster alert cleared'
      runbook_url: /runbooks/SeparateCluster
      summary: |-
        {{ $labels.cluster }}: {{ with $labels.instance }}{{ stripPort . }} is a cluster of its own. Let it join, or give its cluster another name
        {{- else }}{{ $value }} clusters have this name, one hides the faults of another. Give each its own{{ end }}

  # QuorumLost, from rules/source/essential/quorum.yaml
  - alert: QuorumLost
    expr: |-
      max by (cluster) (
        quorum_margin
        unless on (job, instance) (
          ALERTS{alertname="SeparateCluster"}
          and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) ALERTS{alertname="SeparateCluster"})
        )
      ) < 0
      or on (cluster)
      max by (cluster) (
        quorum_leader_confirmed
        unless on (job, instance) (
          ALERTS{alertname="SeparateCluster"}
          and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) ALERTS{alertname="SeparateCluster"})
        )
      ) == 0
      # Of several clusters with this name, the worst.
      or on (cluster)
      min by (cluster) (
        max by (cluster, fingerprint) (
          quorum_margin * on (job, instance) group_left (fingerprint) topk by (job, instance) (1, quorum_certificate_info)
          unless on (job, instance) (
            ALERTS{alertname="SeparateCluster"}
            and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) ALERTS{alertname="SeparateCluster"})
          )
        )
        and on (cluster, fingerprint) (
          (
            count by (cluster, fingerprint) (group by (cluster, fingerprint, instance) (
              quorum_certificate_info
              or last_over_time(quorum_certificate_info[1d]) unless on (job, instance) (quorum_view_authority or quorum_certificate_info)
            )) > 1
          )
          or quorum_certificate_info and on (job, instance) ALERTS{alertname="SeparateCluster"}
        )
      ) < 0
    for: 5m
    labels:
      severity: critical
    annotations:
      action: |-
        {{ with query (printf `group by (node) (quorum_member_down_cause{cluster=%q,cause!="stopped"})` $labels.cluster) | sortByLabel "node" -}}
        A start does not repair {{ (first .).Labels.node | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}: run `gjallarhorn-exporter explain quorum` there.
        {{- else }}Start the nodes that are down, one by one.{{ end }} Do not {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}remove members, reset the cluster or delete etcd's data.{{ else }}let a node leave, and do not remove or reset one.{{ end }}
      description: Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed.
      over: '{{ $labels.cluster }}: lost quorum alert cleared'
      runbook_url: /runbooks/QuorumLost
      summary: |-
        {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
        {{ $causes := query (printf `group by (node, cause) (quorum_member_down_cause{cluster=%q})` $labels.cluster) | sortByLabel "node" -}}
        {{ $labels.cluster }}:
        {{- if lt $value 0.0 }} no quorum{{ else }} no leader{{ end -}}
        , nothing can be changed
        {{- range query (printf `max(quorum_voters_effective{cluster=%q} unless on (job, instance) (quorum_margin >= 0 and on (job, instance) quorum_leader_confirmed == 1))` $labels.cluster) }} ({{ .Value }} of
        {{- range query (printf `max(quorum_voters{cluster=%q} unless on (job, instance) (quorum_margin >= 0 and on (job, instance) quorum_leader_confirmed == 1))` $labels.cluster) }} {{ .Value }} voters{{ end }}){{ end }}
        {{- with $behind }}. Restart MicroK8s on {{ (first .).Labels.node }}
        {{- else }}{{ with $causes }}{{ with first . }}. {{ .Labels.node }} {{ with .Labels.cause }}{{ if eq . "address_changed" }}has a new IP address
        {{- else if eq . "log_gap" }}has a gap in its log
        {{- else if eq . "files_damaged" }}has damaged files
        {{- else if eq . "disk_full" }}has a full disk
        {{- else if eq . "certificate_expired" }}has an expired cluster.crt
        {{- else if eq . "low_memory" }}has too little memory
        {{- else if eq . "stopped" }}was stopped{{ else }}is down{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}

  # EtcdAlarm, from rules/source/essential/quorum.yaml
  - alert: EtcdAlarm
    expr: max by (cluster, alarm) (quorum_alarm) == 1
    for: 1m
    labels:
      severity: critical
    annotations:
      action: |-
        {{ if eq $labels.alarm "NOSPACE" }}Compact and defragment the database
        {{- else }}Stop and replace the member{{ end }}, then disarm the alarm. The runbook has the steps.
      description: etcd has raised the alarm {{ $labels.alarm }}. Running pods keep running, but nothing can be started, moved or changed.
      over: '{{ $labels.cluster }}: etcd {{ $labels.alarm }} alert cleared'
      runbook_url: /runbooks/EtcdAlarm
      subjects: '{{ if ne $labels.alarm "NOSPACE" }}{{ range $at, $one := query (printf `group by (node) (quorum_member_alarm{cluster=%q,alarm="CORRUPT"})` $labels.cluster) | sortByLabel "node" }}{{ if $at }} {{ end }}{{ .Labels.node }}{{ end }}{{ end }}'
      summary: |-
        {{ $nodes := query (printf `group by (node) (quorum_member_alarm{cluster=%q,alarm="CORRUPT"})` $labels.cluster) | sortByLabel "node" -}}
        {{ $labels.cluster }}: etcd accepts no writes, {{ if eq $labels.alarm "NOSPACE" }}its database is full. Compact and defragment it
        {{- else }}the data of {{ with $nodes }}{{ (first .).Labels.node }}{{ else }}a member{{ end }} is corrupt. Replace that member{{ end }}

  # QuorumNoTolerance, from rules/source/essential/quorum.yaml
  - alert: QuorumNoTolerance
    expr: |-
      max by (cluster) (quorum_failures_tolerable) == 0
      and on (cluster)
      max by (cluster) (quorum_voters) >= 3
    for: 10m
    labels:
      severity: critical
    annotations:
      action: |-
        {{ with query (printf `group by (node, cause) (quorum_member_down_cause{cluster=%q,cause!="stopped"})` $labels.cluster) | sortByLabel "node" -}}
        A start does not repair {{ (first .).Labels.node | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}: {{ if eq (first .).Labels.cause "files_damaged" }}let it leave and join again, as the runbook says{{ else }}run `gjallarhorn-exporter explain quorum` there{{ end }}.
        {{- else }}Bring back the node that is named{{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}: start its etcd, or read its log{{ else }}. Run there: `microk8s start`{{ end }}.{{ end }} Before you restart any other node, run `gjallarhorn-exporter safe-to-stop NODE`.
      description: 'Just enough voters are left for a quorum.{{ if not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) }} `microk8s status` still says "high-availability: yes".{{ end }}'
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: lost HA alert cleared'
      runbook_url: /runbooks/QuorumNoTolerance
      subjects: |-
        {{ $long := query (printf `max by (node) (max_over_time(quorum_peer_up{cluster=%q}[9m])) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) -}}
        {{ $named := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 unless on () ALERTS{alertname=~"QuorumNoTolerance|VoterDown",alertstate="firing",cluster=%q} offset 2m` $labels.cluster $labels.cluster $labels.cluster) -}}
        {{ range $i, $voter := or $long $named | sortByLabel "node" }}{{ if $i }} {{ end }}{{ .Labels.node }}{{ end }}
      summary: |-
        {{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}}
        {{ $full := query (printf `max by (instance) (quorum_store_writable{cluster=%q}) == 0` $labels.cluster) | sortByLabel "instance" -}}
        {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
        {{ $labels.cluster }}: one more failure stops the cluster
        {{- if $down }} ({{ (first $down).Labels.node }} {{ with query (printf `quorum_member_down_cause{cluster=%q,node=%q}` $labels.cluster (first $down).Labels.node) }}{{ with first . }}{{ with .Labels.cause }}{{ if eq . "address_changed" }}has a new IP address
        {{- else if eq . "log_gap" }}has a gap in its log
        {{- else if eq . "files_damaged" }}has damaged files
        {{- else if eq . "disk_full" }}has a full disk
        {{- else if eq . "certificate_expired" }}has an expired cluster.crt
        {{- else if eq . "low_memory" }}has too little memory
        {{- else if eq . "stopped" }}was stopped{{ else }}is down{{ end }}{{ end }}{{ end }}{{ else }}is down{{ end }})
        {{- else if $full }} ({{ stripPort (first $full).Labels.instance }} cannot write){{ end -}}
        . {{ if and $behind (not $down) }}Restart MicroK8s on {{ (first $behind).Labels.node }}, no other node{{ else }}Do not restart any node{{ end }}

  # HaNotEnabled, from rules/source/essential/quorum.yaml
  - alert: HaNotEnabled
    expr: |-
      max by (cluster) (quorum_ha) == 0
      and on (cluster) max by (cluster) (quorum_voters) < 3
      and on (cluster) (
        max by (cluster) (sum by (cluster, instance) (max by (cluster, instance, role) (quorum_members))) >= 2
        or quorum_worker_info
      )
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Find the reason: `gjallarhorn-exporter explain quorum`. {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}etcd needs three voters.{{ else }}With three nodes and the `ha-cluster` addon, HA turns on by itself.{{ end }}'
      description: The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
      over: '{{ $labels.cluster }}: HA off alert cleared'
      runbook_url: /runbooks/HaNotEnabled
      summary: |-
        {{ $why := query (printf `count by (reason) (quorum_ha_reason{cluster=%q,reason!="ok"} == 1)` $labels.cluster) | sortByLabel "reason" -}}
        {{ $members := query (printf `max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q})))` $labels.cluster) -}}
        {{ $nodes := query (printf `count(group by (node) (last_over_time(quorum_worker_info{cluster=%q}[1d]) unless on (cluster, node) quorum_member_info)) + (max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q}))) < 3)` $labels.cluster $labels.cluster) -}}
        {{ $labels.cluster }}: HA is off
        {{- if and $nodes (not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster))) }}: {{ query (printf `count(group by (node) (last_over_time(quorum_worker_info{cluster=%q}[1d]) unless on (cluster, node) quorum_member_info))` $labels.cluster) | first | value }} of {{ $nodes | first | value }} nodes joined as workers. It needs 3 that join without --worker
        {{- else }}, one failure stops the cluster.
        {{- with $why }}{{ with (first .).Labels.reason }}
        {{- if eq . "too_few_members" }}{{ with $members }} It has {{ (first .).Value }} nodes{{ end }}, add a third
        {{- else if eq . "voters_not_promoted" }}{{ with $members }} {{ (first .).Value }} nodes{{ end }}, fewer than 3 voters. See the runbook
        {{- else if eq . "addon_disabled" }} Enable the ha-cluster addon
        {{- else if eq . "low_memory_guard" }} A node has too little memory for dqlite
        {{- else }} Reason: {{ reReplaceAll "_" " " . }}{{ end }}{{ end }}{{ else }} Run gjallarhorn-exporter explain quorum{{ end }}{{ end }}

  # HaStatusLies, from rules/source/essential/quorum.yaml
  - alert: HaStatusLies
    expr: |-
      max by (cluster) (quorum_ha_reported) == 1
      and on (cluster)
      max by (cluster) (quorum_ha) == 0
    for: 10m
    labels:
      severity: warning
    annotations:
      action: Trust `gjallarhorn-exporter explain quorum`, not `microk8s status`. Start the node that is down.
      description: '`microk8s status` says "high-availability: yes" as long as three members have the voter role, even if they are down.'
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: wrong HA status alert cleared'
      runbook_url: /runbooks/HaStatusLies
      summary: |-
        {{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}}
        {{ $labels.cluster }}: status says HA, but
        {{- with $down }}{{ with (first .).Labels.node }} {{ . }} has been down
        {{- range query (printf `max(max_over_time(timestamp(quorum_peer_up{cluster=%q,node=%q} == 1)[1d:1m]))` $labels.cluster .) }} since {{ humanizeTimestamp .Value | reReplaceAll `^.* (\d+:\d+):.*` "$1" }} UTC{{ end }}
        {{- end }}{{ else }} one more failure stops the cluster{{ end }}

  # VoterDown, from rules/source/essential/quorum.yaml
  - alert: VoterDown
    expr: |-
      max by (cluster) (quorum_voters_online)
      < on (cluster)
      max by (cluster) (quorum_voters)
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'Switch that node on. If it is on, {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}start etcd there{{ else }}run there: `microk8s start`{{ end }}. Do not restart any other node until it is back.'
      description: |-
        A voter of the cluster's datastore is not responding.
        {{- if not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) }} If there is a standby, it takes over within half a minute.{{ end }}
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: voter down alert cleared'
      runbook_url: /runbooks/VoterDown
      subjects: |-
        {{ $long := query (printf `max by (node) (max_over_time(quorum_peer_up{cluster=%q}[9m])) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) -}}
        {{ $named := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 unless on () ALERTS{alertname=~"QuorumNoTolerance|VoterDown",alertstate="firing",cluster=%q} offset 2m` $labels.cluster $labels.cluster $labels.cluster) -}}
        {{ range $i, $voter := or $long $named | sortByLabel "node" }}{{ if $i }} {{ end }}{{ .Labels.node }}{{ end }}
      summary: |-
        {{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}}
        {{ $labels.cluster }}: voter
        {{- with $down }}{{ with (first .).Labels.node }} {{ . }} is down
        {{- with query (printf `topk(1, sum by (reason) (increase(quorum_peer_failures_total{cluster=%q,node=%q}[2m])) > 0)` $labels.cluster .) }} ({{ reReplaceAll "_" " " (first .).Labels.reason }}){{ end }}
        {{- end }}{{ else }} is down{{ end -}}
        , {{ $value }} left. Start it, do not restart any other node

  # GhostMember, from rules/source/essential/quorum.yaml
  - alert: GhostMember
    expr: |-
      label_replace(max by (cluster, node) (quorum_peer_up) == 0, "instance", "$1", "node", "(.+)")
      and on (cluster, node) quorum_member_info{role!="voter"} == 1
    for: 12m
    labels:
      severity: warning
    annotations:
      action: |-
        On {{ $labels.node }}: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}start etcd{{ else }}`microk8s start`{{ end }}. If it stays down, see the runbook. If the node is gone for good, remove it as the runbook says.
        {{- if not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) }}{{ with query (printf `quorum_member_info{cluster=%q,node=%q,address!=""}` $labels.cluster $labels.node) }} Its address is {{ stripPort (first .).Labels.address | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}.{{ end }}{{ end }}
      address: '{{ if not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) }}{{ with query (printf `quorum_member_info{cluster=%q,node=%q,address!=""}` $labels.cluster $labels.node) }}{{ stripPort (first .).Labels.address }}{{ end }}{{ end }}'
      description: A member without a vote is not responding. It cannot take the place of a voter that fails.
      over: '{{ $labels.cluster }}: member {{ $labels.node }}, not responding alert cleared'
      runbook_url: /runbooks/GhostMember
      summary: |-
        {{ $labels.cluster }}: member {{ $labels.node }} {{ with query (printf `quorum_member_down_cause{cluster=%q,node=%q}` $labels.cluster $labels.node) -}}
        is down, it {{ with first . }}{{ with .Labels.cause }}{{ if eq . "address_changed" }}has a new IP address
        {{- else if eq . "log_gap" }}has a gap in its log
        {{- else if eq . "files_damaged" }}has damaged files
        {{- else if eq . "disk_full" }}has a full disk
        {{- else if eq . "certificate_expired" }}has an expired cluster.crt
        {{- else if eq . "low_memory" }}has too little memory
        {{- else if eq . "stopped" }}was stopped{{ else }}is down{{ end }}{{ end }}{{ end }}. See the runbook
        {{- else }}has not responded for 12 min. Start it, or remove it if it no longer exists{{ end }}

  # CertExpiring, from rules/source/essential/quorum.yaml
  - alert: CertExpiring
    expr: floor((min by (cluster, file) (quorum_certificate_not_after_timestamp_seconds) - time()) / 86400) < 30
    for: 1h
    labels:
      severity: warning
    annotations:
      action: |-
        {{ with query (printf `min by (instance) (quorum_certificate_not_after_timestamp_seconds{cluster=%q} and on (file) label_replace(vector(1), "file", %q, "", "")) < time() + 30 * 86400` $labels.cluster $labels.file) | sortByLabel "instance" -}}
        On {{ range $i, $node := . }}{{ if $i }}, {{ end }}{{ stripPort $node.Labels.instance }}{{ end }}{{ else }}On that node{{ end }}: {{ if match "^(server|front-proxy-client)[.]crt$" $labels.file }}renew it as the runbook says, one node at a time.
        {{- else if match "^etcd-" $labels.file }}restart the exporter, which may have an old copy. If the alert stays, renew it as the runbook says.
        {{- else }}renew it as the runbook says. The usual command of MicroK8s is not enough for this file.{{ end }}
      description: |-
        {{ if eq $labels.file "cluster.crt" }}All members have this certificate, so they all reject each other from the same minute on.
        {{- else if eq $labels.file "front-proxy-client.crt" }}Without it, `kubectl top` and other extensions of the API fail.
        {{- else }}Without it, parts of Kubernetes reject each other.{{ end }}
      over: '{{ $labels.cluster }}: {{ $labels.file }}, certificate expiry alert cleared'
      runbook_url: /runbooks/CertExpiring
      summary: |-
        {{ $nodes := query (printf `min by (instance) (quorum_certificate_not_after_timestamp_seconds{cluster=%q} and on (file) label_replace(vector(1), "file", %q, "", "")) < time() + 30 * 86400` $labels.cluster $labels.file) -}}
        {{ $labels.cluster }}: {{ $labels.file }}
        {{- with $nodes }}{{ if eq (len .) 1 }} on {{ stripPort (first .).Labels.instance }}{{ else }} on {{ len . }} nodes{{ end }}{{ end }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value }} days{{ end }}. Renew it

  # VoterLagging, from rules/source/essential/quorum.yaml
  - alert: VoterLagging
    expr: |-
      label_replace(
        (quorum_store_writable == 0) - 1
        or
        floor(
          max by (cluster) (
            (
              quorum_raft_last_index + (
                clamp_min(deriv(quorum_raft_last_index[5m]), 0) * (time() - timestamp(quorum_raft_last_index))
                or 0 * quorum_raft_last_index
              )
            )
            unless on (job, instance) ALERTS{alertname="SeparateCluster"}
          )
          - on (cluster) group_right () (
            (
              quorum_raft_last_index + (
                clamp_min(deriv(quorum_raft_last_index[5m]), 0) * (time() - timestamp(quorum_raft_last_index))
                or 0 * quorum_raft_last_index
              )
            )
            unless on (job, instance) ALERTS{alertname="SeparateCluster"}
          )
        ) > 1024
        # The logs of different clusters cannot be compared.
        unless on (cluster) ALERTS{alertname="SeparateCluster",instance=""},
        "node", "$1", "instance", "([^:]+).*"
      )
      unless on (job, instance) quorum_own_member_info{role=~"spare|learner"} == 1
      # The log of a member that is down falls behind too.
      unless on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
    for: 10m
    labels:
      severity: warning
    annotations:
      action: |-
        On {{ stripPort $labels.instance }}: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}read etcd's log, and check its disk and port 2380.{{ else -}}
        `df -h /var/snap`, then `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 50`.{{ end }} Do not stop any other node.
      description: This voter answers on the network but does not store anything. It is no help when another voter fails.
      over: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }}, disk alert cleared'
      runbook_url: /runbooks/VoterLagging
      summary: |-
        {{ $labels.cluster }}: voter {{ stripPort $labels.instance }}
        {{- if lt $value 0.0 }} cannot write
        {{- range query (printf `quorum_store_free_bytes{cluster=%q,instance=%q}` $labels.cluster $labels.instance) }} ({{ humanize1024 .Value }}B free){{ end -}}
        , it counts as down. Free up disk space there
        {{- else }} is {{ $value }} log entries behind, it counts as down. Check its disk{{ end }}

  # StoreFrozen, from rules/source/essential/quorum.yaml
  - alert: StoreFrozen
    expr: |-
      max by (cluster) (
        (
          label_replace(
            quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
            or
            idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
            "node", "$1", "instance", "([^:]+).*"
          )
          unless on (job, instance) quorum_own_member_info{role=~"spare|learner"} == 1
        )
        unless on (job, instance) (
          ALERTS{alertname="SeparateCluster"}
          and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) ALERTS{alertname="SeparateCluster"})
        )
      ) == 0
      and on (cluster)
      max by (cluster) (quorum_leader_confirmed) == 1
      # Nothing writes because Kubernetes does not run, which KubernetesDown reports.
      unless on (cluster) (
        max by (cluster) (quorum_api_server_ready unless on (job, instance) ALERTS{alertname="SeparateCluster"}) == 0
        and on (cluster) quorum_api_server_fault{reason=~"down|certificate_expired"}
        and on (cluster) max by (cluster) (quorum_margin unless on (job, instance) ALERTS{alertname="SeparateCluster"}) >= 0
        unless on (cluster) quorum_api_server_fault{reason="no_datastore"}
      )
    for: 1m
    labels:
      severity: critical
    annotations:
      action: |-
        {{ with query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
        On {{ (first .).Labels.node | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}: `df -h /var/snap`. If it has space, restart MicroK8s there as the runbook says. Its dqlite no longer stores the last write, most often since its disk was full for a moment.
        {{- else }}{{ $writable := query (printf `count(group by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job, instance) ALERTS{alertname="SeparateCluster"})) >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster) }}{{ if and $writable (query (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"}) unless on (job, instance) ALERTS{alertname="SeparateCluster"}` $labels.cluster $labels.cluster)) -}}
        On each voter: `iostat -x 5 3`, then `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`.
        {{- else if $writable -}}
        On each node: `microk8s kubectl get --raw /readyz`. Where it fails: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`.
        {{- else -}}
        {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}On each member: `sudo dmesg -T | tail -50`, and read etcd's log. Then check the API server.{{ else -}}
        Check the disk of every voter: `df -h /var/snap`. Free up space before you restart anything.{{ end }}
        {{- end }}{{ end }}
      description: 'The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write{{ if and (or (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) (query (printf `count(group by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job, instance) ALERTS{alertname="SeparateCluster"})) >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster))) (not (query (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"}) unless on (job, instance) ALERTS{alertname="SeparateCluster"}` $labels.cluster $labels.cluster))) }}, or Kubernetes does not run{{ end }}.'
      over: '{{ $labels.cluster }}: frozen datastore alert cleared'
      runbook_url: /runbooks/StoreFrozen
      summary: |-
        {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
        {{ $labels.cluster }}:
        {{- if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }} etcd has a leader and stores nothing. Check its disks, and that Kubernetes runs
        {{- else if and (not $behind) (query (printf `count(group by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job, instance) ALERTS{alertname="SeparateCluster"})) >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster)) }} nothing is stored, although all voters have space.
        {{- if query (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"}) unless on (job, instance) ALERTS{alertname="SeparateCluster"}` $labels.cluster $labels.cluster) }} Look for a slow disk{{ else }} Check that Kubernetes runs{{ end }}
        {{- else }} datastore accepts no writes, the Kubernetes API hangs.
        {{- with $behind }} Restart MicroK8s on {{ (first .).Labels.node }}{{ else }} Check voters for a full disk{{ end }}{{ end }}
