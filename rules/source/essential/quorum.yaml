# The cluster: does it survive one more failure, and which node may be restarted?
#
# How these rules are made:
# - Every exporter reports what its own node sees. If one of them still sees a quorum, there is one (`max by (cluster)`): a node
#   that is cut off sees none while the cluster works.
# - A reboot of one voter takes less than ten minutes. An election takes up to ten seconds and a promotion up to thirty more.
# - VoterDown, VoterLagging and HaStatusLies wait equally long: when they have one cause they fire in the same evaluation, and
#   The router keeps only the one that names the node.
# - `clears_after`: a cluster in trouble may look well for the seconds between two elections.
# - `nodes` lets the router hold an alert back while all voters that it is about are under maintenance.
# - Every MicroK8s is called `microk8s` until somebody names it. SeparateCluster finds the clusters that share a name, and comes
#   first because other rules read its result.
# - A spare holds no log by design: it is never behind and never frozen.
groups:
  - name: gjallarhorn-quorum
    roles: [quorum]
    terms:
      # In a text: whether the datastore is etcd.
      etcd: query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)
      separate: gjallarhorn:check{alertname="SeparateCluster",alert_state=""}
      several: gjallarhorn:check{alertname="SeparateCluster",alert_state="",instance=""}
      members_today: last_over_time(quorum_members[1d])
      # Leaves out a node that is a cluster of its own beside a larger one.
      without_unjoined: |-
        unless on (job, instance) (
          ${separate}
          and on (cluster) (${members_today} unless on (job, instance) ${separate})
        )
      # The exporters whose cluster has one member and no worker.
      alone: |-
        sum by (job, instance, cluster) (max by (job, instance, cluster, role, node) (quorum_members or quorum_worker_info)) == 1
        and on (job, instance) quorum_members
      # The clusters of several nodes, each by the certificate that its members share. A node that is switched off still counts.
      clusters: |-
        count by (cluster, fingerprint) (group by (cluster, fingerprint, instance) (
          quorum_certificate_info
          or last_over_time(quorum_certificate_info[1d]) unless on (job, instance) (quorum_view_authority or quorum_certificate_info)
        )) > 1
      # In a text: leaves out the exporters whose cluster can write.
      in_trouble: unless on (job, instance) (quorum_margin >= 0 and on (job, instance) quorum_leader_confirmed == 1)
      # In a text: whether every voter is seen to be able to write. Then it may be Kubernetes that has stopped writing.
      all_writable: >-
        query (printf `count(group by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"} ${without_separate})) >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster)
      # In a text: whether an API server is ready, or says that its datastore is not.
      kubernetes_runs: >-
        query (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"}) ${without_separate}` $labels.cluster $labels.cluster)
      without_separate: unless on (job, instance) ${separate}
      # In a text: the nodes on which the certificate of the alert ends soon.
      expiring: >-
        query (printf `min by (instance) (quorum_certificate_not_after_timestamp_seconds{cluster=%q} and on (file) label_replace(vector(1), "file", %q, "", "")) < time() + ${days} * 86400` $labels.cluster $labels.file)
      # The voters that have been down for nearly the usual wait. Another one rings, also while the alert fires, but not for its reboot.
      # If one went down after the other, there is none at first. Then the list has the voter that the new message names.
      long_down: >-
        {{ $long := query (printf `max by (node) (max_over_time(quorum_peer_up{cluster=%q}[9m])) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) -}}
        {{ $named := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 unless on () ALERTS{alertname=~"QuorumNoTolerance|VoterDown",alertstate="firing",cluster=%q} offset 2m` $labels.cluster $labels.cluster $labels.cluster) -}}
        {{ range $i, $voter := or $long $named | sortByLabel "node" }}{{ if $i }} {{ end }}{{ .Labels.node }}{{ end }}
      # In a text: the number of workers. One that is switched off still counts.
      workers: count(group by (node) (last_over_time(quorum_worker_info{cluster=%q}[1d]) unless on (cluster, node) quorum_member_info))
      # In a text: what a sample of quorum_member_down_cause says about its node.
      cause: >-
        {{ with .Labels.cause }}{{ if eq . "address_changed" }}has a new IP address
        {{- else if eq . "log_gap" }}has a gap in its log
        {{- else if eq . "files_damaged" }}has damaged files
        {{- else if eq . "disk_full" }}has a full disk
        {{- else if eq . "certificate_expired" }}has an expired cluster.crt
        {{- else if eq . "low_memory" }}has too little memory
        {{- else if eq . "stopped" }}was stopped{{ else }}is down{{ end }}{{ end }}
      # The exporters on spares and learners.
      without_spares: |-
        unless on (job, instance) quorum_own_member_info{role=~"spare|learner"} == 1
      # Nodes are scraped at different times, so each log index is moved on to the present at its own rate.
      index_now: |-
        quorum_raft_last_index + (
          clamp_min(deriv(quorum_raft_last_index[5m]), 0) * (time() - timestamp(quorum_raft_last_index))
          or 0 * quorum_raft_last_index
        )
      # The entries that each log has gained in a minute, or between the last two scrapes if they are further apart.
      growth_of_logs: |-
        label_replace(
          quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
          or
          idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
          "node", "$1", "instance", "([^:]+).*"
        )
        ${without_spares}
      log_growth: |-
        max by (cluster) (
          ${growth_of_logs}
          ${without_unjoined}
        )
    plain_terms:
      separate: ALERTS{alertname="SeparateCluster"}
      several: ALERTS{alertname="SeparateCluster",instance=""}
    # The cluster has another name now, or no exporter expects one any more.
    removed: |-
      on () (quorum_view_authority or gjallarhorn_role_expected{role="quorum"} == 0 unless on () gjallarhorn_role_expected{role="quorum"} == 1)
      unless on (cluster) quorum_view_authority
      unless on () up{job=~".*gjallarhorn-exporter.*"} == 0
    recorded: [members_today, clusters, index_now, growth_of_logs]
    rules:
      - alert: SeparateCluster
        # Without `instance` it is about several clusters of several nodes.
        urgent: true
        settings: {needed: other alerts learn from it which nodes do not belong to the cluster}
        for: 15m
        expr: |-
          ${alone}
          and on (cluster) count by (cluster) (group by (cluster, node) (quorum_own_member_info)) > 1
          or
          count by (cluster) (
            ${clusters}
          ) > 1
        condition: count by (cluster) (group by (cluster, fingerprint) (quorum_certificate_info)) > 1
        # The other nodes may only be switched off.
        while: |-
          ${alone}
          and on (cluster) (last_over_time(quorum_own_member_info[1d]) unless on (job, instance) (quorum_view_authority or quorum_members))
        identity: [job, instance, cluster]
        healthy: |-
          quorum_members and on (job, instance) quorum_own_member_info
          or quorum_worker_info
          or group by (cluster) (quorum_certificate_info)
        # Its cluster has another name now.
        removed: on (job, instance) (quorum_members unless on (job, instance, cluster) ${open})
        tile: a node is a cluster of its own
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}:
            {{ with $labels.instance }}{{ stripPort . }} is a cluster of its own. Let it join, or give its cluster another name
            {{- else }}{{ $value }} clusters have this name, one hides the faults of another. Give each its own{{ end }}
          over: >-
            {{ $labels.cluster }}: {{ with $labels.instance }}{{ stripPort . }}, {{ end }}separate cluster alert cleared
          action: >-
            {{ if ${etcd} }}Let the node join, if it should be a member.{{ else -}}
            If the node should be a member, let it join as the runbook says. It loses its own Kubernetes objects.
            {{- end }} To keep a cluster apart, set
            `quorum: {cluster: NAME}` in the exporter's configuration on its nodes.
          description: >-
            Exporters report different clusters under one name. Most often a new node has not joined yet, or an old one has left.
          runbook_url: /runbooks/SeparateCluster

      - alert: QuorumLost
        # Five minutes: a reboot or an automatic update of the only voter of a small cluster ends by itself. Pods keep running.
        urgent: true
        for: 5m
        clears_after: 30s
        expr: |-
          max by (cluster) (
            quorum_margin
            ${without_unjoined}
          ) < 0
          or on (cluster)
          max by (cluster) (
            quorum_leader_confirmed
            ${without_unjoined}
          ) == 0
          # Of several clusters with this name, the worst.
          or on (cluster)
          min by (cluster) (
            max by (cluster, fingerprint) (
              quorum_margin * on (job, instance) group_left (fingerprint) topk by (job, instance) (1, quorum_certificate_info)
              ${without_unjoined}
            )
            and on (cluster, fingerprint) (
              ${clusters}
              or quorum_certificate_info and on (job, instance) ${separate}
            )
          ) < 0
        condition: max(quorum_margin) < 0 or max(quorum_leader_confirmed) == 0
        identity: [cluster]
        healthy: |-
          quorum_margin and on (cluster) quorum_leader_confirmed
          ${without_unjoined}
        tile: no quorum
        router:
          kinds: [never_planned]
          explains:
            # Without a quorum nothing else about the cluster is known. A datastore that accepts no writes matters more than who is down.
            - alerts: [QuorumNoTolerance, Ha*, Voter*, StoreFrozen, SplitView, RoleTableDiffers, RemovedNodeRunning, DomainNotTolerated]
              same: [cluster]
            - {alerts: [LeaderFlapping, GhostMember], same: [cluster], lingers: true}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
            {{ $causes := query (printf `group by (node, cause) (quorum_member_down_cause{cluster=%q})` $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}:
            {{- if lt $value 0.0 }} no quorum{{ else }} no leader{{ end -}}
            , nothing can be changed
            {{- range query (printf `max(quorum_voters_effective{cluster=%q} ${in_trouble})` $labels.cluster) }} ({{ .Value }} of
            {{- range query (printf `max(quorum_voters{cluster=%q} ${in_trouble})` $labels.cluster) }} {{ .Value }} voters{{ end }}){{ end }}
            {{- with $behind }}. Restart MicroK8s on {{ (first .).Labels.node }}
            {{- else }}{{ with $causes }}{{ with first . }}. {{ .Labels.node }} ${cause}{{ end }}{{ end }}{{ end }}
          over: >-
            {{ $labels.cluster }}: lost quorum alert cleared
          action: >-
            {{ with query (printf `group by (node) (quorum_member_down_cause{cluster=%q,cause!="stopped"})` $labels.cluster) | sortByLabel "node" -}}
            A start does not repair {{ (first .).Labels.node | ${quote} }}: run `gjallarhorn-exporter explain quorum` there.
            {{- else }}Start the nodes that are down, one by one.{{ end }} Do not
            {{ if ${etcd} }}remove members, reset the cluster or delete etcd's data.{{ else }}let a node leave, and do not remove or reset one.{{ end }}
          description: >-
            Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed.
          runbook_url: /runbooks/QuorumLost

      - alert: EtcdAlarm
        # It never ends by itself, but k3s disarms alarms after a defragmentation at its start.
        urgent: true
        for: 1m
        clears_after: 30s
        expr: max by (cluster, alarm) (quorum_alarm) == 1
        identity: [cluster, alarm]
        healthy: quorum_alarm
        tile: etcd has raised an alarm
        router:
          explains:
            - {alerts: [QuorumNoTolerance, StoreFrozen], same: [cluster]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $nodes := query (printf `group by (node) (quorum_member_alarm{cluster=%q,alarm="CORRUPT"})` $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}: etcd accepts no writes,
            {{ if eq $labels.alarm "NOSPACE" }}its database is full. Compact and defragment it
            {{- else }}the data of {{ with $nodes }}{{ (first .).Labels.node }}{{ else }}a member{{ end }} is corrupt. Replace that member{{ end }}
          over: >-
            {{ $labels.cluster }}: etcd {{ $labels.alarm }} alert cleared
          action: >-
            {{ if eq $labels.alarm "NOSPACE" }}Compact and defragment the database
            {{- else }}Stop and replace the member{{ end }}, then disarm the alarm. The runbook has the steps.
          description: >-
            etcd has raised the alarm {{ $labels.alarm }}. Running pods keep running, but nothing can be started, moved or changed.
          subjects: >-
            {{ if ne $labels.alarm "NOSPACE" }}{{ range $at, $one := query (printf `group by (node) (quorum_member_alarm{cluster=%q,alarm="CORRUPT"})` $labels.cluster) | sortByLabel "node" }}{{ if $at }} {{ end }}{{ .Labels.node }}{{ end }}{{ end }}
          runbook_url: /runbooks/EtcdAlarm

      - alert: QuorumNoTolerance
        # Ten minutes: a planned reboot of one of three voters is over by then.
        for: 10m
        clears_after: 30s
        expr: |-
          max by (cluster) (quorum_failures_tolerable) == 0
          and on (cluster)
          max by (cluster) (quorum_voters) >= 3
        identity: [cluster]
        healthy: quorum_failures_tolerable > 0
        removed: max by (cluster) (quorum_voters) < 3
        tile: can lose 0 more nodes
        router:
          kinds: [about_node]
          explained_by:
            # It explains that alert too. Of two alerts that explain each other, the first keeps its message.
            - {alerts: [ExporterDown], with: [severity="critical"], same_node: true}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}}
            {{ $full := query (printf `max by (instance) (quorum_store_writable{cluster=%q}) == 0` $labels.cluster) | sortByLabel "instance" -}}
            {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}: one more failure stops the cluster
            {{- if $down }} ({{ (first $down).Labels.node }}
            {{ with query (printf `quorum_member_down_cause{cluster=%q,node=%q}` $labels.cluster (first $down).Labels.node) }}{{ with first . }}${cause}{{ end }}{{ else }}is down{{ end }})
            {{- else if $full }} ({{ stripPort (first $full).Labels.instance }} cannot write){{ end -}}
            . {{ if and $behind (not $down) }}Restart MicroK8s on {{ (first $behind).Labels.node }}, no other node{{ else }}Do not restart any node{{ end }}
          over: >-
            {{ $labels.cluster }}: lost HA alert cleared
          action: >-
            {{ with query (printf `group by (node, cause) (quorum_member_down_cause{cluster=%q,cause!="stopped"})` $labels.cluster) | sortByLabel "node" -}}
            A start does not repair {{ (first .).Labels.node | ${quote} }}:
            {{ if eq (first .).Labels.cause "files_damaged" }}let it leave and join again, as the runbook says{{ else }}run `gjallarhorn-exporter explain quorum` there{{ end }}.
            {{- else }}Bring back the node that is named{{ if ${etcd} }}: start its etcd, or read its log{{ else }}. Run there: `microk8s start`{{ end }}.{{ end }} Before you restart any other node, run
            `gjallarhorn-exporter safe-to-stop NODE`.
          description: >-
            Just enough voters are left for a quorum.{{ if not (${etcd}) }} `microk8s status` still says "high-availability: yes".{{ end }}
          runbook_url: /runbooks/QuorumNoTolerance
          subjects: ${long_down}
          nodes: >-
            {{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}

      - alert: HaNotEnabled
        # A single node is not meant to survive a failure, so this does not fire there.
        for: 15m
        expr: |-
          max by (cluster) (quorum_ha) == 0
          and on (cluster) max by (cluster) (quorum_voters) < 3
          and on (cluster) (
            max by (cluster) (sum by (cluster, instance) (max by (cluster, instance, role) (quorum_members))) >= 2
            or quorum_worker_info
          )
        condition: max(quorum_ha) == 0 and max(quorum_voters) < 3
        # A worker may only be switched off.
        while: |-
          max by (cluster) (quorum_ha) == 0
          and on (cluster) max by (cluster) (quorum_voters) < 3
          and on (cluster) (last_over_time(quorum_worker_info[1d]) unless on (cluster, node) quorum_own_member_info)
        identity: [cluster]
        healthy: quorum_ha and on (cluster) quorum_voters and on (cluster) quorum_members
        tile: HA is off
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $why := query (printf `count by (reason) (quorum_ha_reason{cluster=%q,reason!="ok"} == 1)` $labels.cluster) | sortByLabel "reason" -}}
            {{ $members := query (printf `max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q})))` $labels.cluster) -}}
            {{ $nodes := query (printf `${workers} + (max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q}))) < 3)` $labels.cluster $labels.cluster) -}}
            {{ $labels.cluster }}: HA is off
            {{- if and $nodes (not (${etcd})) }}: {{ query (printf `${workers}` $labels.cluster) | first | value }} of {{ $nodes | first | value }} nodes joined as workers. It needs 3 that join without --worker
            {{- else }}, one failure stops the cluster.
            {{- with $why }}{{ with (first .).Labels.reason }}
            {{- if eq . "too_few_members" }}{{ with $members }} It has {{ (first .).Value }} nodes{{ end }}, add a third
            {{- else if eq . "voters_not_promoted" }}{{ with $members }} {{ (first .).Value }} nodes{{ end }}, fewer than 3 voters. See the runbook
            {{- else if eq . "addon_disabled" }} Enable the ha-cluster addon
            {{- else if eq . "low_memory_guard" }} A node has too little memory for dqlite
            {{- else }} Reason: {{ reReplaceAll "_" " " . }}{{ end }}{{ end }}{{ else }} Run gjallarhorn-exporter explain quorum{{ end }}{{ end }}
          over: >-
            {{ $labels.cluster }}: HA off alert cleared
          action: >-
            Find the reason: `gjallarhorn-exporter explain quorum`.
            {{ if ${etcd} }}etcd needs three voters.{{ else }}With three nodes and the `ha-cluster` addon, HA turns on by itself.{{ end }}
          description: >-
            The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
          runbook_url: /runbooks/HaNotEnabled

      - alert: HaStatusLies
        # `microk8s status` counts the members with the voter role and does not check whether they are up.
        for: 10m
        clears_after: 30s
        expr: |-
          max by (cluster) (quorum_ha_reported) == 1
          and on (cluster)
          max by (cluster) (quorum_ha) == 0
        identity: [cluster]
        healthy: quorum_ha_reported and on (cluster) quorum_ha
        tile: status says HA, but a voter is down
        router:
          kinds: [about_node]
          explained_by:
            - {alerts: [QuorumNoTolerance], same: [cluster]}
            # Before the last margin is gone, the alert that names the voter explains why the status is wrong.
            - {alerts: [VoterDown, VoterLagging], same: [cluster]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}: status says HA, but
            {{- with $down }}{{ with (first .).Labels.node }} {{ . }} has been down
            {{- range query (printf `max(max_over_time(timestamp(quorum_peer_up{cluster=%q,node=%q} == 1)[1d:1m]))` $labels.cluster .) }} since {{ humanizeTimestamp .Value | reReplaceAll `^.* (\d+:\d+):.*` "$1" }} UTC{{ end }}
            {{- end }}{{ else }} one more failure stops the cluster{{ end }}
          over: >-
            {{ $labels.cluster }}: wrong HA status alert cleared
          action: >-
            Trust `gjallarhorn-exporter explain quorum`, not `microk8s status`. Start the node that is down.
          description: >-
            `microk8s status` says "high-availability: yes" as long as three members have the voter role, even if they are down.
          runbook_url: /runbooks/HaStatusLies
          nodes: >-
            {{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}

      - alert: VoterDown
        # As long as QuorumNoTolerance, which explains it in a cluster of three: one node that is down is one message.
        for: 10m
        clears_after: 30s
        expr: |-
          max by (cluster) (quorum_voters_online)
          < on (cluster)
          max by (cluster) (quorum_voters)
        identity: [cluster]
        healthy: quorum_voters_online and on (cluster) quorum_voters
        tile: a voter is down
        router:
          kinds: [about_node]
          explained_by:
            - {alerts: [QuorumNoTolerance], same: [cluster]}
            - {alerts: [ExporterDown], with: [severity="critical"], same_node: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}: voter
            {{- with $down }}{{ with (first .).Labels.node }} {{ . }} is down
            {{- with query (printf `topk(1, sum by (reason) (increase(quorum_peer_failures_total{cluster=%q,node=%q}[2m])) > 0)` $labels.cluster .) }} ({{ reReplaceAll "_" " " (first .).Labels.reason }}){{ end }}
            {{- end }}{{ else }} is down{{ end -}}
            , {{ $value }} left. Start it, do not restart any other node
          over: >-
            {{ $labels.cluster }}: voter down alert cleared
          action: >-
            Switch that node on. If it is on, {{ if ${etcd} }}start etcd there{{ else }}run there: `microk8s start`{{ end }}. Do not restart any other node until it is back.
          description: >-
            A voter of the cluster's datastore is not responding.
            {{- if not (${etcd}) }} If there is a standby, it takes over within half a minute.{{ end }}
          runbook_url: /runbooks/VoterDown
          subjects: ${long_down}
          nodes: >-
            {{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}

      - alert: GhostMember
        # With four nodes a dead voter becomes a spare within a minute, and the alerts about voters do not see it. Two minutes later
        # than ExporterDown, which explains it by `instance` if the whole host is down.
        for: 12m
        expr: |-
          label_replace(max by (cluster, node) (quorum_peer_up) == 0, "instance", "$1", "node", "(.+)")
          and on (cluster, node) quorum_member_info{role!="voter"} == 1
        condition: max by (node) (quorum_peer_up) == 0
        while: |-
          label_replace(max by (cluster, node) (quorum_peer_up) == 0, "instance", "$1", "node", "(.+)")
          and on (cluster, node) quorum_member_info
        identity: [cluster, node]
        healthy: quorum_peer_up and on (cluster, node) quorum_member_info
        removed: |-
          on (cluster) quorum_member_info
          unless on (cluster, node) quorum_member_info
        tile: member {node} is down
        placeholders: {NODE: node, remove-node ADDRESS: address}
        router:
          kinds: [about_node]
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: member {{ $labels.node }}
            {{ with query (printf `quorum_member_down_cause{cluster=%q,node=%q}` $labels.cluster $labels.node) -}}
            is down, it {{ with first . }}${cause}{{ end }}. See the runbook
            {{- else }}has not responded for ${for}. Start it, or remove it if it no longer exists{{ end }}
          over: >-
            {{ $labels.cluster }}: member {{ $labels.node }}, not responding alert cleared
          action: >-
            On {{ $labels.node }}: {{ if ${etcd} }}start etcd{{ else }}`microk8s start`{{ end }}. If it stays down, see the runbook.
            If the node is gone for good, remove it as the runbook says.
            {{- if not (${etcd}) }}{{ with query (printf `quorum_member_info{cluster=%q,node=%q,address!=""}` $labels.cluster $labels.node) }} Its address is {{ stripPort (first .).Labels.address | ${quote} }}.{{ end }}{{ end }}
          description: >-
            A member without a vote is not responding. It cannot take the place of a voter that fails.
          address: >-
            {{ if not (${etcd}) }}{{ with query (printf `quorum_member_info{cluster=%q,node=%q,address!=""}` $labels.cluster $labels.node) }}{{ stripPort (first .).Labels.address }}{{ end }}{{ end }}
          runbook_url: /runbooks/GhostMember

      - alert: CertExpiring
        # Two of them last one year. One alert for each file, which names its nodes. It has no `subjects`: nodes that were installed
        # together would ring one after the other, and a 🔕 ends long before the certificate.
        numbers: {days: 30}
        settings: {threshold: days, limits: {days: 1 to 365 days left}}
        for: 1h
        expr: floor((min by (cluster, file) (quorum_certificate_not_after_timestamp_seconds) - time()) / 86400) < ${days}
        identity: [cluster, file]
        healthy: |-
          quorum_certificate_not_after_timestamp_seconds
          # A node that is switched off still has its certificate. One that became a worker no longer uses it.
          unless on (cluster, file) (
            last_over_time(quorum_certificate_not_after_timestamp_seconds[1d]) < time() + ${days} * 86400
            and on (job, instance) up unless on (instance) quorum_certificate_not_after_timestamp_seconds
          )
        tile: renew {file}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $nodes := ${expiring} -}}
            {{ $labels.cluster }}: {{ $labels.file }}
            {{- with $nodes }}{{ if eq (len .) 1 }} on {{ stripPort (first .).Labels.instance }}{{ else }} on {{ len . }} nodes{{ end }}{{ end }}
            {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value }} days{{ end }}. Renew it
          over: >-
            {{ $labels.cluster }}: {{ $labels.file }}, certificate expiry alert cleared
          action: >-
            {{ with ${expiring} | sortByLabel "instance" -}}
            On {{ range $i, $node := . }}{{ if $i }}, {{ end }}{{ stripPort $node.Labels.instance }}{{ end }}{{ else }}On that node{{ end }}:
            {{ if match "^(server|front-proxy-client)[.]crt$" $labels.file }}renew it as the runbook says, one node at a time.
            {{- else if match "^etcd-" $labels.file }}restart the exporter, which may have an old copy. If the alert stays, renew it as the runbook says.
            {{- else }}renew it as the runbook says. The usual command of MicroK8s is not enough for this file.{{ end }}
          description: >-
            {{ if eq $labels.file "cluster.crt" }}All members have this certificate, so they all reject each other from the same minute on.
            {{- else if eq $labels.file "front-proxy-client.crt" }}Without it, `kubectl top` and other extensions of the API fail.
            {{- else }}Without it, parts of Kubernetes reject each other.{{ end }}
          runbook_url: /runbooks/CertExpiring

      - alert: VoterLagging
        # It answers on the network as if nothing were wrong; only its disk shows it. The value is the number of log entries it
        # is behind, -1 if it cannot write at all.
        numbers: {entries: 1024}
        settings: {threshold: entries, limits: {entries: 100 to 1000000 entries behind}}
        for: 10m
        clears_after: 30s
        expr: |-
          label_replace(
            (quorum_store_writable == 0) - 1
            or
            floor(
              max by (cluster) (
                ${index_now}
                ${without_separate}
              )
              - on (cluster) group_right () (
                ${index_now}
                ${without_separate}
              )
            ) > ${entries}
            # The logs of different clusters cannot be compared.
            unless on (cluster) ${several},
            "node", "$1", "instance", "([^:]+).*"
          )
          ${without_spares}
          # The log of a member that is down falls behind too.
          unless on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
        condition: quorum_store_writable == 0 or scalar(max(quorum_raft_last_index)) - quorum_raft_last_index > ${entries}
        while: ${last} and on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
        identity: [job, instance, cluster]
        healthy: |-
          (quorum_store_writable and on (job, instance) quorum_raft_last_index or quorum_raft_last_index{backend="etcd"})
          # A log is not in step only because the others are missing.
          unless on (cluster) (
            count by (cluster) (group by (cluster, instance) (quorum_raft_last_index)) == 1
            and count by (cluster) (group by (cluster, instance) (last_over_time(quorum_raft_last_index[1d]))) > 1
          )
        tile: a voter does not keep up
        placeholders: {NODE: host_name}
        router:
          explained_by:
            - {alerts: [QuorumNoTolerance], same: [cluster], same_start: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: voter {{ stripPort $labels.instance }}
            {{- if lt $value 0.0 }} cannot write
            {{- range query (printf `quorum_store_free_bytes{cluster=%q,instance=%q}` $labels.cluster $labels.instance) }} ({{ humanize1024 .Value }}B free){{ end -}}
            , it counts as down. Free up disk space there
            {{- else }} is {{ $value }} log entries behind, it counts as down. Check its disk{{ end }}
          over: >-
            {{ $labels.cluster }}: voter {{ stripPort $labels.instance }}, disk alert cleared
          action: >-
            On {{ stripPort $labels.instance }}: {{ if ${etcd} }}read etcd's log, and check its disk and port 2380.{{ else -}}
            `df -h /var/snap`, then `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 50`.{{ end }}
            Do not stop any other node.
          description: >-
            This voter answers on the network but does not store anything. It is no help when another voter fails.
          runbook_url: /runbooks/VoterLagging

      - alert: StoreFrozen
        # A running Kubernetes renews its leases every ten seconds, so a log that has not grown for a minute accepts no writes,
        # however many voters answer. Only with a leader: without one QuorumLost fires.
        urgent: true
        for: 1m
        clears_after: 30s
        expr: |-
          ${log_growth} == 0
          and on (cluster)
          max by (cluster) (quorum_leader_confirmed) == 1
          # Nothing writes because Kubernetes does not run, which KubernetesDown reports.
          unless on (cluster) (
            max by (cluster) (quorum_api_server_ready ${without_separate}) == 0
            and on (cluster) quorum_api_server_fault{reason=~"down|certificate_expired"}
            and on (cluster) max by (cluster) (quorum_margin ${without_separate}) >= 0
            unless on (cluster) quorum_api_server_fault{reason="no_datastore"}
          )
        condition: max(delta(quorum_raft_last_index[1m])) == 0
        while: ${log_growth} == 0
        identity: [cluster]
        healthy: ${log_growth} > 0
        tile: datastore accepts no writes
        router:
          explains:
            - {alerts: [QuorumNoTolerance, HaStatusLies, Voter*, StoreDiskLow], same: [cluster]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}:
            {{- if ${etcd} }} etcd has a leader and stores nothing. Check its disks, and that Kubernetes runs
            {{- else if and (not $behind) (${all_writable}) }} nothing is stored, although all voters have space.
            {{- if ${kubernetes_runs} }} Look for a slow disk{{ else }} Check that Kubernetes runs{{ end }}
            {{- else }} datastore accepts no writes, the Kubernetes API hangs.
            {{- with $behind }} Restart MicroK8s on {{ (first .).Labels.node }}{{ else }} Check voters for a full disk{{ end }}{{ end }}
          over: >-
            {{ $labels.cluster }}: frozen datastore alert cleared
          action: >-
            {{ with query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
            On {{ (first .).Labels.node | ${quote} }}: `df -h /var/snap`. If it has space, restart MicroK8s there as the runbook says. Its dqlite no
            longer stores the last write, most often since its disk was full for a moment.
            {{- else }}{{ $writable := ${all_writable} }}{{ if and $writable (${kubernetes_runs}) -}}
            On each voter: `iostat -x 5 3`, then `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`.
            {{- else if $writable -}}
            On each node: `microk8s kubectl get --raw /readyz`. Where it fails: `sudo journalctl -u snap.microk8s.daemon-kubelite -n 50`.
            {{- else -}}
            {{ if ${etcd} }}On each member: `sudo dmesg -T | tail -50`, and read etcd's log. Then check the API server.{{ else -}}
            Check the disk of every voter: `df -h /var/snap`. Free up space before you restart anything.{{ end }}
            {{- end }}{{ end }}
          description: >-
            The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write{{ if and (or (${etcd}) (${all_writable})) (not (${kubernetes_runs})) }}, or Kubernetes does not run{{ end }}.
          runbook_url: /runbooks/StoreFrozen
