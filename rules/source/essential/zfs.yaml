# ZFS pools: what has failed, what may fail next, and what needs attention this week.
#
# How these rules are made, so that a new one is made the same way:
# - One alert per pool (per disk for ZfsDeviceErrors). Names of disks go into the annotations, not into the labels: an alert
#   whose labels change is a new alert.
# - Every join says `on (job, instance, pool)`: two hosts may each have a pool of the same name.
# - A command that can be copied puts a pool's name in quotes if it has a space: `reReplaceAll "^(.* .*)$" "'$1'"`.
# - `summary` is the line on a locked phone: host, what, consequence or number, first thing to do; at most 100 characters.
# - `over` is the line when the alert ends; at most 80 characters. It says that the alert cleared, never that the pool is fine:
#   a pool that is no longer SUSPENDED may still be DEGRADED.
groups:
  - name: gjallarhorn-zfs
    terms:
      # The pool was exported or destroyed.
      pool_removed: on (job, instance, pool) zfs_pool_removed_timestamp_seconds
      # A pool in one of these states has not recovered from anything.
      out_of_service: zfs_pool_state{state!~"online|degraded"} == 1
      disks: max by (job, instance, pool, vdev, disk) (zfs_vdev_info{type=~"disk|file"})
      disk_errors: |-
        sum by (job, instance, pool, vdev) (max by (job, instance, pool, vdev, type) (zfs_vdev_errors_total{type=~"read|write|checksum"}))
        * on (job, instance, pool, vdev) group_left (disk) ${disks}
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
    rules:
      - alert: ZfsPoolSuspended
        # Read at each scrape without a lock, so it fires even while every `zpool` command hangs.
        expr: zfs_pool_state{state="suspended"} == 1
        identity: [job, instance, pool]
        healthy: |-
          zfs_pool_state{state="suspended"}
          unless on (job, instance, pool) ${out_of_service}
        removed: ${pool_removed}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} SUSPENDED, all writes stopped
            {{- range query (printf `
              topk(1, count by (group) (label_replace(
                zfs_vdev_damaged{instance=%q,pool=%q} == 1
                or on (vdev)
                sum by (vdev) (zfs_vdev_errors_total{instance=%q,pool=%q,type=~"read|write"}) > 0
                and on (vdev) zfs_vdev_info{instance=%q,pool=%q,type=~"disk|file"},
                "group", "$1", "vdev", "([^/]+)/.*"
              )))` $labels.instance $labels.pool $labels.instance $labels.pool $labels.instance $labels.pool) -}}
            , {{ .Value }} {{ if eq .Value 1.0 }}disk{{ else }}disks{{ end }}{{ with .Labels.group }} of {{ . }}{{ end }} failed
            {{- else }}. Check disk cables and power{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, SUSPENDED alert cleared
          action: >-
            Reconnect the disks (cable, power, enclosure), then run `zpool clear {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`.
            Do not reboot before that: unsaved writes are still in memory.
          description: >-
            Too many disks of {{ $labels.pool }} failed at once. ZFS holds all writes until they are back, and programs that
            write to the pool hang. Data already on disk is safe.
          runbook_url: /runbooks/ZfsPoolSuspended

      - alert: ZfsPoolUnavailable
        # The second part is a pool that failed to open at boot: the kernel calls it "transitioning" from then on. An import in
        # progress has the same state, but its disks are there. The third part is for a pool without a report, because the exporter
        # may not open /dev/zfs or the import hangs: an import takes seconds, seldom minutes.
        numbers: {opening_minutes: 10}
        expr: |-
          max by (job, instance, pool) (zfs_pool_state{state=~"faulted|unavail|removed|offline|split"}) == 1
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
        while: zfs_pool_state{state="transitioning"} == 1
        identity: [job, instance, pool]
        healthy: |-
          zfs_pool_state
          unless on (job, instance, pool) ${out_of_service}
        removed: ${pool_removed}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} cannot be opened, its data is unavailable
            {{- range query (printf `count(zfs_vdev_damaged{instance=%q,pool=%q} == 1)` $labels.instance $labels.pool) -}}
            . {{ .Value }} {{ if eq .Value 1.0 }}disk is{{ else }}disks are{{ end }} missing
            {{- else }}. Check cables and power{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, UNAVAILABLE alert cleared
          action: >-
            See which disks are missing: `ls -l /dev/disk/by-id`. Reconnect them (cable, power), then run
            `zpool clear {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`.
          description: >-
            {{ $labels.pool }} has fewer disks than it needs, or its metadata is damaged. Nothing on it can be read until the
            disks are back.
          runbook_url: /runbooks/ZfsPoolUnavailable

      - alert: ZfsPoolStalled
        # Disks that neither answer nor fail: the pool says ONLINE and counts no error. A healthy transaction group takes
        # seconds to write; a minute, seen for another minute, is not just a slow disk.
        numbers: {seconds: 60}
        for: 1m
        expr: zfs_pool_txg_syncing_seconds > ${seconds}
        identity: [job, instance, pool]
        healthy: zfs_pool_txg_syncing_seconds
        removed: ${pool_removed}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not responding, write stuck for
            {{ humanizeDuration $value }}. Check cable and controller
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stuck write alert cleared
          action: >-
            Do not run `zpool` yet, it may hang too. Run `dmesg -T | tail -50`, then reseat or power-cycle the disk that is named
            there.
          description: >-
            The disks of {{ $labels.pool }} neither answer nor report an error, so `zpool status` still says ONLINE.
            Programs that write to the pool hang.
          runbook_url: /runbooks/ZfsPoolStalled

      - alert: ZfsPoolMissing
        # `== 0` means that the exporter looked and the pool was not there; a failed read gives no sample.
        # Five minutes: a pool may be imported late after a boot. One that was exported or destroyed has ZfsPoolRemoved.
        for: 5m
        expr: zfs_pool_imported == 0
        identity: [job, instance, pool]
        healthy: zfs_pool_imported
        removed: |-
          on (job, instance) zfs_up == 1
          unless on (job, instance, pool) zfs_pool_expected
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not imported, its data is unavailable.
            Run zpool import {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, missing pool alert cleared
          action: >-
            See which pools can be imported: `zpool import`. Then run `zpool import {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`.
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
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} was exported or destroyed. Nothing to do if that was you
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, removed pool alert cleared
          action: >-
            If it was a mistake, see whether it can be imported: `zpool import`, for a destroyed pool `zpool import -D`.
          description: >-
            {{ $labels.pool }} was in use and is not any more. It is no longer watched, and not missed after a reboot.
          runbook_url: /runbooks/ZfsPoolRemoved

      - alert: ZfsRedundancyExhausted
        # Per top-level vdev, not per pool: next to a single disk, a mirror that lost one side would go unnoticed. Detaching the failed disk
        # ends the alert.
        expr: |-
          min by (job, instance, pool) (
            ${redundancy}
          ) <= 0
        identity: [job, instance, pool]
        healthy: |-
          zfs_vdev_redundancy_remaining
          and on (job, instance, pool, vdev) zfs_vdev_redundancy_designed
        removed: ${pool_removed}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}
            {{- if query (printf `zfs_pool_state{instance=%q,pool=%q,state="degraded"} == 1` $labels.instance $labels.pool) }} DEGRADED,{{ end }}
            can lose 0 more disks.
            {{ if query (printf `zfs_pool_condition{instance=%q,pool=%q,condition=~"resilvering|rebuilding"} == 1` $labels.instance $labels.pool) -}}
            Resilvering
            {{- range query (printf `ceil(zfs_scan_remaining_seconds{instance=%q,pool=%q,function="resilver"} / 60) < 100` $labels.instance $labels.pool) }}, {{ .Value }} min left{{ end }}
            {{- range query (printf `ceil((zfs_scan_remaining_seconds{instance=%q,pool=%q,function="resilver"} > 5940) / 3600)` $labels.instance $labels.pool) }}, {{ .Value }} h left{{ end }}
            {{- else -}}
            {{ with query (printf `zfs_vdev_damaged{instance=%q,pool=%q} == 1 unless on (vdev) zfs_vdev_info{instance=%q,pool=%q,class="log"}` $labels.instance $labels.pool $labels.instance $labels.pool) -}}
            {{ with . | sortByLabel "vdev" | first -}}
            {{ if eq .Labels.state "offline" }}Bring {{ else }}Replace {{ end -}}
            {{ reReplaceAll "^.{8,}(.{4})$" "…$1" .Labels.disk }}
            {{- if eq .Labels.state "offline" }} online{{ end }} now
            {{- end }}{{ else }}See zpool status {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}{{ end }}
            {{- end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, lost redundancy alert cleared
          action: >-
            Find the failed disk: `zpool status {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Replace it: `zpool replace {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }} OLD NEW`.
            If a resilver is running, let it finish.
          description: >-
            One vdev of {{ $labels.pool }} has no redundancy left. If another of its disks fails, the whole pool is lost.
          runbook_url: /runbooks/ZfsRedundancyExhausted

      - alert: ZfsPoolDegraded
        # The state is read at each scrape, the number of disks that may still fail comes with the next report. Alertmanager
        # does not send again when only the text changes, so the first message would never get its number. Therefore a pool that
        # has just become degraded waits up to a minute for its report, and 15 s more for all of it.
        for: 15s
        expr: |-
          zfs_pool_state{state="degraded"} == 1
          unless on (job, instance, pool) (
            min_over_time(zfs_pool_state{state="degraded"}[1m]) == 0
            unless on (job, instance, pool) zfs_pool_redundancy_remaining
          )
        while: zfs_pool_state{state!~"online|transitioning"} == 1
        identity: [job, instance, pool]
        healthy: |-
          zfs_pool_state{state="degraded"} == 0
          unless on (job, instance, pool) ${out_of_service}
        removed: ${pool_removed}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $lost := query (printf `zfs_vdev_damaged{instance=%q,pool=%q} == 1 unless on (vdev) zfs_vdev_info{instance=%q,pool=%q,class="log"}` $labels.instance $labels.pool $labels.instance $labels.pool) | sortByLabel "vdev" -}}
            {{ $log := query (printf `zfs_vdev_damaged{instance=%q,pool=%q} == 1` $labels.instance $labels.pool) | sortByLabel "vdev" -}}
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}
            {{- if $lost }} lost {{ if eq (len $lost) 1 }}a disk{{ else }}{{ len $lost }} disks{{ end }}
            {{- with first $lost }} ({{ reReplaceAll "^.{8,}(.{4})$" "…$1" .Labels.disk }} {{ reReplaceAll "removed|cant_open|closed" "gone" .Labels.state }}){{ end }}
            {{- else if $log }} lost a log device ({{ reReplaceAll "^.{8,}(.{4})$" "…$1" (first $log).Labels.disk }})
            {{- else }} DEGRADED{{ end }}
            {{- range query (printf `zfs_pool_redundancy_remaining{instance=%q,pool=%q} >= 0` $labels.instance $labels.pool) }}, can lose {{ .Value }} more{{ end -}}
            .
            {{ if query (printf `zfs_pool_condition{instance=%q,pool=%q,condition=~"resilvering|rebuilding"} == 1` $labels.instance $labels.pool) -}}
            {{ if query (printf `zfs_pool_spares{instance=%q,pool=%q,state="inuse"} > 0` $labels.instance $labels.pool) }}Spare is resilvering{{ else }}Resilvering{{ end }}
            {{- range query (printf `ceil(zfs_scan_remaining_seconds{instance=%q,pool=%q,function="resilver"} / 60) < 100` $labels.instance $labels.pool) }}, {{ .Value }} min left{{ end }}
            {{- range query (printf `ceil((zfs_scan_remaining_seconds{instance=%q,pool=%q,function="resilver"} > 5940) / 3600)` $labels.instance $labels.pool) }}, {{ .Value }} h left{{ end }}
            {{- else if query (printf `zfs_pool_spares{instance=%q,pool=%q,state="inuse"} > 0` $labels.instance $labels.pool) }}A spare has taken over
            {{- else if and $lost (eq (first $lost).Labels.state "offline") }}Bring it online
            {{- else }}See zpool status {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, DEGRADED alert cleared
          action: >-
            See which disk failed and why: `zpool status {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Replace it:
            `zpool replace {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }} OLD NEW`.
          description: >-
            {{ $labels.pool }} still serves all its data, but with fewer disks than it was built with.
          runbook_url: /runbooks/ZfsPoolDegraded

      - alert: ZfsDataErrors
        # The kernel counts damaged blocks, several to a file; only root may list the files.
        expr: zfs_pool_data_errors > 0
        identity: [job, instance, pool]
        healthy: zfs_pool_data_errors
        removed: ${pool_removed}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} has damaged files ({{ $value }}
            {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}). Restore them from a backup
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, damaged files alert cleared
          action: >-
            List the files as root: `zpool status -v {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Restore each from a backup or a snapshot, then run
            `zpool scrub {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`.
          description: >-
            ZFS found data on {{ $labels.pool }} that it could not repair from any copy. Reading it returns an error. All other data
            is fine.
          runbook_url: /runbooks/ZfsDataErrors

      - alert: ZfsDeviceErrors
        # Only disks that are online: errors of a disk that was taken out belong to ZfsPoolDegraded. Two minutes let zed take it out first.
        # Fires until the errors are cleared, as in `zpool status`, or the disk is replaced; an import or a clear resets the counters.
        for: 2m
        expr: |-
          (
            ${disk_errors}
          ) > 0
          and on (job, instance, pool, vdev) zfs_vdev_state{state="online"} == 1
        while: ${disk_errors} > 0
        identity: [job, instance, pool, vdev]
        healthy: |-
          on (job, instance, pool) zfs_vdev_errors_total
          and on (job, instance, pool) zfs_vdev_info
        removed: ${pool_removed}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: disk {{ reReplaceAll "^.{8,}(.{4})$" "…$1" $labels.disk }} in pool
            {{ $labels.pool }} has {{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}. Check its cable,
            then run smartctl
          over: >-
            {{ stripPort $labels.instance }}: disk {{ reReplaceAll "^.{8,}(.{4})$" "…$1" $labels.disk }} in pool
            {{ $labels.pool }}, disk errors alert cleared
          action: >-
            Find the cause: `zpool status {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}` and `smartctl -a DISK`. When it is fixed:
            `zpool clear {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`.
          description: >-
            Disk {{ $labels.disk }} ({{ $labels.vdev }}) has had read, write or checksum errors since the pool was imported or last
            cleared. ZFS repaired what it could from the other disks.
          runbook_url: /runbooks/ZfsDeviceErrors

      - alert: ZfsDiskSlow
        # ZFS counts what took longer than 30 s (`zio_slow_io_ms`). A healthy disk does not do that even once.
        expr: |-
          (
            zfs_vdev_slow_ios_total
            * on (job, instance, pool, vdev) group_left (disk) ${disks}
          )
          - on (job, instance, pool, vdev) group_left ()
          min by (job, instance, pool, vdev) (min_over_time(zfs_vdev_slow_ios_total[1h]))
          > 0
        while: |-
          ${last}
          and on (job, instance, pool, vdev) (increase(zfs_vdev_slow_ios_total[1h]) > 0 and zfs_vdev_slow_ios_total)
        identity: [job, instance, pool, vdev]
        healthy: |-
          on (job, instance, pool) zfs_vdev_slow_ios_total
          and on (job, instance, pool) zfs_vdev_slow_ios_total offset 15m
          and on (job, instance, pool) zfs_vdev_info
        removed: ${pool_removed}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: disk {{ reReplaceAll "^.{8,}(.{4})$" "…$1" $labels.disk }} in pool
            {{ $labels.pool }} took over 30 s to answer. Check its cable, then run smartctl
          over: >-
            {{ stripPort $labels.instance }}: disk {{ reReplaceAll "^.{8,}(.{4})$" "…$1" $labels.disk }} in pool
            {{ $labels.pool }}, slow disk alert cleared
          action: >-
            Find the cause: `smartctl -a DISK` and `dmesg -T | tail -50`. If the disk is old, replace it before it fails.
          description: >-
            Disk {{ $labels.disk }} ({{ $labels.vdev }}) answered {{ $value }} {{ if eq $value 1.0 }}request{{ else }}requests{{ end }}
            only after more than 30 seconds within the last hour. One slow disk slows down the whole pool.
          runbook_url: /runbooks/ZfsDiskSlow

      - alert: ZfsSpareFailed
        # The pool stays ONLINE, and nobody notices until the spare is needed. A spare that is in use says `spared`.
        for: 5m
        expr: |-
          max by (job, instance, pool, vdev) (zfs_vdev_state{state=~"closed|offline|removed|cant_open|faulted"})
          * on (job, instance, pool, vdev) group_left (class, disk)
          max by (job, instance, pool, vdev, class, disk) (zfs_vdev_info{class=~"spare|cache"})
          == 1
          unless on (job, instance, pool, vdev) zfs_vdev_aux{reason="spared"}
        identity: [job, instance, pool, vdev]
        healthy: |-
          on (job, instance, pool) zfs_vdev_state
          and on (job, instance, pool) zfs_vdev_info
        removed: ${pool_removed}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $labels.class }} disk {{ reReplaceAll "^.{8,}(.{4})$" "…$1" $labels.disk }} of pool
            {{ $labels.pool }} failed
            {{- if eq $labels.class "spare" }}, it cannot take over{{ end }}. Replace it
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.class }} disk {{ reReplaceAll "^.{8,}(.{4})$" "…$1" $labels.disk }} of pool
            {{ $labels.pool }}, alert cleared
          action: >-
            See what is wrong with it: `zpool status {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Remove it with
            `zpool remove`, then add a new one.
          description: >-
            {{ if eq $labels.class "spare" }}When the next disk of {{ $labels.pool }} fails, nothing takes its place.
            {{- else }}The data of {{ $labels.pool }} is safe, reading it may be slower.{{ end }}
          runbook_url: /runbooks/ZfsSpareFailed

      - alert: ZfsResilverStalled
        # Three hours: on a large pool the kernel reads metadata for up to two hours before it copies anything.
        for: 3h
        expr: |-
          zfs_scan_active{function="resilver"} == 1
          and on (job, instance, pool)
          max by (job, instance, pool) (changes(zfs_scan_issued_bytes{function="resilver"}[15m])) == 0
        identity: [job, instance, pool]
        healthy: |-
          zfs_scan_active{function!="resilver"}
          or zfs_scan_active{function="resilver"} == 0
          or changes(zfs_scan_issued_bytes{function="resilver"}[15m]) > 0
        removed: ${pool_removed}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} has not resilvered anything for ${for}. Check dmesg -T
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stalled resilver alert cleared
          action: >-
            Look for a disk that is slow or resets: `dmesg -T | tail -50`, `zpool iostat -v
            {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }} 5`.
          description: >-
            Until the resilver has finished, {{ $labels.pool }} can lose fewer disks than it was built for.
          runbook_url: /runbooks/ZfsResilverStalled

      - alert: ZfsScrubOverdue
        # 35 days: Debian scrubs on the second Sunday of each month, at most 35 days apart. A scrub in progress counts, also while the
        # report is missing for up to an hour.
        numbers: {days: 35}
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
        identity: [job, instance, pool]
        healthy: ${last_scrub}
        removed: |-
          ${pool_removed}
          or ${open} and on (job, instance) zfs_up == 1
          unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_first_seen_timestamp_seconds)
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} not scrubbed for {{ $value }} days.
            Run zpool scrub {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, overdue scrub alert cleared
          action: >-
            {{ if query (printf `zfs_up{instance=%q} == 1 unless on (instance) zfs_pool_state{pool=%q}` $labels.instance $labels.pool) -}}
            Import the pool, run `zpool scrub -w {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`, and wait 20 seconds before you export it again.
            {{- else -}}
            Start one: `zpool scrub {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Then find out why none ran:
            `systemctl list-timers 'zfs-scrub*'` and `cat /etc/cron.d/zfsutils-linux`.{{ end }}
          description: >-
            A scrub reads all data and repairs silent corruption while there is still a good copy.
          runbook_url: /runbooks/ZfsScrubOverdue

      - alert: ZfsPoolCapacity
        # It clears at a lower number, so that a pool at the threshold fires once.
        numbers: {percent: 90, clears_below: 88}
        for: 15m
        expr: ${percent_full} >= ${percent}
        while: ${percent_full} >= ${clears_below}
        identity: [job, instance, pool]
        healthy: ${percent_full}
        removed: ${pool_removed}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full. Delete old snapshots or add
            disks
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, ${percent} % full alert cleared
          action: >-
            See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Delete the oldest snapshots first.
          description: >-
            ZFS slows down above 90 %, and writes fail when the pool is full.
          runbook_url: /runbooks/ZfsPoolCapacity

      - alert: ZfsPoolFull
        # Critical only if writes fail before the morning, or fail already: what is left, less what 12 hours take at the rate of the
        # last 6. A pool that has been 95 % full for months has ZfsPoolCapacity. Where the exporter cannot read what is available,
        # the reserve of ZFS is reckoned: 1/32 of the pool, at most 128 GiB.
        numbers: {percent: 95, clears_below: 94, hours: 12}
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
        while: ${percent_full} >= ${clears_below}
        identity: [job, instance, pool]
        healthy: ${percent_full}
        removed: ${pool_removed}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full, writes
            {{ if eq $value 100.0 }}fail{{ else }}will soon fail{{ end }}. Delete old snapshots now
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, almost full alert cleared
          action: >-
            See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Delete snapshots, or files that you can
            recreate.
          description: >-
            The pool is full, or will be within ${hours} hours at this rate. Then every write fails with "no space left on device".
          runbook_url: /runbooks/ZfsPoolFull
