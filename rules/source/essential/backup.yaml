# Backups: one that was not made, one that holds nothing, one that is gone.
#
# How these rules are made:
# - The exporter knows schedule, usual duration and grace time of each target and says when the next good backup must be complete:
#   `backup_deadline_timestamp_seconds`. So one rule answers for every tool, and no threshold stands here.
# - `target` is the name in the exporter's configuration and the first word on the phone. `item` tells the backups of one target
#   apart (hosts in one repository, schedules of one cluster) and is empty where there is only one.
groups:
  - name: gjallarhorn-backup
    terms:
      # The exporter answers, and its configuration does not have this target any more.
      target_gone: |-
        on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
      # The target is gone, or the schedule of this backup is paused.
      not_expected: |-
        ${target_gone}
        or ${open} and on (job, instance, target, item) backup_paused == 1
      # Seconds since the exporter first expected a backup.
      never_succeeded: |-
        time() - backup_first_seen_timestamp_seconds
        and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
        and on (job, instance, target, item) backup_deadline_timestamp_seconds
        unless on (job, instance, target, item) backup_paused == 1
      share_of_files: (backup_last_files > 0) / (backup_usual_files > 0)
      share_of_bytes: (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0)
    rules:
      - alert: BackupOverdue
        # Seconds since the last good backup. A schedule that is paused in its tool is not late. A host that was asleep or off at the
        # deadline has an hour to catch up.
        for: 1h
        expr: |-
          time() - (backup_last_success_timestamp_seconds > 0)
          and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
          unless on (job, instance, target, item) backup_paused == 1
        while: |-
          ${last}
          and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
          unless on (job, instance, target, item) backup_paused == 1
        identity: [job, instance, target, item]
        healthy: |-
          backup_last_success_timestamp_seconds > 0
          and on (job, instance, target, item) backup_deadline_timestamp_seconds >= time()
        removed: ${not_expected}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }}
            {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }}
            {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}}
            {{ $labels.target }}: no good backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} for {{ template "span" $value }}
            {{- range query (printf `last_over_time(backup_expected_interval_seconds{instance=%q,target=%q,item=%q}[1h])` $labels.instance $labels.target $labels.item) }}, due every {{ template "span" .Value }}{{ end }}
            {{- with query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }} ({{ (first .).Labels.kind }}){{ end }}
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}overdue backup alert cleared
          action: >-
            See what is known: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}. Then start the backup by hand
            and read its output.
          description: >-
            If the data is lost now, everything since the last good backup is lost with it.
          runbook_url: /runbooks/BackupOverdue

      - alert: BackupNeverSucceeded
        # One whose backups are gone has BackupLost. An exporter that lost its state sets a new deadline, which is no success.
        for: 1h
        expr: |-
          ${never_succeeded}
          and on (job, instance, target, item) backup_lost_total == 0
          and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
        while: ${never_succeeded}
        identity: [job, instance, target, item]
        healthy: backup_last_success_timestamp_seconds > 0
        removed: ${not_expected}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }}
            {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }}
            {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}}
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end }}never succeeded since it was set up
            {{ template "span" $value }} ago. Start it by hand
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}missing backup alert cleared
          action: >-
            Start the backup by hand and read its output. Then compare the place it writes to with
            `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.
          description: >-
            This backup is in the exporter's configuration, and not one good copy of it was found.
          runbook_url: /runbooks/BackupNeverSucceeded

      - alert: BackupEmpty
        # A tool that reads an unmounted folder calls that a success.
        expr: |-
          (
            backup_last_files == 0
            or
            (backup_last_size_bytes == 0 unless on (job, instance, target, item) backup_last_files)
          )
          and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
        while: |-
          ${last}
          and on (job, instance, target, item) backup_last_result{result=~"partial|failed"} == 1
        identity: [job, instance, target, item]
        healthy: |-
          (backup_last_files or backup_last_size_bytes)
          and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
        removed: ${target_gone}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} is EMPTY (
            {{- with query (printf `last_over_time(backup_usual_files{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}}
            0 files, usually {{ . | first | value | printf "%.0f" }}
            {{- else }}{{ with query (printf `last_over_time(backup_usual_size_bytes{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}}
            0 bytes, usually {{ . | first | value | humanize1024 }}B
            {{- else }}nothing in it{{ end }}{{ end }}). Is its folder mounted?
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}empty backup alert cleared
          action: >-
            Look whether the folder that is backed up is mounted and has files in it. Then start the backup by hand. Do not delete older
            backups until then.
          description: >-
            The backup tool reported success, but there is nothing to restore from the newest backup. Clean-up jobs may soon delete the
            last good one.
          runbook_url: /runbooks/BackupEmpty

      - alert: BackupIncomplete
        # The newest backup failed, or left something out. The label `result` stays as it was at first; the texts have the current one.
        for: 5m
        expr: backup_last_result{result=~"partial|failed"} == 1
        identity: [job, instance, target, item]
        healthy: backup_last_result
        removed: ${target_gone}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }}
            {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }}
            {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}}
            {{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}}
            {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }}
            {{ if eq $result "failed" }}failed{{ else }}is incomplete{{ end }}
            {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}}
            , the last good one is {{ template "span" (. | first | value) }} old
            {{- else }}. Read the log of its job{{ end }}
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}incomplete backup alert cleared
          action: >-
            Read the log of the backup job for the first error, and start it again.
          description: >-
            {{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}}
            {{ if eq $result "failed" }}Nothing can be restored from the newest backup.{{ else }}Some files or volumes are missing in
            the newest backup.{{ end }} Older ones are not affected.
          runbook_url: /runbooks/BackupIncomplete

      - alert: BackupShrunk
        # Less than half of what is usual, in bytes or in files. An empty one has BackupEmpty.
        numbers: {percent: 50}
        expr: |-
          floor(100 * (
            ${share_of_files} < ${percent} / 100
            or
            ${share_of_bytes} < ${percent} / 100
          ))
        while: |-
          ${last}
          and on (job, instance, target, item) (backup_last_files == 0 or backup_last_size_bytes == 0 or backup_last_result{result="failed"} == 1)
        identity: [job, instance, target, item]
        healthy: ${share_of_files} or ${share_of_bytes}
        removed: ${target_gone}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} has only {{ $value }} % of what is usual. Is
            something not mounted?
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}shrunken backup alert cleared
          action: >-
            Compare sizes and files: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}. If you deleted data on
            purpose, the alert ends after four more backups.
          description: >-
            Much of what was in the backups before is missing in the newest one.
          runbook_url: /runbooks/BackupShrunk

      - alert: BackupLost
        # No good backup is left, where there was one.
        for: 5m
        expr: |-
          backup_last_success_timestamp_seconds == 0
          and on (job, instance, target, item) backup_lost_total > 0
        while: backup_last_success_timestamp_seconds == 0
        identity: [job, instance, target, item]
        healthy: backup_last_success_timestamp_seconds
        removed: ${target_gone}
        labels:
          severity: critical
        annotations: &lost
          summary: >-
            {{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }}
            {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }}
            {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}}
            {{ $labels.target }}:
            {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}}
            newest backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was deleted, the last good one is {{ template "span" (. | first | value) }} old
            {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}lost backup alert cleared
          action: >-
            Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup.
          description: >-
            Backups that were there are not there any more. Clean-up jobs keep the newest one, so this was a person, a mistake in a script, or
            somebody who should not have access.
          runbook_url: /runbooks/BackupLost
      - alert: BackupLost
        # The newest one was deleted within the last day, and older ones are left.
        for: 5m
        expr: |-
          increase(backup_lost_total[1d]) > 0
          and on (job, instance, target, item) backup_last_success_timestamp_seconds > 0
        while: |-
          backup_last_success_timestamp_seconds == 0
          unless on (job, instance, target, item) ALERTS{alertname="BackupLost",severity="critical"}
        identity: [job, instance, target, item]
        healthy: |-
          backup_lost_total
          and on (job, instance, target, item) backup_last_success_timestamp_seconds
        removed: ${target_gone}
        labels:
          severity: warning
        annotations: *lost

      - alert: BackupUnreadable
        # A disk that is only plugged in for its backups is absent most of the time: once it was read, its deadline counts. The label
        # `state` stays as it was at first; the summary has the current one.
        for: 1h
        expr: |-
          label_replace(
            max by (job, instance, item, state) (
              gjallarhorn_source_state{role="backup",source!="targets",state!~"ok|absent"} == 1
              or
              (
                gjallarhorn_source_state{role="backup",source!="targets",state="absent"} == 1
                unless on (job, instance, source, item) gjallarhorn_source_last_success_timestamp_seconds{role="backup"}
              )
            ),
            "target", "$1", "item", "(.*)"
          )
        identity: [job, instance, item]
        healthy: gjallarhorn_source_state{role="backup",source!="targets"} == 1
        removed: ${target_gone}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $state := $labels.state }}{{ range query (printf `gjallarhorn_source_state{instance=%q,role="backup",item=%q,state!="ok"} == 1` $labels.instance $labels.item) }}{{ $state = .Labels.state }}{{ end -}}
            {{ $labels.target }}: cannot see its backups ({{ $state }}). Run gjallarhorn-exporter explain backup on
            {{ stripPort $labels.instance }}
          over: >-
            {{ $labels.target }}: unreadable backups alert cleared
          action: >-
            See the reason and the command that helps: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.
          description: >-
            The exporter cannot read where the backups of {{ $labels.target }} are. They may be fine. If this lasts until the next one is due,
            it counts as overdue.
          runbook_url: /runbooks/BackupUnreadable

      # For Velero: tells before the next backup fails.
      - alert: BackupStoreUnavailable
        for: 15m
        expr: backup_store_available == 0
        identity: [job, instance, target, store]
        healthy: backup_store_available
        removed: |-
          ${target_gone}
          or ${open} and on (job, instance, target) backup_store_available
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: Velero cannot use its storage {{ $labels.store }}, the next backup will fail. Is the server up?
          over: >-
            {{ $labels.target }}: {{ $labels.store }}, unavailable storage alert cleared
          action: >-
            Read the reason: `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}, or `velero backup-location get`.
          description: >-
            Backups cannot be made or restored until the storage is available.
          runbook_url: /runbooks/BackupStoreUnavailable
