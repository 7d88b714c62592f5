# Disks of hosts. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/hosts.yaml]
evaluation_interval: 1m

tests:
  - name: the disk of the system is almost full
    interval: 1m
    input_series:
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-2:9100",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 3221225472x5 1610612736x20 9663676416x60}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-2:9100",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 31138512896x200}
      # The same disk, mounted a second time.
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-2:9100",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/var/snap"}', values: 3221225472x5 1610612736x20 9663676416x60}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-2:9100",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/var/snap"}', values: 31138512896x200}
    alert_rule_test:
      - {alertname: HostDiskFull, eval_time: 10m, exp_alerts: []}
      - alertname: HostDiskFull
        eval_time: 12m
        exp_alerts:
          - exp_labels: {device: "/dev/mmcblk0p2", instance: "pi-2:9100", job: node, severity: critical}
            exp_annotations:
              evidence: "fault 720 720 HostDiskFull/critical/node/pi-2:9100//dev/mmcblk0p2\ninterval 60"
              summary: "pi-2: the system disk is 95 % full, only 1.5 GiB left. Delete files before programs fail"
              subjects: "/"
              <<: &host_disk_full
                over: "pi-2: full disk alert cleared"
                action: >-
                  Find what is large: `sudo du -xh -t 10M / | sort -h | tail -20`. The runbook says what is safe to delete.
                description: >-
                  Databases and logs cannot write to a full disk. MicroK8s stops pods
                  when less than 1 GiB is free.
                condition: '(node_filesystem_avail_bytes or host_filesystem_avail_bytes) < 2 * 2^30 and 100 * gjallarhorn:term:free_part < 10'
                runbook_url: "/runbooks/HostDiskFull"
      - {alertname: HostDiskFull, eval_time: 45m, exp_alerts: []}

  - name: none of these is a system disk that is full
    interval: 1m
    input_series:
      # Films, the volume of an app, the boot partition, and a card of 8 GB with a fifth of it free.
      - {series: 'node_filesystem_avail_bytes{job="node",instance="odin",device="/dev/sdc1",fstype="ext4",mountpoint="/srv/films"}', values: 1073741824x200}
      - {series: 'node_filesystem_size_bytes{job="node",instance="odin",device="/dev/sdc1",fstype="ext4",mountpoint="/srv/films"}', values: 7516192768000x200}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="odin",device="/dev/zd0",fstype="ext4",mountpoint="/var/snap/microk8s/common/var/lib/kubelet/pods/0d1c/volumes/kubernetes.io~csi/pvc-1/mount"}', values: 1073741824x200}
      - {series: 'node_filesystem_size_bytes{job="node",instance="odin",device="/dev/zd0",fstype="ext4",mountpoint="/var/snap/microk8s/common/var/lib/kubelet/pods/0d1c/volumes/kubernetes.io~csi/pvc-1/mount"}', values: 21474836480x200}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-2",device="/dev/mmcblk0p1",fstype="vfat",mountpoint="/boot/firmware"}', values: 209715200x200}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-2",device="/dev/mmcblk0p1",fstype="vfat",mountpoint="/boot/firmware"}', values: 536870912x200}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-3",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 1503238553x200}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-3",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 7516192768x200}
    alert_rule_test:
      - {alertname: HostDiskFull, eval_time: 2h, exp_alerts: []}

  - name: a disk says that it is failing
    interval: 1m
    input_series:
      - {series: 'smartctl_device_smart_status{job="smartctl",instance="odin:9633",device="sdb"}', values: 1x5 0x54}
      - {series: 'smartctl_device{job="smartctl",instance="odin:9633",device="sdb",model_name="WDC WD40EFRX-68N32N0",serial_number="WD-WCC7K0003"}', values: 1x60}
      # An NVMe disk that is only hot, one that has become read-only, and one without spare blocks.
      - {series: 'smartctl_device_critical_warning{job="smartctl",instance="odin:9633",device="nvme0"}', values: 2x60}
      - {series: 'smartctl_device_critical_warning{job="smartctl",instance="loki:9633",device="nvme1"}', values: 8x60}
      - {series: 'smartctl_device_available_spare{job="smartctl",instance="odin:9633",device="nvme0"}', values: 100x60}
      - {series: 'smartctl_device_available_spare_threshold{job="smartctl",instance="odin:9633",device="nvme0"}', values: 10x60}
      - {series: 'smartctl_device_available_spare{job="smartctl",instance="thor:9633",device="nvme2"}', values: 4x60}
      - {series: 'smartctl_device_available_spare_threshold{job="smartctl",instance="thor:9633",device="nvme2"}', values: 10x60}
    alert_rule_test:
      - {alertname: DiskFailing, eval_time: 3m, exp_alerts: []}
      - alertname: DiskFailing
        eval_time: 12m
        exp_alerts:
          - exp_labels: {device: nvme1, instance: "loki:9633", job: smartctl, severity: warning}
            exp_annotations:
              evidence: "fault 720 720 DiskFailing/warning/smartctl/loki:9633/nvme1\ninterval 60"
              summary: "loki: disk nvme1 reports that it is failing. Check its backup, then replace it"
              <<: &disk_failing
                over: "loki: disk nvme1, failing disk alert cleared"
                action: "Make sure that there is a good backup of what is on it, then replace it."
                description: >-
                  Disks that report this often stop within days or weeks. In a ZFS pool, the other disks
                  still have the data.
                condition: 'smartctl_device_smart_status == 0 or smartctl_device_critical_warning > 0'
                runbook_url: "/runbooks/DiskFailing"
          - exp_labels: {device: nvme2, instance: "thor:9633", job: smartctl, severity: warning}
            exp_annotations:
              evidence: "fault 720 720 DiskFailing/warning/smartctl/thor:9633/nvme2\ninterval 60"
              summary: "thor: disk nvme2 reports that it is failing. Check its backup, then replace it"
              <<: &disk_failing_2
                over: "thor: disk nvme2, failing disk alert cleared"
                action: "Make sure that there is a good backup of what is on it, then replace it."
                description: >-
                  Disks that report this often stop within days or weeks. In a ZFS pool, the other disks
                  still have the data.
                condition: 'smartctl_device_smart_status == 0 or smartctl_device_critical_warning > 0'
                runbook_url: "/runbooks/DiskFailing"
          - exp_labels: {device: sdb, instance: "odin:9633", job: smartctl, severity: warning}
            exp_annotations:
              evidence: "fault 720 720 DiskFailing/warning/smartctl/odin:9633/sdb\ninterval 60"
              summary: "odin: disk sdb reports that it is failing. Check its backup, then replace it"
              <<: &disk_failing_3
                over: "odin: disk sdb, failing disk alert cleared"
                action: >-
                  Make sure that there is a good backup of what is on it, then replace it. It is a WDC
                  WD40EFRX-68N32N0 with the serial number WD-WCC7K0003.
                description: >-
                  Disks that report this often stop within days or weeks. In a ZFS pool, the other disks
                  still have the data.
                condition: 'smartctl_device_smart_status == 0 or smartctl_device_critical_warning > 0'
                runbook_url: "/runbooks/DiskFailing"

  - name: a failing disk that sleeps for forty minutes is still failing
    interval: 1m
    input_series:
      - {series: 'smartctl_device_smart_status{job="smartctl",instance="odin:9633",device="sdb"}', values: 0x20 stale _x38 0x30}
    promql_expr_test:
      - expr: min_over_time((count(ALERTS{alertname="DiskFailing",alertstate="firing"}) or vector(0))[50m:1m])
        eval_time: 1h
        exp_samples:
          - {labels: '{}', value: 1}
