# Backups: one that was not made, one that holds nothing, one that is gone, and data that has none.
#
# How these rules are made:
# - The exporter knows schedule, usual duration and grace time of each target and says when the next good backup must be complete:
#   `backup_deadline_timestamp_seconds`. So one rule answers for every tool, and no threshold stands here.
# - `target` is the name in the exporter's configuration and the first word on the phone. `item` tells the backups of one target
#   apart (hosts in one repository, schedules of one cluster) and is empty where there is only one.
groups:
  - name: gjallarhorn-backup
    roles: [backup]
    terms:
      # The exporter answers, and its configuration does not have this target any more.
      target_gone: |-
        on (job, instance) gjallarhorn_build_info
        unless on (job, instance, target) backup_target_info
        unless on (job, instance) ${left_out}
      # The page has no room for series that these rules read.
      left_out: (backup_left_out_targets > 0 or backup_left_out_items{what!="details"})
      # The targets of which the page has everything. What is not reported about them is not the case.
      read: |-
        (
          label_replace(gjallarhorn_source_up{role="backup"} == 1, "target", "$1", "item", "(.+)")
          unless on (job, instance) ${left_out}
        )
      # No good backup is newer. An item that cannot be looked into has only the time when it was last written.
      newest: (backup_last_success_timestamp_seconds or backup_not_known_timestamp_seconds)
      # A job has put a bad backup in the place of its only good one. BackupEmpty or BackupIncomplete tells that.
      overwritten: on (job, instance, target, item) backup_overwritten_timestamp_seconds
      # The target is gone, or this backup of it was removed, retired, forgotten or replaced by another.
      item_gone: |-
        ${target_gone}
        or ${open} and on (job, instance, target, item) (backup_removed_timestamp_seconds or backup_forgotten_timestamp_seconds)
        or ${open} and on (job, instance, target) ${read}
        unless on (job, instance, target, item) ${newest}
      # Backups that have no schedule any more.
      unscheduled: |-
        (
          backup_last_success_timestamp_seconds
          and on (job, instance, target) ${read}
          unless on (job, instance, target, item) backup_deadline_timestamp_seconds
        )
      not_scheduled: |-
        ${item_gone}
        or ${open} and on (job, instance, target, item) ${unscheduled}
      not_expected: |-
        ${not_scheduled}
        or ${open} and on (job, instance, target, item) backup_paused == 1
      # Seconds since the exporter first expected a backup.
      never_succeeded: |-
        time() - backup_first_seen_timestamp_seconds
        and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
        and on (job, instance, target, item) backup_deadline_timestamp_seconds
        unless on (job, instance, target, item) backup_paused == 1
        unless ${overwritten}
      # Datasets without a first backup in a target that works for others. The label `data` is the name of the original.
      new_datasets: |-
        label_replace(
          label_join(
            (backup_last_success_timestamp_seconds == 0)
            * on (job, instance, target) group_left (location) topk by (job, instance, target) (1, backup_target_info{kind="zfs"})
            and on (job, instance, target) backup_last_success_timestamp_seconds > 0,
            "data", "/", "location", "item"
          ),
          "data", "$1", "data", "(?:.*, copy of )?(.*?)/?"
        )
      told_as_missing: |-
        (
          ${new_datasets}
          and on (job, instance, data) backup_data_state{type="dataset",state=~"none|new|scratch"} == 1
        )
      share_of_files: (backup_last_files > 0) / (backup_usual_files > 0)
      share_of_bytes: (backup_last_size_bytes > 0) / (backup_usual_size_bytes > 0)
      # Parts of texts. `span` prints seconds in their own unit.
      span: >-
        {{ define "span" }}{{ query (printf `floor(vector(%f) / 60 < 120 or vector(%f) / 3600 < 72 or vector(%f) / 86400)` . . .) | first | value }}
        {{ if lt . 7200.0 }}min{{ else if lt . 259200.0 }}h{{ else }}days{{ end }}{{ end -}}
      item: '{{ reReplaceAll "(.{28}).{3,}" "$1…" . }}'
      kind: >-
        {{ $kind := "" }}{{ range query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }}{{ $kind = .Labels.kind }}{{ end -}}
      is_velero: query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="velero"}[1h])` $labels.instance $labels.target)
      is_runs: query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="runs"}[1h])` $labels.instance $labels.target)
      is_zfs: query (printf `last_over_time(backup_target_info{instance=%q,target=%q,kind="zfs"}[1h])` $labels.instance $labels.target)
      # `$too_small`: the tool calls the newest backup a success, and it does not count.
      too_small: >-
        {{ $too_small := query (printf `backup_last_attempt_timestamp_seconds{instance=%q,target=%q,item=%q} > backup_last_success_timestamp_seconds
        and ignoring (result) backup_last_result{result=~"ok|warning"} == 1` $labels.instance $labels.target $labels.item) -}}
      failed_parts: >-
        query (printf `backup_part_failed{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) | sortByLabel "part"
      damaged_claims: >-
        query (printf `backup_part_damaged{instance=%q,target=%q}` $labels.instance $labels.target) | sortByLabel "part"
      name_failed_parts: >-
        {{ with ${failed_parts} }} Failed volumes:{{ range . }} {{ .Labels.part | ${quote} }}{{ end }}{{ end }}
      # `$files`: the newest backup has some, or is one. The files of a dump are not counted.
      files: >-
        {{ $files := query (printf `last_over_time(backup_last_files{instance=%q,target=%q,item=%q}[1h]) > 0
        or last_over_time(backup_target_info{instance=%[1]q,target=%[2]q,kind=~"files|s3"}[1h])
        unless on (instance, target) last_over_time(backup_last_files{instance=%[1]q,target=%[2]q}[1h])` $labels.instance $labels.target $labels.item) -}}
    recorded: [left_out, read, unscheduled, told_as_missing]
    rules:
      - alert: BackupOverdue
        # Seconds since the last good backup. A schedule that is paused in its tool is not late. A host that was asleep or off at the
        # deadline has an hour to catch up.
        settings: {hint: How old a backup may be is set for its target in the exporter's configuration}
        for: 1h
        expr: |-
          time() - (${newest} > 0 or backup_overwritten_timestamp_seconds)
          and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
          unless on (job, instance, target, item) backup_paused == 1
        condition: backup_deadline_timestamp_seconds < time()
        while: |-
          ${last}
          and on (job, instance, target, item) backup_last_success_timestamp_seconds == 0
          unless on (job, instance, target, item) backup_paused == 1
        identity: [job, instance, target, item]
        healthy: |-
          backup_last_success_timestamp_seconds > 0
          and on (job, instance, target, item) backup_deadline_timestamp_seconds >= time()
        # Something new that is not known ends the alert, and is no success.
        removed: |-
          ${not_expected}
          or ${open} and on (job, instance, target, item) (backup_not_known_timestamp_seconds and backup_deadline_timestamp_seconds >= time())
        tile: OVERDUE
        router:
          explained_by:
            # Why there is no good backup matters more than since when.
            - {alerts: [BackupLost, BackupEmpty], same: [instance, target, item]}
        labels:
          severity: critical
        annotations:
          summary: >-
            ${span}
            {{ $labels.target }}: no good backup{{ with $labels.item }} of ${item}{{ end }} for {{ template "span" $value }}
            {{- range query (printf `last_over_time(backup_expected_interval_seconds{instance=%q,target=%q,item=%q}[1h])` $labels.instance $labels.target $labels.item) }}, due every {{ template "span" .Value }}{{ end }}
            {{- with query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])` $labels.instance $labels.target) }} ({{ (first .).Labels.kind }}){{ end }}
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}overdue backup alert cleared
          action: >-
            ${too_small}
            See what is known on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.
            {{ if $too_small }}If the data was deleted on purpose, set `usual-since` of the target to that day.
            {{- else }}If the data is mounted, start the backup by hand and read its output.{{ end }}
            {{- if $labels.item }} If it has ended for good, add it to `retired` of the target.{{ end }}
          description: >-
            ${too_small} ${kind}
            If the data is lost now, everything since the last good backup is lost with it.
            {{- if $too_small }} Newer backups were made, but hold almost nothing and do not count.
            {{- else if and (eq $kind "restic") $labels.item }} If restic does run: a new host name in each run needs `group-by: paths`, and
            `--skip-if-unchanged` leaves no snapshot.{{ end }}${name_failed_parts}
          runbook_url: /runbooks/BackupOverdue

      - alert: BackupNeverSucceeded
        # One whose backups are gone has BackupLost. An exporter that lost its state sets a new deadline, which is no success. One more
        # dataset below those that are backed up has BackupMissing, unless it has a copy somewhere else.
        for: 1h
        expr: |-
          ${never_succeeded}
          and on (job, instance, target, item) backup_lost_total == 0
          and on (job, instance, target, item) backup_deadline_timestamp_seconds < time()
          unless on (job, instance, target, item) ${told_as_missing}
        condition: backup_last_success_timestamp_seconds == 0 and backup_deadline_timestamp_seconds < time()
        while: |-
          ${never_succeeded}
          unless on (job, instance, target, item) ${told_as_missing}
        identity: [job, instance, target, item]
        healthy: backup_last_success_timestamp_seconds > 0
        removed: |-
          ${not_expected}
          or ${open} and on (job, instance, target, item) ${told_as_missing}
          or ${open} and on (job, instance, target, item) backup_not_known_timestamp_seconds
        tile: none yet
        router:
          explained_by:
            - {alerts: [BackupLost, BackupEmpty], same: [instance, target, item]}
            # What was never seen may be fine.
            - {alerts: [BackupUnreadable], same: [instance, target]}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${span}
            {{ $labels.target }}: {{ if ${is_zfs} -}}
            no snapshot{{ with $labels.item }} of ${item}{{ end }}, expected for {{ template "span" $value }}. Does the job include it?
            {{- else -}}
            {{ with $labels.item }}${item} {{ end }}never succeeded since it was set up {{ template "span" $value }} ago.
            {{ if ${is_runs} }}Does its job report?{{ else }}Start it by hand{{ end }}{{ end }}
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}missing backup alert cleared
          action: >-
            {{ if ${is_zfs} -}}
            Add the dataset to the job that makes or sends the snapshots. If it needs none, the runbook says how to mark it.
            {{- else if ${is_runs} -}}
            Its job must report, through "gjallarhorn-exporter run" or a ping. See the line to change on
            {{ stripPort $labels.instance }}: `sudo gjallarhorn-exporter check`.
            {{- else -}}
            Start the backup by hand and read its output. Then compare the place it writes to with
            `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance }}.{{ end }}
          description: >-
            This backup is in the exporter's configuration, and not one good copy of it was found.
          runbook_url: /runbooks/BackupNeverSucceeded

      - alert: BackupEmpty
        # A tool that reads an unmounted folder calls that a success, and so does one that stores what a failed dump left.
        expr: |-
          (backup_last_files == 0 or backup_last_size_bytes == 0)
          and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
        condition: backup_last_files == 0 or backup_last_size_bytes == 0
        while: |-
          ${last}
          and on (job, instance, target, item) backup_last_result{result=~"partial|failed"} == 1
        identity: [job, instance, target, item]
        healthy: |-
          (backup_last_files or backup_last_size_bytes)
          and on (job, instance, target, item) backup_last_result{result=~"ok|warning"} == 1
        removed: ${item_gone}
        tile: last backup is EMPTY
        graph:
          title: Backup size
          unit: B
          hours: 336
          labels: [instance, target, item]
          value: max(backup_last_size_bytes{@})
        labels:
          severity: critical
        annotations:
          summary: >-
            ${files}
            {{ $usual := query (printf `last_over_time(backup_usual_files{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}}
            {{ $labels.target }}: last backup{{ with $labels.item }} of ${item}{{ end }} is EMPTY (
            {{- if and $usual (not $files) -}}
            0 files, usually {{ $usual | first | value | printf "%.0f" }}
            {{- else }}{{ with query (printf `last_over_time(backup_usual_size_bytes{instance=%q,target=%q,item=%q}[1h]) > 0` $labels.instance $labels.target $labels.item) -}}
            0 bytes, usually {{ . | first | value | humanize1024 }}B
            {{- else }}{{ if $files }}0 bytes{{ else }}nothing in it{{ end }}{{ end }}{{ end }}).
            {{ if $files }}Did a dump fail?{{ else }}Is its folder mounted?{{ end }}
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}empty backup alert cleared
          action: >-
            ${files}
            {{ if $files }}Read the log of the job that writes the files on {{ stripPort $labels.instance }}, such as the dump of a database.
            {{- else }}Look whether the folder that is backed up to or from {{ stripPort $labels.instance }} is mounted and has files in it.{{ end }} Then start the backup by hand. Do not delete older
            backups until then.
          description: >-
            The backup tool reported success, but the newest backup has nothing to restore. Clean-up jobs may soon delete the
            last good one.
          runbook_url: /runbooks/BackupEmpty

      - alert: BackupIncomplete
        # The newest backup failed, or left something out. The label `result` stays as it was at first; the texts have the current one.
        for: 5m
        expr: backup_last_result{result=~"partial|failed"} == 1
        identity: [job, instance, target, item]
        healthy: backup_last_result
        # The last good backup is clearly older than the fault, so the bad one was only deleted.
        unproven:
          when: |-
            time() - backup_last_success_timestamp_seconds
            > on (job, instance, target, item) group_left () max by (job, instance, target, item) (${open}) + 3600
          why: no newer backup was seen
        removed: ${item_gone}
        tile: last backup not good
        router:
          explained_by:
            - {alerts: [BackupOverdue, BackupNeverSucceeded], same: [instance, target, item]}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${span}
            {{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}}
            {{ $labels.target }}: last backup {{ with $labels.item }}of ${item}{{ else }}on {{ stripPort $labels.instance }}{{ end }}
            {{ with and (ne $result "failed") (${failed_parts}) }}lacks {{ reReplaceAll ".{3,}(.{28})" "…$1" (first .).Labels.part }}{{ if gt (len .) 1 }} and more{{ end }}. Read its log
            {{- else }}{{ if eq $result "failed" }}failed{{ else }}is incomplete{{ end }}
            {{- range query (printf `backup_last_exit_code{instance=%q,target=%q,item=%q} > 0` $labels.instance $labels.target $labels.item) }} (exit code {{ .Value }}){{ end }}
            {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}}
            , the last good one is {{ template "span" (. | first | value) }} old
            {{- else }}{{ if query (printf `backup_overwritten_timestamp_seconds{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) }}, and overwrote the last good one{{ end }}{{ end }}{{ end }}
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}incomplete backup alert cleared
          action: >-
            See why on {{ stripPort $labels.instance }}: `sudo gjallarhorn-exporter explain backup`. Correct that, and start the backup again.
          description: >-
            {{ $result := $labels.result }}{{ range query (printf `backup_last_result{instance=%q,target=%q,item=%q,result=~"partial|failed"} == 1` $labels.instance $labels.target $labels.item) }}{{ $result = .Labels.result }}{{ end -}}
            {{ if eq $result "failed" }}Nothing can be restored from the newest backup.{{ else }}Some files or volumes are missing in
            the newest backup.{{ end }}${name_failed_parts}
          subjects: >-
            {{ range $at, $one := ${failed_parts} }}{{ if $at }} {{ end }}{{ .Labels.part }}{{ end }}
          runbook_url: /runbooks/BackupIncomplete

      - alert: BackupShrunk
        # Less than half of what is usual, in bytes or in files, whichever fell more. An empty one has BackupEmpty. Below 1 % the
        # exporter does not count it as good, so BackupOverdue follows.
        numbers: {percent: 50}
        settings: {threshold: percent, limits: {percent: 10 to 95 % of the usual size}}
        expr: |-
          floor(100 * (
            ${share_of_files} <= ${share_of_bytes}
            or ${share_of_bytes}
            or ${share_of_files}
          )) < ${percent}
        condition: |-
          100 * backup_last_files / backup_usual_files < ${percent} or 100 * backup_last_size_bytes / backup_usual_size_bytes < ${percent}
        while: |-
          ${last}
          and on (job, instance, target, item) (backup_last_files == 0 or backup_last_size_bytes == 0 or backup_last_result{result="failed"} == 1)
        identity: [job, instance, target, item]
        healthy: ${share_of_files} or ${share_of_bytes}
        # After `usual-since` there is nothing to compare it with.
        removed: |-
          ${item_gone}
          or ${open} and on (job, instance, target) ${read}
          unless on (job, instance, target, item) (backup_usual_files or backup_usual_size_bytes)
        tile: last backup has shrunk
        graph:
          title: Backup size
          unit: B
          hours: 336
          labels: [instance, target, item]
          value: max(backup_last_size_bytes{@})
          threshold: max(backup_usual_size_bytes{@}) * ${percent} / 100
        router:
          explained_by:
            - {alerts: [BackupLost, BackupEmpty], same: [instance, target, item]}
            - {alerts: [BackupOverdue, BackupNeverSucceeded], same: [instance, target, item]}
            # What is missing matters more than how much, and an empty backup lacks every part.
            - {alerts: [BackupPartMissing], same: [instance, target, item]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: last backup{{ with $labels.item }} of ${item}{{ end }} has {{ if lt $value 1.0 }}under 1{{ else }}only {{ $value }}{{ end }} % of what is usual. Is
            something not mounted?
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}shrunken backup alert cleared
          action: >-
            Compare sizes and files on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`. If you deleted data on
            purpose, {{ if lt $value 1.0 }}set `usual-since` of the target to that day{{ else }}the alert ends after four more backups{{ end }}.
          description: >-
            {{ if lt $value 1.0 }}Almost everything is missing in the newest backup. It does not count as good, so the backup becomes overdue
            at its deadline.{{ else }}Much of what was in the backups before is missing in the newest one.{{ end }}
          runbook_url: /runbooks/BackupShrunk

      - alert: BackupPartMissing
        # One alert for each volume, path or dataset that earlier backups had; Alertmanager makes one message of them. The label `state`
        # stays as it was at first; the summary has the current one.
        expr: backup_part_state{state=~"missing|empty"} == 1
        identity: [job, instance, target, item, part]
        healthy: backup_part_state{state="present"} == 1
        removed: |-
          ${item_gone}
          or ${open} and on (job, instance, target) ${read}
        tile: lacks part {part}
        router:
          explained_by:
            - {alerts: [BackupLost, BackupEmpty], same: [instance, target, item]}
            - {alerts: [BackupClaimRecreated], same: [instance, target, part]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $state := $labels.state }}{{ range query (printf `backup_part_state{instance=%q,target=%q,item=%q,part=%q,state!="present"} == 1` $labels.instance $labels.target $labels.item $labels.part) }}{{ $state = .Labels.state }}{{ end -}}
            {{ $labels.target }}: part {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.part }} {{ $state }} in the last backup
            {{- with $labels.item }} of ${item}{{ end }}, it had data before
          over: >-
            {{ $labels.target }}: {{ reReplaceAll ".{3,}(.{28})" "…$1" $labels.part }}, missing part alert cleared
          action: >-
            {{ if ${is_velero} }}See why it was skipped: `velero backup describe NAME --details`.
            {{- else }}Look whether it is mounted and the job still includes it.{{ end }} If it is gone on purpose, add it to `retired` of
            the target.
          description: >-
            The tool reported success, but this cannot be restored from the newest backup. Older backups have it until they expire.
            {{- if ${is_velero} }} Velero skips hostPath volumes, and the volumes of pods that do not run.{{ end }}
          runbook_url: /runbooks/BackupPartMissing

      - alert: BackupVerifyFailed
        # The series exists only for those who verify, and ends with the next good verification.
        expr: backup_verify_failed_timestamp_seconds > 0
        identity: [job, instance, target, item]
        healthy: backup_verified_timestamp_seconds
        removed: ${item_gone}
        tile: verification FAILED
        router:
          explains:
            - {alerts: [BackupVerifyOverdue], same: [instance, target, item]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: verification FAILED on {{ stripPort $labels.instance }}
            {{- range query (printf `backup_verify_exit_code{instance=%q,target=%q,item=%q}` $labels.instance $labels.target $labels.item) }} (exit code {{ .Value }}){{ end }},
            some backups may not restore
          over: >-
            {{ $labels.target }}: failed verification alert cleared
          action: >-
            See why on {{ stripPort $labels.instance }}: `sudo gjallarhorn-exporter explain backup`. Make a new backup on another disk before you repair anything.
          description: >-
            The stored data is damaged, or the verification itself did not work.
          runbook_url: /runbooks/BackupVerifyFailed

      - alert: BackupDamaged
        # The value is the number of snapshot files that cannot be read, or 0 for what reading back has found. That is tried again after
        # ten minutes: the packs of a repository that is being copied may arrive after its snapshots.
        for: 30m
        expr: backup_unreadable_snapshots > 0 or 0 * (backup_damaged == 1)
        condition: backup_unreadable_snapshots > 0 or backup_damaged == 1
        identity: [job, instance, target]
        # What reading back has found is over only when reading back says so.
        healthy: |-
          backup_damaged
          or backup_unreadable_snapshots unless on (job, instance, target) backup_read_back_state
        # Of restic, only the newest snapshots are read back. Older ones may still need what was lost.
        unproven:
          when: backup_damaged and on (job, instance, target) backup_target_info{kind="restic"}
          why: older snapshots are not proven
        removed: |-
          ${target_gone}
          or ${open} and on (job, instance, target) (backup_read_back_state{state!~"waiting|failed"} or backup_target_info{method="file-time"})
          unless on (job, instance, target) (backup_damaged or backup_unreadable_snapshots > 0)
        tile: stored data is DAMAGED
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: {{ with ${damaged_claims} -}}
            backup of {{ reReplaceAll ".{3,}(.{28})" "…$1" (first .).Labels.part }}{{ if gt (len .) 1 }} and more{{ end }} is DAMAGED, it may not restore
            {{- else }}{{ if eq $value 0.0 }}repository is DAMAGED, some files cannot be restored
            {{- else }}{{ $value }} snapshot{{ if gt $value 1.0 }}s{{ end }} cannot be read, the disk may be failing{{ end }}. Run restic check{{ end }}
          over: >-
            {{ $labels.target }}: damaged repository alert cleared
          action: >-
            See what is damaged on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.
            {{- with ${damaged_claims} }} Confirm it with a restore before you change anything. Claims:{{ range . }} {{ .Labels.part | ${quote} }}{{ end }}
            {{- else }} Confirm it before you change anything: `restic -r REPOSITORY check --read-data`.{{ end }}
          description: >-
            Where some files are damaged, others may be. New backups can depend on them too.
          runbook_url: /runbooks/BackupDamaged
          subjects: >-
            {{ range $i, $claim := ${damaged_claims} }}{{ if $i }} {{ end }}{{ .Labels.part }}{{ end }}

      - alert: BackupNotReadBack
        # A limit that is reached each evening is over at midnight.
        for: 72h
        expr: group by (job, instance, target) (backup_read_back_state{state=~"denied|limit|failed"})
        condition: backup_read_back_state{state=~"denied|limit|failed"}
        identity: [job, instance, target]
        healthy: backup_read_back_state{state="done"}
        removed: |-
          ${target_gone}
          or ${open} and on (job, instance, target) (backup_read_back_state{state="off"} or backup_target_info{method="file-time"})
        tile: not read back for days
        router:
          explained_by:
            - {alerts: [BackupUnreadable, BackupStoreUnavailable, BackupDamaged], same: [instance, target]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: not read back for days, so damage goes unnoticed. Run gjallarhorn-exporter explain backup
          over: >-
            {{ $labels.target }}: read-back alert cleared
          action: >-
            See the reason on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.
          description: >-
            The backups may be fine.
          runbook_url: /runbooks/BackupNotReadBack

      - alert: BackupScheduleRemoved
        # Flux, Argo CD or Helm may delete a schedule and create it again. The value is the seconds since it is gone.
        numbers: {days: 2}
        for: 1h
        expr: |-
          time() - backup_removed_timestamp_seconds < ${days} * 86400
          and on (job, instance, target) backup_target_info{kind=~"velero|cronjobs"}
        while: time() - backup_removed_timestamp_seconds < ${days} * 86400
        identity: [job, instance, target, item]
        healthy: backup_deadline_timestamp_seconds
        removed: ${not_scheduled}
        tile: schedule {item} was removed
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: the schedule {{ with $labels.item }}${item} {{ end }}was removed, it makes no more backups. Was that you?
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}removed schedule alert cleared
          action: >-
            If it was a mistake, create it again under the same name. Otherwise the alert ends after ${days} days, or when you add the name to
            `retired` of the target.
          description: >-
            Its backups are no longer expected, so nothing else tells you that they have stopped.
          runbook_url: /runbooks/BackupScheduleRemoved

      - alert: BackupPaused
        # A pause of some days is work on the cluster. The value is the seconds since the deadline.
        numbers: {days: 7}
        settings: {threshold: days, limits: {days: 1 to 365 days overdue}}
        expr: |-
          time() - backup_deadline_timestamp_seconds > ${days} * 86400
          and on (job, instance, target, item) backup_paused == 1
        identity: [job, instance, target, item]
        healthy: backup_paused and on (job, instance, target, item) backup_deadline_timestamp_seconds
        removed: ${not_scheduled}
        tile: still paused
        labels:
          severity: warning
        annotations:
          summary: >-
            ${span}
            {{ $labels.target }}: {{ with $labels.item }}${item} {{ end }}is still paused, a backup was due {{ template "span" $value }} ago. Resume it
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}paused backup alert cleared
          action: >-
            ${kind}
            Resume it{{ if eq $kind "velero" }}: `velero schedule unpause NAME`
            {{- else if eq $kind "cronjobs" }}: set `suspend: false` in the CronJob{{ end }}. If it is not needed any more, add it to `retired` of the
            target.
          description: >-
            A paused schedule makes no backups and is never overdue, while its old backups may expire.
          runbook_url: /runbooks/BackupPaused

      - alert: BackupForgotten
        # The value is the time of its last good backup, or 0.
        expr: backup_forgotten_timestamp_seconds{reason="old"}
        identity: [job, instance, target, item]
        healthy: backup_last_success_timestamp_seconds
        removed: ${item_gone}
        tile: "{item} is no longer watched"
        labels:
          severity: info
        annotations:
          summary: >-
            ${span}
            {{ $labels.target }}: {{ with $labels.item }}${item} {{ end }}is no longer watched,
            {{ if gt $value 0.0 }}its last backup is {{ template "span" (query (printf "vector(time() - %f)" $value) | first | value) }} old
            {{- else }}it never had a good backup{{ end }}
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}forgotten backup alert cleared
          action: >-
            If it is still needed, start it again. If not, add it to `retired` of the target.
          description: >-
            It has made no backup for longer than `forget-after`, and raises no more alerts until it makes one.
          runbook_url: /runbooks/BackupForgotten

      - alert: BackupLost
        # No good backup is left, where there was one.
        for: 5m
        expr: |-
          backup_last_success_timestamp_seconds == 0
          and on (job, instance, target, item) backup_lost_total > 0
          unless on (job, instance, target, item) ${unscheduled}
          unless ${overwritten}
        condition: backup_last_success_timestamp_seconds == 0 and backup_lost_total > 0
        while: backup_last_success_timestamp_seconds == 0 unless on (job, instance, target, item) ${unscheduled}
        identity: [job, instance, target, item]
        healthy: backup_last_success_timestamp_seconds > 0
        removed: ${not_scheduled}
        tile: backups are LOST
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.target }}: all good backups{{ with $labels.item }} of ${item}{{ end }} are GONE. Who deleted them?
          over: &lost_over >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}lost backup alert cleared
          action: &lost_action >-
            Stop clean-up jobs (`prune`, `forget`), then find out who deleted them. If you did it on purpose: start a new backup
            {{- if $labels.item }}, or add it to `retired` of the target{{ end }}.
          description: &lost_description >-
            Backups have disappeared. Clean-up jobs keep the newest one, so the cause is a person, a faulty script or an intruder.
          runbook_url: /runbooks/BackupLost
      - alert: BackupLost
        # The newest one was deleted within the last day, older ones are left, and no new one has come since.
        for: 5m
        expr: |-
          increase(backup_lost_total[1d]) > 0
          and on (job, instance, target, item) (${newest} > 0) < max_over_time(backup_last_success_timestamp_seconds[1d])
          unless on (job, instance, target, item) backup_history_lost_seconds > 0
        condition: increase(backup_lost_total[1d]) > 0
        while: |-
          backup_last_success_timestamp_seconds == 0
          unless on (job, instance, target, item) ALERTS{alertname="BackupLost",severity="critical"}
        identity: [job, instance, target, item]
        healthy: |-
          backup_lost_total
          and on (job, instance, target, item) ${newest}
        removed: ${item_gone}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${span}
            {{ $labels.target }}: newest backup{{ with $labels.item }} of ${item}{{ end }} was deleted
            {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h]) > 0)` $labels.instance $labels.target $labels.item) -}}
            , the last good one is {{ template "span" (. | first | value) }} old{{ end }}
          over: *lost_over
          action: *lost_action
          description: *lost_description
          runbook_url: /runbooks/BackupLost

      - alert: BackupHistoryLost
        # The exporter tells a loss from a retention and from another disk, and reports it for a week.
        for: 5m
        expr: backup_history_lost_seconds > 0
        identity: [job, instance, target, item]
        healthy: backup_history_lost_seconds
        removed: ${item_gone}
        tile: older backups are LOST
        labels:
          severity: warning
        annotations:
          summary: >-
            ${span}
            {{ $labels.target }}: {{ template "span" $value }} of backups{{ with $labels.item }} of ${item}{{ end }} are GONE, only the newest are left
          over: >-
            {{ $labels.target }}: {{ with $labels.item }}${item}, {{ end }}lost history alert cleared
          action: >-
            Stop clean-up jobs (`prune`, `forget`), then see on {{ stripPort $labels.instance }} whether the backup disk is mounted, and who
            deleted them. If you did it on purpose, set `usual-since` of the target.
          description: >-
            A file that was deleted or damaged before the newest backups cannot be restored from them.
          runbook_url: /runbooks/BackupHistoryLost

      - alert: BackupUnreadable
        # A disk that is only plugged in for its backups is absent most of the time: once it was read, also before a restart of the
        # exporter, its deadline counts. One that could not be looked into keeps its alert while it is away. The label `state` stays as it
        # was at first; the summary has the current one.
        settings: {backup_label: item}
        for: 1h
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
        condition: gjallarhorn_source_state{role="backup",state!="ok"} == 1
        identity: [job, instance, item]
        healthy: gjallarhorn_source_state{role="backup",source!~"targets|claims|datasets"} == 1
        removed: ${target_gone}
        tile: not known
        router:
          explains_no_data: 9
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $state := $labels.state }}{{ range query (printf `gjallarhorn_source_state{instance=%q,role="backup",item=%q,state!="ok"} == 1` $labels.instance $labels.item) }}{{ $state = .Labels.state }}{{ end -}}
            {{ or $labels.target "pings" }}: cannot see its backups ({{ $state }}). Run gjallarhorn-exporter explain backup on
            {{ stripPort $labels.instance }}
          over: >-
            {{ or $labels.target "pings" }}: unreadable backups alert cleared
          action: >-
            See the reason and the command that helps on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.
          description: >-
            The backups of {{ $labels.target }} are not known, and may be fine. If no new one is seen in time, it counts as overdue.
          runbook_url: /runbooks/BackupUnreadable

      - alert: BackupsLeftOut
        # The number of targets and items that these rules cannot judge. An item without its deadline lacks the other series too.
        # A minute less than SeriesLeftOut, which it explains.
        for: 14m
        expr: |-
          sum by (job, instance) (
            backup_left_out_targets
            or max by (job, instance, target) (backup_left_out_items{what=~"deadlines|alerts"})
          ) > 0
        identity: [job, instance]
        healthy: backup_left_out_targets
        removed: on (job, instance) gjallarhorn_build_info
        tile: too many backups to watch
        router:
          explains:
            - {alerts: [SeriesLeftOut], with: [role="backup"], same: [instance]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: too many backups, {{ printf "%.0f" $value }} {{ if eq $value 1.0 }}is{{ else }}are{{ end }} not fully watched. Run
            gjallarhorn-exporter explain backup
          over: >-
            {{ stripPort $labels.instance }}: too many backups alert cleared
          action: >-
            Give the targets fewer items (`group-by`, `exclude`, `retired`), or move some targets to a second exporter.
          description: >-
            {{ range query (printf `max(backup_left_out_targets{instance=%q}) > 0` $labels.instance) }}Targets that are not read at all:
            {{ printf "%.0f" .Value }}. {{ end }}
            {{- range query (printf `sum(backup_left_out_items{instance=%q,what="deadlines"})` $labels.instance) }}Backups that cannot become
            overdue: {{ printf "%.0f" .Value }}. {{ end }}
            {{- range query (printf `topk(1, backup_left_out_items{instance=%q,what="alerts"})` $labels.instance) }}Most is left out of
            {{ .Labels.target }}. {{ end -}}
            What is left out raises no alert if it fails.
          runbook_url: /runbooks/BackupsLeftOut

      # For Velero: tells before the next backup fails.
      - alert: BackupStoreUnavailable
        for: 15m
        expr: backup_store_available == 0
        identity: [job, instance, target, store]
        healthy: backup_store_available
        removed: |-
          ${target_gone}
          or ${open} and on (job, instance, target) backup_store_available
        tile: cannot use its storage {store}
        placeholders: {NAME: store}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.target }}: Velero cannot use its storage {{ $labels.store }}, the next backup will fail. Is the server up?
          over: >-
            {{ $labels.target }}: {{ $labels.store }}, unavailable storage alert cleared
          action: >-
            Read the reason on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`, or `velero backup-location get`.
          description: >-
            Backups cannot be made or restored until the storage is available.
          runbook_url: /runbooks/BackupStoreUnavailable

  # Claims and datasets, each with its copies. `data` is the name, and `reason` stays as it was at first. There may be hundreds of these
  # alerts for months, so they have a group of their own, and the texts of the common ones ask Prometheus nothing.
  - name: gjallarhorn-backup-coverage
    roles: [backup]
    plain_terms:
      # The vmalert of Debian 12 has no `toTime`.
      day: '{{ humanizeTimestamp .Value | reReplaceAll " .*" "" }}'
    terms:
      day: '{{ (toTime .Value).Format "2 Jan" }}'
      lists: role="backup",source=~"claims|datasets"
      # The exporter answers, and does not read this list any more.
      list_gone: |-
        on (job, instance) gjallarhorn_build_info
        unless on (job, instance, type) label_replace(gjallarhorn_source_blocked_seconds{${lists}}, "type", "$1", "source", "(.*)s")
      # It needs no backup, or somebody else watches that, or it was deleted. Other data that is `unknown` keeps its alert.
      data_gone: |-
        ${list_gone}
        or ${open} and on (job, instance, type, data) (
          backup_data_state{state=~"scratch|copy"} == 1
          or backup_data_state{state="unknown",reason=~"elsewhere|holds-backups"} == 1
        )
        or ${open} and on (job, instance, type) label_replace(gjallarhorn_source_up{${lists}} == 1, "type", "$1", "source", "(.*)s")
        unless on (job, instance, type, data) backup_data_state
        unless on (job, instance) gjallarhorn_series_dropped{role="backup"} > 0
      # Velero has been read for this claim.
      judged: ${open} and on (job, instance, type, data) backup_data_expiry_timestamp_seconds
      not_covered: backup_data_state{state=~"none|dropped|late"} == 1
      covered: backup_data_state{state="covered"} == 1
      # Parts of texts.
      data: '{{ $labels.type }} {{ reReplaceAll "(.{12}).{3,}(.{24})" "$1…$2" $labels.data }}'
      reason: >-
        {{ if eq $labels.reason "host-path" }}Velero skips hostPath volumes
        {{- else if eq $labels.reason "same-pool" }}its copies are on the same pool
        {{- else if eq $labels.reason "excluded" }}{{ or $labels.target "the backup" }} excludes it
        {{- else if eq $labels.reason "part" }}its backup is partial or failed
        {{- else if eq $labels.reason "not-replicated" }}it is not replicated with its parent
        {{- else }}no watched backup includes it{{ end }}
      # No command: children inherit the mark of a dataset, and only the runbook has room for the guard against that.
      mark_as_scratch: If it needs none, the runbook says how to mark it.
    rules:
      - alert: BackupDataDropped
        # What else has the same cause fires earlier, and explains it: that is why it waits an hour more after a schedule was removed.
        for: 15m
        expr: |-
          backup_data_state{state="dropped"} == 1
          unless on (job, instance, target) time() - backup_removed_timestamp_seconds < 3600
        condition: backup_data_state{state="dropped"} == 1
        while: ${not_covered}
        identity: [job, instance, type, data]
        healthy: ${covered}
        # After `usual-since`, a part of it is no longer `dropped`.
        removed: |-
          ${data_gone}
          or ${open} and on (job, instance, type, data) backup_data_state{state="unknown",reason="part"}
        tile: "{data} is no longer backed up"
        placeholders: {DATASET: dataset_of_data, NAMESPACE: namespace_of_claim, NAME: name_of_claim}
        router:
          explains:
            - {alerts: [BackupMissing], same: [instance, type, data]}
          explained_by:
            # Why the data has dropped out of this target.
            - alerts: [BackupPartMissing, BackupLost, BackupEmpty, BackupShrunk, BackupScheduleRemoved]
              same: [instance, target]
              same_start: true
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: ${data} is no longer backed up, ${reason}
          over: >-
            {{ stripPort $labels.instance }}: ${data}, backup alert cleared
          action: >-
            Include it again in its backup{{ with $labels.target }} (target {{ . }}){{ end }}. ${mark_as_scratch}
          description: >-
            It had a copy, and the newest backups lack it. Its last copy is lost when the older backups expire.
          runbook_url: /runbooks/BackupDataDropped

      - alert: BackupMissing
        # Nothing has become worse, so it is told once. All have the same action and description, which the message then shows.
        for: 15m
        expr: backup_data_state{state="none"} == 1
        while: ${not_covered}
        identity: [job, instance, type, data]
        healthy: ${covered}
        removed: ${data_gone}
        tile: no backup of {data} is known
        placeholders: {DATASET: dataset_of_data, NAMESPACE: namespace_of_claim, NAME: name_of_claim}
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}:
            {{ if and (eq $labels.type "dataset") (match "^(not-included|same-pool)$" $labels.reason) }}no backup is known here for ${data}. Name or make one
            {{- else }}${data} has no backup, ${reason}{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: ${data}, backup alert cleared
          action: >-
            If a backup that is not watched here has it, name it in `elsewhere`, as the runbook says. Otherwise add it to a backup.
          description: >-
            This data is lost if its disk or pool fails. Snapshots on the same pool are no backup, and Velero skips hostPath volumes, the
            default storage of MicroK8s. You are told only once.
          runbook_url: /runbooks/BackupMissing

      - alert: BackupCopyExpiring
        # The value is the days that are left.
        numbers: {days: 7}
        settings: {threshold: days, limits: {days: 1 to 90 days before the expiry}}
        for: 15m
        expr: floor(((backup_data_expiry_timestamp_seconds > 0) - time()) / 86400) < ${days}
        identity: [job, instance, type, data]
        healthy: backup_data_expiry_timestamp_seconds and on (job, instance, type, data) ${covered}
        removed: |-
          ${data_gone}
          or ${judged}
        tile: last copy of {data} expires
        placeholders: {DATASET: dataset_of_data, NAMESPACE: namespace_of_claim, NAME: name_of_claim}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: last copy of ${data} expires {{ if lt $value 2.0 }}within 2{{ else }}in {{ $value }}{{ end }} days. Back it up
          over: >-
            {{ stripPort $labels.instance }}: ${data}, expiry alert cleared
          action: >-
            Back it up again, with a Schedule whose `ttl` outlasts its next run.
          description: >-
            Velero deletes that Backup, and no new one is expected before.
          runbook_url: /runbooks/BackupCopyExpiring

      - alert: BackupClaimRecreated
        # With the label `part` it holds back BackupPartMissing for the same claim.
        expr: label_replace(backup_data_recreated_smaller == 1, "part", "$1", "data", "(.*)")
        condition: backup_data_recreated_smaller == 1
        identity: [job, instance, type, data]
        healthy: backup_data_recreated_smaller
        removed: |-
          ${data_gone}
          or ${judged}
        tile: "{data} has lost its data"
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: ${data} was created anew with far less data. Restore it?
          over: >-
            {{ stripPort $labels.instance }}: ${data}, new claim alert cleared
          action: >-
            Restore it{{ range query (printf `backup_data_predecessor_expiry_timestamp_seconds{instance=%q,data=%q}` $labels.instance $labels.data) }}
            from the Backup {{ .Labels.velero_backup }}{{ if .Value }} before ${day}{{ end }}{{ end }}. If it was on purpose,
            set `usual-since` of the target to that day.
          description: >-
            Its earlier data is lost when the older Backups expire.
          runbook_url: /runbooks/BackupClaimRecreated

      - alert: BackupPoolUnknown
        # One for each target, however much data it has. After a restart the two lists do not come at the same time.
        for: 1h
        expr: count by (job, instance, target) (backup_data_state{reason="storage"})
        identity: [job, instance, target]
        healthy: backup_data_state unless on (job, instance) gjallarhorn_source_up{${lists}} == 0
        clears_after: 10m
        removed: on (job, instance) gjallarhorn_build_info unless on (job, instance) gjallarhorn_source_up{${lists}} == 0
        tile: may be on the data's disks
        labels:
          severity: info
        annotations:
          summary: >-
            {{ $labels.target }}: its backups may be on the same disks as the data. Set its pool
          over: >-
            {{ $labels.target }}: unknown pool alert cleared
          action: >-
            Add `pool: POOL`, `pool: HOST:POOL` or `offsite: true` to the target on {{ stripPort $labels.instance }}.
          description: >-
            Until then its data does not count as covered. You are told only once.
          runbook_url: /runbooks/BackupPoolUnknown

      - alert: BackupCoverageUnknown
        # The list of claims or datasets. The label `state` stays as it was at first.
        for: 1h
        expr: |-
          label_replace(
            max by (job, instance, source, state) (gjallarhorn_source_state{${lists},state!~"ok|absent"} == 1),
            "type", "$1", "source", "(.*)s"
          )
        condition: gjallarhorn_source_state{${lists},state!~"ok|absent"} == 1
        identity: [job, instance, source]
        healthy: gjallarhorn_source_state{${lists},state="ok"} == 1
        removed: |-
          ${list_gone}
          or ${open} and on (job, instance, source) gjallarhorn_source_state{${lists},state="absent"} == 1
        tile: cannot list {source}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: cannot list {{ $labels.source }} ({{ $labels.state }}), so missing backups go unnoticed
            {{- if and (eq $labels.source "claims") (eq $labels.state "denied") }}. Update its RBAC{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.source }}, unreadable list alert cleared
          action: >-
            {{ if and (eq $labels.source "claims") (eq $labels.state "denied") -}}
            Since an upgrade the exporter needs the right to list claims and volumes: apply the new `backup-rbac.yaml`, or upgrade the chart.
            {{- else }}See the reason on {{ stripPort $labels.instance }}: `gjallarhorn-exporter explain backup`.{{ end }} To do without:
            `coverage: {{ printf "{%s" $labels.source }}: false}` below `backup`.
          description: >-
            The backups are still watched, but nobody notices {{ $labels.source }} that are in none of them.
          runbook_url: /runbooks/BackupCoverageUnknown
