title: "Gjallarhorn: the whole house"
uid: gjallarhorn-house
about: What is wrong first, then the state of everything else. It always shows everything, and can be read on a phone.
span: 24h

rows:
  - row: What is wrong
    panels:
      - kind: stat
        title: The house
        about: The most severe alert that fires. The alert Watchdog fires all the time; without it, alerts do not work.
        size: [24, 3]
        words: {0: "Alerts do not work red", 1: "All is well green", 2: "Look at it today orange", 3: "Act now red"}
        ask:
          - expr: >-
              max(
                3 * ALERTS{alertstate="firing",severity="critical"}
                or 2 * ALERTS{alertstate="firing",severity="warning"}
                or ALERTS{alertstate="firing",alertname="Watchdog"}
                or vector(0)
              )
      - kind: table
        title: Alerts
        about: What fires, the most severe first. The router's page /runbooks says what to do.
        size: [24, 8]
        ask:
          - expr: >-
              sort_desc(max by (alertname, where) (label_join(
                3 * ALERTS{alertstate="firing",severity="critical"}
                or 2 * ALERTS{alertstate="firing",severity="warning"}
                or ALERTS{alertstate="firing",severity="info",alertname!="Watchdog"},
                "where", " ", "cluster", "instance", "ups", "pool", "device", "namespace", "name", "app", "pod", "persistentvolumeclaim", "cronjob",
                "target", "item", "role", "source", "check"
              )))
        columns:
          - {of: A, as: Severity, words: {1: "info blue", 2: "warning orange", 3: "critical red"}}
          - {of: where, as: Where}
          - {of: alertname, as: What is wrong, runbooks: true}
      - kind: stat
        title: Problems
        about: How many of each. What is not monitored is not shown.
        size: [24, 5]
        steps: [green, red 1]
        ask:
          - {expr: 'count(up{job=~".*gjallarhorn-exporter.*"} == 0) or 0 * count(up{job=~".*gjallarhorn-exporter.*"})', legend: Hosts down}
          - {expr: 'count(zfs_pool_state{state!="online"} == 1) or 0 * count(zfs_pool_state)', legend: Pools not online}
          - expr: >-
              count(smartctl_device_smart_status == 0 or time() - house_filesystem_last_error_timestamp_seconds < 86400)
              or 0 * count(smartctl_device_smart_status or house_filesystem_errors)
            legend: Disks failing
          - expr: >-
              count(backup_deadline_timestamp_seconds < time() unless on (instance, target, item) backup_paused == 1)
              or 0 * count(backup_deadline_timestamp_seconds)
            legend: Backups overdue
          - expr: >-
              count(
                kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0
                or kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0
              )
              or 0 * count(kube_deployment_spec_replicas)
            legend: Apps down
          - {expr: 'count(house_probe_success{layer="web"} == 0) or 0 * count(house_probe_success{layer="web"})', legend: Websites down}

  - row: Hosts
    panels:
      - kind: table
        title: Hosts
        about: Free space on the disk of the system, free memory, and the hottest sensor.
        size: [24, 8]
        ask:
          - {expr: 'max by (instance) (up{job=~".*gjallarhorn-exporter.*|.*node.*"})'}
          - {expr: 'min by (instance) (node_filesystem_avail_bytes{mountpoint="/"} / node_filesystem_size_bytes)'}
          - {expr: "min by (instance) (node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes)"}
          - {expr: "max by (instance) (node_hwmon_temp_celsius or rpi_temperature_celsius)"}
          - {expr: "time() - max by (instance) (node_boot_time_seconds)"}
        columns:
          - {of: instance, as: Host}
          - {of: A, as: Responds, words: {0: "NO red", 1: "yes green"}}
          - {of: B, as: Disk free, unit: percentunit, steps: [red, orange 0.1, green 0.2]}
          - {of: C, as: Memory free, unit: percentunit, steps: [red, green 0.05]}
          - {of: D, as: Hottest, unit: celsius, steps: [green, orange 80, red 90]}
          - {of: E, as: Up for, unit: s}

  - row: Data
    panels:
      - kind: table
        title: Pools
        about: The state of each pool, how many more disks it can lose, and how full it is.
        size: [12, 7]
        ask:
          - expr: >-
              max by (instance, pool) (
                1 * (zfs_pool_state{state="online"} == 1)
                or 2 * (zfs_pool_state{state="degraded"} == 1)
                or 3 * (zfs_pool_state{state!~"online|degraded"} == 1)
              )
          - {expr: "min by (instance, pool) (zfs_pool_redundancy_remaining)"}
          - {expr: "max by (instance, pool) (1 - zfs_pool_available_bytes / zfs_pool_usable_bytes)"}
        columns:
          - {of: instance, as: Host}
          - {of: pool, as: Pool}
          - {of: A, as: State, words: {1: ONLINE green, 2: DEGRADED orange, 3: unavailable red}}
          - {of: B, as: Can lose, steps: [red, green 1]}
          - {of: C, as: Full, unit: percentunit, steps: [green, orange 0.9, red 0.95]}
      - kind: table
        title: Backups
        about: When the next good backup must be there, and how old the data of the last one is. What is overdue is first.
        size: [12, 7]
        ask:
          - {expr: "sort(min by (target, item) (backup_deadline_timestamp_seconds - time()))"}
          - {expr: "min by (target, item) (time() - (backup_last_success_timestamp_seconds > 0))"}
        columns:
          - {of: target, as: Backup}
          - {of: item, as: Of}
          - {of: A, as: Due in, unit: s, steps: [red, green 0]}
          - {of: B, as: Last one, unit: s}

  - row: Cluster and GitOps
    panels:
      - kind: stat
        title: Failures survived
        about: Nodes that may fail at the same time. At 0 the next one stops the cluster.
        size: [6, 4]
        steps: [red, green 1]
        ask: [{expr: "max by (cluster) (quorum_failures_tolerable)", legend: "{{cluster}}"}]
      - kind: stat
        title: Nodes that are not ready
        about: As Kubernetes sees them.
        size: [6, 4]
        steps: [green, red 1]
        ask: [{expr: 'sum(1 - kube_node_status_condition{condition="Ready",status="true"})'}]
      - kind: stat
        title: Not applied from Git
        about: Objects that Flux or Argo CD cannot apply.
        size: [6, 4]
        steps: [green, orange 1]
        ask:
          - expr: >-
              count(
                flux_resource_info{ready="False",suspended!="True"}
                or gotk_resource_info{ready="False",suspended!="true"}
                or argocd_app_info{autosync_enabled="true",sync_status!="Synced"}
              )
              or 0 * count(flux_resource_info or gotk_resource_info or argocd_app_info)
      - kind: stat
        title: Next certificate expires in
        about: Of those in the cluster, and those that websites show.
        size: [6, 4]
        unit: d
        steps: [red, orange 7, green 14]
        ask:
          - expr: >-
              floor((min(certmanager_certificate_expiration_timestamp_seconds > 0 or house_certificate_expiry_timestamp_seconds) - time()) / 86400)

  - row: Internet and power
    panels:
      - kind: stat
        title: Internet
        about: The router, the internet, and names. A layer works if one of its targets answers.
        size: [12, 4]
        words: {0: "down red", 1: "works green"}
        ask: [{expr: 'max by (layer) (house_probe_success{layer!="web"})', legend: "{{layer}}"}]
      - kind: stat
        title: Power
        about: Where each UPS gets its power from.
        size: [6, 4]
        words: {0: "mains green", 1: "battery red", 2: "unknown orange"}
        ask: [{expr: 'max by (ups) (house_ups_status{status="OB"} or 2 * (house_ups_up == 0))', legend: "{{ups}}"}]
      - kind: stat
        title: Battery lasts for
        about: As the UPS estimates it for the current load.
        size: [6, 4]
        unit: s
        steps: [red, orange 300, green 600]
        ask: [{expr: "min by (ups) (house_ups_battery_runtime_seconds)", legend: "{{ups}}"}]
