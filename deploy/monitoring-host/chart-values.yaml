# Values of Gjallarhorn's chart for a cluster that a monitoring host watches: docs/monitoring-host-and-cluster.md

router: {enabled: false}

# Change the node and the targets to yours. Without backups in the cluster, remove this block.
backup:
  enabled: true
  hostNetwork: true
  nodeSelector: {kubernetes.io/hostname: pi-5}
  config:
    targets:
      nightly: {velero: {namespace: velero}}

monitoring:
  # The monitoring host scrapes the exporters. Without their series, the rules about them cannot fire in the cluster too.
  podMonitors: false
  dashboards: {enabled: false}
  rules:
    # Only the cluster's Prometheus has the series for these.
    other_exporters: [kubernetes, watchers]
    disabled:
      # They would report that this Prometheus scrapes no exporter and no router.
      - ExporterDown
      - RouterDown
      # They also read the stack's node_exporter. The monitoring host reports the same disks.
      - HostDiskFull
      - HostDiskFilling
      - HostInodesLow
