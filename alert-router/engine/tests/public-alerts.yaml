# Alerts of public rule sets as they reach the router. Their names and labels are those of the sets. The texts are our own, in the
# shape that those of the sets have: what they name, in which order, and what they append.
# public-alerts.md shows what a phone makes of each; the test `engine/public.rs` keeps both together.
#
# `from` names the labels that Prometheus adds for the exporter which reported the alert. `labels` are the alert's own, and
# replace those of the same name, as with `honorLabels`. A rule that aggregates has no `from`. In
# `texts` a label in braces stands for its value, and `{value}` for the number that the rule found. An entry with `alerts` is
# a group of several; each of them changes some labels.

from:
  kube-state-metrics: &ksm
    job: kube-state-metrics
    instance: 10.1.2.3:8080
    namespace: monitoring
    pod: kps-kube-state-metrics-6c586bf4c8-x7k2p
    container: kube-state-metrics
    endpoint: http
    service: kps-kube-state-metrics
    prometheus: monitoring/kps-prometheus
  kubelet: &kubelet
    job: kubelet
    instance: 192.168.1.12:10250
    node: odin
    namespace: kube-system
    endpoint: https-metrics
    metrics_path: /metrics
    service: kps-kubelet
    prometheus: monitoring/kps-prometheus
  # The Helm chart leaves the address in `instance`; whoever adds the node's name gets it in the line.
  node-exporter: &node-exporter
    job: node-exporter
    instance: 192.168.1.12:9100
    node: odin
    namespace: monitoring
    pod: kps-prometheus-node-exporter-4x2lz
    container: node-exporter
    endpoint: http-metrics
    service: kps-prometheus-node-exporter
    prometheus: monitoring/kps-prometheus
  # Prometheus from a package, without Kubernetes.
  node-exporter-alone: &alone
    job: node
    instance: 192.168.1.12:9100
  prometheus: &prometheus
    job: kps-prometheus
    instance: 10.1.2.9:9090
    namespace: monitoring
    pod: prometheus-kps-prometheus-0
    container: prometheus
    endpoint: http-web
    service: kps-prometheus
    prometheus: monitoring/kps-prometheus
  alertmanager: &alertmanager
    job: kps-alertmanager
    instance: 10.1.2.8:9093
    namespace: monitoring
    pod: alertmanager-kps-alertmanager-0
    container: alertmanager
    endpoint: http-web
    service: kps-alertmanager
    prometheus: monitoring/kps-prometheus
  blackbox: &blackbox
    job: blackbox
    prometheus: monitoring/kps-prometheus

sets:
  - name: Kubernetes (kubernetes-mixin, kube-prometheus)
    alerts:
      - name: KubePodCrashLooping
        severity: warning
        from: *ksm
        labels: {uid: 8b6e1c52-0c3c-4a39, reason: CrashLoopBackOff}
        summary: Pod keeps crashing.
        description: 'Pod {namespace}/{pod} ({container}) is held back before its next start (state: "CrashLoopBackOff") on cluster .'
        alerts:
          - {namespace: media, pod: jellyfin-0, container: jellyfin}
          - {namespace: media, pod: sonarr-0, container: sonarr}
          - {namespace: home, pod: mqtt-0, container: mosquitto}
      - name: KubePodCrashLooping
        severity: warning
        from: *ksm
        labels: {namespace: media, pod: jellyfin-0, container: jellyfin, reason: CrashLoopBackOff}
        summary: Pod keeps crashing.
        description: 'Pod {namespace}/{pod} ({container}) is held back before its next start (state: "CrashLoopBackOff") on cluster .'
      - name: KubePodCrashLooping
        severity: warning
        from: *ksm
        labels: {namespace: media, pod: jellyfin-0, reason: CrashLoopBackOff}
        summary: Pod keeps crashing.
        description: 'Pod {namespace}/{pod} ({container}) is held back before its next start (state: "CrashLoopBackOff") on cluster .'
        alerts:
          - {container: jellyfin}
          - {container: vpn}
      - name: KubePodNotReady
        severity: warning
        labels: {namespace: home, pod: home-assistant-7d9c5f6b8-x2v4q}
        summary: Pod has taken no traffic for over 15 minutes.
        description: Pod {namespace}/{pod} has not passed its readiness check in the past 15 minutes on cluster .
      - name: KubeContainerWaiting
        severity: warning
        from: *ksm
        labels: {namespace: media, pod: sonarr-0, container: sonarr, reason: ImagePullBackOff}
        summary: Container not started after 1 hour
        description: 'pod/{pod} in namespace {namespace} on container {container} has waited over 1 hour for its start. (cause: "{reason}") on cluster .'
      - name: KubeDeploymentReplicasMismatch
        severity: warning
        from: *ksm
        labels: {namespace: media, deployment: jellyfin}
        summary: Deployment has more or fewer pods than it asks for.
        description: Deployment {namespace}/{deployment} has had more or fewer pods than it asks for during the past 15 minutes on cluster .
      - name: KubeDeploymentGenerationMismatch
        severity: warning
        from: *ksm
        labels: {namespace: media, deployment: jellyfin}
        summary: Deployment version lags behind its specification
        description: Deployment version of {namespace}/{deployment} lags behind, which usually means that an update broke and that nobody has gone back to the one before on cluster .
      - name: KubeDeploymentRolloutStuck
        severity: warning
        from: *ksm
        labels: {namespace: home, deployment: zigbee2mqtt, condition: Progressing, status: "false"}
        summary: Deployment update is standing still.
        description: Update of deployment {namespace}/{deployment} is standing still since over 15 minutes ago on cluster .
      - name: KubeStatefulSetReplicasMismatch
        severity: warning
        from: *ksm
        labels: {namespace: db, statefulset: postgres}
        summary: StatefulSet has more or fewer pods than it asks for.
        description: StatefulSet {namespace}/{statefulset} has had more or fewer pods than it asks for during the past 15 minutes on cluster .
      - name: KubeDaemonSetRolloutStuck
        severity: warning
        from: *ksm
        labels: {namespace: metallb-system, daemonset: speaker}
        summary: DaemonSet update is standing still.
        description: DaemonSet {namespace}/{daemonset} has updated no further node in the past 15m on cluster .
      - name: KubeDaemonSetMisScheduled
        severity: warning
        from: *ksm
        labels: {namespace: metallb-system, daemonset: speaker}
        value: '1'
        summary: DaemonSet copies are on the wrong nodes.
        description: '{value} Pods of DaemonSet {namespace}/{daemonset} are on nodes that its selector does not name on cluster .'
      - name: KubeJobFailed
        severity: warning
        from: *ksm
        labels: {condition: "true"}
        summary: Job has ended with an error.
        description: Job {namespace}/{job_name} has ended with an error. Read its log and then delete it to end this alert on cluster .
        alerts:
          - {namespace: db, job_name: pg-dump-29391240}
          - {namespace: db, job_name: pg-dump-29392680}
      - name: KubeJobNotCompleted
        severity: warning
        from: *ksm
        labels: {namespace: photos, job_name: restic-backup-29391240}
        summary: Job is running for too long
        description: Job {namespace}/{job_name} is still running 12h 0m 0s after its start on cluster .
      - name: KubeHpaMaxedOut
        severity: warning
        from: *ksm
        labels: {namespace: web, horizontalpodautoscaler: blog}
        summary: HPA is at its upper limit
        description: HPA {namespace}/{horizontalpodautoscaler} has been unable to add a pod during the past 15 minutes on cluster .
      - name: KubePersistentVolumeFillingUp
        severity: critical
        from: *kubelet
        labels: {namespace: media, persistentvolumeclaim: jellyfin-config}
        value: 2.317%
        summary: PersistentVolume is short of space.
        description: 'The PersistentVolume of {persistentvolumeclaim} in Namespace {namespace}  is down to {value} of its space.'
      - name: KubePersistentVolumeFillingUp
        severity: warning
        from: *kubelet
        summary: PersistentVolume is short of space.
        description: 'At the present rate, the PersistentVolume of {persistentvolumeclaim} in Namespace {namespace}  is going to be full in under four days. So far {value} is unused.'
        alerts:
          - {namespace: media, persistentvolumeclaim: jellyfin-config, value: 12.31%}
          - {namespace: db, persistentvolumeclaim: data-postgres-0, value: 13.9%}
      - name: KubePersistentVolumeInodesFillingUp
        severity: critical
        from: *kubelet
        labels: {namespace: home, persistentvolumeclaim: frigate}
        value: 1.1%
        summary: PersistentVolumeInodes are nearly used up.
        description: 'The PersistentVolume of {persistentvolumeclaim} in Namespace {namespace}  only keeps {value} of its inodes unused.'
      - name: KubePersistentVolumeErrors
        severity: critical
        from: *ksm
        labels: {persistentvolume: pvc-1b7f2d40-5c0e, phase: Failed}
        summary: PersistentVolume is not being created.
        description: 'The persistent volume {persistentvolume}  is in the phase {phase}.'
      - name: KubeNodeNotReady
        severity: warning
        from: *ksm
        labels: {condition: Ready, status: "true"}
        summary: Node takes no pods.
        description: '{node} has taken no pods in the past 15 minutes on cluster .'
        alerts:
          - {node: pi-2}
          - {node: pi-3}
      - name: KubeNodeUnreachable
        severity: warning
        from: *ksm
        labels: {node: pi-2, effect: NoSchedule, key: node.kubernetes.io/unreachable}
        summary: Node is out of contact.
        description: '{node} is out of contact and its pods will be moved elsewhere on cluster .'
      - name: KubeNodeReadinessFlapping
        severity: warning
        labels: {node: pi-2}
        value: '6'
        summary: Node condition goes up and down.
        description: The condition Ready of node {node} has flipped {value} times within 15 minutes on cluster .
      - name: KubeletTooManyPods
        severity: info
        labels: {node: odin}
        value: 96.4%
        summary: Kubelet is nearly full.
        description: Kubelet '{node}' has filled {value} of its places for pods on cluster .
      - name: KubeletServerCertificateExpiration
        severity: warning
        from: *kubelet
        value: 6d 20h 3m 1s
        summary: Kubelet serving certificate runs out soon.
        description: Serving certificate of Kubelet on node {node} expires after another {value} on cluster .
      - name: KubeClientCertificateExpiration
        severity: critical
        labels: {job: apiserver}
        summary: Certificate of a client runs out soon.
        description: A certificate with which some client logs in at the apiserver is valid for under 24.0 hours on cluster .
      - name: KubeAPIDown
        severity: critical
        labels: {job: apiserver}
        summary: Scrape target is missing in Prometheus.
        description: KubeAPI is missing among the scrape targets of Prometheus.
      - name: KubeAPIErrorBudgetBurn
        severity: critical
        labels: {long: 1h, short: 5m}
        summary: The API server fails more requests than its objective allows.
        description: The API server fails more requests than its objective allows on cluster .
      - name: KubeMemoryOvercommit
        severity: warning
        summary: Cluster has promised too much memory.
        value: 1.244G
        description: 'Cluster  has promised its Pods {value} bytes more memory than would remain after the loss of one node.'
      - name: KubeQuotaExceeded
        severity: warning
        from: *ksm
        labels: {namespace: media, resource: requests.memory, resourcequota: default}
        value: 102.4%
        summary: Namespace allowance is overdrawn.
        description: Namespace {namespace} has claimed {value} of its allowance for {resource} on cluster .
      - name: KubeVersionMismatch
        severity: warning
        value: '2'
        summary: Parts of Kubernetes run in unequal versions.
        description: We count {value} unequal versions among the parts of Kubernetes on cluster .
      - name: CPUThrottlingHigh
        severity: info
        labels: {namespace: home, pod: frigate-0, container: frigate}
        value: 41.8%
        summary: Programs often wait for their CPU limit.
        description: '{value} of periods are cut short in namespace {namespace} for container {container} in pod {pod} on cluster .'
      - name: TargetDown
        severity: warning
        labels: {job: node-exporter, namespace: monitoring, service: kps-prometheus-node-exporter}
        value: '33.33'
        summary: Some scrapes get no answer.
        description: '{value}% of the scrapes of {job}/{service} in {namespace} namespace get no answer.'
      - name: ConfigReloaderSidecarErrors
        severity: warning
        from: *prometheus
        summary: config-reloader helper has applied no change in 10m
        description: Trouble was logged when the helper of {pod} tried to apply new settings in {namespace} namespace. Until that is mended, the program in {pod} goes on with the settings that it had.

  - name: Hosts (node-exporter mixin)
    alerts:
      - name: NodeFilesystemSpaceFillingUp
        severity: warning
        from: *node-exporter
        labels: {device: /dev/sda2, fstype: ext4, mountpoint: /var/lib}
        value: '12.03'
        summary: Filesystem is likely to be completely full in under 24 hours.
        description: Filesystem on {device}, mounted on {mountpoint}, at {instance} is down to {value}% of its space and keeps growing.
      - name: NodeFilesystemAlmostOutOfSpace
        severity: critical
        from: *node-exporter
        labels: {fstype: ext4}
        summary: Filesystem is over 97% full.
        description: Filesystem on {device}, mounted on {mountpoint}, at {instance} is down to {value}% of its space.
        alerts:
          - {device: /dev/sda2, mountpoint: /, value: '2.61'}
          - {device: /dev/mapper/data-srv, mountpoint: /srv, value: '1.08'}
          - {device: /dev/mmcblk0p2, mountpoint: /, value: '2.9', instance: "192.168.1.22:9100", node: pi-2}
      - name: NodeFilesystemFilesFillingUp
        severity: critical
        from: *alone
        labels: {device: /dev/sda2, fstype: ext4, mountpoint: /}
        value: '3.50'
        summary: Filesystem is likely to have used its last inode in under 4 hours.
        description: Filesystem on {device}, mounted on {mountpoint}, at {instance} is down to {value}% of its inodes and loses more quickly.
      - name: NodeNetworkReceiveErrs
        severity: warning
        from: *node-exporter
        labels: {device: enp1s0}
        value: '240'
        summary: Network interface is getting damaged packets.
        description: '{instance} interface {device} has counted {value} damaged packets within two minutes.'
      - name: NodeNetworkInterfaceFlapping
        severity: warning
        from: *node-exporter
        labels: {device: enp1s0}
        summary: Network interface is losing its link again and again
        description: Network interface "{device}" losing its link repeatedly, says node-exporter {namespace}/{pod}
      - name: NodeHighNumberConntrackEntriesUsed
        severity: warning
        from: *node-exporter
        value: 81.2%
        summary: Table of tracked connections is nearly full.
        description: '{instance} {value} of the table of connections is taken.'
      - name: NodeTextFileCollectorScrapeError
        severity: warning
        from: *node-exporter
        summary: Node Exporter textfile folder has an unreadable file.
        description: Node Exporter textfile folder on {instance} has an unreadable file.
      - name: NodeClockSkewDetected
        severity: warning
        from: *node-exporter
        summary: Clock wrong.
        description: Clock at {instance} is off by over 0.05s. Look at the time service of this machine.
      - name: NodeClockNotSynchronising
        severity: warning
        from: *node-exporter
        summary: Clock without a time source.
        description: Clock at {instance} is following no time source. Start a time service on this machine.
        alerts:
          - {node: pi-1, instance: "192.168.1.21:9100"}
          - {node: pi-2, instance: "192.168.1.22:9100"}
          - {node: pi-3, instance: "192.168.1.23:9100"}
      - name: NodeRAIDDegraded
        severity: critical
        from: *node-exporter
        labels: {device: md0}
        summary: RAID Array is missing a disk.
        description: RAID array '{device}' at {instance} is running with fewer disks than it was built with. No spare is left that could take the place of the lost one.
      - name: NodeRAIDDiskFailure
        severity: warning
        from: *node-exporter
        labels: {device: md0, state: failed}
        summary: Broken member in a RAID set.
        description: One member or more of a RAID set at {instance} broke. Set '{device}' probably needs a new disk.
      - name: NodeFileDescriptorLimit
        severity: critical
        from: *node-exporter
        value: '91.00'
        summary: Kernel will soon refuse to open more files.
        description: Table of open files at {instance} is {value}% full.
      - name: NodeCPUHighUsage
        severity: info
        from: *node-exporter
        value: '97.12'
        summary: Busy processors.
        description: Processor time at {instance} has stayed over 90% during 15 minutes, and is now {value}%.
      - name: NodeSystemSaturation
        severity: warning
        from: *node-exporter
        value: '3.10'
        summary: Machine overloaded, many tasks wait for a core.
        description: Machine load for each core at {instance} has stayed over 2 during 15 minutes, and is now {value}. Programs on such a machine answer slowly or not at all.
      - name: NodeMemoryHighUtilization
        severity: warning
        from: *node-exporter
        value: '93.40'
        summary: Host is short of memory.
        description: Memory is scarce at {instance}, has stayed over 90% during 15 minutes, and is now {value}% used.
      - name: NodeDiskIOSaturation
        severity: warning
        from: *node-exporter
        labels: {device: sda}
        value: '14.20'
        summary: Disk requests are piling up.
        description: Disk requests (aqu-sq) are piling up on {device} at {instance}, have stayed over 10 during 30 minutes, and are now {value}. The disk probably cannot keep up.
      - name: NodeSystemdServiceFailed
        severity: warning
        from: *node-exporter
        labels: {state: failed, type: simple}
        summary: Systemd service has stopped with an error.
        description: Systemd service {name} has stopped with an error at {instance}
        alerts:
          - {name: nfs-server.service}
          - {name: smartd.service}
      - name: NodeSystemdServiceCrashlooping
        severity: warning
        from: *node-exporter
        labels: {name: zigbee2mqtt.service}
        summary: Systemd service keeps starting again, perhaps after crashes.
        description: Systemd service {name} has started again and again at {instance} for about 15 minutes. Read its journal to see why it ends.
      - name: NodeBondingDegraded
        severity: warning
        from: *node-exporter
        labels: {master: bond0}
        summary: Bonding interface has lost a link.
        description: Bonding interface {master} on {instance} is working with fewer links than it was given.

  - name: Hosts (Awesome Prometheus alerts)
    alerts:
      - name: HostOutOfDiskSpace
        severity: critical
        from: *alone
        labels: {device: /dev/sda2, fstype: ext4, mountpoint: /var, nodename: odin}
        value: '7.316521'
        summary: Host short of storage (instance {instance})
        description: "Disk is nearly used up (< 10% unused)\n  VALUE = {value}\n  LABELS = map[device:/dev/sda2 fstype:ext4]"
      - name: HostOutOfMemory
        severity: warning
        from: *alone
        labels: {nodename: odin}
        value: '6.2'
        summary: Host short of RAM (instance {instance})
        description: "Node RAM is nearly used up (< 10% unused)\n  VALUE = {value}\n  LABELS = map[instance:192.168.1.12:9100 job:node]"
      - name: HostHighCpuLoad
        severity: warning
        from: *alone
        value: '88.1'
        summary: Host very busy (instance {instance})
        description: "Processor time is > 80%\n  VALUE = {value}\n  LABELS = map[instance:192.168.1.12:9100]"
      - name: HostOomKillDetected
        severity: warning
        from: *alone
        value: '1'
        summary: Host ended a process for lack of RAM (instance {instance})
        description: "Process ended for lack of RAM\n  VALUE = {value}\n  LABELS = map[instance:192.168.1.12:9100 job:node]"
      - name: HostSystemdServiceCrashed
        severity: warning
        from: *alone
        labels: {name: nfs-server.service, state: failed}
        value: '1'
        summary: Host with a broken unit (instance {instance})
        description: "systemd service {name} went down\n  VALUE = {value}\n  LABELS = map[instance:192.168.1.12:9100 job:node]"
      - name: HostPhysicalComponentTooHot
        severity: warning
        from: *alone
        labels: {chip: platform_coretemp_0, sensor: temp1}
        value: '84'
        summary: Host sensor over its limit (instance {instance})
        description: "Heat sensor over its limit\n  VALUE = {value}\n  LABELS = map[chip:platform_coretemp_0]"
      - name: InstanceDown
        severity: critical
        from: *alone
        summary: Instance {instance} silent
        description: '{instance} of job {job} has answered no scrape in over 5 minutes.'
        alerts:
          - {instance: "192.168.1.21:9100"}
          - {instance: "192.168.1.22:9100"}
      - name: ContainerKilled
        severity: warning
        labels: {job: cadvisor, instance: "odin:8080", name: jellyfin, image: "jellyfin/jellyfin:10.11", id: /docker/4f1c}
        value: '71'
        summary: Container gone (instance {instance})
        description: "A container is no longer seen\n  VALUE = {value}\n  LABELS = map[id:/docker/4f1c image:jellyfin]"
      - name: ApcUpsAcInputOutage
        severity: warning
        labels: {job: apcupsd, instance: "odin:9162", ups_name: rack}
        value: 2m 10s
        summary: APC UPS without mains (instance {instance})
        description: "Battery in use (for {value})\n  VALUE = 0\n  LABELS = map[instance:odin:9162 job:apcupsd]"

  - name: Prometheus and Alertmanager
    alerts:
      - name: PrometheusRuleFailures
        severity: critical
        from: *prometheus
        labels: {rule_group: /etc/prometheus/rules/home.yaml;home}
        value: '12'
        summary: Prometheus cannot compute some rules.
        description: Prometheus {namespace}/{pod} has given up on {value} rules within 5m.
      - name: PrometheusNotIngestingSamples
        severity: warning
        from: *prometheus
        summary: Prometheus is storing no new data.
        description: Prometheus {namespace}/{pod} is storing no new data.
      - name: PrometheusRemoteStorageFailures
        severity: critical
        from: *prometheus
        labels: {remote_name: mimir, url: "https://mimir.example.org/api/v1/push"}
        value: '7.2'
        summary: Prometheus cannot hand its data to the remote store.
        description: Prometheus {namespace}/{pod} did not get {value}% of its data through to {remote_name}:{url}
      - name: PrometheusOperatorReconcileErrors
        severity: warning
        labels: {namespace: monitoring, controller: alertmanager}
        value: 25%
        summary: Objects are not brought up to date.
        description: '{value} of the updates by the {controller} controller in {namespace} namespace went wrong.'
      - name: AlertmanagerFailedReload
        severity: critical
        from: *alertmanager
        summary: Reading new settings into an Alertmanager went wrong.
        description: New settings were refused, and the old ones kept, by {namespace}/{pod}.
      - name: AlertmanagerFailedToSendAlerts
        severity: warning
        from: *alertmanager
        labels: {integration: email}
        value: 50%
        summary: An Alertmanager instance cannot deliver messages.
        description: Alertmanager {namespace}/{pod} did not deliver {value} of its messages by {integration}.
      - name: AlertmanagerClusterDown
        severity: critical
        labels: {job: kps-alertmanager, namespace: monitoring, service: kps-alertmanager}
        value: 50%
        summary: No majority of the Alertmanagers that work together is running at present.
        description: '{value} of the Alertmanagers that make up {job} were running for under half of the past 5m.'

  - name: etcd
    alerts:
      - name: etcdNoLeader
        severity: critical
        labels: {job: etcd, instance: "192.168.1.21:2381"}
        summary: etcd election without a winner.
        description: 'etcd group "{job}": voter {instance} knows no winner.'
      - name: etcdMembersDown
        severity: warning
        labels: {job: etcd}
        value: '1'
        summary: etcd voters are missing.
        description: 'etcd group "{job}": voters are missing ({value}).'
      - name: etcdHighFsyncDurations
        severity: warning
        labels: {job: etcd, instance: "192.168.1.21:2381", node: pi-1}
        value: '0.7123840000000001'
        summary: etcd waits too long for its 1% slowest writes.
        description: 'etcd group "{job}": the 1% slowest writes take {value}s on etcd voter {instance}.'
      - name: etcdDatabaseQuotaLowSpace
        severity: critical
        labels: {job: kube-etcd, instance: "192.168.1.21:2381", namespace: kube-system, pod: etcd-pi-1, service: kps-kube-etcd}
        summary: etcd storage is nearly at its limit.
        description: 'etcd group "{job}": the data of etcd voter {instance} come close to the allowed size, so compact them or allow more, because a full store accepts no further change.'

  - name: Probes (blackbox exporter)
    alerts:
      - name: ProbeFailed
        severity: critical
        from: *blackbox
        labels: {node: odin}
        alerts:
          - {instance: "https://jellyfin.example.org/health"}
          - {instance: "https://photos.example.org"}
      - name: BlackboxProbeFailed
        severity: critical
        from: *blackbox
        labels: {instance: "https://photos.example.org"}
        value: '0'
        summary: Check from outside unsuccessful (instance {instance})
        description: "Check unsuccessful\n  VALUE = {value}\n  LABELS = map[instance:https://photos.example.org job:blackbox]"
      - name: BlackboxProbeFailed
        severity: critical
        from: *blackbox
        labels: {instance: 192.168.1.1, module: icmp}
        value: '0'
        summary: Check from outside unsuccessful (instance {instance})
        description: "Check unsuccessful\n  VALUE = {value}\n  LABELS = map[instance:192.168.1.1 job:blackbox]"
      - name: BlackboxProbeHttpFailure
        severity: critical
        from: *blackbox
        labels: {instance: "https://photos.example.org"}
        value: '502'
        summary: Check from outside gets an error page (instance {instance})
        description: "Response is outside 200-399\n  VALUE = {value}\n  LABELS = map[instance:https://photos.example.org]"
      - name: BlackboxSslCertificateWillExpireSoon
        severity: warning
        from: *blackbox
        value: '12.4'
        summary: Checked site with a certificate near its end (instance {instance})
        description: "TLS validity ends in under 20 days\n  VALUE = {value}\n  LABELS = map[job:blackbox]"
        alerts:
          - {instance: "https://jellyfin.example.org"}
          - {instance: "https://photos.example.org"}
          - {instance: "https://git.example.org:8443/explore"}
          - {instance: "https://home.example.org"}
      - name: EndpointDown
        severity: critical
        labels: {job: prometheus-blackbox-exporter, instance: "https://jellyfin.example.org", target: jellyfin, namespace: monitoring, pod: prometheus-blackbox-exporter-6f7d9c5b84-k2x7w, service: prometheus-blackbox-exporter, container: blackbox-exporter}
        summary: Endpoint {instance} silent

  - name: Certificates (cert-manager, Traefik)
    alerts:
      - name: CertManagerCertExpirySoon
        severity: warning
        labels: {namespace: cert-manager, exported_namespace: media}
        summary: The cert `{name}` is valid for {value} more, and its renewal is overdue.
        description: Browsers will refuse the site behind this cert after {value}. Programs that connect to it will get errors in {value}.
        alerts:
          - {name: jellyfin-tls, value: 6d 3h 0m 0s}
          - {name: photos-tls, value: 6d 5h 11m 2s}
      - name: CertManagerCertNotReady
        severity: critical
        labels: {namespace: cert-manager, exported_namespace: media, name: jellyfin-tls, condition: "False"}
        summary: The cert `{name}` cannot be used yet.
        description: No usable version of this certificate has existed in the past 10m. While an older one is still valid, the proxy _may_ go on presenting that one.
      - name: CertManagerAbsent
        severity: critical
        labels: {job: cert-manager}
        summary: Cert Manager is missing among the scrape targets.
        description: Nothing issues or renews a certificate for as long as cert-manager isn't running.
      - name: Cert-managerCertificateExpiringSoon
        severity: warning
        labels: {job: cert-manager, instance: "10.1.2.30:9402", container: cert-manager, service: cert-manager, endpoint: metrics, namespace: cert-manager, pod: cert-manager-7c8f6d5b49-q9d2x, exported_namespace: media, name: jellyfin-tls, issuer_name: letsencrypt}
        value: '1.6e+06'
        summary: Cert-Manager validity near its end (instance {instance})
        description: "The certificate {name} is valid for under 21 days.\n  VALUE = {value}\n  LABELS = map[name:jellyfin-tls]"
      - name: TraefikTLSCertificatesExpiringSoon
        severity: warning
        labels: {sans: home.example.org}
        value: '12'
        summary: A certificate that Traefik presents is near its end.
        description: The shortest validity among the certificates that Traefik presents is {value} days, for {sans}, and so lies between 7 and 14 days from now.
      - name: TraefikHighHttp5xxErrorRateService
        severity: critical
        labels: {exported_service: media-jellyfin-8096@kubernetes, job: traefik, instance: "10.1.2.40:9100", namespace: traefik, pod: traefik-6c5b7d9f48-8xz4k, service: traefik-metrics}
        value: '11.2'
        summary: Traefik gets many 5xx from a backend (instance {instance})
        description: "Traefik backend answers with 5xx in over 5%\n  VALUE = {value}\n  LABELS = map[service:media-jellyfin-8096]"

  - name: GitOps (Flux, Argo CD, Sealed Secrets)
    alerts:
      - name: ReconciliationFailure
        severity: warning
        summary: Sync unsuccessful.
        message: '{kind} {namespace}/{name} sync has gone wrong repeatedly.'
        alerts:
          - {kind: Kustomization, namespace: flux-system, name: apps}
          - {kind: HelmRelease, namespace: media, name: jellyfin}
      - name: FluxReconciliationFailure
        severity: warning
        labels: {kind: HelmRelease, exported_namespace: media, name: jellyfin}
        message: Flux object has been in a bad state for over 5m
        description: '{kind} {exported_namespace}/{name} sync has gone wrong again and again during the past ten minutes.'
      - name: FluxKustomizationFailure
        severity: warning
        from: *ksm
        labels: {customresource_kind: Kustomization, exported_namespace: flux-system, name: apps, ready: "False"}
        value: '1'
        summary: Flux Object Not Applied (instance {instance})
        description: "The {customresource_kind} '{name}' in namespace {exported_namespace} was not applied.\n  VALUE = {value}\n  LABELS = map[]"
      - name: ArgoCdAppOutOfSync
        severity: warning
        labels: {job: argocd-metrics, dest_server: "https://kubernetes.default.svc", project: default, sync_status: OutOfSync}
        summary: An ArgoCD Application Differs From Git.
        description: The application {dest_server}/{project}/{name} has differed from its repository, as {sync_status}, during 15m.
        alerts:
          - {name: jellyfin}
          - {name: photos}
      - name: ArgoCdAppUnhealthy
        severity: warning
        labels: {job: argocd-metrics, dest_server: "https://kubernetes.default.svc", project: default, name: jellyfin, health_status: Degraded}
        summary: An ArgoCD Application Works Badly.
        description: The application {dest_server}/{project}/{name} has reported its own condition as {health_status} during 15m.
      - name: ArgocdServiceNotSynced
        severity: warning
        labels: {job: argocd-metrics, instance: "10.1.2.50:8082", container: argocd-metrics, service: argocd-metrics, endpoint: metrics, namespace: argocd, pod: argocd-application-controller-0, project: default, name: jellyfin}
        value: '1'
        summary: ArgoCD workload behind Git (instance {instance})
        description: "Service {name} under argo differs from its repository.\n  VALUE = {value}\n  LABELS = map[name:jellyfin]"
      - name: SealedSecretsUnsealErrorHigh
        severity: warning
        labels: {namespace: kube-system, reason: unseal}
        summary: Sealed Secrets Often Not Opened
        description: Many attempts to open Sealed Secrets in {namespace} namespace went wrong.

  - name: Storage and backups (Velero, MinIO, Longhorn, OpenEBS, ZFS, S.M.A.R.T.)
    alerts:
      - name: VeleroBackupFailures
        severity: warning
        value: 100%
        message: Velero plan {schedule} has lost {value} of its runs.
        alerts:
          - {schedule: daily-media}
          - {schedule: daily-db}
      - name: VeleroUnsuccessfulBackup
        severity: warning
        labels: {job: velero, instance: "10.1.2.60:8085", container: velero, service: velero, endpoint: metrics, namespace: velero, pod: velero-5d8c7b6f94-2kq7w, schedule: daily-media}
        summary: Velero run of the plan {schedule} made no copy.
        description: Velero made no copy for {schedule}.
      - name: MinioClusterDiskOffline
        severity: critical
        labels: {job: minio, instance: "10.1.2.70:9000", container: minio, service: minio, endpoint: metrics, namespace: minio, pod: minio-0, server: "minio-0:9000"}
        value: '1'
        summary: Minio drive missing (instance {instance})
        description: "Minio is missing a drive\n  VALUE = {value}\n  LABELS = map[server:minio-0:9000]"
      - name: LonghornNodeStorageWarning
        severity: warning
        labels: {job: longhorn-backend, instance: "10.1.2.80:9500", container: longhorn-manager, service: longhorn-backend, endpoint: manager, namespace: longhorn-system, pod: longhorn-manager-9fj2k, node: pi-1}
        summary: Room for replicas is short.
        description: '{node} has given 74% of its room to replicas.'
      - name: LonghornVolumeStatusWarning
        severity: warning
        labels: {job: longhorn-backend, instance: "10.1.2.80:9500", service: longhorn-backend, endpoint: metrics, namespace: longhorn-system, pod: longhorn-manager-9fj2k, container: longhorn-manager, issue: 'Longhorn volume is Degraded.'}
        summary: Longhorn volume {volume} is short of a copy
        description: Longhorn volume {volume} on {node} has lacked a copy during 5 minutes.
        alerts:
          - {volume: pvc-1b7f2d40, node: pi-1, pvc: jellyfin-config, pvc_namespace: media}
          - {volume: pvc-90ac1177, node: pi-2, pvc: data-postgres-0, pvc_namespace: db}
      - name: LonghornVolumeActualSpaceUsedWarning
        severity: warning
        labels: {job: longhorn-backend, instance: "10.1.2.80:9500", container: longhorn-backend, service: longhorn-backend, endpoint: metrics, namespace: longhorn-system, pod: longhorn-manager-9fj2k, volume: pvc-1b7f2d40, node: pi-1, pvc: jellyfin-config, pvc_namespace: media}
        value: '91.20943'
        summary: The data and snapshots of a Longhorn volume take over 90% of its size.
        description: The data and snapshots of Longhorn volume {volume} on {node} have taken {value}% of its size during 5 minutes.
      - name: OpenebsUsedPoolCapacity
        severity: warning
        labels: {job: openebs, instance: "10.1.2.90:9500", container: openebs, service: openebs, endpoint: metrics, namespace: openebs, pod: cstor-pool-7d4f8c6b59-x9k2m, pool: cstor-disk-pool}
        value: '84.1'
        summary: OpenEBS storage nearly full (instance {instance})
        description: "OpenEBS storage filled to over 80%\n  VALUE = {value}\n  LABELS = map[pool:cstor-disk-pool]"
      - name: ZfsPoolOutOfSpace
        severity: warning
        labels: {job: zfs, instance: "odin:9134", pool: tank}
        value: '8.9'
        summary: ZFS storage scarce (instance {instance})
        description: "ZFS pool {pool} is nearly used up (< 10% unused).\n  VALUE = {value}\n  LABELS = map[pool:tank]"
      - name: ZfsOfflinePool
        severity: critical
        from: *alone
        labels: {zpool: tank, state: degraded}
        value: '1'
        summary: ZFS storage not healthy (instance {instance})
        description: "A ZFS zpool has left the state online: {state}.\n  VALUE = {value}\n  LABELS = map[zpool:tank]"
      - name: SmartStatus
        severity: critical
        labels: {job: smartctl, instance: "odin:9633"}
        value: '0'
        summary: SMART verdict (instance {instance})
        description: "Device gives itself a bad SMART verdict on {instance} drive {device}\n  VALUE = {value}\n  LABELS = map[device:sda]"
        alerts:
          - {device: sda}
          - {device: sdc}
      - name: SmartDeviceTemperatureWarning
        severity: warning
        labels: {job: smartctl, instance: "odin:9633", device: nvme0}
        value: '63'
        summary: SMART heat (instance {instance})
        description: "Device heat on {instance} drive {device} above 60°C\n  VALUE = {value}\n  LABELS = map[device:nvme0]"

  - name: Databases and the rest
    alerts:
      - name: PostgresqlDown
        severity: critical
        labels: {job: postgres-exporter, instance: "10.1.2.100:9187", container: postgres-exporter, endpoint: metrics, namespace: db, pod: postgres-exporter-5c9d7f8b64-x8w2q, service: postgres-exporter, server: "postgres:5432"}
        value: '0'
        summary: Postgresql silent (instance {instance})
        description: "Postgresql server takes no connection\n  VALUE = {value}\n  LABELS = map[server:postgres:5432]"
      - name: RedisDown
        severity: critical
        labels: {job: redis, instance: "odin:9121"}
        value: '0'
        summary: Redis silent (instance {instance})
        description: "Redis server takes no connection\n  VALUE = {value}\n  LABELS = map[instance:odin:9121]"
      - name: LokiRequestErrors
        severity: critical
        labels: {job: monitoring/loki, route: loki_api_v1_push, cluster: home}
        value: '14.71'
        summary: Loki refuses many requests.
        description: '{cluster} {job} {route} refuses {value}% of them.'

  - name: Grafana-managed alerts
    alerts:
      - name: Disk is filling up
        labels: {grafana_folder: Home, instance: "odin:9100", mountpoint: /var}
        summary: Disk usage above 90%
      - name: Living room too cold
        labels: {grafana_folder: Home, room: living room}
        summary: ""
      - name: DatasourceNoData
        labels: {rulename: Backup age, datasource_uid: P1809F7CD0C75ACF3, ref_id: A, grafana_folder: Home}
      - name: DatasourceError
        labels: {rulename: Backup age, datasource_uid: P1809F7CD0C75ACF3, ref_id: A, grafana_folder: Home}
        description: 'query A cannot be made: its data source is missing'
      - name: HighTemperature
        severity: warning
        labels: {grafana_folder: Home}
        summary: Temperature above 30 °C
        alerts:
          - {sensor: attic}
          - {sensor: rack}

  - name: Several alerts of one group (Alertmanager groups by namespace)
    alerts:
      - name: KubePodNotReady
        severity: warning
        labels: {namespace: media, pod: jellyfin-0}
        summary: Pod has taken no traffic for over 15 minutes.
        description: Pod {namespace}/{pod} has not passed its readiness check in the past 15 minutes on cluster .
        alerts:
          - {}
          - {alertname: KubeStatefulSetReplicasMismatch, pod: "", statefulset: jellyfin, summary: StatefulSet has more or fewer pods than it asks for., description: ""}
          - {alertname: KubePersistentVolumeFillingUp, severity: critical, pod: "", persistentvolumeclaim: jellyfin-config, value: 1.9%, summary: PersistentVolume is short of space., description: 'The PersistentVolume of {persistentvolumeclaim} in Namespace {namespace}  is down to {value} of its space.'}
