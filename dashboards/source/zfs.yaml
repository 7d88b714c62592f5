title: "Gjallarhorn: ZFS pools and disks"
uid: gjallarhorn-zfs
about: What is lost, what may be lost next, and what runs on the pools of all hosts.
role: zfs|smart
span: 24h
variables:
  - {label: instance, of: zfs_pool_expected}
  - {label: pool, of: "zfs_pool_expected{@}"}

rows:
  - panels:
      - kind: stat
        title: Problems
        role: zfs
        about: >-
          A pool is out of service if it is neither ONLINE nor DEGRADED, is not imported or does not answer. `zpool status -v` lists the
          damaged files. A disk has a fault if ZFS has lost it, or an alert names it.
        steps: [green, red 1]
        ask:
          - expr: count(@pool_state(@) > 0 != 2) or 0 * count(zfs_pool_state{@})
            legend: Pools out of service
            gaps: &no_state "@pool_gaps(@; zfs_pool_state)"
          - {expr: "sum(@pool_state(@) == bool 2)", legend: Pools DEGRADED, steps: [green, orange 1], gaps: *no_state}
          - expr: sum(@faulty_disks and on (instance) up{@host}) or @judged(count(zfs_pool_damaged_leaves{@}))
            legend: Disks with a fault
            steps: [green, orange 1]
            gaps: "@pool_gaps(@; zfs_pool_damaged_leaves) or @disks_unseen or @smart_unread"
          - {expr: "sum(zfs_pool_data_errors{@})", legend: Damaged files, gaps: "@pool_gaps(@; zfs_pool_data_errors)"}
      - kind: table
        title: Pools
        role: zfs
        about: >-
          "Can lose" is the disks that may still fail in the weakest vdev. "Full in" needs four days of data, and growth on each of
          them. "Space" and "Scrub" are what the rules of their alerts say.
        size: [24, 5]
        by: [instance, pool]
        known: "zfs_pool_expected{@}"
        ask:
          - {verdict: pool, expr: "@verdict(pool) and on (instance, pool) @had(zfs_pool_expected{@})"}
          - {expr: "@can_lose(@)"}
          - {expr: "max by (instance, pool) (1 - zfs_pool_available_bytes{@} / zfs_pool_usable_bytes{@})"}
          - expr: (@full_in or 366 + 0 * @least_free(offset 4d)) and on (instance, pool) zfs_pool_available_bytes{@}
            has: "zfs_pool_available_bytes{@} offset 4d"
          - expr: floor((time() - max by (instance, pool) (zfs_pool_last_scrub_completed_timestamp_seconds{@})) / 86400)
            has: >-
              @had(zfs_pool_last_scrub_completed_timestamp_seconds{@})
              or zfs_pool_expected{@} unless on (instance, pool) zfs_pool_redundancy_designed
          - {expr: "@pool_space(@)"}
          - expr: >-
              2 * @pool_at_fault(ZfsScrubOverdue)
              or @judged(group by (instance, pool) (zfs_pool_last_scrub_completed_timestamp_seconds{@}))
              or group by (instance, pool) (zfs_pool_redundancy_designed{@} unless zfs_pool_last_scrub_completed_timestamp_seconds)
          - {expr: "max by (instance, pool) (zfs_pool_usable_bytes{@})"}
        columns:
          - {of: A, as: State}
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
          - of: B
            as: Can lose
            unit: "suffix: disks"
            steps: [red, green 1]
            words: {"-2": no redundancy blue, "-1": too many lost red, 0: no disk red, 1: 1 disk green}
          - {of: C, as: Used, bar: true}
          - {of: H, as: Size, unit: bytes}
          - {of: F, as: Space, words: {0: ok green, 1: filling orange, 2: low orange, 3: full red}}
          - {of: D, as: Full in, unit: "suffix: days", words: {1: 1 day text, 365: over a year text, 366: no trend text}}
          - {of: G, as: Scrub, words: {0: ok green, 1: none seen blue, 2: overdue orange}}
          - {of: E, as: Last scrub, unit: "suffix: days ago", fits: 12, words: {0: today text, 1: 1 day ago text}}
      - kind: table
        title: Every disk
        about: >-
          One verdict for each physical disk, from ZFS, SMART and the alerts, whatever pool is selected. "Bad sectors" is the largest of
          SMART's counts, with the media errors of NVMe. Old ones that do not get more are no fault. "Age" is the time with power. "Errors"
          are those that ZFS has counted, and the latency is the mean of ten minutes. A disk in several pools has the largest.
        size: [24, 14]
        by: [instance, serial]
        rows: "@scraped(smart_disk_info{@host}) or @disks_unseen"
        ask:
          - {verdict: disk, expr: "@verdict(disk) and on (instance) up{@host} or @no_data(disk) * group by (instance) (@disks_unseen)"}
          - expr: >-
              topk by (instance, serial) (1, max by (instance, serial, bay, place, model) (
                label_join(label_replace(label_replace(
                  @disks * on (instance, pool, vdev) group_left (class) topk by (instance, pool, vdev) (1, zfs_vdev_info),
                  "use", "$1", "vdev", "([^/]+)/.*"), "use", "$1", "class", "(log|cache|spare|special|dedup)"), "place", " ", "pool", "use"
                )
                * on (instance, pool) group_left () max by (instance, pool) (zfs_pool_size_bytes or zfs_pool_expected)
                or label_replace(
                  0 * @scraped((smart_disk_info{@host} or smart_disk_gone_timestamp_seconds{@host} and on (serial) @seen(SmartDiskGone))),
                  "bay", "$1", "name", "bay (.+), .*"
                )
              ))
          - {expr: "@sectors and on (instance, serial) @scraped(smart_disk_info)", has: "@smart_unread"}
          - {expr: "max by (instance, serial) (@scraped(smart_disk_temperature_celsius{@host}))", has: "@smart_unread"}
          - {expr: "max by (instance, serial) (@scraped(smart_disk_wear_ratio{@host}))", has: '@smart_unread and smart_disk_info{medium!="hdd"}'}
          - {expr: "max by (instance, serial) (@scraped(smart_disk_power_on_seconds{@host})) / (365 * 86400)", has: "@smart_unread"}
          - expr: >-
              sum by (instance, serial) (@of_disks(
                max by (instance, pool, vdev, type) (zfs_vdev_errors_total{type=~"read|write|checksum"} or zfs_disk_earlier_errors)
              ))
            has: "smart_disk_info and on (instance, serial) zfs_disk_info"
          - {expr: "max by (instance, serial) (@of_disks(@latency(@host)))", has: "@disks_unseen"}
        columns:
          - {of: A, as: Verdict}
          - {of: bay, as: Bay}
          - {of: serial, as: Serial, fits: 18}
          - {of: instance, as: Host}
          - {of: place, as: Pool, fits: 14}
          - {of: C, as: Bad sectors}
          - {of: D, as: Temp., unit: celsius}
          - {of: E, as: Wear, unit: percentunit}
          - {of: F, as: Age, unit: "suffix: years", decimals: 1}
          - {of: G, as: Errors}
          - {of: H, as: Latency, unit: s, words: {0: idle text}}
          - {of: model, as: Model, fits: 24}
      - kind: lines
        title: Bad sectors of each disk
        about: A line that rises is the next disk to replace. It needs the timer for SMART.
        size: [12, 10]
        last: 30d
        ask:
          - {expr: "max(@sectors unless on (instance, serial) @had_sectors)", legend: disks without any}
          - {expr: "@with_names(@sectors) and on (instance, serial) @had_sectors", legend: "{{instance}} {{name}}"}
      - kind: lines
        title: Temperature of each disk
        about: A disk that sleeps, or is left alone so that it can, has a gap.
        size: [12, 10]
        unit: celsius
        ask:
          - expr: "@with_names(max by (instance, serial) (smart_disk_temperature_celsius{@host}))"
            legend: "{{instance}} {{name}}"

  - row: Faults
    panels:
      - kind: table
        title: Disks that ZFS has lost
        role: zfs
        about: Every device that should hold data and does not, in the words of `zpool status`. Dead spares and caches are in "Every disk".
        size: [10, 6]
        list: state
        ask:
          - expr: "(zfs_vdev_damaged{@} == 1) * on (instance, pool, vdev) group_left (bay, serial) @disks"
            gaps: "@pool_gaps(@; zfs_pool_damaged_leaves)"
        columns:
          - of: state
            as: State
            fits: 9
            steps: [red]
            words:
              {removed: REMOVED red, faulted: FAULTED red, cant_open: UNAVAIL red, offline: OFFLINE red, closed: OFFLINE red,
               degraded: DEGRADED red, unknown: UNKNOWN red}
          - {of: bay, as: Bay}
          - {of: serial, as: Serial, fits: 21}
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
      - kind: table
        title: What zpool status complains about
        role: zfs
        about: Each complaint by itself; none hides another.
        size: [7, 6]
        list: condition
        ask: [{expr: "zfs_pool_condition{@} == 1", gaps: "@pool_gaps(@; zfs_pool_healthy)"}]
        columns:
          - {of: condition, as: Complaint, fits: 23, steps: [orange]}
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
      - kind: table
        title: Hot spares
        role: zfs
        about: By what they are doing. Their health is in "Every disk".
        size: [7, 6]
        list: state
        ask: [{expr: "@scraped(zfs_pool_spares{@}) > 0"}]
        columns:
          - {of: state, as: State, steps: [orange], words: {avail: available blue, none: none blue}}
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
          - {of: A, as: Spares}
      - kind: timeline
        title: State of each pool
        about: As the kernel tells it without taking a lock. A gap is a time without data.
        size: [24, 5]
        words:
          {0: ONLINE green, 1: exported orange, 2: DEGRADED orange, 3: STALLED red, 4: MISSING red, 5: SUSPENDED red, 6: UNAVAIL red,
           7: FAULTED red, 8: OFFLINE red, 9: REMOVED red, 10: UNKNOWN red}
        ask: [{expr: "@pool_state(@)", legend: "{{instance}} {{pool}}"}]

  - row: Disks
    panels:
      - kind: lines
        title: New errors of disks
        about: Read, write and checksum errors as they come. A disk that goes on is to be replaced, after its cable was tried.
        ask:
          - expr: >-
              sum by (instance, pool, vdev) (increase(zfs_vdev_errors_total{@,type=~"read|write|checksum"}[$__rate_interval]))
            legend: "{{instance}} {{pool}} {{vdev}}"
      - kind: lines
        title: Latency of each disk
        about: The mean time that a read or write takes in the disk. The disks of one vdev should be alike.
        unit: s
        ask: [{expr: "@latency(@)", legend: "{{instance}} {{pool}} {{vdev}}"}]
      - kind: lines
        title: Read and written
        about: By all disks of a pool together, with parity and scrubs.
        unit: Bps
        ask:
          - expr: '@disk_rate(zfs_vdev_io_bytes_total{@,op!="trim"}; instance, pool, op)'
            legend: "{{instance}} {{pool}} {{op}}"
      - kind: lines
        title: Very slow reads and writes
        about: Those that took over 30 s, and with OpenZFS 2.4 each time that a disk had to sit out. They often come before errors.
        ask:
          - expr: "sum by (instance, pool, vdev) (increase(zfs_vdev_slow_ios_total{@}[$__rate_interval]))"
            legend: "{{instance}} {{pool}} {{vdev}}"
      - kind: lines
        title: Time the group of writes under way has taken
        about: Seconds are normal. A minute and more means that disks neither answer nor fail, while the pool says ONLINE.
        size: [24, 7]
        unit: s
        ask: [{expr: "zfs_pool_txg_syncing_seconds{@}", legend: "{{instance}} {{pool}}"}]

  - row: Scrub and resilver
    panels:
      - kind: table
        title: Under way
        role: zfs
        about: How far each scrub or resilver is, and the time left at the speed so far.
        size: [10, 7]
        list: function
        by: [instance, pool]
        ask:
          - {expr: "max by (instance, pool, function) (zfs_scan_progress_ratio{@})"}
          - {expr: "max by (instance, pool) (zfs_scan_remaining_seconds{@})"}
        columns:
          - {of: function, as: What, fits: 9, steps: [blue], words: {none: nothing blue}}
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
          - {of: A, as: Done, bar: true}
          - {of: B, as: Time left, unit: s, decimals: 1}
      - kind: table
        title: Last scrub that reached its end
        role: zfs
        about: Kept over resilvers, canceled scrubs and reboots. A pool is listed from its first scrub on.
        size: [14, 7]
        by: [instance, pool]
        known: "zfs_pool_last_scrub_completed_timestamp_seconds{@}"
        ask:
          - {expr: "max by (instance, pool) (zfs_pool_last_scrub_errors{@})"}
          - {expr: "1000 * max by (instance, pool) (zfs_pool_last_scrub_completed_timestamp_seconds{@})"}
          - {expr: "max by (instance, pool) (zfs_pool_last_scrub_duration_seconds{@})"}
          - {expr: "max by (instance, pool) (zfs_pool_last_scrub_repaired_bytes{@})"}
        columns:
          - {of: A, as: Errors, steps: [green, red 1]}
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
          - {of: B, as: Ended, unit: dateTimeFromNow, fits: 16}
          - {of: C, as: Took, unit: s, decimals: 1}
          - {of: D, as: Repaired, unit: bytes}

  - row: Space
    panels:
      - kind: table
        title: Largest datasets
        about: The ten that use most, with their snapshots and without the datasets below them.
        size: [14, 10]
        by: [instance, dataset]
        ask:
          - {expr: "sort_desc(@largest)"}
          - {expr: "max by (instance, dataset) (zfs_dataset_used_by_snapshots_bytes{@}) and @largest"}
        columns:
          - {of: A, as: Uses, unit: bytes}
          - {of: instance, as: Host}
          - {of: dataset, as: Dataset, fits: 18}
          - {of: B, as: Snapshots, unit: bytes}
      - kind: table
        title: Quotas
        about: The ten fullest. At 100 % writes to the dataset fail.
        size: [10, 10]
        ask:
          - expr: topk(10, max by (instance, dataset) (@scraped(zfs_dataset_quota_used_ratio{@})))
        columns:
          - {of: A, as: Used, bar: true}
          - {of: dataset, as: Dataset, fits: 12}
          - {of: instance, as: Host}
      - kind: lines
        title: Used
        about: The part that can no longer be written. Above 90 % ZFS gets slow, at 100 % writes fail.
        unit: percentunit
        ask:
          - expr: >-
              1 - zfs_pool_available_bytes{@} / zfs_pool_usable_bytes{@}
              or zfs_pool_allocated_bytes{@} / zfs_pool_size_bytes{@}
            legend: "{{instance}} {{pool}}"
      - kind: lines
        title: Available
        about: What can still be written, without parity.
        unit: bytes
        ask: [{expr: "zfs_pool_available_bytes{@}", legend: "{{instance}} {{pool}}"}]
      - kind: lines
        title: Size of the ARC
        about: The memory that ZFS uses as its cache.
        unit: bytes
        ask:
          - expr: max by (instance) (zfs_arc_size_bytes{@host} or on (instance) node_zfs_arc_size and on (instance) zfs_up{@host})
            legend: "{{instance}}"
      - kind: lines
        title: Reads that missed the ARC
        about: Per second, without prefetch. Programs wait for a disk for each of them.
        ask: [{expr: '@disk_rate(zfs_arc_misses_total{@host,request=~"demand_data|demand_metadata"}; instance)', legend: "{{instance}}"}]
