# ZFS pools: what has failed, what may fail next, and what needs attention this week.
#
# How these rules are made, so that a new one is made the same way:
# - One alert per pool (per disk for ZfsDeviceErrors). Names of disks go into the annotations, not into the labels: an alert
#   whose labels change is a new alert, and the old one would be reported as cleared.
# - An alert does not end because its series disappeared. `last_over_time(…[1h])` keeps the last value for an hour after the
#   exporter was restarted, the host went down or the report became too old; a new value counts at once. By then ExporterDown,
#   SourceBlocked or SourceStale fire. Nothing fires on a value that was never read.
# - Every join says `on (job, instance, pool)`: two hosts may each have a pool of the same name.
# - A command that can be copied puts a pool's name in quotes if it has a space: `reReplaceAll "^(.* .*)$" "'$1'"`.
# - `summary` is the line on a locked phone: host, what, consequence or number, first thing to do; at most 100 characters.
# - `over` is the line when the alert ends; at most 80 characters. An alert also ends when a worse one takes its place, when its
#   pool was not heard of for an hour, or when Prometheus stopped: it says that the alert cleared, never that the pool is fine.
groups:
  - name: gjallarhorn-zfs
    rules:
      - alert: ZfsPoolSuspended
        # Read at each scrape without a lock, so it fires even while every `zpool` command hangs.
        expr: last_over_time(zfs_pool_state{state="suspended"}[1h]) == 1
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
        expr: >-
          max by (job, instance, pool) (
            last_over_time(zfs_pool_state{state=~"faulted|unavail|removed|offline|split"}[1h])
          ) == 1
          or
          (
            max by (job, instance, pool) (last_over_time(zfs_pool_state{state="transitioning"}[1h])) == 1
            and on (job, instance, pool)
            last_over_time(zfs_pool_redundancy_remaining[1h]) < 0
          )
          or
          max by (job, instance, pool) (
            min_over_time(zfs_pool_state{state="transitioning"}[10m]) == 1
            and on (job, instance, pool) zfs_pool_state{state="transitioning"} offset 10m == 1
            unless on (job, instance, pool) zfs_pool_redundancy_remaining
          )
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
        expr: last_over_time(zfs_pool_txg_syncing_seconds[1h]) > 60
        for: 1m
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
        expr: last_over_time(zfs_pool_imported[1h]) == 0
        for: 5m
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
        expr: time() - zfs_pool_removed_timestamp_seconds < 3600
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
        # Per top-level vdev, not per pool: next to a single disk, a mirror that lost one side would go unnoticed. The last value
        # of a vdev is kept only while its pool has no report at all, so that detaching a disk ends the alert.
        expr: >-
          min by (job, instance, pool) (
            (
              zfs_vdev_redundancy_remaining
              or
              last_over_time(zfs_vdev_redundancy_remaining[1h])
              unless on (job, instance, pool) zfs_pool_redundancy_remaining
            )
            and on (job, instance, pool, vdev)
            last_over_time(zfs_vdev_redundancy_designed[1h]) > 0
          ) <= 0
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
        expr: >-
          last_over_time(zfs_pool_state{state="degraded"}[1h]) == 1
          unless on (job, instance, pool) (
            min_over_time(zfs_pool_state{state="degraded"}[1m]) == 0
            unless on (job, instance, pool) zfs_pool_redundancy_remaining
          )
        for: 15s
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
        expr: last_over_time(zfs_pool_data_errors[1h]) > 0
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
        # Only disks that are online: errors of a disk that was taken out belong to ZfsPoolDegraded. Two minutes let zed take it
        # out first. Fires until the errors are cleared, as in `zpool status`; an import or a clear resets the counters.
        # Disks come and go, so keep_firing_for covers a restart of the exporter, not last_over_time.
        expr: >-
          (
            sum by (job, instance, pool, vdev) (zfs_vdev_errors_total{type=~"read|write|checksum"})
            * on (job, instance, pool, vdev) group_left (disk) zfs_vdev_info{type=~"disk|file"}
          ) > 0
          and on (job, instance, pool, vdev) zfs_vdev_state{state="online"} == 1
        for: 2m
        keep_firing_for: 10m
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
        expr: >-
          (
            zfs_vdev_slow_ios_total
            * on (job, instance, pool, vdev) group_left (disk) zfs_vdev_info{type=~"disk|file"}
          )
          - on (job, instance, pool, vdev) group_left () min_over_time(zfs_vdev_slow_ios_total[1h])
          > 0
        keep_firing_for: 10m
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
        expr: >-
          max by (job, instance, pool, vdev) (zfs_vdev_state{state=~"closed|offline|removed|cant_open|faulted"})
          * on (job, instance, pool, vdev) group_left (class, disk) zfs_vdev_info{class=~"spare|cache"}
          == 1
          unless on (job, instance, pool, vdev) zfs_vdev_aux{reason="spared"}
        for: 5m
        keep_firing_for: 10m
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
        expr: >-
          zfs_scan_active{function="resilver"} == 1
          and on (job, instance, pool) changes(zfs_scan_issued_bytes{function="resilver"}[15m]) == 0
        for: 3h
        keep_firing_for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} has not resilvered anything for 3 hours. Check dmesg -T
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stalled resilver alert cleared
          action: >-
            Look for a disk that is slow or resets: `dmesg -T | tail -50`, `zpool iostat -v
            {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }} 5`.
          description: >-
            Until the resilver has finished, {{ $labels.pool }} can lose fewer disks than it was built for.
          runbook_url: /runbooks/ZfsResilverStalled

      - alert: ZfsScrubOverdue
        # 35 days: Debian scrubs on the second Sunday of each month, at most 35 days apart, and a scrub in progress counts.
        # A pool that was never scrubbed counts from the day it was first seen, if there is a report that says so.
        expr: >-
          floor(
            (
              time() - (
                last_over_time(zfs_pool_last_scrub_completed_timestamp_seconds[1h])
                or on (job, instance, pool)
                (
                  last_over_time(zfs_pool_first_seen_timestamp_seconds[1h])
                  and on (job, instance, pool) last_over_time(zfs_pool_info[1h])
                )
              )
            ) / 86400
          ) >= 35
          unless on (job, instance, pool)
          (
            last_over_time(zfs_scan_active{function="scrub"}[1h]) == 1
            unless on (job, instance, pool) last_over_time(zfs_scan_paused{function="scrub"}[1h]) == 1
          )
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} not scrubbed for {{ $value }} days.
            Run zpool scrub {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, overdue scrub alert cleared
          action: >-
            Start one: `zpool scrub {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Then find out why none ran:
            `systemctl list-timers 'zfs-scrub*'` and `cat /etc/cron.d/zfsutils-linux`.
          description: >-
            A scrub reads all data and repairs silent corruption while there is still a good copy.
          runbook_url: /runbooks/ZfsScrubOverdue

      - alert: ZfsPoolCapacity
        # Full is what writers find full: ZFS keeps a reserve, and reservations and quotas take space that is not allocated. Where
        # the exporter cannot read what is available, allocated and size decide.
        # Starts at 90 %, ends below 88 %, so that a pool at the threshold fires once.
        expr: >-
          floor(100 * (
            1 - last_over_time(zfs_pool_available_bytes[1h]) / last_over_time(zfs_pool_usable_bytes[1h])
            or
            last_over_time(zfs_pool_allocated_bytes[1h]) / last_over_time(zfs_pool_size_bytes[1h])
          )) >= 90
          or
          floor(100 * (
            1 - last_over_time(zfs_pool_available_bytes[1h]) / last_over_time(zfs_pool_usable_bytes[1h])
            or
            last_over_time(zfs_pool_allocated_bytes[1h]) / last_over_time(zfs_pool_size_bytes[1h])
          )) >= 88
          and on (job, instance, pool) ALERTS{alertname="ZfsPoolCapacity",alertstate="firing"}
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full. Delete old snapshots or add
            disks
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, 90 % full alert cleared
          action: >-
            See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`. Delete the oldest snapshots first.
          description: >-
            ZFS slows down above 90 %, and writes fail when the pool is full.
          runbook_url: /runbooks/ZfsPoolCapacity

      - alert: ZfsPoolFull
        # Critical only if writes fail before the morning, or fail already: what is left, less what 12 hours take at the rate of the
        # last 6. A pool that has been 95 % full for months has ZfsPoolCapacity. Where the exporter cannot read what is available,
        # the reserve of ZFS is reckoned: 1/32 of the pool, at most 128 GiB.
        expr: >-
          floor(100 * (
            1 - last_over_time(zfs_pool_available_bytes[1h]) / last_over_time(zfs_pool_usable_bytes[1h])
            or
            last_over_time(zfs_pool_allocated_bytes[1h]) / last_over_time(zfs_pool_size_bytes[1h])
          )) >= 95
          and on (job, instance, pool)
          (
            last_over_time(zfs_pool_available_bytes[1h]) + 12 * 3600 * deriv(zfs_pool_available_bytes[6h])
            or
            last_over_time(zfs_pool_size_bytes[1h]) - clamp_max(last_over_time(zfs_pool_size_bytes[1h]) / 32, 128 * 2^30)
            - last_over_time(zfs_pool_allocated_bytes[1h]) - 12 * 3600 * deriv(zfs_pool_allocated_bytes[6h])
          ) <= 0.001 * last_over_time(zfs_pool_size_bytes[1h])
          or
          floor(100 * (
            1 - last_over_time(zfs_pool_available_bytes[1h]) / last_over_time(zfs_pool_usable_bytes[1h])
            or
            last_over_time(zfs_pool_allocated_bytes[1h]) / last_over_time(zfs_pool_size_bytes[1h])
          )) >= 94
          and on (job, instance, pool) ALERTS{alertname="ZfsPoolFull",alertstate="firing"}
        for: 5m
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
            The pool is full, or will be within 12 hours at this rate. Then every write fails with "no space left on device".
          runbook_url: /runbooks/ZfsPoolFull
