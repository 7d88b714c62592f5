# Values of kube-prometheus-stack for Gjallarhorn, also for the addon `observability` of MicroK8s.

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

alertmanager:
  alertmanagerSpec:
    # For the silences.
    storage: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
  config:
    # The router knows which alerts explain which others.
    inhibit_rules: []
    route:
      receiver: gjallarhorn
      group_by: [alertname, instance, cluster]
      group_wait: 10s
      group_interval: 1m
      repeat_interval: 4h
      # The router notices when the Watchdog stops.
      routes: [{matchers: ['alertname="Watchdog"'], repeat_interval: 1m}]
    receivers:
      - name: gjallarhorn
        webhook_configs:
          - url: http://gjallarhorn-router.gjallarhorn:19193/v1/alertmanager
            send_resolved: true
