# ZFS pools: what has failed, what may fail next, and what needs attention this week.
#
# How these rules are made, so that a new one is made the same way:
# - One alert per pool, vdev or disk. What can change while it fires goes into the annotations, not into the labels.
# - Every join says `on (job, instance, pool)`: two hosts may each have a pool of the same name.
# - A command that can be copied has the term `pool`, which quotes the name for a shell.
# - The exporter names a disk, and decides which comes first and what to do. No alert depends on that: an older exporter does not.
# - `summary` is the line on a locked phone: host, what, consequence or number, first thing to do; at most 100 characters.
# - `over` is the line when the alert ends; at most 80 characters. It says that the alert cleared, never that the pool is fine:
#   a pool that is no longer SUSPENDED may still be DEGRADED.
groups:
  - name: gjallarhorn-zfs
    roles: [zfs]
    terms:
      # The pool was exported or destroyed.
      pool_removed: on (job, instance, pool) zfs_pool_removed_timestamp_seconds
      # Also a pool that comes and goes, while it is away. An alert that still waits keeps its time, so that short visits add up.
      pool_away: |-
        ${pool_removed}
        or ${open} and on (job, instance) zfs_up == 1 and on (alertname, pool) ALERTS
        unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state)
      # A pool in one of these states has not recovered from anything.
      out_of_service: zfs_pool_state{state!~"online|degraded"} == 1
      shut: zfs_pool_state{state=~"faulted|unavail|removed|offline|split"}
      disks: topk by (job, instance, pool, vdev) (1, zfs_vdev_info{type=~"disk|file"})
      # The disks with errors, and their number.
      disk_errors: |-
        sum by (job, instance, pool, vdev) (max by (job, instance, pool, vdev, type) (
          zfs_vdev_errors_total{type=~"read|write|checksum"} > 0 or zfs_disk_earlier_errors > 0
        ))
        * on (job, instance, pool, vdev) group_left (disk) ${disks}
      # Only a pool with an open alert about its disks needs a proof of their health. These rules share these selections.
      of_open_pools: and on (job, instance, pool) gjallarhorn:current{alertname=~"Zfs(ErrorsOnMostDisks|DeviceErrors|DiskSlow|SpareFailed)"}
      open_vdevs: zfs_vdev_info ${of_open_pools}
      open_errors: zfs_vdev_errors_total ${of_open_pools}
      open_disks: ${pool_disks} ${of_open_pools}
      pool_disks: group by (job, instance, pool, vdev) (zfs_vdev_info{type=~"disk|file",class!~"spare|cache"})
      # Of each top-level vdev that was built with some.
      redundancy: |-
        zfs_vdev_redundancy_remaining
        and on (job, instance, pool, vdev) zfs_vdev_redundancy_designed > 0
      # A pool that was never scrubbed counts from the day it was first seen, if there is a report that says so. One that comes and
      # goes has only its times while it is away.
      last_scrub: |-
        zfs_pool_last_scrub_completed_timestamp_seconds
        or on (job, instance, pool)
        (zfs_pool_first_seen_timestamp_seconds and on (job, instance, pool) zfs_pool_info)
        or on (job, instance, pool)
        (
          zfs_pool_first_seen_timestamp_seconds and on (job, instance) zfs_up == 1
          unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_removed_timestamp_seconds)
        )
      # Full is what writers find full: ZFS keeps a reserve, and reservations and quotas take space that is not allocated. Where the
      # exporter has not read what is available for a day, allocated and size decide. They give a lower number.
      percent_full: |-
        floor(100 * (
          1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
          or zfs_pool_allocated_bytes / zfs_pool_size_bytes
          unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
        ))
      # When the pool was last suspended, for as long as it lists errors and no scrub has finished since. ZFS counts the writes that it
      # held as errors. A resilver takes them off the list, and a single disk gets none. The list follows a scrub within two minutes.
      suspended_at: |-
        max by (job, instance, pool) (time() * (zfs_pool_state{state="suspended"} == 1))
        or max by (job, instance, pool) (last_over_time(gjallarhorn:term:urgent:suspended_at[1d]) and on (job, instance, pool) zfs_pool_data_errors > 0)
        unless on (job, instance, pool) (zfs_pool_last_scrub_completed_timestamp_seconds < time() - 120)
        > on (job, instance, pool) group_left () max by (job, instance, pool) (last_over_time(gjallarhorn:term:urgent:suspended_at[1d]))
      # Parts of texts.
      pool: >-
        {{ $labels.pool | ${quote} }}
      # Sets $p to the matchers of the pool.
      here: >-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
      order: zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q})
      # Sets $repairs to the disks that need attention and whose `vdev` matches $below. `first` sets $first to the first of them.
      repairs: >-
        ${here}
        {{ $repairs := query (printf `sort(${order})` $p $p $below) -}}
      first: >-
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
      # The first line, after the pool, if the first disk has a newer state than the pool.
      went_back: went back to an older state. Do not connect the newer disk ({{ $name }})
      newer_disks: query (printf `zfs_disk_repair_order{%s,step="newer"}` $p)
      older_state: '{{ $labels.pool }} was imported from disks that had left it earlier. It lacks all that was written after they left.'
      is_resilvering: >-
        query (printf `zfs_pool_condition{%s,condition=~"resilvering|rebuilding"} == 1` $p)
      uses_failed: query (printf `zfs_pool_failed_disks{%s} and on () zfs_pool_state{%s,state="degraded"} == 0` $p $p)
      time_left: >-
        {{- range query (printf `ceil(zfs_scan_remaining_seconds{%s,function="resilver"} / 60) < 100` $p) }}, {{ .Value }} min left{{ end }}
        {{- range query (printf `ceil((zfs_scan_remaining_seconds{%s,function="resilver"} > 5940) / 3600)` $p) }}, {{ .Value }} h left{{ end }}
      most_have_errors: query (printf `gjallarhorn:alert:value{%s,alertname="ZfsErrorsOnMostDisks"}` $p)
      # As in exporters/zfs/src/disks/advice/mod.rs.
      check_shared: >-
        Most disks of the pool have errors, so replace none yet. Check what they share: controller, cables, power supply and memory
        (`sudo dmesg -T | tail -50`). Then run `sudo zpool clear ${pool}` and `sudo zpool scrub ${pool}`.
      # Replaces the disk that is the dot. The alert ends when an old spare is removed, so the new one comes first.
      command: >-
        sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" .Labels.replace }}
      # The sentences here are for an exporter that has none.
      repair: >-
        {{ $pool := $labels.pool | ${quote} -}}
        {{ range $first -}}
        {{ $next := query (printf `zfs_disk_next_step_info{%s,vdev=%q}` $p .Labels.vdev) -}}
        {{ if $next }}{{ (first $next).Labels.action }}
        {{- else if eq $step "wait" }}Let the resilver finish, and pull no disk until then. Its progress: `sudo zpool status {{ $pool }}`.
        {{- else if eq $step "reconnect" }}Check cable and power of the disk ({{ $name }}), then run `sudo zpool clear {{ $pool }}`. A new disk cannot be filled without it.
        {{- else if eq $step "online" }}Run `sudo zpool online {{ $pool }} {{ .Labels.guid }}`. If the disk ({{ $name }}) is broken: `${command}`, where NEW is the new disk.
        {{- else }}Replace the disk ({{ $name }}): `${command}`, where NEW is the new disk. If only a cable was loose:
        `sudo zpool {{ if match "faulted|degraded" .Labels.state }}clear{{ else }}online{{ end }} {{ $pool }} {{ .Labels.guid }}`.
        {{- end }}
        {{- else }}See which disk failed and why: `sudo zpool status {{ $pool }}`. Replace it: `sudo zpool replace {{ $pool }} OLD NEW`. If a resilver is running, let it finish.
        {{- end }}
      # For the commands of a runbook: the new disk, partition or mapped device in place of the disk that is the dot.
      new_device: '{{ reReplaceAll "^.* " "" .Labels.replace }}'
      is_about_first: match "replace|spared|online|import" $step
      # The guids of the disks that have failed and whose `vdev` matches $below. Another one rings, also while the alert fires.
      failed: >-
        ${here}
        {{ range $at, $disk := query (printf `zfs_vdev_info{%s,type=~"disk|file",vdev=~%q} and on (vdev) (zfs_vdev_damaged{%s} == 1 or zfs_vdev_state{%s,state="degraded"} == 1)` $p $below $p $p) | sortByLabel "guid" }}{{ if $at }} {{ end }}{{ .Labels.guid }}{{ end }}
      size: query (printf `max(zfs_disk_size_bytes{%s,vdev=%q})` $p .Labels.vdev)
      bytes: '{{ reReplaceAll `(\.0\d*)?(\D?)$` " $2" (humanize .Value) }}B'
      # What else is known of the disk that is the dot.
      facts: >-
        {{ with .Labels.model }}{{ . }}, {{ end -}}
        {{ range ${size} }}${bytes}, {{ end -}}
        {{ with .Labels.serial }}serial {{ reReplaceAll `^(\w{7}[^0])0000[^0]\w{7}$` "$1" . }}{{ else }}serial unknown{{ end }}
      # The action names the first disk and has its guid, unless it is about no single disk.
      repair_list: >-
        {{- range $at, $disk := $repairs }}{{ if and (lt $at 4) (ne .Labels.state "online") }}{{ $new := or $at (match "wait|check" .Labels.step) }}
        {{ if $new }}{{ if $at }}Next{{ else }}Disk{{ end }}: {{ .Labels.name }}{{ else }}The {{ if gt (len $repairs) 1 }}most urgent {{ end }}disk{{ end }} is
        {{ if eq .Labels.step "import" }}renamed{{ else }}{{ reReplaceAll "removed|cant_open|closed" "gone" .Labels.state }}{{ end }}{{ if eq .Labels.step "spared" }}, a spare has its data{{ end }}
        {{- if $new }} (${facts}, guid {{ .Labels.guid }}){{ else }}{{ range ${size} }} ({{ with $disk.Labels.model }}{{ . }}, {{ end }}${bytes}){{ end }}{{ end }}.{{ end }}{{ end }}
      # The disks of a pool that is out of service. The kernel may still call them online.
      lost_list: >-
        {{- "" }}${here}
        {{ with query (printf `topk(12, zfs_disk_info{%s} and on (vdev) (zfs_vdev_damaged{%s} or zfs_vdev_errors_total{%s,type=~"read|write"} > 0))` $p $p $p) }} Failed:
        {{ range $at, $disk := sortByLabel "name" . }}{{ if $at }}; {{ end }}{{ .Labels.name }}{{ end }}.{{ end }}
      # Without `zfs_disk_info` the end of its path, which is right as long as the disk is in use.
      disk: >-
        {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }}
      # For an alert about one disk. Sets $info to its `zfs_disk_info`, or to the last one if the disk was replaced or the report is missing.
      info: >-
        ${current_labels}
        ${here}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
      # An action with a command for the disk names it.
      disk_name: >-
        {{ range $info }} ({{ .Labels.name }}){{ end }}
      smartctl: >-
        `sudo smartctl -iHA {{ $path := "DISK" }}{{ range $info }}{{ if and .Labels.device .Labels.slot }}{{ $path = print "/dev/disk/by-path/" .Labels.slot }}{{ end }}{{ end }}{{ $path | ${quote} }}`
      # How the disk that is the dot is replaced.
      steps: >-
        {{ with query (printf `zfs_disk_replacement_info{%s,vdev=%q}` $p .Labels.vdev) }}{{ (first .).Labels.steps }}
        {{- else }}`${command}`, where NEW is the new disk{{ end }}
      has_earlier: query (printf `zfs_disk_earlier_errors{%s,vdev=%q}` $p $labels.vdev)
      replace: >-
        {{ range $info }}${steps}{{ else }}`sudo zpool replace ${pool} OLD NEW`{{ end }}
      described: >-
        {{ range $info }}The disk (${facts}, guid {{ .Labels.guid }}){{ else }}Disk {{ $labels.disk }} ({{ $labels.vdev }}){{ end }}
      # What takes the space of a pool, the largest part first.
      holders: query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool)
      most: >-
        {{ with ${holders} }}{{ with (first .).Labels }}Most is in {{ if ne .holder "data" }}{{ .holder }} of {{ end }}
        {{- reReplaceAll "^.{2,}(.{19})$" "…$1" .dataset }}{{ end }}{{ else }}Free space{{ end }}
      free_space: >-
        {{ $holder := "" }}{{ with ${holders} }}{{ $holder = (first .).Labels.holder }}{{ end -}}
        {{ $set := $labels.pool }}{{ range ${holders} }}{{ if eq .Labels.holder "snapshots" }}{{ $set = .Labels.dataset }}{{ end }}{{ end -}}
        {{ $set = $set | ${quote} -}}
        {{ if eq $holder "reservations" }}Delete nothing, and make a reservation smaller. List them: `sudo zfs get -r reservation,refreservation ${pool}`
        {{- else }}Delete or move files that you do not need. Their space is free only when their snapshots are gone too. List them: `sudo zfs list -t snapshot {{ $set }}`.
        The runbook says which must stay, and how to destroy the others{{ end }}.
      held_by: >-
        {{- range ${holders} }} In {{ .Labels.holder }}: {{ humanize1024 .Value }}B, most in {{ .Labels.dataset }}.{{ end }}
      # A disk is known by its guid, because `vdev` may end in a name such as `sda`.
      guids: label_replace(zfs_vdev_info, "alert_subject", "$1", "guid", "(.*)")
    plain_terms:
      suspended_at: |-
        max by (job, instance, pool) (
          time() * (max_over_time(zfs_pool_state{state="suspended"}[5m]) == 1)
          or 0 * (max_over_time(zfs_pool_state{state="suspended"}[1d]) == 1)
          unless on (job, instance, pool) time() - zfs_pool_last_scrub_completed_timestamp_seconds < 86400
        )
      most_have_errors: query (printf `ALERTS{%s,alertname="ZfsErrorsOnMostDisks"}` $p)
    recorded: [percent_full, last_scrub, suspended_at, disk_errors, open_vdevs, open_errors, open_disks]
    rules:
      - alert: ZfsPoolSuspended
        # Read at each scrape without a lock, so it fires even while every `zpool` command hangs.
        urgent: true
        expr: zfs_pool_state{state="suspended"} == 1
        identity: [job, instance, pool]
        healthy: |-
          zfs_pool_state{state="suspended"}
          unless on (job, instance, pool) ${out_of_service}
        removed: ${pool_away}
        tile: all writes have stopped
        placeholders: {POOL: pool, NODE: host_name}
        router:
          explains:
            - {alerts: [Zfs*], except: [ZfsPoolMissing, ZfsPoolUnavailable, ZfsPoolSuspended], same: [instance, pool]}
        labels:
          severity: critical
        annotations:
          summary: >-
            ${here}
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} SUSPENDED, all writes stopped
            {{- range query (printf `topk(1, count by (group) (label_replace(
            zfs_vdev_damaged{%s} == 1 or on (vdev) sum by (vdev) (zfs_vdev_errors_total{%s,type=~"read|write"}) > 0
            and on (vdev) zfs_vdev_info{%s,type=~"disk|file"}, "group", "$1", "vdev", "([^/]+)/.*")))` $p $p $p) -}}
            , {{ .Value }} {{ if eq .Value 1.0 }}disk{{ else }}disks{{ end }}{{ with .Labels.group }} of {{ . }}{{ end }} failed
            {{- else }}. Check disk cables and power{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, SUSPENDED alert cleared
          action: >-
            ${here}
            {{ range query (printf `zfs_disk_info{%s} and on (vdev) zfs_disk_repair_order{%s,step="newer"}` $p $p) -}}
            Leave the disk ({{ .Labels.name }}) disconnected: it has newer data than the pool. {{ end -}}
            Reconnect the disks (cable, power, enclosure), then run `sudo zpool clear ${pool}`.
            Do not reboot before that: unsaved writes are still in memory.
          description: >-
            Too many disks of {{ $labels.pool }} failed at once. ZFS holds all writes until they are back, and programs that
            write to the pool hang. Data already on disk is safe.
            ${lost_list}
          runbook_url: /runbooks/ZfsPoolSuspended

      - alert: ZfsPoolUnavailable
        # A pool is OFFLINE while ZFS reopens its disks, as every scrub does, and UNAVAIL while it tries to do without a disk that it needs.
        # Both last until the disks have spun up. So the first part needs a report with missing disks, or two minutes.
        # The second part is a pool that failed to open at boot: the kernel calls it "transitioning" from then on. An import in
        # progress has the same state, but its disks are there. The third part is for a pool without a report, because the exporter
        # may not open /dev/zfs or the import hangs: an import takes seconds, seldom minutes.
        urgent: true
        numbers: {opening_minutes: 10}
        settings: {limits: {opening_minutes: 1 to 120 minutes to open a pool}}
        expr: |-
          max by (job, instance, pool) (
            ${shut} == 1 and on (job, instance, pool) (
              zfs_vdev_damaged unless on (job, instance, pool) zfs_pool_redundancy_remaining >= 0
              or min_over_time(${shut}[2m]) == 1 and ${shut} offset 2m == 1
            )
          )
          or
          (
            max by (job, instance, pool) (zfs_pool_state{state="transitioning"}) == 1
            and on (job, instance, pool) zfs_pool_redundancy_remaining < 0
          )
          or
          max by (job, instance, pool) (
            min_over_time(zfs_pool_state{state="transitioning"}[${opening_minutes}m]) == 1
            and on (job, instance, pool) zfs_pool_state{state="transitioning"} == 1
            and on (job, instance, pool) zfs_pool_state{state="transitioning"} offset ${opening_minutes}m == 1
            unless on (job, instance, pool) zfs_pool_redundancy_remaining
          )
        condition: zfs_pool_state{state!~"online|degraded|suspended"} == 1
        while: zfs_pool_state{state!~"online|degraded|suspended|unknown"} == 1
        identity: [job, instance, pool]
        healthy: |-
          zfs_pool_state
          unless on (job, instance, pool) ${out_of_service}
        # One that was never open is not reported as exported.
        removed: |-
          ${pool_removed}
          or ${open} and on (job, instance) zfs_up == 1
          unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state)
        tile: cannot be opened
        placeholders: {POOL: pool}
        router:
          explains:
            - {alerts: [Zfs*], except: [ZfsPoolMissing, ZfsPoolUnavailable], same: [instance, pool]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} cannot be opened, its data is unavailable
            {{- range query (printf `count(zfs_vdev_damaged{instance=%q,pool=%q} == 1)` $labels.instance $labels.pool) -}}
            . {{ .Value }} {{ if eq .Value 1.0 }}disk is{{ else }}disks are{{ end }} missing
            {{- else }}. Check cables and power{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, unavailable pool alert cleared
          action: >-
            See which disks are missing: `ls -l /dev/disk/by-id`. Reconnect them (cable, power), then run
            `sudo zpool clear ${pool}`.
          description: >-
            {{ $labels.pool }} has fewer disks than it needs, or its metadata is damaged. Nothing on it can be read until the
            disks are back.
            ${lost_list}
          runbook_url: /runbooks/ZfsPoolUnavailable

      - alert: ZfsPoolStalled
        # Disks that neither answer nor fail: the pool says ONLINE and counts no error. A slow pool may need minutes for a write too,
        # but its requests finish. An exporter before 0.4.0 has only the time of the write.
        urgent: true
        numbers: {seconds: 60}
        settings: {threshold: seconds, limits: {seconds: 10 to 3600 seconds for a write}}
        for: 1m
        expr: (zfs_pool_stalled_seconds or zfs_pool_txg_syncing_seconds) > ${seconds}
        condition: zfs_pool_stalled_seconds > ${seconds}
        identity: [job, instance, pool]
        healthy: zfs_pool_txg_syncing_seconds
        removed: ${pool_away}
        tile: is not responding
        placeholders: {POOL: pool, NODE: host_name}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not responding, write stuck for
            {{ humanizeDuration $value }}. Check cable and controller
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stuck write alert cleared
          action: >-
            Do not run `zpool` yet, it may hang too. Run `sudo dmesg -T | tail -50`, then reseat or power-cycle the disk that is named
            there.
          description: >-
            The disks of {{ $labels.pool }} neither answer nor report an error, so `zpool status` still says ONLINE.
            Programs that write to the pool hang.
          runbook_url: /runbooks/ZfsPoolStalled

      - alert: ZfsPoolMissing
        # `== 0` means that the exporter looked and the pool was not there; a failed read gives no sample.
        # Five minutes: a pool may be imported late after a boot. One that was exported or destroyed has ZfsPoolRemoved.
        urgent: true
        for: 5m
        expr: zfs_pool_imported == 0
        identity: [job, instance, pool]
        healthy: zfs_pool_imported
        removed: |-
          on (job, instance) zfs_up == 1
          unless on (job, instance, pool) zfs_pool_expected
          or ${open} and on (job, instance) gjallarhorn_role_expected{role="zfs"} == 0
        tile: is not imported
        placeholders: {POOL: pool}
        router:
          explains:
            # A pool that is missing, unavailable or suspended explains everything else about it.
            - {alerts: [Zfs*], except: [ZfsPoolMissing], same: [instance, pool]}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not imported, its data is unavailable.
            Import it
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, missing pool alert cleared
          action: >-
            See which pools can be imported: `sudo zpool import`. Import it as the runbook says: a replica must not be mounted over
            its original.
          description: >-
            {{ $labels.pool }} was here before the last boot, or is named in the exporter's configuration, and is not imported now.
          runbook_url: /runbooks/ZfsPoolMissing

      - alert: ZfsPoolRemoved
        # The kernel never drops an imported pool by itself, so somebody did it: most often on purpose. Told once, for an hour.
        numbers: {seconds: 3600}
        expr: time() - zfs_pool_removed_timestamp_seconds < ${seconds}
        identity: [job, instance, pool]
        healthy: zfs_pool_removed_timestamp_seconds or zfs_pool_state
        removed: on (job, instance) zfs_up == 1
        tile: was exported or destroyed
        placeholders: {POOL: pool}
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} was exported or destroyed. Nothing to do if that was you
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, removed pool alert cleared
          action: >-
            If it was a mistake, write nothing to its disks, and import it as the runbook says. That also works for a destroyed pool.
          description: >-
            {{ $labels.pool }} was in use and is not any more. It is no longer watched, and not missed after a reboot.
          runbook_url: /runbooks/ZfsPoolRemoved

      - alert: ZfsRedundancyExhausted
        # One alert for each top-level vdev: Alertmanager does not send a changed text, so the disk of a second vdev would not be told.
        # Detaching the failed disk ends the alert.
        urgent: true
        expr: |-
          min by (job, instance, pool, vdev) (
            ${redundancy}
          ) <= 0
        condition: zfs_vdev_redundancy_remaining <= 0
        # A new side of the mirror protects nothing until it is resilvered.
        while: |-
          min by (job, instance, pool, vdev) (
            zfs_vdev_redundancy_remaining and on (job, instance, pool, vdev) zfs_vdev_info{type="mirror"}
          ) <= 0
        identity: [job, instance, pool, vdev]
        # The pool has a number only if all its vdevs have one. Then a vdev without one is no longer there.
        healthy: |-
          on (job, instance, pool, vdev) (zfs_vdev_redundancy_remaining and zfs_vdev_redundancy_designed)
          or ${open} and on (job, instance, pool) (zfs_pool_redundancy_remaining and on (job, instance, pool) zfs_vdev_redundancy_designed)
          unless on (job, instance, pool, vdev) (zfs_vdev_redundancy_remaining or zfs_vdev_redundancy_designed)
        removed: ${pool_removed}
        tile: lost {lost}
        placeholders: {POOL: pool, OLD: guid, POOL DISK: guid}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $below := print $labels.vdev "/.*" }}${repairs} ${first}
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}
            {{- if eq $step "newer" }} ${went_back}{{ else }}
            {{- if query (printf `zfs_pool_state{%s,state="degraded"} == 1` $p) }} DEGRADED,{{ end }}
            can lose 0 more disks.
            {{ if eq $step "replace" }}Replace {{ $name }} now
            {{- else if eq $step "check" }}Replace no disk yet, check controller and cables
            {{- else if eq $step "online" }}Bring {{ $name }} online now
            {{- else if eq $step "import" }}Disk ({{ $name }}) has a new name
            {{- else if eq $step "reconnect" }}Reconnect {{ $name }} now
            {{- else if eq $step "leave" }}Do not connect {{ $name }} yet
            {{- else if or (eq $step "wait") (${is_resilvering}) }}Resilvering
            ${time_left}
            {{- else }}See sudo zpool status ${pool}{{ end }}{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, lost redundancy alert cleared
          action: >-
            {{ $below := print $labels.vdev "/.*" }}${repairs} ${first}
            ${repair}
          description: >-
            {{ $below := print $labels.vdev "/.*" }}${repairs}
            {{ if ${newer_disks} }}${older_state}
            {{- else }}If one more disk of the same vdev fails, all data on {{ $labels.pool }} is lost.{{ end }}
            ${repair_list}
          guid: >-
            {{ $below := print $labels.vdev "/.*" }}${repairs} ${first}
            {{ if ${is_about_first} }}{{ range $first }}{{ .Labels.guid }}{{ end }}{{ end }}
          new_device: >-
            {{ $below := print $labels.vdev "/.*" }}${repairs} ${first}
            {{ if ${is_about_first} }}{{ range $first }}${new_device}{{ end }}{{ end }}
          runbook_url: /runbooks/ZfsRedundancyExhausted
          subjects: >-
            {{ $below := print $labels.vdev "/.*" }}${failed}

      - alert: ZfsPoolDegraded
        # The state is read at each scrape, the number of disks that may still fail comes with the next report. Alertmanager
        # does not send again when only the text changes, so the first message would never get its number. Therefore a pool that
        # has just become degraded waits up to a minute for its report, and 15 s more for all of it.
        # An import takes a faulted disk back and makes the pool ONLINE, which is no recovery.
        urgent: true
        for: 15s
        expr: |-
          zfs_pool_state{state="degraded"} == 1
          unless on (job, instance, pool) (
            min_over_time(zfs_pool_state{state="degraded"}[1m]) == 0
            unless on (job, instance, pool) zfs_pool_redundancy_remaining
          )
          or (zfs_pool_state{state="degraded"} == 0) + 1 and on (job, instance, pool) zfs_pool_failed_disks
        condition: zfs_pool_state{state="degraded"} == 1
        while: zfs_pool_state{state!~"online|transitioning|offline"} == 1
        identity: [job, instance, pool]
        healthy: |-
          zfs_pool_state{state="degraded"} == 0
          unless on (job, instance, pool) ${out_of_service}
        removed: ${pool_removed}
        tile: lost {lost}
        placeholders: {POOL: pool, OLD: guid, POOL DISK: guid}
        router:
          explained_by:
            - {alerts: [ZfsPoolStalled], same: [instance, pool]}
            # The more serious alert for the same thing.
            - {alerts: [ZfsRedundancyExhausted], same: [instance, pool]}
            - {alerts: [ZfsErrorsOnMostDisks], same: [instance, pool], same_start: true, router_only: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $below := ".*" }}${repairs} ${first}
            {{ $lost := query (printf `zfs_vdev_damaged{%s} == 1 unless on (vdev) zfs_vdev_info{%s,class="log"}` $p $p) -}}
            {{ $log := query (printf `zfs_vdev_damaged{%s} == 1` $p) -}}
            {{ $spare := query (printf `zfs_pool_spares{%s,state="inuse"} > 0` $p) -}}
            {{ $alone := false }}{{ if eq (len $repairs) 1 }}{{ $alone = and (ne $step "check") (ne (first $repairs).Labels.state "online") }}{{ end -}}
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}
            {{- if eq $step "newer" }} ${went_back}{{ else }}
            {{- if gt (len $lost) 1 }} lost {{ len $lost }} disks{{ $alone = false }}
            {{- else if $lost }} lost a disk
            {{- else if $log }} lost a log device
            {{- else if $alone }} has a disk with
            {{ range query (printf `sum(zfs_vdev_errors_total{%s,vdev=%q,type=~"read|write|checksum"}) > 1` $p (first $repairs).Labels.vdev) }}{{ .Value }} {{ end }}errors
            {{- else if ${uses_failed} }} uses a failed disk{{ $alone = and (ne $step "check") (eq (len $repairs) 1) }}
            {{- else }} DEGRADED{{ end }}
            {{- if $alone }} ({{ $name }}){{ end }}
            {{- range query (printf `zfs_pool_redundancy_remaining{%s} >= 0` $p) }}, can lose {{ .Value }} more{{ end -}}
            .
            {{ if eq $step "replace" }}Replace {{ if $alone }}it{{ else }}{{ $name }} first{{ end }}
            {{- else if eq $step "check" }}Replace no disk yet, check controller and cables
            {{- else if eq $step "online" }}Bring {{ if $alone }}it{{ else }}{{ $name }}{{ end }} online
            {{- else if eq $step "import" }}{{ if $alone }}It{{ else }}One{{ end }} has a new name
            {{- else if eq $step "leave" }}Do not connect {{ if $alone }}it{{ else }}{{ $name }}{{ end }} yet
            {{- else if or (eq $step "wait") (${is_resilvering}) }}{{ if $spare }}Spare is resilvering{{ else }}Resilvering{{ end }}
            ${time_left}
            {{- else if $spare }}A spare has taken over
            {{- else }}See sudo zpool status ${pool}{{ end }}{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, DEGRADED alert cleared
          action: >-
            {{ $below := ".*" }}${repairs} ${first}
            ${repair}
          description: >-
            {{ $below := ".*" }}${repairs}
            {{ if ${newer_disks} }}${older_state}{{ else -}}
            {{ $labels.pool }} {{ if ${uses_failed} }}still serves all its data. ZFS calls the disk ONLINE, but threw it out earlier or in another pool.
            {{- else }}is DEGRADED, but still serves all its data.{{ end }}{{ end }}
            ${repair_list}
          guid: >-
            {{ $below := ".*" }}${repairs} ${first}
            {{ if ${is_about_first} }}{{ range $first }}{{ .Labels.guid }}{{ end }}{{ end }}
          new_device: >-
            {{ $below := ".*" }}${repairs} ${first}
            {{ if ${is_about_first} }}{{ range $first }}${new_device}{{ end }}{{ end }}
          runbook_url: /runbooks/ZfsPoolDegraded
          subjects: >-
            {{ $below := ".*" }}${failed}

      - alert: ZfsDataErrors
        # The kernel counts damaged blocks, several to a file; only root may list the files.
        urgent: true
        expr: zfs_pool_data_errors > 0 unless on (job, instance, pool) ${suspended_at}
        condition: zfs_pool_data_errors > 0
        while: zfs_pool_data_errors > 0
        identity: [job, instance, pool]
        healthy: zfs_pool_data_errors
        removed: ${pool_removed}
        tile: has damaged files
        placeholders: {POOL: pool}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} has damaged files ({{ $value }}
            {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}). Restore them from a backup
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, damaged files alert cleared
          action: >-
            ${here}
            {{ if ${most_have_errors} }}Most disks have errors: replace none yet, and check controller, cables, power supply and memory first. {{ end -}}
            List the files: `sudo zpool status -v ${pool}`. Then follow the runbook: restore each from a backup, destroy the snapshots on the
            list, scrub and clear.
          description: >-
            ZFS found data on {{ $labels.pool }} that it could not repair from any copy. Reading it returns an error. All other data
            is fine.
          runbook_url: /runbooks/ZfsDataErrors

      - alert: ZfsScrubNeeded
        # It leaves the resilver after `zpool clear` five minutes.
        urgent: true
        expr: zfs_pool_data_errors > 0 and on (job, instance, pool) ${suspended_at} < time() - 300
        condition: zfs_pool_data_errors > 0 and on (pool) max_over_time(zfs_pool_state{state="suspended"}[1d]) == 1
        while: zfs_pool_data_errors > 0
        identity: [job, instance, pool]
        healthy: zfs_pool_data_errors
        removed: ${pool_removed}
        tile: needs a scrub
        placeholders: {POOL: pool}
        router:
          explained_by:
            - {alerts: [ZfsDataErrors], same: [instance, pool]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} lists errors after it was suspended. Run sudo zpool scrub ${pool}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, needed scrub alert cleared
          action: >-
            Restore nothing yet. Scrub it: `sudo zpool scrub ${pool}`.
          description: >-
            ZFS also counts the writes that it had to hold, so the files may be whole. Errors that outlast the scrub get an alert of their own.
          runbook_url: /runbooks/ZfsScrubNeeded

      - alert: ZfsSingleDiskVdev
        # Log and cache devices have no such series. The wait leaves time to attach a second side after `zpool detach`.
        for: 15m
        expr: zfs_pool_redundancy_designed == 0 and on (job, instance, pool) zfs_vdev_redundancy_designed > 0
        # A pool that has lost its other redundancy too is no better.
        while: zfs_pool_redundancy_designed == 0
        identity: [job, instance, pool]
        healthy: zfs_pool_redundancy_designed > 0
        removed: ${pool_removed}
        tile: a disk has no redundancy
        placeholders: {POOL: pool}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} has a disk without redundancy, and is lost if that fails. Mirror it
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, single disk alert cleared
          action: >-
            Find the disk that stands alone: `sudo zpool status ${pool}`. Then attach a second one to it, as the runbook says.
          description: >-
            The other vdevs of {{ $labels.pool }} have redundancy, but ZFS spreads the data over all of them.
          runbook_url: /runbooks/ZfsSingleDiskVdev

      - alert: ZfsErrorsOnMostDisks
        # More than half of the disks, and at least three: both sides of a mirror may well be worn out together. It does not wait, so that
        # it comes before the alerts about each disk.
        urgent: true
        expr: |-
          count by (job, instance, pool) (${disk_errors} and on (job, instance, pool, vdev) ${pool_disks}) >= 3
          > count by (job, instance, pool) (${pool_disks}) / 2
        condition: count by (job, instance, pool) (sum without (type) (zfs_vdev_errors_total) > 0) >= 3
        identity: [job, instance, pool]
        # A disk that has only one of the two series cannot be counted.
        healthy: |-
          ${open_disks} unless on (job, instance, pool) (
            ${open_disks} unless on (job, instance, pool, vdev) ${open_errors}
            or ${open_errors} > 0 unless on (job, instance, pool, vdev) ${open_vdevs}
          )
        removed: ${pool_removed}
        tile: errors on most disks
        placeholders: {POOL: pool, NODE: host_name}
        router:
          explained_by:
            # Damaged files come from the errors of a disk.
            - {alerts: [ZfsDataErrors], same: [instance, pool], same_start: true, router_only: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} has errors on {{ $value }} disks. Replace none yet, check controller,
            cables and power
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, errors on most disks alert cleared
          action: ${check_shared}
          description: Disks seldom fail together. A new disk would get the same errors, and its resilver can damage data.
          runbook_url: /runbooks/ZfsErrorsOnMostDisks

      - alert: ZfsDeviceErrors
        # Only disks in use: errors of a disk that was taken out belong to ZfsPoolDegraded. Two minutes let zed take it out first.
        # One that ZFS has marked has the label `state`, by which ZfsPoolDegraded explains it.
        # Fires until the errors are cleared, as in `zpool status`, or the disk is replaced. Errors that an import has reset stay until a scrub.
        urgent: true
        for: 2m
        expr: |-
          ${disk_errors}
          * on (job, instance, pool, vdev) group_left (state) (
            topk by (job, instance, pool, vdev) (1, zfs_vdev_state{state="degraded"} == 1)
            or on (job, instance, pool, vdev) max by (job, instance, pool, vdev) (zfs_vdev_state{state="online"} == 1)
          )
          > 0
          unless on (job, instance, pool, vdev) zfs_disk_earlier_errors{was="faulted"}
        condition: zfs_vdev_errors_total{type=~"read|write|checksum"} > 0
        while: ${disk_errors}
        identity: [job, instance, pool, vdev]
        subject: ${guids}
        healthy: |-
          on (job, instance, pool) ${open_errors}
          and on (job, instance, pool) ${open_vdevs}
        removed: ${pool_removed}
        tile: "{disk}: errors"
        placeholders: {POOL: pool, OLD: guid}
        router:
          explains:
            - {alerts: [Smart*], with: [told_by="zfs_errors"], same: [instance, pool, vdev]}
          explained_by:
            - {alerts: [ZfsPoolStalled], same: [instance, pool]}
            - alerts: [ZfsRedundancyExhausted, ZfsPoolDegraded]
              if: [state="degraded"]
              same: [instance, pool]
              same_start: true
              router_only: true
            - {alerts: [ZfsDataErrors], same: [instance, pool], same_start: true, router_only: true}
            - {alerts: [ZfsErrorsOnMostDisks], same: [instance, pool]}
            # A disk that drops off fails the requests that are under way.
            - {alerts: [ZfsDiskDropped], same: [instance, pool, vdev], same_start: true, router_only: true}
            - {alerts: [SmartDiskFailing, SmartErrorsGrowing, SmartCableErrors], with: [told_by="", vdev!=""], same: [instance, pool, vdev]}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${info}
            {{ stripPort $labels.instance }}: disk ${disk} in pool
            {{ $labels.pool }} has {{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}.
            {{ if $labels.state }}ZFS calls it DEGRADED{{ else }}Check its cable and SMART{{ end }}
          over: >-
            ${info}
            {{ stripPort $labels.instance }}: disk ${disk} in pool {{ $labels.pool }}, errors alert cleared
          action: >-
            ${info}
            {{ if ${most_have_errors} }}${check_shared}{{ else -}}
            Find the cause: ${smartctl}. If it was a cable: `sudo zpool clear ${pool}` and `sudo zpool scrub ${pool}`. If it is the disk${disk_name}: ${replace}.
            {{- end }}
          description: >-
            ${info}
            ${described} has had read, write or checksum errors
            {{ if ${has_earlier} }}that `zpool status` no longer shows{{ else }}since the pool was imported or last cleared{{ end }}. ZFS repaired what it could from the other disks.
          guid: >-
            ${info}
            {{ if not (${most_have_errors}) }}{{ range $info }}{{ .Labels.guid }}{{ end }}{{ end }}
          new_device: >-
            ${info}
            {{ if not (${most_have_errors}) }}{{ range $info }}${new_device}{{ end }}{{ end }}
          runbook_url: /runbooks/ZfsDeviceErrors

      - alert: ZfsDiskDropped
        # zed brings such a disk back by itself. It waits as long as the errors of the disk, which it lists.
        urgent: true
        for: 2m
        expr: zfs_disk_drops > 0
        identity: [job, instance, pool, guid]
        # By the pool, because the disk may have been replaced.
        healthy: on (job, instance, pool) zfs_disk_drops
        removed: ${pool_removed}
        tile: "{disk}: gone for a moment"
        placeholders: {POOL: pool, NODE: host_name}
        router:
          explained_by:
            - {alerts: [ZfsErrorsOnMostDisks], same: [instance, pool]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{ $labels.pool }} was gone for a moment. Check its cable
          over: >-
            {{ stripPort $labels.instance }}: disk ({{ $labels.name }}), dropped disk alert cleared
          action: >-
            Look for the cause in `sudo dmesg -T`. Then `sudo zpool scrub ${pool}` ends this alert, also if you pulled the disk yourself.
          description: A bad cable, weak power or a dying disk will drop it again.
          runbook_url: /runbooks/ZfsDiskDropped

      - alert: ZfsDiskSlow
        # ZFS counts what took longer than 30 s (`zio_slow_io_ms`). A healthy disk does not do that even once.
        # It waits as long as ZfsDeviceErrors, which explains it.
        urgent: true
        for: 2m
        expr: |-
          (
            zfs_vdev_slow_ios_total
            * on (job, instance, pool, vdev) group_left (disk) ${disks}
          )
          - on (job, instance, pool, vdev) group_left ()
          min by (job, instance, pool, vdev) (min_over_time(zfs_vdev_slow_ios_total[1h]))
          > 0
        condition: increase(zfs_vdev_slow_ios_total[1h]) > 0
        while: |-
          max without (alert_id, alert_subject) (${last})
          # Another disk may have its name now.
          and on (job, instance, pool, vdev) (${guids} and on (vdev, alert_subject) ${open})
          and on (job, instance, pool, vdev) (increase(zfs_vdev_slow_ios_total[1h]) > 0 and zfs_vdev_slow_ios_total)
        identity: [job, instance, pool, vdev]
        subject: ${guids}
        healthy: |-
          on (job, instance, pool) zfs_vdev_slow_ios_total
          and on (job, instance, pool) zfs_vdev_slow_ios_total offset 15m
          and on (job, instance, pool) ${open_vdevs}
        removed: ${pool_removed}
        tile: "{disk}: slow"
        placeholders: {POOL: pool, OLD: guid}
        router:
          explained_by:
            - {alerts: [ZfsPoolStalled], same: [instance, pool]}
            - {alerts: [ZfsErrorsOnMostDisks], same: [instance, pool]}
            - {alerts: [ZfsDeviceErrors], same: [instance, pool, vdev]}
            - {alerts: [SmartDiskFailing, SmartErrorsGrowing, SmartCableErrors], with: [told_by="", vdev!=""], same: [instance, pool, vdev]}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${info}
            {{ stripPort $labels.instance }}: disk ${disk} in pool {{ $labels.pool }} is very slow to answer. Check its cable and SMART
          over: >-
            ${info}
            {{ stripPort $labels.instance }}: disk ${disk} in pool {{ $labels.pool }}, slow disk alert cleared
          action: >-
            ${info}
            Find the cause: ${smartctl} and `sudo dmesg -T | tail -50`. If it is the disk${disk_name}, replace it before it fails: ${replace}.
          description: >-
            ${info}
            ${described} had {{ $value }} slow {{ if eq $value 1.0 }}request{{ else }}requests{{ end }} within the last hour: it took
            over 30 seconds, or ZFS 2.4 stopped reading from it for a while. One slow disk slows down the whole pool.
          guid: >-
            ${info}
            {{ range $info }}{{ .Labels.guid }}{{ end }}
          new_device: >-
            ${info}
            {{ range $info }}${new_device}{{ end }}
          runbook_url: /runbooks/ZfsDiskSlow

      - alert: ZfsSpareFailed
        # The pool stays ONLINE, and nobody notices until the spare is needed. A spare that is in use says `spared`.
        urgent: true
        for: 5m
        expr: |-
          max by (job, instance, pool, vdev) (zfs_vdev_state{state=~"closed|offline|removed|cant_open|faulted"})
          * on (job, instance, pool, vdev) group_left (class, disk)
          topk by (job, instance, pool, vdev) (1, zfs_vdev_info{class=~"spare|cache"})
          == 1
          unless on (job, instance, pool, vdev) zfs_vdev_aux{reason="spared"}
        condition: zfs_vdev_state{state!="online"} == 1 and on (vdev) zfs_vdev_info{class=~"spare|cache"}
        identity: [job, instance, pool, vdev]
        subject: ${guids}
        healthy: |-
          on (job, instance, pool) zfs_vdev_state
          and on (job, instance, pool) ${open_vdevs}
        removed: ${pool_removed}
        tile: "{disk}: spare has failed"
        placeholders: {POOL: pool, OLD: guid, POOL DISK: guid}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${info}
            {{ stripPort $labels.instance }}: {{ $labels.class }} disk{{ range $info }} ({{ .Labels.name }}){{ end }} of pool
            {{ $labels.pool }} failed
            {{- if eq $labels.class "spare" }}, it cannot take over{{ end }}. Replace it
          over: >-
            ${info}
            {{ stripPort $labels.instance }}: {{ $labels.class }} disk{{ range $info }} ({{ .Labels.name }}){{ end }} of pool
            {{ $labels.pool }}, alert cleared
          action: >-
            ${info}
            {{ range $info }}Check the cable of the disk ({{ .Labels.name }}). If it does not come back: ${steps}.
            {{- else }}See what is wrong with it: `sudo zpool status ${pool}`. The runbook says how to replace it.{{ end }}
          description: >-
            ${info}
            {{ if eq $labels.class "spare" }}When the next disk of {{ $labels.pool }} fails, nothing takes its place.
            {{- else }}The data of {{ $labels.pool }} is safe, reading it may be slower.{{ end }}
            {{- range $info }} Disk: ${facts}.{{ end }}
          guid: >-
            ${info}
            {{ range $info }}{{ .Labels.guid }}{{ end }}
          new_device: >-
            ${info}
            {{ range $info }}${new_device}{{ end }}
          runbook_url: /runbooks/ZfsSpareFailed

      - alert: ZfsResilverStalled
        # Three hours: on a large pool the kernel reads metadata for up to two hours before it copies anything.
        for: 3h
        expr: |-
          zfs_scan_active{function="resilver"} == 1
          and on (job, instance, pool)
          max by (job, instance, pool) (changes(zfs_scan_issued_bytes{function="resilver"}[15m])) == 0
        condition: changes(zfs_scan_issued_bytes{function="resilver"}[15m]) == 0
        identity: [job, instance, pool]
        healthy: |-
          zfs_scan_active{function!="resilver"}
          or zfs_scan_active{function="resilver"} == 0
          or changes(zfs_scan_issued_bytes{function="resilver"}[15m]) > 0
        removed: ${pool_removed}
        tile: resilver is stuck
        placeholders: {POOL: pool}
        router:
          explained_by:
            - {alerts: [ZfsPoolStalled], same: [instance, pool]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} has not resilvered anything for ${for}. Check dmesg -T
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stalled resilver alert cleared
          action: >-
            Look for a disk that is slow or resets: `sudo dmesg -T | tail -50`, `sudo zpool iostat -v
            ${pool} 5`.
          description: >-
            Until the resilver has finished, {{ $labels.pool }} can lose fewer disks than it was built for.
          runbook_url: /runbooks/ZfsResilverStalled

      - alert: ZfsScrubOverdue
        # 35 days: Debian scrubs on the second Sunday of each month, at most 35 days apart. A scrub in progress counts, also while the
        # report is missing for up to an hour.
        numbers: {days: 35}
        settings: {threshold: days, limits: {days: 1 to 730 days since the last scrub}}
        for: 1h
        expr: |-
          floor((time() - (
            ${last_scrub}
          )) / 86400) >= ${days}
          unless on (job, instance, pool)
          (
            last_over_time(zfs_scan_active{function="scrub"}[1h]) == 1
            unless on (job, instance, pool) last_over_time(zfs_scan_paused{function="scrub"}[1h]) == 1
          )
        condition: time() - zfs_pool_last_scrub_completed_timestamp_seconds >= ${days} * 86400
        identity: [job, instance, pool]
        healthy: ${last_scrub}
        removed: |-
          ${pool_removed}
          or ${open} and on (job, instance) zfs_up == 1
          unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_first_seen_timestamp_seconds)
        tile: scrub is overdue
        placeholders: {POOL: pool}
        router:
          explained_by:
            - {alerts: [ZfsPoolStalled], same: [instance, pool]}
            # A read-only pool cannot be scrubbed.
            - {alerts: [ZfsPoolReadOnly], same: [instance, pool]}
            # Replace the disk first, scrub later.
            - {alerts: [ZfsRedundancyExhausted, ZfsPoolDegraded], same: [instance, pool]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} not scrubbed for {{ $value }} days.
            Run sudo zpool scrub ${pool}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, overdue scrub alert cleared
          action: >-
            {{ if query (printf `zfs_up{instance=%q} == 1 unless on (instance) zfs_pool_state{pool=%q}` $labels.instance $labels.pool) -}}
            Import the pool without mounting it, as the runbook says. Run `sudo zpool scrub -w ${pool}`, and wait 20 seconds before you export it.
            {{- else -}}
            Start one: `sudo zpool scrub ${pool}`. Then find out why none ran:
            `systemctl list-timers 'zfs-scrub*'` and `cat /etc/cron.d/zfsutils-linux`.{{ end }}
          description: >-
            A scrub reads all data and repairs silent corruption while there is still a good copy.
          runbook_url: /runbooks/ZfsScrubOverdue

      - alert: ZfsPoolCapacity
        # It clears at a lower number, so that a pool at the threshold fires once.
        numbers: {percent: 90, clears_below_by: 2}
        settings: {threshold: percent, limits: {percent: 10 to 100 % full}, followed_by: ZfsPoolFull}
        for: 15m
        expr: ${percent_full} >= ${percent}
        condition: 100 * (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes) >= ${percent}
        while: ${percent_full} >= ${percent} - ${clears_below_by}
        identity: [job, instance, pool]
        healthy: ${percent_full}
        removed: ${pool_away}
        tile: nearly full
        graph:
          title: Space used
          unit: "%"
          hours: 336
          labels: [instance, pool]
          value: >-
            100 * max(1 - zfs_pool_available_bytes{@} / zfs_pool_usable_bytes{@}
            or zfs_pool_allocated_bytes{@} / zfs_pool_size_bytes{@} unless last_over_time(zfs_pool_available_bytes{@}[1d]))
          threshold: ${percent}
        placeholders: {POOL: pool}
        router:
          explained_by:
            - {alerts: [ZfsPoolStalled], same: [instance, pool]}
            - {alerts: [ZfsPoolFull], same: [instance, pool]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full. ${most}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, ${percent} % full alert cleared
          action: ${free_space}
          description: >-
            ZFS slows down above 90 %, and writes fail when the pool is full.
            ${held_by}
          runbook_url: /runbooks/ZfsPoolCapacity

      - alert: ZfsPoolFull
        # Critical only if writes fail before the morning, or fail already: what is left, less what 12 hours take at the rate of the
        # last 6. A pool that has been 95 % full for months has ZfsPoolCapacity. Where the exporter cannot read what is available,
        # the reserve of ZFS is reckoned: 1/32 of the pool, at most 128 GiB.
        urgent: true
        numbers: {percent: 95, clears_below_by: 1, hours: 12}
        settings: {threshold: percent, limits: {percent: 10 to 100 % full, hours: 1 to 168 hours until it is full}}
        for: 5m
        expr: |-
          ${percent_full} >= ${percent}
          and on (job, instance, pool)
          (
            zfs_pool_available_bytes + ${hours} * 3600 * deriv(zfs_pool_available_bytes[6h])
            or
            zfs_pool_size_bytes - clamp_max(zfs_pool_size_bytes / 32, 128 * 2^30)
            - zfs_pool_allocated_bytes - ${hours} * 3600 * deriv(zfs_pool_allocated_bytes[6h])
          ) <= 0.001 * zfs_pool_size_bytes
        condition: 100 * (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes) >= ${percent}
        while: ${percent_full} >= ${percent} - ${clears_below_by}
        identity: [job, instance, pool]
        healthy: ${percent_full}
        removed: ${pool_away}
        tile: full, writes will soon fail
        graph:
          title: Space used
          unit: "%"
          hours: 48
          labels: [instance, pool]
          value: >-
            100 * max(1 - zfs_pool_available_bytes{@} / zfs_pool_usable_bytes{@}
            or zfs_pool_allocated_bytes{@} / zfs_pool_size_bytes{@} unless last_over_time(zfs_pool_available_bytes{@}[1d]))
          threshold: ${percent}
        placeholders: {POOL: pool}
        router:
          explains:
            - {alerts: [ZfsPoolFillingUp], same: [instance, pool]}
            - {alerts: [MinioFull], same: [cluster], same_start: true}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full, writes
            {{ if eq $value 100.0 }}fail{{ else }}will soon fail{{ end }}. ${most}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, almost full alert cleared
          action: ${free_space}
          description: >-
            The pool is full, or will be within ${hours} hours at this rate. Then every write fails with "no space left on device".
            ${held_by}
          runbook_url: /runbooks/ZfsPoolFull
