# Which alerts explain which others, in Alertmanager's format. The router has these rules built in: it does not announce an alert by
# itself while one that explains it fires, and lists it in the message of that one. Without the router, put them into
# alertmanager.yml. rules/tests/inhibitions.txt is their test.
#
# An alert explains others on the same host and, where both have one, about the same pool.
#
# Only the router knows `__node__` and `__start__` (docs/muting.md). In Alertmanager a rule with `__node__` does nothing, and `__start__`
# is always equal.
inhibit_rules:
  # A pool that is missing, unavailable or suspended explains everything else about it.
  - source_matchers: [alertname="ZfsPoolMissing"]
    target_matchers: [alertname=~"Zfs.*", alertname!="ZfsPoolMissing"]
    equal: [instance, pool]
  - source_matchers: [alertname="ZfsPoolUnavailable"]
    target_matchers: [alertname=~"Zfs.*", alertname!~"ZfsPool(Missing|Unavailable)"]
    equal: [instance, pool]
  - source_matchers: [alertname="ZfsPoolSuspended"]
    target_matchers: [alertname=~"Zfs.*", alertname!~"ZfsPool(Missing|Unavailable|Suspended)"]
    equal: [instance, pool]
  - source_matchers: [alertname="ZfsPoolStalled"]
    target_matchers: [alertname=~"ZfsPoolDegraded|ZfsDeviceErrors|ZfsDiskSlow|ZfsDiskLagging|ZfsResilverStalled|ZfsScrubOverdue|ZfsPoolCapacity"]
    equal: [instance, pool]
  # A suspended or stalled pool holds a kernel lock that blocks the report of every pool on that host.
  - source_matchers: [alertname=~"ZfsPool(Suspended|Stalled)"]
    target_matchers: [alertname=~"Source(Blocked|Stale)", role="zfs"]
    equal: [instance]
  # The more serious alert for the same thing.
  - source_matchers: [alertname="ZfsRedundancyExhausted"]
    target_matchers: [alertname="ZfsPoolDegraded"]
    equal: [instance, pool]
  - source_matchers: [alertname=~"ZfsRedundancyExhausted|ZfsPoolDegraded"]
    target_matchers: [alertname="ZfsDeviceErrors", state="degraded"]
    equal: [instance, pool]
  # Damaged files come from the errors of a disk.
  - source_matchers: [alertname="ZfsDataErrors"]
    target_matchers: [alertname="ZfsDeviceErrors"]
    equal: [instance, pool]
  - source_matchers: [alertname="ZfsPoolFull"]
    target_matchers: [alertname="ZfsPoolFillingUp"]
    equal: [instance, pool]
  - source_matchers: [alertname="ZfsQuotaNearlyFull", persistentvolumeclaim!=""]
    target_matchers: [alertname="VolumeFull"]
    equal: [namespace, persistentvolumeclaim]
  # A read-only pool cannot be scrubbed.
  - source_matchers: [alertname="ZfsPoolReadOnly"]
    target_matchers: [alertname="ZfsScrubOverdue"]
    equal: [instance, pool]
  # What keeps the status of the pools from being read does the same to their datasets.
  - source_matchers: [alertname=~"Source(Blocked|Stale)", role="zfs", source="pool_stats"]
    target_matchers: [alertname="SourceStale", role="zfs", source="datasets"]
    equal: [instance]
  - source_matchers: [alertname="ZfsPoolFull"]
    target_matchers: [alertname="ZfsPoolCapacity"]
    equal: [instance, pool]
  - source_matchers: [alertname="ZfsDeviceErrors"]
    target_matchers: [alertname="ZfsDiskSlow"]
    equal: [instance, pool, vdev]
  - source_matchers: [alertname=~"ZfsDeviceErrors|ZfsDiskSlow"]
    target_matchers: [alertname="ZfsDiskLagging"]
    equal: [instance, pool, vdev]
  # Replace the disk first, scrub later.
  - source_matchers: [alertname=~"ZfsRedundancyExhausted|ZfsPoolDegraded"]
    target_matchers: [alertname="ZfsScrubOverdue"]
    equal: [instance, pool]
  # A weak power supply throttles the CPU, and so does heat.
  - source_matchers: [alertname="PiUnderVoltage"]
    target_matchers: [alertname=~"PiThrottled|PiClockBelowRequested|PiSupplyLow|PiUnderVoltageSinceBoot|PiPsuWeak"]
    equal: [instance]
  - source_matchers: [alertname="PiTooHot"]
    target_matchers: [alertname=~"PiThrottled|PiHot|PiFanStalled|PiClockBelowRequested|PiSoftTempLimit"]
    equal: [instance]
  - source_matchers: [alertname="PiThrottled"]
    target_matchers: [alertname=~"PiHot|PiFanStalled|PiClockBelowRequested|PiSoftTempLimit"]
    equal: [instance]
  # Swap that is on now needs no warning that it will be on after a reboot.
  - source_matchers: [alertname="NodeSwapOn"]
    target_matchers: [alertname="NodeSwapWillReturn"]
    equal: [instance]
  # The optional rule checks the same on every host.
  - source_matchers: [alertname="NodeMemoryCgroupOff"]
    target_matchers: [alertname="NodeNotConform"]
    equal: [instance, check]
  # Without a quorum nothing else about the cluster is known. A datastore that accepts no writes matters more than who is down.
  - source_matchers: [alertname="QuorumLost"]
    target_matchers:
      - alertname=~"QuorumNoTolerance|Ha.*|Voter.*|StoreFrozen|LeaderFlapping|SplitView|RoleTableDiffers|RemovedNodeRunning|GhostMember|DomainNotTolerated"
    equal: [cluster]
  - source_matchers: [alertname="EtcdAlarm"]
    target_matchers: [alertname=~"QuorumNoTolerance|StoreFrozen"]
    equal: [cluster]
  - source_matchers: [alertname="StoreFrozen"]
    target_matchers: [alertname=~"QuorumNoTolerance|HaStatusLies|Voter.*|StoreDiskLow"]
    equal: [cluster]
  # Kubernetes is not ready without its datastore.
  - source_matchers: [alertname=~"QuorumLost|StoreFrozen|EtcdAlarm"]
    target_matchers: [alertname=~"KubernetesDown|ApiServerDown"]
    equal: [cluster]
  - source_matchers: [alertname="KubernetesDown"]
    target_matchers: [alertname="ApiServerDown"]
    equal: [cluster]
  # The kubelet is in the same process as the API server.
  - source_matchers: [alertname="ApiServerDown"]
    target_matchers: [alertname=~"KubeNodeDown|NodeNotReady"]
    equal: [instance]
  - source_matchers: [alertname="VersionSkewUnsupported"]
    target_matchers: [alertname="UpgradeUnfinished"]
    equal: [cluster]
  # One voter is down: one line says so, with its name and what not to do.
  - source_matchers: [alertname="QuorumNoTolerance"]
    target_matchers: [alertname=~"HaStatusLies|Voter.*|DomainNotTolerated"]
    equal: [cluster]
  # Before that: the alert that names the voter explains why the status is wrong.
  - source_matchers: [alertname=~"Voter(Down|Lagging)"]
    target_matchers: [alertname="HaStatusLies"]
    equal: [cluster]
  - source_matchers: [alertname="ExporterDown"]
    target_matchers: [alertname="GhostMember"]
    equal: [instance]
  - source_matchers: [alertname="HaNotEnabled"]
    target_matchers: [alertname="VoterNotPromoted"]
    equal: [cluster]
  - source_matchers: [alertname="VoterLagging"]
    target_matchers: [alertname="StoreDiskLow"]
    equal: [cluster, instance]
  # Why there is no good backup matters more than since when.
  - source_matchers: [alertname=~"Backup(Lost|Empty)"]
    target_matchers: [alertname=~"Backup(Overdue|NeverSucceeded|Shrunk)"]
    equal: [instance, target, item]
  - source_matchers: [alertname=~"Backup(Overdue|NeverSucceeded)"]
    target_matchers: [alertname=~"Backup(Incomplete|TakesTooLong|Shrunk)"]
    equal: [instance, target, item]
  # What is missing matters more than how much, and an empty backup lacks every part.
  - source_matchers: [alertname="BackupPartMissing"]
    target_matchers: [alertname="BackupShrunk"]
    equal: [instance, target, item]
  - source_matchers: [alertname=~"Backup(Lost|Empty)"]
    target_matchers: [alertname="BackupPartMissing"]
    equal: [instance, target, item]
  - source_matchers: [alertname="BackupClaimRecreated"]
    target_matchers: [alertname="BackupPartMissing"]
    equal: [instance, target, part]
  # Why the data has dropped out of this target.
  - source_matchers: [alertname=~"Backup(PartMissing|Lost|Empty|Shrunk|ScheduleRemoved)"]
    target_matchers: [alertname="BackupDataDropped"]
    equal: [instance, target]
  - source_matchers: [alertname="BackupDataDropped"]
    target_matchers: [alertname="BackupMissing"]
    equal: [instance, type, data]
  # What was never seen may be fine.
  - source_matchers: [alertname="BackupUnreadable"]
    target_matchers: [alertname="BackupNeverSucceeded"]
    equal: [instance, target]
  - source_matchers: [alertname="BackupsLeftOut"]
    target_matchers: [alertname="SeriesLeftOut", role="backup"]
    equal: [instance]
  - source_matchers: [alertname="BackupVerifyFailed"]
    target_matchers: [alertname="BackupVerifyOverdue"]
    equal: [instance, target, item]
  # A power cut stops the gateway too. These alerts are about the house and name no host.
  - source_matchers: [alertname=~"MainsLost|UpsBatteryLow"]
    target_matchers: [alertname=~"GatewayDown|InternetDown|DnsDown|WebsiteDown"]
    equal: [instance]
  - source_matchers: [alertname="UpsBatteryLow"]
    target_matchers: [alertname="MainsLost"]
    equal: [ups]
  - source_matchers: [alertname=~"GatewayDown|InternetDown|DnsDown"]
    target_matchers: [alertname="WebsiteDown"]
    equal: [instance]
  - source_matchers: [alertname="GatewayDown"]
    target_matchers: [alertname=~"InternetDown|DnsDown"]
    equal: [instance]
  - source_matchers: [alertname="InternetDown"]
    target_matchers: [alertname="DnsDown"]
    equal: [instance]
  - source_matchers: [alertname="UpsSilent"]
    target_matchers: [alertname="SourceStale", role="house", source="ups"]
    equal: [instance]
  # Without the kernel module there is no pool; without an exporter there is no data.
  - source_matchers: [alertname="RoleMissing", role="zfs"]
    target_matchers: [alertname="ZfsPoolMissing"]
    equal: [instance]
  - source_matchers: [alertname="RoleMissing"]
    target_matchers: [alertname=~"Source.*"]
    equal: [instance, role]
  - source_matchers: [alertname="ExporterDown"]
    target_matchers: [alertname=~"RoleMissing|Source.*"]
    equal: [instance]
  - source_matchers: [alertname=~"Source(Blocked|Lost)"]
    target_matchers: [alertname=~"SourceStale|PiSensorLost|PiSamplerStale"]
    equal: [instance, role, source]
  # The essential alert for what an optional one reported earlier.
  - source_matchers: [alertname="SourceStale"]
    target_matchers: [alertname=~"PiSensorLost|PiSamplerStale"]
    equal: [instance, role, source]
  - source_matchers: [alertname="RouterDown"]
    target_matchers: [alertname=~"Router(OldestUndelivered|TargetDown|JournalDown|DeadLetters)"]
    equal: [instance]
  - source_matchers: [alertname="RouterTargetDown"]
    target_matchers: [alertname="RouterOldestUndelivered"]
    equal: [instance, target]
  # Without data, every alert about something that is absent fires.
  - source_matchers: [alertname="PrometheusNotStoring", severity="critical"]
    target_matchers: [alertname=~"ExporterDown|RouterDown"]
    equal: [instance]
  # ext4 stops writing after an error. The two alerts have different names for the file system.
  - source_matchers: [alertname="DiskErrors"]
    target_matchers: [alertname="HostDiskReadOnly"]
    equal: [instance]
  # A full disk or memory explains what stops because of it.
  - source_matchers: [alertname="HostDiskFull"]
    target_matchers: [alertname="HostDiskFilling"]
    equal: [instance, device]
  - source_matchers: [alertname="HostDiskFull"]
    target_matchers: [alertname=~"KubeNodeEvicting|PrometheusNotStoring", condition!="MemoryPressure"]
    equal: [instance]
  - source_matchers: [alertname="HostOutOfMemory"]
    target_matchers: [alertname="HostMemoryLow"]
    equal: [instance]
  - source_matchers: [alertname=~"Host(OutOfMemory|MemoryLow)"]
    target_matchers: [alertname="KubeNodeEvicting", condition="MemoryPressure"]
    equal: [instance]
  # The kernel counts it, and Kubernetes has the name of the pod.
  - source_matchers: [alertname="AppOutOfMemory"]
    target_matchers: [alertname="HostOutOfMemory"]
    equal: [instance]
  - source_matchers: [alertname="ZfsPoolFull"]
    target_matchers: [alertname="MinioFull"]
    equal: [cluster]
  # The same hardware.
  - source_matchers: [alertname="EccUncorrected"]
    target_matchers: [alertname="EccCorrected"]
    equal: [instance]
  - source_matchers: [alertname="DiskFailing"]
    target_matchers: [alertname="DiskBadSectors"]
    equal: [instance, device]
  # One failing disk is one message: the alert that came first lists the others. A SMART alert that came later has `told_by`. None
  # that has it explains an alert of ZFS, so that no alerts explain each other in a circle.
  - source_matchers: [alertname=~"Smart(DiskFailing|ErrorsGrowing|CableErrors)", told_by="", vdev!=""]
    target_matchers: [alertname=~"Zfs(DeviceErrors|DiskSlow|DiskLagging)"]
    equal: [instance, pool, vdev]
  - source_matchers: [alertname="ZfsDeviceErrors"]
    target_matchers: [alertname=~"Smart.*", told_by="zfs_errors"]
    equal: [instance, pool, vdev]
  - source_matchers: [alertname=~"ZfsPool(Degraded|Suspended|Unavailable)|ZfsRedundancyExhausted"]
    target_matchers: [alertname=~"Smart.*", told_by="zfs_state"]
    equal: [instance, pool]
  - source_matchers: [alertname="SmartDiskFailing"]
    target_matchers: [alertname="SmartErrorsGrowing"]
    equal: [instance, serial, told_by]
  - source_matchers: [alertname="SmartDiskFailing"]
    target_matchers: [alertname=~"Smart(DiskWorn|ReadingOld)"]
    equal: [instance, serial]
  - source_matchers: [alertname="SmartDiskFailing", told_by=""]
    target_matchers: [alertname="SmartErrorsGrowing"]
    equal: [instance, serial]
  - source_matchers: [alertname=~"Smart(DiskFailing|ErrorsGrowing)"]
    target_matchers: [alertname="SmartErrorsOld"]
    equal: [instance, serial]
  # The same disk as smartctl_exporter sees it, whose `instance` may be another one.
  - source_matchers: [alertname="SmartDiskFailing", told_by!="smartctl_exporter"]
    target_matchers: [alertname=~"Disk(Failing|BadSectors)", serial!=""]
    equal: [serial]
  - source_matchers: [alertname="SmartErrorsGrowing", told_by!="smartctl_exporter"]
    target_matchers: [alertname="DiskBadSectors", serial!=""]
    equal: [serial]
  - source_matchers: [alertname="DiskFailing", serial!=""]
    target_matchers: [alertname=~"Smart(DiskFailing|ErrorsGrowing)", told_by="smartctl_exporter"]
    equal: [serial]
  - source_matchers: [alertname="DiskBadSectors", serial!=""]
    target_matchers: [alertname="SmartErrorsGrowing", told_by="smartctl_exporter"]
    equal: [serial]
  - source_matchers: [alertname="PiTooHot"]
    target_matchers: [alertname="HostTooHot"]
    equal: [instance]
  - source_matchers: [alertname="PiUnderVoltage"]
    target_matchers: [alertname="HostRebootLoop"]
    equal: [instance]
  # A host that is down. It does not explain AppDown: an app that did not start on another node is news, and a node may be down for weeks.
  - source_matchers: [alertname="ExporterDown"]
    target_matchers: [alertname=~"KubeNodeDown|NodeNotReady|ScrapeFailing"]
    equal: [instance]
  - source_matchers: [alertname="KubeNodeDown"]
    target_matchers: [alertname=~"NodeNotReady|ScrapeFailing"]
    equal: [instance]
  - source_matchers: [alertname="AppDown"]
    target_matchers: [alertname="AppUpdateFailed"]
    equal: [namespace, app]
  # What needs the internet.
  - source_matchers: [alertname=~"GatewayDown|InternetDown|DnsDown"]
    target_matchers: [alertname=~"CertificateNotRenewed|ClusterDnsFailing|FluxStuck|ArgoAppStuck|HostClockNotSynced"]
    equal: [cluster]
  # One sick node is one message, whoever reports it. Alerts that are not of this project are those of kube-prometheus-stack.
  - source_matchers: [alertname=~"QuorumNoTolerance|VoterDown|GhostMember|ExporterDown", __node__!=""]
    target_matchers: [alertname=~"NodeNotReady|KubeNode(Down|NotReady|Unreachable)|ScrapeFailing"]
    equal: [__node__]
  - source_matchers: [alertname=~"ApiServerDown|NodeNotReady|KubeNodeDown", __node__!=""]
    target_matchers: [alertname=~"KubeNode(NotReady|Unreachable)"]
    equal: [__node__]
  - source_matchers:
      - alertname=~"QuorumNoTolerance|VoterDown|GhostMember|ApiServerDown|NodeNotReady|KubeNode(Down|NotReady|Unreachable)"
      - __node__!=""
    target_matchers:
      - alertname=~"KubeNodeReadinessFlapping|Kubelet(PlegDurationHigh|PodStartUpLatencyHigh)"
    equal: [__node__]
  - source_matchers: [alertname=~"QuorumNoTolerance|VoterDown|GhostMember", __node__!=""]
    target_matchers: [alertname="SourceStale", role="quorum"]
    equal: [__node__]
  - source_matchers: [alertname=~"QuorumNoTolerance|VoterDown", __node__!=""]
    target_matchers: [alertname=~"ExporterDown|ApiServerDown"]
    equal: [__node__]
  # The other way round, too. Of two alerts that explain each other, the first keeps its message.
  - source_matchers: [alertname="ExporterDown", severity="critical", __node__!=""]
    target_matchers: [alertname=~"QuorumNoTolerance|VoterDown"]
    equal: [__node__]
  - source_matchers: [alertname="KubeNodeNotReady", __node__!=""]
    target_matchers: [alertname=~"NodeNotReady|KubeNodeDown|KubeNodeUnreachable"]
    equal: [__node__]
  - source_matchers: [alertname=~"ApiServerDown|NodeNotReady", __node__!=""]
    target_matchers: [alertname="KubeNodeDown"]
    equal: [__node__]
  # These name no node, and fire for as long as any is down.
  - source_matchers:
      - alertname=~"QuorumNoTolerance|VoterDown|GhostMember|ApiServerDown|NodeNotReady|KubeNode(Down|NotReady|Unreachable)"
      - __node__!=""
    target_matchers: [alertname=~"KubeDaemonSet(RolloutStuck|MisScheduled|NotScheduled)|Kube(API|let)InstanceUnreachable"]
    equal: []
  - source_matchers:
      - alertname=~"QuorumNoTolerance|VoterDown|GhostMember|ApiServerDown|NodeNotReady|KubeNode(Down|NotReady|Unreachable)"
      - __node__!=""
    target_matchers:
      - alertname="TargetDown"
      - job=~"apiserver|kubelet|kube-(proxy|scheduler|controller-manager)|.*(node|gjallarhorn)-exporter"
    equal: []
  - source_matchers: [alertname="ExporterDown"]
    target_matchers: [alertname="TargetDown"]
    equal: [job]
  # These may be about its pods. One that begins much later has another cause.
  - source_matchers:
      - alertname=~"QuorumNoTolerance|VoterDown|GhostMember|ApiServerDown|NodeNotReady|KubeNode(Down|NotReady|Unreachable)"
      - __node__!=""
    target_matchers:
      - alertname=~"Kube(PodNotReady|(Deployment|StatefulSet)ReplicasMismatch|DeploymentRolloutStuck|PdbNotEnoughHealthyPods|AggregatedAPI.*|ClientErrors|(CPU|Memory)Overcommit)"
    equal: [__start__]
  - source_matchers:
      - alertname=~"QuorumNoTolerance|VoterDown|GhostMember|ApiServerDown|NodeNotReady|KubeNode(Down|NotReady|Unreachable)"
      - __node__!=""
    target_matchers: [alertname="TargetDown", namespace!=""]
    equal: [__start__]
  # A target that is named by its address may be on that node.
  - source_matchers:
      - alertname=~"QuorumNoTolerance|VoterDown|GhostMember|ApiServerDown|NodeNotReady|KubeNode(Down|NotReady|Unreachable)"
      - __node__!=""
    target_matchers: [alertname="ScrapeFailing", 'instance=~"[0-9.]+:[0-9]+"']
    equal: [__start__]
  # What needs the API of Kubernetes.
  - source_matchers: [alertname=~"KubernetesDown|QuorumLost|StoreFrozen"]
    target_matchers:
      - alertname=~"Kube(API.*|AggregatedAPI.*|ClientErrors|letDown|SchedulerDown|ControllerManagerDown|StateMetrics(List|Watch)Errors)|Prometheus(Operator.*Errors|KubernetesListWatchFailures)"
    equal: [__start__]
  - source_matchers: [alertname=~"KubernetesDown|QuorumLost|StoreFrozen"]
    target_matchers: [alertname=~"TargetDown|ScrapeFailing", job=~"apiserver|kube.*|.*(node|gjallarhorn)-exporter"]
    equal: [__start__]
  - source_matchers: [alertname="KubernetesDown"]
    target_matchers: [alertname="CertExpiring", file="server.crt"]
    equal: [cluster]
