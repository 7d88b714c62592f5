title: "Gjallarhorn: the whole house"
uid: gjallarhorn-house
about: What is wrong first, then the state of everything else. It always shows everything, and can be read on a phone.
role: ".*"
others: up{job!~".*gjallarhorn-exporter.*"}
span: 24h

rows:
  - row: What is wrong
    panels:
      - kind: stat
        title: The house
        about: >-
          The most severe alert that fires. Gjallarhorn's alert Watchdog fires all the time; without it, alerts do not work. "All is well"
          also needs the rules of 0.3.0 or later, and data from every target of Prometheus.
        words:
          0: All is well green
          1: A fault, no alert yet yellow
          2: Some data is missing grey
          3: Look at it today orange
          4: Alerts do not work red
          5: Act now red
        ask:
          - expr: >-
              5 * group(@firing(critical))
              or 4 * group(absent(@watchdog))
              or 3 * group(@firing(warning))
              or 2 * group(@gaps(.*) or up == 0 or gjallarhorn:alert:state{alert_state="no_data"} or absent(@proven))
              or group(@pending)
              or 0 * group(@active(.*))
            gaps: up == 0
      - kind: table
        title: Alerts
        about: >-
          The most severe first, silenced ones too. "no data" is an alert whose fault can be neither seen nor ruled out now. "pending" has
          not lasted long enough.
        size: [24, 10]
        ask: [{expr: "@alerts"}]
        columns:
          - of: A
            as: State
            words: {0: none green, 2: pending yellow, 3: info blue, 4: no data grey, 5: warning orange, 6: no data grey, 7: critical red}
          - {of: alert, as: Alert, fits: 19}
          - {of: where, as: Where, fits: 10}
          - {of: was, as: Last seen as}
          - {of: alertname, as: What is wrong, fits: 105, runbooks: true}
      - kind: stat
        title: Storage
        about: How many of each. A disk fails if ZFS has lost it, if SMART says so, or if ext4 found errors on it within a day.
        size: [12, 3]
        steps: [green, red 1]
        ask:
          - {expr: "sum(@pool_state(@host) > bool 0)", legend: Pools not online, gaps: "@pool_gaps(@host; zfs_pool_state)"}
          - expr: >-
              sum(max by (instance) (
                label_replace(sum by (instance) (zfs_pool_damaged_leaves), "from", "zfs", "", "")
                or label_replace(sum by (instance) (smartctl_device_smart_status == bool 0), "from", "smart", "", "")
                or label_replace(sum by (instance) (smart_disk_failing), "from", "timer", "", "")
                or sum by (instance) (
                  time() - house_filesystem_last_error_timestamp_seconds < bool 86400 or 0 * house_filesystem_errors
                )
              ))
            legend: Disks failing
            gaps: >-
              @down(zfs|smart|house) or @role_missing(zfs|smart|house) or @unread(zfs|smart) or @unread(house; ext4)
              or @pool_lacks(@host; zfs_pool_damaged_leaves) or @silent(smartctl_device_smart_status)
          - expr: count(@overdue(@host)) or 0 * count(backup_deadline_timestamp_seconds)
            legend: Backups overdue
            gaps: "@backup_gaps(@host)"
      - kind: stat
        title: Services
        about: How many of each. What is not monitored has no data.
        size: [12, 3]
        steps: [green, red 1]
        ask:
          - expr: count(group by (instance) (@down(.*))) or 0 * group(@active(.*))
            legend: Exporters down
            gaps: "@down(.*)"
          - expr: >-
              count(
                kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0
                or kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0
              )
              or 0 * count(kube_deployment_spec_replicas)
            legend: Apps down
            gaps: &kubernetes '@silent(kube_node_status_condition{condition="Ready",status="true"})'
          - {expr: 'sum(house_probe_success{layer="web"} == bool 0)', legend: Websites down, gaps: "@gaps(house; websites)"}

  - row: Hosts
    panels:
      - kind: table
        title: Hosts
        about: >-
          Whether its exporters respond, and what the alerts about hosts see. A grey "responds" means that the rules or the role host do not
          say whether it is healthy. ZFS' cache counts as free memory. Of node_exporter's sensors, only those with a limit count.
        size: [24, 9]
        by: [instance]
        rows: "@responds"
        ask:
          - expr: >-
              9 + (max by (instance) (@responds) == 0)
              or 8 * @at_fault(HostDiskFull)
              or 7 * @at_fault(HostDiskMissing)
              or 6 * @at_fault(HostDiskReadOnly)
              or 5 * @at_fault(HostDiskFilling|HostInodesLow)
              or 4 * @at_fault(HostMemoryLow|HostOutOfMemory)
              or 3 * @at_fault(HostTooHot|PiTooHot)
              or 2 + (min by (instance) (@responds) == 0)
              or 0 * group by (instance) (@scrapes) and on () @proven unless on (instance) @unread(host)
              or group by (instance) (@scrapes)
          - {expr: "bottomk by (instance) (1, @disk_free(avail_bytes; size_bytes))"}
          - {expr: "min by (instance) (@memory_free)"}
          - {expr: "min by (instance) (@disk_free(files_free; files))"}
          - {expr: "max by (instance) (@scraped(host_load) or @scraped(node_load5))"}
          - expr: >-
              max by (instance) (
                @scraped(node_hwmon_temp_celsius) and (node_hwmon_temp_crit_celsius > 40) < 130 or @scraped(rpi_temperature_celsius)
                or @scraped(host_cpu_temperature_celsius)
              )
          - {expr: "min by (instance) (@scraped(host_boot_age_seconds) or on (instance) time() - @scraped(node_boot_time_seconds))"}
        columns:
          - of: A
            as: State
            words:
              {0: up green, 1: responds grey, 2: partly up orange, 3: too hot orange, 4: RAM low orange, 5: disk low orange,
               6: read-only orange, 7: disk gone orange, 8: disk full red, 9: no answer red}
          - {of: instance, as: Host}
          - {of: mountpoint, as: Fullest disk, fits: 16}
          - {of: B, as: Free there, unit: percentunit}
          - {of: C, as: RAM free, unit: percentunit}
          - {of: D, as: Inodes free, unit: percentunit}
          - {of: E, as: Load}
          - {of: F, as: Hottest, unit: celsius}
          - {of: G, as: Up for, unit: s}
      - kind: lines
        title: Space used
        about: Of each file system. The dashboard of the hosts has how fast it grows, and the CPU, disks and network.
        size: [12, 7]
        unit: percentunit
        ask: [{expr: "1 - @disk_free(avail_bytes; size_bytes)", legend: "{{instance}} {{mountpoint}}"}]
      - kind: lines
        title: Memory used
        about: What programs cannot get any more. ZFS' cache counts as free.
        size: [12, 7]
        unit: percentunit
        ask: [{expr: "1 - min by (instance) (@memory_free)", legend: "{{instance}}"}]

  - row: Data
    panels:
      - kind: table
        title: Pools
        about: The state of each pool, how many more disks it can lose, and how full it is.
        size: [12, 7]
        role: zfs
        by: [instance, pool]
        known: zfs_pool_expected
        ask:
          - {expr: "@pool_state(@host)"}
          - {expr: "@can_lose(@host)"}
          - {expr: "max by (instance, pool) (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes)"}
          - {expr: "@pool_space(@host)"}
        columns:
          - of: A
            as: State
            words: {0: ONLINE green, 1: exported orange, 2: DEGRADED orange, 3: STALLED red, 4: MISSING red, 5: SUSPENDED red, 6: unavailable red}
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
          - {of: C, as: Full, unit: percentunit}
          - {of: D, as: Space, words: {0: ok green, 1: filling orange, 2: low orange, 3: full red}}
          - {of: B, as: Can lose, steps: [red, green 1], words: {"-2": 0 as built blue}}
      - kind: table
        title: Backups
        about: When the next good backup must be there, and how old the last one is.
        size: [12, 7]
        role: backup
        by: [instance, target, item]
        known: backup_last_success_timestamp_seconds
        ask:
          - {expr: "@backup_state(@host)"}
          - {expr: "min by (instance, target, item) (backup_deadline_timestamp_seconds - time())"}
          - {expr: "min by (instance, target, item) (time() - (backup_last_success_timestamp_seconds > 0))"}
        columns:
          - of: A
            as: State
            words:
              {0: ok green, 1: by hand blue, 2: paused blue, 3: shrunk orange, 4: none yet orange, 5: incomplete orange, 6: lacks part orange,
               7: FAILED red, 8: EMPTY red, 9: test failed red, 10: OVERDUE red, 11: DAMAGED red}
          - {of: target, as: Backup, fits: 12}
          - {of: item, as: Of, fits: 12}
          - {of: B, as: Due in, unit: s}
          - {of: C, as: Age, unit: s}

  - row: Cluster and GitOps
    panels:
      - kind: stat
        title: Failures survived
        about: Nodes that may fail at the same time. At 0 the next one stops the cluster.
        size: [6, 3]
        steps: [red, green 1]
        role: quorum
        by: [cluster]
        known: quorum_voters
        ask: [{expr: "max by (cluster) (quorum_failures_tolerable)", legend: "{{cluster}}"}]
      - kind: stat
        title: Nodes that are not ready
        about: As Kubernetes sees them.
        size: [6, 3]
        steps: [green, red 1]
        ask: [{expr: 'sum(1 - kube_node_status_condition{condition="Ready",status="true"})', gaps: *kubernetes}]
      - kind: stat
        title: Not applied from Git
        about: Objects that Flux or Argo CD cannot apply.
        size: [6, 3]
        steps: [green, orange 1]
        ask:
          - expr: >-
              count(
                flux_resource_info{ready="False",suspended!="True"}
                or gotk_resource_info{ready="False",suspended!="true"}
                or argocd_app_info{autosync_enabled="true",sync_status!="Synced"}
              )
              or 0 * count(flux_resource_info or gotk_resource_info or argocd_app_info)
            gaps: "@silent(flux_resource_info) or @silent(gotk_resource_info) or @silent(argocd_app_info)"
      - kind: stat
        title: Next certificate expires in
        about: Of those in the cluster, and those that websites show.
        size: [6, 3]
        unit: "suffix: days"
        steps: [blue]
        ask:
          - expr: >-
              floor((
                min(@scraped(certmanager_certificate_expiration_timestamp_seconds > 0) or @scraped(house_certificate_expiry_timestamp_seconds))
                - time()
              ) / 86400)

  - row: Internet and power
    panels:
      - kind: stat
        title: Internet
        about: The gateway, the internet, and names. A layer works if one of its targets answers.
        size: [12, 3]
        words: {0: "down red", 1: "works green"}
        role: house
        by: [layer]
        known: 'house_probe_success{layer!="web"}'
        ask: [{expr: 'max by (layer) (house_probe_success{layer!="web"})', legend: "{{layer}}"}]
      - kind: stat
        title: Power
        about: Where each UPS gets its power from.
        size: [6, 3]
        words: {0: "mains green", 1: "battery red"}
        role: house
        by: [ups]
        known: house_ups_up
        ask: [{expr: 'max by (ups) (house_ups_status{status="OB"})', legend: "{{ups}}"}]
      - kind: stat
        title: Battery lasts for
        about: As the UPS estimates it for the current load.
        size: [6, 3]
        unit: s
        steps: [blue]
        role: house
        by: [ups]
        known: house_ups_up
        ask: [{expr: "min by (ups) (house_ups_battery_runtime_seconds)", legend: "{{ups}}"}]
