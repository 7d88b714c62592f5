# What all dashboards share. `@name(first; second)` in an expression stands for a term, with its arguments as %1 and %2.
# A term called `name(first)` takes the place of `name` for that first argument.
terms:
  # What is not known. %1 is a pattern of roles, and %2 the beginning of the names of their sources.

  active: gjallarhorn_role_active{@host,role=~"%1"} == 1 and on (job, instance) up == 1
  # The same without the selection, for what is matched with a selected series.
  running: gjallarhorn_role_active{role=~"%1"} == 1 and on (job, instance) up == 1
  # Exporters that had the role within a day and are down or no longer scraped, unless another job has taken their place. One that
  # has been down for longer may have any role.
  down: >-
    last_over_time(gjallarhorn_role_expected{@host,role=~"%1"}[1d]) == 1
    unless on (job, instance) up == 1
    unless on (instance, role) @running(.*)
    or up{@host,job=~".*gjallarhorn-exporter.*"} == 0
    unless on (job, instance) last_over_time(gjallarhorn_build_info[1d])
  role_missing: gjallarhorn_role_expected{@host,role=~"%1"} == 1 and gjallarhorn_role_active == 0
  # Sources that need not be there, as in the alerts SourceStale and BackupUnreadable: what a model does not have, the Pi's device
  # for root if the other one can be read, and a disk that is only plugged in for its backups.
  optional: >-
    gjallarhorn_source_state{role!~"zfs|backup",state=~"absent|unsupported"} == 1
    unless ignoring (state) gjallarhorn_source_last_success_timestamp_seconds
  optional(pi): >-
    @optional
    or gjallarhorn_source_state{role="pi",source="tag",state="denied"} == 1
    and on (job, instance) gjallarhorn_source_up{role="pi",source="gencmd"} == 1
  optional(backup): >-
    gjallarhorn_source_state{role="backup",state="absent"} == 1
    and on (job, instance, item) (
      gjallarhorn_source_last_success_timestamp_seconds{role="backup"}
      or label_join(group by (job, instance, target) (backup_last_success_timestamp_seconds > 0), "item", "", "target")
    )
    or gjallarhorn_source_state{role="backup",source=~"claims|datasets",state="absent"} == 1
  optional(.*): &any "@optional(pi) or @optional(backup)"
  optional($role): *any
  # Sources whose last reading failed, or that have missed three readings and five minutes.
  failing: >-
    (
      gjallarhorn_source_up{source=~"%2.*"} == 0
      or time() - gjallarhorn_source_last_success_timestamp_seconds{source=~"%2.*"}
      > 300 + 3 * (gjallarhorn_source_interval_seconds or 0 * gjallarhorn_source_up)
    )
    and on (job, instance, role) gjallarhorn_role_expected{@host,role=~"%1"} == 1
  unread: "@failing(%1; %2) unless ignoring (state) @optional(%1)"
  unread(zfs): "@failing(zfs; %2)"
  gaps: "@down(%1) or @role_missing(%1) or @unread(%1; %2)"
  # The same for other programs: the targets that are down in the jobs that had the metric %1 within a day.
  silent: up{@host} == 0 and on (job) last_over_time(%1[1d])
  # The series of the selector %1, and those of the last day from hosts on which the roles %2 do not read all their sources now.
  known: >-
    %1 or last_over_time(%1[1d])
    unless on (instance) (@running(%2) unless on (job, instance, role) gjallarhorn_source_up == 0)
    or last_over_time(%1[1d]) and on (job, instance) up == 0
  # If a target fails while Prometheus restarts, its last samples count as current for five minutes. These are the series of the
  # selector %1 for which no target that is up has one with the same labels %2.
  left_over: "%1 unless on (%2) @scraped(%1)"
  unanswered: "%1 and on (job, instance) up == 0"
  scraped: "%1 and on (job, instance) up == 1"
  # What a house has: the series of the selector %1 of the last day.
  had: last_over_time(%1[1d])
  # The same for a part that the sources %2 read, also where they have failed for longer.
  had_or_fails: '@had(%1) or gjallarhorn_source_state{@host,source=~"%2",state!~"ok|absent|unsupported"} == 1'
  # -1 if exporters answer, and none has the roles %1.
  unused: >-
    -1 * group(@running(.*))
    unless on () (@had(gjallarhorn_role_expected{role=~"%1"}) == 1 or up{job=~".*gjallarhorn-exporter.*"} == 0)
  scrapes: up{job=~".*gjallarhorn-exporter.*|.*node.*"}
  responds: "@scrapes or 0 * group by (job, instance) (@down(.*))"
  # A host has a role about a machine, or a node_exporter. The chart's pod for backups has neither.
  no_host: >-
    (@had(gjallarhorn_role_expected) == 1 or up{job=~".*gjallarhorn-exporter-backup"})
    unless on (instance) (@had(gjallarhorn_role_expected{role!~"backup|house"}) == 1 or up{job=~".*node.*"})
  others_down: 3 * group by (instance, what) (label_join(%1 == 0, "what", "", "job"))

  # The series %1 without those of nodes that are a cluster of their own.
  joined: '%1 unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}'

  # Those of the series %1 that are about a cluster of Kubernetes. An etcd may have none.
  has_kubernetes: '@had(%1{@,backend="dqlite"}) or @had(%1{@}) and on (cluster) @had(quorum_kubernetes_info)'

  # Alerts. The rule files of earlier releases have no `gjallarhorn:alert:state`; then no alert is shown as "no data".

  # Our Watchdog. That of kube-prometheus-stack has the severity `none`.
  watchdog: ALERTS{alertname="Watchdog",alertstate="firing",severity="info"}
  # It has passed through the recording rules, so alerts can fire. That of earlier releases does not show this.
  proven: gjallarhorn:alert:state{alertname="Watchdog",alert_state="fault"} and on () @watchdog
  firing: ALERTS{@host,alertstate="firing",alertname!~"Watchdog|InfoInhibitor",severity=~"%1"}
  # To be matched with a selected series: the alerts %1 that ring, with the further matchers %2. What they name is not green.
  ringing: ALERTS{alertstate="firing",severity=~"critical|warning",alertname=~"%1"%2}
  # The alerts %1, also while they wait.
  seen: ALERTS{alertname=~"%1"} or gjallarhorn:alert:state{alertname=~"%1",alert_state="fault"}
  # `setup` and `alerts apply` add the label `rules` to each alert, and not to its state.
  without_data: >-
    @firing(%1) and ignoring (alertstate, rules, alert_id, alert_group, alert_state) gjallarhorn:alert:state{alert_state="no_data"}
  # Faults that have not lasted long enough for their alert.
  pending: >-
    ALERTS{@host,alertstate="pending",severity=~"critical|warning"}
    or gjallarhorn:alert:state{@host,alert_state=~"fault|no_data",severity=~"critical|warning"}
    unless ignoring (alertstate, rules, alert_id, alert_group, alert_state) ALERTS{alertstate="firing"}
  ranked: >-
    6 * @without_data(critical) or 4 * @without_data(.*) or 7 * @firing(critical) or 5 * @firing(warning) or 3 * @firing(.*)
    or 2 * group without () (@pending)
  # For each device that an alert may name, the label `at`: its mount point, or else its own name.
  mounted_at: >-
    topk by (instance, device) (1, label_join(host_filesystem_size_bytes ^ 0, "at", "", "mountpoint"))
    or on (instance, device) label_join(group by (instance, device) (ALERTS or gjallarhorn:alert:state), "at", "", "device")
  placed: >-
    label_join(
      label_replace(%1 * on (instance, device) group_left (at) @mounted_at, "at", "$1", "mountpoint", "(.+)"),
      "where", " ", "instance", "ups", "pool", "at", "namespace", "name", "app", "pod", "persistentvolumeclaim",
      "cronjob", "target", "item", "role", "source", "check", "node", "cluster"
    )
  # Without an alert, there is one row with the state %1, or else "no data".
  alerts: >-
    max by (alertname, alert, cluster, where, severity) (label_join(@placed(@ranked), "alert", "", "alertname"))
    or on () label_replace(%1, "alert", "No alert fires", "", "")
    or on () label_replace(vector(4), "alert", "Not all is seen", "", "")

  # Hosts, from the host role or else from node_exporter.

  # Where the rules see the fault of the alerts %1, by the user's own thresholds. No dashboard has a threshold of its own.
  faults: gjallarhorn:alert:state{@host,alertname=~"%1",alert_state="fault"} or ALERTS{@host,alertname=~"%1"}
  at_fault: group by (instance) (@faults(%1))
  disk_at_fault: group by (instance, mountpoint) (host_filesystem_size_bytes{@} and on (instance, device) @faults(%1))
  pool_at_fault: group by (instance, pool) (@faults(%1))
  # 0 for each of %1, if the rules work.
  judged: 0 * %1 and on () @proven
  # As in HostMemoryLow: the ARC above its minimum is free.
  memory_free: >-
    @scraped(host_memory_usable_bytes) / host_memory_size_bytes
    or on (instance)
    (node_memory_MemAvailable_bytes + clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0) or node_memory_MemAvailable_bytes)
    / @scraped(node_memory_MemTotal_bytes)
  # The used part of each file system.
  disk_used: >-
    1 - min by (instance, mountpoint) (
      @scraped(host_filesystem_avail_bytes) / host_filesystem_size_bytes
      or on (instance) @scraped(node_filesystem_avail_bytes{mountpoint="/"}) / (node_filesystem_size_bytes > 0)
    )

  # Hosts, from the host role alone.

  cpu: >-
    sum by (instance) (rate(host_cpu_seconds_total{@host,mode=~"%1"}[%2])) / sum by (instance) (rate(host_cpu_seconds_total{@host}[%2]))
  load: max by (instance) (host_load{@} / host_cpus)
  memory_used: max by (instance) (1 - host_memory_usable_bytes{@} / host_memory_size_bytes)
  space_used: max by (instance, mountpoint) (1 - host_filesystem_avail_bytes{@} / host_filesystem_size_bytes)
  inodes_used: max by (instance, mountpoint) (1 - host_filesystem_files_free{@} / host_filesystem_files)
  # By the mount point, because a disk may have another device after a reboot.
  space_left: min by (instance, mountpoint) (host_filesystem_avail_bytes{@} %1)
  grown: "@space_left(offset %1) - @space_left"

  # Pools and backups. %1 is `@` or `@host`.

  # A pool whose disks do not answer is still ONLINE for ZFS.
  pool_state: >-
    max by (instance, pool) (
      0 * (zfs_pool_state{%1,state="online"} == 1)
      or 2 * (zfs_pool_state{%1,state="degraded"} == 1)
      or 5 * (zfs_pool_state{%1,state="suspended"} == 1)
      or 6 * (zfs_pool_state{%1,state="unavail"} == 1)
      or 7 * (zfs_pool_state{%1,state="faulted"} == 1)
      or 8 * (zfs_pool_state{%1,state="offline"} == 1)
      or 9 * (zfs_pool_state{%1,state="removed"} == 1)
      or 10 * (zfs_pool_state{%1,state!~"online|degraded|suspended"} == 1)
      or 3 * ((zfs_pool_stalled_seconds{%1} or zfs_pool_txg_syncing_seconds{%1}) > bool 60 > 0)
      or 1 + 0 * zfs_pool_removed_timestamp_seconds{%1} and zfs_pool_imported == 0
      or 4 + (zfs_pool_imported{%1} == 0) unless zfs_pool_removed_timestamp_seconds
    )
  # ZFS calls a pool ONLINE whatever else is wrong with it.
  pool_verdict: >-
    max by (instance, pool) (
      @pool_state(%1)
      or 2.6 + 0 * (zfs_pool_data_errors{%1} > 0)
      or 2.5 * zfs_pool_expected{%1} and on (instance, pool) @ringing(ZfsPoolFull)
      or 0.9 * zfs_pool_expected{%1} and on (instance, pool) @ringing(.*; ,vdev!="")
      or 0.8 * zfs_pool_expected{%1} and on (instance, pool) @ringing(.*)
    )
  pool_space: >-
    3 * @pool_at_fault(ZfsPoolFull) or 2 * @pool_at_fault(ZfsPoolCapacity) or @pool_at_fault(ZfsPoolFillingUp)
    or @judged(group by (instance, pool) (zfs_pool_available_bytes{%1}))
  # -2 is a pool that was built without redundancy, such as one USB disk. That is no fault.
  can_lose: >-
    min by (instance, pool) (
      (zfs_pool_redundancy_remaining{%1} == 0 and zfs_pool_redundancy_designed == 0) - 2 or zfs_pool_redundancy_remaining{%1}
    )
  # The pools that lack the metric %2.
  pool_lacks: zfs_pool_expected{%1} == 1 unless on (instance, pool) %2 unless zfs_pool_removed_timestamp_seconds
  pool_gaps: "@gaps(zfs) or @pool_lacks(%1; %2)"
  # As in the alert ZfsPoolFillingUp: the least free space of a day, and by how much it fell on each of the last four.
  least_free: min by (instance, pool) (min_over_time(zfs_pool_available_bytes[1d] %1))
  growth: >-
    label_replace(@least_free(offset 1d) - @least_free, "day", "0", "", "")
    or label_replace(@least_free(offset 2d) - @least_free(offset 1d), "day", "1", "", "")
    or label_replace(@least_free(offset 3d) - @least_free(offset 2d), "day", "2", "", "")
    or label_replace(@least_free(offset 4d) - @least_free(offset 3d), "day", "3", "", "")
  largest: topk(10, max by (instance, dataset) (zfs_dataset_own_bytes{@} and on (job, instance) up == 1))
  # Per second, of the series %1 by the labels %2.
  disk_rate: sum by (%2) (rate(%1[10m]))
  latency: >-
    @disk_rate(zfs_vdev_io_duration_seconds_sum{%1}; instance, pool, vdev)
    / clamp_min(@disk_rate(zfs_vdev_io_duration_seconds_count{%1}; instance, pool, vdev), 0.000001)
  overdue: backup_deadline_timestamp_seconds{%1} < time() unless backup_paused == 1
  # The seconds since the times %1, or -1 for never.
  age: clamp_min(time() - (%1 > 0), 0) or %1 - 1
  # How much of the time from the newest good backup to its deadline has passed.
  age_used: >-
    max by (instance, target, item) (clamp(
      (time() - (backup_last_success_timestamp_seconds{%1} > 0)) / (backup_deadline_timestamp_seconds - backup_last_success_timestamp_seconds),
      0, 1
    ))
  # The backups that should have these values: one that is made by hand has no deadline, and one that never succeeded has no age.
  scheduled: "@had(backup_deadline_timestamp_seconds{%1})"
  succeeded: "@had(backup_last_success_timestamp_seconds{%1}) > 0"
  # The first reading of a repository can take minutes. The lists of claims and datasets are no backups.
  backup_gaps: >-
    (@gaps(backup) or gjallarhorn_source_blocked_seconds{@host,role="backup"} unless gjallarhorn_source_up)
    unless on (job, instance, source) gjallarhorn_source_up{role="backup",source=~"claims|datasets"}
    or backup_not_known_timestamp_seconds{%1}
    or backup_source_incomplete{%1} == 1 or backup_left_out_targets{@host} > 0 or backup_left_out_items{%1,what!="details"}
  # The tool calls the newest backup a success, and it does not count.
  almost_empty: >-
    backup_last_attempt_timestamp_seconds{%1} > backup_last_success_timestamp_seconds
    and ignoring (result) backup_last_result{result=~"ok|warning"} == 1
  # In a column of states, 0.5 is "no data".
  backup_state: >-
    max by (instance, target, item) (
      12 + (backup_last_success_timestamp_seconds{%1} == 0) and backup_lost_total > 0
      or 11 + 0 * backup_last_success_timestamp_seconds{%1} and on (instance, target) (backup_damaged == 1 or backup_unreadable_snapshots > 0)
      or 10 + 0 * @overdue(%1)
      or 9 + 0 * backup_verify_failed_timestamp_seconds{%1}
      or 8 + 0 * @almost_empty(%1)
      or 7 * (backup_last_result{%1,result="failed"} == 1)
      or 6 * (backup_part_state{%1,state=~"missing|empty"} == 1)
      or 5 * (backup_last_result{%1,result="partial"} == 1)
      or 4 + (backup_last_success_timestamp_seconds{%1} == 0)
      or 3 + 0 * (backup_last_size_bytes{%1} < backup_usual_size_bytes / 2 or backup_last_files{%1} < backup_usual_files / 2)
      or 2 * (backup_paused{%1} == 1)
      or 1.75 + 0 * backup_not_known_timestamp_seconds{%1}
      or 1.5 + 0 * backup_last_success_timestamp_seconds{%1} and on (target, item) @ringing(Backup.*; ,data="")
      or 1.5 + 0 * backup_last_success_timestamp_seconds{%1}
      and on (target) @ringing(Backup(Verify.*|NotReadBack|StoreUnavailable|StaleLock|SpaceLow))
      or (
        0 * backup_deadline_timestamp_seconds{%1} and (backup_read_back_timestamp_seconds > 0) > time() - 35 * 86400
        or 0.25 + 0 * backup_deadline_timestamp_seconds{%1} or 1 + 0 * backup_last_success_timestamp_seconds{%1}
      )
      unless on (instance, target) (
        label_join(@unread(backup), "target", "", "item") or backup_source_incomplete == 1
      )
    )
    or on (instance, target) 0.5 * group by (instance, target) (
      backup_target_info{%1} unless on (instance, target) backup_last_success_timestamp_seconds
    )

  # Physical disks. One is known by `instance` and `serial`, whatever partitions it has.

  # The disk of each place in a pool, with its serial number or else another name. ZFS may know only that of a USB enclosure.
  # A spare in use has a second place in its vdev.
  disks: >-
    topk by (instance, pool, vdev) (1,
      (
        zfs_disk_info{slot=~".*-usb.*"} * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        or ignoring (serial) (zfs_disk_info{serial!=""} or label_join(zfs_disk_info{serial=""}, "serial", "", "name"))
      )
      and on (job, instance) up{@host} == 1
      unless on (instance, pool, vdev) zfs_vdev_aux{reason="spared"}
    )
  # The values %1 of places, for their disks.
  of_disks: "%1 * on (instance, pool, vdev) group_left (serial) @disks"
  # The hosts that had one of the roles within a day, and do not read it now.
  disks_unseen: >-
    @had(gjallarhorn_role_expected{@host,role=~"zfs|smart"}) == 1
    unless on (instance, role) (@running(zfs|smart) unless on (job, instance, role) gjallarhorn_source_up{source=~"pool_stats|timer"} == 0)
  # smartctl has failed, or has never read the disk.
  smart_unread: smart_disk_info{@host} unless on (instance, serial) (smart_disk_failing or smart_disk_state{state="unsupported"})
  # The codes are those of "Every disk" in zfs.yaml. A fact comes from its metric, and what has a threshold from its alert.
  zfs_says: >-
    14 * (zfs_vdev_state{state=~"removed|cant_open|closed"} == 1) unless on (instance, pool, vdev) zfs_disk_repair_order{step="import"}
    or 13 * (zfs_vdev_state{state="faulted"} == 1)
    or 13 + 0 * (zfs_disk_earlier_errors{was="faulted"} or zfs_disk_repair_order{step=~"replace|reconnect|spared",state="online"})
    or 10 * (zfs_vdev_state{state="offline"} == 1)
    or 9 + 0 * zfs_disk_repair_order{step="import"}
    or 8 + 0 * (zfs_disk_drops > 0)
    or 7 + 0 * (zfs_vdev_errors_total{type=~"read|write|checksum"} > 0 or zfs_disk_earlier_errors or zfs_vdev_state{state="degraded"} == 1)
    or 4 * zfs_vdev_info and on (instance, pool, vdev) @seen(ZfsDiskSlow|ZfsDiskLagging)
    or 3.5 * zfs_disk_info and on (instance, device) @ringing(DiskFailing|DiskBadSectors; ,device!="")
    or 3 + 0 * zfs_disk_repair_order{step="wait",state="online"}
    or 0.5 * zfs_vdev_info and on (instance) @disks_unseen
    or 0.5 * zfs_vdev_info unless on (instance, pool, vdev) zfs_vdev_state{state="online"} == 1
    or 0 * zfs_vdev_info
  smart_says: >-
    14 + 0 * smart_disk_gone_timestamp_seconds and on (instance, serial) @seen(SmartDiskGone)
    or 12 * (smart_disk_failing == 1)
    or 11 + 0 * (smart_disk_errors_new{kind!="cable"} > 0 or smart_disk_errors{kind="pending"} > 0)
    or 8 * smart_disk_info and on (instance, serial) @seen(SmartCableErrors)
    or 6 * smart_disk_info and on (instance, serial) @seen(SmartDiskWorn)
    or 5 * smart_disk_info and on (instance, serial) @seen(SmartDiskHot)
    or 3.5 * smart_disk_info and on (serial) @ringing(DiskFailing|DiskBadSectors)
    or 2 * smart_disk_info and on (instance, serial) @seen(SmartErrorsOld)
    or 0.5 * (@smart_unread or smart_disk_info and on (instance, serial) @seen(SmartReadingOld))
    or 0.5 * smart_disk_info and on (instance) gjallarhorn_source_up{source="pool_stats"} == 0
    or 0 * smart_disk_failing
    or 0.25 * smart_disk_state{state="unsupported"}
  # The worst of both. Nothing is green unless the rules work, and SMART has read the disk.
  disk_verdict: >-
    clamp_min(
      max by (instance, serial) (
        @of_disks(@zfs_says) or @smart_says and on (job, instance) up{@host} == 1
        or 0.25 * group by (instance, serial) (@disks) unless on (instance, serial) smart_disk_failing
      ),
      scalar(0 * group(@proven) or vector(0.5))
    )
  # Pending and uncorrectable sectors are mostly the same ones, so the largest count is shown, as in the alerts.
  sectors: max by (instance, serial) (smart_disk_errors{@host,kind=~"reallocated|pending|uncorrectable|media"})
  had_sectors: max_over_time(smart_disk_errors{@host,kind=~"reallocated|pending|uncorrectable|media"}[$__range] @ end()) > 0
  # The series %1 with the `name` that messages give to their disks.
  with_names: >-
    %1 * on (instance, serial) group_left (name) topk by (instance, serial) (1, zfs_disk_info or on (instance, serial) smart_disk_info)
  # For each host, the disks that ZFS has lost or that an alert names.
  faulty_disks: >-
    count by (instance) (group by (instance, disk) (label_replace(
      label_join(zfs_vdev_damaged{@host} == 1 or @ringing(Smart.*|Disk.*|Zfs(Device|Disk|Spare).*; ,@host), "disk", "", "serial", "device"),
      "disk", "$1", "vdev", "(.+)"
    )))

exporters:
  kind: table
  title: Exporters
  about: >-
    Which exporter is down, or cannot read a source. Meanwhile no number about all hosts is green. An exporter that was removed from
    Prometheus is listed for a day.
  size: [8, 4]
  no_header: true
  ask:
    - expr: >-
        4 * group by (instance) (@down(%1))
        or 2 * group by (instance, what) (label_join(@role_missing(%1), "what", "", "role"))
        or group by (instance, what) (label_join(@unread(%1) and on (job, instance) up == 1, "what", "", "source"))
        or on () label_replace(0 * group(@active(%1)), "instance", "all hosts", "", "")
  columns:
    - of: A
      as: State
      words: {0: fresh data green, 1: unreadable orange, 2: role missing red, 3: down red, 4: exporter down red}
    - {of: instance, as: Host, fits: 9}
    - {of: what, as: What, fits: 11}
