# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-backup-upkeep
  rules:

  # BackupTakesTooLong, from rules/source/essential/backup-upkeep.yaml
  - alert: BackupTakesTooLong
    expr: |-
      time() - backup_running_since_timestamp_seconds
      and backup_run_deadline_timestamp_seconds < time()
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'Look whether it still reads or writes: `systemctl status UNIT`, `sudo iotop -o`. If it does not, stop it and start it again.'
      description: The next backup cannot start, or runs beside this one.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}long backup run alert cleared'
      runbook_url: /runbooks/BackupTakesTooLong
      summary: |-
        {{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }}
        {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }}
        {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}}
        {{ $labels.target }}: backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} running for {{ template "span" $value }}
        {{- range query (printf `backup_usual_duration_seconds{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) }}, usually {{ template "span" .Value }}{{ end }}. Is it stuck?

  # BackupInFuture, from rules/source/essential/backup-upkeep.yaml
  - alert: BackupInFuture
    expr: backup_in_future_timestamp_seconds - time() > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Compare `date` on the host that makes the backup and on {{ stripPort $labels.instance }}. Correct the clock, then delete the backup with the wrong time, as the runbook says.
      description: It does not count before its time has come, so the backup may be reported as overdue.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}, {{ end }}backup in the future alert cleared'
      runbook_url: /runbooks/BackupInFuture
      summary: |-
        {{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }}
        {{- if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0 }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }}
        {{- range query (printf "floor(vector(%f) / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}}
        {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} is dated {{ template "span" $value }} ahead. Check the clocks

  # BackupStaleLock, from rules/source/essential/backup-upkeep.yaml
  - alert: BackupStaleLock
    expr: backup_stale_locks > 0
    for: 1h
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target) -}}
        Start the replication again. If it refuses to resume, the runbook has the steps.
        {{- else -}}
        Check that no job still runs, then remove the stale locks. The runbook has the command.{{ end }}
      description: A run was interrupted and did not clean up.
      over: '{{ $labels.target }}: stale lock alert cleared'
      runbook_url: /runbooks/BackupStaleLock
      summary: |-
        {{ $labels.target }}: {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target) -}}
        {{ $value }} interrupted zfs receive, the next replication may fail. Resume or abort it
        {{- else -}}
        {{ $value }} stale {{ if eq $value 1.0 }}lock stops{{ else }}locks stop{{ end }} the next backup or its clean-up. Unlock the repository{{ end }}

  # BackupSpaceLow, from rules/source/essential/backup-upkeep.yaml
  - alert: BackupSpaceLow
    expr: |-
      backup_free_bytes
      < on (job, instance, target) group_left ()
      0.5 * max by (job, instance, target) (last_over_time(backup_free_bytes[1h] offset 7d))
    for: 6h
    labels:
      severity: warning
    annotations:
      action: See what uses the space, then add a disk, or delete old backups as the runbook says.
      description: The backups stop when the disk is full.
      over: '{{ $labels.target }}: low backup space alert cleared'
      runbook_url: /runbooks/BackupSpaceLow
      summary: '{{ $labels.target }}: {{ humanize1024 $value }}B left for backups, full within a week at this rate. Make room'

  # BackupVerifyOverdue, from rules/source/essential/backup-upkeep.yaml
  - alert: BackupVerifyOverdue
    expr: floor((time() - backup_verified_timestamp_seconds) / 86400) >= 35
    labels:
      severity: warning
    annotations:
      action: 'Start the verification by hand: `sudo gjallarhorn-exporter run --target {{ $labels.target | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }} --event verify -- COMMAND`. Then see why its timer did not.'
      description: Damaged backups look good until somebody reads them.
      over: '{{ $labels.target }}: overdue verification alert cleared'
      runbook_url: /runbooks/BackupVerifyOverdue
      summary: '{{ $labels.target }}: backups were last verified {{ $value }} days ago. Verify them again'

  # BackupWatchedTwice, from rules/source/essential/backup-upkeep.yaml
  - alert: BackupWatchedTwice
    expr: |-
      count by (kind, location) (
        group by (instance, kind, location) (backup_target_info{kind=~"velero|cronjobs|volumesnapshots"})
      ) > 1
    for: 1h
    labels:
      severity: info
    annotations:
      action: Ask Prometheus for `backup_target_info{kind="{{ $labels.kind }}"}` to see which they are. Remove the target from `/etc/gjallarhorn/exporter.yaml` on all but one.
      description: Each of these exporters watches the backups of the whole cluster.
      over: '{{ $labels.kind }}: watched twice alert cleared'
      runbook_url: /runbooks/BackupWatchedTwice
      summary: '{{ $labels.kind }}: {{ $value }} exporters report the same backups, so each alert is sent {{ $value }} times. Keep one'
