# The only value that is needed: a Secret with the URL of a Discord webhook in the key `url`.
#   kubectl create secret generic discord --from-literal=url=https://discord.com/api/webhooks/…
# With the token of a bot in its key `bot-token`, /house and /alert work in Discord: docs/away.md.
discordSecret: ""
# A second key of that Secret, whose value is the same URL with /slack at its end. Alertmanager then tells you when the router is down.
# Leave it empty if your Alertmanager has the Secret `router-down`.
discordSlackKey: ""

image:
  # `make push` writes its registry here. In the sources it is the name of the images of `make images`, to import on a node.
  registry: localhost/gjallarhorn
  # The version of the chart by default.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Alerts and runbooks name commands for this installation: docs/kubernetes.md#commands-with-the-chart in the sources. false: those of the Debian packages.
chartCommands: true

# Metrics about each node: ZFS pools, Raspberry Pi, host settings.
exporter:
  enabled: true
  # Configuration of the exporter (exporter.yaml), such as `zfs: {expected: [tank]}`.
  config: {}
  # Kubernetes gives access to the devices /dev/zfs and /dev/vcio_gencmd only to privileged containers. The exporter still runs as the
  # user nobody, without capabilities and with a read-only file system. With `false`, a pool has only its state, and a Raspberry Pi only
  # its temperature and the under-voltage alarm.
  privileged: true
  # The pod mounts the node's root directory, to measure its other file systems. It can then read what every user of the node can. With
  # `false`, it has only the space of `/`.
  dataDisks: true
  # The group of the firmware's device on a Raspberry Pi: video on Debian and Ubuntu. If only root may open it, the host needs a rule
  # of udev: docs/pi.md in the sources
  deviceGroup: 44
  nodeSelector: {kubernetes.io/os: linux}
  tolerations: [{operator: Exists}]
  affinity: {}
  resources:
    requests: {cpu: 10m, memory: 16Mi}
    limits: {memory: 64Mi}

# The health of the disks (SMART and NVMe). A privileged pod without network runs the node's own smartctl as root, if it has one, and the
# exporter reads its file. Its settings are `smart` in `exporter.config`: docs/zfs/smart.md in the sources
smart:
  # true or false. If it is empty, the pod runs with `exporter.privileged`.
  enabled: ""
  # The pod runs where both these and those of `exporter` allow it.
  nodeSelector: {}
  tolerations: [{operator: Exists}]
  affinity: {}
  resources:
    requests: {cpu: 10m, memory: 16Mi}
    limits: {memory: 128Mi}

# Metrics about the datastore of MicroK8s (dqlite), from each control plane node.
# Only for MicroK8s, with dqlite or etcd. On k3s and kubeadm, use the package: docs/etcd.md in the sources
quorum:
  enabled: true
  # Name of the cluster in metrics and alerts.
  cluster: microk8s
  config: {}
  nodeSelector: {node.kubernetes.io/microk8s-controlplane: microk8s-controlplane}
  tolerations: [{operator: Exists}]
  affinity: {}
  resources:
    requests: {cpu: 10m, memory: 16Mi}
    limits: {memory: 64Mi}

# Metrics about backups. `config` is the section `backup` of exporter.yaml:
# docs/backup/targets.md in the sources
backup:
  enabled: false
  config: {}
  #  targets:
  #    nightly: {velero: {namespace: velero}}
  # Secrets that the configuration needs. Each is mounted at /etc/gjallarhorn/secrets/NAME.
  secrets: []
  # The class of the claim for what it remembers; by default the router's. Without both, that stays on its node: set `nodeSelector` then.
  storageClassName: ""
  # Answer on port 19138 of the node, for a Prometheus outside the cluster. Needs a `nodeSelector` that selects one node.
  hostNetwork: false
  nodeSelector: {}
  resources:
    requests: {cpu: 10m, memory: 24Mi}
    limits: {memory: 128Mi}
  # A CronJob in Velero's namespace that verifies its repositories with kopia: docs/backup/read-back.md in the sources.
  veleroVerify:
    # Turns it on: the Secret with Velero's credentials for S3, such as [cloud-credentials]. Then those that single locations name,
    # also in `caCertRef`.
    secrets: []
    namespace: velero
    # In UTC.
    schedule: 0 12 * * *
    # How many of the files are read each time. Whether their blobs exist is checked for all.
    percent: 5
    image: kopia/kopia:0.23.1
    kubectlImage: alpine/kubectl:1.33.4
    nodeSelector: {}
    # With this request, the limit of memory is 1Gi. It includes kopia's cache.
    resources:
      requests: {cpu: 100m, memory: 256Mi}

# Gets alerts from Alertmanager and sends them to Discord, mail, ntfy, Slack and Telegram.
router:
  enabled: true
  # Yours, such as Europe/Berlin. With it, warnings wait from 22:00 to 07:00. Without it, they ring at night too, and times are in UTC.
  timeZone: ""
  # Configuration of the router (router.yaml), such as `mail`, `ntfy` and `routes`. The target for `discordSecret` is added to it.
  config: {}
  # Secrets that the configuration needs. Each is mounted at /etc/gjallarhorn/secrets/NAME.
  secrets: []
  # A Secret with the bearer token that Alertmanager sends, in the key `token`. Without it, the router accepts webhooks from the
  # namespaces in `networkPolicy.namespaces` without authentication. Scripts outside the cluster and `networkPolicy.enabled: false`
  # need it. If Alertmanager sends webhooks, give it the token first: docs/kubernetes.md#the-token in the sources
  tokenSecret: ""
  # Only a browser that has logged in can start a maintenance or close an alert, and scripts need the token. It needs no Secret:
  # `gjallarhorn-router login` in the pod prints a code. false: everybody who reaches the router may do this.
  login: true
  # A port of every node (30000 to 32767) on which your network reaches the router's pages, such as /wall. 0: only inside the cluster.
  # Messages then get buttons, which lead to the router's node unless `config` has an `external_url`.
  nodePort: 0
  # Kubernetes refuses to change these after the installation.
  storage:
    size: 1Gi
    className: ""
  # A second router on another node, which takes over when the first one fails: docs/two-routers.md in the sources. It has the values of
  # the first, except these and `external_url`.
  standby:
    enabled: false
    # Added to `config`, such as its own `external_url`.
    config: {}
    nodePort: 0
    # By default that of the first router.
    nodeSelector: {}
  # Not the node whose pool it reports on. Set this before the first install: a local volume binds the router to its first node.
  nodeSelector: {}
  tolerations: []
  affinity: {}
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 128Mi}

# TLS and a password for the pages of all programs: docs/kubernetes.md#tls-and-passwords in the sources
web:
  # A Secret with web.yaml and the files that it names, and with ca.crt, username, password and credentials for Prometheus and the exporters.
  secret: ""

# For the Prometheus operator (kube-prometheus-stack).
monitoring:
  enabled: true
  # Labels that the operator selects by. kube-prometheus-stack expects the name of its Helm release.
  labels: {release: kube-prometheus-stack}
  # The namespace of kube-prometheus-stack. The router then asks its Prometheus and Alertmanager.
  namespace: ""
  # Take that namespace, and the `matchLabels` of its selectors for rules and PodMonitors, from the cluster's only Prometheus. Your own
  # `labels` win. Helm must be allowed to list Prometheus and Alertmanager objects. `helm template` and Argo CD cannot do this.
  detect: true
  # false: the cluster's Prometheus does not scrape the programs, because another one does: docs/monitoring-host-and-cluster.md in the sources
  podMonitors: true
  # Operators before 0.87 replace the pod of Prometheus when our rules come. Without a volume, it then loses its metrics. Empty: a first
  # installation is refused if Helm sees that. false: also if Helm cannot see it, as with Argo CD. true: never.
  acceptMetricsLoss: ""
  # The metrics by which a failed commit rings: a PodMonitor for Argo CD, and a kube-state-metrics of its own for Flux. Each is made only if
  # the cluster has that tool. Turn it off if Prometheus has `argocd_app_info` or `gotk_resource_info` already.
  gitops:
    enabled: true
    image: registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0
  interval: 15s
  rules:
    enabled: true
    # Files of rules/house to add: kubernetes, watchers, or all. kube-prometheus-stack has such rules too. The other files are always loaded.
    # If `podMonitors` is false, the alerts of host-health.yaml are left to the other Prometheus. `hosts` adds them here too.
    other_exporters: []
    # Files of rules/optional to add: backup, node, pi, quorum, or all.
    optional: []
    # Your thresholds, waiting times and severities, and the alerts that are off or on. See docs/alert-settings.md. For example:
    #   ZfsPoolCapacity: {pools: {tank: 95}}
    #   PiThrottled: {hosts: {pi-3: off}}
    alerts: {}
    # Names of alerts whose rules are left out. `off` in `alerts` is better: it also ends the alerts that are open.
    disabled: []
  dashboards:
    enabled: true
    labels: {grafana_dashboard: "1"}
    # For a Grafana that reads dashboards only in its own namespace. By default that of the release, or that of MicroK8s' addon.
    namespace: ""

networkPolicy:
  # false needs `router.tokenSecret`.
  enabled: true
  # The namespaces of Prometheus and Alertmanager. That of `monitoring` is added.
  namespaces: [observability, monitoring]
