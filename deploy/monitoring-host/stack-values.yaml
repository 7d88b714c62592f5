# Values of kube-prometheus-stack for a cluster that a monitoring host watches: docs/monitoring-host-and-cluster.md
# Give them after the values of deploy/helm/stack-values with `tokenSecret=gjallarhorn-token`, which mount the token.

alertmanager:
  config:
    receivers:
      # The monitoring host reports its own router.
      - name: without-router
      - name: gjallarhorn
        webhook_configs:
          # Change the address to that of your monitoring host. With `/cluster`, the router tells this Watchdog from that of the host.
          - url: http://192.168.1.10:19193/v1/alertmanager/cluster
            send_resolved: true
            http_config: {authorization: {credentials_file: /etc/alertmanager/secrets/gjallarhorn-token/token}}

# The router misses a Watchdog only after the first one. This reports that there has been none.
additionalPrometheusRulesMap:
  gjallarhorn:
    groups:
      - name: rules-of-the-chart
        rules:
          - alert: ClusterRulesNotLoaded
            expr: absent_over_time(ALERTS{alertname="Watchdog", severity="info"}[1d])
            for: 15m
            labels: {severity: critical}
            annotations:
              summary: "cluster: Gjallarhorn's alert rules are not loaded, no app is watched. Check monitoring.labels of the chart"

defaultRules:
  rules:
    # Gjallarhorn's Watchdog stops when its rules are missing. The one in this group would go on, and hide that.
    general: false
    # The monitoring host reports the disks, memory and clocks of the nodes.
    nodeExporterAlerting: false
    # Gjallarhorn's rules for other exporters report the same.
    kubernetesApps: false
    kubernetesResources: false
    kubernetesStorage: false
  disabled:
    # The monitoring host reports a node or an API server that is down.
    KubeAPIDown: true
    KubeAPIInstanceUnreachable: true
    KubeNodeNotReady: true
    KubeNodeUnreachable: true
    KubeletInstanceUnreachable: true
    # Gjallarhorn's rules in the cluster report the same.
    AlertmanagerFailedReload: true
    KubeNodePressure: true
    KubeletDown: true
    PrometheusBadConfig: true
    PrometheusTSDBCompactionsFailing: true
