title: "Gjallarhorn: the whole house"
uid: gjallarhorn-house
about: How is the house? The worst alerts, and all hosts, pools and backups. It always shows everything, and can be read on a phone.
role: ".*"
others: up{job!~".*gjallarhorn-exporter.*"}
span: 24h
exporters_after: 6

rows:
  - panels:
      - kind: stat
        title: The house
        size: [5, 5]
        about: >-
          The most severe alert that fires. Gjallarhorn's alert Watchdog fires all the time; without it, alerts do not work. "All is well"
          also needs data from every target of Prometheus.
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
              or group(@pending or backup_last_success_timestamp_seconds == 0)
              or 0 * group(@active(.*))
            gaps: up == 0
      - kind: table
        title: Alerts
        about: >-
          The most severe first, silenced ones too. Scroll for more than three. "no data" is an alert whose fault can be neither seen nor
          ruled out now. "pending" has not lasted long enough.
        size: [19, 5]
        no_header: true
        ask: [{expr: "@alerts(0 * group(@proven) unless on () @gaps(.*))"}]
        columns:
          - of: A
            as: State
            words: {0: none green, 2: pending yellow, 3: info blue, 4: no data grey, 5: warning orange, 6: no data grey, 7: critical red}
          - {of: alert, as: Alert, fits: 19}
          - {of: where, as: Where, fits: 10}
          - {of: alertname, as: What is wrong, fits: 86, runbooks: true}
      - kind: table
        title: Hosts
        about: >-
          Whether its exporters respond, and what the alerts about hosts see. "has an alert" is any other alert that names it.
          The CPU is the mean of ten minutes, and needs that role. ZFS' cache counts as free memory.
        size: [18, 9]
        by: [instance]
        rows: "@responds unless on (instance) @no_host"
        ask:
          - {verdict: host, expr: "@verdict(host) unless on (instance) @no_host"}
          - {expr: "topk by (instance) (1, @disk_used)"}
          - {expr: "1 - min by (instance) (@memory_free)"}
          - expr: "@cpu(user|system; 10m) and on (instance) @scraped(host_cpus)"
            has: '@had(gjallarhorn_role_expected{role="host"}) == 1'
          - expr: >-
              max by (instance) (@scraped(host_cpu_temperature_celsius))
              or max by (instance) (@scraped(rpi_temperature_celsius{sensor=~"soc|soc_kernel"}))
              or max by (instance) (@scraped(node_hwmon_temp_celsius) and (node_hwmon_temp_crit_celsius > 40) < 130)
            has: "@had(host_cpu_temperature_celsius) or @had(rpi_temperature_celsius) or (@had(node_hwmon_temp_crit_celsius) > 40) < 130"
          - {expr: "min by (instance) (@scraped(host_boot_age_seconds) or on (instance) time() - @scraped(node_boot_time_seconds))"}
        columns:
          - {of: A, as: State}
          - {of: instance, as: Host}
          - {of: D, as: CPU, bar: true}
          - {of: C, as: RAM used, bar: true}
          - {of: B, as: Disk used, bar: true}
          - {of: mountpoint, as: Fullest disk, fits: 16}
          - {of: E, as: Temp., unit: celsius}
          - {of: F, as: Up for, unit: dtdurations}
      - kind: stat
        title: Cluster and services
        about: >-
          Only what this house has. A disk has a fault if its verdict on the dashboard of ZFS says so, or if ext4
          found errors on it within a day. Nodes and apps are as Kubernetes sees them, "Not applied from Git" as Flux or Argo CD does. The
          gateway, the internet and DNS work if one of their targets answers. "Login only" says nothing about the app behind it.
          The time on battery is the estimate of the UPS.
        size: [6, 9]
        steps: [green, red 1]
        ask:
          - {verdict: cluster, expr: "@verdict(cluster)", legend: "Cluster {{cluster}}"}
          - expr: >-
              sum(max by (instance) (
                label_replace(@faulty_disks, "from", "verdict", "", "")
                or label_replace(count by (instance) (@ringing(Disk.*) unless on (serial) smart_disk_info), "from", "alerts", "", "")
                or 0 * (zfs_pool_damaged_leaves or smart_disk_failing)
                or label_replace(sum by (instance) (smartctl_device_smart_status == bool 0), "from", "smart", "", "")
                or sum by (instance) (
                  time() - house_filesystem_last_error_timestamp_seconds < bool 86400 or 0 * house_filesystem_errors
                )
              ))
            legend: Disks with a fault
            steps: [green, orange 1]
            gaps: >-
              @down(zfs|smart|house) or @role_missing(zfs|smart|house) or @unread(zfs|smart) or @unread(house; ext4)
              or @pool_lacks(@host; zfs_pool_damaged_leaves) or @silent(smartctl_device_smart_status) or @smart_unread or absent(@proven)
            has: >-
              @had(zfs_pool_expected) or @had(smartctl_device_smart_status) or @had(house_filesystem_errors)
              or @had(gjallarhorn_role_expected{role="smart"}) == 1
          - expr: count(group by (instance) (@down(.*))) or 0 * group(@active(.*))
            legend: Exporters down
            gaps: "@down(.*)"
          - expr: >-
              count(kube_node_status_condition{condition="Ready",status="true"} == 0)
              or count(@ringing(NodeNotReady|KubeNodeDown))
              or 0 * count(kube_node_status_condition{condition="Ready",status="true"})
            legend: Nodes not ready
            gaps: &kubernetes '@silent(kube_node_status_condition{condition="Ready",status="true"})'
            has: &has_kubernetes '@had(kube_node_status_condition{condition="Ready",status="true"}) or up{job=~".*kube-state-metrics.*"}'
          - expr: >-
              count(
                kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0
                or kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0
              )
              or count(@ringing(AppDown))
              or 0 * count(kube_deployment_spec_replicas)
            legend: Apps down
            gaps: *kubernetes
            has: *has_kubernetes
          - expr: >-
              count(group by (exported_namespace, name) (
                flux_resource_info{ready="False",suspended!="True"}
                or gotk_resource_info{ready="False",suspended!="true"}
                or argocd_app_info{autosync_enabled="true",sync_status!="Synced"}
              ))
              or count(@ringing(FluxStuck|ArgoAppStuck))
              or 0 * count(flux_resource_info or gotk_resource_info or argocd_app_info)
            legend: Not applied from Git
            steps: [green, orange 1]
            gaps: "@silent(flux_resource_info) or @silent(gotk_resource_info) or @silent(argocd_app_info)"
            has: "@had(flux_resource_info) or @had(gotk_resource_info) or @had(argocd_app_info)"
          - expr: count(@at_least_warning(website)) or 0 * count(@sites)
            legend: Sites with a fault
            steps: [green, orange 1]
            gaps: "@gaps(house; websites) or house_website_login_only or absent(@proven)"
            has: '@had(house_probe_success{layer=~"web|tcp"}) or @had(house_website_login_only)'
          - expr: group by (target) (house_website_login_only)
            legend: "{{target}}"
            each: [target, house_website_login_only, house]
            words: {1: login only grey}
          - expr: >-
              clamp_min(floor((
                min(@scraped(certmanager_certificate_expiration_timestamp_seconds > 0) or @scraped(house_certificate_expiry_timestamp_seconds))
                - time()
              ) / 86400), 0)
            legend: Certificates last
            unit: "suffix: days"
            steps: [blue]
            words: {0: no day blue, 1: 1 day blue}
            has: "@had(certmanager_certificate_expiration_timestamp_seconds) or @had(house_certificate_expiry_timestamp_seconds)"
          - {verdict: network, expr: "@verdict(network)", legend: "{{layer}}"}
          - {verdict: ups, expr: "@verdict(ups)", legend: "UPS {{ups}}"}
          - expr: min by (ups) (house_ups_battery_runtime_seconds)
            legend: "Battery {{ups}}"
            each: [ups, house_ups_battery_runtime_seconds, house]
            unit: s
            steps: [blue]
      - kind: table
        title: Pools
        about: The state of each pool, how full it is, and how many more disks it can lose. "Space" is what the rules of its alerts say.
        size: [11, 8]
        role: zfs
        by: [instance, pool]
        known: zfs_pool_expected
        ask:
          - {verdict: pool, expr: "@verdict(pool)"}
          - {expr: "@can_lose(@host)"}
          - {expr: "max by (instance, pool) (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes)"}
          - {expr: "@pool_space(@host)"}
        columns:
          - {of: A, as: State}
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
          - {of: C, as: Used, bar: true}
          - {of: D, as: Space, words: {0: ok green, 1: filling orange, 2: low orange, 3: full red}}
          - of: B
            as: Can lose
            unit: "suffix: disks"
            steps: [red, green 1]
            words: {"-2": no redundancy blue, "-1": too many lost red, 0: no disk red, 1: 1 disk green}
      - kind: table
        title: Backups
        about: How old the newest good backup is, and when the next one must be there. The bar is full when it is overdue.
        size: [13, 8]
        role: backup
        by: [instance, target, item]
        known: backup_last_success_timestamp_seconds
        ask:
          - {verdict: backup, expr: "@verdict(backup)"}
          - {expr: "min by (instance, target, item) (@age(backup_last_success_timestamp_seconds))"}
          - {expr: "min by (instance, target, item) (backup_deadline_timestamp_seconds - time())", has: "@scheduled(@host)"}
          - {expr: "@age_used(@host)", has: "@scheduled(@host) and @succeeded(@host)"}
        columns:
          - {of: A, as: State}
          - {of: target, as: Backup, fits: 12}
          - {of: item, as: Of, fits: 12}
          - {of: B, as: Age, unit: dtdurations, words: {"-1": never text}}
          - {of: D, as: Of its limit, bar: true}
          - {of: C, as: Deadline, unit: dtdurations}
      - kind: lines
        title: Space used
        about: Of each file system. The dashboard of the hosts has how fast it grows, and the CPU, disks and network.
        size: [8, 8]
        unit: percentunit
        ask: [{expr: "@disk_used", legend: "{{instance}} {{mountpoint}}"}]
      - kind: lines
        title: Memory used
        about: What programs cannot get any more. ZFS' cache counts as free.
        size: [8, 8]
        unit: percentunit
        ask: [{expr: "1 - min by (instance) (@memory_free)", legend: "{{instance}}"}]
