# Families that the rules use and that are not ours, with the labels and label values the rules may name and the version in
# which each was looked at. The contract test refuses a selector that names anything else.
families:
  - name: up
    from: prometheus
    version: 2.42.0
    # `layer`: on the targets of blackbox_exporter.
    labels: {job: any, instance: any, layer: any}
  - name: scrape_duration_seconds
    from: prometheus
    version: 2.42.0
    labels: {job: any, instance: any}
  - name: ALERTS_FOR_STATE
    from: prometheus
    version: 2.42.0
    labels: {alertname: any, severity: any}
  - name: ALERTS
    from: prometheus
    version: 2.42.0
    labels: {alertname: any, alertstate: [pending, firing], severity: any, job: any, instance: any, pool: any, vdev: any, serial: any, cluster: any}
  - name: prometheus_rule_evaluation_failures_total
    from: prometheus
    version: 2.42.0
    labels: {job: any, instance: any, rule_group: any}
  - name: probe_success
    from: blackbox_exporter
    version: 0.23.0
    # The label `layer` is set in the scrape configuration (docs/house.md).
    labels: {job: any, instance: any, layer: [gateway, internet, dns, web]}
  - name: probe_ssl_earliest_cert_expiry
    from: blackbox_exporter
    version: 0.23.0
    labels: {job: any, instance: any}
  - name: network_ups_tools_ups_status
    from: DRuggeri/nut_exporter
    version: 3.2.5
    labels: {job: any, instance: any, ups: any, flag: any}
  - name: network_ups_tools_battery_charge
    from: DRuggeri/nut_exporter
    version: 3.2.5
    labels: {job: any, instance: any, ups: any}
  - name: nut_ups_status
    from: HON95/prometheus-nut-exporter
    version: 1.2.1
    labels: {job: any, instance: any, ups: any, status: any}

  # Hosts
  - name: node_boot_time_seconds
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_edac_correctable_errors_total
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, controller: any}
  - name: node_edac_uncorrectable_errors_total
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, controller: any}
  - name: node_filesystem_avail_bytes
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any, fstype: any, mountpoint: any}
  - name: node_filesystem_files
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any, fstype: any, mountpoint: any}
  - name: node_filesystem_files_free
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any, fstype: any, mountpoint: any}
  - name: node_filesystem_readonly
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any, fstype: any, mountpoint: any}
  - name: node_filesystem_size_bytes
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any, fstype: any, mountpoint: any}
  - name: node_hwmon_temp_celsius
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, chip: any, sensor: any}
  - name: node_hwmon_temp_crit_celsius
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, chip: any, sensor: any}
  - name: node_memory_MemAvailable_bytes
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_memory_MemTotal_bytes
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_network_speed_bytes
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any}
  - name: node_network_receive_bytes_total
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any}
  - name: node_network_transmit_bytes_total
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any}
  - name: node_network_info
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any, address: any}
  - name: node_load5
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_uname_info
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, nodename: any}
  - name: node_nvme_info
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, device: any, serial: any}
  - name: node_scrape_collector_success
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, collector: any}
  - name: node_systemd_unit_state
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any, name: any, state: [activating, active, deactivating, failed, inactive], type: any}
  - name: node_time_seconds
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_timex_maxerror_seconds
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_timex_sync_status
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_vmstat_oom_kill
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_zfs_arc_c_min
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}
  - name: node_zfs_arc_size
    from: node_exporter
    version: 1.5.0
    labels: {job: any, instance: any}

  # Disks
  - name: smartctl_device
    from: smartctl_exporter
    version: 0.14.0
    labels: {job: any, instance: any, device: any, model_name: any, serial_number: any}
  - name: smartctl_devices
    from: smartctl_exporter
    version: 0.14.0
    labels: {job: any, instance: any}
  - name: smartctl_device_attribute
    from: smartctl_exporter
    version: 0.14.0
    labels: {job: any, instance: any, device: any, attribute_id: any, attribute_value_type: [raw, thresh, value, worst]}
  - name: smartctl_device_available_spare
    from: smartctl_exporter
    version: 0.14.0
    labels: {job: any, instance: any, device: any}
  - name: smartctl_device_available_spare_threshold
    from: smartctl_exporter
    version: 0.14.0
    labels: {job: any, instance: any, device: any}
  - name: smartctl_device_critical_warning
    from: smartctl_exporter
    version: 0.14.0
    labels: {job: any, instance: any, device: any}
  - name: smartctl_device_smart_status
    from: smartctl_exporter
    version: 0.14.0
    labels: {job: any, instance: any, device: any}

  # Kubernetes. Each state is a series with the value 0 or 1
  - name: kube_cronjob_spec_suspend
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, cronjob: any}
  - name: kube_cronjob_status_active
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, cronjob: any}
  - name: kube_cronjob_status_last_schedule_time
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, cronjob: any}
  - name: kube_cronjob_status_last_successful_time
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, cronjob: any}
  - name: kube_daemonset_status_desired_number_scheduled
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, daemonset: any}
  - name: kube_daemonset_status_number_available
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, daemonset: any}
  - name: kube_deployment_spec_replicas
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, deployment: any}
  - name: kube_deployment_status_condition
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, deployment: any, condition: [Available, Progressing, ReplicaFailure], status: ["true", "false", unknown]}
  - name: kube_deployment_status_replicas_available
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, deployment: any}
  - name: kube_node_spec_unschedulable
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, node: any}
  - name: kube_node_status_condition
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, node: any, condition: [DiskPressure, MemoryPressure, NetworkUnavailable, PIDPressure, Ready], status: ["true", "false", unknown]}
  - name: kube_persistentvolumeclaim_access_mode
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, persistentvolumeclaim: any, access_mode: [ReadOnlyMany, ReadWriteMany, ReadWriteOnce, ReadWriteOncePod]}
  - name: kube_persistentvolumeclaim_info
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, persistentvolumeclaim: any, storageclass: any, volumename: any}
  - name: kube_pod_container_status_last_terminated_reason
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, pod: any, container: any, reason: any}
  - name: kube_pod_container_status_restarts_total
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, pod: any, container: any}
  - name: kube_pod_container_status_waiting_reason
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, pod: any, container: any, reason: any}
  - name: kube_pod_info
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, pod: any, node: any}
  - name: kube_pod_spec_volumes_persistentvolumeclaims_info
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, pod: any, volume: any, persistentvolumeclaim: any}
  - name: kube_statefulset_replicas
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, statefulset: any}
  - name: kube_statefulset_status_replicas_ready
    from: kube-state-metrics
    version: 2.20.0
    labels: {job: any, instance: any, namespace: any, statefulset: any}

  # Volumes
  - name: kubelet_volume_stats_available_bytes
    from: kubelet
    version: 1.34.3
    labels: {job: any, instance: any, namespace: any, persistentvolumeclaim: any}
  - name: kubelet_volume_stats_used_bytes
    from: kubelet
    version: 1.34.3
    labels: {job: any, instance: any, namespace: any, persistentvolumeclaim: any}
  - name: kubelet_volume_stats_capacity_bytes
    from: kubelet
    version: 1.34.3
    labels: {job: any, instance: any, namespace: any, persistentvolumeclaim: any}

  # DNS of the cluster. Before 1.8.5, failures of the forwarder were counted as NOERROR
  - name: coredns_dns_responses_total
    from: coredns
    version: 1.15.0
    labels: {job: any, instance: any, rcode: any}

  # Certificates
  - name: certmanager_certificate_expiration_timestamp_seconds
    from: cert-manager
    version: 1.21.0
    labels: {job: any, instance: any, namespace: any, exported_namespace: any, name: any}
  - name: certmanager_certificate_renewal_timestamp_seconds
    from: cert-manager
    version: 1.21.0
    labels: {job: any, instance: any, namespace: any, exported_namespace: any, name: any}

  # GitOps
  - name: flux_resource_info
    from: flux-operator
    version: 0.58.0
    labels: {job: any, instance: any, exported_namespace: any, name: any, ready: ["True", "False", Unknown], suspended: ["True", "False"]}
  - name: gotk_resource_info
    from: kube-state-metrics with the configuration in deploy/helm/gjallarhorn/files/flux-metrics.yaml
    version: 2.20.0
    labels: {job: any, instance: any, exported_namespace: any, name: any, ready: ["True", "False", Unknown], suspended: ["true", "false"]}
  - name: argocd_app_info
    from: argo-cd
    version: 3.6.0
    labels: {job: any, instance: any, name: any, autosync_enabled: ["true", "false"], sync_status: [Synced, OutOfSync, Unknown]}
  - name: sealed_secrets_controller_condition_info
    from: sealed-secrets
    version: 0.36.6
    labels: {job: any, instance: any, namespace: any, exported_namespace: any, name: any, condition: [Synced]}

  # Stores
  - name: minio_cluster_capacity_usable_free_bytes
    from: minio
    version: 2025.01.20
    labels: {job: any, instance: any}
  - name: minio_cluster_capacity_usable_total_bytes
    from: minio
    version: 2025.01.20
    labels: {job: any, instance: any}
  - name: minio_cluster_drive_offline_total
    from: minio
    version: 2025.01.20
    labels: {job: any, instance: any}
  - name: minio_cluster_health_capacity_usable_free_bytes
    from: minio
    version: 2025.01.20
    labels: {job: any, instance: any}
  - name: minio_cluster_health_capacity_usable_total_bytes
    from: minio
    version: 2025.01.20
    labels: {job: any, instance: any}
  - name: minio_cluster_health_drives_online_count
    from: minio
    version: 2025.01.20
    labels: {job: any, instance: any}
  - name: minio_cluster_health_drives_offline_count
    from: minio
    version: 2025.01.20
    labels: {job: any, instance: any}

  # ipmi_exporter
  - name: ipmi_up
    from: ipmi_exporter
    version: 1.10.0
    labels: {job: any, instance: any, collector: [ipmi]}
  - name: ipmi_sensor_state
    from: ipmi_exporter
    version: 1.10.0
    labels: {job: any, instance: any, id: any, name: any, type: any}
  - name: ipmi_fan_speed_state
    from: ipmi_exporter
    version: 1.10.0
    labels: {job: any, instance: any, id: any, name: any}

  # Prometheus and Alertmanager
  - name: prometheus_config_last_reload_successful
    from: prometheus
    version: 2.42.0
    labels: {job: any, instance: any}
  - name: prometheus_tsdb_compactions_failed_total
    from: prometheus
    version: 2.42.0
    labels: {job: any, instance: any}
  - name: alertmanager_config_last_reload_successful
    from: alertmanager
    version: 0.25.0
    labels: {job: any, instance: any}
  - name: alertmanager_notifications_failed_total
    from: alertmanager
    version: 0.25.0
    labels: {job: any, instance: any, integration: any}
