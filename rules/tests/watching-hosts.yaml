# Hosts with several exporters, and other machines at their addresses. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/watching.yaml]
evaluation_interval: 1m

tests:
  - name: a host with several exporters is one alert, whichever scrape fails first
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-router",instance="pi-1"}', values: 1x30}
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-2"}', values: 1 1 0x30}
      - {series: 'up{job="gjallarhorn-exporter-quorum",instance="pi-2"}', values: 1 0x30}
      - {series: 'up{job="gjallarhorn-exporter-backup",instance="pi-2"}', values: 1 1 1 0x30}
      # Only the pod for the quorum is down.
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-3"}', values: 1x30}
      - {series: 'up{job="gjallarhorn-exporter-quorum",instance="pi-3"}', values: 1 0x30}
    promql_expr_test:
      - expr: group by (job, instance) (max_over_time(ALERTS{alertname="ExporterDown"}[20m]))
        eval_time: 20m
        exp_samples:
          - {labels: '{job="gjallarhorn-exporter",instance="pi-2"}', value: 1}
          - {labels: '{job="gjallarhorn-exporter-quorum",instance="pi-3"}', value: 1}

  - name: another machine has got the address of a host with pools, and gives it back
    interval: 1m
    input_series:
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="odin"}', values: 1x100}
      - {series: 'zfs_pool_imported{job="gjallarhorn-exporter",instance="odin",pool="tank"}', values: 1x59 stale _x29 1x10}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="odin",role="zfs"}', values: 1x59 0x29 1x10}
      - {series: 'gjallarhorn_role_active{job="gjallarhorn-exporter",instance="odin",role="zfs"}', values: 1x59 0x29 1x10}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="odin",nodename="odin"}', values: 1x59 stale _x28 1x10}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="odin",nodename="pi-2"}', values: _x60 1x29 stale}
      # Its pool was exported before ZFS was removed.
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="thor"}', values: 1x100}
      - {series: 'zfs_pool_imported{job="gjallarhorn-exporter",instance="thor",pool="usb"}', values: 1x50 stale}
      - {series: 'zfs_pool_removed_timestamp_seconds{job="gjallarhorn-exporter",instance="thor",pool="usb"}', values: _x51 3000x5 stale}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="thor",role="zfs"}', values: 1x59 0x40}
      # Docker names each container anew.
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="nas",nodename="0123456789ab"}', values: 1x59 stale}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="nas",nodename="ba9876543210"}', values: _x60 1x40}
    alert_rule_test:
      - alertname: RoleMissing
        eval_time: 64m
        exp_alerts:
          - exp_labels: {severity: critical, job: gjallarhorn-exporter, instance: odin, role: zfs}
            exp_annotations:
              evidence: "fault 3840 3840 RoleMissing/critical/gjallarhorn-exporter/odin/zfs\ninterval 60"
              summary: "odin: answers without ZFS, its pools are not monitored. Is another machine at its address?"
              over: "odin: missing ZFS alert cleared"
              action: "See which machine answers: `ssh odin hostname`. If it is the right one, run `sudo modprobe zfs` there."
              description: This host had ZFS before, and now its kernel module is not loaded. No pool on it can be used or monitored.
              condition: 'gjallarhorn_role_expected{role="zfs"} == 1 and on (job, instance, role) gjallarhorn_role_active == 0'
              runbook_url: /runbooks/RoleMissing
      - {alertname: HostnameChanged, eval_time: 79m, exp_alerts: []}
      - alertname: HostnameChanged
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, nodename: pi-2}
            exp_annotations:
              evidence: "fault 4800 4800 HostnameChanged/warning/gjallarhorn-exporter/odin/pi-2\ninterval 60"
              summary: "odin: a machine called pi-2 answers at its address now. Check that address"
              over: "odin: changed hostname alert cleared"
              action: "Unless you have renamed the host, give it its address back, and reserve that in your DHCP server."
              description: If this is another machine, the right one is not monitored.
              condition: host_name_info unless topk by (job, instance) (1, count_over_time(host_name_info[1d]))
              runbook_url: /runbooks/HostnameChanged
    promql_expr_test:
      - expr: group by (alertname) (gjallarhorn:alert:state{alert_state="healthy"})
        eval_time: 90m
        exp_samples: [{labels: '{alertname="RoleMissing"}', value: 1}, {labels: '{alertname="HostnameChanged"}', value: 1}]

  - name: a role that only Prometheus remembers is missed, and one that a person has deleted is not
    interval: 1m
    input_series:
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="pi-2"}', values: 1x60}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-2",role="pi"}', values: 1x5 0x55}
      - {series: 'gjallarhorn_role_active{job="gjallarhorn-exporter",instance="pi-2",role="pi"}', values: 1x5 0x55}
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="pi-3"}', values: 1x60}
      - {series: 'gjallarhorn_role_expected{job="gjallarhorn-exporter",instance="pi-3",role="quorum"}', values: 1x12 0x48}
      - {series: 'gjallarhorn_role_active{job="gjallarhorn-exporter",instance="pi-3",role="quorum"}', values: 1x5 0x55}
    promql_expr_test:
      - expr: group by (instance) (ALERTS{alertname="RoleMissing"})
        eval_time: 25m
        exp_samples: [{labels: '{instance="pi-2"}', value: 1}]
      - expr: group by (instance) (ALERTS{alertname="RoleMissing"})
        eval_time: 55m
        exp_samples: [{labels: '{instance="pi-2"}', value: 1}]

  - name: a host with a copy of the SD card is another machine, and a renamed host is not
    interval: 1m
    input_series:
      # pi-2 gets the address of pi-1. Both have one machine-id.
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-1",nodename="pi-1"}', values: 1x59 stale}
      - {series: 'node_conformity_info{job="gjallarhorn-exporter",instance="pi-1",hostname="pi-1",machine_id_hash="a1"}', values: 1x59 stale}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-1",nodename="pi-2"}', values: _x60 1x30}
      - {series: 'node_conformity_info{job="gjallarhorn-exporter",instance="pi-1",hostname="pi-2",machine_id_hash="a1"}', values: _x60 1x30}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-2",nodename="pi-2"}', values: 1x59 stale}
      - {series: 'node_conformity_info{job="gjallarhorn-exporter",instance="pi-2",hostname="pi-2",machine_id_hash="a1"}', values: 1x59 stale}
      # pi-3 gets a name that is nobody else's.
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-3",nodename="pi-3"}', values: 1x59 stale}
      - {series: 'node_conformity_info{job="gjallarhorn-exporter",instance="pi-3",hostname="pi-3",machine_id_hash="b2"}', values: 1x59 stale}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-3",nodename="kiosk"}', values: _x60 1x30}
      - {series: 'node_conformity_info{job="gjallarhorn-exporter",instance="pi-3",hostname="kiosk",machine_id_hash="b2"}', values: _x60 1x30}
    promql_expr_test:
      - expr: group by (instance, nodename) (ALERTS{alertname="HostnameChanged"})
        eval_time: 85m
        exp_samples: [{labels: '{instance="pi-1",nodename="pi-2"}', value: 1}]

  - name: the backup role goes with the last pool, unless it had a target
    interval: 1m
    input_series:
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="odin"}', values: 1x30}
      - {series: 'gjallarhorn_role_active{job="gjallarhorn-exporter",instance="odin",role="backup"}', values: 1x5 stale}
      - {series: 'gjallarhorn_build_info{job="gjallarhorn-exporter",instance="nas"}', values: 1x30}
      - {series: 'gjallarhorn_role_active{job="gjallarhorn-exporter",instance="nas",role="backup"}', values: 1x5 stale}
      - {series: 'backup_target_info{job="gjallarhorn-exporter",instance="nas",target="photos"}', values: 1x5 stale}
    promql_expr_test:
      - expr: group by (instance) (ALERTS{alertname="RoleMissing"})
        eval_time: 20m
        exp_samples: [{labels: '{instance="nas"}', value: 1}]
