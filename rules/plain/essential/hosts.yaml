# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-hosts
  rules:

  # HostDiskFull, from rules/source/essential/hosts.yaml
  - alert: HostDiskFull
    expr: |-
      min by (job, instance, device) (
        ((
          host_filesystem_avail_bytes
          or (
            node_filesystem_avail_bytes{fstype=~"ext[234]|xfs|btrfs|f2fs|vfat",mountpoint!~".*/kubelet/.*"}
            unless node_filesystem_readonly{device=~"/dev/loop.+"} == 1
          )
        ) and (node_filesystem_size_bytes{mountpoint=~"/|/var(/.*)?"} or host_filesystem_size_bytes{mountpoint=~"/|/var(/.*)?"})) / 2^30
        and ((node_filesystem_avail_bytes or host_filesystem_avail_bytes) / (node_filesystem_size_bytes or host_filesystem_size_bytes)) < 10 / 100
      ) < 2
    for: 5m
    labels:
      severity: critical
    annotations:
      action: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        Find what is large: `sudo du -xh -t 10M {{ or $labels.mountpoint "/" | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }} | sort -h | tail -20`.
        {{- if match "^(/|/var|/var/log)?$" $labels.mountpoint }} The runbook says what is safe to delete.{{ end }}
      description: Databases and logs cannot write to a full disk. MicroK8s stops pods when less than 1 GiB is free.
      over: '{{ stripPort $labels.instance }}: full disk alert cleared'
      runbook_url: /runbooks/HostDiskFull
      subjects: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        {{ $labels.mountpoint }}
      summary: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        {{ stripPort $labels.instance }}: {{ reReplaceAll "^/?$" "the system disk" $labels.mountpoint }} is {{ $d := printf "instance=%q,device=%q" $labels.instance $labels.device -}}
        {{ with query (printf `100 - 100 * min(host_filesystem_avail_bytes{%s} / host_filesystem_size_bytes or node_filesystem_avail_bytes{%s} / node_filesystem_size_bytes)` $d $d) -}}
        {{ printf "%.0f" (first .).Value }} %{{ else }}almost{{ end }} full, only {{ printf "%.1f" $value }} GiB left. Delete files before programs fail

  # HostDiskFilling, from rules/source/essential/hosts.yaml
  - alert: HostDiskFilling
    expr: |-
      min by (job, instance, device) (
        (
          host_filesystem_avail_bytes
          or (
            node_filesystem_avail_bytes{fstype=~"ext[234]|xfs|btrfs|f2fs|vfat",mountpoint!~".*/kubelet/.*"}
            unless node_filesystem_readonly{device=~"/dev/loop.+"} == 1
          )
        ) / 2^30
        and ((node_filesystem_avail_bytes or host_filesystem_avail_bytes) / (node_filesystem_size_bytes or host_filesystem_size_bytes)) < 1 - 90 / 100
        and ((
          host_filesystem_avail_bytes
          or (
            node_filesystem_avail_bytes{fstype=~"ext[234]|xfs|btrfs|f2fs|vfat",mountpoint!~".*/kubelet/.*"}
            unless node_filesystem_readonly{device=~"/dev/loop.+"} == 1
          )
        ) < 20 * 2^30 or ((node_filesystem_avail_bytes or host_filesystem_avail_bytes) / (node_filesystem_size_bytes or host_filesystem_size_bytes)) < 5 / 100)
      )
    for: 1h
    labels:
      severity: warning
    annotations:
      action: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        Find what is large: `sudo du -xh -t 10M {{ or $labels.mountpoint "/" | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }} | sort -h | tail -20`.
        {{- if match "^/boot" $labels.mountpoint }} Delete no kernel by hand: the runbook has the steps.{{ end }}
      description: Programs fail when they write to a full disk.
      over: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        {{ stripPort $labels.instance }}: {{ or $labels.mountpoint $labels.device | reReplaceAll "^/$" "the system disk" }}, disk space alert cleared
      runbook_url: /runbooks/HostDiskFilling
      subjects: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        {{ $labels.mountpoint }}
      summary: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        {{ stripPort $labels.instance }}: {{ or $labels.mountpoint $labels.device | reReplaceAll "^/$" "the system disk" }} is {{ if lt $value 0.005 }}full, nothing can be saved there
        {{- else }}{{ $d := printf "instance=%q,device=%q" $labels.instance $labels.device -}}
        {{ with query (printf `100 - 100 * min(host_filesystem_avail_bytes{%s} / host_filesystem_size_bytes or node_filesystem_avail_bytes{%s} / node_filesystem_size_bytes)` $d $d) -}}
        {{ printf "%.0f" (first .).Value }} %{{ else }}almost{{ end }} full, {{ printf "%.1f" $value }} GiB left{{ end }}. See what is large with du

  # HostInodesLow, from rules/source/essential/hosts.yaml
  - alert: HostInodesLow
    expr: |-
      100 * min by (job, instance, device) ((
        (node_filesystem_files_free{fstype=~"ext4|f2fs"} or host_filesystem_files_free)
        / (node_filesystem_files or host_filesystem_files) >= 0
      )) < 5
    for: 30m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        Find folders with many small files: `sudo du -x --inodes -t 1000 {{ or $labels.mountpoint "/" | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }} | sort -n | tail -20`.
      description: Nothing can create a file when the inodes are used up, although `df -h` still shows free space.
      over: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        {{ stripPort $labels.instance }}: {{ or $labels.mountpoint $labels.device | reReplaceAll "^/$" "the system disk" }}, too many files alert cleared
      runbook_url: /runbooks/HostInodesLow
      subjects: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        {{ $labels.mountpoint }}
      summary: |-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}` $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
        {{ stripPort $labels.instance }}: {{ or $labels.mountpoint $labels.device | reReplaceAll "^/$" "the system disk" }} has too many files ({{ printf "%.0f" $value }}% of inodes left), soon no new ones. Delete old ones

  # HostDiskMissing, from rules/source/essential/hosts.yaml
  - alert: HostDiskMissing
    expr: max by (job, instance, mountpoint) (host_filesystem_mounted == 0 or host_filesystem_broken)
    for: 2m
    labels:
      severity: warning
    annotations:
      action: Read `sudo dmesg -T | tail -50`, and reconnect the disk. If it is away on purpose, add `noauto` to its options in `/etc/fstab`, and mount it before each use.
      description: Programs miss its files. While it is not mounted, their new files fill another disk.
      over: '{{ stripPort $labels.instance }}: {{ $labels.mountpoint }}, missing disk alert cleared'
      runbook_url: /runbooks/HostDiskMissing
      summary: '{{ stripPort $labels.instance }}: {{ $labels.mountpoint }} {{ if $value }}gives I/O errors{{ else }}is not mounted{{ end }}. Check its disk and cable'

  # HostDiskReadOnly, from rules/source/essential/hosts.yaml
  - alert: HostDiskReadOnly
    expr: max by (job, instance, mountpoint) (host_filesystem_became_readonly) == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      action: Copy what you need before you reboot. Then read `sudo dmesg -T | tail -50`.
      description: Linux stops writing after an error. The disk or SD card may be failing.
      over: '{{ stripPort $labels.instance }}: {{ $labels.mountpoint }}, read-only alert cleared'
      runbook_url: /runbooks/HostDiskReadOnly
      summary: '{{ stripPort $labels.instance }}: {{ $labels.mountpoint }} has become read-only, nothing is saved there. Copy its data, then read dmesg'

  # DiskFailing, from rules/source/essential/hosts.yaml
  - alert: DiskFailing
    expr: |-
      group by (job, instance, device) (
        smartctl_device_smart_status == 0
        or floor(smartctl_device_critical_warning / 4) % 4 > 0
        or smartctl_device_available_spare < smartctl_device_available_spare_threshold
      )
      # With the serial number, the alerts of the smart role can tell that this is the same disk.
      * on (job, instance, device) group_left (serial) (
        topk by (job, instance, device) (1, group by (job, instance, device, serial) (
          label_replace(smartctl_device, "serial", "$1", "serial_number", "(.*)") and on (serial) smart_disk_info
        ))
        or on (job, instance, device) group by (job, instance, device) ((smartctl_device_smart_status or smartctl_device_critical_warning or smartctl_device_available_spare))
      )
    for: 4m
    labels:
      severity: warning
    annotations:
      action: |-
        Make sure that there is a good backup of what is on it, then replace it.
        {{- with query (printf `smartctl_device{instance=%q,device=%q}` $labels.instance $labels.device) }}
        {{- with (first .).Labels }} It is a {{ .model_name }} with the serial number {{ .serial_number }}.{{ end }}{{ end }}
      description: Disks that report this often stop within days or weeks. In a ZFS pool, the other disks still have the data.
      over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, failing disk alert cleared'
      runbook_url: /runbooks/DiskFailing
      summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} reports that it is failing. Check its backup, then replace it'
