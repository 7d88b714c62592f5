# The cluster: does it survive one more failure, and which node may be restarted?
#
# How these rules are made:
# - Every exporter reports what its own node sees. If one of them still sees a quorum, there is one (`max by (cluster)`): a node
#   that is cut off sees none while the cluster works.
# - A reboot of one voter is a warning after five minutes and critical after ten. An election takes up to ten seconds and a
#   promotion up to thirty more.
# - VoterDown, VoterLagging and HaStatusLies wait equally long: when they have one cause they fire in the same evaluation, and
#   rules/inhibitions.yaml keeps only the one that names the node.
# - `clears_after`: a cluster in trouble may look well for the seconds between two elections.
# - `nodes` lets the router hold an alert back while all voters that it is about are under maintenance.
# - A spare holds no log by design: it is never behind and never frozen.
groups:
  - name: gjallarhorn-quorum
    terms:
      # The exporters on spares. An exporter of an earlier release does not say what its own node is, and is found by its name.
      without_spares: |-
        unless on (job, instance) quorum_own_member_info{role="spare"} == 1
        unless on (cluster, node) quorum_member_info{role="spare"} == 1
      # Nodes are scraped at different times, so each log index is moved on to the present at its own rate.
      index_now: |-
        quorum_raft_last_index + (
          clamp_min(deriv(quorum_raft_last_index[5m]), 0) * (time() - timestamp(quorum_raft_last_index))
          or 0 * quorum_raft_last_index
        )
      # The most entries that a log has gained in a minute, or between the last two scrapes if they are further apart.
      log_growth: |-
        max by (cluster) (
          label_replace(
            quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
            or
            idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
            "node", "$1", "instance", "([^:]+).*"
          )
          ${without_spares}
        )
    rules:
      - alert: QuorumLost
        # Five minutes: a reboot or an automatic update of the only voter of a small cluster ends by itself. Pods keep running.
        for: 5m
        clears_after: 30s
        expr: |-
          max by (cluster) (quorum_margin) < 0
          or on (cluster)
          max by (cluster) (quorum_leader_confirmed) == 0
        identity: [cluster]
        healthy: quorum_margin and on (cluster) quorum_leader_confirmed
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}:
            {{- if query (printf `max(quorum_margin{cluster=%q}) < 0` $labels.cluster) }} no quorum{{ else }} no leader{{ end -}}
            , nothing can be changed
            {{- range query (printf `max(quorum_voters_effective{cluster=%q})` $labels.cluster) }} ({{ .Value }} of
            {{- range query (printf `max(quorum_voters{cluster=%q})` $labels.cluster) }} {{ .Value }} voters{{ end }}){{ end }}
            {{- with $behind }}. Restart MicroK8s on {{ (first .).Labels.node }}{{ end }}
          over: >-
            {{ $labels.cluster }}: lost quorum alert cleared
          action: >-
            Start the nodes that are down, one by one. Do not run `microk8s leave`, `remove-node` or `reset`.
          description: >-
            Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed.
          runbook_url: /runbooks/QuorumLost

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
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}}
            {{ $full := query (printf `max by (instance) (quorum_store_writable{cluster=%q}) == 0` $labels.cluster) | sortByLabel "instance" -}}
            {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}: one more failure stops the cluster
            {{- if $down }} ({{ (first $down).Labels.node }} is down)
            {{- else if $full }} ({{ stripPort (first $full).Labels.instance }} cannot write){{ end -}}
            . {{ if and $behind (not $down) }}Restart MicroK8s on {{ (first $behind).Labels.node }}, no other node{{ else }}Do not restart any node{{ end }}
          over: >-
            {{ $labels.cluster }}: lost HA alert cleared
          action: >-
            Bring back the node that is named: `microk8s start` there. Before you restart any other node, run
            `gjallarhorn-exporter safe-to-stop NODE`.
          description: >-
            Just enough voters are left for a quorum. `microk8s status` still says "high-availability: yes".
          runbook_url: /runbooks/QuorumNoTolerance
          nodes: >-
            {{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}

      - alert: HaNotEnabled
        # A single node is not meant to survive a failure, so this does not fire there.
        for: 15m
        expr: |-
          max by (cluster) (quorum_ha) == 0
          and on (cluster) max by (cluster) (quorum_voters) < 3
          and on (cluster) max by (cluster) (sum by (cluster, instance) (max by (cluster, instance, role) (quorum_members))) >= 2
        identity: [cluster]
        healthy: quorum_ha and on (cluster) quorum_voters and on (cluster) quorum_members
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $why := query (printf `count by (reason) (quorum_ha_reason{cluster=%q,reason!="ok"} == 1)` $labels.cluster) | sortByLabel "reason" -}}
            {{ $members := query (printf `max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q})))` $labels.cluster) -}}
            {{ $labels.cluster }}: HA is off, one failure stops the cluster.
            {{- with $why }}{{ with (first .).Labels.reason }}
            {{- if eq . "too_few_members" }}{{ with $members }} It has {{ (first .).Value }} nodes{{ end }}, add a third
            {{- else if eq . "voters_not_promoted" }}{{ with $members }} {{ (first .).Value }} nodes{{ end }}, fewer than 3 voters. See the runbook
            {{- else if eq . "addon_disabled" }} Enable the ha-cluster addon
            {{- else if eq . "low_memory_guard" }} A node has too little memory for dqlite
            {{- else }} Reason: {{ reReplaceAll "_" " " . }}{{ end }}{{ end }}{{ else }} Run gjallarhorn-exporter explain quorum{{ end }}
          over: >-
            {{ $labels.cluster }}: HA off alert cleared
          action: >-
            Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes and the `ha-cluster` addon, HA turns on by
            itself.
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
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}: status says HA, but
            {{- with $down }}{{ with (first .).Labels.node }} {{ . }} has been down
            {{- range query (printf `max(max_over_time(timestamp(quorum_peer_up{cluster=%q,node=%q} == 1)[1d:1m]))` $labels.cluster .) }} since {{ (.Value | toTime).Format "15:04" }} UTC{{ end }}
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
            On that node: `microk8s start`, or switch it on. Do not restart any other node until it is back.
          description: >-
            A voter of the cluster's datastore is not responding. If there is a standby, it takes over within half a minute.
          runbook_url: /runbooks/VoterDown
          nodes: >-
            {{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}

      - alert: VoterLagging
        # It answers on the network as if nothing were wrong; only its disk shows it. The value is the number of log entries it
        # is behind, -1 if it cannot write at all.
        numbers: {entries: 1024}
        for: 5m
        clears_after: 30s
        expr: |-
          label_replace(
            (quorum_store_writable == 0) - 1
            or
            floor(
              max by (cluster) (
                ${index_now}
              )
              - on (cluster) group_right () (
                ${index_now}
              )
            ) > ${entries},
            "node", "$1", "instance", "([^:]+).*"
          )
          ${without_spares}
        identity: [job, instance, cluster]
        healthy: |-
          quorum_store_writable and on (job, instance) quorum_raft_last_index
          # A log is not in step only because the others are missing.
          unless on (cluster) (
            count by (cluster) (group by (cluster, instance) (quorum_raft_last_index)) == 1
            and count by (cluster) (group by (cluster, instance) (last_over_time(quorum_raft_last_index[1d]))) > 1
          )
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
            On {{ stripPort $labels.instance }}: `df -h /var/snap`, then `journalctl -u snap.microk8s.daemon-k8s-dqlite -n 50`.
            Do not stop any other node.
          description: >-
            This voter answers on the network but does not store anything. It is no help when another voter fails.
          runbook_url: /runbooks/VoterLagging

      - alert: StoreFrozen
        # A running Kubernetes renews its leases every ten seconds, so a log that has not grown for a minute accepts no writes,
        # however many voters answer. Only with a leader: without one QuorumLost fires.
        for: 1m
        clears_after: 30s
        expr: |-
          ${log_growth} == 0
          and on (cluster)
          max by (cluster) (quorum_leader_confirmed) == 1
        while: ${log_growth} == 0
        identity: [cluster]
        healthy: ${log_growth} > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
            {{ $labels.cluster }}: datastore accepts no writes, the Kubernetes API hangs.
            {{- with $behind }} Restart MicroK8s on {{ (first .).Labels.node }}{{ else }} Check voters for a full disk{{ end }}
          over: >-
            {{ $labels.cluster }}: frozen datastore alert cleared
          action: >-
            {{ with query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}}
            On {{ (first .).Labels.node }}: `df -h /var/snap`, then `microk8s stop` and `microk8s start`. Its dqlite no longer
            stores the last write, most often since its disk was full for a moment.
            {{- else -}}
            Check the disk of every voter: `df -h /var/snap`. Free up space before you restart anything.
            {{- end }}
          description: >-
            The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write.
          runbook_url: /runbooks/StoreFrozen
