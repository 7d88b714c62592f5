# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-backup
  rules:

  # BackupOverdue, from rules/source/essential/backup.yaml
  - alert: BackupOverdue
    expr: |-
      time() - ((backup_last_success_timestamp_seconds or backup_not_known_timestamp_seconds) > 0 or backup_overwritten_timestamp_seconds)
      and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
      unless on (job, instance, target, item) backup_paused == 1
    for: 1h
    labels:
      severity: critical
    annotations:
      action: |-
        {{ $too_small := query (printf `backup_last_attempt_timestamp_seconds{instance=%q,target=%q,item=%q} > backup_last_success_timestamp_seconds and ignoring (result) backup_last_result{result=~"ok|warning"} == 1` $labels.instance $labels.target $labels.item) -}}
        See what is known on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`. {{ if $too_small }}If the data was deleted on purpose, set `usual-since` of the target to that day.
        {{- else }}If the data is mounted, start the backup by hand and read its output.{{ end }}
        {{- if $labels.item }} If it has ended for good, add it to `retired` of the target.{{ end }}
      description: |-
        {{ $too_small := query (printf `backup_last_attempt_timestamp_seconds{instance=%q,target=%q,item=%q} > backup_last_success_timestamp_seconds and ignoring (result) backup_last_result{result=~"ok|warning"} == 1` $labels.instance $labels.target $labels.item) -}}
        {{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}}
        If the data is lost now, everything since the last good backup is lost with it.
        {{- if $too_small }} Newer backups were made, but hold almost nothing and do not count.
        {{- else if and (eq $kind "restic") $labels.item }} If restic does run: a new host name in each run needs `group-by: paths`, and `--skip-if-unchanged` leaves no snapshot.{{ end }}{{ with query (printf `backup_part_failed{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) | sortByLabel "part" }} Failed volumes:{{ range . }} {{ .Labels.part | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}{{ end }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}overdue backup alert cleared'
      runbook_url: /runbooks/BackupOverdue
      summary: |-
        {{ define "span" }}{{ query (printf `floor(vector(%f) / 60 < 120 or vector(%f) / 3600 < 72 or vector(%f) / 86400)` . . .) | first | value }} {{ if lt . 7200.0 }}min{{ else if lt . 259200.0 }}h{{ else }}days{{ end }}{{ end -}}
        {{ $labels.target }}: no good backup{{ with $labels.item }} of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ end }} for {{ template "span" $value }}
        {{- range query (printf `last_over_time(backup_expected_interval_seconds{instance=%q,target=%q,item=%q}[1h])` $labels.instance $labels.target $labels.item) }}, due every {{ template "span" .Value }}{{ end }}
        {{- with query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }} ({{ (first .).Labels.kind }}){{ end }}

  # BackupNeverSucceeded, from rules/source/essential/backup.yaml
  - alert: BackupNeverSucceeded
    expr: |-
      time() - backup_first_seen_timestamp_seconds
      and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
      and on (job, instance, target, item) backup_deadline_timestamp_seconds
      unless on (job, instance, target, item) backup_paused == 1
      unless on (job, instance, target, item) backup_overwritten_timestamp_seconds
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
    for: 1h
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target) -}}
        Add the dataset to the job that makes or sends the snapshots. If it needs none, the runbook says how to mark it.
        {{- else if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="runs"}[1h])` $labels.instance $labels.target) -}}
        Its job must report, through "gjallarhorn-exporter run" or a ping. See the line to change on {{ stripPort $labels.instance }}: `sudo gjallarhorn-exporter check`.
        {{- else -}}
        Start the backup by hand and read its output. Then compare the place it writes to with `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.{{ end }}
      description: This backup is in the exporter's configuration, and not one good copy of it was found.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}missing backup alert cleared'
      runbook_url: /runbooks/BackupNeverSucceeded
      summary: |-
        {{ define "span" }}{{ query (printf `floor(vector(%f) / 60 < 120 or vector(%f) / 3600 < 72 or vector(%f) / 86400)` . . .) | first | value }} {{ if lt . 7200.0 }}min{{ else if lt . 259200.0 }}h{{ else }}days{{ end }}{{ end -}}
        {{ $labels.target }}: {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target) -}}
        no snapshot{{ with $labels.item }} of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ end }}, expected for {{ template "span" $value }}. Does the job include it?
        {{- else -}}
        {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }} {{ end }}never succeeded since it was set up {{ template "span" $value }} ago. {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="runs"}[1h])` $labels.instance $labels.target) }}Does its job report?{{ else }}Start it by hand{{ end }}{{ end }}

  # BackupEmpty, from rules/source/essential/backup.yaml
  - alert: BackupEmpty
    expr: |-
      (backup_last_files == 0 or backup_last_size_bytes == 0)
      and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
    labels:
      severity: critical
    annotations:
      action: |-
        {{ $files := query (printf `last_over_time(backup_last_files{instance=%q,target=%q,item=%q}[1h]) > 0 or last_over_time(backup_target_info{instance=%[1]q,target=%[2]q,kind=~"files|s3"}[1h]) unless on (instance, target) last_over_time(backup_last_files{instance=%[1]q,target=%[2]q}[1h])` $labels.instance $labels.target $labels.item) -}}
        {{ if $files }}Read the log of the job that writes the files on {{ stripPort $labels.instance }}, such as the dump of a database.
        {{- else }}Look whether the folder that is backed up to or from {{ stripPort $labels.instance }} is mounted and has files in it.{{ end }} Then start the backup by hand. Do not delete older backups until then.
      description: The backup tool reported success, but the newest backup has nothing to restore. Clean-up jobs may soon delete the last good one.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}empty backup alert cleared'
      runbook_url: /runbooks/BackupEmpty
      summary: |-
        {{ $files := query (printf `last_over_time(backup_last_files{instance=%q,target=%q,item=%q}[1h]) > 0 or last_over_time(backup_target_info{instance=%[1]q,target=%[2]q,kind=~"files|s3"}[1h]) unless on (instance, target) last_over_time(backup_last_files{instance=%[1]q,target=%[2]q}[1h])` $labels.instance $labels.target $labels.item) -}}
        {{ $usual := query (printf `last_over_time(backup_usual_files{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}}
        {{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ end }} is EMPTY (
        {{- if and $usual (not $files) -}}
        0 files, usually {{ $usual | first | value | printf "%.0f" }}
        {{- else }}{{ with query (printf `last_over_time(backup_usual_size_bytes{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}}
        0 bytes, usually {{ . | first | value | humanize1024 }}B
        {{- else }}{{ if $files }}0 bytes{{ else }}nothing in it{{ end }}{{ end }}{{ end }}). {{ if $files }}Did a dump fail?{{ else }}Is its folder mounted?{{ end }}

  # BackupIncomplete, from rules/source/essential/backup.yaml
  - alert: BackupIncomplete
    expr: backup_last_result{result=~"partial|failed"} == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'See why on {{ stripPort $labels.instance }}: `sudo gjallarhorn-exporter explain backup`. Correct that, and start the backup again.'
      description: |-
        {{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}}
        {{ if eq $result "failed" }}Nothing can be restored from the newest backup.{{ else }}Some files or volumes are missing in the newest backup.{{ end }}{{ with query (printf `backup_part_failed{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) | sortByLabel "part" }} Failed volumes:{{ range . }} {{ .Labels.part | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}{{ end }}{{ end }}
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}incomplete backup alert cleared'
      runbook_url: /runbooks/BackupIncomplete
      subjects: '{{ range $at, $one := query (printf `backup_part_failed{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) | sortByLabel "part" }}{{ if $at }} {{ end }}{{ .Labels.part }}{{ end }}'
      summary: |-
        {{ define "span" }}{{ query (printf `floor(vector(%f) / 60 < 120 or vector(%f) / 3600 < 72 or vector(%f) / 86400)` . . .) | first | value }} {{ if lt . 7200.0 }}min{{ else if lt . 259200.0 }}h{{ else }}days{{ end }}{{ end -}}
        {{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}}
        {{ $labels.target }}: last backup {{ with $labels.item }}of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ else }}on {{ stripPort $labels.instance }}{{ end }} {{ with and (ne $result "failed") (query (printf `backup_part_failed{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) | sortByLabel "part") }}lacks {{ reReplaceAll ".{3,}(.{28})" "…$1" (first .).Labels.part }}{{ if gt (len .) 1 }} and more{{ end }}. Read its log
        {{- else }}{{ if eq $result "failed" }}failed{{ else }}is incomplete{{ end }}
        {{- range query (printf `backup_last_exit_code{instance=%q,target=%q,item=%q} > 0` $labels.instance $labels.target $labels.item) }} (exit code {{ .Value }}){{ end }}
        {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}}
        , the last good one is {{ template "span" (. | first | value) }} old
        {{- else }}{{ if query (printf `backup_overwritten_timestamp_seconds{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) }}, and overwrote the last good one{{ end }}{{ end }}{{ end }}

  # BackupShrunk, from rules/source/essential/backup.yaml
  - alert: BackupShrunk
    expr: |-
      floor(100 * (
        (backup_last_files > 0) / (backup_usual_files > 0) <= (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0)
        or (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0)
        or (backup_last_files > 0) / (backup_usual_files > 0)
      )) < 50
    labels:
      severity: warning
    annotations:
      action: 'Compare sizes and files on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`. If you deleted data on purpose, {{ if lt $value 1.0 }}set `usual-since` of the target to that day{{ else }}the alert ends after four more backups{{ end }}.'
      description: '{{ if lt $value 1.0 }}Almost everything is missing in the newest backup. It does not count as good, so the backup becomes overdue at its deadline.{{ else }}Much of what was in the backups before is missing in the newest one.{{ end }}'
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}shrunken backup alert cleared'
      runbook_url: /runbooks/BackupShrunk
      summary: '{{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ end }} has {{ if lt $value 1.0 }}under 1{{ else }}only {{ $value }}{{ end }} % of what is usual. Is something not mounted?'

  # BackupPartMissing, from rules/source/essential/backup.yaml
  - alert: BackupPartMissing
    expr: backup_part_state{state=~"missing|empty"} == 1
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="velero"}[1h])` $labels.instance $labels.target) }}See why it was skipped: `velero backup describe NAME --details`.
        {{- else }}Look whether it is mounted and the job still includes it.{{ end }} If it is gone on purpose, add it to `retired` of the target.
      description: |-
        The tool reported success, but this cannot be restored from the newest backup. Older backups have it until they expire.
        {{- if query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="velero"}[1h])` $labels.instance $labels.target) }} Velero skips hostPath volumes, and the volumes of pods that do not run.{{ end }}
      over: '{{ $labels.target }}: {{ reReplaceAll ".{3,}(.{28})" "…$1" $labels.part }}, missing part alert cleared'
      runbook_url: /runbooks/BackupPartMissing
      summary: |-
        {{ $state := $labels.state }}{{ range query (printf `backup_part_state{instance=%q,target=%q,item=%q,part=%q,state!="present"} == 1` $labels.instance $labels.target $labels.item $labels.part) }}{{ $state = .Labels.state }}{{ end -}}
        {{ $labels.target }}: part {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.part }} {{ $state }} in the last backup
        {{- with $labels.item }} of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ end }}, it had data before

  # BackupVerifyFailed, from rules/source/essential/backup.yaml
  - alert: BackupVerifyFailed
    expr: backup_verify_failed_timestamp_seconds > 0
    labels:
      severity: warning
    annotations:
      action: 'See why on {{ stripPort $labels.instance }}: `sudo gjallarhorn-exporter explain backup`. Make a new backup on another disk before you repair anything.'
      description: The stored data is damaged, or the verification itself did not work.
      over: '{{ $labels.target }}: failed verification alert cleared'
      runbook_url: /runbooks/BackupVerifyFailed
      summary: |-
        {{ $labels.target }}: verification FAILED on {{ stripPort $labels.instance }}
        {{- range query (printf `backup_verify_exit_code{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) }} (exit code {{ .Value }}){{ end }}, some backups may not restore

  # BackupDamaged, from rules/source/essential/backup.yaml
  - alert: BackupDamaged
    expr: backup_unreadable_snapshots > 0 or 0 * (backup_damaged == 1)
    for: 30m
    labels:
      severity: warning
    annotations:
      action: |-
        See what is damaged on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.
        {{- with query (printf `backup_part_damaged{instance=%q,target=%q}` $labels.instance $labels.target) | sortByLabel "part" }} Confirm it with a restore before you change anything. Claims:{{ range . }} {{ .Labels.part | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}{{ end }}
        {{- else }} Confirm it before you change anything: `restic -r REPOSITORY check --read-data`.{{ end }}
      description: Where some files are damaged, others may be. New backups can depend on them too.
      over: '{{ $labels.target }}: damaged repository alert cleared'
      runbook_url: /runbooks/BackupDamaged
      subjects: '{{ range $i, $claim := query (printf `backup_part_damaged{instance=%q,target=%q}` $labels.instance $labels.target) | sortByLabel "part" }}{{ if $i }} {{ end }}{{ .Labels.part }}{{ end }}'
      summary: |-
        {{ $labels.target }}: {{ with query (printf `backup_part_damaged{instance=%q,target=%q}` $labels.instance $labels.target) | sortByLabel "part" -}}
        backup of {{ reReplaceAll ".{3,}(.{28})" "…$1" (first .).Labels.part }}{{ if gt (len .) 1 }} and more{{ end }} is DAMAGED, it may not restore
        {{- else }}{{ if eq $value 0.0 }}repository is DAMAGED, some files cannot be restored
        {{- else }}{{ $value }} snapshot{{ if gt $value 1.0 }}s{{ end }} cannot be read, the disk may be failing{{ end }}. Run restic check{{ end }}

  # BackupNotReadBack, from rules/source/essential/backup.yaml
  - alert: BackupNotReadBack
    expr: group by (job, instance, target) (backup_read_back_state{state=~"denied|limit|failed"})
    for: 72h
    labels:
      severity: warning
    annotations:
      action: 'See the reason on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.'
      description: The backups may be fine.
      over: '{{ $labels.target }}: read-back alert cleared'
      runbook_url: /runbooks/BackupNotReadBack
      summary: '{{ $labels.target }}: not read back for days, so damage goes unnoticed. Run gjallarhorn-exporter explain backup'

  # BackupScheduleRemoved, from rules/source/essential/backup.yaml
  - alert: BackupScheduleRemoved
    expr: |-
      time() - backup_removed_timestamp_seconds < 2 * 86400
      and on (job, instance, target) backup_target_info{kind=~"velero|cronjobs"}
    for: 1h
    labels:
      severity: warning
    annotations:
      action: If it was a mistake, create it again under the same name. Otherwise the alert ends after 2 days, or when you add the name to `retired` of the target.
      description: Its backups are no longer expected, so nothing else tells you that they have stopped.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}removed schedule alert cleared'
      runbook_url: /runbooks/BackupScheduleRemoved
      summary: '{{ $labels.target }}: the schedule {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }} {{ end }}was removed, it makes no more backups. Was that you?'

  # BackupPaused, from rules/source/essential/backup.yaml
  - alert: BackupPaused
    expr: |-
      time() - backup_deadline_timestamp_seconds > 7 * 86400
      and on (job, instance, target, item) backup_paused == 1
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}}
        Resume it{{ if eq $kind "velero" }}: `velero schedule unpause NAME`
        {{- else if eq $kind "cronjobs" }}: set `suspend: false` in the CronJob{{ end }}. If it is not needed any more, add it to `retired` of the target.
      description: A paused schedule makes no backups and is never overdue, while its old backups may expire.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}paused backup alert cleared'
      runbook_url: /runbooks/BackupPaused
      summary: |-
        {{ define "span" }}{{ query (printf `floor(vector(%f) / 60 < 120 or vector(%f) / 3600 < 72 or vector(%f) / 86400)` . . .) | first | value }} {{ if lt . 7200.0 }}min{{ else if lt . 259200.0 }}h{{ else }}days{{ end }}{{ end -}}
        {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }} {{ end }}is still paused, a backup was due {{ template "span" $value }} ago. Resume it

  # BackupForgotten, from rules/source/essential/backup.yaml
  - alert: BackupForgotten
    expr: backup_forgotten_timestamp_seconds{reason="old"}
    labels:
      severity: info
    annotations:
      action: If it is still needed, start it again. If not, add it to `retired` of the target.
      description: It has made no backup for longer than `forget-after`, and raises no more alerts until it makes one.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}forgotten backup alert cleared'
      runbook_url: /runbooks/BackupForgotten
      summary: |-
        {{ define "span" }}{{ query (printf `floor(vector(%f) / 60 < 120 or vector(%f) / 3600 < 72 or vector(%f) / 86400)` . . .) | first | value }} {{ if lt . 7200.0 }}min{{ else if lt . 259200.0 }}h{{ else }}days{{ end }}{{ end -}}
        {{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }} {{ end }}is no longer watched, {{ if gt $value 0.0 }}its last backup is {{ template "span" (query (printf "vector(time() - %f)" $value) | first | value) }} old
        {{- else }}it never had a good backup{{ end }}

  # BackupLost, from rules/source/essential/backup.yaml
  - alert: BackupLost
    expr: |-
      backup_last_success_timestamp_seconds == 0
      and on (job, instance, target, item) backup_lost_total > 0
      unless on (job, instance, target, item) (
        backup_last_success_timestamp_seconds
        and on (job, instance, target) (
          label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
          unless on (job, instance) (backup_left_out_targets > 0 or backup_left_out_items{what!="details"})
        )
        unless on (job, instance, target, item) backup_deadline_timestamp_seconds
      )
      unless on (job, instance, target, item) backup_overwritten_timestamp_seconds
    for: 5m
    labels:
      severity: critical
    annotations:
      action: |-
        Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup
        {{- if $labels.item }}, or add it to `retired` of the target{{ end }}.
      description: Backups have disappeared. Clean-up jobs keep the newest one, so the cause is a person, a faulty script or an intruder.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}lost backup alert cleared'
      runbook_url: /runbooks/BackupLost
      summary: '{{ $labels.target }}: all good backups{{ with $labels.item }} of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ end }} are GONE. Who deleted them?'

  # BackupLost, from rules/source/essential/backup.yaml
  - alert: BackupLost
    expr: |-
      increase(backup_lost_total[1d]) > 0
      and on (job, instance, target, item) ((backup_last_success_timestamp_seconds or backup_not_known_timestamp_seconds) > 0) < max_over_time(backup_last_success_timestamp_seconds[1d])
      unless on (job, instance, target, item) backup_history_lost_seconds > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: |-
        Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup
        {{- if $labels.item }}, or add it to `retired` of the target{{ end }}.
      description: Backups have disappeared. Clean-up jobs keep the newest one, so the cause is a person, a faulty script or an intruder.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}lost backup alert cleared'
      runbook_url: /runbooks/BackupLost
      summary: |-
        {{ define "span" }}{{ query (printf `floor(vector(%f) / 60 < 120 or vector(%f) / 3600 < 72 or vector(%f) / 86400)` . . .) | first | value }} {{ if lt . 7200.0 }}min{{ else if lt . 259200.0 }}h{{ else }}days{{ end }}{{ end -}}
        {{ $labels.target }}: newest backup{{ with $labels.item }} of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ end }} was deleted
        {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}}
        , the last good one is {{ template "span" (. | first | value) }} old{{ end }}

  # BackupHistoryLost, from rules/source/essential/backup.yaml
  - alert: BackupHistoryLost
    expr: backup_history_lost_seconds > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Stop clean-up jobs (`prune`, `forget`), then see on {{ stripPort $labels.instance }} whether the backup disk is mounted, and who deleted them. If you did it on purpose, set `usual-since` of the target.
      description: A file that was deleted or damaged before the newest backups cannot be restored from them.
      over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}, {{ end }}lost history alert cleared'
      runbook_url: /runbooks/BackupHistoryLost
      summary: |-
        {{ define "span" }}{{ query (printf `floor(vector(%f) / 60 < 120 or vector(%f) / 3600 < 72 or vector(%f) / 86400)` . . .) | first | value }} {{ if lt . 7200.0 }}min{{ else if lt . 259200.0 }}h{{ else }}days{{ end }}{{ end -}}
        {{ $labels.target }}: {{ template "span" $value }} of backups{{ with $labels.item }} of {{ reReplaceAll "(.{28}).{3,}" "$1…" . }}{{ end }} are GONE, only the newest are left

  # BackupUnreadable, from rules/source/essential/backup.yaml
  - alert: BackupUnreadable
    expr: |-
      label_replace(
        max by (job, instance, item, state) (
          gjallarhorn_source_state{role="backup",source!~"targets|claims|datasets",state!~"ok|absent"} == 1
          or
          (
            gjallarhorn_source_state{role="backup",source!~"targets|claims|datasets",state="absent"} == 1
            unless on (job, instance, source, item) (
              gjallarhorn_source_last_success_timestamp_seconds{role="backup"}
              unless on (job, instance, item) label_replace(
                group by (job, instance, target) (backup_not_known_timestamp_seconds), "item", "$1", "target", "(.*)"
              )
            )
            unless on (job, instance, item) label_replace(
              group by (job, instance, target) (backup_last_success_timestamp_seconds > 0), "item", "$1", "target", "(.*)"
            )
          )
        ),
        "target", "$1", "item", "(.*)"
      )
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'See the reason and the command that helps on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.'
      description: The backups of {{ $labels.target }} are not known, and may be fine. If no new one is seen in time, it counts as overdue.
      over: '{{ or $labels.target "pings" }}: unreadable backups alert cleared'
      runbook_url: /runbooks/BackupUnreadable
      summary: |-
        {{ $state := $labels.state }}{{ range query (printf `gjallarhorn_source_state{instance=%q,role="backup",item=%q,state!="ok"} == 1` $labels.instance $labels.item) }}{{ $state = .Labels.state }}{{ end -}}
        {{ or $labels.target "pings" }}: cannot see its backups ({{ $state }}). Run gjallarhorn-exporter explain backup on {{ stripPort $labels.instance }}

  # BackupsLeftOut, from rules/source/essential/backup.yaml
  - alert: BackupsLeftOut
    expr: |-
      sum by (job, instance) (
        backup_left_out_targets
        or max by (job, instance, target) (backup_left_out_items{what=~"deadlines|alerts"})
      ) > 0
    for: 14m
    labels:
      severity: warning
    annotations:
      action: Give the targets fewer items (`group-by`, `exclude`, `retired`), or move some targets to a second exporter.
      description: |-
        {{ range query (printf `max(backup_left_out_targets{instance=%q}) > 0` $labels.instance) }}Targets that are not read at all: {{ printf "%.0f" .Value }}. {{ end }}
        {{- range query (printf `sum(backup_left_out_items{instance=%q,what="deadlines"})` $labels.instance) }}Backups that cannot become overdue: {{ printf "%.0f" .Value }}. {{ end }}
        {{- range query (printf `topk(1, backup_left_out_items{instance=%q,what="alerts"})` $labels.instance) }}Most is left out of {{ .Labels.target }}. {{ end -}}
        What is left out raises no alert if it fails.
      over: '{{ stripPort $labels.instance }}: too many backups alert cleared'
      runbook_url: /runbooks/BackupsLeftOut
      summary: '{{ stripPort $labels.instance }}: too many backups, {{ printf "%.0f" $value }} {{ if eq $value 1.0 }}is{{ else }}are{{ end }} not fully watched. Run gjallarhorn-exporter explain backup'

  # BackupStoreUnavailable, from rules/source/essential/backup.yaml
  - alert: BackupStoreUnavailable
    expr: backup_store_available == 0
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Read the reason on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`, or `velero backup-location get`.'
      description: Backups cannot be made or restored until the storage is available.
      over: '{{ $labels.target }}: {{ $labels.store }}, unavailable storage alert cleared'
      runbook_url: /runbooks/BackupStoreUnavailable
      summary: '{{ $labels.target }}: Velero cannot use its storage {{ $labels.store }}, the next backup will fail. Is the server up?'
- name: gjallarhorn-plain-backup-coverage
  rules:

  # BackupDataDropped, from rules/source/essential/backup.yaml
  - alert: BackupDataDropped
    expr: |-
      backup_data_state{state="dropped"} == 1
      unless on (job, instance, target) time() - backup_removed_timestamp_seconds < 3600
    for: 15m
    labels:
      severity: warning
    annotations:
      action: Include it again in its backup{{ with $labels.target }} (target {{ . }}){{ end }}. If it needs none, the runbook says how to mark it.
      description: It had a copy, and the newest backups lack it. Its last copy is lost when the older backups expire.
      over: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }}, backup alert cleared'
      runbook_url: /runbooks/BackupDataDropped
      summary: |-
        {{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }} is no longer backed up, {{ if eq $labels.reason "host-path" }}Velero skips hostPath volumes
        {{- else if eq $labels.reason "same-pool" }}its copies are on the same pool
        {{- else if eq $labels.reason "excluded" }}{{ or $labels.target "the backup" }} excludes it
        {{- else if eq $labels.reason "part" }}its backup is partial or failed
        {{- else if eq $labels.reason "not-replicated" }}it is not replicated with its parent
        {{- else }}no watched backup includes it{{ end }}

  # BackupMissing, from rules/source/essential/backup.yaml
  - alert: BackupMissing
    expr: backup_data_state{state="none"} == 1
    for: 15m
    labels:
      severity: info
    annotations:
      action: If a backup that is not watched here has it, name it in `elsewhere`, as the runbook says. Otherwise add it to a backup.
      description: This data is lost if its disk or pool fails. Snapshots on the same pool are no backup, and Velero skips hostPath volumes, the default storage of MicroK8s. You are told only once.
      over: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }}, backup alert cleared'
      runbook_url: /runbooks/BackupMissing
      summary: |-
        {{ stripPort $labels.instance }}: {{ if and (eq $labels.type "dataset") (match "^(not-included|same-pool)$" $labels.reason) }}no backup is known here for {{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }}. Name or make one
        {{- else }}{{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }} has no backup, {{ if eq $labels.reason "host-path" }}Velero skips hostPath volumes
        {{- else if eq $labels.reason "same-pool" }}its copies are on the same pool
        {{- else if eq $labels.reason "excluded" }}{{ or $labels.target "the backup" }} excludes it
        {{- else if eq $labels.reason "part" }}its backup is partial or failed
        {{- else if eq $labels.reason "not-replicated" }}it is not replicated with its parent
        {{- else }}no watched backup includes it{{ end }}{{ end }}

  # BackupCopyExpiring, from rules/source/essential/backup.yaml
  - alert: BackupCopyExpiring
    expr: floor(((backup_data_expiry_timestamp_seconds > 0) - time()) / 86400) < 7
    for: 15m
    labels:
      severity: warning
    annotations:
      action: Back it up again, with a Schedule whose `ttl` outlasts its next run.
      description: Velero deletes that Backup, and no new one is expected before.
      over: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }}, expiry alert cleared'
      runbook_url: /runbooks/BackupCopyExpiring
      summary: '{{ stripPort $labels.instance }}: last copy of {{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }} expires {{ if lt $value 2.0 }}within 2{{ else }}in {{ $value }}{{ end }} days. Back it up'

  # BackupClaimRecreated, from rules/source/essential/backup.yaml
  - alert: BackupClaimRecreated
    expr: label_replace(backup_data_recreated_smaller == 1, "part", "$1", "data", "(.*)")
    labels:
      severity: warning
    annotations:
      action: Restore it{{ range query (printf `backup_data_predecessor_expiry_timestamp_seconds{instance=%q,data=%q}` $labels.instance $labels.data) }} from the Backup {{ .Labels.velero_backup }}{{ if .Value }} before {{ humanizeTimestamp .Value | reReplaceAll " .*" "" }}{{ end }}{{ end }}. If it was on purpose, set `usual-since` of the target to that day.
      description: Its earlier data is lost when the older Backups expire.
      over: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }}, new claim alert cleared'
      runbook_url: /runbooks/BackupClaimRecreated
      summary: '{{ stripPort $labels.instance }}: {{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }} was created anew with far less data. Restore it?'

  # BackupPoolUnknown, from rules/source/essential/backup.yaml
  - alert: BackupPoolUnknown
    expr: count by (job, instance, target) (backup_data_state{reason="storage"})
    for: 1h
    labels:
      severity: info
    annotations:
      action: 'Add `pool: POOL`, `pool: HOST:POOL` or `offsite: true` to the target on {{ stripPort $labels.instance }}.'
      description: Until then its data does not count as covered. You are told only once.
      over: '{{ $labels.target }}: unknown pool alert cleared'
      runbook_url: /runbooks/BackupPoolUnknown
      summary: '{{ $labels.target }}: its backups may be on the same disks as the data. Set its pool'

  # BackupCoverageUnknown, from rules/source/essential/backup.yaml
  - alert: BackupCoverageUnknown
    expr: |-
      label_replace(
        max by (job, instance, source, state) (gjallarhorn_source_state{role="backup",source=~"claims|datasets",state!~"ok|absent"} == 1),
        "type", "$1", "source", "(.*)s"
      )
    for: 1h
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if and (eq $labels.source "claims") (eq $labels.state "denied") -}}
        Since an upgrade the exporter needs the right to list claims and volumes: apply the new `backup-rbac.yaml`, or upgrade the chart.
        {{- else }}See the reason on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.{{ end }} To do without: `coverage: {{ printf "{%s" $labels.source }}: false}` below `backup`.
      description: The backups are still watched, but nobody notices {{ $labels.source }} that are in none of them.
      over: '{{ stripPort $labels.instance }}: {{ $labels.source }}, unreadable list alert cleared'
      runbook_url: /runbooks/BackupCoverageUnknown
      summary: |-
        {{ stripPort $labels.instance }}: cannot list {{ $labels.source }} ({{ $labels.state }}), so missing backups go unnoticed
        {{- if and (eq $labels.source "claims") (eq $labels.state "denied") }}. Update its RBAC{{ end }}
