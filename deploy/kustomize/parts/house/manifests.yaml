---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-certificates
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-certificates
      rules:
      - alert: CertificateNotRenewed
        annotations:
          action: 'Read the reason: `kubectl get challenges -A`, then `kubectl -n {{ or
            $labels.exported_namespace $labels.namespace }} describe certificate {{ $labels.name
            }}`.'
          description: cert-manager tries again and again, and fails. Most often the DNS
            entry or the token of the DNS provider has changed.
          over: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}:
            certificate alert cleared'
          runbook_url: /runbooks/CertificateNotRenewed
          summary: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name
            }}: certificate {{- with query (printf `(max(certmanager_certificate_expiration_timestamp_seconds{name=%q,namespace=%q,exported_namespace=%q}
            > 0) - time()) / 86400` $labels.name $labels.namespace $labels.exported_namespace)
            }} {{- if lt (first .).Value 0.0 }} expired, browsers refuse it {{- else }}
            is not renewed, expires in {{ printf "%.0f" (first .).Value }} days{{ end }}
            {{- else }} was not issued, browsers refuse the website{{ end -}} . Run kubectl
            get challenges -A'
        expr: max by (exported_namespace, namespace, name) (time() - certmanager_certificate_renewal_timestamp_seconds)
          > 86400
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-disks
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-disks
      rules:
      - alert: DiskBadSectors
        annotations:
          action: 'Check the backup of what is on it. Test the disk overnight: `sudo smartctl
            -t long /dev/{{ $labels.device }}`.'
          description: The disk cannot read these sectors. What was in them is lost, unless
            a pool or a backup has it.
          over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, new bad sectors
            alert cleared'
          runbook_url: /runbooks/DiskBadSectors
          summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} has {{ $value
            }} unreadable {{ if eq $value 1.0 }}sector{{ else }}sectors{{ end }}, more than
            yesterday. Plan a new disk'
        expr: |-
          max by (job, instance, device) (
            smartctl_device_attribute{attribute_id=~"197|198",attribute_value_type="raw"}
            > min_over_time(smartctl_device_attribute[1d])
          )
        keep_firing_for: 1h
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-gitops
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-gitops
      rules:
      - alert: FluxStuck
        annotations:
          action: 'Read the reason: `flux get all -A --status-selector ready=false`.'
          description: The cluster keeps running as it was.
          over: '{{ $labels.exported_namespace }}/{{ $labels.name }}: Flux alert cleared'
          runbook_url: /runbooks/FluxStuck
          summary: '{{ $labels.exported_namespace }}/{{ $labels.name }}: Flux cannot apply
            it, changes in Git have no effect. Run flux get all -A'
        expr: |-
          group by (exported_namespace, name) (
            flux_resource_info{ready="False",suspended!="True"}
            or gotk_resource_info{ready="False",suspended!="true"}
          )
        for: 30m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: ArgoAppStuck
        annotations:
          action: 'Read the reason: `argocd app get {{ $labels.name }}`, or open the app
            in Argo CD.'
          description: The cluster keeps running as it was.
          over: '{{ $labels.name }}: Argo CD alert cleared'
          runbook_url: /runbooks/ArgoAppStuck
          summary: '{{ $labels.name }}: Argo CD cannot apply it, changes in Git have no
            effect. Run argocd app get {{ $labels.name }}'
        expr: max by (name) (argocd_app_info{autosync_enabled="true",sync_status!="Synced"})
          == 1
        for: 1h
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: SealedSecretFailed
        annotations:
          action: 'Encrypt it again with `kubeseal`. If all secrets fail after a new installation,
            restore the old key instead: the runbook says how.'
          description: The app that needs this secret keeps the old value, or does not start.
          over: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}:
            sealed secret alert cleared'
          runbook_url: /runbooks/SealedSecretFailed
          summary: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name
            }}: this cluster cannot decrypt the secret. Encrypt it again with kubeseal'
        expr: min by (exported_namespace, namespace, name) (sealed_secrets_controller_condition_info{condition="Synced"})
          == -1
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-hosts
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-hosts
      rules:
      - alert: HostDiskFilling
        annotations:
          action: 'Find where it is mounted: `findmnt {{ $labels.device }}`. Then find what
            is large there: `sudo du -xh FOLDER | sort -h | tail -20`.'
          description: There is still time. HostDiskFull is critical when less than 2 GiB
            is left on the disk of the system.
          over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?" ""
            $labels.device }}, disk space alert cleared'
          runbook_url: /runbooks/HostDiskFilling
          summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?"
            "" $labels.device }} is more than 90% full, {{ printf "%.1f" $value }} GiB left.
            See what is large with du'
        expr: |-
          min by (job, instance, device) (
            node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint!~".*/kubelet/.*|/boot.*"} / 2^30
            and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.1
          ) < 20
        for: 1h
        keep_firing_for: 1h
        labels:
          severity: warning
      - alert: HostInodesLow
        annotations:
          action: 'Find folders with many small files: `sudo du -x --inodes / | sort -n
            | tail -20`.'
          description: Nothing can create a file when the inodes are used up, although `df
            -h` still shows free space.
          over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?" ""
            $labels.device }}, too many files alert cleared'
          runbook_url: /runbooks/HostInodesLow
          summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^/dev/(mapper/)?"
            "" $labels.device }} has too many files ({{ printf "%.0f" $value }}% of inodes
            left), soon no new ones. Delete old ones'
        expr: 100 * min by (job, instance, device) (node_filesystem_files_free{fstype=~"ext4|f2fs"}
          / node_filesystem_files) < 5
        for: 30m
        labels:
          severity: warning
      - alert: HostRebootLoop
        annotations:
          action: 'Check the power supply and the cable first. Then read how the last run
            ended: `journalctl -b -1 -n 50`.'
          description: A weak power supply, a watchdog or a kernel panic restarts this host.
            Each time it can damage its disk.
          over: '{{ stripPort $labels.instance }}: repeated reboots alert cleared'
          runbook_url: /runbooks/HostRebootLoop
          summary: '{{ stripPort $labels.instance }}: rebooted {{ $value }} times within
            an hour. Check its power supply, then its log'
        expr: max by (job, instance) (resets((node_time_seconds - node_boot_time_seconds)[1h:1m]))
          >= 3
        labels:
          severity: warning
      - alert: HostMemoryLow
        annotations:
          action: 'See what uses it: `top -o %MEM`. Restart it, or give it a limit.'
          description: When memory runs out, the kernel kills the largest program, whatever
            that is.
          over: '{{ stripPort $labels.instance }}: low memory alert cleared'
          runbook_url: /runbooks/HostMemoryLow
          summary: '{{ stripPort $labels.instance }}: only {{ printf "%.0f" $value }}% of
            memory left, the kernel kills programs next. Run top -o %MEM'
        expr: |-
          100 * (
            max by (job, instance) (node_memory_MemAvailable_bytes)
            + (
              max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
              or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
            )
          ) / max by (job, instance) (node_memory_MemTotal_bytes) < 5
        for: 15m
        labels:
          severity: warning
      - alert: HostOutOfMemory
        annotations:
          action: 'See which program it was: `journalctl -k -g ''killed process''`. Then
            check whether it runs again.'
          description: A program needed more memory than the host had, or more than the
            limit of its container.
          over: '{{ stripPort $labels.instance }}: out of memory alert cleared'
          runbook_url: /runbooks/HostOutOfMemory
          summary: '{{ stripPort $labels.instance }}: out of memory, the kernel killed {{
            $value }} {{ if eq $value 1.0 }}program{{ else }}programs{{ end }}. Run journalctl
            -k -g ''killed process'''
        expr: floor(max by (job, instance) (increase(node_vmstat_oom_kill[15m]))) > 0
        for: 2m
        labels:
          severity: warning
      - alert: EccUncorrected
        annotations:
          action: 'Stop what writes important data, and shut the host down. The log names
            the memory module: `journalctl -k -g EDAC`.'
          description: ECC memory found an error that it could not correct. What was read
            from there is wrong, and may already be on a disk.
          over: '{{ stripPort $labels.instance }}: memory error alert cleared'
          runbook_url: /runbooks/EccUncorrected
          summary: '{{ stripPort $labels.instance }}: memory returned wrong data, files
            may get damaged. Shut down and replace the module'
        expr: sum by (job, instance) (increase(node_edac_uncorrectable_errors_total[1h]))
          > 0
        keep_firing_for: 1h
        labels:
          severity: critical
      - alert: EccCorrected
        annotations:
          action: 'See which module it is: `journalctl -k -g EDAC`. At the next occasion,
            take it out and put it back. If the errors return, replace it.'
          description: ECC memory corrected these errors, so no data is wrong yet.
          over: '{{ stripPort $labels.instance }}: corrected memory errors alert cleared'
          runbook_url: /runbooks/EccCorrected
          summary: '{{ stripPort $labels.instance }}: {{ $value }} memory errors corrected
            within a day, a module starts to fail. Reseat it'
        expr: floor(sum by (job, instance) (increase(node_edac_correctable_errors_total[1d])))
          > 10
        keep_firing_for: 1h
        labels:
          severity: warning
      - alert: HostTooHot
        annotations:
          action: 'Check that all fans turn and that dust does not block the air. Then see
            what keeps the host busy: `top`.'
          description: At its limit the device slows down or switches itself off.
          over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^(platform|nvme|thermal_thermal)_"
            "" $labels.chip }} temperature alert cleared'
          runbook_url: /runbooks/HostTooHot
          summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^(platform|nvme|thermal_thermal)_"
            "" $labels.chip }} at {{ printf "%.0f" $value }} °C, close to its limit. Check
            fans and dust'
        expr: |-
          max by (job, instance, chip) (
            node_hwmon_temp_celsius
            >= on (job, instance, chip, sensor) ((node_hwmon_temp_crit_celsius > 40) < 130) - 5
          )
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: HostClockNotSynced
        annotations:
          action: 'Run `timedatectl`. If it says `NTP service: inactive`: `sudo timedatectl
            set-ntp true`.'
          description: No time server has set this clock for hours. A clock that is minutes
            off breaks TLS, logins with codes, and the cluster.
          over: '{{ stripPort $labels.instance }}: clock alert cleared'
          runbook_url: /runbooks/HostClockNotSynced
          summary: '{{ stripPort $labels.instance }}: clock is not synchronised, logins
            and certificates fail when it is wrong. Run timedatectl'
        expr: |-
          max by (job, instance) (
            min_over_time(node_timex_sync_status[5m]) == 0
            and node_timex_maxerror_seconds >= 16
          )
        for: 15m
        labels:
          severity: warning
      - alert: HostUnitFailed
        annotations:
          action: 'Read why: `journalctl -u {{ $labels.name }} -n 50`. Then start it: `sudo
            systemctl restart {{ $labels.name }}`.'
          description: systemd has given up on this unit. It does not start again by itself.
          over: '{{ stripPort $labels.instance }}: {{ $labels.name }}, failed unit alert
            cleared'
          runbook_url: /runbooks/HostUnitFailed
          summary: '{{ stripPort $labels.instance }}: {{ $labels.name }} failed and does
            not run. See systemctl status {{ $labels.name }}'
        expr: |-
          max by (job, instance, name) (
            node_systemd_unit_state{state="failed",name=~".+[.](service|mount)",name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|.*-wait-online)[.]service"}
          ) == 1
        for: 10m
        labels:
          severity: warning
      - alert: HostLinkSlow
        annotations:
          action: Replace the cable, or try another port of the switch.
          description: One damaged wire in the cable is enough for 100 instead of 1000 Mbit/s.
            Backups and volumes on the network get ten times slower.
          over: '{{ stripPort $labels.instance }}: {{ $labels.device }}, slow network alert
            cleared'
          runbook_url: /runbooks/HostLinkSlow
          summary: '{{ stripPort $labels.instance }}: {{ $labels.device }} runs at {{ $value
            }} {{- with query (printf `max(max_over_time(node_network_speed_bytes{instance=%q,device=%q}[7d]))
            / 125000` $labels.instance $labels.device) }} instead of {{ (first .).Value
            }}{{ end }} Mbit/s. Replace the cable'
        expr: max by (job, instance, device) (node_network_speed_bytes{device=~"(en|eth).+"}
          > 0) / 125000 < max by (job, instance, device) (max_over_time(node_network_speed_bytes{device=~"(en|eth).+"}[7d]))
          / 125000
        for: 15m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-kubernetes
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-kubernetes
      rules:
      - alert: KubeNodeDown
        annotations:
          action: 'Check whether the host is up: `ping {{ $labels.instance }}`. If it is,
            see why: `kubectl describe node {{ $labels.instance }}`.'
          description: Kubernetes starts the pods on other nodes, except those with a volume
            on this one.
          over: '{{ $labels.instance }}: lost node alert cleared'
          runbook_url: /runbooks/KubeNodeDown
          summary: '{{ $labels.instance }}: Kubernetes has lost this node, its pods do not
            run. Check power and network'
        expr: |-
          max by (instance) (
            label_replace(
              kube_node_status_condition{condition="Ready",status="true"} == 0
              unless on (node) kube_node_spec_unschedulable == 1,
              "instance", "$1", "node", "(.+)"
            )
          )
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: KubeNodeEvicting
        annotations:
          action: 'See which pods were stopped: `kubectl get pods -A --field-selector status.phase=Failed`.
            {{ if eq $labels.condition "DiskPressure" }}Then free space on the node.{{ else
            }}Then give the largest app a limit.{{ end }}'
          description: The node has less {{ if eq $labels.condition "DiskPressure" }}disk
            space{{ else }}memory{{ end }} left than Kubernetes keeps in reserve. The stopped
            pods start elsewhere, and the next node may be full soon.
          over: '{{ $labels.instance }}: full {{ if eq $labels.condition "DiskPressure"
            }}disk{{ else }}memory{{ end }}, stopped pods alert cleared'
          runbook_url: /runbooks/KubeNodeEvicting
          summary: '{{ $labels.instance }}: Kubernetes stops pods on this node, because
            its {{ if eq $labels.condition "DiskPressure" }}disk is full. Delete files{{
            else }}memory is full. Move an app away{{ end }}'
        expr: |-
          max by (instance, condition) (
            label_replace(
              kube_node_status_condition{condition=~"DiskPressure|MemoryPressure",status="true"} == 1,
              "instance", "$1", "node", "(.+)"
            )
          )
        for: 10m
        keep_firing_for: 10m
        labels:
          severity: warning
      - alert: AppDown
        annotations:
          action: '`kubectl -n {{ $labels.namespace }} get pods`, then `kubectl -n {{ $labels.namespace
            }} describe pod NAME`: the last lines say why it does not run.'
          description: None of its pods is ready, so nobody can use it.
          over: '{{ $labels.namespace }}/{{ $labels.app }}: app down alert cleared'
          runbook_url: /runbooks/AppDown
          summary: '{{ $labels.namespace }}/{{ $labels.app }}: has been down for 15 min
            {{- with query (printf `topk(1, count by (reason) (kube_pod_container_status_waiting_reason{namespace=%q,pod=~"%s-.+"}
            == 1))` $labels.namespace $labels.app) }} ({{ (first .).Labels.reason }}){{
            end -}} . Run kubectl -n {{ $labels.namespace }} get pods'
        expr: |-
          max by (namespace, app) (
            label_replace(kube_deployment_status_replicas_available == 0 and kube_deployment_spec_replicas > 0, "app", "$1", "deployment", "(.+)")
            or label_replace(kube_statefulset_status_replicas_ready == 0 and kube_statefulset_replicas > 0, "app", "$1", "statefulset", "(.+)")
            or label_replace(kube_daemonset_status_number_available == 0 and kube_daemonset_status_desired_number_scheduled > 0, "app", "$1", "daemonset", "(.+)")
          )
        for: 15m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: AppUpdateFailed
        annotations:
          action: 'See why the new pod does not start: `kubectl -n {{ $labels.namespace
            }} get pods`. To go back: `kubectl -n {{ $labels.namespace }} rollout undo deployment
            {{ $labels.app }}`, or revert the change in Git.'
          description: Nobody notices yet. If the old pod stops, for example at a reboot,
            the app is down.
          over: '{{ $labels.namespace }}/{{ $labels.app }}: failed update alert cleared'
          runbook_url: /runbooks/AppUpdateFailed
          summary: '{{ $labels.namespace }}/{{ $labels.app }}: the new version does not
            start, the old one still runs. Run kubectl -n {{ $labels.namespace }} get pods'
        expr: |-
          max by (namespace, app) (
            label_replace(kube_deployment_status_condition{condition="Progressing",status="false"} == 1, "app", "$1", "deployment", "(.+)")
          )
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: AppOutOfMemory
        annotations:
          action: 'Compare its use with its limit: `kubectl -n {{ $labels.namespace }} top
            pod {{ $labels.pod }}`. Then raise `resources.limits.memory`.'
          description: Kubernetes has started it again. If it always needs that much, this
            repeats.
          over: '{{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$"
            "" $labels.pod }}: out of memory alert cleared'
          runbook_url: /runbooks/AppOutOfMemory
          summary: '{{ $labels.namespace }}/{{ reReplaceAll "-[0-9a-z]{6,10}-[0-9a-z]{5}$"
            "" $labels.pod }}: was killed, it needs more memory than its limit. Raise the
            limit'
        expr: |-
          max by (namespace, pod, instance) (label_replace(kube_pod_info, "instance", "$1", "node", "(.+)")) and on (namespace, pod) (
            increase(kube_pod_container_status_restarts_total[15m]) > 0
            and on (namespace, pod, container)
            kube_pod_container_status_last_terminated_reason{reason="OOMKilled"} == 1
          )
        keep_firing_for: 15m
        labels:
          severity: warning
      - alert: VolumeFull
        annotations:
          action: 'Delete something in the app, or make the volume larger: `kubectl -n {{
            $labels.namespace }} edit pvc {{ $labels.persistentvolumeclaim }}`, `spec.resources.requests.storage`.'
          description: A database on a full volume stops, and may not start again before
            there is space.
          over: '{{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: full volume
            alert cleared'
          runbook_url: /runbooks/VolumeFull
          summary: '{{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }}: volume
            is almost full ({{ printf "%.0f" $value }}% left), its app stops next. Make
            it larger'
        expr: |-
          100 * min by (namespace, persistentvolumeclaim) (
            kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < 0.05
            and kubelet_volume_stats_available_bytes < 10 * 2^30
          ) unless on (namespace, persistentvolumeclaim) kube_persistentvolumeclaim_info{storageclass=~".*(hostpath|local-path).*"}
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: CronJobFailing
        annotations:
          action: 'Read the log of the last run: `kubectl -n {{ $labels.namespace }} get
            jobs`, then `kubectl -n {{ $labels.namespace }} logs job/NAME`.'
          description: This CronJob was started, and has not succeeded since.
          over: '{{ $labels.namespace }}/{{ $labels.cronjob }}: failing job alert cleared'
          runbook_url: /runbooks/CronJobFailing
          summary: '{{ $labels.namespace }}/{{ $labels.cronjob }}: {{- with query (printf
            `(time() - max(kube_cronjob_status_last_successful_time{namespace=%q,cronjob=%q}))
            / 3600` $labels.namespace $labels.cronjob) }} last success {{ printf "%.0f"
            (first .).Value }} h ago {{- else }} has never succeeded{{ end -}} . Run kubectl
            -n {{ $labels.namespace }} get jobs'
        expr: |-
          max by (namespace, cronjob) (
            (
              kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time
              or kube_cronjob_status_last_schedule_time unless kube_cronjob_status_last_successful_time
            )
            unless kube_cronjob_spec_suspend == 1
          )
        for: 6h
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: ClusterDnsFailing
        annotations:
          action: 'Read the log: `kubectl -n kube-system logs -l k8s-app=kube-dns --tail
            50`. Most often the server that it forwards to does not respond.'
          description: CoreDNS cannot answer (SERVFAIL). Apps that need another name than
            those in the cluster fail or get slow.
          over: 'cluster: failing DNS alert cleared'
          runbook_url: /runbooks/ClusterDnsFailing
          summary: 'cluster: {{ printf "%.0f" $value }}% of DNS queries fail, apps lose
            their connections. Check the DNS server of your network'
        expr: 100 * sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) / sum(rate(coredns_dns_responses_total[5m]))
          > 10 and sum(rate(coredns_dns_responses_total{rcode="SERVFAIL"}[5m])) > 0.2
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-stores
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-stores
      rules:
      - alert: MinioFull
        annotations:
          action: 'See which bucket is large: `mc du --depth 2 ALIAS`. Delete old backups
            with the tool that made them.'
          description: Whatever is stored there cannot be written when it is full.
          over: '{{ $labels.job }}: full MinIO alert cleared'
          runbook_url: /runbooks/MinioFull
          summary: '{{ $labels.job }}: MinIO is almost full ({{ printf "%.0f" $value }}%
            left), backups fail next. Delete old ones'
        expr: |-
          100 * max by (job) (
            minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
            or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
          ) < 5
        for: 30m
        keep_firing_for: 15m
        labels:
          severity: warning
      - alert: MinioDriveOffline
        annotations:
          action: 'See which drive it is: `mc admin info ALIAS`. Then check whether its
            disk is mounted.'
          description: MinIO spreads data over its drives and survives the loss of some.
          over: '{{ $labels.job }}: MinIO drive alert cleared'
          runbook_url: /runbooks/MinioDriveOffline
          summary: '{{ $labels.job }}: MinIO has lost {{ $value }} {{ if eq $value 1.0 }}drive{{
            else }}drives{{ end }}, backups may become unreadable. Run mc admin info'
        expr: max by (job) (minio_cluster_drive_offline_total or minio_cluster_health_drives_offline_count)
          > 0
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house-watchers
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house-watchers
      rules:
      - alert: ConfigRejected
        annotations:
          action: 'Find the mistake: `promtool check config /etc/prometheus/prometheus.yml`,
            or `amtool check-config /etc/prometheus/alertmanager.yml`.'
          description: New rules and targets are not in use. After a restart, the program
            will not start at all.
          over: '{{ stripPort $labels.instance }}: {{ $labels.job }}, rejected configuration
            alert cleared'
          runbook_url: /runbooks/ConfigRejected
          summary: '{{ stripPort $labels.instance }}: {{ $labels.job }} rejected its new
            configuration, the old one is in use. Read its log'
        expr: |-
          min by (job, instance) (
            max_over_time(prometheus_config_last_reload_successful[5m])
            or max_over_time(alertmanager_config_last_reload_successful[5m])
          ) == 0
        for: 10m
        labels:
          severity: warning
      - alert: ScrapeFailing
        annotations:
          action: The targets page of Prometheus (`/targets`) has the error. Start the exporter,
            or remove the target from `prometheus.yml`.
          description: Prometheus has had no metrics from this target for 15 minutes.
          over: '{{ stripPort $labels.instance }}: {{ $labels.job }}, failing scrape alert
            cleared'
          runbook_url: /runbooks/ScrapeFailing
          summary: '{{ stripPort $labels.instance }}: {{ $labels.job }} does not respond
            to Prometheus, its alerts cannot fire. Is it running?'
        expr: max by (job, instance) (up{job!~".*gjallarhorn-.*|kube-(controller-manager|scheduler|proxy|etcd)"})
          == 0 unless on (job) up{job=~"kubelet|apiserver"} == 1
        for: 15m
        labels:
          severity: warning
