# When it rings at night. Critical means: data or the cluster is at risk within hours, and a person can do something now.
# Each test looks at every critical alert of all essential rules. `promtool test rules rules/tests/*.yaml`
rule_files: ["../essential/*.yaml"]
evaluation_interval: 1m

tests:
  # pi-2 goes down after 5 minutes and is back 9 min 45 s later. A fourth Pi has no vote and goes down for good.
  - name: a reboot of one of three voters is not critical
    interval: 15s
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x200}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-1"}', values: 1x200}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-2"}', values: 1x20 0x38 1x140}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-3"}', values: 1x200}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-ui"}', values: 1x20 0x180}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-2",role="zfs"}', values: 0x20 stale _x37 0x140}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-2",role="quorum"}', values: 1x20 stale _x37 1x140}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-ui",role="pi"}', values: 1x20 stale}
      - {series: 'quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 3x200}
      - {series: 'quorum_voters{job="gjallarhorn-exporter",instance="pi-2",cluster="microk8s",backend="dqlite"}', values: 3x20 stale _x37 3x140}
      - {series: 'quorum_voters_online{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 3x20 2x38 3x140}
      - {series: 'quorum_voters_effective{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 3x20 2x38 3x140}
      - {series: 'quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 1x20 0x38 1x140}
      - {series: 'quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 1x20 0x38 1x140}
      - {series: 'quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 1x200}
      - {series: 'quorum_ha{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 1x20 0x38 1x140}
      - {series: 'quorum_ha_reported{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 1x200}
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{severity="critical",alertstate="firing"}[40m]))
        eval_time: 40m
        exp_samples: []
      # Looked at the next day all the same.
      - expr: count by (alertname, instance) (count_over_time(ALERTS{severity="warning",alertstate="firing"}[40m]))
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="ExporterDown",instance="pi-ui"}', value: 1}

  - name: a voter that stays away for ten minutes is critical
    interval: 15s
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x100}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-1"}', values: 1x100}
      - {series: 'quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 3x100}
      - {series: 'quorum_failures_tolerable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 1x3 0x96}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical",alertstate="firing"}', eval_time: 10m45s, exp_samples: []}
      - expr: count by (alertname) (ALERTS{severity="critical",alertstate="firing"})
        eval_time: 11m
        exp_samples: [{labels: '{alertname="QuorumNoTolerance"}', value: 1}]

  # The only voter of a small cluster, or an automatic update of MicroK8s on it.
  - name: a store that stops for five minutes is not critical, one that stays away is
    interval: 15s
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x100}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-1"}', values: 1x100}
      - {series: 'quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="small",backend="dqlite"}', values: 0x3 -1x19 0x76}
      - {series: 'quorum_margin{job="gjallarhorn-exporter",instance="pi-1",cluster="lost",backend="dqlite"}', values: 0x3 -1x95}
    promql_expr_test:
      - {expr: 'ALERTS{severity="critical",alertstate="firing"}', eval_time: 5m45s, exp_samples: []}
      - expr: count by (alertname, cluster) (count_over_time(ALERTS{severity="critical",alertstate="firing"}[24m]))
        eval_time: 24m
        exp_samples: [{labels: '{alertname="QuorumLost",cluster="lost"}', value: 1}]

  - name: a role that is gone and a source that hangs are critical for ZFS only
    interval: 15s
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x100}
      - {series: 'up{job="gjallarhorn-exporter",instance="odin"}', values: 1x100}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="zfs"}', values: 1x100}
      - {series: 'gjallarhorn_role_active{job="gjallarhorn-exporter",instance="odin",role="zfs"}', values: 0x100}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-2",role="quorum"}', values: 1x100}
      - {series: 'gjallarhorn_role_active{job="gjallarhorn-exporter",instance="pi-2",role="quorum"}', values: 0x100}
      - {series: 'gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="odin",role="zfs",source="pool_stats",item=""}', values: 0+15x100}
      - {series: 'gjallarhorn_source_blocked_seconds{job="gjallarhorn-exporter",instance="pi-2",role="pi",source="gencmd",item=""}', values: 0+15x100}
    promql_expr_test:
      - expr: count by (alertname, role, severity) (ALERTS{alertname=~"RoleMissing|SourceBlocked",alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RoleMissing",role="zfs",severity="critical"}', value: 1}
          - {labels: '{alertname="RoleMissing",role="quorum",severity="warning"}', value: 1}
          - {labels: '{alertname="SourceBlocked",role="zfs",severity="critical"}', value: 1}
          - {labels: '{alertname="SourceBlocked",role="pi",severity="warning"}', value: 1}

  # archive has been 96 % full for months. tank gains 0.5 % an hour and would be full before the morning.
  - name: a hot board, one slow voter and one dead way to be told are looked at in the daytime
    interval: 15s
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x100}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-1"}', values: 1x100}
      - {series: 'rpi_temperature_celsius{job="gjallarhorn-exporter",instance="pi-1",sensor="soc"}', values: 90x100}
      - {series: 'quorum_store_writable{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite"}', values: 0x100}
      - {series: 'gjallarhorn_router_oldest_undelivered_seconds{job="gjallarhorn-router",instance="pi-1",target="mail"}', values: 600x100}
      - {series: 'gjallarhorn_router_target_up{job="gjallarhorn-router",instance="pi-1",target="mail"}', values: 0x100}
      - {series: 'gjallarhorn_router_journal_up{job="gjallarhorn-router",instance="pi-1"}', values: 0x100}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertname!="Watchdog",alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="PiTooHot",severity="warning"}', value: 1}
          - {labels: '{alertname="VoterLagging",severity="warning"}', value: 1}
          - {labels: '{alertname="RouterOldestUndelivered",severity="warning"}', value: 1}
          - {labels: '{alertname="RouterTargetDown",severity="warning"}', value: 1}
          - {labels: '{alertname="RouterJournalDown",severity="warning"}', value: 1}

  # The job was renamed in prometheus.yml: somebody sits at the keyboard.
  - name: a job that is gone from the configuration is looked at in the daytime
    interval: 15s
    input_series:
      - {series: 'up{job="node",instance="odin"}', values: 1x100}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertname!="Watchdog",alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ExporterDown",severity="warning"}', value: 1}
          - {labels: '{alertname="RouterDown",severity="warning"}', value: 1}

  - name: a system disk without space is critical, a disk that will fail is looked at in the daytime
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x30}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-1"}', values: 1x30}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-1",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 1000000000x30}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-1",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 31000000000x30}
      - {series: 'smartctl_device_smart_status{job="smartctl",instance="pi-1",device="sda"}', values: 0x30}
      - {series: 'alertmanager_notifications_failed_total{job="alertmanager",instance="pi-1",integration="email"}', values: 0+1x30}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertname!="Watchdog",alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - {labels: '{alertname="HostDiskFull",severity="critical"}', value: 1}
          - {labels: '{alertname="DiskFailing",severity="warning"}', value: 1}
          - {labels: '{alertname="AlertmanagerNotSending",severity="warning"}', value: 1}

  # The clock starts at 1970-01-01 00:00. late has older backups, and so have failed and shrunk; new never had one.
  # pi-2 goes down after 5 minutes. After 25 minutes it is removed from the cluster.
  - name: a voter that is down has no alert about its exporter as well
    interval: 15s
    input_series:
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-1"}', values: 1x200}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-2"}', values: 1x20 0x180}
      - {series: 'quorum_peer_up{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",peer="10.0.0.2:19001",node="pi-2"}', values: 1x20 0x80 stale}
      - {series: 'quorum_member_info{job="gjallarhorn-exporter",instance="pi-1",cluster="microk8s",backend="dqlite",member="2",address="10.0.0.2:19001",node="pi-2",role="voter"}', values: 1x101 stale}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="ExporterDown"}', eval_time: 25m, exp_samples: []}
      - expr: count(ALERTS{alertname="ExporterDown",alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{}', value: 1}]
