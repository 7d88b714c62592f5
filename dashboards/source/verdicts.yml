# How each thing of the house is judged. `cargo xtask generate` makes one query of each kind, for the dashboards as the term
# `@verdict(KIND)`, and for the router's wall, status and weekly report. Expressions use the terms of common.yml.
#
# The first finding that holds gives the word. It counts only for a target that is up, and a healthy one only if alerts can fire.
# Only an alert makes a thing critical, and none makes it better. A thing of `known` without a finding has "no data".
# xtask/src/dashboards/verdicts.rs describes the keys.

pool:
  by: instance, pool
  known: "@lately(zfs_pool_expected)"
  alerts: '@alarms(pool!="",type!~"claim|dataset")'
  in_router: unless on (instance, pool) zfs_pool_removed_timestamp_seconds
  findings:
    - {warning: UNKNOWN, when: 'zfs_pool_state{state!~"online|degraded|suspended|unavail|faulted|offline|removed"} == 1'}
    - {warning: REMOVED, when: 'zfs_pool_state{state="removed"} == 1'}
    - {warning: FAULTED, when: 'zfs_pool_state{state="faulted"} == 1'}
    - {warning: UNAVAIL, when: 'zfs_pool_state{state="unavail"} == 1'}
    - {warning: SUSPENDED, when: 'zfs_pool_state{state="suspended"} == 1'}
    - {warning: MISSING, when: zfs_pool_imported == 0 unless zfs_pool_removed_timestamp_seconds}
    # A pool whose disks do not answer is still ONLINE for ZFS.
    - {warning: STALLED, when: (zfs_pool_stalled_seconds or zfs_pool_txg_syncing_seconds) > 60}
    - {warning: DAMAGED, when: zfs_pool_data_errors > 0}
    - {warning: full, when: "zfs_pool_expected and on (instance, pool) @ringing(ZfsPoolFull)"}
    - {warning: DEGRADED, when: 'zfs_pool_state{state="degraded"} == 1'}
    - {warning: exported, when: zfs_pool_removed_timestamp_seconds and zfs_pool_imported == 0}
    - warning: disk fault
      when: >-
        zfs_vdev_state{state!="online"} == 1 unless on (instance, pool, vdev) zfs_vdev_aux{reason="spared"}
        or @disk_errors or zfs_disk_drops > 0
        or zfs_disk_info and on (instance, serial) (@disk_failing or @bad_sectors)
        or zfs_disk_info{serial!=""} and on (serial) @ringing(DiskFailing|DiskBadSectors)
        or zfs_disk_info{device!=""} and on (instance, device) @ringing(DiskFailing|DiskBadSectors)
        or zfs_pool_expected and on (instance, pool) @ringing(.*; ,vdev!="")
    # So it is for a moment, when a scrub reopens its disks.
    - {unknown: OFFLINE, when: 'zfs_pool_state{state="offline"} == 1'}
    # ZFS calls a disk ONLINE from the start of its resilver, and its pool too.
    - {unknown: resilvering, when: 'zfs_scan_active{function="resilver"} == 1 or zfs_disk_repair_order{step="wait",state="online"}'}
    - unknown: SMART not read
      when: zfs_pool_expected and on (job, instance) @smart_stopped or zfs_disk_info and on (instance, serial) @smart_unread
    - unknown: no data
      when: >-
        zfs_pool_expected and on (job, instance) gjallarhorn_source_up{role="zfs",source="pool_stats",item=""} == 0
        or label_join(gjallarhorn_source_up{role="zfs",source="pool_stats"} == 0, "pool", "", "item") and on (instance, pool) zfs_pool_expected
        or zfs_pool_expected and (@lately(zfs_pool_available_bytes) unless zfs_pool_available_bytes)
    - {healthy: ONLINE, when: 'zfs_pool_state{state="online"} == 1'}

# A physical disk, whatever partitions it has. A fact comes from its metric, and what has a threshold from its alert.
disk:
  by: instance, serial
  places: "@of_disks(%1)"
  findings:
    - warning: gone
      mark: lost
      place: zfs_vdev_state{state=~"removed|cant_open|closed"} == 1 unless on (instance, pool, vdev) zfs_disk_repair_order{step="import"}
      when: smart_disk_gone_timestamp_seconds and on (instance, serial) @seen(SmartDiskGone)
    - warning: faulted
      mark: lost
      place: >-
        zfs_vdev_state{state="faulted"} == 1 or zfs_disk_earlier_errors{was="faulted"}
        or zfs_disk_repair_order{step=~"replace|reconnect|spared",state="online"}
    # The pool still needs this disk, so its mark is not that of a lost one.
    - warning: failing
      mark: fails
      place: zfs_disk_info{device!=""} and on (instance, device) @ringing(DiskFailing)
      when: "@disk_failing or smart_disk_info and on (serial) @ringing(DiskFailing)"
    - warning: bad sectors
      place: zfs_disk_info{device!=""} and on (instance, device) @ringing(DiskBadSectors)
      when: "@bad_sectors or smart_disk_info and on (serial) @ringing(DiskBadSectors|SmartErrorsGrowing)"
    - {warning: offline, place: 'zfs_vdev_state{state="offline"} == 1'}
    - {warning: renamed, place: 'zfs_disk_repair_order{step="import"}'}
    - {warning: check cable, place: zfs_disk_drops > 0, when: "@smart_seen(SmartCableErrors)"}
    - {warning: errors, place: '@disk_errors or zfs_vdev_state{state="degraded"} == 1'}
    - {warning: worn, when: "@smart_seen(SmartDiskWorn)"}
    - {warning: hot, when: "@smart_seen(SmartDiskHot)"}
    - {warning: slow, place: "zfs_vdev_info and on (instance, pool, vdev) @seen(ZfsDiskSlow|ZfsDiskLagging)"}
    # ZFS calls a disk ONLINE from the start of its resilver.
    - unknown: resilvering
      place: >-
        zfs_vdev_state{vdev=~"(.*/)?(spare|replacing)-[0-9]+/[^/]+",state="online"} == 1
        and on (instance, pool) zfs_scan_active{function="resilver"} == 1
        or zfs_disk_repair_order{step="wait",state="online"}
    - unknown: no data
      place: zfs_vdev_info unless on (instance, pool, vdev) (zfs_vdev_state{state="online"} == 1 unless on (job, instance) @smart_stopped)
      when: >-
        @smart_unread or @smart_seen(SmartReadingOld)
        or smart_disk_info and on (instance) gjallarhorn_source_up{source=~"pool_stats|timer"} == 0
        or (smart_disk_info or @disks) unless on () @proven
    - {healthy: accepted, colour: blue, when: 'smart_disk_info and on (serial) @accepted(.*)'}
    - {healthy: old errors, colour: blue, when: "@smart_seen(SmartErrorsOld)"}
    # Nothing would warn before such a disk fails.
    - {healthy: no SMART, colour: grey, when: '(@disks or smart_disk_info) unless on (instance, serial) smart_disk_failing'}
    - {healthy: ok, when: smart_disk_failing}

backup:
  by: instance, target, item
  whole: instance, target
  # So a target has its verdict before it has been read.
  known: "@lately(backup_last_success_timestamp_seconds) or on (instance, target) @lately(backup_target_info)"
  # An alert that names no item of its target is about all of them.
  alerts: >-
    @alarms(target!="",type="")
    or backup_last_success_timestamp_seconds ^ 0 * on (instance, target) group_left () max by (instance, target) (
      @alarms(target!="",type="") unless on (instance, target, item) backup_last_success_timestamp_seconds
    )
  findings:
    - {warning: LOST, when: backup_last_success_timestamp_seconds == 0 and backup_lost_total > 0 unless backup_overwritten_timestamp_seconds}
    - warning: DAMAGED
      when: backup_last_success_timestamp_seconds and on (instance, target) (backup_damaged == 1 or backup_unreadable_snapshots > 0)
    - {warning: OVERDUE, when: "@overdue(@host)"}
    - {warning: test failed, when: backup_verify_failed_timestamp_seconds}
    - {warning: EMPTY, when: "@almost_empty(@host)"}
    - {warning: FAILED, when: 'backup_last_result{result="failed"} == 1'}
    - {warning: lacks part, when: 'backup_part_state{state=~"missing|empty"} == 1'}
    - warning: incomplete
      when: backup_last_result{result="partial"} == 1 or backup_last_attempt_timestamp_seconds > backup_last_success_timestamp_seconds
    - {warning: none yet, when: backup_last_success_timestamp_seconds == 0}
    - {warning: shrunk, when: "backup_last_success_timestamp_seconds and on (instance, target, item) @ringing(BackupShrunk)"}
    - {unknown: paused, when: backup_paused == 1}
    - {unknown: not there, when: "backup_last_success_timestamp_seconds and on (instance, target) @away"}
    - {unknown: not known, when: backup_not_known_timestamp_seconds}
    - unknown: no data
      when: >-
        backup_last_success_timestamp_seconds
        and on (instance, target) (label_join(@unread(backup), "target", "", "item") or backup_source_incomplete == 1)
    - {healthy: by hand, colour: blue, when: backup_last_success_timestamp_seconds unless backup_deadline_timestamp_seconds}
    - healthy: made
      when: backup_deadline_timestamp_seconds unless backup_read_back_timestamp_seconds > time() - 35 * 86400
    - {healthy: read back, when: backup_deadline_timestamp_seconds}

# Whether the claims and datasets that an exporter lists have a copy.
coverage:
  by: instance
  known: "@lately(backup_data_state)"
  alerts: '@alarms(type=~"claim|dataset")'
  findings:
    - {warning: data without a copy, when: 'backup_data_state{state=~"none|dropped|late"} == 1 and @latest(backup_data_state)'}
    - {unknown: list unreadable, when: 'gjallarhorn_source_state{role="backup",source=~"claims|datasets",state!~"ok|absent"} == 1'}
    - {unknown: a backup is not there, when: "@copy_away"}
    - {unknown: not all is known, when: 'backup_data_state{state=~"unknown|new"} == 1 and @latest(backup_data_state)'}
    - {unknown: no data}
    - {healthy: covered, when: backup_data_state}

host:
  by: instance
  checks_up: true
  known: "@scrapes"
  # Those that are about no other thing, from any port of the host, and those of a cluster that name it as a node.
  alerts: >-
    @with_host(@scrapes) ^ 0 * on (host) group_left () max by (host) (
      @with_host(@alarms(instance!="",ups="",type!~"claim|dataset"))
      unless on (instance, pool) (zfs_pool_expected unless zfs_pool_removed_timestamp_seconds)
      unless on (instance, target) backup_target_info
      unless on (cluster) quorum_voters
      or label_join(@alarms(cluster!="",node!=""), "host", "", "node")
    )
  in_router: unless on (instance) (@no_host or @scrapes unless on (instance) @had_exporter)
  findings:
    - {warning: no answer, when: "max by (instance) (@scrapes) == 0"}
    - {warning: disk full, when: "@found(HostDiskFull)"}
    - {warning: I/O errors, when: "@ringing(HostDiskMissing) and on (instance) host_filesystem_broken"}
    - {warning: not mounted, when: "@ringing(HostDiskMissing)"}
    - {warning: read-only, when: "@ringing(HostDiskReadOnly)"}
    - {warning: disk low, when: "@found(HostDiskFilling|HostInodesLow)"}
    - {warning: RAM low, when: "@found(HostMemoryLow|HostOutOfMemory)"}
    - warning: weak power supply
      when: '@scraped(rpi_throttle_active{condition="under_voltage"} == 1) or @ringing(PiUnderVoltage)'
    - {warning: too hot, when: "@ringing(HostTooHot|PiTooHot)"}
    - {warning: disk fault, when: "@scraped((@disk_failing or @bad_sectors)) unless on (instance, serial) zfs_disk_info"}
    - {warning: member down, when: '@with_host(@scrapes) and on (host) label_join(@members_down, "host", "", "node")'}
    - {warning: partly up, when: "@scrapes == 0"}
    - {unknown: not all is read, when: "@unread(host|smart|pi) or @smart_unread unless on (instance, serial) zfs_disk_info"}
    - {unknown: no data, when: '@had_exporter unless on (instance) up{job=~".*gjallarhorn-exporter.*"}'}
    - {healthy: up, when: "@scrapes == 1"}

# If one exporter sees a quorum, there is one.
cluster:
  by: cluster
  checks_up: true
  known: "@lately(quorum_voters)"
  alerts: '@alarms(cluster!="",pool="")'
  findings:
    - {warning: no quorum, when: "@best(quorum_margin) < 0"}
    - {warning: no leader, when: "@best(quorum_leader_confirmed) == 0"}
    - {warning: can lose no node, when: "@best(quorum_failures_tolerable) == 0 and on (cluster) @ringing(.*)"}
    - {warning: member down, when: "@members_down"}
    - {unknown: no data}
    # With its alerts turned off, it is a cluster that was built so.
    - {healthy: can lose no node, colour: blue, when: "@best(quorum_failures_tolerable) == 0"}
    - {healthy: can lose a node, when: "@best(quorum_failures_tolerable) > 0"}

ups:
  by: ups
  known: "@lately(house_ups_up) or @ups(OB)"
  # An exporter for NUT may give its only UPS no name.
  named: [MainsLost, UpsNotProtecting, UpsBatteryLow, UpsBatteryOld]
  alerts: '@alarms(ups!="") or @alarms(alertname=~"%1")'
  findings:
    # A UPS that measures its battery is on battery on purpose.
    - {warning: power cut, when: '@ups(OB) == 1 unless on (ups) (house_ups_status{status="CAL"} == 1 or @accepted(MainsLost))'}
    - {warning: switched off, when: "@ups(OFF) == 1 unless on (ups) @accepted(UpsNotProtecting)"}
    - {warning: overloaded, when: "@ups(OVER) == 1 unless on (ups) @accepted(UpsNotProtecting)"}
    - {warning: on bypass, when: "@ups(BYPASS) == 1 unless on (ups) @accepted(UpsNotProtecting)"}
    - {unknown: no data}
    - {healthy: accepted, colour: blue, when: "(house_ups_up or @ups(OB)) and on (ups) @accepted(Ups.*|MainsLost)"}
    - {healthy: mains, when: house_ups_status or network_ups_tools_ups_status or nut_ups_status}

# A website or a port. It works if one exporter reaches it.
website:
  by: target
  checks_up: true
  known: >-
    (@lately(house_probe_success{layer=~"web|tcp"}) or @lately(house_website_login_only))
    unless on (job, instance) @scraped((@sites or house_website_login_only))
    or @sites
  alerts: '@alarms(target!="",instance="")'
  findings:
    - {warning: down, when: "max by (target) (@scraped(@sites)) == 0 unless on (target) @accepted(WebsiteDown|PortDown)"}
    - {unknown: login only, when: "@scraped(house_website_login_only) unless on (target) @accepted(WebsiteDown)"}
    - {unknown: no data}
    - {healthy: accepted, colour: blue, when: "@accepted(WebsiteDown|PortDown)"}
    - {healthy: up, when: "@scraped(@sites) == 1"}

# The gateway, the internet and DNS work if one of their targets answers.
network:
  by: layer
  checks_up: true
  known: '@lately(house_probe_success{layer=~"gateway|internet|dns"}) or @layers'
  named: [GatewayDown, InternetDown, DnsDown]
  alerts: >-
    label_replace(label_replace(label_replace(@alarms(alertname=~"%1"),
    "layer", "gateway", "alertname", "Gateway.*"), "layer", "internet", "alertname", "Internet.*"), "layer", "dns", "alertname", "Dns.*")
  findings:
    - warning: down
      when: '@layers == 0 unless on (layer) label_replace(@probed(internet) == 1, "layer", "gateway", "", "")'
    - {unknown: no data}
    - {healthy: ignores pings, colour: blue, when: "@layers == 0"}
    - {healthy: works, when: "@layers == 1"}
