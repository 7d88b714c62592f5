# Hosts, from node_exporter: software. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/hosts.yaml, ../essential/host-health.yaml]
evaluation_interval: 1m

tests:
  - name: a disk fills up
    interval: 1m
    input_series:
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-2:9100",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 2899102924x200}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-2:9100",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 31138512896x200}
      # Eight terabytes with 450 GiB free and a small card with a fifth of it free are quiet. The boot partition is full.
      - {series: 'node_filesystem_avail_bytes{job="node",instance="odin",device="/dev/sdc1",fstype="ext4",mountpoint="/srv/films"}', values: 483183820800x200}
      - {series: 'node_filesystem_size_bytes{job="node",instance="odin",device="/dev/sdc1",fstype="ext4",mountpoint="/srv/films"}', values: 7999376588800x200}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-3",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 1503238553x200}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-3",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/"}', values: 7516192768x200}
      - {series: 'node_filesystem_avail_bytes{job="node",instance="pi-3",device="/dev/mmcblk0p1",fstype="ext4",mountpoint="/boot"}', values: 1048576x200}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-3",device="/dev/mmcblk0p1",fstype="ext4",mountpoint="/boot"}', values: 524288000x200}
    alert_rule_test:
      - {alertname: HostDiskFilling, eval_time: 59m, exp_alerts: []}
      - alertname: HostDiskFilling
        eval_time: 1h5m
        exp_alerts:
          - exp_labels: {device: "/dev/mmcblk0p2", instance: "pi-2:9100", job: node, severity: warning}
            exp_annotations:
              evidence: "fault 3900 3900 HostDiskFilling/warning/node/pi-2:9100//dev/mmcblk0p2\ninterval 60"
              summary: "pi-2: the system disk is 91 % full, 2.7 GiB left. See what is large with du"
              over: "pi-2: the system disk, disk space alert cleared"
              action: "Find what is large: `sudo du -xh -t 10M / | sort -h | tail -20`."
              subjects: "/"
              <<: &host_disk_filling
                description: Programs fail when they write to a full disk.
                condition: >-
                  100 * host_filesystem_avail_bytes / host_filesystem_size_bytes < 100 - 90 and (host_filesystem_avail_bytes < 20 * 2^30 or
                  100 * host_filesystem_avail_bytes / host_filesystem_size_bytes < 5)
                runbook_url: "/runbooks/HostDiskFilling"
          - exp_labels: {device: "/dev/mmcblk0p1", instance: pi-3, job: node, severity: warning}
            exp_annotations:
              evidence: "fault 3900 3900 HostDiskFilling/warning/node/pi-3//dev/mmcblk0p1\ninterval 60"
              summary: "pi-3: /boot is full, nothing can be saved there. See what is large with du"
              over: "pi-3: /boot, disk space alert cleared"
              action: >-
                Find what is large: `sudo du -xh -t 10M /boot | sort -h | tail -20`. Delete no kernel by hand: the runbook has the steps.
              subjects: "/boot"
              <<: *host_disk_filling

  - name: inodes run out
    interval: 1m
    input_series:
      - {series: 'node_filesystem_files_free{job="node",instance="pi-2",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/srv"}', values: 40000x60}
      - {series: 'node_filesystem_files{job="node",instance="pi-2",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/srv"}', values: 1900000x60}
      - {series: 'node_filesystem_size_bytes{job="node",instance="pi-2",device="/dev/mmcblk0p2",fstype="ext4",mountpoint="/srv"}', values: 3e10x60}
      # File systems without a fixed number.
      - {series: 'node_filesystem_files_free{job="node",instance="pi-2",device="/dev/mmcblk0p1",fstype="vfat",mountpoint="/boot/firmware"}', values: 0x60}
      - {series: 'node_filesystem_files{job="node",instance="pi-2",device="/dev/mmcblk0p1",fstype="vfat",mountpoint="/boot/firmware"}', values: 0x60}
      - {series: 'node_filesystem_files_free{job="node",instance="odin",device="tank/films",fstype="zfs",mountpoint="/tank/films"}', values: 90x60}
      - {series: 'node_filesystem_files{job="node",instance="odin",device="tank/films",fstype="zfs",mountpoint="/tank/films"}', values: 9000x60}
    alert_rule_test:
      - {alertname: HostInodesLow, eval_time: 25m, exp_alerts: []}
      - alertname: HostInodesLow
        eval_time: 35m
        exp_alerts:
          - exp_labels: {device: "/dev/mmcblk0p2", instance: pi-2, job: node, severity: warning}
            exp_annotations:
              evidence: "fault 2100 2100 HostInodesLow/warning/node/pi-2//dev/mmcblk0p2\ninterval 60"
              summary: "pi-2: /srv has too many files (2% of inodes left), soon no new ones. Delete old ones"
              subjects: "/srv"
              <<: &host_inodes_low
                over: "pi-2: /srv, too many files alert cleared"
                action: "Find folders with many small files: `sudo du -x --inodes -t 1000 /srv | sort -n | tail -20`."
                description: >-
                  Nothing can create a file when the inodes are used up, although `df -h` still shows
                  free space.
                condition: '100 * host_filesystem_files_free / host_filesystem_files < 5'
                runbook_url: "/runbooks/HostInodesLow"

  - name: three reboots within an hour, and what is none
    interval: 1m
    input_series:
      - {series: 'node_time_seconds{job="node",instance="pi-2"}', values: 1767225600+60x200}
      - {series: 'node_boot_time_seconds{job="node",instance="pi-2"}', values: 1767135600x9 1767226200x9 1767226800x9 1767227400x100}
      # The clock is trimmed by a second all the time. A Pi without a battery starts in 1970 and jumps when it gets the time. An update.
      - {series: 'node_time_seconds{job="node",instance="odin"}', values: 1767225600+60x200}
      - {series: 'node_boot_time_seconds{job="node",instance="odin"}', values: 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599 1767135600 1767135599}
      - {series: 'node_time_seconds{job="node",instance="pi-3"}', values: 100+60x5 1767226000+60x100}
      - {series: 'node_boot_time_seconds{job="node",instance="pi-3"}', values: 10x5 1767225610x100}
      - {series: 'node_time_seconds{job="node",instance="loki"}', values: 1767225600+60x200}
      - {series: 'node_boot_time_seconds{job="node",instance="loki"}', values: 1767135600x20 1767226900x100}
    alert_rule_test:
      - {alertname: HostRebootLoop, eval_time: 29m, exp_alerts: []}
      - alertname: HostRebootLoop
        eval_time: 35m
        exp_alerts:
          - exp_labels: {instance: pi-2, job: node, severity: warning}
            exp_annotations:
              evidence: "fault 2100 2100 HostRebootLoop/warning/node/pi-2\ninterval 60"
              summary: "pi-2: rebooted 3 times within an hour. Check its power supply and its disk"
              <<: &host_reboot_loop
                over: "pi-2: repeated reboots alert cleared"
                action: >-
                  Check the power supply and the cable first. Then read how the last run ended:
                  `sudo journalctl -b -1 -n 50`.
                description: >-
                  A weak power supply, a failing disk, a watchdog or a kernel panic restarts this host. Each time it can
                  damage its disk.
                condition: 'resets(host_boot_age_seconds[1h]) >= 3'
                runbook_url: "/runbooks/HostRebootLoop"
      - {alertname: HostRebootLoop, eval_time: 1h30m, exp_alerts: []}

  - name: memory runs out, with the cache of ZFS counted as free
    interval: 1m
    input_series:
      - {series: 'node_memory_MemTotal_bytes{job="node",instance="pi-2:9100"}', values: 4294967296x60}
      - {series: 'node_memory_MemAvailable_bytes{job="node",instance="pi-2:9100"}', values: 80530636.8x60}
      # odin has 1 GiB of 64 available, and 20 GiB in the cache. loki has 0.4 of 16, and a cache that cannot get smaller.
      - {series: 'node_memory_MemTotal_bytes{job="node",instance="odin"}', values: 68719476736x60}
      - {series: 'node_memory_MemAvailable_bytes{job="node",instance="odin"}', values: 1073741824x60}
      - {series: 'node_zfs_arc_size{job="node",instance="odin"}', values: 21474836480x60}
      - {series: 'node_zfs_arc_c_min{job="node",instance="odin"}', values: 2147483648x60}
      - {series: 'node_memory_MemTotal_bytes{job="node",instance="loki"}', values: 17179869184x60}
      - {series: 'node_memory_MemAvailable_bytes{job="node",instance="loki"}', values: 429496729x60}
      - {series: 'node_zfs_arc_size{job="node",instance="loki"}', values: 536870912x60}
      - {series: 'node_zfs_arc_c_min{job="node",instance="loki"}', values: 536870912x60}
    alert_rule_test:
      - {alertname: HostMemoryLow, eval_time: 14m, exp_alerts: []}
      - alertname: HostMemoryLow
        eval_time: 16m
        exp_alerts:
          - exp_labels: {instance: loki, job: node, severity: warning}
            exp_annotations:
              evidence: "fault 960 960 HostMemoryLow/warning/node/loki\ninterval 60"
              summary: "loki: only 2% of memory left, the kernel kills programs next. Run top -o %MEM"
              <<: &host_memory_low
                over: "loki: low memory alert cleared"
                action: "See what uses it: `top -o %MEM`. Restart it, or give it a limit."
                description: "When memory runs out, the kernel kills the largest program, whatever that is."
                condition: '100 * (host_memory_usable_bytes / host_memory_size_bytes or node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes) < 5'
                runbook_url: "/runbooks/HostMemoryLow"
          - exp_labels: {instance: "pi-2:9100", job: node, severity: warning}
            exp_annotations:
              evidence: "fault 960 960 HostMemoryLow/warning/node/pi-2:9100\ninterval 60"
              summary: "pi-2: only 2% of memory left, the kernel kills programs next. Run top -o %MEM"
              <<: &host_memory_low_2
                over: "pi-2: low memory alert cleared"
                action: "See what uses it: `top -o %MEM`. Restart it, or give it a limit."
                description: "When memory runs out, the kernel kills the largest program, whatever that is."
                condition: '100 * (host_memory_usable_bytes / host_memory_size_bytes or node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes) < 5'
                runbook_url: "/runbooks/HostMemoryLow"

  - name: the kernel kills two programs
    interval: 1m
    input_series:
      - {series: 'node_vmstat_oom_kill{job="node",instance="pi-2"}', values: 5x9 7x50}
      - {series: 'node_memory_MemAvailable_bytes{job="node",instance="pi-2"}', values: 50x8 3 60x50}
      - {series: 'node_memory_MemTotal_bytes{job="node",instance="pi-2"}', values: 100x60}
      # An old one, and a reboot that sets the counter back.
      - {series: 'node_vmstat_oom_kill{job="node",instance="odin"}', values: 3x60}
      - {series: 'node_vmstat_oom_kill{job="node",instance="loki"}', values: 3x10 0x50}
    alert_rule_test:
      - {alertname: HostOutOfMemory, eval_time: 8m, exp_alerts: []}
      - alertname: HostOutOfMemory
        eval_time: 13m
        exp_alerts:
          - exp_labels: {instance: pi-2, job: node, severity: warning}
            exp_annotations:
              evidence: "fault 780 780 HostOutOfMemory/warning/node/pi-2\ninterval 60"
              summary: "pi-2: out of memory, the kernel killed 2 programs. Run journalctl -k -g 'killed process'"
              <<: &host_out_of_memory
                over: "pi-2: out of memory alert cleared"
                action: >-
                  See which program it was: `sudo journalctl -k -g 'killed process'`. Then check whether it
                  runs again.
                description: "The host had less than 10% of its memory left when the kernel killed a program."
                condition: 'floor(max by (job, instance) (increase(node_vmstat_oom_kill[15m]) or increase(host_oom_kills_total[15m]))) > 0 and on (job, instance) gjallarhorn:term:memory_at_kills < 10'
                runbook_url: "/runbooks/HostOutOfMemory"
      - {alertname: HostOutOfMemory, eval_time: 30m, exp_alerts: []}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertname="HostMemoryLimitReached"}[40m])', eval_time: 40m, exp_samples: []}

  - name: a container reaches its own limit
    interval: 1m
    input_series:
      - {series: 'host_oom_kills_total{job="e",instance="pi-1"}', values: 0x9 1x50}
      - {series: 'host_memory_usable_bytes{job="e",instance="pi-1"}', values: 57x60}
      - {series: 'host_memory_size_bytes{job="e",instance="pi-1"}', values: 100x60}
    alert_rule_test:
      - {alertname: HostOutOfMemory, eval_time: 13m, exp_alerts: []}
      - {alertname: HostMemoryLimitReached, eval_time: 8m, exp_alerts: []}
      - alertname: HostMemoryLimitReached
        eval_time: 13m
        exp_alerts:
          - exp_labels: {instance: pi-1, job: e, severity: info}
            exp_annotations:
              evidence: "fault 780 780 HostMemoryLimitReached/info/e/pi-1\ninterval 60"
              summary: "pi-1: the kernel killed 1 program, probably at the memory limit of a container"
              over: "pi-1: memory limit alert cleared"
              action: >-
                See which program it was: `sudo journalctl -k -g 'killed process'`. If the line says `Memory cgroup`, raise the limit of its
                container or service.
              description: >-
                The host had enough memory when it was measured. A container or service reached its own limit, or a program took all
                memory between two measurements.
              condition: 'floor(max by (job, instance) (increase(node_vmstat_oom_kill[15m]) or increase(host_oom_kills_total[15m]))) > 0 unless on (job, instance) gjallarhorn:term:memory_at_kills < 10'
              runbook_url: "/runbooks/HostMemoryLimitReached"
      - {alertname: HostMemoryLimitReached, eval_time: 30m, exp_alerts: []}

  - name: only the memory at the time of a kill counts
    interval: 1m
    input_series:
      # Low some minutes before the kill, and some minutes after it.
      - {series: 'host_oom_kills_total{job="e",instance="before"}', values: 0x9 1x50}
      - {series: 'host_memory_usable_bytes{job="e",instance="before"}', values: 3x4 57x55}
      - {series: 'host_memory_size_bytes{job="e",instance="before"}', values: 100x60}
      - {series: 'host_oom_kills_total{job="e",instance="after"}', values: 0x9 1x50}
      - {series: 'host_memory_usable_bytes{job="e",instance="after"}', values: 57x13 3x46}
      - {series: 'host_memory_size_bytes{job="e",instance="after"}', values: 100x60}
      # So short of memory that it does not answer until the kill.
      - {series: 'host_oom_kills_total{job="e",instance="stuck"}', values: 0x4 stale _x6 1x48}
      - {series: 'host_memory_usable_bytes{job="e",instance="stuck"}', values: 50x3 3 stale _x6 60x48}
      - {series: 'host_memory_size_bytes{job="e",instance="stuck"}', values: 100x60}
    promql_expr_test:
      - expr: group by (alertname, instance) (count_over_time(ALERTS{alertname=~"Host(OutOfMemory|MemoryLimitReached)"}[40m]))
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="HostMemoryLimitReached",instance="before"}', value: 1}
          - {labels: '{alertname="HostMemoryLimitReached",instance="after"}', value: 1}
          - {labels: '{alertname="HostOutOfMemory",instance="stuck"}', value: 1}

  - name: nobody sets the clock
    interval: 1m
    input_series:
      - {series: 'node_timex_sync_status{job="node",instance="pi-2:9100"}', values: 1x5 0x60}
      - {series: 'node_timex_maxerror_seconds{job="node",instance="pi-2:9100"}', values: 0.01x5 16x60}
      # A time service that never sets the flag, and a host that has just started.
      - {series: 'node_timex_sync_status{job="node",instance="odin"}', values: 0x60}
      - {series: 'node_timex_maxerror_seconds{job="node",instance="odin"}', values: 0.4x60}
      - {series: 'node_timex_sync_status{job="node",instance="pi-3"}', values: 0x5 1x60}
      - {series: 'node_timex_maxerror_seconds{job="node",instance="pi-3"}', values: 16x5 0.1x60}
    alert_rule_test:
      - {alertname: HostClockNotSynced, eval_time: 20m, exp_alerts: []}
      - alertname: HostClockNotSynced
        eval_time: 30m
        exp_alerts:
          - exp_labels: {instance: "pi-2:9100", job: node, severity: warning}
            exp_annotations:
              evidence: "fault 1800 1800 HostClockNotSynced/warning/node/pi-2:9100\ninterval 60"
              summary: "pi-2: clock is not synchronised, logins and certificates fail when it is wrong. Run timedatectl"
              <<: &host_clock_not_synced
                over: "pi-2: clock alert cleared"
                action: "Run `timedatectl`. If it says `NTP service: inactive`: `sudo timedatectl set-ntp true`."
                description: >-
                  No time server has set this clock for hours. A clock that is minutes off breaks TLS,
                  logins with codes, and the cluster.
                condition: 'max by (job, instance) (node_timex_sync_status == 0 and node_timex_maxerror_seconds >= 16 or host_clock_synchronised == 0)'
                runbook_url: "/runbooks/HostClockNotSynced"

  - name: a service fails
    interval: 1m
    input_series:
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",name="nfs-server.service",state="failed",type="simple"}', values: 0x5 1x60}
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",name="nfs-server.service",state="active",type="simple"}', values: 1x5 0x60}
      # It fails on healthy hosts. And a timer, which only starts others.
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",name="fwupd-refresh.service",state="failed",type="simple"}', values: 1x60}
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",name="systemd-networkd-wait-online.service",state="failed",type="simple"}', values: 1x60}
      - {series: 'node_systemd_unit_state{job="node",instance="odin:9100",name="run-u12.service",state="failed",type="simple"}', values: 1x60}
    alert_rule_test:
      - {alertname: HostUnitFailed, eval_time: 14m, exp_alerts: []}
      - alertname: HostUnitFailed
        eval_time: 16m
        exp_alerts:
          - exp_labels: {instance: "odin:9100", job: node, name: nfs-server.service, severity: warning}
            exp_annotations:
              evidence: "fault 960 960 HostUnitFailed/warning/node/odin:9100/nfs-server.service\ninterval 60"
              summary: "odin: nfs-server.service failed and does not run. See systemctl status nfs-server.service"
              <<: &host_unit_failed
                over: "odin: nfs-server.service, failed unit alert cleared"
                action: >-
                  Read why: `sudo journalctl -u nfs-server.service -n 50`. Then start it: `sudo systemctl start nfs-server.service`.
                description: "It does not run until you or its timer start it again."
                condition: 'host_unit_state{state="failed"} or increase(host_unit_restarts_total[1h]) >= 3'
                runbook_url: "/runbooks/HostUnitFailed"
