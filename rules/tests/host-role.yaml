# The host role, alone and beside node_exporter. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/hosts.yaml, ../essential/host-health.yaml]
evaluation_interval: 1m

tests:
  - name: seven alerts work from the host role alone
    interval: 1m
    input_series:
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="odin",nodename="odin"}', values: 1x90}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x90}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x90}
      - {series: 'host_filesystem_files{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1000x90}
      - {series: 'host_filesystem_files_free{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 10x90}
      - {series: 'host_network_speed_bytes{job="gjallarhorn-exporter",instance="odin",device="eno1"}', values: 125e6x5 125e5x90}
      - {series: 'host_memory_usable_bytes{job="gjallarhorn-exporter",instance="odin"}', values: 2x90}
      - {series: 'host_memory_size_bytes{job="gjallarhorn-exporter",instance="odin"}', values: 100x90}
      - {series: 'host_oom_kills_total{job="gjallarhorn-exporter",instance="odin"}', values: 0+1x90}
      - {series: 'host_boot_age_seconds{job="gjallarhorn-exporter",instance="odin"}', values: 0+60x15 0+60x15 0+60x15 0+60x50}
    promql_expr_test:
      - {eval_time: 65m, expr: 'count(count by (alertname) (ALERTS) == 1)', exp_samples: [{labels: '{}', value: 7}]}

  - name: with node_exporter too, each fires once
    interval: 1m
    input_series:
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="odin",nodename="odin"}', values: 1x90}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x90}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x90}
      - {series: 'host_filesystem_files{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1000x90}
      - {series: 'host_filesystem_files_free{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 10x90}
      - {series: 'host_network_speed_bytes{job="gjallarhorn-exporter",instance="odin",device="eno1"}', values: 125e6x5 125e5x90}
      - {series: 'host_memory_usable_bytes{job="gjallarhorn-exporter",instance="odin"}', values: 2x90}
      - {series: 'host_memory_size_bytes{job="gjallarhorn-exporter",instance="odin"}', values: 100x90}
      - {series: 'host_oom_kills_total{job="gjallarhorn-exporter",instance="odin"}', values: 0+1x90}
      - {series: 'host_boot_age_seconds{job="gjallarhorn-exporter",instance="odin"}', values: 0+60x15 0+60x15 0+60x15 0+60x50}
      - {series: 'node_uname_info{job="node",instance="odin:9100",nodename="odin"}', values: 1x90}
      - {series: 'node_filesystem_size_bytes{job="node",instance="odin:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x90}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="odin:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x90}
      - {series: 'node_filesystem_files{job="node",instance="odin:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1000x90}
      - {series: 'node_filesystem_files_free{job="node",instance="odin:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 10x90}
      - {series: 'node_network_speed_bytes{job="node",instance="odin:9100",device="eno1"}', values: 125e6x5 125e5x90}
      - {series: 'node_memory_MemAvailable_bytes{job="node",instance="odin:9100"}', values: 2x90}
      - {series: 'node_memory_MemTotal_bytes{job="node",instance="odin:9100"}', values: 100x90}
      - {series: 'node_vmstat_oom_kill{job="node",instance="odin:9100"}', values: 0+1x90}
      - {series: 'node_time_seconds{job="node",instance="odin:9100"}', values: 0+60x90}
      - {series: 'node_boot_time_seconds{job="node",instance="odin:9100"}', values: 0x15 960x15 1920x15 2880x50}
    promql_expr_test:
      - {eval_time: 65m, expr: 'count by (job) (count_over_time(ALERTS{alertname!="HostRebooted"}[2h]))', exp_samples: [{labels: '{job="node"}', value: 7}]}

  - name: a node_exporter that is named by its address dies, and the host role sees the repair
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-2"}', values: 1x60}
      - {series: 'up{job="node",instance="10.0.0.5:9100"}', values: 1x10 0x50}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-2",nodename="pi-2"}', values: 1x60}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x60}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x29 2e10x20}
      - {series: 'node_uname_info{job="node",instance="10.0.0.5:9100",nodename="pi-2"}', values: 1x10 stale}
      - {series: 'node_filesystem_size_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x10 stale}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x10 stale}
    promql_expr_test:
      - {eval_time: 25m, expr: 'count by (alert_state) (gjallarhorn:alert:state{alertname="HostDiskFull"})', exp_samples: [{labels: '{alert_state="fault"}', value: 1}]}
      - {eval_time: 31m, expr: 'count by (alert_state) (gjallarhorn:alert:state{alertname="HostDiskFull"})', exp_samples: [{labels: '{alert_state="healthy"}', value: 1}]}
      - {eval_time: 30m, expr: 'count by (job) (count_over_time(ALERTS{alertname="HostDiskFull"}[1h]))', exp_samples: [{labels: '{job="gjallarhorn-exporter"}', value: 1}]}

  - name: an alert has the name of its host, although a node_exporter with an address sees the fault first
    interval: 1m
    input_series:
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-2",nodename="pi-2"}', values: 1x20}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x20}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 2e10x6 1e9x13}
      - {series: 'node_uname_info{job="node",instance="10.0.0.5:9100",nodename="pi-2"}', values: 1x20}
      - {series: 'node_filesystem_size_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x20}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 2e10x4 1e9x15}
    promql_expr_test:
      - {eval_time: 12m, expr: 'count by (instance) (count_over_time(ALERTS{alertname="HostDiskFull"}[1h]))', exp_samples: [{labels: '{instance="pi-2"}', value: 1}]}

  - name: the texts have the name of the host too, while both see the fault
    interval: 1m
    input_series:
      - {series: 'up{job="gjallarhorn-exporter",instance="pi-2"}', values: 1x20}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-2",nodename="pi-2"}', values: 1x20}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x20}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 2e10x9 1e9x10}
      - {series: 'up{job="node",instance="10.0.0.5:9100"}', values: 1x20}
      - {series: 'node_uname_info{job="node",instance="10.0.0.5:9100",nodename="pi-2"}', values: 1x20}
      - {series: 'node_filesystem_size_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x20}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 2e10x4 1e9x15}
    promql_expr_test:
      - {eval_time: 14m, expr: 'count by (instance) (gjallarhorn:current{alertname="HostDiskFull"})', exp_samples: [{labels: '{instance="pi-2"}', value: 1}]}

  - name: a fault that only such a node_exporter sees rings two minutes later
    interval: 1m
    input_series:
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-2",nodename="pi-2"}', values: 1x20}
      - {series: 'node_uname_info{job="node",instance="10.0.0.5:9100",nodename="pi-2"}', values: 1x20}
      - {series: 'node_filesystem_size_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x20}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 2e10x4 1e9x15}
    promql_expr_test:
      - {eval_time: 12m, expr: 'count by (job) (ALERTS{alertname="HostDiskFull",alertstate="firing"})', exp_samples: [{labels: '{job="node"}', value: 1}]}

  - name: an alert of a node_exporter that is named by its address keeps its labels when the host role comes
    interval: 1m
    input_series:
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-2",nodename="pi-2"}', values: _x15 1x30}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: _x15 3e10x30}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: _x15 1e9x30}
      - {series: 'node_uname_info{job="node",instance="10.0.0.5:9100",nodename="pi-2"}', values: 1x45}
      - {series: 'node_filesystem_size_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x45}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x45}
    promql_expr_test:
      - {eval_time: 40m, expr: 'count by (job) (count_over_time(ALERTS{alertname="HostDiskFull"}[1h]))', exp_samples: [{labels: '{job="node"}', value: 1}]}

  - name: node_exporter is installed while the alert fires, and the host role dies
    interval: 1m
    input_series:
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-2",nodename="pi-2"}', values: 1x20 stale}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x20 stale}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x20 stale}
      - {series: 'node_uname_info{job="node",instance="10.0.0.5:9100",nodename="pi-2"}', values: _x10 1x50}
      - {series: 'node_filesystem_size_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: _x10 3e10x50}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="10.0.0.5:9100",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: _x10 1e9x50}
    promql_expr_test:
      - {eval_time: 40m, expr: 'count by (alert_state) (gjallarhorn:alert:state{alertname="HostDiskFull"})', exp_samples: [{labels: '{alert_state="fault"}', value: 1}]}
      - {eval_time: 40m, expr: 'count by (job) (count_over_time(ALERTS{alertname="HostDiskFull"}[1h]))', exp_samples: [{labels: '{job="gjallarhorn-exporter"}', value: 1}]}

  - name: two hosts with the same hostname are two alerts
    interval: 1m
    input_series:
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-1",nodename="raspberrypi"}', values: 1x60}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="pi-1",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x60}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="pi-1",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x60}
      - {series: 'host_name_info{job="gjallarhorn-exporter",instance="pi-2",nodename="raspberrypi"}', values: 1x60}
      - {series: 'host_filesystem_size_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x60}
      - {series: 'host_filesystem_avail_bytes{job="gjallarhorn-exporter",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x60}
      - {series: 'node_uname_info{job="node",instance="pi-2",nodename="raspberrypi"}', values: 1x60}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 3e10x60}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-2",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 1e9x60}
    promql_expr_test:
      - {eval_time: 10m, expr: 'count by (job) (count_over_time(ALERTS{alertname="HostDiskFull"}[1h]))', exp_samples: [{labels: '{job="gjallarhorn-exporter"}', value: 1}, {labels: '{job="node"}', value: 1}]}

  - name: units for hardware that the host lacks are no fault
    interval: 1m
    input_series:
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",state="failed",name="openipmi.service"}', values: 1x20}
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",state="failed",name="smartmontools.service"}', values: 1x20}
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",state="failed",name="nvmf-autoconnect.service"}', values: 1x20}
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",state="failed",name="nfs-server.service"}', values: 1x20}
    promql_expr_test:
      - {eval_time: 15m, expr: 'count by (name) (ALERTS)', exp_samples: [{labels: '{name="nfs-server.service"}', value: 1}]}

  - name: a file system becomes read-only
    interval: 1m
    input_series:
      - {series: 'host_filesystem_became_readonly{job="gjallarhorn-exporter",instance="odin",device="/dev/sda2",fstype="ext4",mountpoint="/"}', values: 0x4 1x10 0x5}
    alert_rule_test:
      - {alertname: HostDiskReadOnly, eval_time: 9m, exp_alerts: []}
      - alertname: HostDiskReadOnly
        eval_time: 12m
        exp_alerts:
          - exp_labels: {mountpoint: /, instance: odin, job: gjallarhorn-exporter, severity: warning}
            exp_annotations:
              evidence: "fault 720 720 HostDiskReadOnly/warning/gjallarhorn-exporter/odin//\ninterval 60"
              summary: "odin: / has become read-only, nothing is saved there. Copy its data, then read dmesg"
              over: "odin: /, read-only alert cleared"
              action: "Copy what you need before you reboot. Then read `sudo dmesg -T | tail -50`."
              description: Linux stops writing after an error. The disk or SD card may be failing.
              condition: max by (job, instance, mountpoint) (host_filesystem_became_readonly) == 1
              runbook_url: /runbooks/HostDiskReadOnly
      - {alertname: HostDiskReadOnly, eval_time: 17m, exp_alerts: []}

  - name: an array of md lacks a member from the first reading on
    interval: 1m
    input_series:
      - {series: 'host_raid_missing_members{job="e",instance="odin",device="md0"}', values: 1x10}
      - {series: 'host_raid_missing_members{job="e",instance="odin",device="md1"}', values: 0x10}
    alert_rule_test:
      - {alertname: HostRaidDegraded, eval_time: 4m, exp_alerts: []}
      - alertname: HostRaidDegraded
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, job: e, instance: odin, device: md0}
            exp_annotations:
              summary: "odin: RAID md0 lacks 1 disk, the next fault may destroy it. See cat /proc/mdstat"
              over: "odin: RAID md0, missing disk alert cleared"
              action: "See which member is missing: `cat /proc/mdstat`. Unless a recovery runs, check your backup, and add the disk as the runbook says."
              description: "As long as the array works, nothing else shows that a disk has failed."
              runbook_url: "/runbooks/HostRaidDegraded"
              condition: "host_raid_missing_members > 0"
              evidence: "fault 360 360 HostRaidDegraded/warning/e/odin/md0\ninterval 60"

  - name: an input of the mainboard without a sensor does not ring
    interval: 1m
    input_series:
      - {series: 'node_hwmon_temp_celsius{job="node",instance="odin",chip="platform_nct6775_656",sensor="temp6"}', values: 95x15}
      - {series: 'node_hwmon_temp_crit_celsius{job="node",instance="odin",chip="platform_nct6775_656",sensor="temp6"}', values: 100x15}
    alert_rule_test:
      - {alertname: HostTooHot, eval_time: 15m, exp_alerts: []}
