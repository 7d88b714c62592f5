title: "Gjallarhorn: quorum"
uid: gjallarhorn-quorum
about: Can the cluster lose a node, who leads, who is missing, and what may be restarted?
role: quorum
variables:
  - {label: cluster, of: quorum_voters}
  - {label: instance, of: "quorum_voters{@}"}

rows:
  - panels:
      - kind: stat
        title: The cluster
        about: Whether one more voter may fail now. If one exporter sees a quorum, there is one. Nodes that have not joined are left out.
        ask:
          - verdict: cluster
            expr: "@verdict(cluster) and on (cluster) @had(quorum_voters{@})"
            legend: "{{cluster}}"
      - kind: table
        title: Members
        about: Before a restart, look at "May stop". It has no data if the exporters cannot tell, and a dash for an etcd without Kubernetes.
        size: [14, 7]
        by: [cluster, node]
        known: "quorum_member_info{@}"
        ask:
          - expr: max by (cluster, node) (0.25 * quorum_peer_up{@} and on (cluster, node) @ringing(.*) or quorum_peer_up{@})
          - {expr: "max by (cluster, node, role) (quorum_member_info{@})"}
          - {expr: "min by (cluster, node) (quorum_safe_to_stop{@})", has: "@has_kubernetes(quorum_member_info) or @had(quorum_safe_to_stop{@})"}
          - {expr: "max by (cluster, node) (quorum_peer_member{@})"}
          - {expr: "max by (cluster, node) (quorum_peer_table_differs{@})"}
          - {expr: "max by (cluster, node) (quorum_peer_rtt_seconds{@})"}
        columns:
          - {of: A, as: Answers, words: &or_alert {0: "NO red", "0.25": has an alert orange, 1: "yes green"}}
          - {of: node, as: Node}
          - {of: C, as: May stop, words: {0: "NO red", 1: "yes green"}}
          - {of: role, as: Role}
          - {of: D, as: Member, words: {0: "NO red", 1: "yes green"}}
          - {of: E, as: Member list, words: {0: "as the leader green", 1: "another orange"}}
          - {of: F, as: Answer takes, unit: s}
          - {of: cluster, as: Cluster}
      - kind: table
        title: Why it cannot lose a node
        about: The first reason, as each exporter sees it.
        size: [10, 7]
        list: reason
        ask:
          - {expr: 'group by (instance, reason) (quorum_ha_reason{@,reason!~"ok|worker"} == 1)'}
        columns:
          - of: reason
            as: Reason
            steps: [orange]
            words:
              stopped: MicroK8s is stopped orange
              low_memory_guard: too little memory for dqlite orange
              addon_disabled: the addon ha-cluster is off orange
              unreachable: no member can be reached red
              no_quorum: no quorum red
              no_leader: no leader red
              too_few_members: fewer than three members orange
              voters_not_promoted: fewer than three voters orange
              voter_offline: a voter does not answer orange
              voter_lagging: a voter stores nothing orange
          - {of: instance, as: Seen by}
      - kind: table
        title: What the cluster can lose
        about: >-
          Voters that may fail at once, and members that may fail one after another with time for a standby to take over. "May change" is
          whether a node may join, leave or be upgraded. `microk8s status` counts voters without asking whether they are alive.
        size: [24, 4]
        by: [cluster]
        known: "quorum_voters{@}"
        ask:
          - {expr: "max by (cluster) (quorum_failures_tolerable{@})"}
          - {expr: "max by (cluster) (quorum_failures_tolerable_sequential{@})"}
          - {expr: "min by (cluster) (quorum_safe_to_change{@})", has: "@has_kubernetes(quorum_voters) or @had(quorum_safe_to_change{@})"}
          - {expr: "max by (cluster) (quorum_leader_confirmed{@})"}
          - {expr: "max by (cluster) (quorum_ha_reported{@})", has: '@had(quorum_voters{@,backend="dqlite"})'}
        columns:
          - {of: A, as: Can lose, unit: "suffix: nodes", steps: [red, green 1], words: &nodes {0: no node red, 1: 1 node green}}
          - {of: cluster, as: Cluster}
          - {of: C, as: May change, words: {0: "not now red", 1: "yes green"}}
          - {of: B, as: One after another, unit: "suffix: nodes", steps: [red, green 1], words: *nodes}
          - {of: D, as: Leader, words: {0: "none red", 1: "confirmed green"}}
          - {of: E, as: HA by microk8s status, words: {0: "no blue", 1: "yes blue"}}
      - kind: matrix
        title: Who reaches whom
        about: One line for each exporter. A line that differs is a way that is closed.
        size: [24, 6]
        words: {0: "NO red", 1: "yes green"}
        by: [instance, node]
        known: "quorum_peer_up{@}"
        ask: [{expr: "max by (instance, node) (quorum_peer_up{@})"}]
        matrix: [instance, node]

  - row: Kubernetes
    panels:
      - kind: table
        title: API servers and Nodes
        about: A worker has no API server. Without one that is ready, the Nodes cannot be listed.
        size: [14, 7]
        by: [cluster, node]
        known: "quorum_kubernetes_info{@}"
        ask:
          - {expr: "max by (cluster, node) (quorum_kubernetes_node_ready{@})"}
          - expr: >-
              max by (cluster, node) (quorum_api_server_ready{@})
              or 2 * group by (cluster, node) (quorum_kubernetes_info{@,duty!="control_plane"})
          - {expr: "topk by (cluster, node) (1, count by (cluster, node, duty, version) (quorum_kubernetes_info{@}))"}
          - {expr: "min by (cluster, node) (quorum_kubernetes_version_supported{@})"}
        columns:
          - {of: A, as: Node ready, words: {0: "NO red", 1: "yes green"}}
          - {of: node, as: Node}
          - {of: B, as: API server, words: {0: "NOT READY red", 1: "ready green", 2: "none blue"}}
          - {of: version, as: Version}
          - {of: D, as: Supported, words: {0: "NO orange", 1: "yes green"}}
          - {of: duty, as: Duty}
          - {of: cluster, as: Cluster}
      - kind: table
        title: Nodes beside members
        about: Whether the Nodes agree with the member list, and their role labels with what they do.
        size: [10, 7]
        by: [cluster, node]
        known: "quorum_kubernetes_info{@}"
        ask:
          - {expr: "min by (cluster, node) (quorum_kubernetes_node_matches{@})"}
          - {expr: "min by (cluster, node) (quorum_kubernetes_labels_ok{@})"}
        columns:
          - {of: A, as: Lists agree, words: {0: "NO orange", 1: "yes green"}}
          - {of: node, as: Node}
          - {of: B, as: Role labels, words: {0: "WRONG orange", 1: "right green"}}
          - {of: cluster, as: Cluster}

  - row: Votes and leader
    panels:
      - kind: lines
        title: Votes
        about: Effective voters must not fall below the quorum. Online but not effective is a voter that cannot write.
        ask:
          - {expr: "max by (cluster) (quorum_voters{@})", legend: "{{cluster}} voters"}
          - {expr: "max by (cluster) (quorum_voters_online{@})", legend: "{{cluster}} online"}
          - {expr: "max by (cluster) (quorum_voters_effective{@})", legend: "{{cluster}} effective"}
          - {expr: "max by (cluster) (quorum_size{@})", legend: "{{cluster}} needed"}
      - kind: timeline
        title: Who leads
        about: Confirmed leaders only. A gap is a time without data.
        size: [12, 8]
        words: {0: "does not lead blue", 1: "leads green"}
        ask: [{expr: "max by (cluster, node) (quorum_leader_info{@} or 0 * quorum_member_info{@})", legend: "{{cluster}} {{node}}"}]
      - kind: lines
        title: Elections
        about: Each stops all writes for five to ten seconds.
        ask: [{expr: "max by (cluster) (increase(quorum_leader_changes_total{@}[$__rate_interval]))", legend: "{{cluster}}"}]
      - kind: lines
        title: Share of the time without a leader
        about: Added up poll by poll, so that an election between two scrapes counts.
        unit: percentunit
        ask: [{expr: "max by (cluster) (rate(quorum_leaderless_seconds_total{@}[$__rate_interval]))", legend: "{{cluster}}"}]

  - row: Log and disk
    panels:
      - kind: lines
        title: Entries behind the furthest
        about: From 1,024 on a voter counts as dead. Spares hold no log by design.
        ask:
          - expr: "max by (cluster) (quorum_raft_last_index{@}) - on (cluster) group_right quorum_raft_last_index{@}"
            legend: "{{cluster}} {{instance}}"
      - kind: lines
        title: Room left
        about: Without room a voter answers on and stores nothing.
        unit: bytes
        ask: [{expr: "quorum_store_free_bytes{@}", legend: "{{cluster}} {{instance}}"}]
      - kind: table
        title: Stores
        about: What is stored on the disk of each node.
        size: [24, 7]
        by: [cluster, instance]
        known: "quorum_store_bytes{@}"
        ask:
          - expr: >-
              max by (cluster, instance) (
                0.25 * quorum_store_writable{@} and on (instance) @ringing(VoterLagging|Store.*) or quorum_store_writable{@}
              )
          - {expr: "max by (cluster, instance) (quorum_store_bytes{@})"}
          - {expr: 'max by (cluster, instance) (quorum_store_segments{@,state="open"})'}
          - {expr: "max by (cluster, instance) (quorum_store_gaps{@})"}
          - {expr: "max by (cluster, instance) (quorum_store_corrupt_files{@})"}
          - {expr: "1000 * max by (cluster, instance) (quorum_raft_snapshot_timestamp_seconds{@})"}
        columns:
          - {of: A, as: Can write, words: *or_alert}
          - {of: instance, as: Host}
          - {of: B, as: Size, unit: bytes}
          - {of: C, as: Open segments}
          - {of: D, as: Holes, steps: [green, red 1]}
          - {of: E, as: Corrupt files, steps: [green, orange 1]}
          - {of: F, as: Snapshot, unit: dateTimeFromNow, fits: 16}
          - {of: cluster, as: Cluster}

  - row: Ways and certificates
    panels:
      - kind: lines
        title: Time of an answer
        about: On a connection that is kept. Milliseconds are normal.
        unit: s
        ask: [{expr: "max by (cluster, instance, node) (quorum_peer_rtt_max_seconds{@})", legend: "{{instance}} to {{node}}"}]
      - kind: lines
        title: Rounds without an answer
        about: By reason. refused is a process that is gone, timeout a host that is.
        ask:
          - expr: "sum by (cluster, node, reason) (increase(quorum_peer_failures_total{@}[$__rate_interval]))"
            legend: "{{cluster}} {{node}} {{reason}}"
      - kind: table
        title: Certificates
        about: All nodes share cluster.crt, and `microk8s refresh-certs` does not renew it.
        size: [12, 7]
        by: [instance, file]
        known: "quorum_certificate_not_after_timestamp_seconds{@}"
        ask: [{expr: "floor((min by (instance, file) (quorum_certificate_not_after_timestamp_seconds{@}) - time()) / 86400)"}]
        columns:
          - {of: A, as: Left, unit: "suffix: days"}
          - {of: file, as: File, fits: 12}
          - {of: instance, as: Host}
      - kind: table
        title: Fingerprints of cluster.crt
        about: One for each cluster, on all nodes.
        size: [12, 7]
        ask: [{expr: "count by (cluster, fingerprint) (quorum_certificate_info{@})"}]
        columns:
          - {of: cluster, as: Cluster}
          - {of: fingerprint, as: SHA-256}
          - {of: A, as: Nodes}
      - kind: matrix
        title: Is each node who it says it is
        about: Its address is its own, its name has one, the leader knows it, its list is fresh.
        size: [12, 7]
        words: {0: "NO red", 1: "ok green"}
        by: [instance, check]
        known: "quorum_identity_ok{@}"
        ask: [{expr: "min by (instance, check) (quorum_identity_ok{@})"}]
        matrix: [check, instance]
      - kind: table
        title: Lock files of MicroK8s
        about: They say why dqlite or HA is off on a node.
        size: [12, 7]
        list: lock
        ask: [{expr: "max by (instance, lock) (microk8s_lock{@} == 1)"}]
        columns:
          - {of: lock, as: File, fits: 22, steps: [blue], words: {none: none blue}}
          - {of: instance, as: Host}

  - row: Services
    panels:
      - kind: lines
        title: Cores taken
        about: One dqlite at 1 for long answers late, and elections follow.
        ask:
          - expr: "rate(microk8s_service_cpu_seconds_total{@}[$__rate_interval])"
            legend: "{{instance}} {{service}}"
      - kind: lines
        title: Share of the time spent waiting for disks
        about: Where the kernel counts it. A part of the service waited.
        unit: percentunit
        ask:
          - expr: 'rate(microk8s_service_pressure_seconds_total{@,resource="io"}[$__rate_interval])'
            legend: "{{instance}} {{service}}"
      - kind: lines
        title: Memory
        about: With the pages of files that the kernel keeps for the service.
        unit: bytes
        ask: [{expr: "microk8s_service_memory_bytes{@}", legend: "{{instance}} {{service}}"}]
      - kind: lines
        title: Size of the database
        about: As of the newest snapshot. dqlite keeps all of it in memory.
        unit: bytes
        ask: [{expr: "quorum_store_db_bytes{@}", legend: "{{cluster}} {{instance}}"}]
