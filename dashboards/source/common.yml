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
  optional(host|smart|pi): "@optional(pi)"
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
  # The same happens to a series that the next scrape lacks. This has those of the selector %1 from the latest one, without their values.
  # A kubelet is several targets with one job and one instance.
  latest: timestamp(%1) >= on (job, instance) group_left () max by (job, instance) (timestamp(up))
  # What a house has: the series of the selector %1 of the last day.
  had: last_over_time(%1[1d])
  # For so long a thing has "no data" after it has disappeared: somebody sees in the morning what happened at night.
  lately: last_over_time(%1[12h])
  # As `had`, for a part that the sources %2 read, also where they have failed for longer.
  had_or_fails: '@had(%1) or gjallarhorn_source_state{@host,source=~"%2",state!~"ok|absent|unsupported"} == 1'
  # -1 if exporters answer, and none has the roles %1.
  unused: >-
    -1 * group(@running(.*))
    unless on () (@had(gjallarhorn_role_expected{role=~"%1"}) == 1 or up{job=~".*gjallarhorn-exporter.*"} == 0)
  scrapes: up{job=~".*gjallarhorn-exporter.*|.*node.*"}
  responds: "@scrapes or 0 * group by (job, instance) (@down(.*))"
  # A host has a role about a machine, or a node_exporter. The chart's pod for backups has neither.
  no_host: >-
    (gjallarhorn_role_expected{role=~"backup|house"} == 1 or up{job=~".*gjallarhorn-exporter-backup"})
    unless on (instance) (
      gjallarhorn_role_expected{role!~"backup|house"} == 1 or up{job=~".*node.*"} or up{job=~".*gjallarhorn-exporter"} == 0
    )
  had_exporter: '@lately(up{job=~".*gjallarhorn-exporter.*",job!~".*-backup"})'
  # The series %1 with the label `host`: their instance without its port.
  with_host: label_replace(%1, "host", "$1", "instance", "(.+?)(:[0-9]+)?")
  others_down: 3 * group by (instance, what) (label_join(%1 == 0, "what", "", "job"))

  # The series %1 without those of nodes that are a cluster of their own.
  joined: '%1 unless on (job, instance) gjallarhorn:alert:observed{alertname="SeparateCluster",alert_state="fault"}'
  members_down: max by (cluster, node) (@scraped(quorum_peer_up)) == 0
  best: max by (cluster) (@joined(@scraped(%1)))

  # Those of the series %1 that are about a cluster of Kubernetes. An etcd may have none.
  has_kubernetes: '@had(%1{@,backend="dqlite"}) or @had(%1{@}) and on (cluster) @had(quorum_kubernetes_info)'

  # Alerts. The rule files of earlier releases have no `gjallarhorn:alert:state`; then no alert is shown as "no data".

  # Our Watchdog. That of kube-prometheus-stack has the severity `none`.
  watchdog: ALERTS{alertname="Watchdog",alertstate="firing",severity="info"}
  # Alerts can fire: it has passed through the recording rules, or is that of the plain rules, which need none.
  proven: >-
    (
      gjallarhorn:alert:state{alertname="Watchdog",alert_state="fault"}
      or prometheus_rule_evaluation_failures_total{rule_group=~".*;gjallarhorn-plain-watching"}
    )
    and on () @watchdog
  # What the alerts with the matchers %1 add to a verdict: 0.5 without data, 100 while they wait, 200 for a warning, 300 if critical.
  # The severity of an alert that fires is the user's, and that of its state the shipped one.
  # AlertmanagerNotSending counts only when it fires: one failed attempt keeps it pending for ten minutes.
  alarms: >-
    0.5 * gjallarhorn:alert:state{%1,alert_state="no_data",severity!="info"} ^ 0
    and on (alertname, instance, target) ALERTS{alertstate="firing"}
    or ignoring (alertstate, alert_state, alert_id, alert_group, rules, severity, default_severity) (
      300 * ALERTS{%1,alertstate="firing",severity="critical"}
      or 200 * ALERTS{%1,alertstate="firing",severity!~"info|none"}
      or 100 * ALERTS{%1,severity!~"info|none"} or 0 * ALERTS{%1,default_severity!=""}
    )
    or ignoring (alertstate, alert_state, alert_id, alert_group, rules, severity, default_severity)
    100 * gjallarhorn:alert:state{%1,alert_state="fault",severity!="info",alertname!="AlertmanagerNotSending"} ^ 0
  # The faults of the alerts %1 that the settings accept.
  accepted: gjallarhorn:alert:accepted{alertname=~"%1"}
  firing: ALERTS{@host,alertstate="firing",alertname!~"Watchdog|InfoInhibitor",severity=~"%1"}
  # To be matched with a selected series: the alerts %1 that ring, with the further matchers %2. What they name is not green.
  ringing: ALERTS{alertstate="firing",severity=~"critical|warning",alertname=~"%1"%2}
  # The same for a host, also while they wait.
  found: >-
    ALERTS{severity=~"critical|warning",alertname=~"%1"}
    or gjallarhorn:alert:state{alertname=~"%1",alert_state="fault"} unless on (instance, alertname) ALERTS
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
  # In days, for a pool that has grown on each of them. 365 is a year or more.
  full_in: >-
    clamp_max(ceil(@least_free / quantile by (instance, pool) (1 / 3, @growth)), 365)
    and @least_free < (@least_free(offset 1d) < (@least_free(offset 2d) < (@least_free(offset 3d) < @least_free(offset 4d))))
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
  # The backups whose place is gone. A pool that the zfs role does not expect is `removable`, and may be away until its deadline.
  away: >-
    label_join(gjallarhorn_source_state{role="backup",state="absent"} == 1, "target", "", "item")
    unless on (instance, target) (
      label_replace(backup_target_info{kind="zfs"}, "pool", "$1", "location", "([^/ ]+).*")
      and on (instance) gjallarhorn_source_up{source="pool_stats"} == 1
      unless on (instance, pool) (zfs_pool_expected or zfs_pool_state)
    )
  copy_away: backup_data_copy_timestamp_seconds and on (instance, target) @away
  # The tool calls the newest backup a success, and it does not count.
  almost_empty: >-
    backup_last_attempt_timestamp_seconds{%1} > backup_last_success_timestamp_seconds
    and ignoring (result) backup_last_result{result=~"ok|warning"} == 1

  # Power and internet, also from blackbox_exporter and two exporters for NUT.

  ups: house_ups_status{status="%1"} or network_ups_tools_ups_status{flag="%1"} or nut_ups_status{status="%1"}
  sites: >-
    house_probe_success{layer=~"web|tcp"}
    or label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
  probed: max by (layer) (@scraped((house_probe_success{layer=~"%1"} or probe_success{layer=~"%1"})))
  layers: "@probed(gateway|internet|dns)"

  # Physical disks. One is known by `instance` and `serial`, whatever partitions it has.

  # The disk of each place in a pool, with its serial number or else another name. ZFS may know only that of a USB enclosure.
  # A spare in use has a second place in its vdev.
  disks: >-
    topk by (instance, pool, vdev) (1,
      (
        zfs_disk_info{slot=~".*-usb.*"} * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        or ignoring (serial) (zfs_disk_info{serial!=""} or label_join(zfs_disk_info{serial=""}, "serial", "", "name"))
      )
      and on (job, instance) up{@host} == 1 and on (instance, pool, vdev) @latest(zfs_disk_info)
      unless on (instance, pool, vdev) zfs_vdev_aux{reason="spared"}
    )
  # The values %1 of places, for their disks.
  of_disks: "%1 * on (instance, pool, vdev) group_left (serial) @disks"
  # The hosts that had one of the roles within a day, and do not read it now.
  disks_unseen: >-
    @had(gjallarhorn_role_expected{@host,role=~"zfs|smart"}) == 1
    unless on (instance, role) (@running(zfs|smart) unless on (job, instance, role) gjallarhorn_source_up{source=~"pool_stats|timer"} == 0)
  # smartctl has failed, or has never read the disk.
  smart_unread: >-
    smart_disk_info{@host}
    unless on (instance, serial) (smart_disk_failing or smart_disk_state{state="unsupported"} unless on (instance, serial) smart_disk_lacks_smartctl)
  smart_stopped: gjallarhorn_source_up{role="smart",source="timer"} == 0 and on (job, instance, role) gjallarhorn_role_expected == 1
  smart_seen: smart_disk_info and on (instance, serial) @seen(%1)
  bad_sectors: >-
    (smart_disk_errors_new{kind!="cable"} > 0 or smart_disk_errors{kind="pending"} > 0)
    unless on (serial) @accepted(SmartErrorsGrowing)
  disk_failing: smart_disk_failing == 1 unless on (serial) @accepted(SmartDiskFailing)
  disk_errors: zfs_vdev_errors_total{type=~"read|write|checksum"} > 0 or zfs_disk_earlier_errors > 0
  # Pending and uncorrectable sectors are mostly the same ones, so the largest count is shown, as in the alerts.
  sectors: max by (instance, serial) (smart_disk_errors{@host,kind=~"reallocated|pending|uncorrectable|media"})
  had_sectors: max_over_time(smart_disk_errors{@host,kind=~"reallocated|pending|uncorrectable|media"}[$__range] @ end()) > 0
  # The series %1 with the `name` that messages give to their disks.
  with_names: >-
    %1 * on (instance, serial) group_left (name) topk by (instance, serial) (1, zfs_disk_info or on (instance, serial) smart_disk_info)
  faulty_disks: count by (instance) (@at_least_warning(disk))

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
