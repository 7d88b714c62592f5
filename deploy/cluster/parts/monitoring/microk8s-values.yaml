# Values of kube-prometheus-stack for Gjallarhorn, also for the addon `observability` of MicroK8s.
# With volumes and a retention, for a stack that has none or got them from this file. For any other: docs/gitops.md in the sources.

# Only on MicroK8s: it runs these in one process and has dqlite instead of etcd. Their alerts would always fire.
kubeControllerManager: {enabled: false}
kubeScheduler: {enabled: false}
kubeProxy: {enabled: false}
kubeEtcd: {enabled: false}

defaultRules:
  # A restart of one node, or a slow SD card, uses up the API's error budget.
  rules: {kubeApiserverBurnrate: false, kubeApiserverSlos: false}
  disabled:
    # It only serves to mute all alerts of severity info.
    InfoInhibitor: true
    # They fire on a healthy cluster with one large node, or with CPU limits.
    KubeCPUOvercommit: true
    KubeMemoryOvercommit: true
    CPUThrottlingHigh: true
    # It counts the cache of ZFS as used memory.
    NodeMemoryHighUtilization: true
    # It fires during a good upgrade. On MicroK8s, UpgradeUnfinished reports one that has stopped.
    KubeVersionMismatch: true
    # It goes on for 15 minutes after the repair. On MicroK8s, ApiServerDown and NodeNotReady report a node that keeps crashing.
    KubeNodeReadinessFlapping: true
    # They can only arrive once the router is back. RouterDown and AlertmanagerNotSending report the same.
    AlertmanagerClusterFailedToSendAlerts: true
    AlertmanagerFailedToSendAlerts: true

# These drop series that no rule or dashboard of the stack or of Gjallarhorn reads. If yours read more, add it to a list with `keep`.
# Each list replaces the chart's own. cAdvisor keeps the chart's list, which differs between versions.
kubeApiServer:
  serviceMonitor:
    metricRelabelings:
      # Most other series are histograms for each resource and verb.
      - action: keep
        sourceLabels: [__name__]
        regex: "apiserver_(request_total|request_terminations_total|request_sl[io]_duration_.*|client_certificate_.*)\
          |aggregator_unavailable_.*|workqueue_(adds_total|depth|queue_duration_.*)|rest_client_requests_total\
          |process_.*|go_goroutines|kubernetes_build_info"
      # The API server's dashboard needs this histogram and its recording rules. Newer charts drop the same buckets.
      - action: drop
        sourceLabels: [__name__, le]
        regex: 'apiserver_request_sli_duration_seconds_bucket;(0\.[2468]|1\.25|1\.5|[23468]|15|20|45)(\.0)?'
kubelet:
  serviceMonitor:
    metricRelabelings:
      # On MicroK8s, the kubelet also serves all series of the control plane.
      - action: keep
        sourceLabels: [__name__]
        regex: "(kubelet|storage_operation|volume_manager)_.*|rest_client_request(s_total|_duration_.*)\
          |process_.*|go_goroutines|kubernetes_build_info"
    # Nothing reads the histogram and the counters of each container's probes.
    probesMetricRelabelings: [{action: drop, sourceLabels: [__name__], regex: prober_.*}]

# Alerts name the host, not its address.
prometheus-node-exporter:
  prometheus:
    monitor:
      relabelings: [{sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}]

prometheus:
  prometheusSpec:
    # Without a volume, each new pod loses all metrics, and with them the memory of open alerts.
    storageSpec: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}}
    # A volume of hostpath-storage has no limit of its own.
    retentionSize: 8GB
    # For five nodes. There is no limit, because Prometheus needs more for a large query and after a restart.
    resources: {requests: {memory: 512Mi}}

alertmanager:
  # Some examples turn it off.
  enabled: true
  alertmanagerSpec:
    # For the silences.
    storage: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
    # The Secret with which Alertmanager itself tells you that the router is down. Its key `url` is your Discord webhook with /slack at its end.
    volumes: [{name: router-down, secret: {secretName: router-down, optional: true}}]
    volumeMounts: [{name: router-down, mountPath: /etc/alertmanager/secrets/router-down, readOnly: true}]
  config:
    # The router knows which alerts explain which others. But it announces each late critical alert, and these repeat ours after 30 minutes.
    inhibit_rules:
      - source_matchers: ['alertname="HostDiskFull"']
        target_matchers: ['alertname=~"NodeFilesystem(AlmostOutOfSpace|SpaceFillingUp)"']
        equal: [instance, device]
    route:
      receiver: gjallarhorn
      group_by: [alertname, instance, cluster]
      group_wait: 1s
      group_interval: 1m
      repeat_interval: 4h
      routes:
        # The router notices when the Watchdog stops.
        - {matchers: ['alertname="Watchdog"'], repeat_interval: 1m}
        - {matchers: ['alertname="RouterDown"'], receiver: without-router}
    receivers:
      - name: without-router
        slack_configs:
          - api_url_file: /etc/alertmanager/secrets/router-down/url
            send_resolved: true
            # Discord shows only this name on a lock screen.
            username: '{{ if eq .Status "firing" }}🔴 Alert router does not deliver, alerts may be missing{{ else }}⚪ Router down alert has ended{{ end }}'
            title: '{{ if eq .Status "firing" }}🔴 The alert router is down, or no target takes its messages. Look at its pod{{ else }}⚪ Router down alert has ended{{ end }}'
            title_link: '{{ "" }}' # No link. The operator would drop an empty text.
            color: '{{ if eq .Status "firing" }}#d32f2f{{ else }}#757575{{ end }}'
            text: '`kubectl get pods -A -o wide -l app.kubernetes.io/component=router`'
      - name: gjallarhorn
        webhook_configs:
          - url: http://gjallarhorn-router.gjallarhorn:19193/v1/alertmanager
            send_resolved: true
