# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-backup
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-backup"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-backup
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:lasted
    expr: |-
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
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-backup"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-backup
  - record: gjallarhorn:alert:state
    expr: |-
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
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-backup",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-backup"}
    labels:
      alert_group: gjallarhorn-backup
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-backup
  - alert: BackupOverdue
    expr: |-
      gjallarhorn:alert:value{alertname="BackupOverdue",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="BackupOverdue",severity="critical"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ $too_small := query (printf `backup_last_attempt_timestamp_seconds{instance=%q,target=%q,item=%q} > backup_last_success_timestamp_seconds and ignoring (result) backup_last_result{instance=%q,target=%q,item=%q,result=~"ok|warning"} == 1` $labels.instance $labels.target $labels.item $labels.instance $labels.target $labels.item) -}} See what is known: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}. {{ if $too_small }}If the data was deleted on purpose, set `usual-since` of the target to that day. {{- else }}Then start the backup by hand and read its output.{{ end }} {{- if $labels.item }} If it has ended for good, add it to `retired` of the target.{{ end }}'
      description: '{{ $too_small := query (printf `backup_last_attempt_timestamp_seconds{instance=%q,target=%q,item=%q} > backup_last_success_timestamp_seconds and ignoring (result) backup_last_result{instance=%q,target=%q,item=%q,result=~"ok|warning"} == 1` $labels.instance $labels.target $labels.item $labels.instance $labels.target $labels.item) -}} {{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} If the data is lost now, everything since the last good backup is lost with it. {{- if $too_small }} Newer backups were made, but hold almost nothing and do not count. {{- else if and (eq $kind "restic") $labels.item }} If restic does run: a new host name in each run needs `group-by: paths`, and `--skip-if-unchanged` leaves no snapshot.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupOverdue",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupOverdue",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupOverdue",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupOverdue/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}overdue backup alert cleared'
      runbook_url: /runbooks/BackupOverdue
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: no good backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} for {{ template "span" $value }} {{- range query (printf `last_over_time(backup_expected_interval_seconds{instance=%q,target=%q,item=%q}[1h])` $labels.instance $labels.target $labels.item) }}, due every {{ template "span" .Value }}{{ end }} {{- with query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }} ({{ (first .).Labels.kind }}){{ end }}'
  - alert: BackupNeverSucceeded
    expr: |-
      gjallarhorn:alert:value{alertname="BackupNeverSucceeded",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupNeverSucceeded",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} {{ if eq $kind "zfs" -}} Add the dataset to the job that makes or sends the snapshots. If it needs none: `zfs set gjallarhorn:backup=none DATASET`. {{- else -}} Start the backup by hand and read its output. Then compare the place it writes to with `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.{{ end }}'
      description: This backup is in the exporter's configuration, and not one good copy of it was found.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupNeverSucceeded",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupNeverSucceeded/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}missing backup alert cleared'
      runbook_url: /runbooks/BackupNeverSucceeded
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} {{ $labels.target }}: {{ if eq $kind "zfs" -}} no snapshot{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }}, expected for {{ template "span" $value }}. Does the job include it? {{- else -}} {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end }}never succeeded since it was set up {{ template "span" $value }} ago. Start it by hand{{ end }}'
  - alert: BackupEmpty
    expr: |-
      gjallarhorn:alert:value{alertname="BackupEmpty",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="BackupEmpty",severity="critical"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: '{{ $files := query (printf `last_over_time(backup_last_files{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}} {{ if $files }}Read the log of the job that writes the files, such as the dump of a database. {{- else }}Look whether the folder that is backed up is mounted and has files in it.{{ end }} Then start the backup by hand. Do not delete older backups until then.'
      description: The backup tool reported success, but there is nothing to restore from the newest backup. Clean-up jobs may soon delete the last good one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupEmpty",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupEmpty",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupEmpty",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupEmpty/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}empty backup alert cleared'
      runbook_url: /runbooks/BackupEmpty
      summary: '{{ $files := query (printf `last_over_time(backup_last_files{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}} {{ $usual := query (printf `last_over_time(backup_usual_files{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}} {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} is EMPTY ( {{- if and $usual (not $files) -}} 0 files, usually {{ $usual | first | value | printf "%.0f" }} {{- else }}{{ with query (printf `last_over_time(backup_usual_size_bytes{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}} 0 bytes, usually {{ . | first | value | humanize1024 }}B {{- else }}{{ if $files }}0 bytes{{ else }}nothing in it{{ end }}{{ end }}{{ end }}). {{ if $files }}Did a dump fail?{{ else }}Is its folder mounted?{{ end }}'
  - alert: BackupIncomplete
    expr: |-
      gjallarhorn:alert:value{alertname="BackupIncomplete",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupIncomplete",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Read the log of the backup job for the first error, and start it again.
      description: '{{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}} {{ if eq $result "failed" }}Nothing can be restored from the newest backup.{{ else }}Some files or volumes are missing in the newest backup.{{ end }} Older ones are not affected.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupIncomplete",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupIncomplete",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupIncomplete",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupIncomplete/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}incomplete backup alert cleared'
      runbook_url: /runbooks/BackupIncomplete
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}} {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} {{ if eq $result "failed" }}failed{{ else }}is incomplete{{ end }} {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}} , the last good one is {{ template "span" (. | first | value) }} old {{- else }}. Read the log of its job{{ end }}'
  - alert: BackupShrunk
    expr: |-
      gjallarhorn:alert:value{alertname="BackupShrunk",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupShrunk",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Compare sizes and files: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}. If you deleted data on purpose, {{ if lt $value 1.0 }}set `usual-since` of the target to that day{{ else }}the alert ends after four more backups{{ end }}.'
      description: '{{ if lt $value 1.0 }}Almost everything is missing in the newest backup. It does not count as good, so the backup becomes overdue at its deadline.{{ else }}Much of what was in the backups before is missing in the newest one.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupShrunk",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupShrunk",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupShrunk",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupShrunk/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}shrunken backup alert cleared'
      runbook_url: /runbooks/BackupShrunk
      summary: '{{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} has {{ if lt $value 1.0 }}under 1{{ else }}only {{ $value }}{{ end }} % of what is usual. Is something not mounted?'
  - alert: BackupPartMissing
    expr: |-
      gjallarhorn:alert:value{alertname="BackupPartMissing",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupPartMissing",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} {{ if eq $kind "velero" }}See why it was skipped: `velero backup describe NAME --details`. {{- else }}Look whether it is mounted and the job still includes it.{{ end }} If it is gone on purpose, add it to `retired` of the target.'
      description: '{{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} The tool reported success, but this cannot be restored from the newest backup. Older backups have it until they expire. {{- if eq $kind "velero" }} Velero skips hostPath volumes, and the volumes of pods that do not run.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupPartMissing",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupPartMissing",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupPartMissing",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupPartMissing/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ reReplaceAll "^.{3,}(.{28})$" "…$1" $labels.part }}, missing part alert cleared'
      runbook_url: /runbooks/BackupPartMissing
      summary: '{{ $state := $labels.state }}{{ range query (printf `backup_part_state{instance=%q,target=%q,item=%q,part=%q,state!="present"} == 1` $labels.instance $labels.target $labels.item $labels.part) }}{{ $state = .Labels.state }}{{ end -}} {{ $labels.target }}: part {{ reReplaceAll "^(.{12}).{3,}(.{24})$" "$1…$2" $labels.part }} {{ $state }} in the last backup {{- with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }}, it had data before'
  - alert: BackupScheduleRemoved
    expr: |-
      gjallarhorn:alert:value{alertname="BackupScheduleRemoved",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupScheduleRemoved",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: If it was a mistake, create it again under the same name. Otherwise the alert ends after 2 days, or when you add the name to `retired` of the target.
      description: Its backups are no longer expected, so nothing else tells you that they have stopped.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupScheduleRemoved",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupScheduleRemoved",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupScheduleRemoved",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupScheduleRemoved/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}removed schedule alert cleared'
      runbook_url: /runbooks/BackupScheduleRemoved
      summary: '{{ $labels.target }}: the schedule {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end }}was removed, it makes no more backups. Was that you?'
  - alert: BackupPaused
    expr: |-
      gjallarhorn:alert:value{alertname="BackupPaused",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupPaused",severity="warning"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}} Resume it{{ if eq $kind "velero" }}: `velero schedule unpause NAME` {{- else if eq $kind "cronjobs" }}: set `suspend: false` in the CronJob{{ end }}. If it is not needed any more, add it to `retired` of the target.'
      description: A paused schedule makes no backups and is never overdue, while its old backups may expire.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupPaused",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupPaused",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupPaused",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupPaused/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}paused backup alert cleared'
      runbook_url: /runbooks/BackupPaused
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end }}is still paused, a backup was due {{ template "span" $value }} ago. Resume it'
  - alert: BackupForgotten
    expr: |-
      gjallarhorn:alert:value{alertname="BackupForgotten",severity="info"}
      and gjallarhorn:alert:lasted{alertname="BackupForgotten",severity="info"} >= 0
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: If it is still needed, start it again. If not, add it to `retired` of the target.
      description: It has made no backup for longer than `forget-after`, and raises no more alerts until it makes one.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupForgotten",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupForgotten",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupForgotten",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupForgotten/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}forgotten backup alert cleared'
      runbook_url: /runbooks/BackupForgotten
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end }}is no longer watched, {{ if gt $value 0.0 }}its last backup is {{ template "span" (query (printf "vector(time() - %f)" $value) | first | value) }} old {{- else }}it never had a good backup{{ end }}'
  - alert: BackupLost
    expr: |-
      gjallarhorn:alert:value{alertname="BackupLost",severity="critical"}
      and gjallarhorn:alert:lasted{alertname="BackupLost",severity="critical"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: critical
    annotations:
      action: 'Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup {{- if $labels.item }}, or add it to `retired` of the target{{ end }}.'
      description: Backups that were there are not there any more. Clean-up jobs keep the newest one, so this was a person, a mistake in a script, or somebody who should not have access.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupLost",severity="critical",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupLost",severity="critical",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupLost",severity="critical",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupLost/critical/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}lost backup alert cleared'
      runbook_url: /runbooks/BackupLost
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}} newest backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was deleted, the last good one is {{ template "span" (. | first | value) }} old {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}'
  - alert: BackupLost
    expr: |-
      gjallarhorn:alert:value{alertname="BackupLost",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupLost",severity="warning"} >= 300
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup {{- if $labels.item }}, or add it to `retired` of the target{{ end }}.'
      description: Backups that were there are not there any more. Clean-up jobs keep the newest one, so this was a person, a mistake in a script, or somebody who should not have access.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupLost",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupLost",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupLost",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupLost/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}lost backup alert cleared'
      runbook_url: /runbooks/BackupLost
      summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target }}: {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}} newest backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was deleted, the last good one is {{ template "span" (. | first | value) }} old {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}'
  - alert: BackupUnreadable
    expr: |-
      gjallarhorn:alert:value{alertname="BackupUnreadable",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupUnreadable",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See the reason and the command that helps: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.'
      description: The exporter cannot read where the backups of {{ $labels.target }} are. They may be fine. If this lasts until the next one is due, it counts as overdue.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupUnreadable",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupUnreadable",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupUnreadable",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupUnreadable/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: unreadable backups alert cleared'
      runbook_url: /runbooks/BackupUnreadable
      summary: '{{ $state := $labels.state }}{{ range query (printf `gjallarhorn_source_state{instance=%q,role="backup",item=%q,state!="ok"} == 1` $labels.instance $labels.item) }}{{ $state = .Labels.state }}{{ end -}} {{ $labels.target }}: cannot see its backups ({{ $state }}). Run gjallarhorn-exporter explain backup on {{ stripPort $labels.instance }}'
  - alert: BackupsLeftOut
    expr: |-
      gjallarhorn:alert:value{alertname="BackupsLeftOut",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupsLeftOut",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: Give the targets fewer items (`group-by`, `exclude`, `retired`), or move some targets to a second exporter.
      description: '{{ range query (printf `max(backup_left_out_targets{instance=%q}) > 0` $labels.instance) }}Targets that are not read at all: {{ printf "%.0f" .Value }}. {{ end }} {{- range query (printf `sum(backup_left_out_items{instance=%q,what="deadlines"})` $labels.instance) }}Backups that cannot become overdue: {{ printf "%.0f" .Value }}. {{ end }} {{- range query (printf `topk(1, backup_left_out_items{instance=%q,what="alerts"})` $labels.instance) }}Most is left out of {{ .Labels.target }}. {{ end -}} What is left out raises no alert if it fails.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupsLeftOut",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupsLeftOut",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupsLeftOut",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupsLeftOut/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: too many backups alert cleared'
      runbook_url: /runbooks/BackupsLeftOut
      summary: '{{ stripPort $labels.instance }}: too many backups, {{ printf "%.0f" $value }} {{ if eq $value 1.0 }}is{{ else }}are{{ end }} not fully watched. Run gjallarhorn-exporter explain backup'
  - alert: BackupStoreUnavailable
    expr: |-
      gjallarhorn:alert:value{alertname="BackupStoreUnavailable",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupStoreUnavailable",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the reason: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}, or `velero backup-location get`.'
      description: Backups cannot be made or restored until the storage is available.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupStoreUnavailable",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupStoreUnavailable/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.target }}: {{ $labels.store }}, unavailable storage alert cleared'
      runbook_url: /runbooks/BackupStoreUnavailable
      summary: '{{ $labels.target }}: Velero cannot use its storage {{ $labels.store }}, the next backup will fail. Is the server up?'
- name: gjallarhorn-backup-coverage
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-backup-coverage"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-backup-coverage
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:observed
    expr: |-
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
  - record: gjallarhorn:alert:lasted
    expr: |-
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
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-coverage"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-backup-coverage"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-coverage"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-backup-coverage
  - record: gjallarhorn:alert:state
    expr: |-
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
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-backup-coverage"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-backup-coverage",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-backup-coverage",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-backup-coverage"}
    labels:
      alert_group: gjallarhorn-backup-coverage
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-backup-coverage
  - alert: BackupDataDropped
    expr: |-
      gjallarhorn:alert:value{alertname="BackupDataDropped",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupDataDropped",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Include it again in its backup{{ with $labels.target }} (target {{ . }}){{ end }}. If it needs none: `kubectl -n NAMESPACE annotate pvc NAME gjallarhorn/backup=none`, or `zfs set gjallarhorn:backup=none DATASET`.'
      description: It had a copy, and the newest backups lack it. Its last copy is lost when the older backups expire.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupDataDropped",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupDataDropped",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupDataDropped",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupDataDropped/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-coverage"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "^(.{12}).{3,}(.{24})$" "$1…$2" $labels.data }}, backup alert cleared'
      runbook_url: /runbooks/BackupDataDropped
      summary: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "^(.{12}).{3,}(.{24})$" "$1…$2" $labels.data }} is no longer backed up, {{ if eq $labels.reason "host-path" }}Velero skips hostPath volumes {{- else if eq $labels.reason "same-pool" }}its copies are on the same pool {{- else if eq $labels.reason "excluded" }}{{ or $labels.target "the backup" }} excludes it {{- else if eq $labels.reason "not-replicated" }}it is not replicated with its parent {{- else }}no watched backup includes it{{ end }}'
  - alert: BackupMissing
    expr: |-
      gjallarhorn:alert:value{alertname="BackupMissing",severity="info"}
      and gjallarhorn:alert:lasted{alertname="BackupMissing",severity="info"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: info
    annotations:
      action: 'Add it to a backup. If it needs none: `kubectl -n NAMESPACE annotate pvc NAME gjallarhorn/backup=none`, or `zfs set gjallarhorn:backup=none DATASET`.'
      description: This data is lost if its disk or pool fails. Snapshots on the same pool are no backup, and Velero skips hostPath volumes, the default storage of MicroK8s. You are told only once.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupMissing",severity="info",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupMissing",severity="info",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupMissing",severity="info",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupMissing/info/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-coverage"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "^(.{12}).{3,}(.{24})$" "$1…$2" $labels.data }}, backup alert cleared'
      runbook_url: /runbooks/BackupMissing
      summary: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "^(.{12}).{3,}(.{24})$" "$1…$2" $labels.data }} has no backup, {{ if eq $labels.reason "host-path" }}Velero skips hostPath volumes {{- else if eq $labels.reason "same-pool" }}its copies are on the same pool {{- else if eq $labels.reason "excluded" }}{{ or $labels.target "the backup" }} excludes it {{- else if eq $labels.reason "not-replicated" }}it is not replicated with its parent {{- else }}no watched backup includes it{{ end }}'
  - alert: BackupCoverageUnknown
    expr: |-
      gjallarhorn:alert:value{alertname="BackupCoverageUnknown",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="BackupCoverageUnknown",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: '{{ if and (eq $labels.source "claims") (eq $labels.state "denied") -}} Since an upgrade the exporter needs the right to list claims and volumes: apply the new `backup-rbac.yaml`, or upgrade the chart. {{- else }}See the reason: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.{{ end }} To do without: `coverage: { {{- $labels.source }}: false}` below `backup`.'
      description: The backups are still watched, but nobody notices {{ $labels.source }} that are in none of them.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="BackupCoverageUnknown",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="BackupCoverageUnknown",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="BackupCoverageUnknown",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} BackupCoverageUnknown/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-backup-coverage"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.source }}, unreadable list alert cleared'
      runbook_url: /runbooks/BackupCoverageUnknown
      summary: '{{ stripPort $labels.instance }}: cannot list {{ $labels.source }} ({{ $labels.state }}), so missing backups go unnoticed {{- if and (eq $labels.source "claims") (eq $labels.state "denied") }}. Update its RBAC{{ end }}'
