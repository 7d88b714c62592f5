apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: gjallarhorn, namespace: gjallarhorn}
spec:
  values:
    # The part monitoring gives Alertmanager its own route for a router that is down.
    discordSlackKey: ""
    router:
      # It must keep working while the node with the pool is down.
      nodeSelector: {kubernetes.io/hostname: pi-1}
      # With your time zone, such as Europe/Berlin, warnings wait from 22:00 to 07:00.
      timeZone: ""
      tokenSecret: token
      # The pages of the router, such as http://pi-1:30193/wall.
      nodePort: 30193
      # two-routers: standby: {enabled: true, nodePort: 30194, nodeSelector: {kubernetes.io/hostname: SECOND-NODE}}
      config:
        # The Watchdog arrives every minute. If it is missing for so long, you are notified that Prometheus or Alertmanager has failed.
        timing: {watchdog_after: 5m}
        # The buttons of a message lead to the address of the router's node. For a name with a dot instead, add a line here, such as
        # `external_url: http://pi-1.lan:30193`.
        # two-routers: alertmanagers:
          # two-routers: - http://alertmanager-operated.monitoring:9093
          # two-routers: - http://alertmanager-kube-prometheus-stack-alertmanager-0.alertmanager-operated.monitoring:9093
          # two-routers: - http://alertmanager-kube-prometheus-stack-alertmanager-1.alertmanager-operated.monitoring:9093
    # Rules for kube-state-metrics, cert-manager, Flux, Sealed Secrets, MinIO and Prometheus.
    monitoring: {namespace: monitoring, rules: {other_exporters: [kubernetes, watchers]}}
    # A command in README.md turns this on, when the parts velero and offsite run.
    # Then you are notified if a backup is late or damaged.
    # backups: backup:
      # backups: enabled: true
      # backups: secrets: [restic]
      # backups: veleroVerify: {secrets: [minio]}
      # backups: config:
        # backups: targets:
          # backups: cluster: {velero: {}, pool: tank}
          # backups: offsite: {cronjobs: {selector: backup=yes}}
          # backups: restic:
            # backups: offsite: true
            # backups: restic:
              # backups: repository: s3:https://s3.example.net/home
              # backups: password-file: /etc/gjallarhorn/secrets/restic/password
              # backups: credentials-file: /etc/gjallarhorn/secrets/restic/credentials
