# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-quorum
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-quorum"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        sum by (job, instance, cluster) (max by (job, instance, cluster, role, node) (quorum_members or quorum_worker_info)) == 1
        and on (job, instance) quorum_members
        and on (cluster) count by (cluster) (group by (cluster, node) (quorum_own_member_info)) > 1
        or
        count by (cluster) (
          count by (cluster, fingerprint) (group by (cluster, fingerprint, instance) (
            quorum_certificate_info
            or last_over_time(quorum_certificate_info[1d]) unless on (job, instance) (quorum_view_authority or quorum_certificate_info)
          )) > 1
        ) > 1
        # Once the alert fires, this keeps it firing.
        or on (job, instance, cluster) (
          sum by (job, instance, cluster) (max by (job, instance, cluster, role, node) (quorum_members or quorum_worker_info)) == 1
          and on (job, instance) quorum_members
          and on (cluster) (last_over_time(quorum_own_member_info[1d]) unless on (job, instance) (quorum_view_authority or quorum_members))
        )
        and on (job, instance, cluster) (
          gjallarhorn:alert:open{alertname="SeparateCluster",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="SeparateCluster",severity="warning"}[1d]) >= 900
        ),
        "alert_id", "/", "job", "instance", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SeparateCluster",severity="warning"}
        and on (job, instance, cluster) (
          quorum_members and on (job, instance) quorum_own_member_info
          or quorum_worker_info
          or group by (cluster) (quorum_certificate_info)
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SeparateCluster",severity="warning"}
        and on (job, instance) (quorum_members unless on (job, instance, cluster) gjallarhorn:alert:open{alertname="SeparateCluster",severity="warning"}),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: SeparateCluster
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (
          quorum_margin
          unless on (job, instance) (
            gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
          )
        ) < 0
        or on (cluster)
        max by (cluster) (
          quorum_leader_confirmed
          unless on (job, instance) (
            gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
          )
        ) == 0
        # Of several clusters with this name, the worst.
        or on (cluster)
        min by (cluster) (
          max by (cluster, fingerprint) (
            quorum_margin * on (job, instance) group_left (fingerprint) topk by (job, instance) (1, quorum_certificate_info)
            unless on (job, instance) (
              gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
              and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
            )
          )
          and on (cluster, fingerprint) (
            count by (cluster, fingerprint) (group by (cluster, fingerprint, instance) (
              quorum_certificate_info
              or last_over_time(quorum_certificate_info[1d]) unless on (job, instance) (quorum_view_authority or quorum_certificate_info)
            )) > 1
            or quorum_certificate_info and on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
          )
        ) < 0,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="QuorumLost",severity="critical"} < 30
        and (
          gjallarhorn:alert:open{alertname="QuorumLost",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="QuorumLost",severity="critical"}[1d]) >= 300
        )
        and on (cluster) (
          quorum_margin and on (cluster) quorum_leader_confirmed
          unless on (job, instance) (
            gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
          )
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="QuorumLost",severity="critical"}
        and on (cluster) (
          quorum_margin and on (cluster) quorum_leader_confirmed
          unless on (job, instance) (
            gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
          )
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: QuorumLost
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster, alarm) (quorum_alarm) == 1,
        "alert_id", "/", "cluster", "alarm"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="EtcdAlarm",severity="critical"} < 30
        and (
          gjallarhorn:alert:open{alertname="EtcdAlarm",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="EtcdAlarm",severity="critical"}[1d]) >= 60
        )
        and on (cluster, alarm) (
          quorum_alarm
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="EtcdAlarm",severity="critical"}
        and on (cluster, alarm) (
          quorum_alarm
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: EtcdAlarm
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_failures_tolerable) == 0
        and on (cluster)
        max by (cluster) (quorum_voters) >= 3,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical"} < 30
        and (
          gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="QuorumNoTolerance",severity="critical"}[1d]) >= 600
        )
        and on (cluster) (
          quorum_failures_tolerable > 0
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical"}
        and on (cluster) (
          quorum_failures_tolerable > 0
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical"}
        and on (cluster) (
          max by (cluster) (quorum_voters) < 3
        ),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: QuorumNoTolerance
      severity: critical
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_ha) == 0
        and on (cluster) max by (cluster) (quorum_voters) < 3
        and on (cluster) (
          max by (cluster) (sum by (cluster, instance) (max by (cluster, instance, role) (quorum_members))) >= 2
          or quorum_worker_info
        )
        # Once the alert fires, this keeps it firing.
        or on (cluster) (
          max by (cluster) (quorum_ha) == 0
          and on (cluster) max by (cluster) (quorum_voters) < 3
          and on (cluster) (last_over_time(quorum_worker_info[1d]) unless on (cluster, node) quorum_own_member_info)
        )
        and on (cluster) (
          gjallarhorn:alert:open{alertname="HaNotEnabled",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="HaNotEnabled",severity="warning"}[1d]) >= 900
        ),
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HaNotEnabled",severity="warning"}
        and on (cluster) (
          quorum_ha and on (cluster) quorum_voters and on (cluster) quorum_members
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: HaNotEnabled
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_ha_reported) == 1
        and on (cluster)
        max by (cluster) (quorum_ha) == 0,
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning"} < 30
        and (
          gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="HaStatusLies",severity="warning"}[1d]) >= 600
        )
        and on (cluster) (
          quorum_ha_reported and on (cluster) quorum_ha
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning"}
        and on (cluster) (
          quorum_ha_reported and on (cluster) quorum_ha
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: HaStatusLies
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (quorum_voters_online)
        < on (cluster)
        max by (cluster) (quorum_voters),
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="VoterDown",severity="warning"} < 30
        and (
          gjallarhorn:alert:open{alertname="VoterDown",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="VoterDown",severity="warning"}[1d]) >= 600
        )
        and on (cluster) (
          quorum_voters_online and on (cluster) quorum_voters
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="VoterDown",severity="warning"}
        and on (cluster) (
          quorum_voters_online and on (cluster) quorum_voters
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: VoterDown
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        label_replace(max by (cluster, node) (quorum_peer_up) == 0, "instance", "$1", "node", "(.+)")
        and on (cluster, node) quorum_member_info{role!="voter"} == 1
        # Once the alert fires, this keeps it firing.
        or on (cluster, node) (
          label_replace(max by (cluster, node) (quorum_peer_up) == 0, "instance", "$1", "node", "(.+)")
          and on (cluster, node) quorum_member_info
        )
        and on (cluster, node) (
          gjallarhorn:alert:open{alertname="GhostMember",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="GhostMember",severity="warning"}[1d]) >= 720
        ),
        "alert_id", "/", "cluster", "node"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="GhostMember",severity="warning"}
        and on (cluster, node) (
          quorum_peer_up and on (cluster, node) quorum_member_info
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="GhostMember",severity="warning"}
        and on (cluster) quorum_member_info
        unless on (cluster, node) quorum_member_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: GhostMember
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        floor((min by (cluster, file) (quorum_certificate_not_after_timestamp_seconds) - time()) / 86400) < 30,
        "alert_id", "/", "cluster", "file"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="CertExpiring",severity="warning"}
        and on (cluster, file) (
          quorum_certificate_not_after_timestamp_seconds
          # A node that is switched off still has its certificate. One that became a worker no longer uses it.
          unless on (cluster, file) (
            last_over_time(quorum_certificate_not_after_timestamp_seconds[1d]) < time() + 30 * 86400
            unless on (instance) quorum_certificate_not_after_timestamp_seconds
          )
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: CertExpiring
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        label_replace(
          (quorum_store_writable == 0) - 1
          or
          floor(
            max by (cluster) (
              quorum_raft_last_index + (
                clamp_min(deriv(quorum_raft_last_index[5m]), 0) * (time() - timestamp(quorum_raft_last_index))
                or 0 * quorum_raft_last_index
              )
              unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            )
            - on (cluster) group_right () (
              quorum_raft_last_index + (
                clamp_min(deriv(quorum_raft_last_index[5m]), 0) * (time() - timestamp(quorum_raft_last_index))
                or 0 * quorum_raft_last_index
              )
              unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            )
          ) > 1024
          # The logs of different clusters cannot be compared.
          unless on (cluster) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault",instance=""},
          "node", "$1", "instance", "([^:]+).*"
        )
        unless on (job, instance) quorum_own_member_info{role=~"spare|learner"} == 1
        unless on (cluster, node) quorum_member_info{role=~"spare|learner"} == 1,
        "alert_id", "/", "job", "instance", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="VoterLagging",severity="warning"} < 30
        and (
          gjallarhorn:alert:open{alertname="VoterLagging",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="VoterLagging",severity="warning"}[1d]) >= 300
        )
        and on (job, instance, cluster) (
          (quorum_store_writable and on (job, instance) quorum_raft_last_index or quorum_raft_last_index{backend="etcd"})
          # A log is not in step only because the others are missing.
          unless on (cluster) (
            count by (cluster) (group by (cluster, instance) (quorum_raft_last_index)) == 1
            and count by (cluster) (group by (cluster, instance) (last_over_time(quorum_raft_last_index[1d]))) > 1
          )
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="VoterLagging",severity="warning"}
        and on (job, instance, cluster) (
          (quorum_store_writable and on (job, instance) quorum_raft_last_index or quorum_raft_last_index{backend="etcd"})
          # A log is not in step only because the others are missing.
          unless on (cluster) (
            count by (cluster) (group by (cluster, instance) (quorum_raft_last_index)) == 1
            and count by (cluster) (group by (cluster, instance) (last_over_time(quorum_raft_last_index[1d]))) > 1
          )
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: VoterLagging
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (cluster) (
          label_replace(
            quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
            or
            idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
            "node", "$1", "instance", "([^:]+).*"
          )
          unless on (job, instance) quorum_own_member_info{role=~"spare|learner"} == 1
          unless on (cluster, node) quorum_member_info{role=~"spare|learner"} == 1
          unless on (job, instance) (
            gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
          )
        ) == 0
        and on (cluster)
        max by (cluster) (quorum_leader_confirmed) == 1
        # Nothing writes because Kubernetes does not run, which KubernetesDown reports.
        unless on (cluster) (
          max by (cluster) (quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
          and on (cluster) quorum_api_server_fault{reason="down"}
          and on (cluster) max by (cluster) (quorum_margin unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) >= 0
          unless on (cluster) quorum_api_server_fault{reason="no_datastore"}
        )
        # Once the alert fires, this keeps it firing.
        or on (cluster) (
          max by (cluster) (
            label_replace(
              quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
              or
              idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
              "node", "$1", "instance", "([^:]+).*"
            )
            unless on (job, instance) quorum_own_member_info{role=~"spare|learner"} == 1
            unless on (cluster, node) quorum_member_info{role=~"spare|learner"} == 1
            unless on (job, instance) (
              gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
              and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
            )
          ) == 0
        )
        and on (cluster) (
          gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="StoreFrozen",severity="critical"}[1d]) >= 60
        ),
        "alert_id", "/", "cluster"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        time() - gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical"} < 30
        and (
          gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="StoreFrozen",severity="critical"}[1d]) >= 60
        )
        and on (cluster) (
          max by (cluster) (
            label_replace(
              quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
              or
              idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
              "node", "$1", "instance", "([^:]+).*"
            )
            unless on (job, instance) quorum_own_member_info{role=~"spare|learner"} == 1
            unless on (cluster, node) quorum_member_info{role=~"spare|learner"} == 1
            unless on (job, instance) (
              gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
              and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
            )
          ) > 0
        ),
        "alert_state", "clearing", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical"}
        and on (cluster) (
          max by (cluster) (
            label_replace(
              quorum_raft_last_index - quorum_raft_last_index offset 1m and count_over_time(quorum_raft_last_index[59s])
              or
              idelta(quorum_raft_last_index[5m]) and quorum_raft_last_index unless count_over_time(quorum_raft_last_index[59s]),
              "node", "$1", "instance", "([^:]+).*"
            )
            unless on (job, instance) quorum_own_member_info{role=~"spare|learner"} == 1
            unless on (cluster, node) quorum_member_info{role=~"spare|learner"} == 1
            unless on (job, instance) (
              gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
              and on (cluster) (last_over_time(quorum_members[1d]) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
            )
          ) > 0
        ),
        "alert_state", "healthy", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
      alertname: StoreFrozen
      severity: critical
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-quorum"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-quorum"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-quorum"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-quorum",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"}
    labels:
      alert_group: gjallarhorn-quorum
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-quorum
  - alert: SeparateCluster
    expr: |-
      gjallarhorn:alert:value{alertname="SeparateCluster",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SeparateCluster",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}Let the node join, if it should be a member.{{ else -}} To let a node join: `microk8s add-node` on a member, and the printed command on the node.{{ end }} To keep a cluster apart, set `quorum: {cluster: NAME}` in the exporter''s configuration on its nodes.'
      description: Exporters report different clusters under one name. Most often a new node has not joined yet, or an old one has left.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SeparateCluster",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SeparateCluster",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SeparateCluster",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SeparateCluster/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: {{ with $labels.instance }}{{ stripPort . }}, {{ end }}separate cluster alert cleared'
      runbook_url: /runbooks/SeparateCluster
      summary: '{{ $labels.cluster }}: {{ with $labels.instance }}{{ stripPort . }} is a cluster of its own. Let it join, or give its cluster another name {{- else }}{{ $value }} clusters have this name, one hides the faults of another. Give each its own{{ end }}'
  - alert: QuorumLost
    expr: |-
      gjallarhorn:alert:value{alertname="QuorumLost",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="QuorumLost",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ with query (printf `group by (node) (quorum_member_down_cause{cluster=%q,cause!="stopped"})` $labels.cluster) | sortByLabel "node" -}} A start does not repair {{ (first .).Labels.node }}: run `gjallarhorn-exporter explain quorum` there. {{- else }}Start the nodes that are down, one by one.{{ end }} Do not {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}remove members, reset the cluster or delete etcd''s data.{{ else }}run `microk8s leave`, `remove-node` or `reset`.{{ end }}'
      description: Too few voters agree, or none of them is leader. Running pods keep running, but nothing can be started, moved or changed.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="QuorumLost",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="QuorumLost",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="QuorumLost",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} QuorumLost/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: lost quorum alert cleared'
      runbook_url: /runbooks/QuorumLost
      summary: '{{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}} {{ $causes := query (printf `group by (node, cause) (quorum_member_down_cause{cluster=%q})` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: {{- if lt $value 0.0 }} no quorum{{ else }} no leader{{ end -}} , nothing can be changed {{- range query (printf `max(quorum_voters_effective{cluster=%q} unless on (job, instance) (quorum_margin >= 0 and on (job, instance) quorum_leader_confirmed == 1))` $labels.cluster) }} ({{ .Value }} of {{- range query (printf `max(quorum_voters{cluster=%q} unless on (job, instance) (quorum_margin >= 0 and on (job, instance) quorum_leader_confirmed == 1))` $labels.cluster) }} {{ .Value }} voters{{ end }}){{ end }} {{- with $behind }}. Restart MicroK8s on {{ (first .).Labels.node }} {{- else }}{{ with $causes }}{{ with first . }}. {{ .Labels.node }} {{ with .Labels.cause }}{{ if eq . "address_changed" }}has a new IP address {{- else if eq . "log_gap" }}has a gap in its log {{- else if eq . "disk_full" }}has a full disk {{- else if eq . "certificate_expired" }}has an expired cluster.crt {{- else if eq . "low_memory" }}has too little memory {{- else if eq . "stopped" }}was stopped{{ else }}is down{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}'
  - alert: EtcdAlarm
    expr: |-
      gjallarhorn:alert:value{alertname="EtcdAlarm",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="EtcdAlarm",severity="critical"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ if eq $labels.alarm "NOSPACE" }}Run `etcdctl compact` and `etcdctl defrag` as the runbook says {{- else }}Stop and replace the member as the runbook says{{ end }}, then `etcdctl alarm disarm`.'
      description: etcd has raised the alarm {{ $labels.alarm }}. Running pods keep running, but nothing can be started, moved or changed.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="EtcdAlarm",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="EtcdAlarm",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="EtcdAlarm",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} EtcdAlarm/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: etcd {{ $labels.alarm }} alert cleared'
      runbook_url: /runbooks/EtcdAlarm
      summary: '{{ $nodes := query (printf `group by (node) (quorum_member_alarm{cluster=%q,alarm="CORRUPT"})` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: etcd accepts no writes, {{ if eq $labels.alarm "NOSPACE" }}its database is full. Compact and defragment it {{- else }}the data of {{ with $nodes }}{{ (first .).Labels.node }}{{ else }}a member{{ end }} is corrupt. Replace that member{{ end }}'
  - alert: QuorumNoTolerance
    expr: |-
      gjallarhorn:alert:value{alertname="QuorumNoTolerance",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="QuorumNoTolerance",severity="critical"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ with query (printf `group by (node) (quorum_member_down_cause{cluster=%q,cause!="stopped"})` $labels.cluster) | sortByLabel "node" -}} A start does not repair {{ (first .).Labels.node }}: run `gjallarhorn-exporter explain quorum` there. {{- else }}Bring back the node that is named: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}start its etcd, or read its log{{ else }}`microk8s start` there{{ end }}.{{ end }} Before you restart any other node, run `gjallarhorn-exporter safe-to-stop NODE`.'
      description: 'Just enough voters are left for a quorum.{{ if not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) }} `microk8s status` still says "high-availability: yes".{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="QuorumNoTolerance",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="QuorumNoTolerance",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} QuorumNoTolerance/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: lost HA alert cleared'
      runbook_url: /runbooks/QuorumNoTolerance
      summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}} {{ $full := query (printf `max by (instance) (quorum_store_writable{cluster=%q}) == 0` $labels.cluster) | sortByLabel "instance" -}} {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: one more failure stops the cluster {{- if $down }} ({{ (first $down).Labels.node }} {{ with query (printf `quorum_member_down_cause{cluster=%q,node=%q}` $labels.cluster (first $down).Labels.node) }}{{ with first . }}{{ with .Labels.cause }}{{ if eq . "address_changed" }}has a new IP address {{- else if eq . "log_gap" }}has a gap in its log {{- else if eq . "disk_full" }}has a full disk {{- else if eq . "certificate_expired" }}has an expired cluster.crt {{- else if eq . "low_memory" }}has too little memory {{- else if eq . "stopped" }}was stopped{{ else }}is down{{ end }}{{ end }}{{ end }}{{ else }}is down{{ end }}) {{- else if $full }} ({{ stripPort (first $full).Labels.instance }} cannot write){{ end -}} . {{ if and $behind (not $down) }}Restart MicroK8s on {{ (first $behind).Labels.node }}, no other node{{ else }}Do not restart any node{{ end }}'
  - alert: HaNotEnabled
    expr: |-
      gjallarhorn:alert:value{alertname="HaNotEnabled",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HaNotEnabled",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Find the reason: `gjallarhorn-exporter explain quorum`. {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}etcd needs three voters.{{ else }}With three nodes and the `ha-cluster` addon, HA turns on by itself.{{ end }}'
      description: The cluster's datastore has fewer than three voters, so the cluster stops when one of them fails.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HaNotEnabled",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HaNotEnabled",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HaNotEnabled",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HaNotEnabled/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: HA off alert cleared'
      runbook_url: /runbooks/HaNotEnabled
      summary: '{{ $why := query (printf `count by (reason) (quorum_ha_reason{cluster=%q,reason!="ok"} == 1)` $labels.cluster) | sortByLabel "reason" -}} {{ $members := query (printf `max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q})))` $labels.cluster) -}} {{ $nodes := query (printf `count(group by (node) (last_over_time(quorum_worker_info{cluster=%q}[1d]) unless on (cluster, node) quorum_member_info)) + (max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q}))) < 3)` $labels.cluster $labels.cluster) -}} {{ $labels.cluster }}: HA is off {{- if and $nodes (not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster))) }}: {{ query (printf `count(group by (node) (last_over_time(quorum_worker_info{cluster=%q}[1d]) unless on (cluster, node) quorum_member_info))` $labels.cluster) | first | value }} of {{ $nodes | first | value }} nodes joined as workers. It needs 3 that join without --worker {{- else }}, one failure stops the cluster. {{- with $why }}{{ with (first .).Labels.reason }} {{- if eq . "too_few_members" }}{{ with $members }} It has {{ (first .).Value }} nodes{{ end }}, add a third {{- else if eq . "voters_not_promoted" }}{{ with $members }} {{ (first .).Value }} nodes{{ end }}, fewer than 3 voters. See the runbook {{- else if eq . "addon_disabled" }} Enable the ha-cluster addon {{- else if eq . "low_memory_guard" }} A node has too little memory for dqlite {{- else }} Reason: {{ reReplaceAll "_" " " . }}{{ end }}{{ end }}{{ else }} Run gjallarhorn-exporter explain quorum{{ end }}{{ end }}'
  - alert: HaStatusLies
    expr: |-
      gjallarhorn:alert:value{alertname="HaStatusLies",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="HaStatusLies",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Trust `gjallarhorn-exporter explain quorum`, not `microk8s status`. Start the node that is down.
      description: '`microk8s status` says "high-availability: yes" as long as three members have the voter role, even if they are down.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HaStatusLies",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HaStatusLies",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HaStatusLies/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: wrong HA status alert cleared'
      runbook_url: /runbooks/HaStatusLies
      summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: status says HA, but {{- with $down }}{{ with (first .).Labels.node }} {{ . }} has been down {{- range query (printf `max(max_over_time(timestamp(quorum_peer_up{cluster=%q,node=%q} == 1)[1d:1m]))` $labels.cluster .) }} since {{ (.Value | toTime).Format "15:04" }} UTC{{ end }} {{- end }}{{ else }} one more failure stops the cluster{{ end }}'
  - alert: VoterDown
    expr: |-
      gjallarhorn:alert:value{alertname="VoterDown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="VoterDown",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On that node: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}start etcd{{ else }}`microk8s start`{{ end }}, or switch it on. Do not restart any other node until it is back.'
      description: A voter of the cluster's datastore is not responding. {{- if not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) }} If there is a standby, it takes over within half a minute.{{ end }}
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VoterDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VoterDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VoterDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VoterDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node }}{{ end }}'
      over: '{{ $labels.cluster }}: voter down alert cleared'
      runbook_url: /runbooks/VoterDown
      summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q}) == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: voter {{- with $down }}{{ with (first .).Labels.node }} {{ . }} is down {{- with query (printf `topk(1, sum by (reason) (increase(quorum_peer_failures_total{cluster=%q,node=%q}[2m])) > 0)` $labels.cluster .) }} ({{ reReplaceAll "_" " " (first .).Labels.reason }}){{ end }} {{- end }}{{ else }} is down{{ end -}} , {{ $value }} left. Start it, do not restart any other node'
  - alert: GhostMember
    expr: |-
      gjallarhorn:alert:value{alertname="GhostMember",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="GhostMember",severity="warning"} >= 720
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On {{ $labels.node }}: `gjallarhorn-exporter explain quorum`. If the node is gone for good, run on another one: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}`etcdctl member remove ID`{{ else }}`microk8s remove-node {{ $labels.node }} --force`{{ end }}.'
      description: A member without a vote is not responding. It cannot take the place of a voter that fails.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="GhostMember",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="GhostMember",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="GhostMember",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} GhostMember/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: member {{ $labels.node }}, not responding alert cleared'
      runbook_url: /runbooks/GhostMember
      summary: '{{ $labels.cluster }}: member {{ $labels.node }} {{ with query (printf `quorum_member_down_cause{cluster=%q,node=%q}` $labels.cluster $labels.node) -}} is down, it {{ with first . }}{{ with .Labels.cause }}{{ if eq . "address_changed" }}has a new IP address {{- else if eq . "log_gap" }}has a gap in its log {{- else if eq . "disk_full" }}has a full disk {{- else if eq . "certificate_expired" }}has an expired cluster.crt {{- else if eq . "low_memory" }}has too little memory {{- else if eq . "stopped" }}was stopped{{ else }}is down{{ end }}{{ end }}{{ end }}. See the runbook {{- else }}has not responded for 12 min. Start it, or remove it if it no longer exists{{ end }}'
  - alert: CertExpiring
    expr: |-
      gjallarhorn:alert:value{alertname="CertExpiring",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="CertExpiring",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ with query (printf `min by (instance) (quorum_certificate_not_after_timestamp_seconds{cluster=%q} and on (file) label_replace(vector(1), "file", %q, "", "")) < time() + 30 * 86400` $labels.cluster $labels.file) | sortByLabel "instance" -}} On {{ range $i, $node := . }}{{ if $i }}, {{ end }}{{ stripPort $node.Labels.instance }}{{ end }}{{ else }}On that node{{ end }}: {{ if match "^(server|front-proxy-client)[.]crt$" $labels.file }}`sudo microk8s refresh-certs -e {{ $labels.file }}`, one node at a time. {{- else if match "^etcd-" $labels.file }}restart the exporter, which may have an old copy. If the alert stays, renew it as the runbook says. {{- else }}renew it as the runbook says. `microk8s refresh-certs` alone is not enough.{{ end }}'
      description: '{{ if eq $labels.file "cluster.crt" }}All members have this certificate, so they all reject each other from the same minute on. {{- else if eq $labels.file "front-proxy-client.crt" }}Without it, `kubectl top` and other extensions of the API fail. {{- else }}Without it, parts of Kubernetes reject each other.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="CertExpiring",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="CertExpiring",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="CertExpiring",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} CertExpiring/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: {{ $labels.file }}, certificate expiry alert cleared'
      runbook_url: /runbooks/CertExpiring
      summary: '{{ $nodes := query (printf `min by (instance) (quorum_certificate_not_after_timestamp_seconds{cluster=%q} and on (file) label_replace(vector(1), "file", %q, "", "")) < time() + 30 * 86400` $labels.cluster $labels.file) -}} {{ $labels.cluster }}: {{ $labels.file }} {{- with $nodes }}{{ if eq (len .) 1 }} on {{ stripPort (first .).Labels.instance }}{{ else }} on {{ len . }} nodes{{ end }}{{ end }} {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value }} days{{ end }}. Renew it'
  - alert: VoterLagging
    expr: |-
      gjallarhorn:alert:value{alertname="VoterLagging",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="VoterLagging",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'On {{ stripPort $labels.instance }}: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}read etcd''s log, and check its disk and port 2380.{{ else -}} `df -h /var/snap`, then `journalctl -u snap.microk8s.daemon-k8s-dqlite -n 50`.{{ end }} Do not stop any other node.'
      description: This voter answers on the network but does not store anything. It is no help when another voter fails.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VoterLagging",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VoterLagging",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VoterLagging",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VoterLagging/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }}, disk alert cleared'
      runbook_url: /runbooks/VoterLagging
      summary: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }} {{- if lt $value 0.0 }} cannot write {{- range query (printf `quorum_store_free_bytes{cluster=%q,instance=%q}` $labels.cluster $labels.instance) }} ({{ humanize1024 .Value }}B free){{ end -}} , it counts as down. Free up disk space there {{- else }} is {{ $value }} log entries behind, it counts as down. Check its disk{{ end }}'
  - alert: StoreFrozen
    expr: |-
      gjallarhorn:alert:value{alertname="StoreFrozen",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="StoreFrozen",severity="critical"} >= 60
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ with query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}} On {{ (first .).Labels.node }}: `df -h /var/snap`, then `microk8s stop` and `microk8s start`. Its dqlite no longer stores the last write, most often since its disk was full for a moment. {{- else }}{{ if and (query (printf `count(group by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})) >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster)) (query (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"}) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}` $labels.cluster $labels.cluster)) -}} On each voter: `iostat -x 5 3`, then `journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`. {{- else if query (printf `count(group by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})) >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster) -}} On each node: `microk8s kubectl get --raw /readyz`. Where it fails: `journalctl -u snap.microk8s.daemon-kubelite -n 50`. {{- else -}} {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}On each member: `dmesg -T | tail -50`, and read etcd''s log. Then check the API server.{{ else -}} Check the disk of every voter: `df -h /var/snap`. Free up space before you restart anything.{{ end }} {{- end }}{{ end }}'
      description: 'The cluster has a leader, but nothing has been stored for two minutes: too many voters cannot write{{ if and (or (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) (query (printf `count(group by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})) >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster))) (not (query (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"}) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}` $labels.cluster $labels.cluster))) }}, or Kubernetes does not run{{ end }}.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="StoreFrozen",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="StoreFrozen",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} StoreFrozen/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.cluster }}: frozen datastore alert cleared'
      runbook_url: /runbooks/StoreFrozen
      summary: '{{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: {{- if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }} etcd has a leader and stores nothing. Check its disks, and that Kubernetes runs {{- else if and (not $behind) (query (printf `count(group by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})) >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster)) }} nothing is stored, although all voters have space. {{- if query (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"}) unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}` $labels.cluster $labels.cluster) }} Look for a slow disk{{ else }} Check that Kubernetes runs{{ end }} {{- else }} datastore accepts no writes, the Kubernetes API hangs. {{- with $behind }} Restart MicroK8s on {{ (first .).Labels.node }}{{ else }} Check voters for a full disk{{ end }}{{ end }}'
