---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gjallarhorn-exporter
  labels:
    app.kubernetes.io/component: exporter
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: exporter
  podMetricsEndpoints:
    - port: http
      interval: 15s
      relabelings:
        - targetLabel: job
          replacement: gjallarhorn-exporter
        - {sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}
        # The series must go on in the next pod. Otherwise each restart would begin new ones.
        - {action: labeldrop, regex: container|endpoint|namespace|pod}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gjallarhorn-quorum
  labels:
    app.kubernetes.io/component: quorum
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: quorum
  podMetricsEndpoints:
    - port: http
      interval: 15s
      relabelings:
        - targetLabel: job
          replacement: gjallarhorn-exporter-quorum
        - {sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}
        # The series must go on in the next pod. Otherwise each restart would begin new ones.
        - {action: labeldrop, regex: container|endpoint|namespace|pod}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gjallarhorn-router
  labels:
    app.kubernetes.io/component: router
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: router
  podMetricsEndpoints:
    - port: http
      interval: 15s
      relabelings:
        - targetLabel: job
          replacement: gjallarhorn-router
        - {sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}
        # The series must go on in the next pod. Otherwise each restart would begin new ones.
        - {action: labeldrop, regex: container|endpoint|namespace|pod}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-backup
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-backup
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-backup"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-backup
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            time() - (backup_last_success_timestamp_seconds > 0)
            and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
            unless on (job, instance, target, item) backup_paused == 1
            # Once the alert fires, this keeps it firing.
            or on (job, instance, target, item) (
              last_over_time(gjallarhorn:alert:value{alertname="BackupOverdue",severity="critical"}[1d])
              and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
              unless on (job, instance, target, item) backup_paused == 1
            )
            and on (job, instance, target, item) (
              gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="BackupOverdue",severity="critical"}[1d]) >= 3600
            ),
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"}
            and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds > 0
              and on (job, instance, target, item) backup_deadline_timestamp_seconds >= time()
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds
            or gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"} and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds
              and on (job, instance, target) (
                label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
                unless on (job, instance) (
                  backup_left_out_targets > 0
                  or backup_left_out_items{what!="details"}
                  or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
                )
              )
              unless on (job, instance, target, item) backup_deadline_timestamp_seconds
            )
            or gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical"} and on (job, instance, target, item) backup_paused == 1,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupOverdue
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            time() - backup_first_seen_timestamp_seconds
            and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
            and on (job, instance, target, item) backup_deadline_timestamp_seconds
            unless on (job, instance, target, item) backup_paused == 1
            and on (job, instance, target, item) backup_lost_total == 0
            and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
            unless on (job, instance, target, item) (
              label_replace(
                label_join(
                  (backup_last_success_timestamp_seconds == 0)
                  * on (job, instance, target) group_left (location) topk by (job, instance, target) (1, backup_target_info{kind="zfs"})
                  and on (job, instance, target) backup_last_success_timestamp_seconds > 0,
                  "data", "/", "location", "item"
                ),
                "data", "$1", "data", "(?:.*, copy of )?(.*?)/?"
              )
              and on (job, instance, data) backup_data_state{type="dataset",state=~"none|new|scratch"} == 1
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance, target, item) (
              time() - backup_first_seen_timestamp_seconds
              and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
              and on (job, instance, target, item) backup_deadline_timestamp_seconds
              unless on (job, instance, target, item) backup_paused == 1
              unless on (job, instance, target, item) (
                label_replace(
                  label_join(
                    (backup_last_success_timestamp_seconds == 0)
                    * on (job, instance, target) group_left (location) topk by (job, instance, target) (1, backup_target_info{kind="zfs"})
                    and on (job, instance, target) backup_last_success_timestamp_seconds > 0,
                    "data", "/", "location", "item"
                  ),
                  "data", "$1", "data", "(?:.*, copy of )?(.*?)/?"
                )
                and on (job, instance, data) backup_data_state{type="dataset",state=~"none|new|scratch"} == 1
              )
            )
            and on (job, instance, target, item) (
              gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="BackupNeverSucceeded",severity="warning"}[1d]) >= 3600
            ),
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"}
            and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds > 0
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds
            or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"} and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds
              and on (job, instance, target) (
                label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
                unless on (job, instance) (
                  backup_left_out_targets > 0
                  or backup_left_out_items{what!="details"}
                  or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
                )
              )
              unless on (job, instance, target, item) backup_deadline_timestamp_seconds
            )
            or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"} and on (job, instance, target, item) backup_paused == 1
            or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning"} and on (job, instance, target, item) (
              label_replace(
                label_join(
                  (backup_last_success_timestamp_seconds == 0)
                  * on (job, instance, target) group_left (location) topk by (job, instance, target) (1, backup_target_info{kind="zfs"})
                  and on (job, instance, target) backup_last_success_timestamp_seconds > 0,
                  "data", "/", "location", "item"
                ),
                "data", "$1", "data", "(?:.*, copy of )?(.*?)/?"
              )
              and on (job, instance, data) backup_data_state{type="dataset",state=~"none|new|scratch"} == 1
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupNeverSucceeded
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            (backup_last_files == 0 or backup_last_size_bytes == 0)
            and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
            # Once the alert fires, this keeps it firing.
            or on (job, instance, target, item) (
              last_over_time(gjallarhorn:alert:value{alertname="BackupEmpty",severity="critical"}[1d])
              and on (job, instance, target, item) backup_last_result{result=~"partial|failed"} == 1
            )
            and on (job, instance, target, item) gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical"},
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical"}
            and on (job, instance, target, item) (
              (backup_last_files or backup_last_size_bytes)
              and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupEmpty
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            backup_last_result{result=~"partial|failed"} == 1,
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning"}
            and on (job, instance, target, item) (
              backup_last_result
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupIncomplete
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            floor(100 * (
              (backup_last_files > 0) / (backup_usual_files > 0) <= (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0)
              or (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0)
              or (backup_last_files > 0) / (backup_usual_files > 0)
            )) < 50
            # Once the alert fires, this keeps it firing.
            or on (job, instance, target, item) (
              last_over_time(gjallarhorn:alert:value{alertname="BackupShrunk",severity="warning"}[1d])
              and on (job, instance, target, item) (backup_last_files == 0 or backup_last_size_bytes == 0 or backup_last_result{result="failed"} == 1)
            )
            and on (job, instance, target, item) gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"},
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"}
            and on (job, instance, target, item) (
              (backup_last_files > 0) / (backup_usual_files > 0) or (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0)
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds
            or gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) (backup_usual_files or backup_usual_size_bytes),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupShrunk
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            backup_part_state{state=~"missing|empty"} == 1,
            "alert_id", "/", "job", "instance", "target", "item", "part"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupPartMissing",severity="warning"}
            and on (job, instance, target, item, part) (
              backup_part_state{state="present"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupPartMissing",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupPartMissing",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupPartMissing",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds
            or gjallarhorn:alert:open{alertname="BackupPartMissing",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupPartMissing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            time() - backup_removed_timestamp_seconds < 2 * 86400
            and on (job, instance, target) backup_target_info{kind=~"velero|cronjobs"}
            # Once the alert fires, this keeps it firing.
            or on (job, instance, target, item) (
              time() - backup_removed_timestamp_seconds < 2 * 86400
            )
            and on (job, instance, target, item) (
              gjallarhorn:alert:open{alertname="BackupScheduleRemoved",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="BackupScheduleRemoved",severity="warning"}[1d]) >= 3600
            ),
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupScheduleRemoved",severity="warning"}
            and on (job, instance, target, item) (
              backup_deadline_timestamp_seconds
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupScheduleRemoved",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupScheduleRemoved",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupScheduleRemoved",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds
            or gjallarhorn:alert:open{alertname="BackupScheduleRemoved",severity="warning"} and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds
              and on (job, instance, target) (
                label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
                unless on (job, instance) (
                  backup_left_out_targets > 0
                  or backup_left_out_items{what!="details"}
                  or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
                )
              )
              unless on (job, instance, target, item) backup_deadline_timestamp_seconds
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupScheduleRemoved
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            time() - backup_deadline_timestamp_seconds > 7 * 86400
            and on (job, instance, target, item) backup_paused == 1,
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupPaused",severity="warning"}
            and on (job, instance, target, item) (
              backup_paused and on (job, instance, target, item) backup_deadline_timestamp_seconds
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupPaused",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupPaused",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupPaused",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds
            or gjallarhorn:alert:open{alertname="BackupPaused",severity="warning"} and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds
              and on (job, instance, target) (
                label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
                unless on (job, instance) (
                  backup_left_out_targets > 0
                  or backup_left_out_items{what!="details"}
                  or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
                )
              )
              unless on (job, instance, target, item) backup_deadline_timestamp_seconds
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupPaused
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            backup_forgotten_timestamp_seconds{reason="old"},
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupForgotten",severity="info"}
            and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupForgotten",severity="info"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupForgotten",severity="info"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupForgotten",severity="info"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupForgotten
          severity: info
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            backup_last_success_timestamp_seconds == 0
            and on (job, instance, target, item) backup_lost_total > 0
            unless on (job, instance, target, item) (
              backup_last_success_timestamp_seconds
              and on (job, instance, target) (
                label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
                unless on (job, instance) (
                  backup_left_out_targets > 0
                  or backup_left_out_items{what!="details"}
                  or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
                )
              )
              unless on (job, instance, target, item) backup_deadline_timestamp_seconds
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance, target, item) (
              backup_last_success_timestamp_seconds == 0 unless on (job, instance, target, item) (
                backup_last_success_timestamp_seconds
                and on (job, instance, target) (
                  label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
                  unless on (job, instance) (
                    backup_left_out_targets > 0
                    or backup_left_out_items{what!="details"}
                    or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
                  )
                )
                unless on (job, instance, target, item) backup_deadline_timestamp_seconds
              )
            )
            and on (job, instance, target, item) (
              gjallarhorn:alert:open{alertname="BackupLost",severity="critical"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="BackupLost",severity="critical"}[1d]) >= 300
            ),
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupLost",severity="critical"}
            and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds > 0
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupLost",severity="critical"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupLost",severity="critical"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupLost",severity="critical"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds
            or gjallarhorn:alert:open{alertname="BackupLost",severity="critical"} and on (job, instance, target, item) (
              backup_last_success_timestamp_seconds
              and on (job, instance, target) (
                label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
                unless on (job, instance) (
                  backup_left_out_targets > 0
                  or backup_left_out_items{what!="details"}
                  or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
                )
              )
              unless on (job, instance, target, item) backup_deadline_timestamp_seconds
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupLost
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            increase(backup_lost_total[1d]) > 0
            and on (job, instance, target, item) backup_last_success_timestamp_seconds > 0
            # Once the alert fires, this keeps it firing.
            or on (job, instance, target, item) (
              backup_last_success_timestamp_seconds == 0
              unless on (job, instance, target, item) ALERTS{alertname="BackupLost",severity="critical"}
            )
            and on (job, instance, target, item) (
              gjallarhorn:alert:open{alertname="BackupLost",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="BackupLost",severity="warning"}[1d]) >= 300
            ),
            "alert_id", "/", "job", "instance", "target", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupLost",severity="warning"}
            and on (job, instance, target, item) (
              backup_lost_total
              and on (job, instance, target, item) backup_last_success_timestamp_seconds
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupLost",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupLost",severity="warning"} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
            or gjallarhorn:alert:open{alertname="BackupLost",severity="warning"} and on (job, instance, target) (
              label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
              unless on (job, instance) (
                backup_left_out_targets > 0
                or backup_left_out_items{what!="details"}
                or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
              )
            )
            unless on (job, instance, target, item) backup_last_success_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupLost
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            label_replace(
              max by (job, instance, item, state) (
                gjallarhorn_source_state{role="backup",source!~"targets|claims|datasets",state!~"ok|absent"} == 1
                or
                (
                  gjallarhorn_source_state{role="backup",source!~"targets|claims|datasets",state="absent"} == 1
                  unless on (job, instance, source, item) gjallarhorn_source_last_success_timestamp_seconds{role="backup"}
                  unless on (job, instance, item) label_replace(
                    group by (job, instance, target) (backup_last_success_timestamp_seconds > 0), "item", "$1", "target", "(.*)"
                  )
                )
              ),
              "target", "$1", "item", "(.*)"
            ),
            "alert_id", "/", "job", "instance", "item"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupUnreadable",severity="warning"}
            and on (job, instance, item) (
              gjallarhorn_source_state{role="backup",source!~"targets|claims|datasets"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupUnreadable",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupUnreadable
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            sum by (job, instance) (
              backup_left_out_targets
              or max by (job, instance, target) (backup_left_out_items{what=~"deadlines|alerts"})
            ) > 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupsLeftOut",severity="warning"}
            and on (job, instance) (
              backup_left_out_targets
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupsLeftOut",severity="warning"}
            and on (job, instance) gjallarhorn_build_info,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupsLeftOut
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            backup_store_available == 0,
            "alert_id", "/", "job", "instance", "target", "store"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning"}
            and on (job, instance, target, store) (
              backup_store_available
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, target) backup_target_info
            unless on (job, instance) (
              backup_left_out_targets > 0
              or backup_left_out_items{what!="details"}
              or gjallarhorn_series_dropped{role="backup"} > 0 unless on (job, instance) backup_left_out_targets
            )
            or gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning"} and on (job, instance, target) backup_store_available,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
          alertname: BackupStoreUnavailable
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-backup"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-backup
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-backup"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-backup
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-backup"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-backup"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-backup",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-backup"}
        labels:
          alert_group: gjallarhorn-backup
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-backup
        record: gjallarhorn:alert:evaluated
      - alert: BackupOverdue
        annotations:
          action: '{{ $too_small := query (printf `backup_last_attempt_timestamp_seconds{instance=%q,target=%q,item=%q}
            > backup_last_success_timestamp_seconds and ignoring (result) backup_last_result{instance=%q,target=%q,item=%q,result=~"ok|warning"}
            == 1` $labels.instance $labels.target $labels.item $labels.instance $labels.target
            $labels.item) -}} See what is known: `gjallarhorn-exporter explain backup` on
            {{ stripPort $labels.instance }}. {{ if $too_small }}If the data was deleted
            on purpose, set `usual-since` of the target to that day. {{- else }}Then start
            the backup by hand and read its output.{{ end }} {{- if $labels.item }} If it
            has ended for good, add it to `retired` of the target.{{ end }}'
          description: '{{ $too_small := query (printf `backup_last_attempt_timestamp_seconds{instance=%q,target=%q,item=%q}
            > backup_last_success_timestamp_seconds and ignoring (result) backup_last_result{instance=%q,target=%q,item=%q,result=~"ok|warning"}
            == 1` $labels.instance $labels.target $labels.item $labels.instance $labels.target
            $labels.item) -}} {{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])`
            $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} If the
            data is lost now, everything since the last good backup is lost with it. {{-
            if $too_small }} Newer backups were made, but hold almost nothing and do not
            count. {{- else if and (eq $kind "restic") $labels.item }} If restic does run:
            a new host name in each run needs `group-by: paths`, and `--skip-if-unchanged`
            leaves no snapshot.{{ end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupOverdue",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupOverdue",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupOverdue/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}overdue backup alert cleared'
          runbook_url: /runbooks/BackupOverdue
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: no good backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}{{ end }} for {{ template "span" $value }} {{- range query (printf
            `last_over_time(backup_expected_interval_seconds{instance=%q,target=%q,item=%q}[1h])`
            $labels.instance $labels.target $labels.item) }}, due every {{ template "span"
            .Value }}{{ end }} {{- with query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])`
            $labels.instance $labels.target) }} ({{ (first .).Labels.kind }}){{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupOverdue",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="BackupOverdue",severity="critical"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: BackupNeverSucceeded
        annotations:
          action: '{{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])`
            $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} {{ if
            eq $kind "zfs" -}} Add the dataset to the job that makes or sends the snapshots.
            If it needs none: `zfs set gjallarhorn:backup=none DATASET`. {{- else -}} Start
            the backup by hand and read its output. Then compare the place it writes to
            with `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance
            }}.{{ end }}'
          description: This backup is in the exporter's configuration, and not one good
            copy of it was found.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupNeverSucceeded/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}missing backup alert cleared'
          runbook_url: /runbooks/BackupNeverSucceeded
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $kind :=
            "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])`
            $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} {{ $labels.target
            }}: {{ if eq $kind "zfs" -}} no snapshot{{ with $labels.item }} of {{ reReplaceAll
            "^(.{28}).{3,}$" "$1…" . }}{{ end }}, expected for {{ template "span" $value
            }}. Does the job include it? {{- else -}} {{ with $labels.item }}{{ reReplaceAll
            "^(.{28}).{3,}$" "$1…" . }} {{ end }}never succeeded since it was set up {{
            template "span" $value }} ago. Start it by hand{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupNeverSucceeded",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupNeverSucceeded",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupEmpty
        annotations:
          action: '{{ $files := query (printf `last_over_time(backup_last_files{instance=%q,target=%q,item=%q}[1h])
            > 0` $labels.instance $labels.target $labels.item) -}} {{ if $files }}Read the
            log of the job that writes the files, such as the dump of a database. {{- else
            }}Look whether the folder that is backed up is mounted and has files in it.{{
            end }} Then start the backup by hand. Do not delete older backups until then.'
          description: The backup tool reported success, but there is nothing to restore
            from the newest backup. Clean-up jobs may soon delete the last good one.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupEmpty",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupEmpty",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupEmpty/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}empty backup alert cleared'
          runbook_url: /runbooks/BackupEmpty
          summary: '{{ $files := query (printf `last_over_time(backup_last_files{instance=%q,target=%q,item=%q}[1h])
            > 0` $labels.instance $labels.target $labels.item) -}} {{ $usual := query (printf
            `last_over_time(backup_usual_files{instance=%q,target=%q,item=%q}[1h]) > 0`
            $labels.instance $labels.target $labels.item) -}} {{ $labels.target }}: last
            backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{
            end }} is EMPTY ( {{- if and $usual (not $files) -}} 0 files, usually {{ $usual
            | first | value | printf "%.0f" }} {{- else }}{{ with query (printf `last_over_time(backup_usual_size_bytes{instance=%q,target=%q,item=%q}[1h])
            > 0` $labels.instance $labels.target $labels.item) -}} 0 bytes, usually {{ .
            | first | value | humanize1024 }}B {{- else }}{{ if $files }}0 bytes{{ else
            }}nothing in it{{ end }}{{ end }}{{ end }}). {{ if $files }}Did a dump fail?{{
            else }}Is its folder mounted?{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupEmpty",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="BackupEmpty",severity="critical"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: BackupIncomplete
        annotations:
          action: Read the log of the backup job for the first error, and start it again.
          description: '{{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"}
            == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result
            }}{{ end -}} {{ if eq $result "failed" }}Nothing can be restored from the newest
            backup.{{ else }}Some files or volumes are missing in the newest backup.{{ end
            }} Older ones are not affected.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupIncomplete",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupIncomplete",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupIncomplete/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}incomplete backup alert cleared'
          runbook_url: /runbooks/BackupIncomplete
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $result
            := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"}
            == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result
            }}{{ end -}} {{ $labels.target }}: last backup{{ with $labels.item }} of {{
            reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} {{ if eq $result "failed"
            }}failed{{ else }}is incomplete{{ end }} {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h])
            > 0)` $labels.instance $labels.target $labels.item) -}} , the last good one
            is {{ template "span" (. | first | value) }} old {{- else }}. Read the log of
            its job{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupIncomplete",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupIncomplete",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupShrunk
        annotations:
          action: 'Compare sizes and files: `gjallarhorn-exporter explain backup` on {{
            stripPort $labels.instance }}. If you deleted data on purpose, {{ if lt $value
            1.0 }}set `usual-since` of the target to that day{{ else }}the alert ends after
            four more backups{{ end }}.'
          description: '{{ if lt $value 1.0 }}Almost everything is missing in the newest
            backup. It does not count as good, so the backup becomes overdue at its deadline.{{
            else }}Much of what was in the backups before is missing in the newest one.{{
            end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupShrunk",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupShrunk",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupShrunk/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}shrunken backup alert cleared'
          runbook_url: /runbooks/BackupShrunk
          summary: '{{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll
            "^(.{28}).{3,}$" "$1…" . }}{{ end }} has {{ if lt $value 1.0 }}under 1{{ else
            }}only {{ $value }}{{ end }} % of what is usual. Is something not mounted?'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupShrunk",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupShrunk",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupPartMissing
        annotations:
          action: '{{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])`
            $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} {{ if
            eq $kind "velero" }}See why it was skipped: `velero backup describe NAME --details`.
            {{- else }}Look whether it is mounted and the job still includes it.{{ end }}
            If it is gone on purpose, add it to `retired` of the target.'
          description: '{{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])`
            $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} The
            tool reported success, but this cannot be restored from the newest backup. Older
            backups have it until they expire. {{- if eq $kind "velero" }} Velero skips
            hostPath volumes, and the volumes of pods that do not run.{{ end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupPartMissing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupPartMissing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupPartMissing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupPartMissing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ reReplaceAll "^.{3,}(.{28})$" "…$1" $labels.part
            }}, missing part alert cleared'
          runbook_url: /runbooks/BackupPartMissing
          summary: '{{ $state := $labels.state }}{{ range query (printf `backup_part_state{instance=%q,target=%q,item=%q,part=%q,state!="present"}
            == 1` $labels.instance $labels.target $labels.item $labels.part) }}{{ $state
            = .Labels.state }}{{ end -}} {{ $labels.target }}: part {{ reReplaceAll "^(.{12}).{3,}(.{24})$"
            "$1…$2" $labels.part }} {{ $state }} in the last backup {{- with $labels.item
            }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }}, it had data before'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupPartMissing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupPartMissing",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupScheduleRemoved
        annotations:
          action: If it was a mistake, create it again under the same name. Otherwise the
            alert ends after 2 days, or when you add the name to `retired` of the target.
          description: Its backups are no longer expected, so nothing else tells you that
            they have stopped.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupScheduleRemoved",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupScheduleRemoved",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupScheduleRemoved",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupScheduleRemoved/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}removed schedule alert cleared'
          runbook_url: /runbooks/BackupScheduleRemoved
          summary: '{{ $labels.target }}: the schedule {{ with $labels.item }}{{ reReplaceAll
            "^(.{28}).{3,}$" "$1…" . }} {{ end }}was removed, it makes no more backups.
            Was that you?'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupScheduleRemoved",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupScheduleRemoved",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupPaused
        annotations:
          action: '{{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])`
            $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} Resume
            it{{ if eq $kind "velero" }}: `velero schedule unpause NAME` {{- else if eq
            $kind "cronjobs" }}: set `suspend: false` in the CronJob{{ end }}. If it is
            not needed any more, add it to `retired` of the target.'
          description: A paused schedule makes no backups and is never overdue, while its
            old backups may expire.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupPaused",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupPaused",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupPaused",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupPaused/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}paused backup alert cleared'
          runbook_url: /runbooks/BackupPaused
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end
            }}is still paused, a backup was due {{ template "span" $value }} ago. Resume
            it'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupPaused",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupPaused",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupForgotten
        annotations:
          action: If it is still needed, start it again. If not, add it to `retired` of
            the target.
          description: It has made no backup for longer than `forget-after`, and raises
            no more alerts until it makes one.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupForgotten",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupForgotten",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupForgotten",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupForgotten/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}forgotten backup alert cleared'
          runbook_url: /runbooks/BackupForgotten
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end
            }}is no longer watched, {{ if gt $value 0.0 }}its last backup is {{ template
            "span" (query (printf "vector(time() - %f)" $value) | first | value) }} old
            {{- else }}it never had a good backup{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupForgotten",severity="info"}
          and gjallarhorn:alert:lasted{alertname="BackupForgotten",severity="info"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: info
      - alert: BackupLost
        annotations:
          action: 'Stop clean-up jobs (`prune`, `forget`), then find out who deleted them.
            If you did it on purpose: start a new backup {{- if $labels.item }}, or add
            it to `retired` of the target{{ end }}.'
          description: Backups that were there are not there any more. Clean-up jobs keep
            the newest one, so this was a person, a mistake in a script, or somebody who
            should not have access.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupLost",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupLost",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupLost",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupLost/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}lost backup alert cleared'
          runbook_url: /runbooks/BackupLost
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h])
            > 0)` $labels.instance $labels.target $labels.item) -}} newest backup{{ with
            $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was
            deleted, the last good one is {{ template "span" (. | first | value) }} old
            {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupLost",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="BackupLost",severity="critical"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: BackupLost
        annotations:
          action: 'Stop clean-up jobs (`prune`, `forget`), then find out who deleted them.
            If you did it on purpose: start a new backup {{- if $labels.item }}, or add
            it to `retired` of the target{{ end }}.'
          description: Backups that were there are not there any more. Clean-up jobs keep
            the newest one, so this was a person, a mistake in a script, or somebody who
            should not have access.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupLost",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupLost",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupLost",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupLost/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}lost backup alert cleared'
          runbook_url: /runbooks/BackupLost
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h])
            > 0)` $labels.instance $labels.target $labels.item) -}} newest backup{{ with
            $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was
            deleted, the last good one is {{ template "span" (. | first | value) }} old
            {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupLost",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupLost",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupUnreadable
        annotations:
          action: 'See the reason and the command that helps: `gjallarhorn-exporter explain
            backup` on {{ stripPort $labels.instance }}.'
          description: The exporter cannot read where the backups of {{ $labels.target }}
            are. They may be fine. If this lasts until the next one is due, it counts as
            overdue.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupUnreadable",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupUnreadable",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupUnreadable",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupUnreadable/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: unreadable backups alert cleared'
          runbook_url: /runbooks/BackupUnreadable
          summary: '{{ $state := $labels.state }}{{ range query (printf `gjallarhorn_source_state{instance=%q,role="backup",item=%q,state!="ok"}
            == 1` $labels.instance $labels.item) }}{{ $state = .Labels.state }}{{ end -}}
            {{ $labels.target }}: cannot see its backups ({{ $state }}). Run gjallarhorn-exporter
            explain backup on {{ stripPort $labels.instance }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupUnreadable",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupUnreadable",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupsLeftOut
        annotations:
          action: Give the targets fewer items (`group-by`, `exclude`, `retired`), or move
            some targets to a second exporter.
          description: '{{ range query (printf `max(backup_left_out_targets{instance=%q})
            > 0` $labels.instance) }}Targets that are not read at all: {{ printf "%.0f"
            .Value }}. {{ end }} {{- range query (printf `sum(backup_left_out_items{instance=%q,what="deadlines"})`
            $labels.instance) }}Backups that cannot become overdue: {{ printf "%.0f" .Value
            }}. {{ end }} {{- range query (printf `topk(1, backup_left_out_items{instance=%q,what="alerts"})`
            $labels.instance) }}Most is left out of {{ .Labels.target }}. {{ end -}} What
            is left out raises no alert if it fails.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupsLeftOut",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupsLeftOut",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupsLeftOut",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupsLeftOut/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: too many backups alert cleared'
          runbook_url: /runbooks/BackupsLeftOut
          summary: '{{ stripPort $labels.instance }}: too many backups, {{ printf "%.0f"
            $value }} {{ if eq $value 1.0 }}is{{ else }}are{{ end }} not fully watched.
            Run gjallarhorn-exporter explain backup'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupsLeftOut",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupsLeftOut",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupStoreUnavailable
        annotations:
          action: 'Read the reason: `gjallarhorn-exporter explain backup` on {{ stripPort
            $labels.instance }}, or `velero backup-location get`.'
          description: Backups cannot be made or restored until the storage is available.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupStoreUnavailable/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: {{ $labels.store }}, unavailable storage alert cleared'
          runbook_url: /runbooks/BackupStoreUnavailable
          summary: '{{ $labels.target }}: Velero cannot use its storage {{ $labels.store
            }}, the next backup will fail. Is the server up?'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupStoreUnavailable",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupStoreUnavailable",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
    -
      name: gjallarhorn-backup-coverage
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-backup-coverage"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-backup-coverage
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            backup_data_state{state="dropped"} == 1
            unless on (job, instance, target) time() - backup_removed_timestamp_seconds < 3600
            # Once the alert fires, this keeps it firing.
            or on (job, instance, type, data) (
              backup_data_state{state=~"none|dropped|late"} == 1
            )
            and on (job, instance, type, data) (
              gjallarhorn:alert:open{alertname="BackupDataDropped",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="BackupDataDropped",severity="warning"}[1d]) >= 900
            ),
            "alert_id", "/", "job", "instance", "type", "data"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupDataDropped",severity="warning"}
            and on (job, instance, type, data) (
              backup_data_state{state="covered"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupDataDropped",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, type) label_replace(gjallarhorn_source_blocked_seconds{role="backup",source=~"claims|datasets"}, "type", "$1", "source", "(.*)s")
            or gjallarhorn:alert:open{alertname="BackupDataDropped",severity="warning"} and on (job, instance, type, data) (
              backup_data_state{state=~"scratch|copy"} == 1
              or backup_data_state{state="unknown",reason=~"elsewhere|holds-backups"} == 1
            )
            or gjallarhorn:alert:open{alertname="BackupDataDropped",severity="warning"} and on (job, instance, type) label_replace(gjallarhorn_source_up{role="backup",source=~"claims|datasets"} == 1, "type", "$1", "source", "(.*)s")
            unless on (job, instance, type, data) backup_data_state
            unless on (job, instance) gjallarhorn_series_dropped{role="backup"} > 0,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup-coverage
          alertname: BackupDataDropped
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            backup_data_state{state="none"} == 1
            # Once the alert fires, this keeps it firing.
            or on (job, instance, type, data) (
              backup_data_state{state=~"none|dropped|late"} == 1
            )
            and on (job, instance, type, data) (
              gjallarhorn:alert:open{alertname="BackupMissing",severity="info"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="BackupMissing",severity="info"}[1d]) >= 900
            ),
            "alert_id", "/", "job", "instance", "type", "data"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupMissing",severity="info"}
            and on (job, instance, type, data) (
              backup_data_state{state="covered"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupMissing",severity="info"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, type) label_replace(gjallarhorn_source_blocked_seconds{role="backup",source=~"claims|datasets"}, "type", "$1", "source", "(.*)s")
            or gjallarhorn:alert:open{alertname="BackupMissing",severity="info"} and on (job, instance, type, data) (
              backup_data_state{state=~"scratch|copy"} == 1
              or backup_data_state{state="unknown",reason=~"elsewhere|holds-backups"} == 1
            )
            or gjallarhorn:alert:open{alertname="BackupMissing",severity="info"} and on (job, instance, type) label_replace(gjallarhorn_source_up{role="backup",source=~"claims|datasets"} == 1, "type", "$1", "source", "(.*)s")
            unless on (job, instance, type, data) backup_data_state
            unless on (job, instance) gjallarhorn_series_dropped{role="backup"} > 0,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup-coverage
          alertname: BackupMissing
          severity: info
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            label_replace(
              max by (job, instance, source, state) (gjallarhorn_source_state{role="backup",source=~"claims|datasets",state!~"ok|absent"} == 1),
              "type", "$1", "source", "(.*)s"
            ),
            "alert_id", "/", "job", "instance", "source"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupCoverageUnknown",severity="warning"}
            and on (job, instance, source) (
              gjallarhorn_source_state{role="backup",source=~"claims|datasets",state="ok"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="BackupCoverageUnknown",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, type) label_replace(gjallarhorn_source_blocked_seconds{role="backup",source=~"claims|datasets"}, "type", "$1", "source", "(.*)s")
            or gjallarhorn:alert:open{alertname="BackupCoverageUnknown",severity="warning"} and on (job, instance, source) gjallarhorn_source_state{role="backup",source=~"claims|datasets",state="absent"} == 1,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup-coverage
          alertname: BackupCoverageUnknown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-coverage"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-coverage"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-backup-coverage
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-coverage"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-backup-coverage"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-coverage"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-backup-coverage
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-backup-coverage"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-backup-coverage"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-backup-coverage
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-coverage"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-backup-coverage",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"}
        labels:
          alert_group: gjallarhorn-backup-coverage
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-backup-coverage
        record: gjallarhorn:alert:evaluated
      - alert: BackupDataDropped
        annotations:
          action: 'Include it again in its backup{{ with $labels.target }} (target {{ .
            }}){{ end }}. If it needs none: `kubectl -n NAMESPACE annotate pvc NAME gjallarhorn/backup=none`,
            or `zfs set gjallarhorn:backup=none DATASET`.'
          description: It had a copy, and the newest backups lack it. Its last copy is lost
            when the older backups expire.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupDataDropped",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupDataDropped",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupDataDropped",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupDataDropped/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-coverage"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "^(.{12}).{3,}(.{24})$"
            "$1…$2" $labels.data }}, backup alert cleared'
          runbook_url: /runbooks/BackupDataDropped
          summary: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll
            "^(.{12}).{3,}(.{24})$" "$1…$2" $labels.data }} is no longer backed up, {{ if
            eq $labels.reason "host-path" }}Velero skips hostPath volumes {{- else if eq
            $labels.reason "same-pool" }}its copies are on the same pool {{- else if eq
            $labels.reason "excluded" }}{{ or $labels.target "the backup" }} excludes it
            {{- else if eq $labels.reason "not-replicated" }}it is not replicated with its
            parent {{- else }}no watched backup includes it{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupDataDropped",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupDataDropped",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: BackupMissing
        annotations:
          action: 'Add it to a backup. If it needs none: `kubectl -n NAMESPACE annotate
            pvc NAME gjallarhorn/backup=none`, or `zfs set gjallarhorn:backup=none DATASET`.'
          description: This data is lost if its disk or pool fails. Snapshots on the same
            pool are no backup, and Velero skips hostPath volumes, the default storage of
            MicroK8s. You are told only once.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupMissing",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupMissing",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupMissing",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupMissing/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-coverage"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "^(.{12}).{3,}(.{24})$"
            "$1…$2" $labels.data }}, backup alert cleared'
          runbook_url: /runbooks/BackupMissing
          summary: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll
            "^(.{12}).{3,}(.{24})$" "$1…$2" $labels.data }} has no backup, {{ if eq $labels.reason
            "host-path" }}Velero skips hostPath volumes {{- else if eq $labels.reason "same-pool"
            }}its copies are on the same pool {{- else if eq $labels.reason "excluded" }}{{
            or $labels.target "the backup" }} excludes it {{- else if eq $labels.reason
            "not-replicated" }}it is not replicated with its parent {{- else }}no watched
            backup includes it{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupMissing",severity="info"}
          and gjallarhorn:alert:lasted{alertname="BackupMissing",severity="info"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: info
      - alert: BackupCoverageUnknown
        annotations:
          action: '{{ if and (eq $labels.source "claims") (eq $labels.state "denied") -}}
            Since an upgrade the exporter needs the right to list claims and volumes: apply
            the new `backup-rbac.yaml`, or upgrade the chart. {{- else }}See the reason:
            `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.{{
            end }} To do without: `coverage: { {{- $labels.source }}: false}` below `backup`.'
          description: The backups are still watched, but nobody notices {{ $labels.source
            }} that are in none of them.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupCoverageUnknown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupCoverageUnknown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupCoverageUnknown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupCoverageUnknown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-coverage"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.source }}, unreadable list
            alert cleared'
          runbook_url: /runbooks/BackupCoverageUnknown
          summary: '{{ stripPort $labels.instance }}: cannot list {{ $labels.source }} ({{
            $labels.state }}), so missing backups go unnoticed {{- if and (eq $labels.source
            "claims") (eq $labels.state "denied") }}. Update its RBAC{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="BackupCoverageUnknown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="BackupCoverageUnknown",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-datasets
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-datasets
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-datasets"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-datasets
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            (floor(100 * max by (job, instance, pool, dataset) (
              zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
            )) >= 90)
            * on (job, instance, pool, dataset) group_left (namespace, persistentvolumeclaim) topk by (job, instance, pool, dataset) (1,
              label_replace(
                label_replace(zfs_dataset_claim_info{claim!=""}, "namespace", "$1", "claim_namespace", "(.*)"),
                "persistentvolumeclaim", "$1", "claim", "(.*)"
              )
              or
              zfs_dataset_claim_info{claim=""}
              * on (volume) group_left (namespace, persistentvolumeclaim)
              topk by (volume) (1, label_replace(kube_persistentvolumeclaim_info{volumename!=""}, "volume", "$1", "volumename", "(.*)"))
            )
            or on (job, instance, pool, dataset)
            floor(100 * max by (job, instance, pool, dataset) (
              zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
            )) >= 90
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool, dataset) (
              floor(100 * max by (job, instance, pool, dataset) (
                zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
              )) >= 85
            )
            and on (job, instance, pool, dataset) (
              gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsQuotaNearlyFull",severity="warning"}[1d]) >= 900
            ),
            "alert_id", "/", "job", "instance", "pool", "dataset"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning"}
            and on (job, instance, pool, dataset) (
              floor(100 * max by (job, instance, pool, dataset) (
                zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
              ))
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds
            or gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning"} and on (job, instance, pool) zfs_pool_datasets
            unless on (job, instance, pool, dataset) zfs_dataset_quota_used_ratio,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-datasets
          alertname: ZfsQuotaNearlyFull
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="locked"}) > 0
            and on (job, instance, pool) zfs_pool_expected,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDatasetLocked",severity="warning"}
            and on (job, instance, pool) (
              zfs_pool_unusable_datasets{reason="locked"} == 0
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDatasetLocked",severity="warning"}
            and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) zfs_pool_expected,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-datasets
          alertname: ZfsDatasetLocked
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="unmounted"}) > 0
            and on (job, instance, pool) zfs_pool_expected,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDatasetUnmounted",severity="warning"}
            and on (job, instance, pool) (
              zfs_pool_unusable_datasets{reason="unmounted"} == 0
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDatasetUnmounted",severity="warning"}
            and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) zfs_pool_expected,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-datasets
          alertname: ZfsDatasetUnmounted
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            zfs_pool_readonly == 1
            and on (job, instance, pool) zfs_pool_expected,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolReadOnly",severity="warning"}
            and on (job, instance, pool) (
              zfs_pool_readonly == 0
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolReadOnly",severity="warning"}
            and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) zfs_pool_expected,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-datasets
          alertname: ZfsPoolReadOnly
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            ceil(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])) / (quantile by (job, instance, pool) (1 / 3, label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])), "day", "0", "", "")
            or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)), "day", "1", "", "")
            or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)), "day", "2", "", "")
            or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)), "day", "3", "", "")) > 0)) <= 14
            and count by (job, instance, pool) (
              (label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])), "day", "0", "", "")
              or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)), "day", "1", "", "")
              or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)), "day", "2", "", "")
              or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)), "day", "3", "", "")) * 30 > on (job, instance, pool) group_left () min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d]))
            ) == 4
            and on (job, instance, pool) zfs_pool_available_bytes
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool) (
              ceil(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])) / ((min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d]))) / 4 > 0)) <= 30
              and on (job, instance, pool) zfs_pool_available_bytes
            )
            and on (job, instance, pool) (
              gjallarhorn:alert:open{alertname="ZfsPoolFillingUp",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsPoolFillingUp",severity="warning"}[1d]) >= 3600
            ),
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolFillingUp",severity="warning"}
            and on (job, instance, pool) (
              zfs_pool_available_bytes and on (job, instance, pool) min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d))
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolFillingUp",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-datasets
          alertname: ZfsPoolFillingUp
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-datasets"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-datasets
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-datasets"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-datasets"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-datasets"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-datasets
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-datasets"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-datasets"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-datasets
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-datasets"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-datasets",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"}
        labels:
          alert_group: gjallarhorn-datasets
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-datasets
        record: gjallarhorn:alert:evaluated
      - alert: ZfsQuotaNearlyFull
        annotations:
          action: 'See what takes up the space: `zfs list -o space,quota,refquota -r {{
            reReplaceAll "^(.* .*)$" "''$1''" $labels.dataset }}`. {{ if $labels.persistentvolumeclaim
            -}} Make the volume larger: `kubectl -n {{ $labels.namespace }} edit pvc {{
            $labels.persistentvolumeclaim }}`, `spec.resources.requests.storage`. {{- else
            -}} Delete something, or raise the limit: `zfs set {{ range query (printf `topk(1,
            zfs_dataset_quota_used_ratio{instance=%q,dataset=%q})` $labels.instance $labels.dataset)
            }}{{ .Labels.kind }}{{ else }}quota{{ end -}} =SIZE {{ reReplaceAll "^(.* .*)$"
            "''$1''" $labels.dataset }}`.{{ end }}'
          description: When {{ $labels.dataset }} reaches its quota, writes to it fail,
            however much space the pool has. {{- range query (printf `topk(1, zfs_dataset_used_by_snapshots_bytes{instance=%q,dataset=%q}
            > 0 and on (instance, dataset) zfs_dataset_quota_used_ratio{kind="quota"} >=
            85 / 100)` $labels.instance $labels.dataset) }} Its snapshots hold {{ humanize1024
            .Value }}B.{{ end }}
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsQuotaNearlyFull",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsQuotaNearlyFull",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsQuotaNearlyFull/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ if $labels.persistentvolumeclaim }}volume
            {{ printf "%s/%s" $labels.namespace $labels.persistentvolumeclaim | reReplaceAll
            "^.{2,}(.{27})$" "…$1" }} {{- else }}{{ $labels.dataset | reReplaceAll "^.{2,}(.{27})$"
            "…$1" }}{{ end }}, quota alert cleared'
          runbook_url: /runbooks/ZfsQuotaNearlyFull
          summary: '{{ stripPort $labels.instance }}: {{ if $labels.persistentvolumeclaim
            }}volume {{ printf "%s/%s" $labels.namespace $labels.persistentvolumeclaim |
            reReplaceAll "^.{2,}(.{27})$" "…$1" }} {{- else }}{{ $labels.dataset | reReplaceAll
            "^.{2,}(.{27})$" "…$1" }}{{ end }} {{ if ge $value 100.0 }}has used up its quota,
            writes fail{{ else }}is at {{ $value }} % of its quota{{ end }}. {{ if $labels.persistentvolumeclaim
            }}Make it larger{{ else }}Free space or raise it{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsQuotaNearlyFull",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsQuotaNearlyFull",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsDatasetLocked
        annotations:
          action: 'Load the key: `zfs load-key {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}`
            $labels.instance $labels.pool) -}} {{ reReplaceAll "^(.* .*)$" "''$1''" (. |
            sortByLabel "dataset" | first).Labels.encryption_root }}{{ else }}DATASET{{
            end }}`. Then mount the datasets with `zfs mount -a`, and restart what uses
            them.'
          description: Encrypted data on {{ $labels.pool }} could be used before the last
            boot, and its key is not loaded now. Programs may start with empty folders,
            and backups of them copy nothing.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDatasetLocked",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDatasetLocked",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDatasetLocked",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDatasetLocked/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, locked dataset
            alert cleared'
          runbook_url: /runbooks/ZfsDatasetLocked
          summary: '{{ stripPort $labels.instance }}: {{ $first := printf "a dataset of
            %s" $labels.pool -}} {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}`
            $labels.instance $labels.pool) -}} {{ $first = (. | sortByLabel "dataset" |
            first).Labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end -}} {{
            if gt $value 1.0 }}{{ $value }} datasets locked since the boot, such as {{ $first
            }} {{- else }}{{ $first }} is locked since the boot{{ end }}. Load the key'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsDatasetLocked",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsDatasetLocked",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsDatasetUnmounted
        annotations:
          action: See whether programs have written into the empty folder. Then run `zfs
            mount -a`, or `mount -a` for datasets in /etc/fstab, and restart them.
          description: Data on {{ $labels.pool }} was mounted before the last boot and is
            not now. Programs may start with empty folders, and backups of them copy nothing.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDatasetUnmounted",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDatasetUnmounted",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDatasetUnmounted",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDatasetUnmounted/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, unmounted dataset
            alert cleared'
          runbook_url: /runbooks/ZfsDatasetUnmounted
          summary: '{{ stripPort $labels.instance }}: {{ $first := printf "a dataset of
            %s" $labels.pool -}} {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="unmounted"}`
            $labels.instance $labels.pool) -}} {{ $first = (. | sortByLabel "dataset" |
            first).Labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end -}} {{
            if gt $value 1.0 }}{{ $value }} datasets not mounted since the boot, such as
            {{ $first }} {{- else }}{{ $first }} is not mounted since the boot{{ end }}.
            Mount {{ if gt $value 1.0 }}them{{ else }}it{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsDatasetUnmounted",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsDatasetUnmounted",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsPoolReadOnly
        annotations:
          action: If it was imported so to rescue data, copy the data first. Otherwise stop
            what uses it and run `zpool export {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool
            }} && zpool import {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`.
          description: '{{ $labels.pool }} can be read. Nothing can be written to it, and
            it is neither scrubbed nor resilvered.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolReadOnly",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolReadOnly",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolReadOnly",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolReadOnly/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, read-only alert
            cleared'
          runbook_url: /runbooks/ZfsPoolReadOnly
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is imported
            read-only, all writes and snapshots fail'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolReadOnly",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolReadOnly",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsPoolFillingUp
        annotations:
          action: 'See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.*
            .*)$" "''$1''" $labels.pool }}`. Stop what writes too much, delete old snapshots,
            or order disks.'
          description: '{{ $labels.pool }} has been growing for days, and every write fails
            when it is full. {{- range query (printf `topk(1, sum by (dataset) (delta(zfs_dataset_own_bytes{instance=%q,pool=%q}[4d]))
            > 0)` $labels.instance $labels.pool) }} {{ .Labels.dataset }} grew by {{ humanize1024
            .Value }}B in four days {{- range query (printf `sum(delta(zfs_dataset_used_by_snapshots_bytes{instance=%q,dataset=%q}[4d]))
            > 0` $labels.instance .Labels.dataset) }}, its snapshots by {{ humanize1024
            .Value }}B{{ end }}.{{ end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolFillingUp",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolFillingUp",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolFillingUp",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolFillingUp/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, filling up alert
            cleared'
          runbook_url: /runbooks/ZfsPoolFillingUp
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is full in
            {{ if le $value 1.0 }}a day{{ else }}{{ $value }} days{{ end }}. {{ range query
            (printf `topk(1, sum by (dataset) (delta(zfs_dataset_own_bytes{instance=%q,pool=%q}[4d]))
            > 0)` $labels.instance $labels.pool) -}} {{ .Labels.dataset | reReplaceAll "^.{2,}(.{27})$"
            "…$1" }} grows most{{ else }}Free space or add disks{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolFillingUp",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolFillingUp",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-hosts
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-hosts
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-hosts"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-hosts
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            min by (job, instance, device) (
              node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint=~"/|/var(/.*)?",mountpoint!~".*/kubelet/.*"} / 2^30
              and node_filesystem_avail_bytes / node_filesystem_size_bytes < 10 / 100
            ) < 2
            # Once the alert fires, this keeps it firing.
            or on (job, instance, device) (
              min by (job, instance, device) (
                node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint=~"/|/var(/.*)?",mountpoint!~".*/kubelet/.*"} / 2^30
                and node_filesystem_avail_bytes / node_filesystem_size_bytes < 1.1 * 10 / 100
              ) < 1.1 * 2
            )
            and on (job, instance, device) (
              gjallarhorn:alert:open{alertname="HostDiskFull",severity="critical"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="HostDiskFull",severity="critical"}[1d]) >= 300
            ),
            "alert_id", "/", "job", "instance", "device"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="HostDiskFull",severity="critical"}
            and on (job, instance, device) (
              node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs"} and node_filesystem_size_bytes
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-hosts
          alertname: HostDiskFull
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            group by (job, instance, device) (
              smartctl_device_smart_status == 0
              or floor(smartctl_device_critical_warning / 4) % 4 > 0
              or smartctl_device_available_spare < smartctl_device_available_spare_threshold
            )
            # With the serial number, the alerts of the smart role can tell that this is the same disk.
            * on (job, instance, device) group_left (serial) (
              topk by (job, instance, device) (1, group by (job, instance, device, serial) (
                label_replace(smartctl_device, "serial", "$1", "serial_number", "(.*)") and on (serial) smart_disk_info
              ))
              or on (job, instance, device) group by (job, instance, device) (smartctl_device_smart_status or smartctl_device_critical_warning or smartctl_device_available_spare)
            ),
            "alert_id", "/", "job", "instance", "device"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="DiskFailing",severity="warning"}
            and on (job, instance, device) (
              smartctl_device_smart_status or smartctl_device_critical_warning or smartctl_device_available_spare
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-hosts
          alertname: DiskFailing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-hosts"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-hosts"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-hosts
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-hosts"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-hosts"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-hosts"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-hosts
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-hosts"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-hosts"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-hosts
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-hosts"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-hosts",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-hosts",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-hosts"}
        labels:
          alert_group: gjallarhorn-hosts
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-hosts
        record: gjallarhorn:alert:evaluated
      - alert: HostDiskFull
        annotations:
          action: 'Find what is large: `sudo du -xh / | sort -h | tail -20`. Logs are safe
            to shorten: `sudo journalctl --vacuum-size=200M`.'
          description: Databases and logs cannot write to a full disk ({{ $labels.device
            }}). MicroK8s stops pods when less than 1 GiB is free.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HostDiskFull",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HostDiskFull",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HostDiskFull",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HostDiskFull/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: full disk alert cleared'
          runbook_url: /runbooks/HostDiskFull
          summary: '{{ stripPort $labels.instance }}: only {{ printf "%.1f" $value }} GiB
            left on the system disk, programs fail when it is full. Delete files'
        expr: |-
          gjallarhorn:alert:value{alertname="HostDiskFull",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="HostDiskFull",severity="critical"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: DiskFailing
        annotations:
          action: Make sure that there is a good backup of what is on it, then replace it.
            {{- with query (printf `smartctl_device{instance=%q,device=%q}` $labels.instance
            $labels.device) }} {{- with (first .).Labels }} It is a {{ .model_name }} with
            the serial number {{ .serial_number }}.{{ end }}{{ end }}
          description: Disks that report this often stop within days or weeks. In a ZFS
            pool, the other disks still have the data.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DiskFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DiskFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DiskFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DiskFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-hosts"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, failing disk
            alert cleared'
          runbook_url: /runbooks/DiskFailing
          summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} reports
            that it is failing. Check its backup, then replace it'
        expr: |-
          gjallarhorn:alert:value{alertname="DiskFailing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="DiskFailing",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-house
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            time() - house_filesystem_last_error_timestamp_seconds < 86400,
            "alert_id", "/", "job", "instance", "device"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="DiskErrors",severity="warning"}
            and on (job, instance, device) (
              house_filesystem_last_error_timestamp_seconds or house_filesystem_errors
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: DiskErrors
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            house_ecc_reported == 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="EccNotReported",severity="warning"}
            and on (job, instance) (
              house_ecc_reported
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: EccNotReported
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (ups) (
              house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
            ) == 1
            unless on (ups) house_ups_status{status="CAL"} == 1,
            "alert_id", "/", "ups"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="MainsLost",severity="critical"}
            and on (ups) (
              house_ups_status or network_ups_tools_ups_status or nut_ups_status
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: MainsLost
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (ups) (
              house_ups_status{status="LB"} or network_ups_tools_ups_status{flag="LB"} or nut_ups_status{status="LB"}
            ) == 1
            and
            max by (ups) (
              house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
            ) == 1,
            "alert_id", "/", "ups"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="UpsBatteryLow",severity="critical"}
            and on (ups) (
              house_ups_status or network_ups_tools_ups_status or nut_ups_status
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: UpsBatteryLow
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (ups) (
              house_ups_status{status="RB"} or network_ups_tools_ups_status{flag="RB"} or nut_ups_status{status="RB"}
            ) == 1,
            "alert_id", "/", "ups"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="UpsBatteryOld",severity="warning"}
            and on (ups) (
              house_ups_status or network_ups_tools_ups_status or nut_ups_status
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: UpsBatteryOld
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            house_ups_up == 0,
            "alert_id", "/", "job", "instance", "ups"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="UpsSilent",severity="warning"}
            and on (job, instance, ups) (
              house_ups_up
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="UpsSilent",severity="warning"}
            and on (job, instance) gjallarhorn_build_info,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: UpsSilent
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"}) == 0
            unless
            max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 1,
            "alert_id", "/"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="GatewayDown",severity="warning"}
            and on () (
              max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"}) or max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 1
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: GatewayDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 0
            unless
            max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"}) == 0
            # Once the alert fires, this keeps it firing.
            or on () (
              max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 0
            )
            and on () (
              gjallarhorn:alert:open{alertname="InternetDown",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="InternetDown",severity="warning"}[1d]) >= 300
            ),
            "alert_id", "/"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="InternetDown",severity="warning"}
            and on () (
              max(house_probe_success{layer="internet"} or probe_success{layer="internet"})
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: InternetDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max(house_probe_success{layer="dns"} or probe_success{layer="dns"}) == 0
            and
            max(house_probe_success{layer="internet"} or probe_success{layer="internet"}) == 1
            # Once the alert fires, this keeps it firing.
            or on () (
              max(house_probe_success{layer="dns"} or probe_success{layer="dns"}) == 0
            )
            and on () (
              gjallarhorn:alert:open{alertname="DnsDown",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="DnsDown",severity="warning"}[1d]) >= 180
            ),
            "alert_id", "/"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="DnsDown",severity="warning"}
            and on () (
              max(house_probe_success{layer="dns"} or probe_success{layer="dns"})
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: DnsDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (target) (
              house_probe_success{layer="web"}
              or
              label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
            ) == 0
            unless on ()
            min(max by (layer) (house_probe_success{layer=~"internet|dns"} or probe_success{layer=~"internet|dns"})) == 0
            # Once the alert fires, this keeps it firing.
            or on (target) (
              max by (target) (
                house_probe_success{layer="web"}
                or
                label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
              ) == 0
            )
            and on (target) (
              gjallarhorn:alert:open{alertname="WebsiteDown",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="WebsiteDown",severity="warning"}[1d]) >= 600
            ),
            "alert_id", "/", "target"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="WebsiteDown",severity="warning"}
            and on (target) (
              max by (target) (
                house_probe_success{layer="web"}
                or
                label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
              )
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="WebsiteDown",severity="warning"}
            and on () (house_probe_success or probe_success)
            unless on () (up{job=~".*gjallarhorn-exporter.*"} == 0 or up{layer="web"} == 0)
            unless on (target) max by (target) (
              house_probe_success{layer="web"}
              or
              label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: WebsiteDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (target) (
              house_certificate_expiry_timestamp_seconds
              or
              label_replace(probe_ssl_earliest_cert_expiry, "target", "$1", "instance", "(?:https?://)?(.+)")
            ) / 86400 - time() / 86400 < 7
            unless on (target) (
              changes(house_certificate_expiry_timestamp_seconds[4d]) > 0
              and house_certificate_expiry_timestamp_seconds > time()
            ),
            "alert_id", "/", "target"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="WebsiteCertExpiring",severity="warning"}
            and on (target) (
              max by (target) (
                house_certificate_expiry_timestamp_seconds
                or
                label_replace(probe_ssl_earliest_cert_expiry, "target", "$1", "instance", "(?:https?://)?(.+)")
              ) / 86400 - time() / 86400
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="WebsiteCertExpiring",severity="warning"}
            and on () (house_probe_success or probe_success)
            unless on () (up{job=~".*gjallarhorn-exporter.*"} == 0 or up{layer="web"} == 0)
            unless on (target) max by (target) (
              house_probe_success{layer="web"}
              or
              label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
          alertname: WebsiteCertExpiring
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-house
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-house
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-house"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-house
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house"}
        labels:
          alert_group: gjallarhorn-house
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-house
        record: gjallarhorn:alert:evaluated
      - alert: DiskErrors
        annotations:
          action: 'Copy what you need from it first: `lsblk /dev/{{ $labels.device }}` shows
            its folder. Then look at `dmesg | grep -i -e ext4 -e ''I/O error''`, and replace
            the disk or SD card.'
          description: The file system found damaged data within the last day. Many systems
            then stop all writing, although the disk still looks writable.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DiskErrors",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DiskErrors",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DiskErrors",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DiskErrors/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, errors alert
            cleared'
          runbook_url: /runbooks/DiskErrors
          summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} has errors,
            it may be read-only now. Save its data and replace it'
        expr: |-
          gjallarhorn:alert:value{alertname="DiskErrors",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="DiskErrors",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: EccNotReported
        annotations:
          action: 'Load the driver for the memory controller: `modprobe amd64_edac` on AMD;
            the runbook has those for Intel. A board may have to show it first, in its firmware
            settings.'
          description: The memory has ECC, which corrects errors. Without the driver the
            kernel reports none of them, neither those that were corrected nor those that
            were not.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="EccNotReported",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="EccNotReported",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="EccNotReported",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} EccNotReported/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: memory driver alert cleared'
          runbook_url: /runbooks/EccNotReported
          summary: '{{ stripPort $labels.instance }}: nobody would notice a failing memory
            module, its driver is missing. Load the EDAC driver'
        expr: |-
          gjallarhorn:alert:value{alertname="EccNotReported",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="EccNotReported",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: MainsLost
        annotations:
          action: 'Look whether the whole house is without power or only a fuse is out.
            If it lasts, shut down servers with disks before the battery is empty: `systemctl
            poweroff`.'
          description: The UPS supplies its devices from the battery. When that is empty,
            they stop without a warning.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="MainsLost",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="MainsLost",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="MainsLost",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} MainsLost/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ or $labels.ups "UPS" }}: power cut alert cleared'
          runbook_url: /runbooks/MainsLost
          summary: '{{ or $labels.ups "UPS" }}: power cut {{- with query (printf `min(house_ups_battery_runtime_seconds{ups=%q})
            / 60` $labels.ups) }}, the battery lasts {{ printf "%.0f" (first .).Value }}
            min {{- else }}, running on battery{{ end }}. Shut down what can wait'
        expr: |-
          gjallarhorn:alert:value{alertname="MainsLost",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="MainsLost",severity="critical"} >= 30
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: UpsBatteryLow
        annotations:
          action: 'Shut down every server that the UPS supplies, those with disks first:
            `systemctl poweroff`.'
          description: There is no mains power, and the battery lasts only for a few minutes.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="UpsBatteryLow",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="UpsBatteryLow",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="UpsBatteryLow",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} UpsBatteryLow/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ or $labels.ups "UPS" }}: low battery alert cleared'
          runbook_url: /runbooks/UpsBatteryLow
          summary: '{{ or $labels.ups "UPS" }}: battery nearly empty, everything on it stops
            within minutes. Shut down now'
        expr: |-
          gjallarhorn:alert:value{alertname="UpsBatteryLow",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="UpsBatteryLow",severity="critical"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: UpsBatteryOld
        annotations:
          action: 'Order the battery for this model; most can be replaced while the UPS
            runs. Then start a test: `upscmd {{ or $labels.ups "UPS" }} test.battery.start`.'
          description: The UPS has tested its battery and asks for a new one.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="UpsBatteryOld",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="UpsBatteryOld",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="UpsBatteryOld",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} UpsBatteryOld/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ or $labels.ups "UPS" }}: worn battery alert cleared'
          runbook_url: /runbooks/UpsBatteryOld
          summary: '{{ or $labels.ups "UPS" }}: battery is worn out, the next power cut
            stops everything. Order a new one'
        expr: |-
          gjallarhorn:alert:value{alertname="UpsBatteryOld",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="UpsBatteryOld",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: UpsSilent
        annotations:
          action: 'See the reason: `gjallarhorn-exporter explain house` on {{ stripPort
            $labels.instance }}. Most often unplugging the USB cable and plugging it in
            again helps.'
          description: Its server (NUT) does not answer or has no current data. It is unknown
            whether there is mains power.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="UpsSilent",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="UpsSilent",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="UpsSilent",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} UpsSilent/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.ups }}: silent UPS alert cleared'
          runbook_url: /runbooks/UpsSilent
          summary: '{{ $labels.ups }}: UPS cannot be read, a power cut would go unnoticed.
            Check its USB cable'
        expr: |-
          gjallarhorn:alert:value{alertname="UpsSilent",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="UpsSilent",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: GatewayDown
        annotations:
          action: Look at the router's lights, then unplug it for ten seconds. If it runs,
            check the cable between it and the switch.
          description: Neither the router nor anything outside of the house answers.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="GatewayDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="GatewayDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="GatewayDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} GatewayDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: 'home: router alert cleared'
          runbook_url: /runbooks/GatewayDown
          summary: 'home: the router does not answer, nothing gets in or out. Restart it'
        expr: |-
          gjallarhorn:alert:value{alertname="GatewayDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="GatewayDown",severity="warning"} >= 180
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: InternetDown
        annotations:
          action: Look at the lights of the modem and restart it. If that does not help,
            ask the provider about an outage.
          description: Backups to other places, certificates and updates have to wait, and
            so do these messages.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="InternetDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="InternetDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="InternetDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} InternetDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: 'home: internet alert cleared'
          runbook_url: /runbooks/InternetDown
          summary: 'home: no internet, nothing outside of the house answers. Check the modem,
            then call the provider'
        expr: |-
          gjallarhorn:alert:value{alertname="InternetDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="InternetDown",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: DnsDown
        annotations:
          action: 'Restart the DNS server of the house. Until it works, a device can use
            another one: 9.9.9.9.'
          description: 'For most programs this is the same as no internet: websites do not
            open, and images are not pulled.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="DnsDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="DnsDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="DnsDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} DnsDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: 'home: DNS alert cleared'
          runbook_url: /runbooks/DnsDown
          summary: 'home: names are not resolved, the internet itself works. Restart the
            DNS server (router, Pi-hole)'
        expr: |-
          gjallarhorn:alert:value{alertname="DnsDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="DnsDown",severity="warning"} >= 180
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: WebsiteDown
        annotations:
          action: 'See how it fails: `curl -vk https://{{ $labels.target }}`. An error 502
            or 503 comes from the ingress: its pod does not run.'
          description: It does not answer, or answers with an error.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="WebsiteDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="WebsiteDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="WebsiteDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} WebsiteDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: website alert cleared'
          runbook_url: /runbooks/WebsiteDown
          summary: '{{ $labels.target }}: website does not work, internet and DNS do. Check
            its pod and the ingress'
        expr: |-
          gjallarhorn:alert:value{alertname="WebsiteDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="WebsiteDown",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: WebsiteCertExpiring
        annotations:
          action: 'See why it was not renewed: `kubectl describe certificate -A` with cert-manager,
            `certbot renew` without.'
          description: Certificates are renewed weeks before their end. This one was not.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="WebsiteCertExpiring",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="WebsiteCertExpiring",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="WebsiteCertExpiring",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} WebsiteCertExpiring/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.target }}: certificate alert cleared'
          runbook_url: /runbooks/WebsiteCertExpiring
          summary: '{{ $labels.target }}: certificate {{- if le $value 0.0 }} has expired,
            browsers refuse the website {{- else if lt $value 2.0 }} ends in less than 2
            days, then browsers refuse it {{- else }} ends in {{ printf "%.0f" $value }}
            days, then browsers refuse it{{ end }}. Renew it'
        expr: |-
          gjallarhorn:alert:value{alertname="WebsiteCertExpiring",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="WebsiteCertExpiring",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-microk8s
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-microk8s
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-microk8s"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-microk8s
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            max by (cluster) (quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
            unless on (cluster) max by (cluster) (quorum_margin unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) < 0
            unless on (cluster) max by (cluster) (quorum_leader_confirmed unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
            # Once the alert fires, this keeps it firing.
            or on (cluster) (
              max by (cluster) (quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
            )
            and on (cluster) (
              gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="KubernetesDown",severity="critical"}[1d]) >= 300
            ),
            "alert_id", "/", "cluster"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            time() - gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical"} < 30
            and (
              gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="KubernetesDown",severity="critical"}[1d]) >= 300
            )
            and on (cluster) (
              quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            ),
            "alert_state", "clearing", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical"}
            and on (cluster) (
              quorum_api_server_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-microk8s
          alertname: KubernetesDown
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            label_replace(max by (cluster, node) (quorum_api_server_ready) == 0, "instance", "$1", "node", "(.+)")
            and on (cluster) quorum_api_server_ready == 1
            unless on (cluster, node) max by (cluster, node) (quorum_peer_up) == 0
            # Once the alert fires, this keeps it firing.
            or on (cluster, node) (
              label_replace(max by (cluster, node) (quorum_api_server_ready) == 0, "instance", "$1", "node", "(.+)")
            )
            and on (cluster, node) (
              gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ApiServerDown",severity="warning"}[1d]) >= 300
            ),
            "alert_id", "/", "cluster", "node"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            time() - gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"} < 30
            and (
              gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ApiServerDown",severity="warning"}[1d]) >= 300
            )
            and on (cluster, node) (
              quorum_api_server_ready
            ),
            "alert_state", "clearing", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"}
            and on (cluster, node) (
              quorum_api_server_ready
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning"}
            and on (cluster) quorum_kubernetes_node_ready
            unless on (cluster, node) quorum_kubernetes_info{duty="control_plane"},
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-microk8s
          alertname: ApiServerDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (cluster) (
              max by (job, instance, cluster) (quorum_kubernetes_minor_version)
              - min by (job, instance, cluster) (quorum_kubernetes_minor_version)
            ) > 0,
            "alert_id", "/", "cluster"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="UpgradeUnfinished",severity="warning"}
            and on (cluster) (
              quorum_kubernetes_minor_version and on (job, instance) quorum_kubernetes_node_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-microk8s
          alertname: UpgradeUnfinished
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            min by (cluster) (quorum_kubernetes_version_supported) == 0,
            "alert_id", "/", "cluster"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="VersionSkewUnsupported",severity="warning"}
            and on (cluster) (
              quorum_kubernetes_version_supported and on (job, instance) quorum_kubernetes_node_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-microk8s
          alertname: VersionSkewUnsupported
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (cluster, node) (quorum_kubernetes_node_mismatch)
            unless on (cluster, node) (quorum_kubernetes_node_matches == 1 unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
            # A member whose Kubernetes does not run cannot register.
            unless on (cluster, node) max by (cluster, node) (quorum_api_server_ready) == 0
            # NodeHostnameMismatch says to give the host this name back.
            unless on (node) (node_conformity_info and on (job, instance) node_conformity_ok{check="hostname_node"} == 0)
            # Once the alert fires, this keeps it firing.
            or on (cluster, node) (
              max by (cluster, node) (quorum_kubernetes_node_matches unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}) == 0
            )
            and on (cluster, node) (
              gjallarhorn:alert:open{alertname="NodeListMismatch",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="NodeListMismatch",severity="warning"}[1d]) >= 1800
            ),
            "alert_id", "/", "cluster", "node"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeListMismatch",severity="warning"}
            and on (cluster, node) (
              quorum_kubernetes_node_matches == 1 unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeListMismatch",severity="warning"}
            and on (cluster) (quorum_kubernetes_node_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
            unless on (cluster, node) (quorum_kubernetes_info unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-microk8s
          alertname: NodeListMismatch
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            min by (cluster, node) (quorum_kubernetes_labels_ok) == 0,
            "alert_id", "/", "cluster", "node"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeRoleLabelWrong",severity="warning"}
            and on (cluster, node) (
              quorum_kubernetes_labels_ok unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeRoleLabelWrong",severity="warning"}
            and on (cluster) (quorum_kubernetes_node_ready unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"})
            unless on (cluster, node) (quorum_kubernetes_info unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-microk8s
          alertname: NodeRoleLabelWrong
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-microk8s"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-microk8s
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-microk8s"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-microk8s"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-microk8s"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-microk8s
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-microk8s"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-microk8s"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-microk8s
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-microk8s"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-microk8s",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-microk8s",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-microk8s"}
        labels:
          alert_group: gjallarhorn-microk8s
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-microk8s
        record: gjallarhorn:alert:evaluated
      - alert: KubernetesDown
        annotations:
          action: 'On a node of the control plane: `journalctl -u snap.microk8s.daemon-kubelite
            -n 50`. Do not run `microk8s leave`, `remove-node` or `reset`.'
          description: No API server is ready. Running pods keep running, but nothing can
            be started, moved or changed.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="KubernetesDown",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="KubernetesDown",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="KubernetesDown",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} KubernetesDown/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: Kubernetes down alert cleared'
          runbook_url: /runbooks/KubernetesDown
          summary: '{{ $faults := query (printf `group by (node, reason) (quorum_api_server_fault{cluster=%q})`
            $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: Kubernetes
            is down {{- if query (printf `quorum_api_server_fault{cluster=%q,reason="no_datastore"}`
            $labels.cluster) }}, it cannot use its datastore {{- else if query (printf `quorum_margin{cluster=%q}
            >= 0` $labels.cluster) }}, its datastore has a quorum{{ end -}} . Read the log
            of kubelite{{ with $faults }} on {{ (first .).Labels.node }}{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="KubernetesDown",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="KubernetesDown",severity="critical"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: ApiServerDown
        annotations:
          action: 'On {{ $labels.node }}: `journalctl -u snap.microk8s.daemon-kubelite -n
            50`. If an upgrade broke it: `sudo snap revert microk8s`.'
          description: The API server on this node is not ready, although the host is up.
            Another node still has one.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ApiServerDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ApiServerDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ApiServerDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ApiServerDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: {{ $labels.node }}, API server alert cleared'
          runbook_url: /runbooks/ApiServerDown
          summary: '{{ $labels.cluster }}: Kubernetes {{ with query (printf `group by (reason)
            (quorum_api_server_fault{cluster=%q,node=%q})` $labels.cluster $labels.node)
            | sortByLabel "reason" }}{{ with first . }}{{ with .Labels.reason }}{{ if eq
            . "down" }}does not run {{- else if eq . "timeout" }}does not respond {{- else
            if eq . "no_datastore" }}cannot use its datastore{{ else }}is not ready{{ end
            }}{{ end }}{{ end }}{{ else }}is not ready{{ end }} on {{ $labels.node }}. Read
            the log of kubelite there, upgrade no other node'
        expr: |-
          gjallarhorn:alert:value{alertname="ApiServerDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ApiServerDown",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: UpgradeUnfinished
        annotations:
          action: 'See the versions and the order: `gjallarhorn-exporter explain quorum`.
            Before each node: `gjallarhorn-exporter safe-to-stop --wait NODE`.'
          description: The nodes have had different minor versions of Kubernetes for a day.
            What a manifest may contain depends on the node that is asked.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="UpgradeUnfinished",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="UpgradeUnfinished",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="UpgradeUnfinished",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} UpgradeUnfinished/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: unfinished upgrade alert cleared'
          runbook_url: /runbooks/UpgradeUnfinished
          summary: '{{ $labels.cluster }}: upgrade is unfinished {{- with query (printf
            `max by (node) (quorum_kubernetes_minor_version{cluster=%q} < on (job, instance)
            group_left () max by (job, instance) (quorum_kubernetes_minor_version))` $labels.cluster)
            | sortByLabel "node" }}, {{ (first .).Labels.node }} still has 1.{{ (first .).Value
            }} {{- if gt (len .) 1 }} ({{ len . }} nodes are behind){{ end }}{{ end }}.
            Finish it'
        expr: |-
          gjallarhorn:alert:value{alertname="UpgradeUnfinished",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="UpgradeUnfinished",severity="warning"} >= 86400
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: VersionSkewUnsupported
        annotations:
          action: 'See the versions and the order: `gjallarhorn-exporter explain quorum`.
            Upgrade by one minor version at a time.'
          description: API servers may differ by one minor version. A worker may be up to
            three older than they are, and never newer.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VersionSkewUnsupported",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VersionSkewUnsupported",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VersionSkewUnsupported",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VersionSkewUnsupported/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: version skew alert cleared'
          runbook_url: /runbooks/VersionSkewUnsupported
          summary: '{{ $labels.cluster }}: Kubernetes does not support {{ with query (printf
            `max by (node) (quorum_kubernetes_minor_version and quorum_kubernetes_version_supported{cluster=%q}
            == 0)` $labels.cluster) | sortByLabel "node" -}} 1.{{ (first .).Value }} on
            {{ (first .).Labels.node }} beside the other nodes{{ else }}these versions together{{
            end }}. Upgrade the oldest'
        expr: |-
          gjallarhorn:alert:value{alertname="VersionSkewUnsupported",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="VersionSkewUnsupported",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: NodeListMismatch
        annotations:
          action: '{{ if query (printf `quorum_kubernetes_node_mismatch{cluster=%q,node=%q,reason="left_over"}`
            $labels.cluster $labels.node) -}} Check that no volume is bound to it, as the
            runbook says. Then: `microk8s kubectl delete node {{ $labels.node }}`. {{- else
            }}Compare the two lists: `gjallarhorn-exporter explain quorum`.{{ end }}'
          description: '`kubectl get nodes` and the members of the datastore differ, so
            the cluster has fewer nodes than one of them shows.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeListMismatch",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeListMismatch",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeListMismatch",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeListMismatch/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          nodes: '{{ $labels.node }}'
          over: '{{ $labels.cluster }}: {{ $labels.node }}, node list alert cleared'
          runbook_url: /runbooks/NodeListMismatch
          summary: '{{ $why := "" }}{{ range query (printf `group by (reason) (quorum_kubernetes_node_mismatch{cluster=%q,node=%q})`
            $labels.cluster $labels.node) | sortByLabel "reason" }}{{ $why = .Labels.reason
            }}{{ end -}} {{ $labels.cluster }}: {{ if eq $why "no_node" }}member {{ $labels.node
            }} is no Node of Kubernetes, it runs no pods. Read the log of kubelite there
            {{- else if eq $why "left_over" }}Node {{ $labels.node }} is left over, its
            address has another name now. Delete it {{- else if eq $why "no_member" }}{{
            $labels.node }} is labelled as control plane, but is no member of dqlite. See
            the runbook {{- else }}Kubernetes and dqlite disagree about {{ $labels.node
            }}. See the runbook{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="NodeListMismatch",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="NodeListMismatch",severity="warning"} >= 1800
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: NodeRoleLabelWrong
        annotations:
          action: '{{ with query (printf `group by (object, label) (quorum_kubernetes_wrong_label{cluster=%q,node=%q})`
            $labels.cluster $labels.node) | sortByLabel "label" -}} Remove it: `microk8s
            kubectl label node {{ (first .).Labels.object }}{{ range . }} {{ .Labels.label
            }}-{{ end }}`. {{- else }}See which label it is: `gjallarhorn-exporter explain
            quorum`.{{ end }}'
          description: A label does not change what a node does. Whoever trusts it misjudges
            HA, or restarts a voter as if it were a worker.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeRoleLabelWrong",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeRoleLabelWrong",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeRoleLabelWrong",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeRoleLabelWrong/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-microk8s"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          nodes: '{{ $labels.node }}'
          over: '{{ $labels.cluster }}: {{ $labels.node }}, role label alert cleared'
          runbook_url: /runbooks/NodeRoleLabelWrong
          summary: '{{ $labels.cluster }}: {{ $labels.node }} {{ if query (printf `quorum_kubernetes_wrong_label{cluster=%q,node=%q,duty="worker"}`
            $labels.cluster $labels.node) -}} is labelled as control plane, but is a worker{{
            else }}is labelled as a worker, but runs the control plane{{ end }}. Remove
            the label'
        expr: |-
          gjallarhorn:alert:value{alertname="NodeRoleLabelWrong",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="NodeRoleLabelWrong",severity="warning"} >= 1800
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-node
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-node
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-node"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-node
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            node_conformity_ok{check="swap_off"} == 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeSwapOn",severity="warning"}
            and on (job, instance) (
              node_conformity_ok{check="swap_off"}
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeSwapOn",severity="warning"}
            and on (job, instance) node_conformity_info
            unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-node
          alertname: NodeSwapOn
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            min by (job, instance) (node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}) == 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeHostnameMismatch",severity="warning"}
            and on (job, instance) (
              node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}
              # The check that failed has to be among those that pass.
              unless on (job, instance) (last_over_time(node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"}[1d]) == 0 unless on (job, instance, check) node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"})
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeHostnameMismatch",severity="warning"}
            and on (job, instance) node_conformity_info
            unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-node
          alertname: NodeHostnameMismatch
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            node_conformity_ok{check="cgroup_memory"} == 0
            and on (job, instance) (node_conformity_info{node!=""} or node_conformity_ok{check="swap_off"}),
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeMemoryCgroupOff",severity="warning"}
            and on (job, instance) (
              node_conformity_ok{check="cgroup_memory"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="NodeMemoryCgroupOff",severity="warning"}
            and on (job, instance) node_conformity_info
            unless on (job, instance) gjallarhorn_source_state{role="node",state!~"ok|absent"} == 1,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-node
          alertname: NodeMemoryCgroupOff
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-node"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-node"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-node
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-node"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-node"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-node"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-node
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-node"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-node"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-node"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-node
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-node"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-node",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-node"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-node",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-node"}
        labels:
          alert_group: gjallarhorn-node
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-node
        record: gjallarhorn:alert:evaluated
      - alert: NodeSwapOn
        annotations:
          action: 'Turn it off: `swapoff -a`. Then remove what turns it on, or it is back
            after the next reboot: the runbook has the commands.'
          description: 'Kubernetes does not account for swapped memory: instead of one pod
            being killed, the whole node gets slow. MicroK8s does not refuse to run with
            swap.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeSwapOn",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeSwapOn",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeSwapOn",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeSwapOn/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: swap alert cleared'
          runbook_url: /runbooks/NodeSwapOn
          summary: '{{ $known := query (printf `node_conformity_swap_device_info{instance=%q}
            == 1` $labels.instance) | sortByLabel "device" -}} {{ $on := query (printf `node_conformity_swap_size_bytes{instance=%q}`
            $labels.instance) | sortByLabel "device" -}} {{ stripPort $labels.instance }}:
            swap is on {{- if query (printf `max_over_time(node_conformity_ok{instance=%q,check="swap_off"}[7d])
            == 1` $labels.instance) }} again{{ end }} ( {{- with $on }}{{ reReplaceAll "^/dev/"
            "" (first .).Labels.device }} {{- if gt (len .) 1 }} and {{ len (slice . 1)
            }} more{{ end }}, {{ end -}} {{ if and $known (ne (first $known).Labels.by "unknown")
            }}brought back by {{ reReplaceAll "_" "-" (first $known).Labels.by }} {{- else
            }}cause unknown{{ end }})'
        expr: |-
          gjallarhorn:alert:value{alertname="NodeSwapOn",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="NodeSwapOn",severity="warning"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: NodeHostnameMismatch
        annotations:
          action: 'Choose one lowercase name and set it on the host: `hostnamectl set-hostname
            NAME`. The name in the cluster changes only when the node leaves and joins again
            (runbook).'
          description: Kubernetes knows a node by its name. With two names it registers
            twice, or loses its volumes and certificates.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeHostnameMismatch",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeHostnameMismatch",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeHostnameMismatch",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeHostnameMismatch/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: hostname alert cleared'
          runbook_url: /runbooks/NodeHostnameMismatch
          summary: '{{ stripPort $labels.instance }}: {{- with query (printf `node_conformity_info{instance=%q}`
            $labels.instance) }}{{ with (first .).Labels }} {{- if query (printf `node_conformity_ok{instance=%q,check="hostname_node"}
            == 0` $labels.instance) }} node is called "{{ .node }}" in the cluster and "{{
            .hostname }}" on the host. Rename the host {{- else if query (printf `node_conformity_ok{instance=%q,check="hostname_file"}
            == 0` $labels.instance) }} hostname "{{ .hostname }}" becomes "{{ .etc_hostname
            }}" after a reboot. Fix /etc/hostname {{- else }} hostname "{{ .hostname }}"
            is not a valid Kubernetes node name. Rename the host{{ end -}} {{ end }}{{ else
            }} hostname and node name differ. Run gjallarhorn-exporter explain node{{ end
            }}'
        expr: |-
          gjallarhorn:alert:value{alertname="NodeHostnameMismatch",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="NodeHostnameMismatch",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: NodeMemoryCgroupOff
        annotations:
          action: Add `cgroup_enable=memory cgroup_memory=1` to the end of the only line
            in `/boot/firmware/cmdline.txt`, then reboot.
          description: Without it the kubelet may not start, and one pod can use all the
            memory of the node.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="NodeMemoryCgroupOff",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="NodeMemoryCgroupOff",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="NodeMemoryCgroupOff",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} NodeMemoryCgroupOff/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-node"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: memory cgroup alert cleared'
          runbook_url: /runbooks/NodeMemoryCgroupOff
          summary: '{{ stripPort $labels.instance }}: memory cgroup is off, Kubernetes cannot
            limit memory. Add cgroup_enable=memory'
        expr: |-
          gjallarhorn:alert:value{alertname="NodeMemoryCgroupOff",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="NodeMemoryCgroupOff",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-pi
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-pi
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-pi"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-pi
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            floor(increase(rpi_throttle_events_total{condition="under_voltage"}[10m])) > 0
            or
            0 * rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_active{condition="under_voltage"} == 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            time() - gjallarhorn:alert:open{alertname="PiUnderVoltage",severity="warning"} < 300
            and gjallarhorn:alert:open{alertname="PiUnderVoltage",severity="warning"}
            and on (job, instance) (
              rpi_throttle_events_total{condition="under_voltage"}
              and on (job, instance) rpi_throttle_events_total{condition="under_voltage"} offset 8m
              or rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_events_total
            ),
            "alert_state", "clearing", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="PiUnderVoltage",severity="warning"}
            and on (job, instance) (
              rpi_throttle_events_total{condition="under_voltage"}
              and on (job, instance) rpi_throttle_events_total{condition="under_voltage"} offset 8m
              or rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_events_total
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-pi
          alertname: PiUnderVoltage
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance) (
              max_over_time(rpi_throttle_active{condition=~"throttled|frequency_capped"}[90s])
              or rpi_throttle_active{condition=~"throttled|frequency_capped"}
              or (max_over_time(rpi_throttle_active{condition="soft_temperature_limit"}[90s]) or rpi_throttle_active{condition="soft_temperature_limit"}) and on (job, instance) (
                rpi_board_info{soc!~"|bcm2708|bcm2709|bcm2710|bcm283."}
                or rpi_temperature_celsius{sensor=~"soc|soc_kernel"} >= 80
              )
            ) == 1,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            time() - gjallarhorn:alert:open{alertname="PiThrottled",severity="warning"} < 300
            and (
              gjallarhorn:alert:open{alertname="PiThrottled",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="PiThrottled",severity="warning"}[1d]) >= 120
            )
            and on (job, instance) (
              rpi_throttle_active{condition=~"throttled|frequency_capped"}
              and on (job, instance) rpi_throttle_active{condition=~"throttled|frequency_capped"} offset 2m
              # What the soft limit means is only known with the board's model and its temperature.
              unless on (job, instance) (
                rpi_throttle_active{condition="soft_temperature_limit"} == 1 unless on (job, instance) (rpi_board_info{soc!=""} and on (job, instance) max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}))
              )
            ),
            "alert_state", "clearing", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="PiThrottled",severity="warning"}
            and on (job, instance) (
              rpi_throttle_active{condition=~"throttled|frequency_capped"}
              and on (job, instance) rpi_throttle_active{condition=~"throttled|frequency_capped"} offset 2m
              # What the soft limit means is only known with the board's model and its temperature.
              unless on (job, instance) (
                rpi_throttle_active{condition="soft_temperature_limit"} == 1 unless on (job, instance) (rpi_board_info{soc!=""} and on (job, instance) max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}))
              )
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-pi
          alertname: PiThrottled
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
            >= on (job, instance) (
              min by (job, instance) (rpi_temperature_limit_celsius{limit="throttle_hard"}) - 1
              or on (job, instance)
              group by (job, instance) (rpi_throttle_active{condition="throttled"}) * 84
              or on (job, instance)
              group by (job, instance) (rpi_temperature_celsius) * 80
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance) (
              max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
              >= on (job, instance) (
                min by (job, instance) (rpi_temperature_limit_celsius{limit="throttle_hard"}) - 1
                or on (job, instance)
                group by (job, instance) (rpi_throttle_active{condition="throttled"}) * 84
                or on (job, instance)
                group by (job, instance) (rpi_temperature_celsius) * 80
              ) - 3
            )
            and on (job, instance) (
              gjallarhorn:alert:open{alertname="PiTooHot",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="PiTooHot",severity="warning"}[1d]) >= 60
            ),
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="PiTooHot",severity="warning"}
            and on (job, instance) (
              max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"})
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-pi
          alertname: PiTooHot
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-pi"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-pi
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-pi"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-pi
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-pi"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-pi"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-pi"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-pi
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-pi"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-pi",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-pi"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-pi",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-pi"}
        labels:
          alert_group: gjallarhorn-pi
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-pi
        record: gjallarhorn:alert:evaluated
      - alert: PiUnderVoltage
        annotations:
          action: 'Use a short, thick cable and the official power supply for this board.
            If it must keep running until then, unplug USB disks: they draw the most power.'
          description: The board gets less than 4.63 V instead of 5 V. The CPU slows down
            to cope; a deeper drop corrupts the SD card or resets the board.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiUnderVoltage",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiUnderVoltage",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiUnderVoltage",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiUnderVoltage/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: power supply alert cleared'
          runbook_url: /runbooks/PiUnderVoltage
          summary: '{{ stripPort $labels.instance }}: power supply too weak: {{ if gt $value
            0.0 }}{{ $value }} voltage {{ if eq $value 1.0 }}drop{{ else }}drops{{ end }}
            in 10 min {{- else }}below 4.63 V the whole time{{ end }}. Check cable and charger'
        expr: |-
          gjallarhorn:alert:value{alertname="PiUnderVoltage",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="PiUnderVoltage",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: PiThrottled
        annotations:
          action: 'Find the cause: `gjallarhorn-exporter explain pi`. If the board is hot,
            check fan, dust and airflow. If not, check the power supply.'
          description: The firmware runs the CPU slower than Linux asks for. Everything
            on this board is slow, and tools such as `top` still show full speed.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiThrottled",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiThrottled",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiThrottled",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiThrottled/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: CPU throttling alert cleared'
          runbook_url: /runbooks/PiThrottled
          summary: '{{ $hot := query (printf `max(rpi_temperature_celsius{instance=%q,sensor=~"soc|soc_kernel"})`
            $labels.instance) -}} {{ stripPort $labels.instance }}: CPU {{- with query (printf
            `min(min_over_time((rpi_clock_measured_hertz{instance=%q,clock="arm"} and on
            (job, instance) rpi_throttle_active == 1)[5m:5s]) or rpi_clock_measured_hertz{instance=%q,clock="arm"})
            / 1e9` $labels.instance $labels.instance) }} at {{ printf "%.1f" (first .).Value
            }} {{- range query (printf `max(rpi_clock_max_hertz{instance=%q,clock="arm"})
            / 1e9` $labels.instance) }} of {{ printf "%.1f" .Value }}{{ end }} GHz {{- else
            }} throttled{{ end }} {{- with $hot }}, {{ printf "%.0f" (first .).Value }}
            °C{{ end -}} . {{ if query (printf `rpi_fan_stalled{instance=%q} == 1` $labels.instance)
            }}Fan is not spinning {{- else if and $hot (lt (first $hot).Value 70.0) (query
            (printf `max_over_time(rpi_throttle_active{instance=%q,condition!="soft_temperature_limit"}[10m])
            == 1` $labels.instance)) }}Check its power supply {{- else if query (printf
            `rpi_fan_duty_ratio{instance=%q} > 0` $labels.instance) }}Clean the fan and
            vents {{- else }}Add a fan or improve airflow{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="PiThrottled",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="PiThrottled",severity="warning"} >= 120
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: PiTooHot
        annotations:
          action: 'Open the case or point a fan at the board. Then see what uses the CPU:
            `top`.'
          description: The CPU is at its temperature limit and runs as slowly as it can.
            At 110 °C the board switches itself off.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PiTooHot",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PiTooHot",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PiTooHot",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PiTooHot/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-pi"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: CPU temperature alert cleared'
          runbook_url: /runbooks/PiTooHot
          summary: '{{ stripPort $labels.instance }}: CPU at {{ printf "%.0f" $value }}
            °C, throttled to protect itself. {{ if query (printf `rpi_fan_stalled{instance=%q}
            == 1` $labels.instance) }}Fan is not spinning {{- else if query (printf `rpi_fan_duty_ratio{instance=%q}
            > 0` $labels.instance) }}Clean the fan and vents {{- else }}Add a fan or improve
            airflow{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="PiTooHot",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="PiTooHot",severity="warning"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-prometheus
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-prometheus
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-prometheus"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-prometheus
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            max by (job, instance) (increase(prometheus_tsdb_compactions_failed_total[3h])) > 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="PrometheusNotStoring",severity="warning"}
            and on (job, instance) (
              prometheus_tsdb_compactions_failed_total
              and on (job, instance) prometheus_tsdb_compactions_failed_total offset 15m
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-prometheus
          alertname: PrometheusNotStoring
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            sum by (job, instance, integration) (increase(alertmanager_notifications_failed_total[10m])) > 0,
            "alert_id", "/", "job", "instance", "integration"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="AlertmanagerNotSending",severity="warning"}
            and on (job, instance, integration) (
              alertmanager_notifications_failed_total
              and on (job, instance, integration) alertmanager_notifications_failed_total offset 8m
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-prometheus
          alertname: AlertmanagerNotSending
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-prometheus"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-prometheus"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-prometheus
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-prometheus"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-prometheus"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-prometheus"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-prometheus
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-prometheus"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-prometheus"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-prometheus
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-prometheus"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-prometheus",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-prometheus",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-prometheus"}
        labels:
          alert_group: gjallarhorn-prometheus
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-prometheus
        record: gjallarhorn:alert:evaluated
      - alert: PrometheusNotStoring
        annotations:
          action: 'On the host of Prometheus: `df -h`. Free some space. Prometheus goes
            on by itself.'
          description: Prometheus has no sample of the last five minutes. Nothing is monitored
            until it can write to its disk again.
          over: 'prometheus: missing data alert cleared'
          runbook_url: /runbooks/PrometheusNotStoring
          summary: 'prometheus: stores no data, so no other alert can fire. Check whether
            its disk is full'
        expr: absent(up)
        for: 300s
        labels:
          severity: critical
      - alert: PrometheusNotStoring
        annotations:
          action: 'Check the disk: `df -h`. The reason is in the log: `journalctl -u prometheus
            -n 100`.'
          description: Alerts still fire. When its disk is full, Prometheus stores nothing
            more, and no alert can fire.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="PrometheusNotStoring",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="PrometheusNotStoring",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="PrometheusNotStoring",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} PrometheusNotStoring/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-prometheus"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: Prometheus storage alert cleared'
          runbook_url: /runbooks/PrometheusNotStoring
          summary: '{{ stripPort $labels.instance }}: Prometheus cannot compact its data,
            it stops storing next. Check its disk with df -h'
        expr: |-
          gjallarhorn:alert:value{alertname="PrometheusNotStoring",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="PrometheusNotStoring",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: AlertmanagerNotSending
        annotations:
          action: 'Read the reason: `journalctl -u prometheus-alertmanager -n 50`. If it
            is the router, compare the token on both sides: `gjallarhorn-router check`.'
          description: Alertmanager has failed to deliver by {{ $labels.integration }} for
            15 min. It keeps trying.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="AlertmanagerNotSending",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="AlertmanagerNotSending",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="AlertmanagerNotSending",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} AlertmanagerNotSending/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-prometheus"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: Alertmanager {{ $labels.integration }},
            failed messages alert cleared'
          runbook_url: /runbooks/AlertmanagerNotSending
          summary: '{{ stripPort $labels.instance }}: Alertmanager cannot send by {{ $labels.integration
            }}, alerts may not reach you. Read its log'
        expr: |-
          gjallarhorn:alert:value{alertname="AlertmanagerNotSending",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="AlertmanagerNotSending",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-quorum
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-quorum
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-quorum"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-quorum
        record: gjallarhorn:alert:open
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:observed
      - expr: |-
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
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-quorum"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-quorum
        record: gjallarhorn:alert:value
      - expr: |-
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
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-quorum"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-quorum",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-quorum",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-quorum"}
        labels:
          alert_group: gjallarhorn-quorum
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-quorum
        record: gjallarhorn:alert:evaluated
      - alert: SeparateCluster
        annotations:
          action: '{{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}`
            $labels.cluster) }}Let the node join, if it should be a member.{{ else -}} To
            let a node join: `microk8s add-node` on a member, and the printed command on
            the node.{{ end }} To keep a cluster apart, set `quorum: {cluster: NAME}` in
            the exporter''s configuration on its nodes.'
          description: Exporters report different clusters under one name. Most often a
            new node has not joined yet, or an old one has left.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SeparateCluster",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SeparateCluster",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SeparateCluster",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SeparateCluster/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: {{ with $labels.instance }}{{ stripPort . }}, {{
            end }}separate cluster alert cleared'
          runbook_url: /runbooks/SeparateCluster
          summary: '{{ $labels.cluster }}: {{ with $labels.instance }}{{ stripPort . }}
            is a cluster of its own. Let it join, or give its cluster another name {{- else
            }}{{ $value }} clusters have this name, one hides the faults of another. Give
            each its own{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="SeparateCluster",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SeparateCluster",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: QuorumLost
        annotations:
          action: '{{ with query (printf `group by (node) (quorum_member_down_cause{cluster=%q,cause!="stopped"})`
            $labels.cluster) | sortByLabel "node" -}} A start does not repair {{ (first
            .).Labels.node }}: run `gjallarhorn-exporter explain quorum` there. {{- else
            }}Start the nodes that are down, one by one.{{ end }} Do not {{ if query (printf
            `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}remove
            members, reset the cluster or delete etcd''s data.{{ else }}run `microk8s leave`,
            `remove-node` or `reset`.{{ end }}'
          description: Too few voters agree, or none of them is leader. Running pods keep
            running, but nothing can be started, moved or changed.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="QuorumLost",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="QuorumLost",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="QuorumLost",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} QuorumLost/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: lost quorum alert cleared'
          runbook_url: /runbooks/QuorumLost
          summary: '{{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q})
            == 1` $labels.cluster) | sortByLabel "node" -}} {{ $causes := query (printf
            `group by (node, cause) (quorum_member_down_cause{cluster=%q})` $labels.cluster)
            | sortByLabel "node" -}} {{ $labels.cluster }}: {{- if lt $value 0.0 }} no quorum{{
            else }} no leader{{ end -}} , nothing can be changed {{- range query (printf
            `max(quorum_voters_effective{cluster=%q} unless on (job, instance) (quorum_margin
            >= 0 and on (job, instance) quorum_leader_confirmed == 1))` $labels.cluster)
            }} ({{ .Value }} of {{- range query (printf `max(quorum_voters{cluster=%q} unless
            on (job, instance) (quorum_margin >= 0 and on (job, instance) quorum_leader_confirmed
            == 1))` $labels.cluster) }} {{ .Value }} voters{{ end }}){{ end }} {{- with
            $behind }}. Restart MicroK8s on {{ (first .).Labels.node }} {{- else }}{{ with
            $causes }}{{ with first . }}. {{ .Labels.node }} {{ with .Labels.cause }}{{
            if eq . "address_changed" }}has a new IP address {{- else if eq . "log_gap"
            }}has a gap in its log {{- else if eq . "disk_full" }}has a full disk {{- else
            if eq . "certificate_expired" }}has an expired cluster.crt {{- else if eq .
            "low_memory" }}has too little memory {{- else if eq . "stopped" }}was stopped{{
            else }}is down{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="QuorumLost",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="QuorumLost",severity="critical"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: EtcdAlarm
        annotations:
          action: '{{ if eq $labels.alarm "NOSPACE" }}Run `etcdctl compact` and `etcdctl
            defrag` as the runbook says {{- else }}Stop and replace the member as the runbook
            says{{ end }}, then `etcdctl alarm disarm`.'
          description: etcd has raised the alarm {{ $labels.alarm }}. Running pods keep
            running, but nothing can be started, moved or changed.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="EtcdAlarm",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="EtcdAlarm",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="EtcdAlarm",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} EtcdAlarm/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: etcd {{ $labels.alarm }} alert cleared'
          runbook_url: /runbooks/EtcdAlarm
          summary: '{{ $nodes := query (printf `group by (node) (quorum_member_alarm{cluster=%q,alarm="CORRUPT"})`
            $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: etcd accepts
            no writes, {{ if eq $labels.alarm "NOSPACE" }}its database is full. Compact
            and defragment it {{- else }}the data of {{ with $nodes }}{{ (first .).Labels.node
            }}{{ else }}a member{{ end }} is corrupt. Replace that member{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="EtcdAlarm",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="EtcdAlarm",severity="critical"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: QuorumNoTolerance
        annotations:
          action: '{{ with query (printf `group by (node) (quorum_member_down_cause{cluster=%q,cause!="stopped"})`
            $labels.cluster) | sortByLabel "node" -}} A start does not repair {{ (first
            .).Labels.node }}: run `gjallarhorn-exporter explain quorum` there. {{- else
            }}Bring back the node that is named: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}`
            $labels.cluster) }}start its etcd, or read its log{{ else }}`microk8s start`
            there{{ end }}.{{ end }} Before you restart any other node, run `gjallarhorn-exporter
            safe-to-stop NODE`.'
          description: 'Just enough voters are left for a quorum.{{ if not (query (printf
            `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)) }} `microk8s
            status` still says "high-availability: yes".{{ end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="QuorumNoTolerance",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="QuorumNoTolerance",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="QuorumNoTolerance",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} QuorumNoTolerance/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by
            (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster
            $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node
            }}{{ end }}'
          over: '{{ $labels.cluster }}: lost HA alert cleared'
          runbook_url: /runbooks/QuorumNoTolerance
          summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster
            $labels.cluster) | sortByLabel "node" -}} {{ $full := query (printf `max by
            (instance) (quorum_store_writable{cluster=%q}) == 0` $labels.cluster) | sortByLabel
            "instance" -}} {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q})
            == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: one more
            failure stops the cluster {{- if $down }} ({{ (first $down).Labels.node }} {{
            with query (printf `quorum_member_down_cause{cluster=%q,node=%q}` $labels.cluster
            (first $down).Labels.node) }}{{ with first . }}{{ with .Labels.cause }}{{ if
            eq . "address_changed" }}has a new IP address {{- else if eq . "log_gap" }}has
            a gap in its log {{- else if eq . "disk_full" }}has a full disk {{- else if
            eq . "certificate_expired" }}has an expired cluster.crt {{- else if eq . "low_memory"
            }}has too little memory {{- else if eq . "stopped" }}was stopped{{ else }}is
            down{{ end }}{{ end }}{{ end }}{{ else }}is down{{ end }}) {{- else if $full
            }} ({{ stripPort (first $full).Labels.instance }} cannot write){{ end -}} .
            {{ if and $behind (not $down) }}Restart MicroK8s on {{ (first $behind).Labels.node
            }}, no other node{{ else }}Do not restart any node{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="QuorumNoTolerance",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="QuorumNoTolerance",severity="critical"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: HaNotEnabled
        annotations:
          action: 'Find the reason: `gjallarhorn-exporter explain quorum`. {{ if query (printf
            `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster) }}etcd needs
            three voters.{{ else }}With three nodes and the `ha-cluster` addon, HA turns
            on by itself.{{ end }}'
          description: The cluster's datastore has fewer than three voters, so the cluster
            stops when one of them fails.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HaNotEnabled",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HaNotEnabled",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HaNotEnabled",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HaNotEnabled/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: HA off alert cleared'
          runbook_url: /runbooks/HaNotEnabled
          summary: '{{ $why := query (printf `count by (reason) (quorum_ha_reason{cluster=%q,reason!="ok"}
            == 1)` $labels.cluster) | sortByLabel "reason" -}} {{ $members := query (printf
            `max(sum by (instance) (max by (instance, role) (quorum_members{cluster=%q})))`
            $labels.cluster) -}} {{ $nodes := query (printf `count(group by (node) (last_over_time(quorum_worker_info{cluster=%q}[1d])
            unless on (cluster, node) quorum_member_info)) + (max(sum by (instance) (max
            by (instance, role) (quorum_members{cluster=%q}))) < 3)` $labels.cluster $labels.cluster)
            -}} {{ $labels.cluster }}: HA is off {{- if and $nodes (not (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}`
            $labels.cluster))) }}: {{ query (printf `count(group by (node) (last_over_time(quorum_worker_info{cluster=%q}[1d])
            unless on (cluster, node) quorum_member_info))` $labels.cluster) | first | value
            }} of {{ $nodes | first | value }} nodes joined as workers. It needs 3 that
            join without --worker {{- else }}, one failure stops the cluster. {{- with $why
            }}{{ with (first .).Labels.reason }} {{- if eq . "too_few_members" }}{{ with
            $members }} It has {{ (first .).Value }} nodes{{ end }}, add a third {{- else
            if eq . "voters_not_promoted" }}{{ with $members }} {{ (first .).Value }} nodes{{
            end }}, fewer than 3 voters. See the runbook {{- else if eq . "addon_disabled"
            }} Enable the ha-cluster addon {{- else if eq . "low_memory_guard" }} A node
            has too little memory for dqlite {{- else }} Reason: {{ reReplaceAll "_" " "
            . }}{{ end }}{{ end }}{{ else }} Run gjallarhorn-exporter explain quorum{{ end
            }}{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="HaNotEnabled",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HaNotEnabled",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: HaStatusLies
        annotations:
          action: Trust `gjallarhorn-exporter explain quorum`, not `microk8s status`. Start
            the node that is down.
          description: '`microk8s status` says "high-availability: yes" as long as three
            members have the voter role, even if they are down.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="HaStatusLies",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="HaStatusLies",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="HaStatusLies",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} HaStatusLies/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by
            (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster
            $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node
            }}{{ end }}'
          over: '{{ $labels.cluster }}: wrong HA status alert cleared'
          runbook_url: /runbooks/HaStatusLies
          summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster
            $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: status says
            HA, but {{- with $down }}{{ with (first .).Labels.node }} {{ . }} has been down
            {{- range query (printf `max(max_over_time(timestamp(quorum_peer_up{cluster=%q,node=%q}
            == 1)[1d:1m]))` $labels.cluster .) }} since {{ (.Value | toTime).Format "15:04"
            }} UTC{{ end }} {{- end }}{{ else }} one more failure stops the cluster{{ end
            }}'
        expr: |-
          gjallarhorn:alert:value{alertname="HaStatusLies",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="HaStatusLies",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: VoterDown
        annotations:
          action: 'On that node: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}`
            $labels.cluster) }}start etcd{{ else }}`microk8s start`{{ end }}, or switch
            it on. Do not restart any other node until it is back.'
          description: A voter of the cluster's datastore is not responding. {{- if not
            (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster))
            }} If there is a standby, it takes over within half a minute.{{ end }}
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VoterDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VoterDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VoterDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VoterDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          nodes: '{{ range $i, $voter := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1 or max by
            (node) (quorum_peer_stays_behind{cluster=%q}) == 1` $labels.cluster $labels.cluster
            $labels.cluster) | sortByLabel "node" }}{{ if $i }} {{ end }}{{ $voter.Labels.node
            }}{{ end }}'
          over: '{{ $labels.cluster }}: voter down alert cleared'
          runbook_url: /runbooks/VoterDown
          summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster
            $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: voter {{- with
            $down }}{{ with (first .).Labels.node }} {{ . }} is down {{- with query (printf
            `topk(1, sum by (reason) (increase(quorum_peer_failures_total{cluster=%q,node=%q}[2m]))
            > 0)` $labels.cluster .) }} ({{ reReplaceAll "_" " " (first .).Labels.reason
            }}){{ end }} {{- end }}{{ else }} is down{{ end -}} , {{ $value }} left. Start
            it, do not restart any other node'
        expr: |-
          gjallarhorn:alert:value{alertname="VoterDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="VoterDown",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: GhostMember
        annotations:
          action: 'On {{ $labels.node }}: `gjallarhorn-exporter explain quorum`. If the
            node is gone for good, run on another one: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}`
            $labels.cluster) }}`etcdctl member remove ID`{{ else }}`microk8s remove-node
            {{ $labels.node }} --force`{{ end }}.'
          description: A member without a vote is not responding. It cannot take the place
            of a voter that fails.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="GhostMember",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="GhostMember",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="GhostMember",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} GhostMember/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: member {{ $labels.node }}, not responding alert
            cleared'
          runbook_url: /runbooks/GhostMember
          summary: '{{ $labels.cluster }}: member {{ $labels.node }} {{ with query (printf
            `quorum_member_down_cause{cluster=%q,node=%q}` $labels.cluster $labels.node)
            -}} is down, it {{ with first . }}{{ with .Labels.cause }}{{ if eq . "address_changed"
            }}has a new IP address {{- else if eq . "log_gap" }}has a gap in its log {{-
            else if eq . "disk_full" }}has a full disk {{- else if eq . "certificate_expired"
            }}has an expired cluster.crt {{- else if eq . "low_memory" }}has too little
            memory {{- else if eq . "stopped" }}was stopped{{ else }}is down{{ end }}{{
            end }}{{ end }}. See the runbook {{- else }}has not responded for 12 min. Start
            it, or remove it if it no longer exists{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="GhostMember",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="GhostMember",severity="warning"} >= 720
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: CertExpiring
        annotations:
          action: '{{ with query (printf `min by (instance) (quorum_certificate_not_after_timestamp_seconds{cluster=%q}
            and on (file) label_replace(vector(1), "file", %q, "", "")) < time() + 30 *
            86400` $labels.cluster $labels.file) | sortByLabel "instance" -}} On {{ range
            $i, $node := . }}{{ if $i }}, {{ end }}{{ stripPort $node.Labels.instance }}{{
            end }}{{ else }}On that node{{ end }}: {{ if match "^(server|front-proxy-client)[.]crt$"
            $labels.file }}`sudo microk8s refresh-certs -e {{ $labels.file }}`, one node
            at a time. {{- else if match "^etcd-" $labels.file }}restart the exporter, which
            may have an old copy. If the alert stays, renew it as the runbook says. {{-
            else }}renew it as the runbook says. `microk8s refresh-certs` alone is not enough.{{
            end }}'
          description: '{{ if eq $labels.file "cluster.crt" }}All members have this certificate,
            so they all reject each other from the same minute on. {{- else if eq $labels.file
            "front-proxy-client.crt" }}Without it, `kubectl top` and other extensions of
            the API fail. {{- else }}Without it, parts of Kubernetes reject each other.{{
            end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="CertExpiring",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="CertExpiring",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="CertExpiring",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} CertExpiring/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: {{ $labels.file }}, certificate expiry alert cleared'
          runbook_url: /runbooks/CertExpiring
          summary: '{{ $nodes := query (printf `min by (instance) (quorum_certificate_not_after_timestamp_seconds{cluster=%q}
            and on (file) label_replace(vector(1), "file", %q, "", "")) < time() + 30 *
            86400` $labels.cluster $labels.file) -}} {{ $labels.cluster }}: {{ $labels.file
            }} {{- with $nodes }}{{ if eq (len .) 1 }} on {{ stripPort (first .).Labels.instance
            }}{{ else }} on {{ len . }} nodes{{ end }}{{ end }} {{ if lt $value 0.0 }}has
            expired{{ else }}expires in {{ $value }} days{{ end }}. Renew it'
        expr: |-
          gjallarhorn:alert:value{alertname="CertExpiring",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="CertExpiring",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: VoterLagging
        annotations:
          action: 'On {{ stripPort $labels.instance }}: {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}`
            $labels.cluster) }}read etcd''s log, and check its disk and port 2380.{{ else
            -}} `df -h /var/snap`, then `journalctl -u snap.microk8s.daemon-k8s-dqlite -n
            50`.{{ end }} Do not stop any other node.'
          description: This voter answers on the network but does not store anything. It
            is no help when another voter fails.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="VoterLagging",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="VoterLagging",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="VoterLagging",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} VoterLagging/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }}, disk alert
            cleared'
          runbook_url: /runbooks/VoterLagging
          summary: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }} {{- if
            lt $value 0.0 }} cannot write {{- range query (printf `quorum_store_free_bytes{cluster=%q,instance=%q}`
            $labels.cluster $labels.instance) }} ({{ humanize1024 .Value }}B free){{ end
            -}} , it counts as down. Free up disk space there {{- else }} is {{ $value }}
            log entries behind, it counts as down. Check its disk{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="VoterLagging",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="VoterLagging",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: StoreFrozen
        annotations:
          action: '{{ with query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q})
            == 1` $labels.cluster) | sortByLabel "node" -}} On {{ (first .).Labels.node
            }}: `df -h /var/snap`, then `microk8s stop` and `microk8s start`. Its dqlite
            no longer stores the last write, most often since its disk was full for a moment.
            {{- else }}{{ if and (query (printf `count(group by (instance) (quorum_store_writable{cluster=%q}
            == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job,
            instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}))
            >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster)) (query
            (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"})
            unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}`
            $labels.cluster $labels.cluster)) -}} On each voter: `iostat -x 5 3`, then `journalctl
            -u snap.microk8s.daemon-k8s-dqlite -n 100`. {{- else if query (printf `count(group
            by (instance) (quorum_store_writable{cluster=%q} == 1 and on (job, instance)
            quorum_own_member_info{role="voter"} unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}))
            >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster) -}} On each
            node: `microk8s kubectl get --raw /readyz`. Where it fails: `journalctl -u snap.microk8s.daemon-kubelite
            -n 50`. {{- else -}} {{ if query (printf `quorum_view_authority{cluster=%q,backend="etcd"}`
            $labels.cluster) }}On each member: `dmesg -T | tail -50`, and read etcd''s log.
            Then check the API server.{{ else -}} Check the disk of every voter: `df -h
            /var/snap`. Free up space before you restart anything.{{ end }} {{- end }}{{
            end }}'
          description: 'The cluster has a leader, but nothing has been stored for two minutes:
            too many voters cannot write{{ if and (or (query (printf `quorum_view_authority{cluster=%q,backend="etcd"}`
            $labels.cluster)) (query (printf `count(group by (instance) (quorum_store_writable{cluster=%q}
            == 1 and on (job, instance) quorum_own_member_info{role="voter"} unless on (job,
            instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}))
            >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster))) (not (query
            (printf `(quorum_api_server_ready{cluster=%q} == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"})
            unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}`
            $labels.cluster $labels.cluster))) }}, or Kubernetes does not run{{ end }}.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="StoreFrozen",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="StoreFrozen",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="StoreFrozen",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} StoreFrozen/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-quorum"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $labels.cluster }}: frozen datastore alert cleared'
          runbook_url: /runbooks/StoreFrozen
          summary: '{{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q})
            == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: {{- if
            query (printf `quorum_view_authority{cluster=%q,backend="etcd"}` $labels.cluster)
            }} etcd has a leader and stores nothing. Check its disks, and that Kubernetes
            runs {{- else if and (not $behind) (query (printf `count(group by (instance)
            (quorum_store_writable{cluster=%q} == 1 and on (job, instance) quorum_own_member_info{role="voter"}
            unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}))
            >= max(quorum_voters{cluster=%q})` $labels.cluster $labels.cluster)) }} nothing
            is stored, although all voters have space. {{- if query (printf `(quorum_api_server_ready{cluster=%q}
            == 1 or quorum_api_server_fault{cluster=%q,reason="no_datastore"}) unless on
            (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}`
            $labels.cluster $labels.cluster) }} Look for a slow disk{{ else }} Check that
            Kubernetes runs{{ end }} {{- else }} datastore accepts no writes, the Kubernetes
            API hangs. {{- with $behind }} Restart MicroK8s on {{ (first .).Labels.node
            }}{{ else }} Check voters for a full disk{{ end }}{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="StoreFrozen",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="StoreFrozen",severity="critical"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-smart
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-smart
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-smart"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-smart
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            (smart_disk_failing == 1)
            * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
            * on (instance, serial) group_left (pool, vdev) (
              topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                zfs_disk_info{serial!=""}
                or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
              ))
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            )
            * on (instance, serial) group_left (told_by) (
              label_replace(
                topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                  zfs_disk_info{serial!=""}
                  or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                  * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
                ))
                and on (instance, pool, vdev) zfs_vdev_damaged == 1,
                "told_by", "zfs_state", "", ""
              )
              or on (instance, serial) label_replace(
                topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                  zfs_disk_info{serial!=""}
                  or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                  * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
                ))
                and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
                "told_by", "zfs_errors", "", ""
              )
              or on (instance, serial) label_replace(
                group by (instance, serial) (smart_disk_info and on (serial) ALERTS{alertname="DiskFailing",alertstate="firing"}),
                "told_by", "smartctl_exporter", "", ""
              )
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            )
            unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
            # Once the alert fires, this keeps it firing.
            or on (job, instance, serial) (
              smart_disk_failing == 1
            )
            and on (job, instance, serial) gjallarhorn:alert:open{alertname="SmartDiskFailing",severity="warning"},
            "alert_id", "/", "job", "instance", "serial"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartDiskFailing",severity="warning"}
            and on (job, instance, serial) (
              smart_disk_failing == 0 and on (job, instance, serial) smart_disk_info
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartDiskFailing",severity="warning"}
            and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
            unless on (job, instance, serial) smart_disk_info
            unless on (job, instance, serial) smart_disk_state,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-smart
          alertname: SmartDiskFailing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            (max by (job, instance, serial) (smart_disk_errors_new{kind!="cable"}) > 0)
            * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
            * on (instance, serial) group_left (pool, vdev) (
              topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                zfs_disk_info{serial!=""}
                or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
              ))
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            )
            * on (instance, serial) group_left (told_by) (
              label_replace(
                topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                  zfs_disk_info{serial!=""}
                  or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                  * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
                ))
                and on (instance, pool, vdev) zfs_vdev_damaged == 1,
                "told_by", "zfs_state", "", ""
              )
              or on (instance, serial) label_replace(
                topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                  zfs_disk_info{serial!=""}
                  or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                  * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
                ))
                and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
                "told_by", "zfs_errors", "", ""
              )
              or on (instance, serial) label_replace(
                group by (instance, serial) (smart_disk_info and on (serial) ALERTS{alertname=~"DiskFailing|DiskBadSectors",alertstate="firing"}),
                "told_by", "smartctl_exporter", "", ""
              )
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            )
            unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
            # Once the alert fires, this keeps it firing.
            or on (job, instance, serial) (
              max by (job, instance, serial) (smart_disk_errors_new{kind!="cable"}) > 0
            )
            and on (job, instance, serial) gjallarhorn:alert:open{alertname="SmartErrorsGrowing",severity="warning"},
            "alert_id", "/", "job", "instance", "serial"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartErrorsGrowing",severity="warning"}
            and on (job, instance, serial) (
              max by (job, instance, serial) (smart_disk_errors_new{kind!="cable"}) and on (job, instance, serial) smart_disk_info
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartErrorsGrowing",severity="warning"}
            and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
            unless on (job, instance, serial) smart_disk_info
            unless on (job, instance, serial) smart_disk_state,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-smart
          alertname: SmartErrorsGrowing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            (max by (job, instance, serial) (smart_disk_errors_new{kind="cable"}) >= 2)
            * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
            * on (instance, serial) group_left (pool, vdev) (
              topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                zfs_disk_info{serial!=""}
                or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
              ))
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            )
            * on (instance, serial) group_left (told_by) (
              label_replace(
                topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                  zfs_disk_info{serial!=""}
                  or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                  * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
                ))
                and on (instance, pool, vdev) zfs_vdev_damaged == 1,
                "told_by", "zfs_state", "", ""
              )
              or on (instance, serial) label_replace(
                topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                  zfs_disk_info{serial!=""}
                  or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                  * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
                ))
                and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
                "told_by", "zfs_errors", "", ""
              )
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            )
            unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
            # Once the alert fires, this keeps it firing.
            or on (job, instance, serial) (
              max by (job, instance, serial) (smart_disk_errors_new{kind="cable"}) > 0
            )
            and on (job, instance, serial) gjallarhorn:alert:open{alertname="SmartCableErrors",severity="warning"},
            "alert_id", "/", "job", "instance", "serial"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartCableErrors",severity="warning"}
            and on (job, instance, serial) (
              max by (job, instance, serial) (smart_disk_errors_new{kind="cable"}) and on (job, instance, serial) smart_disk_info
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartCableErrors",severity="warning"}
            and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
            unless on (job, instance, serial) smart_disk_info
            unless on (job, instance, serial) smart_disk_state,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-smart
          alertname: SmartCableErrors
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            (round(100 * smart_disk_wear_ratio) >= 90)
            * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
            * on (instance, serial) group_left (pool, vdev) (
              topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                zfs_disk_info{serial!=""}
                or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
              ))
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            ),
            "alert_id", "/", "job", "instance", "serial"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartDiskWorn",severity="warning"}
            and on (job, instance, serial) (
              smart_disk_wear_ratio and on (job, instance, serial) smart_disk_info
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartDiskWorn",severity="warning"}
            and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
            unless on (job, instance, serial) smart_disk_info
            unless on (job, instance, serial) smart_disk_state,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-smart
          alertname: SmartDiskWorn
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            (
              smart_disk_temperature_celsius > 70
              or smart_disk_temperature_celsius > 55 and on (job, instance, serial) smart_disk_info{medium="hdd"}
              or smart_disk_temperature_celsius and on (job, instance, serial) smart_disk_problem{problem="temperature"}
            )
            * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
            * on (instance, serial) group_left (pool, vdev) (
              topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                zfs_disk_info{serial!=""}
                or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
              ))
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance, serial) (
              smart_disk_temperature_celsius > 70 - 3
              or smart_disk_temperature_celsius > 55 - 3 and on (job, instance, serial) smart_disk_info{medium="hdd"}
            )
            and on (job, instance, serial) (
              gjallarhorn:alert:open{alertname="SmartDiskHot",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="SmartDiskHot",severity="warning"}[1d]) >= 1500
            ),
            "alert_id", "/", "job", "instance", "serial"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartDiskHot",severity="warning"}
            and on (job, instance, serial) (
              smart_disk_temperature_celsius and on (job, instance, serial) smart_disk_info
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartDiskHot",severity="warning"}
            and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
            unless on (job, instance, serial) smart_disk_info
            unless on (job, instance, serial) smart_disk_state,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-smart
          alertname: SmartDiskHot
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            (
              (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) and on (job, instance, serial) smart_disk_state{state="failed"}
              or (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) > 8 * 86400 and on (job, instance, serial) smart_disk_state{state="idle"}
              or (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) > 36 * 86400 and on (job, instance, serial) smart_disk_state{state="asleep"}
            )
            * on (job, instance, serial) group_left (name) topk by (job, instance, serial) (1, smart_disk_info)
            * on (instance, serial) group_left (pool, vdev) (
              topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                zfs_disk_info{serial!=""}
                or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
              ))
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            )
            * on (instance, serial) group_left (told_by) (
              label_replace(
                topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                  zfs_disk_info{serial!=""}
                  or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                  * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
                ))
                and on (instance, pool, vdev) zfs_vdev_damaged == 1,
                "told_by", "zfs_state", "", ""
              )
              or on (instance, serial) label_replace(
                topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
                  zfs_disk_info{serial!=""}
                  or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
                  * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
                ))
                and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
                "told_by", "zfs_errors", "", ""
              )
              or on (instance, serial) group by (instance, serial) (smart_disk_info)
            ),
            "alert_id", "/", "job", "instance", "serial"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartReadingOld",severity="warning"}
            and on (job, instance, serial) (
              time() - smart_disk_read_timestamp_seconds < 86400
              and on (job, instance, serial) smart_disk_state{state!="failed"} and on (job, instance, serial) smart_disk_info
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SmartReadingOld",severity="warning"}
            and on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
            unless on (job, instance, serial) smart_disk_info
            unless on (job, instance, serial) smart_disk_state,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-smart
          alertname: SmartReadingOld
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-smart"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-smart"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-smart"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-smart
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-smart"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-smart"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-smart"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-smart
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-smart"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-smart"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-smart"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-smart"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-smart"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-smart
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-smart"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-smart",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-smart"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-smart",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-smart"}
        labels:
          alert_group: gjallarhorn-smart
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-smart
        record: gjallarhorn:alert:evaluated
      - alert: SmartDiskFailing
        annotations:
          action: Check that there is a good backup. Then {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}`
            $labels.instance $labels.pool $labels.vdev) -}} connect a new disk and run `{{
            (first .).Labels.replace }}`. Leave the old one in until the resilver has finished
            {{- else }}copy what is on it to a new disk{{ end }}.
          description: 'Disks that report this often stop within days or weeks.{{ with query
            (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance
            $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }} {{- range query
            (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})`
            $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f"
            .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end
            }} Its full report: `sudo smartctl -a {{ with query (printf `smart_disk_info{instance=%q,serial=%q}`
            $labels.instance $labels.serial) }}{{ (first .).Labels.smartctl }}{{ else }}DISK{{
            end }}`.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartDiskFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartDiskFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartDiskFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartDiskFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }}, failing disk alert cleared'
          runbook_url: /runbooks/SmartDiskFailing
          summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }} {{ $problem := "" }} {{- with query (printf `smart_disk_problem{instance=%q,serial=%q,problem!="temperature"}`
            $labels.instance $labels.serial) }} {{- $problem = (. | sortByLabel "problem"
            | first).Labels.problem }}{{ end }} {{- if eq $problem "read_only" }}has become
            read-only {{- else if eq $problem "self_test" }}failed its self-test {{- else
            if eq $problem "spare" }}has few spare blocks left {{- else }}reports that it
            is failing{{ end }}. Replace it'
        expr: |-
          gjallarhorn:alert:value{alertname="SmartDiskFailing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SmartDiskFailing",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SmartErrorsGrowing
        annotations:
          action: 'Check the backup, then test the disk overnight: `sudo smartctl -t long
            {{ with query (printf `smart_disk_info{instance=%q,serial=%q}` $labels.instance
            $labels.serial) }}{{ (first .).Labels.smartctl }}{{ else }}DISK{{ end }}`. If
            the count grows again, {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}`
            $labels.instance $labels.pool $labels.vdev) -}} connect a new disk and run `{{
            (first .).Labels.replace }}`. Leave the old one in until the resilver has finished
            {{- else }}copy what is on it to a new disk{{ end }}.'
          description: 'The disk has counted more errors of its own within three days {{-
            range $place, $count := query (printf `smart_disk_errors{instance=%q,serial=%q,kind!="cable"}
            > 0` $labels.instance $labels.serial) | sortByLabel "kind" }} {{- if $place
            }},{{ else }}. In all:{{ end }} {{ printf "%.0f" $count.Value }} {{ $count.Labels.kind
            }}{{ end }}.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}`
            $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end
            }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})`
            $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f"
            .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end
            }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartErrorsGrowing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartErrorsGrowing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartErrorsGrowing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartErrorsGrowing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }}, new errors alert cleared'
          runbook_url: /runbooks/SmartErrorsGrowing
          summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }} has {{ printf "%.0f" $value }} new {{ if query (printf
            `max(smart_disk_errors_new{instance=%q,serial=%q,kind=~"reallocated|pending|uncorrectable"})
            == max(smart_disk_errors_new{instance=%q,serial=%q,kind!="cable"})` $labels.instance
            $labels.serial $labels.instance $labels.serial) }}bad sector{{ else }}media
            error{{ end }} {{- if ne $value 1.0 }}s{{ end }}. Plan a new disk'
        expr: |-
          gjallarhorn:alert:value{alertname="SmartErrorsGrowing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SmartErrorsGrowing",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SmartCableErrors
        annotations:
          action: Switch the host off, then reseat or replace the data cable of this disk,
            or move the disk to another bay.
          description: 'Data was damaged between the disk and its controller. A new disk
            would not help.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}`
            $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end
            }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})`
            $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f"
            .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end
            }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartCableErrors",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartCableErrors",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartCableErrors",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartCableErrors/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }}, cable alert cleared'
          runbook_url: /runbooks/SmartCableErrors
          summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }} has {{ printf "%.0f" $value }} new CRC {{ if eq
            $value 1.0 }}error{{ else }}errors{{ end }}. Check its cable'
        expr: |-
          gjallarhorn:alert:value{alertname="SmartCableErrors",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SmartCableErrors",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SmartDiskWorn
        annotations:
          action: Within the next weeks, {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}`
            $labels.instance $labels.pool $labels.vdev) -}} connect a new disk and run `{{
            (first .).Labels.replace }}`. Leave the old one in until the resilver has finished
            {{- else }}copy what is on it to a new disk{{ end }}.
          description: 'This SSD has used {{ $value }} % of the writes that it is made for.
            It may work for longer, or become read-only.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}`
            $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end
            }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})`
            $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f"
            .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end
            }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartDiskWorn",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartDiskWorn",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartDiskWorn",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartDiskWorn/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }}, wear alert cleared'
          runbook_url: /runbooks/SmartDiskWorn
          summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }} is {{ $value }} % worn. Plan a new disk'
        expr: |-
          gjallarhorn:alert:value{alertname="SmartDiskWorn",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SmartDiskWorn",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SmartDiskHot
        annotations:
          action: Check that the fans turn and that air reaches the disk. An NVMe disk may
            need a heat sink.
          description: 'For 25 min the disk has been near or outside the limit of its temperature.
            That shortens its life.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}`
            $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end
            }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})`
            $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f"
            .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end
            }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartDiskHot",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartDiskHot",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartDiskHot",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartDiskHot/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }}, heat alert cleared'
          runbook_url: /runbooks/SmartDiskHot
          summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }} is at {{ $value }} °C. Check fans and dust'
        expr: |-
          gjallarhorn:alert:value{alertname="SmartDiskHot",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SmartDiskHot",severity="warning"} >= 1500
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SmartReadingOld
        annotations:
          action: 'See the reason: `gjallarhorn-exporter explain smart`. If the disk only
            sleeps, list it under `smart: wake:` in the configuration.'
          description: 'The health of this disk is unknown, and its other SMART alerts cannot
            fire.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}`
            $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end
            }} {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})`
            $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f"
            .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end
            }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SmartReadingOld",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SmartReadingOld",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SmartReadingOld",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SmartReadingOld/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-smart"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}){{ with $labels.pool
            }} in pool {{ . }}{{ end }}, old SMART data alert cleared'
          runbook_url: /runbooks/SmartReadingOld
          summary: '{{ stripPort $labels.instance }}: no SMART data of disk ({{ $labels.name
            }}) for {{ reReplaceAll " .*" "" (humanizeDuration $value) }}. Run gjallarhorn-exporter
            explain smart'
        expr: |-
          gjallarhorn:alert:value{alertname="SmartReadingOld",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SmartReadingOld",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-watching
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-watching
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-watching"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-watching
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            up{job=~".*gjallarhorn-exporter.*"} == 0
            and on (job, instance)
            (
              last_over_time(gjallarhorn_role_expected{role="zfs"}[1d]) == 1
              or on (job, instance)
              (last_over_time(quorum_voters[1d]) unless on (cluster) quorum_voters)
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance) (
              up{job=~".*gjallarhorn-exporter.*"} == 0
            )
            and on (job, instance) (
              gjallarhorn:alert:open{alertname="ExporterDown",severity="critical"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ExporterDown",severity="critical"}[1d]) >= 600
            ),
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ExporterDown",severity="critical"}
            and on (job, instance) (
              up{job=~".*gjallarhorn-exporter.*"}
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ExporterDown",severity="critical"}
            and on () up,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: ExporterDown
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            up{job=~".*gjallarhorn-exporter.*"} == 0
            unless on (job, instance)
            gjallarhorn:alert:observed{alertname="ExporterDown",severity="critical",alert_state="fault"}
            unless on (instance)
            label_replace(
              max by (node) (quorum_peer_up) == 0 and on (node) quorum_member_info{role="voter"} == 1,
              "instance", "$1", "node", "(.+)"
            )
            or
            absent(up{job=~".*gjallarhorn-exporter.*"})
            # Once the alert fires, this keeps it firing.
            or on (job, instance) (
              up{job=~".*gjallarhorn-exporter.*"} == 0
              unless on (job, instance) ALERTS{alertname="ExporterDown",severity="critical"}
            )
            and on (job, instance) (
              gjallarhorn:alert:open{alertname="ExporterDown",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ExporterDown",severity="warning"}[1d]) >= 600
            ),
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ExporterDown",severity="warning"}
            and on (job, instance) (
              up{job=~".*gjallarhorn-exporter.*"} or group(up{job=~".*gjallarhorn-exporter.*"})
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ExporterDown",severity="warning"}
            and on () up,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: ExporterDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            gjallarhorn_role_expected{role="zfs"} == 1
            and on (job, instance, role)
            gjallarhorn_role_active == 0,
            "alert_id", "/", "job", "instance", "role"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RoleMissing",severity="critical"}
            and on (job, instance, role) (
              gjallarhorn_role_active == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RoleMissing",severity="critical"}
            and on (job, instance) gjallarhorn_role_expected
            unless on (job, instance, role) gjallarhorn_role_expected == 1,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: RoleMissing
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            gjallarhorn_role_expected{role!="zfs"} == 1
            and on (job, instance, role)
            gjallarhorn_role_active == 0,
            "alert_id", "/", "job", "instance", "role"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RoleMissing",severity="warning"}
            and on (job, instance, role) (
              gjallarhorn_role_active == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RoleMissing",severity="warning"}
            and on (job, instance) gjallarhorn_role_expected
            unless on (job, instance, role) gjallarhorn_role_expected == 1,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: RoleMissing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role="zfs"}) > 60
            # Once the alert fires, this keeps it firing.
            or on (job, instance, role, source) (
              gjallarhorn_source_blocked_seconds{role="zfs"} > 0
            )
            and on (job, instance, role, source) (
              gjallarhorn:alert:open{alertname="SourceBlocked",severity="critical"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="SourceBlocked",severity="critical"}[1d]) >= 60
            ),
            "alert_id", "/", "job", "instance", "role", "source"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SourceBlocked",severity="critical"}
            and on (job, instance, role, source) (
              gjallarhorn_source_blocked_seconds
              and on (job, instance, role, source, item) gjallarhorn_source_up
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SourceBlocked",severity="critical"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, role, source) (
              gjallarhorn_source_blocked_seconds
              unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: SourceBlocked
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role!="zfs"}) > 60
            # Once the alert fires, this keeps it firing.
            or on (job, instance, role, source) (
              gjallarhorn_source_blocked_seconds{role!="zfs"} > 0
            )
            and on (job, instance, role, source) (
              gjallarhorn:alert:open{alertname="SourceBlocked",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="SourceBlocked",severity="warning"}[1d]) >= 60
            ),
            "alert_id", "/", "job", "instance", "role", "source"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SourceBlocked",severity="warning"}
            and on (job, instance, role, source) (
              gjallarhorn_source_blocked_seconds
              and on (job, instance, role, source, item) gjallarhorn_source_up
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SourceBlocked",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, role, source) (
              gjallarhorn_source_blocked_seconds
              unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: SourceBlocked
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, role, source) (
              (
                time() - gjallarhorn_source_last_success_timestamp_seconds
                > 300 + 3 * (gjallarhorn_source_interval_seconds or 0 * gjallarhorn_source_last_success_timestamp_seconds)
              )
              or
              (
                gjallarhorn_source_up == 0
                unless gjallarhorn_source_last_success_timestamp_seconds
                unless on (job, instance, role, source, item)
                gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
                unless on (job, instance, role, source, item) (
                  gjallarhorn_source_state{role="pi",source="tag",state="denied"} == 1
                  and on (job, instance) gjallarhorn_source_up{role="pi",source="gencmd"} == 1
                )
              )
            )
            and on (job, instance, role) gjallarhorn_role_expected{role!="backup"} == 1
            unless on (job, instance, role, source) gjallarhorn_source_up{role="smart",source="disks"},
            "alert_id", "/", "job", "instance", "role", "source"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SourceStale",severity="warning"}
            and on (job, instance, role, source) (
              (
                gjallarhorn_source_up == 1
                or time() - gjallarhorn_source_last_success_timestamp_seconds <= 300
              )
              and on (job, instance, role) gjallarhorn_role_expected == 1
              # After a restart of the exporter, every item has to be tried first.
              unless on (job, instance, role, source) (gjallarhorn_source_blocked_seconds unless gjallarhorn_source_up)
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SourceStale",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, role, source) (
              gjallarhorn_source_blocked_seconds
              unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: SourceStale
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, role, source) (gjallarhorn_source_state{state="lost"}) == 1,
            "alert_id", "/", "job", "instance", "role", "source"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SourceLost",severity="warning"}
            and on (job, instance, role, source) (
              gjallarhorn_source_state
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SourceLost",severity="warning"}
            and on (job, instance) gjallarhorn_build_info
            unless on (job, instance, role, source) (
              gjallarhorn_source_blocked_seconds
              unless on (job, instance, role, source, item) gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
            ),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: SourceLost
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            gjallarhorn_series_dropped > 0,
            "alert_id", "/", "job", "instance", "role"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SeriesLeftOut",severity="warning"}
            and on (job, instance, role) (
              gjallarhorn_series_dropped
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="SeriesLeftOut",severity="warning"}
            and on (job, instance) gjallarhorn_build_info,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: SeriesLeftOut
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            sum by (job, instance, rule_group) (
              increase(prometheus_rule_evaluation_failures_total{rule_group=~".*gjallarhorn-.*"}[10m])
            ) > 0,
            "alert_id", "/", "job", "instance", "rule_group"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RulesFailing",severity="warning"}
            and on (job, instance, rule_group) (
              prometheus_rule_evaluation_failures_total
              and on (job, instance, rule_group) prometheus_rule_evaluation_failures_total offset 8m
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RulesFailing",severity="warning"}
            and on (job, instance) prometheus_rule_evaluation_failures_total
            unless on (job, instance, rule_group) prometheus_rule_evaluation_failures_total,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
          alertname: RulesFailing
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-watching"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-watching"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-watching"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-watching
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-watching"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-watching"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-watching"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-watching
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-watching"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-watching"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-watching"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-watching"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-watching"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-watching
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-watching"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-watching",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-watching"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-watching",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-watching"}
        labels:
          alert_group: gjallarhorn-watching
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-watching
        record: gjallarhorn:alert:evaluated
      - alert: ExporterDown
        annotations:
          action: '{{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort
            $labels.instance }}`. If it is, run there: `systemctl status gjallarhorn-exporter`.{{
            else }}Open the targets page of Prometheus. The name of the job must contain
            `gjallarhorn-exporter`.{{ end }}'
          description: '{{ if $labels.instance }}Prometheus has had no answer for 10 min.
            The host is down or cut off, or its exporter has stopped.{{ else }}No alert
            about pools, boards or the cluster can fire.{{ end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ExporterDown",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ExporterDown",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ExporterDown",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ExporterDown/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down
            alert cleared{{ else -}} prometheus: missing exporter job alert cleared{{ end
            }}'
          runbook_url: /runbooks/ExporterDown
          summary: '{{ if $labels.instance -}} {{ stripPort $labels.instance }}: exporter
            is not responding, this host is not monitored. Check power and network {{- else
            -}} prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check
            prometheus.yml {{- end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ExporterDown",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="ExporterDown",severity="critical"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: ExporterDown
        annotations:
          action: '{{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort
            $labels.instance }}`. If it is, run there: `systemctl status gjallarhorn-exporter`.{{
            else }}Open the targets page of Prometheus. The name of the job must contain
            `gjallarhorn-exporter`.{{ end }}'
          description: '{{ if $labels.instance }}Prometheus has had no answer for 10 min.
            The host is down or cut off, or its exporter has stopped.{{ else }}No alert
            about pools, boards or the cluster can fire.{{ end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ExporterDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ExporterDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ExporterDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ExporterDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down
            alert cleared{{ else -}} prometheus: missing exporter job alert cleared{{ end
            }}'
          runbook_url: /runbooks/ExporterDown
          summary: '{{ if $labels.instance -}} {{ stripPort $labels.instance }}: exporter
            is not responding, this host is not monitored. Check power and network {{- else
            -}} prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check
            prometheus.yml {{- end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ExporterDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ExporterDown",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: RoleMissing
        annotations:
          action: 'Load the module: `modprobe zfs`. If it is not found, the kernel was updated
            without it: `dkms autoinstall`.'
          description: This host had ZFS before, and now its kernel module is not loaded.
            No pool on it can be used or monitored.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RoleMissing",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RoleMissing",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RoleMissing",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RoleMissing/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: missing ZFS alert cleared'
          runbook_url: /runbooks/RoleMissing
          summary: '{{ stripPort $labels.instance }}: ZFS is not loaded any more, all its
            pools are unavailable. Run modprobe zfs'
        expr: |-
          gjallarhorn:alert:value{alertname="RoleMissing",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="RoleMissing",severity="critical"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: RoleMissing
        annotations:
          action: 'See what the exporter looks for: `gjallarhorn-exporter discover`.'
          description: The exporter monitored this on the host before and does not find
            it now. It was removed, or a container does not see the host's files.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RoleMissing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RoleMissing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RoleMissing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RoleMissing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: missing {{ $labels.role }} role alert
            cleared'
          runbook_url: /runbooks/RoleMissing
          summary: '{{ stripPort $labels.instance }}: nothing found for the {{ $labels.role
            }} role any more. Run gjallarhorn-exporter discover'
        expr: |-
          gjallarhorn:alert:value{alertname="RoleMissing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="RoleMissing",severity="warning"} >= 600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SourceBlocked
        annotations:
          action: Run `dmesg -T | tail -50` and look for a disk that is named again and
            again. Do not run `zpool` or `zfs` yet, they would hang too.
          description: A call from the exporter to ZFS does not return ({{ $labels.source
            }}). Most often a disk or controller neither answers nor reports an error.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SourceBlocked",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SourceBlocked",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SourceBlocked",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SourceBlocked/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: ZFS hang alert cleared'
          runbook_url: /runbooks/SourceBlocked
          summary: '{{ stripPort $labels.instance }}: ZFS has not responded for {{ humanizeDuration
            $value }}, a disk may be dead. Check dmesg -T'
        expr: |-
          gjallarhorn:alert:value{alertname="SourceBlocked",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="SourceBlocked",severity="critical"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: SourceBlocked
        annotations:
          action: Run `dmesg -T | tail -50` and look for errors of the disk or the firmware.
          description: A call from the exporter to the kernel does not return. Its metrics
            are dropped after a few minutes, and alerts that need them cannot fire.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SourceBlocked",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SourceBlocked",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SourceBlocked",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SourceBlocked/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source
            }}, hanging read alert cleared'
          runbook_url: /runbooks/SourceBlocked
          summary: '{{ stripPort $labels.instance }}: reading {{ $labels.role }} {{ $labels.source
            }} has hung for {{ humanizeDuration $value }}, its alerts may not fire. Check
            dmesg -T'
        expr: |-
          gjallarhorn:alert:value{alertname="SourceBlocked",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SourceBlocked",severity="warning"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SourceStale
        annotations:
          action: 'See the reason: `gjallarhorn-exporter explain {{ $labels.role }}`.'
          description: The exporter cannot read {{ $labels.source }}. Old metrics are dropped,
            and alerts that need them cannot fire.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SourceStale",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SourceStale",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SourceStale",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SourceStale/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source
            }}, missing data alert cleared'
          runbook_url: /runbooks/SourceStale
          summary: '{{ stripPort $labels.instance }}: no {{ if ne $labels.role "quorum"
            }}{{ $labels.role }} {{ end }}{{ $labels.source }} data {{ if gt $value 0.0
            }}for {{ humanizeDuration $value }}{{ else }}since the exporter started{{ end
            }} {{- with query (printf `count by (state) (gjallarhorn_source_state{instance=%q,role=%q,source=%q,state!="ok"}
            == 1)` $labels.instance $labels.role $labels.source) }} ({{ with . | sortByLabel
            "state" | first }}{{ .Labels.state }}{{ end }}){{ end -}} . Run gjallarhorn-exporter
            explain {{ $labels.role }}'
        expr: |-
          gjallarhorn:alert:value{alertname="SourceStale",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SourceStale",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SourceLost
        annotations:
          action: 'Check for a kernel crash: `dmesg -T | grep -iE ''oops|BUG|killed''`.
            If there is none: `systemctl restart gjallarhorn-exporter`.'
          description: 'The child process that makes the kernel calls is gone. The exporter
            does not start a new one by itself: after a kernel crash it would hang.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SourceLost",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SourceLost",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SourceLost",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SourceLost/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source
            }}, dead helper alert cleared'
          runbook_url: /runbooks/SourceLost
          summary: '{{ stripPort $labels.instance }}: helper process for {{ $labels.role
            }} {{ $labels.source }} died. Check dmesg -T, then restart the exporter'
        expr: |-
          gjallarhorn:alert:value{alertname="SourceLost",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SourceLost",severity="warning"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: SeriesLeftOut
        annotations:
          action: 'See which: ask Prometheus for `gjallarhorn_series_left_out`. Then let
            the role watch less, or report it as a bug if that finds nothing.'
          description: '{{ range query (printf `topk(1, gjallarhorn_series_left_out{instance=%q,role=%q})`
            $labels.instance $labels.role) }}The role has more series than its limit, above
            all of {{ .Labels.family }}. {{ end -}} Alerts and dashboards cannot show what
            is not on the exporter''s page.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SeriesLeftOut",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SeriesLeftOut",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SeriesLeftOut",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SeriesLeftOut/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.role }}, left-out series alert
            cleared'
          runbook_url: /runbooks/SeriesLeftOut
          summary: '{{ stripPort $labels.instance }}: {{ printf "%.0f" $value }} {{ $labels.role
            }} series left out, alerts may be missing. Run gjallarhorn-exporter explain
            {{ $labels.role }}'
        expr: |-
          gjallarhorn:alert:value{alertname="SeriesLeftOut",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="SeriesLeftOut",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: RulesFailing
        annotations:
          action: Find the error on the rules page of Prometheus, or with `journalctl -u
            prometheus`.
          description: Prometheus cannot evaluate some of Gjallarhorn's rules, most often
            because two jobs scrape the same host.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RulesFailing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RulesFailing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RulesFailing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RulesFailing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-watching"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^.*;" "" $labels.rule_group
            }}, failing rules alert cleared'
          runbook_url: /runbooks/RulesFailing
          summary: '{{ stripPort $labels.instance }}: rules in {{ reReplaceAll "^.*;" ""
            $labels.rule_group }} fail, alerts may be missing. Run journalctl -u prometheus'
        expr: |-
          gjallarhorn:alert:value{alertname="RulesFailing",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="RulesFailing",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: Watchdog
        annotations:
          action: Nothing to do. If it stops, check Prometheus and Alertmanager.
          description: A test alert that always fires. If it no longer arrives, real alerts
            do not arrive either.
          evidence: |-
            {{ $now := query "floor(vector(time()))" | first | value | printf "%.0f" -}}
            running {{ $now }} {{ query `floor(max(ALERTS_FOR_STATE{alertname="Watchdog",severity="info"}) or vector(time()))` | first | value | printf "%.0f" }} Watchdog
            {{- range query `floor(bottomk(100, (gjallarhorn:alert:last_seen{severity!="info"} > 0 or (gjallarhorn:alert:last_seen > 0) + 1e10) and on (alertname, severity, alert_id) gjallarhorn:alert:state{alert_state="no_data"}) % 1e10)` }}
            no_data {{ $now }} {{ printf "%.0f" .Value }} {{ .Labels.alertname }}/{{ .Labels.severity }}/{{ reReplaceAll "[[:cntrl:]]" "?" .Labels.alert_id }}
            {{- end }}
            {{- range query `floor(topk(100, (last_over_time(gjallarhorn:alert:state{alert_state=~"healthy|removed|expired",severity!="info"}[6h]) + 1e10 or last_over_time(gjallarhorn:alert:state{alert_state=~"healthy|removed|expired",severity="info"}[6h])) unless on (alertname, severity, alert_id) gjallarhorn:alert:last_seen > 0) % 1e10)` }}
            {{ .Labels.alert_state }} {{ printf "%.0f %.0f" .Value .Value }} {{ .Labels.alertname }}/{{ .Labels.severity }}/{{ reReplaceAll "[[:cntrl:]]" "?" .Labels.alert_id }}
            {{- end }}
          over: 'prometheus: heartbeat lost, always-on alert cleared'
          runbook_url: /runbooks/Watchdog
          summary: 'prometheus: alerts get from the rules to the router (heartbeat, always
            on)'
        expr: vector(1)
        labels:
          severity: info
    -
      name: gjallarhorn-router
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-router"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-router
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            up{job=~".*gjallarhorn-router.*"} == 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterDown",severity="critical"}
            and on (job, instance) (
              up{job=~".*gjallarhorn-router.*"}
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterDown",severity="critical"}
            and on () up,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-router
          alertname: RouterDown
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            absent(up{job=~".*gjallarhorn-router.*"}),
            "alert_id", "/"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterDown",severity="warning"}
            and on () (
              up{job=~".*gjallarhorn-router.*"}
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-router
          alertname: RouterDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, target) (gjallarhorn_router_oldest_undelivered_seconds) > 120,
            "alert_id", "/", "job", "instance", "target"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterOldestUndelivered",severity="warning"}
            and on (job, instance, target) (
              gjallarhorn_router_oldest_undelivered_seconds
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterOldestUndelivered",severity="warning"}
            and on (job, instance) gjallarhorn_router_journal_up
            unless on (job, instance, target) gjallarhorn_router_target_up,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-router
          alertname: RouterOldestUndelivered
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            min by (job, instance, target) (gjallarhorn_router_target_up) == 0,
            "alert_id", "/", "job", "instance", "target"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterTargetDown",severity="warning"}
            and on (job, instance, target) (
              gjallarhorn_router_target_up
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterTargetDown",severity="warning"}
            and on (job, instance) gjallarhorn_router_journal_up
            unless on (job, instance, target) gjallarhorn_router_target_up,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-router
          alertname: RouterTargetDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            min by (job, instance) (gjallarhorn_router_journal_up) == 0,
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterJournalDown",severity="warning"}
            and on (job, instance) (
              gjallarhorn_router_journal_up
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-router
          alertname: RouterJournalDown
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance) (
              gjallarhorn_router_dead_letters_total > min_over_time(gjallarhorn_router_dead_letters_total[1h])
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance) (
              last_over_time(gjallarhorn:alert:value{alertname="RouterDeadLetters",severity="warning"}[1d])
              and on (job, instance) (increase(gjallarhorn_router_dead_letters_total[1h]) > 0 and gjallarhorn_router_dead_letters_total)
            )
            and on (job, instance) gjallarhorn:alert:open{alertname="RouterDeadLetters",severity="warning"},
            "alert_id", "/", "job", "instance"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="RouterDeadLetters",severity="warning"}
            and on (job, instance) (
              gjallarhorn_router_dead_letters_total
              and on (job, instance) gjallarhorn_router_dead_letters_total offset 15m
            ),
            "alert_state", "healthy", "", ""
          )
        labels:
          alert_group: gjallarhorn-router
          alertname: RouterDeadLetters
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-router"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-router"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-router"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-router
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-router"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-router"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-router"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-router
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-router"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-router"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-router"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-router"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-router"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-router
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-router"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-router",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-router"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-router",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-router"}
        labels:
          alert_group: gjallarhorn-router
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-router
        record: gjallarhorn:alert:evaluated
      - alert: RouterDown
        annotations:
          action: 'On {{ stripPort $labels.instance }}: `systemctl status gjallarhorn-router`,
            then `journalctl -u gjallarhorn-router -n 50`.'
          description: Alertmanager keeps retrying, so no alert is lost, but nobody is notified
            until the router is back. This mail was sent by Alertmanager itself.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterDown",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterDown",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterDown",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterDown/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: router down alert cleared'
          runbook_url: /runbooks/RouterDown
          summary: '{{ stripPort $labels.instance }}: alert router is not responding, no
            alert is delivered. Start gjallarhorn-router'
        expr: |-
          gjallarhorn:alert:value{alertname="RouterDown",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="RouterDown",severity="critical"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: RouterDown
        annotations:
          action: Open the targets page of Prometheus. The name of the job must contain
            `gjallarhorn-router`.
          description: Alerts may still be delivered, but Prometheus does not monitor the
            router that delivers them.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: 'prometheus: missing router job alert cleared'
          runbook_url: /runbooks/RouterDown
          summary: 'prometheus: no gjallarhorn-router is scraped, nobody sees it fail. Check
            prometheus.yml'
        expr: |-
          gjallarhorn:alert:value{alertname="RouterDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="RouterDown",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: RouterOldestUndelivered
        annotations:
          action: 'See the reason: `gjallarhorn-router explain`, or `journalctl -u gjallarhorn-router
            -n 50`.'
          description: The router cannot deliver to {{ $labels.target }} at the moment.
            It keeps retrying and marks the message as late.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterOldestUndelivered",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterOldestUndelivered",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterOldestUndelivered",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterOldestUndelivered/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.target }}, late messages alert
            cleared'
          runbook_url: /runbooks/RouterOldestUndelivered
          summary: '{{ stripPort $labels.instance }}: a message to {{ $labels.target }}
            has been waiting for {{ humanizeDuration $value }}. Run gjallarhorn-router explain'
        expr: |-
          gjallarhorn:alert:value{alertname="RouterOldestUndelivered",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="RouterOldestUndelivered",severity="warning"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: RouterTargetDown
        annotations:
          action: 'See the reason: `journalctl -u gjallarhorn-router -n 50`. Fix the address
            or password, then test it: `gjallarhorn-router send-test`.'
          description: '{{ $labels.target }} rejects messages for a reason that retrying
            does not fix: the webhook was deleted, or the password is wrong. No alert gets
            there until this is fixed.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterTargetDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterTargetDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterTargetDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterTargetDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: {{ $labels.target }}, rejected messages
            alert cleared'
          runbook_url: /runbooks/RouterTargetDown
          summary: '{{ stripPort $labels.instance }}: {{ $labels.target }} rejects all messages.
            Check its webhook address or password'
        expr: |-
          gjallarhorn:alert:value{alertname="RouterTargetDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="RouterTargetDown",severity="warning"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: RouterJournalDown
        annotations:
          action: 'Check whether the disk is full or read-only: `df -h /var/lib/gjallarhorn-router`,
            `dmesg -T | tail -50`.'
          description: Alerts are still delivered from memory, and Alertmanager is asked
            to send them again. Do not restart the router until the disk works.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterJournalDown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterJournalDown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterJournalDown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterJournalDown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: router journal alert cleared'
          runbook_url: /runbooks/RouterJournalDown
          summary: '{{ stripPort $labels.instance }}: alert router cannot write to disk,
            a restart would lose alerts. Check df -h and dmesg'
        expr: |-
          gjallarhorn:alert:value{alertname="RouterJournalDown",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="RouterJournalDown",severity="warning"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: RouterDeadLetters
        annotations:
          action: 'Read the messages and the reason: `gjallarhorn-router explain`.'
          description: The target rejected the message for good, or could not be reached
            for a whole day. Nobody was notified.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="RouterDeadLetters",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="RouterDeadLetters",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="RouterDeadLetters",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} RouterDeadLetters/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-router"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: undelivered messages alert cleared'
          runbook_url: /runbooks/RouterDeadLetters
          summary: '{{ stripPort $labels.instance }}: {{ $value }} {{ if eq $value 1.0 }}message{{
            else }}messages{{ end }} could not be delivered, the router gave up. Run gjallarhorn-router
            explain'
        expr: |-
          gjallarhorn:alert:value{alertname="RouterDeadLetters",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="RouterDeadLetters",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-zfs-io
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-zfs-io
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-zfs-io"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-zfs-io
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            zfs_vdev_slowdown_ratio
            * on (job, instance, pool, vdev) group_left (name, serial)
            topk by (job, instance, pool, vdev) (1, zfs_disk_info) >= 3
            and on (job, instance, pool, vdev) zfs_vdev_slowdown_ratio offset 10m >= 3
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool, vdev) (
              zfs_vdev_slowdown_ratio
              * on (job, instance, pool, vdev) group_left (name, serial)
              topk by (job, instance, pool, vdev) (1, zfs_disk_info) > 2
            )
            and on (job, instance, pool, vdev) (
              gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsDiskLagging",severity="warning"}[1d]) >= 3000
            ),
            "alert_id", "/", "job", "instance", "pool", "vdev"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning"}
            and on (job, instance, pool, vdev) (
              zfs_vdev_slowdown_ratio
              * on (job, instance, pool, vdev) group_left (name, serial)
              topk by (job, instance, pool, vdev) (1, zfs_disk_info) < 3
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds
            or gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning"} and on (job, instance, pool) zfs_disk_info
            unless on (job, instance, pool, vdev) zfs_disk_info,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs-io
          alertname: ZfsDiskLagging
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs-io"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs-io"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-zfs-io
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs-io"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-zfs-io"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs-io"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-zfs-io
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-zfs-io"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-zfs-io"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs-io
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs-io"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs-io",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-zfs-io",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-zfs-io"}
        labels:
          alert_group: gjallarhorn-zfs-io
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-zfs-io
        record: gjallarhorn:alert:evaluated
      - alert: ZfsDiskLagging
        annotations:
          action: 'Check its cable, and look for resets: `dmesg -T | tail -50`. If it stays
            slow, replace it {{- range query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q})`
            $labels.job $labels.instance $labels.pool $labels.vdev) -}} : `{{ .Labels.replace
            }}`{{ end }}.'
          description: For an hour, this disk has taken at least 3 times as long as the
            other disks of its vdev. It slows down the whole pool, and may be about to fail.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDiskLagging",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDiskLagging",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDiskLagging",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDiskLagging/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs-io"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{
            $labels.pool }}, latency alert cleared'
          runbook_url: /runbooks/ZfsDiskLagging
          summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool
            {{ $labels.pool }} is {{ printf "%.0f" $value }} times slower than its neighbours'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsDiskLagging",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsDiskLagging",severity="warning"} >= 3000
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-zfs
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-zfs
      rules:
      - expr: |-
          # The alerts that were open after the last evaluation, and when each fault was last seen.
          last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-zfs"}[1d]) >= 0
        labels:
          alert_group: gjallarhorn-zfs
        record: gjallarhorn:alert:open
      - expr: |-
          label_replace(label_join(
            zfs_pool_state{state="suspended"} == 1,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolSuspended",severity="critical"}
            and on (job, instance, pool) (
              zfs_pool_state{state="suspended"}
              unless on (job, instance, pool) zfs_pool_state{state!~"online|degraded"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolSuspended",severity="critical"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsPoolSuspended
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, pool) (zfs_pool_state{state=~"faulted|unavail|removed|offline|split"}) == 1
            or
            (
              max by (job, instance, pool) (zfs_pool_state{state="transitioning"}) == 1
              and on (job, instance, pool) zfs_pool_redundancy_remaining < 0
            )
            or
            max by (job, instance, pool) (
              min_over_time(zfs_pool_state{state="transitioning"}[10m]) == 1
              and on (job, instance, pool) zfs_pool_state{state="transitioning"} == 1
              and on (job, instance, pool) zfs_pool_state{state="transitioning"} offset 10m == 1
              unless on (job, instance, pool) zfs_pool_redundancy_remaining
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool) (
              zfs_pool_state{state="transitioning"} == 1
            )
            and on (job, instance, pool) gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical"},
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical"}
            and on (job, instance, pool) (
              zfs_pool_state
              unless on (job, instance, pool) zfs_pool_state{state!~"online|degraded"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds
            or gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical"} and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsPoolUnavailable
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            zfs_pool_txg_syncing_seconds > 60,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolStalled",severity="critical"}
            and on (job, instance, pool) (
              zfs_pool_txg_syncing_seconds
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolStalled",severity="critical"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsPoolStalled
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            zfs_pool_imported == 0,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolMissing",severity="critical"}
            and on (job, instance, pool) (
              zfs_pool_imported
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolMissing",severity="critical"}
            and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) zfs_pool_expected,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsPoolMissing
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            time() - zfs_pool_removed_timestamp_seconds < 3600,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolRemoved",severity="info"}
            and on (job, instance, pool) (
              zfs_pool_removed_timestamp_seconds or zfs_pool_state
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolRemoved",severity="info"}
            and on (job, instance) zfs_up == 1,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsPoolRemoved
          severity: info
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            min by (job, instance, pool, vdev) (
              zfs_vdev_redundancy_remaining
              and on (job, instance, pool, vdev) zfs_vdev_redundancy_designed > 0
            ) <= 0
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool, vdev) (
              min by (job, instance, pool, vdev) (
                zfs_vdev_redundancy_remaining and on (job, instance, pool, vdev) zfs_vdev_info{type="mirror"}
              ) <= 0
            )
            and on (job, instance, pool, vdev) gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical"},
            "alert_id", "/", "job", "instance", "pool", "vdev"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical"}
            and on (job, instance, pool, vdev) (zfs_vdev_redundancy_remaining and zfs_vdev_redundancy_designed)
            or gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical"} and on (job, instance, pool) (zfs_pool_redundancy_remaining and on (job, instance, pool) zfs_vdev_redundancy_designed)
            unless on (job, instance, pool, vdev) (zfs_vdev_redundancy_remaining or zfs_vdev_redundancy_designed),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsRedundancyExhausted
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            zfs_pool_state{state="degraded"} == 1
            unless on (job, instance, pool) (
              min_over_time(zfs_pool_state{state="degraded"}[1m]) == 0
              unless on (job, instance, pool) zfs_pool_redundancy_remaining
            )
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool) (
              zfs_pool_state{state!~"online|transitioning"} == 1
            )
            and on (job, instance, pool) (
              gjallarhorn:alert:open{alertname="ZfsPoolDegraded",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsPoolDegraded",severity="warning"}[1d]) >= 15
            ),
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolDegraded",severity="warning"}
            and on (job, instance, pool) (
              zfs_pool_state{state="degraded"} == 0
              unless on (job, instance, pool) zfs_pool_state{state!~"online|degraded"} == 1
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolDegraded",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsPoolDegraded
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            zfs_pool_data_errors > 0,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDataErrors",severity="critical"}
            and on (job, instance, pool) (
              zfs_pool_data_errors
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDataErrors",severity="critical"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsDataErrors
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            (
              sum by (job, instance, pool, vdev) (max by (job, instance, pool, vdev, type) (zfs_vdev_errors_total{type=~"read|write|checksum"}))
              * on (job, instance, pool, vdev) group_left (disk) max by (job, instance, pool, vdev, disk) (zfs_vdev_info{type=~"disk|file"})
            )
            * on (job, instance, pool, vdev) group_left (state) (
              max by (job, instance, pool, vdev, state) (zfs_vdev_state{state="degraded"} == 1)
              or on (job, instance, pool, vdev) max by (job, instance, pool, vdev) (zfs_vdev_state{state="online"} == 1)
            )
            > 0
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool, vdev) (
              sum by (job, instance, pool, vdev) (max by (job, instance, pool, vdev, type) (zfs_vdev_errors_total{type=~"read|write|checksum"}))
              * on (job, instance, pool, vdev) group_left (disk) max by (job, instance, pool, vdev, disk) (zfs_vdev_info{type=~"disk|file"}) > 0
            )
            and on (job, instance, pool, vdev) (
              gjallarhorn:alert:open{alertname="ZfsDeviceErrors",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsDeviceErrors",severity="warning"}[1d]) >= 120
            ),
            "alert_id", "/", "job", "instance", "pool", "vdev"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDeviceErrors",severity="warning"}
            and on (job, instance, pool) zfs_vdev_errors_total
            and on (job, instance, pool) zfs_vdev_info,
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDeviceErrors",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsDeviceErrors
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            (
              zfs_vdev_slow_ios_total
              * on (job, instance, pool, vdev) group_left (disk) max by (job, instance, pool, vdev, disk) (zfs_vdev_info{type=~"disk|file"})
            )
            - on (job, instance, pool, vdev) group_left ()
            min by (job, instance, pool, vdev) (min_over_time(zfs_vdev_slow_ios_total[1h]))
            > 0
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool, vdev) (
              last_over_time(gjallarhorn:alert:value{alertname="ZfsDiskSlow",severity="warning"}[1d])
              and on (job, instance, pool, vdev) (increase(zfs_vdev_slow_ios_total[1h]) > 0 and zfs_vdev_slow_ios_total)
            )
            and on (job, instance, pool, vdev) gjallarhorn:alert:open{alertname="ZfsDiskSlow",severity="warning"},
            "alert_id", "/", "job", "instance", "pool", "vdev"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDiskSlow",severity="warning"}
            and on (job, instance, pool) zfs_vdev_slow_ios_total
            and on (job, instance, pool) zfs_vdev_slow_ios_total offset 15m
            and on (job, instance, pool) zfs_vdev_info,
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsDiskSlow",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsDiskSlow
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            max by (job, instance, pool, vdev) (zfs_vdev_state{state=~"closed|offline|removed|cant_open|faulted"})
            * on (job, instance, pool, vdev) group_left (class, disk)
            max by (job, instance, pool, vdev, class, disk) (zfs_vdev_info{class=~"spare|cache"})
            == 1
            unless on (job, instance, pool, vdev) zfs_vdev_aux{reason="spared"},
            "alert_id", "/", "job", "instance", "pool", "vdev"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsSpareFailed",severity="warning"}
            and on (job, instance, pool) zfs_vdev_state
            and on (job, instance, pool) zfs_vdev_info,
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsSpareFailed",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsSpareFailed
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            zfs_scan_active{function="resilver"} == 1
            and on (job, instance, pool)
            max by (job, instance, pool) (changes(zfs_scan_issued_bytes{function="resilver"}[15m])) == 0,
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsResilverStalled",severity="warning"}
            and on (job, instance, pool) (
              zfs_scan_active{function!="resilver"}
              or zfs_scan_active{function="resilver"} == 0
              or changes(zfs_scan_issued_bytes{function="resilver"}[15m]) > 0
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsResilverStalled",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsResilverStalled
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            floor((time() - (
              zfs_pool_last_scrub_completed_timestamp_seconds
              or on (job, instance, pool)
              (zfs_pool_first_seen_timestamp_seconds and on (job, instance, pool) zfs_pool_info)
              or on (job, instance, pool)
              (
                zfs_pool_first_seen_timestamp_seconds and on (job, instance) zfs_up == 1
                unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_removed_timestamp_seconds)
              )
            )) / 86400) >= 35
            unless on (job, instance, pool)
            (
              last_over_time(zfs_scan_active{function="scrub"}[1h]) == 1
              unless on (job, instance, pool) last_over_time(zfs_scan_paused{function="scrub"}[1h]) == 1
            ),
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsScrubOverdue",severity="warning"}
            and on (job, instance, pool) (
              zfs_pool_last_scrub_completed_timestamp_seconds
              or on (job, instance, pool)
              (zfs_pool_first_seen_timestamp_seconds and on (job, instance, pool) zfs_pool_info)
              or on (job, instance, pool)
              (
                zfs_pool_first_seen_timestamp_seconds and on (job, instance) zfs_up == 1
                unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_removed_timestamp_seconds)
              )
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsScrubOverdue",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds
            or gjallarhorn:alert:open{alertname="ZfsScrubOverdue",severity="warning"} and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_first_seen_timestamp_seconds),
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsScrubOverdue
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            floor(100 * (
              1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
              or zfs_pool_allocated_bytes / zfs_pool_size_bytes
              unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
            )) >= 90
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool) (
              floor(100 * (
                1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
                or zfs_pool_allocated_bytes / zfs_pool_size_bytes
                unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
              )) >= 88
            )
            and on (job, instance, pool) (
              gjallarhorn:alert:open{alertname="ZfsPoolCapacity",severity="warning"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsPoolCapacity",severity="warning"}[1d]) >= 900
            ),
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolCapacity",severity="warning"}
            and on (job, instance, pool) (
              floor(100 * (
                1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
                or zfs_pool_allocated_bytes / zfs_pool_size_bytes
                unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
              ))
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolCapacity",severity="warning"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsPoolCapacity
          severity: warning
        record: gjallarhorn:alert:observed
      - expr: |-
          label_replace(label_join(
            floor(100 * (
              1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
              or zfs_pool_allocated_bytes / zfs_pool_size_bytes
              unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
            )) >= 95
            and on (job, instance, pool)
            (
              zfs_pool_available_bytes + 12 * 3600 * deriv(zfs_pool_available_bytes[6h])
              or
              zfs_pool_size_bytes - clamp_max(zfs_pool_size_bytes / 32, 128 * 2^30)
              - zfs_pool_allocated_bytes - 12 * 3600 * deriv(zfs_pool_allocated_bytes[6h])
            ) <= 0.001 * zfs_pool_size_bytes
            # Once the alert fires, this keeps it firing.
            or on (job, instance, pool) (
              floor(100 * (
                1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
                or zfs_pool_allocated_bytes / zfs_pool_size_bytes
                unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
              )) >= 94
            )
            and on (job, instance, pool) (
              gjallarhorn:alert:open{alertname="ZfsPoolFull",severity="critical"}
              and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsPoolFull",severity="critical"}[1d]) >= 300
            ),
            "alert_id", "/", "job", "instance", "pool"
          ), "alert_state", "fault", "", "")
          # Without the fault, an alert ends only if data shows health.
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolFull",severity="critical"}
            and on (job, instance, pool) (
              floor(100 * (
                1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
                or zfs_pool_allocated_bytes / zfs_pool_size_bytes
                unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
              ))
            ),
            "alert_state", "healthy", "", ""
          )
          or on (alert_id) label_replace(
            gjallarhorn:alert:open{alertname="ZfsPoolFull",severity="critical"}
            and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
            "alert_state", "removed", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
          alertname: ZfsPoolFull
          severity: critical
        record: gjallarhorn:alert:observed
      - expr: |-
          # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
          last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs"}[1d]) + (
            time() - gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"}
            <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]) + 1 or vector(150)))
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms])
            or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"}
          )
          # A new fault. If a plain rule of an earlier release had it, its time counts.
          or on (alertname, severity, alert_id) (
            0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms])))
            + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
          )
          or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms])))
        labels:
          alert_group: gjallarhorn-zfs
        record: gjallarhorn:alert:lasted
      - expr: |-
          # The last value of each fault, until health is seen.
          (
            0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs"} + on (alertname, severity, alert_id) group_left ()
            max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms]))
            or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-zfs"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs"}
          )
          unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"healthy"}[1ms])
        labels:
          alert_group: gjallarhorn-zfs
        record: gjallarhorn:alert:value
      - expr: |-
          # The state of each alert, with its value, or with the time if it ends now.
          label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"healthy"}[1ms]),
            "alert_state", "healthy", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-zfs"}
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault|clearing"}[1ms]),
            "alert_state", "fault", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"} + time()
            and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"removed"}[1ms])
            and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"removed"} offset 5m,
            "alert_state", "removed", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"} < time() - 604800) + time(),
            "alert_state", "expired", "", ""
          )
          or on (alertname, severity, alert_id) label_replace(
            gjallarhorn:alert:value{alert_group="gjallarhorn-zfs"},
            "alert_state", "no_data", "", ""
          )
        labels:
          alert_group: gjallarhorn-zfs
        record: gjallarhorn:alert:state
      - expr: |-
          # When each fault was last seen; -1 if its alert ends now.
          0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-zfs"} + time()
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-zfs",alert_state=~"fault"}[1ms])
          or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"} - 1
          and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-zfs",alert_state=~"healthy|removed|expired"}[1ms])
          or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-zfs"}
        labels:
          alert_group: gjallarhorn-zfs
        record: gjallarhorn:alert:last_seen
      - expr: vector(time())
        labels:
          alert_group: gjallarhorn-zfs
        record: gjallarhorn:alert:evaluated
      - alert: ZfsPoolSuspended
        annotations:
          action: 'Reconnect the disks (cable, power, enclosure), then run `zpool clear
            {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Do not reboot before
            that: unsaved writes are still in memory.'
          description: 'Too many disks of {{ $labels.pool }} failed at once. ZFS holds all
            writes until they are back, and programs that write to the pool hang. Data already
            on disk is safe. {{- with query (printf `topk(12, zfs_disk_info{job=%q,instance=%q,pool=%q}
            and on (vdev) (zfs_vdev_damaged{job=%q,instance=%q,pool=%q} or zfs_vdev_errors_total{job=%q,instance=%q,pool=%q,type=~"read|write"}
            > 0))` $labels.job $labels.instance $labels.pool $labels.job $labels.instance
            $labels.pool $labels.job $labels.instance $labels.pool) }} Failed: {{ range
            $at, $disk := sortByLabel "name" . }}{{ if $at }}; {{ end }}{{ .Labels.name
            }}{{ end }}.{{ end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolSuspended",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolSuspended",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolSuspended",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolSuspended/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, SUSPENDED alert
            cleared'
          runbook_url: /runbooks/ZfsPoolSuspended
          summary: |-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} SUSPENDED, all writes stopped {{- range query (printf `
              topk(1, count by (group) (label_replace(
                zfs_vdev_damaged{instance=%q,pool=%q} == 1
                or on (vdev)
                sum by (vdev) (zfs_vdev_errors_total{instance=%q,pool=%q,type=~"read|write"}) > 0
                and on (vdev) zfs_vdev_info{instance=%q,pool=%q,type=~"disk|file"},
                "group", "$1", "vdev", "([^/]+)/.*"
              )))` $labels.instance $labels.pool $labels.instance $labels.pool $labels.instance $labels.pool) -}}
            , {{ .Value }} {{ if eq .Value 1.0 }}disk{{ else }}disks{{ end }}{{ with .Labels.group }} of {{ . }}{{ end }} failed {{- else }}. Check disk cables and power{{ end }}
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolSuspended",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolSuspended",severity="critical"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: ZfsPoolUnavailable
        annotations:
          action: 'See which disks are missing: `ls -l /dev/disk/by-id`. Reconnect them
            (cable, power), then run `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool
            }}`.'
          description: '{{ $labels.pool }} has fewer disks than it needs, or its metadata
            is damaged. Nothing on it can be read until the disks are back. {{- with query
            (printf `topk(12, zfs_disk_info{job=%q,instance=%q,pool=%q} and on (vdev) (zfs_vdev_damaged{job=%q,instance=%q,pool=%q}
            or zfs_vdev_errors_total{job=%q,instance=%q,pool=%q,type=~"read|write"} > 0))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $labels.job $labels.instance $labels.pool) }} Failed: {{ range $at, $disk :=
            sortByLabel "name" . }}{{ if $at }}; {{ end }}{{ .Labels.name }}{{ end }}.{{
            end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolUnavailable",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolUnavailable",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolUnavailable",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolUnavailable/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, UNAVAILABLE
            alert cleared'
          runbook_url: /runbooks/ZfsPoolUnavailable
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} cannot be
            opened, its data is unavailable {{- range query (printf `count(zfs_vdev_damaged{instance=%q,pool=%q}
            == 1)` $labels.instance $labels.pool) -}} . {{ .Value }} {{ if eq .Value 1.0
            }}disk is{{ else }}disks are{{ end }} missing {{- else }}. Check cables and
            power{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolUnavailable",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolUnavailable",severity="critical"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: ZfsPoolStalled
        annotations:
          action: Do not run `zpool` yet, it may hang too. Run `dmesg -T | tail -50`, then
            reseat or power-cycle the disk that is named there.
          description: The disks of {{ $labels.pool }} neither answer nor report an error,
            so `zpool status` still says ONLINE. Programs that write to the pool hang.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolStalled",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolStalled",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolStalled",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolStalled/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stuck write
            alert cleared'
          runbook_url: /runbooks/ZfsPoolStalled
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not responding,
            write stuck for {{ humanizeDuration $value }}. Check cable and controller'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolStalled",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolStalled",severity="critical"} >= 60
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: ZfsPoolMissing
        annotations:
          action: 'See which pools can be imported: `zpool import`. Then run `zpool import
            {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.'
          description: '{{ $labels.pool }} was here before the last boot, or is named in
            the exporter''s configuration, and is not imported now.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolMissing",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolMissing",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolMissing",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolMissing/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, missing pool
            alert cleared'
          runbook_url: /runbooks/ZfsPoolMissing
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not imported,
            its data is unavailable. Run zpool import {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolMissing",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolMissing",severity="critical"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: ZfsPoolRemoved
        annotations:
          action: 'If it was a mistake, see whether it can be imported: `zpool import`,
            for a destroyed pool `zpool import -D`.'
          description: '{{ $labels.pool }} was in use and is not any more. It is no longer
            watched, and not missed after a reboot.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolRemoved",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolRemoved",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolRemoved",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolRemoved/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, removed pool
            alert cleared'
          runbook_url: /runbooks/ZfsPoolRemoved
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} was exported
            or destroyed. Nothing to do if that was you'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolRemoved",severity="info"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolRemoved",severity="info"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: info
      - alert: ZfsRedundancyExhausted
        annotations:
          action: '{{ $below := print $labels.vdev "/.*" }}{{ $repairs := query (printf
            `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step,
            state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step
            }}{{ $name = .Labels.name }}{{ end -}} {{ range $first -}} {{ if eq $step "wait"
            }}Let the resilver finish, and pull no disk until then. Its progress: `zpool
            status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. {{- else if eq
            $step "reconnect" }}Check cable and power of the disk ({{ $name }}), then run
            `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. A new disk
            cannot be filled without it. {{- else if eq $step "online" }}Run `zpool online
            {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} {{ .Labels.guid }}`. If
            the disk ({{ $name }}) is broken: `{{ .Labels.replace }}`, where NEW is the
            new disk. {{- else }}Replace the disk ({{ $name }}): `{{ .Labels.replace }}`,
            where NEW is the new disk. If only a cable was loose: `zpool {{ if match "faulted|degraded"
            .Labels.state }}clear{{ else }}online{{ end }} {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }} {{ .Labels.guid }}`. {{- end }} {{- else }}See which disk failed
            and why: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.
            Replace it: `zpool replace {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool
            }} OLD NEW`. If a resilver is running, let it finish. {{- end }}'
          description: '{{ $below := print $labels.vdev "/.*" }}{{ $repairs := query (printf
            `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step,
            state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step
            }}{{ $name = .Labels.name }}{{ end -}} One vdev of {{ $labels.pool }} has no
            redundancy left. If another of its disks fails, the whole pool is lost. {{-
            range $at, $disk := $repairs }}{{ if and (lt $at 4) (ne .Labels.state "online")
            }} {{ if $at }}Next{{ else }}Disk{{ end }}: {{ .Labels.name }} is {{ reReplaceAll
            "removed|cant_open|closed" "gone" .Labels.state }}{{ if eq .Labels.step "spared"
            }}, a spare has its data{{ end }} ({{ with .Labels.model }}{{ . }}, {{ end -}}
            {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})`
            $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)"
            "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ .
            }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}).{{ end }}{{ end
            }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsRedundancyExhausted",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsRedundancyExhausted",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsRedundancyExhausted",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsRedundancyExhausted/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, lost redundancy
            alert cleared'
          runbook_url: /runbooks/ZfsRedundancyExhausted
          summary: '{{ $below := print $labels.vdev "/.*" }}{{ $repairs := query (printf
            `sort(zfs_disk_info{job=%q,instance=%q,pool=%q} * on (vdev) group_left (step,
            state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step
            }}{{ $name = .Labels.name }}{{ end -}} {{ stripPort $labels.instance }}: pool
            {{ $labels.pool }} {{- if query (printf `zfs_pool_state{job=%q,instance=%q,pool=%q,state="degraded"}
            == 1` $labels.job $labels.instance $labels.pool) }} DEGRADED,{{ end }} can lose
            0 more disks. {{ if eq $step "replace" }}Replace {{ $name }} now {{- else if
            eq $step "online" }}Bring {{ $name }} online now {{- else if eq $step "reconnect"
            }}Reconnect {{ $name }} now {{- else if or (eq $step "wait") (query (printf
            `zfs_pool_condition{job=%q,instance=%q,pool=%q,condition=~"resilvering|rebuilding"}
            == 1` $labels.job $labels.instance $labels.pool)) }}Resilvering {{- range query
            (printf `ceil(zfs_scan_remaining_seconds{job=%q,instance=%q,pool=%q,function="resilver"}
            / 60) < 100` $labels.job $labels.instance $labels.pool) }}, {{ .Value }} min
            left{{ end }} {{- range query (printf `ceil((zfs_scan_remaining_seconds{job=%q,instance=%q,pool=%q,function="resilver"}
            > 5940) / 3600)` $labels.job $labels.instance $labels.pool) }}, {{ .Value }}
            h left{{ end }} {{- else }}See zpool status {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }}{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsRedundancyExhausted",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="ZfsRedundancyExhausted",severity="critical"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: ZfsPoolDegraded
        annotations:
          action: '{{ $below := ".*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step
            }}{{ $name = .Labels.name }}{{ end -}} {{ range $first -}} {{ if eq $step "wait"
            }}Let the resilver finish, and pull no disk until then. Its progress: `zpool
            status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. {{- else if eq
            $step "reconnect" }}Check cable and power of the disk ({{ $name }}), then run
            `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. A new disk
            cannot be filled without it. {{- else if eq $step "online" }}Run `zpool online
            {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} {{ .Labels.guid }}`. If
            the disk ({{ $name }}) is broken: `{{ .Labels.replace }}`, where NEW is the
            new disk. {{- else }}Replace the disk ({{ $name }}): `{{ .Labels.replace }}`,
            where NEW is the new disk. If only a cable was loose: `zpool {{ if match "faulted|degraded"
            .Labels.state }}clear{{ else }}online{{ end }} {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }} {{ .Labels.guid }}`. {{- end }} {{- else }}See which disk failed
            and why: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.
            Replace it: `zpool replace {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool
            }} OLD NEW`. If a resilver is running, let it finish. {{- end }}'
          description: '{{ $below := ".*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step
            }}{{ $name = .Labels.name }}{{ end -}} {{ $labels.pool }} still serves all its
            data, but with fewer sound disks than it was built with. {{- range $at, $disk
            := $repairs }}{{ if and (lt $at 4) (ne .Labels.state "online") }} {{ if $at
            }}Next{{ else }}Disk{{ end }}: {{ .Labels.name }} is {{ reReplaceAll "removed|cant_open|closed"
            "gone" .Labels.state }}{{ if eq .Labels.step "spared" }}, a spare has its data{{
            end }} ({{ with .Labels.model }}{{ . }}, {{ end -}} {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})`
            $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)"
            "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ .
            }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}).{{ end }}{{ end
            }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolDegraded",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolDegraded",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolDegraded",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolDegraded/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, DEGRADED alert
            cleared'
          runbook_url: /runbooks/ZfsPoolDegraded
          summary: '{{ $below := ".*" }}{{ $repairs := query (printf `sort(zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $first := query (printf `bottomk(1, zfs_disk_info{job=%q,instance=%q,pool=%q}
            * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{job=%q,instance=%q,pool=%q,vdev=~%q}))`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool
            $below) -}} {{ $step := "" }}{{ $name := "" }}{{ range $first }}{{ $step = .Labels.step
            }}{{ $name = .Labels.name }}{{ end -}} {{ $lost := query (printf `zfs_vdev_damaged{job=%q,instance=%q,pool=%q}
            == 1 unless on (vdev) zfs_vdev_info{job=%q,instance=%q,pool=%q,class="log"}`
            $labels.job $labels.instance $labels.pool $labels.job $labels.instance $labels.pool)
            -}} {{ $log := query (printf `zfs_vdev_damaged{job=%q,instance=%q,pool=%q} ==
            1` $labels.job $labels.instance $labels.pool) -}} {{ $spare := query (printf
            `zfs_pool_spares{job=%q,instance=%q,pool=%q,state="inuse"} > 0` $labels.job
            $labels.instance $labels.pool) -}} {{ $alone := false }}{{ if eq (len $repairs)
            1 }}{{ $alone = ne (first $repairs).Labels.state "online" }}{{ end -}} {{ stripPort
            $labels.instance }}: pool {{ $labels.pool }} {{- if gt (len $lost) 1 }} lost
            {{ len $lost }} disks{{ $alone = false }} {{- else if $lost }} lost a disk {{-
            else if $log }} lost a log device {{- else if $alone }} has a disk with {{ range
            query (printf `sum(zfs_vdev_errors_total{job=%q,instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})
            > 1` $labels.job $labels.instance $labels.pool (first $repairs).Labels.vdev)
            }}{{ .Value }} {{ end }}errors {{- else }} DEGRADED{{ end }} {{- if $alone }}
            ({{ $name }}){{ end }} {{- range query (printf `zfs_pool_redundancy_remaining{job=%q,instance=%q,pool=%q}
            >= 0` $labels.job $labels.instance $labels.pool) }}, can lose {{ .Value }} more{{
            end -}} . {{ if eq $step "replace" }}Replace {{ if $alone }}it{{ else }}{{ $name
            }} first{{ end }} {{- else if eq $step "online" }}Bring {{ if $alone }}it{{
            else }}{{ $name }}{{ end }} online {{- else if or (eq $step "wait") (query (printf
            `zfs_pool_condition{job=%q,instance=%q,pool=%q,condition=~"resilvering|rebuilding"}
            == 1` $labels.job $labels.instance $labels.pool)) }}{{ if $spare }}Spare is
            resilvering{{ else }}Resilvering{{ end }} {{- range query (printf `ceil(zfs_scan_remaining_seconds{job=%q,instance=%q,pool=%q,function="resilver"}
            / 60) < 100` $labels.job $labels.instance $labels.pool) }}, {{ .Value }} min
            left{{ end }} {{- range query (printf `ceil((zfs_scan_remaining_seconds{job=%q,instance=%q,pool=%q,function="resilver"}
            > 5940) / 3600)` $labels.job $labels.instance $labels.pool) }}, {{ .Value }}
            h left{{ end }} {{- else if $spare }}A spare has taken over {{- else }}See zpool
            status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolDegraded",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolDegraded",severity="warning"} >= 15
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsDataErrors
        annotations:
          action: 'List the files as root: `zpool status -v {{ reReplaceAll "^(.* .*)$"
            "''$1''" $labels.pool }}`. Restore each from a backup or a snapshot, then run
            `zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.'
          description: ZFS found data on {{ $labels.pool }} that it could not repair from
            any copy. Reading it returns an error. All other data is fine.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDataErrors",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDataErrors",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDataErrors",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDataErrors/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, damaged files
            alert cleared'
          runbook_url: /runbooks/ZfsDataErrors
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has damaged
            files ({{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}). Restore
            them from a backup'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsDataErrors",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="ZfsDataErrors",severity="critical"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
      - alert: ZfsDeviceErrors
        annotations:
          action: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} Find the cause: `smartctl -a {{ $path := "DISK"
            }}{{ range $info }}{{ if and .Labels.device .Labels.slot }}{{ $path = print
            "/dev/disk/by-path/" .Labels.slot }}{{ end }}{{ end }}{{ $path }}`. If it was
            a cable: `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.
            If it is the disk: {{ range $info }}`{{ .Labels.replace }}`, where NEW is the
            new disk{{ else }}`zpool replace {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool
            }} OLD NEW`{{ end }}.'
          description: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ range $info }}The disk ({{ with .Labels.model
            }}{{ . }}, {{ end -}} {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})`
            $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)"
            "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ .
            }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}){{ else }}Disk
            {{ $labels.disk }} ({{ $labels.vdev }}){{ end }} has had read, write or checksum
            errors since the pool was imported or last cleared. ZFS repaired what it could
            from the other disks.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDeviceErrors",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDeviceErrors",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDeviceErrors",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDeviceErrors/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: disk {{ range
            $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1"
            (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool
            {{ $labels.pool }}, errors alert cleared'
          runbook_url: /runbooks/ZfsDeviceErrors
          summary: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: disk {{ range
            $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1"
            (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool
            {{ $labels.pool }} has {{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{
            end }}. {{ if $labels.state }}ZFS calls it DEGRADED{{ else }}Check its cable
            and SMART{{ end }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsDeviceErrors",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsDeviceErrors",severity="warning"} >= 120
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsDiskSlow
        annotations:
          action: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} Find the cause: `smartctl -a {{ $path := "DISK"
            }}{{ range $info }}{{ if and .Labels.device .Labels.slot }}{{ $path = print
            "/dev/disk/by-path/" .Labels.slot }}{{ end }}{{ end }}{{ $path }}` and `dmesg
            -T | tail -50`. If it is the disk, replace it before it fails: {{ range $info
            }}`{{ .Labels.replace }}`, where NEW is the new disk{{ else }}`zpool replace
            {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} OLD NEW`{{ end }}.'
          description: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ range $info }}The disk ({{ with .Labels.model
            }}{{ . }}, {{ end -}} {{ range query (printf `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})`
            $labels.job $labels.instance $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)"
            "$1 " (humanize .Value) }}B, {{ end -}} {{ with .Labels.serial }}serial {{ .
            }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}){{ else }}Disk
            {{ $labels.disk }} ({{ $labels.vdev }}){{ end }} had {{ $value }} slow {{ if
            eq $value 1.0 }}request{{ else }}requests{{ end }} within the last hour: it
            took over 30 seconds, or ZFS 2.4 stopped reading from it for a while. One slow
            disk slows down the whole pool.'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDiskSlow",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDiskSlow",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDiskSlow",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDiskSlow/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: disk {{ range
            $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1"
            (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool
            {{ $labels.pool }}, slow disk alert cleared'
          runbook_url: /runbooks/ZfsDiskSlow
          summary: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: disk {{ range
            $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1"
            (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool
            {{ $labels.pool }} is very slow to answer. Check its cable and SMART'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsDiskSlow",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsDiskSlow",severity="warning"} >= 0
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsSpareFailed
        annotations:
          action: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ range $info }}Check its cable. If it does
            not come back: `{{ .Labels.replace }}`, where NEW is the new disk. {{- else
            }}See what is wrong with it: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }}`. Remove it with `zpool remove`, then add a new one.{{ end }}'
          description: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ if eq $labels.class "spare" }}When the next
            disk of {{ $labels.pool }} fails, nothing takes its place. {{- else }}The data
            of {{ $labels.pool }} is safe, reading it may be slower.{{ end }} {{- range
            $info }} Disk: {{ with .Labels.model }}{{ . }}, {{ end -}} {{ range query (printf
            `max(zfs_disk_size_bytes{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance
            $labels.pool .Labels.vdev) }}{{ reReplaceAll "([0-9.]+)" "$1 " (humanize .Value)
            }}B, {{ end -}} {{ with .Labels.serial }}serial {{ . }}{{ else }}serial unknown{{
            end }}, guid {{ .Labels.guid }}.{{ end }}'
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsSpareFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsSpareFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsSpareFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsSpareFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: {{ $labels.class
            }} disk{{ range $info }} ({{ .Labels.name }}){{ end }} of pool {{ $labels.pool
            }}, alert cleared'
          runbook_url: /runbooks/ZfsSpareFailed
          summary: '{{ $info := query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}
            or on () last_over_time(zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q}[1h]))`
            $labels.job $labels.instance $labels.pool $labels.vdev $labels.job $labels.instance
            $labels.pool $labels.vdev) -}} {{ stripPort $labels.instance }}: {{ $labels.class
            }} disk{{ range $info }} ({{ .Labels.name }}){{ end }} of pool {{ $labels.pool
            }} failed {{- if eq $labels.class "spare" }}, it cannot take over{{ end }}.
            Replace it'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsSpareFailed",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsSpareFailed",severity="warning"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsResilverStalled
        annotations:
          action: 'Look for a disk that is slow or resets: `dmesg -T | tail -50`, `zpool
            iostat -v {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} 5`.'
          description: Until the resilver has finished, {{ $labels.pool }} can lose fewer
            disks than it was built for.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsResilverStalled",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsResilverStalled",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsResilverStalled",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsResilverStalled/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stalled resilver
            alert cleared'
          runbook_url: /runbooks/ZfsResilverStalled
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has not resilvered
            anything for 3 hours. Check dmesg -T'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsResilverStalled",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsResilverStalled",severity="warning"} >= 10800
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsScrubOverdue
        annotations:
          action: '{{ if query (printf `zfs_up{instance=%q} == 1 unless on (instance) zfs_pool_state{pool=%q}`
            $labels.instance $labels.pool) -}} Import the pool, run `zpool scrub -w {{ reReplaceAll
            "^(.* .*)$" "''$1''" $labels.pool }}`, and wait 20 seconds before you export
            it again. {{- else -}} Start one: `zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }}`. Then find out why none ran: `systemctl list-timers ''zfs-scrub*''`
            and `cat /etc/cron.d/zfsutils-linux`.{{ end }}'
          description: A scrub reads all data and repairs silent corruption while there
            is still a good copy.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsScrubOverdue",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsScrubOverdue",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsScrubOverdue",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsScrubOverdue/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, overdue scrub
            alert cleared'
          runbook_url: /runbooks/ZfsScrubOverdue
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} not scrubbed
            for {{ $value }} days. Run zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }}'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsScrubOverdue",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsScrubOverdue",severity="warning"} >= 3600
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsPoolCapacity
        annotations:
          action: 'See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.*
            .*)$" "''$1''" $labels.pool }}`. Delete the oldest snapshots first.'
          description: ZFS slows down above 90 %, and writes fail when the pool is full.
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolCapacity",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolCapacity",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolCapacity",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolCapacity/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, 90 % full alert
            cleared'
          runbook_url: /runbooks/ZfsPoolCapacity
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value
            }} % full. Delete old snapshots or add disks'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolCapacity",severity="warning"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolCapacity",severity="warning"} >= 900
        labels:
          alert_group: ""
          alert_id: ""
          severity: warning
      - alert: ZfsPoolFull
        annotations:
          action: 'See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.*
            .*)$" "''$1''" $labels.pool }}`. Delete snapshots, or files that you can recreate.'
          description: The pool is full, or will be within 12 hours at this rate. Then every
            write fails with "no space left on device".
          evidence: |-
            {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolFull",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolFull",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolFull",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolFull/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
            {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-zfs"}[3h]))` }}
            interval {{ printf "%.0f" .Value }}{{ end }}
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, almost full
            alert cleared'
          runbook_url: /runbooks/ZfsPoolFull
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value
            }} % full, writes {{ if eq $value 100.0 }}fail{{ else }}will soon fail{{ end
            }}. Delete old snapshots now'
        expr: |-
          gjallarhorn:alert:value{alertname="ZfsPoolFull",severity="critical"}
          and gjallarhorn:alert:lasted{alertname="ZfsPoolFull",severity="critical"} >= 300
        labels:
          alert_group: ""
          alert_id: ""
          severity: critical
