# What makes the next backup fail, and verifications that have stopped.
groups:
  - name: gjallarhorn-backup-upkeep
    roles: [backup]
    terms:
      free_before: last_over_time(backup_free_bytes[1h] offset 7d)
      # A renamed exporter has no past. An open alert then uses that of the exporter that is no longer scraped.
      free_under_any_name: |-
        max by (job, instance, target) (
          ${free_before} or on (job, instance, target)
          0 * backup_free_bytes + on (job, target) group_left () max by (job, target) (${free_before} unless on (job, instance) up)
        )
      # The exporter answers, and its configuration does not have this target any more.
      target_gone: |-
        on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) ${left_out}
      left_out: (gjallarhorn_series_dropped{role="backup"} > 0 or backup_left_out_targets > 0 or backup_left_out_items)
      # The target is gone, or this backup of it was removed, retired, forgotten or replaced by another.
      item_gone: |-
        ${target_gone}
        or ${open} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
        or ${open} and on (job, instance, target) label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
        unless on (job, instance, target, item) backup_last_success_timestamp_seconds
        unless on (job, instance) ${left_out}
      # The target can be read and has this backup, so what is not reported about it is not the case.
      listed: |-
        backup_last_success_timestamp_seconds
        unless on (job, instance, target) label_replace(gjallarhorn_source_up{role="backup"} == 0, "target", "$1", "item", "(.*)")
        unless on (job, instance) ${left_out}
    rules:
      - alert: BackupTakesTooLong
        # Seconds since the backup started. The exporter knows its usual duration and `max-runtime`.
        for: 5m
        expr: |-
          time() - backup_running_since_timestamp_seconds
          and backup_run_deadline_timestamp_seconds < time()
        identity: [job, instance, target, item]
        healthy: |-
          ${listed}
          unless on (job, instance, target, item) (backup_running_since_timestamp_seconds unless backup_run_deadline_timestamp_seconds)
        removed: ${item_gone}
        tile: backup takes too long
        router:
          explained_by:
            - {alerts: [BackupOverdue, BackupNeverSucceeded], same: [instance, target, item]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }}
            {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }}
            {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}}
            {{ $labels.target }}: backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} running for {{ template "span" $value }}
            {{- range query (printf `backup_usual_duration_seconds{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) }}, usually {{ template "span" .Value }}{{ end }}. Is
            it stuck?
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}long backup run alert cleared
          action: >-
            Look whether it still reads or writes: `systemctl status UNIT`, `sudo iotop -o`. If it does not, stop it and start it again.
          description: >-
            The next backup cannot start, or runs beside this one.
          runbook_url: /runbooks/BackupTakesTooLong

      - alert: BackupInFuture
        # Seconds ahead.
        for: 5m
        expr: backup_in_future_timestamp_seconds - time() > 0
        identity: [job, instance, target, item]
        healthy: |-
          backup_in_future_timestamp_seconds
          or ${listed}
        removed: ${item_gone}
        tile: last backup is dated ahead
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }}
            {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }}
            {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}}
            {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} is dated {{ template "span" $value }} ahead. Check
            the clocks
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}backup in the future alert cleared
          action: >-
            Compare `date` on the host that makes the backup and on {{ stripPort $labels.instance }}. Correct the clock, then delete the
            backup with the wrong time, as the runbook says.
          description: >-
            It does not count before its time has come, so the backup may be reported as overdue.
          runbook_url: /runbooks/BackupInFuture

      - alert: BackupStaleLock
        for: 1h
        expr: backup_stale_locks > 0
        identity: [job, instance, target]
        healthy: backup_stale_locks
        removed: ${target_gone}
        tile: a stale lock stops it
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target) -}}
            {{ $value }} interrupted zfs receive, the next replication may fail. Resume or abort it
            {{- else -}}
            {{ $value }} stale {{ if eq $value 1.0 }}lock stops{{ else }}locks stop{{ end }} the next backup or its clean-up. Unlock the
            repository{{ end }}
          over: >-
            {{ $labels.target }}: stale lock alert cleared
          action: >-
            {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target) -}}
            Start the replication again. If it refuses to resume, the runbook has the steps.
            {{- else -}}
            Check that no job still runs, then remove the stale locks. The runbook has the command.{{ end }}
          description: >-
            A run was interrupted and did not clean up.
          runbook_url: /runbooks/BackupStaleLock

      - alert: BackupSpaceLow
        # More than half of the free space was used in a week, so the rest is enough for less than another one. Weekly backups and
        # clean-ups do not matter: both values are from the same hour of the week.
        for: 6h
        expr: |-
          backup_free_bytes
          < on (job, instance, target) group_left ()
          0.5 * max by (job, instance, target) (${free_before})
        while: backup_free_bytes < on (job, instance, target) group_left () 0.5 * ${free_under_any_name}
        identity: [job, instance, target]
        healthy: |-
          backup_free_bytes
          and on (job, instance, target) ${free_under_any_name}
        removed: ${target_gone}
        tile: little space left
        graph:
          title: Free space for backups
          unit: B
          hours: 336
          labels: [instance, target]
          value: min(backup_free_bytes{@})
          threshold: 0.5 * max(last_over_time(backup_free_bytes{@}[1h] offset 7d))
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: {{ humanize1024 $value }}B left for backups, full within a week at this rate. Make room
          over: >-
            {{ $labels.target }}: low backup space alert cleared
          action: >-
            See what uses the space, then add a disk, or delete old backups as the runbook says.
          description: >-
            The backups stop when the disk is full.
          runbook_url: /runbooks/BackupSpaceLow

      - alert: BackupVerifyOverdue
        # Days since the last good one.
        numbers: {days: 35}
        settings: {threshold: days, limits: {days: 1 to 730 days since the last verification}}
        expr: floor((time() - backup_verified_timestamp_seconds) / 86400) >= ${days}
        identity: [job, instance, target, item]
        healthy: backup_verified_timestamp_seconds
        removed: ${item_gone}
        tile: not verified for long
        placeholders: {--target NAME: target}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: backups were last verified {{ $value }} days ago. Verify them again
          over: >-
            {{ $labels.target }}: overdue verification alert cleared
          action: >-
            Start the verification by hand: `sudo gjallarhorn-exporter run --target {{ $labels.target | ${quote} }} --event verify -- COMMAND`. Then
            see why its timer did not.
          description: >-
            Damaged backups look good until somebody reads them.
          runbook_url: /runbooks/BackupVerifyOverdue

      - alert: BackupWatchedTwice
        for: 1h
        expr: |-
          count by (kind, location) (
            group by (instance, kind, location) (backup_target_info{kind=~"velero|cronjobs|volumesnapshots"})
          ) > 1
        identity: [kind, location]
        healthy: |-
          on (kind, location) backup_target_info
          # An exporter that does not answer still has its target.
          unless on (kind, location) (
            last_over_time(backup_target_info{kind=~"velero|cronjobs|volumesnapshots"}[1d])
            and on (job, instance) up unless on (job, instance) gjallarhorn_build_info
          )
        removed: |-
          on () gjallarhorn_build_info unless on (kind, location) backup_target_info
          unless on () up{job=~".*gjallarhorn-exporter.*"} == 0
        tile: backups are watched twice
        labels:
          severity: info
        annotations:
          summary: >-
            {{ $labels.kind }}: {{ $value }} exporters report the same backups, so each alert is sent {{ $value }} times. Keep one
          over: >-
            {{ $labels.kind }}: watched twice alert cleared
          action: >-
            Ask Prometheus for `backup_target_info{kind="{{ $labels.kind }}"}` to see which they are. Remove the target from
            `/etc/gjallarhorn/exporter.yaml` on all but one.
          description: >-
            Each of these exporters watches the backups of the whole cluster.
          runbook_url: /runbooks/BackupWatchedTwice
