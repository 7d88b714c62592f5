# Disks of hosts. The alerts about space need the host role or node_exporter, and DiskFailing needs smartctl_exporter.
groups:
  - name: gjallarhorn-hosts
    roles: [host]
    terms:
      # The host role and node_exporter have these with the same labels.
      size: (node_filesystem_size_bytes or host_filesystem_size_bytes)
      # The host role decides which file systems count, in exporters/node/src/host. Only those of node_exporter are chosen here.
      # In a container it may call healthy disks read-only, so that counts only for an image.
      counted: |-
        host_filesystem_avail_bytes
        or (
          node_filesystem_avail_bytes{fstype=~"ext[234]|xfs|btrfs|f2fs|vfat",mountpoint!~".*/kubelet/.*"}
          unless node_filesystem_readonly{device=~"/dev/loop.+"} == 1
        )
      free: (node_filesystem_avail_bytes or host_filesystem_avail_bytes)
      free_part: ${free} / ${size}
      system_space: (${counted} and (node_filesystem_size_bytes{mountpoint=~"/|/var(/.*)?"} or host_filesystem_size_bytes{mountpoint=~"/|/var(/.*)?"}))
      inodes: |-
        (node_filesystem_files_free{fstype=~"ext4|f2fs"} or host_filesystem_files_free)
        / (node_filesystem_files or host_filesystem_files) >= 0
      # The mount points that are gone although nobody wanted that.
      lost: label_replace(host_filesystem_mounted == 0 or host_filesystem_broken, "alert_subject", "$1", "mountpoint", "(.*)")
      # A file system is known by its mount point, because its device may have another name after a reboot.
      mounts: label_replace(${size}, "alert_subject", "$1", "mountpoint", "(.*)")
      # Of several mount points of a device, the one that its alert has already, or else `/`, or the one that the host role has.
      one_mount: |-
        ${mounts} * 4 and on (job, instance, alert_subject) ${open}
        or label_replace(node_filesystem_size_bytes{mountpoint="/"} * 3, "alert_subject", "/", "", "")
        or ${mounts} * 2 and on (device, mountpoint) host_filesystem_size_bytes
        or ${mounts}
      unmounted: |-
        on (job, instance) ${mounts}
        unless on (job, instance, alert_subject) ${mounts}
        unless on (job, instance, device, alert_subject) ${size}
        unless on (instance, alert_subject) ${lost}
      not_listed: |-
        on (job, instance) min by (job, instance) (gjallarhorn_source_up{role="host",source=~"system_disk|other_disks"}) == 1
        unless on (job, instance, mountpoint) (host_filesystem_size_bytes or host_filesystem_mounted or host_filesystem_broken)
      # Parts of texts, after `find_mount`. An alert of an earlier release may lack the mount point.
      find_mount: ${current_labels}
      mount_point: $labels.alert_subject
      folder: '{{ or ${mount_point} $labels.device | reReplaceAll "^/$" "the system disk" }}'
      how_full: >-
        {{ $d := printf "instance=%q,device=%q" $labels.instance $labels.device -}}
        {{ with query (printf `100 - 100 * min(host_filesystem_avail_bytes{%s} / host_filesystem_size_bytes
        or node_filesystem_avail_bytes{%s} / node_filesystem_size_bytes)` $d $d) -}}
        {{ printf "%.0f" (first .).Value }} %{{ else }}almost{{ end }} full
      quoted_folder: '{{ or ${mount_point} "/" | ${quote} }}'
      # A disk is known by its serial number.
      serials: label_replace(smartctl_device{serial_number!=""}, "alert_subject", "$1", "serial_number", "(.*)")
      # A disk that sleeps is counted, and not listed.
      disk_gone: |-
        on (job, instance) smartctl_device
        unless on (job, instance, alert_subject) ${serials}
        unless on (job, instance, device, alert_subject) smartctl_device
        unless on (job, instance) count by (job, instance) (smartctl_device) < max by (job, instance) (smartctl_devices)
      assessed: (smartctl_device_smart_status or smartctl_device_critical_warning or smartctl_device_available_spare)
      # Each host role and node_exporter, with its host in `alert_key`. What both see on one host is one alert.
      machines: |-
        topk by (job, instance) (1, group by (job, instance, alert_key) (label_replace(
          # `instance` may be an address, so a node_exporter is matched by the hostname, unless two hosts have the same one.
          node_uname_info * on (nodename) group_left (alert_key) (
            label_join(host_name_info, "alert_key", "", "instance")
            and on (nodename) count by (nodename) (host_name_info) * count by (nodename) (node_uname_info) == 1
          )
          # It keeps that host while the host role is down.
          or on (job, instance) last_over_time(gjallarhorn:term:machines[1h]) and on (job, instance) node_uname_info
            unless on (job, instance) (node_uname_info and on (nodename) host_name_info)
          or on (job, instance) label_join(node_uname_info or host_name_info, "alert_key", "", "instance"),
          "alert_key", "$1", "alert_key", "(.*):(19134|19141|9100)"
        )))
    plain_terms:
      # Of several mount points of the device, the first in the alphabet.
      find_mount: >-
        {{ with query (printf `host_filesystem_size_bytes{instance=%[1]q,device=%[2]q} or node_filesystem_size_bytes{instance=%[1]q,device=%[2]q}`
        $labels.instance $labels.device) }}{{ $labels = (sortByLabel "mountpoint" . | first).Labels }}{{ end -}}
      mount_point: $labels.mountpoint
    recorded: [machines, mounts, counted, system_space, free_part, inodes, lost, serials, assessed]
    rules:
      - alert: HostDiskFull
        # Only the disk of the system: a disk with films may be full for years. Volumes of Kubernetes have VolumeFull. The value is in GiB.
        numbers: {gibibytes: 2, percent_free: 10}
        settings:
          thing: {kind: mountpoint, label: alert_subject}
          limits: {gibibytes: 0.1 to 1000 GiB left, percent_free: 1 to 50 % left}
          hint: It fires if both are reached
        for: 5m
        # Alertmanager mutes the stack's alerts about this disk only until this one ends, so they must end first.
        clears_after: 1m
        expr: |-
          min by (job, instance, device) (
            ${system_space} / 2^30
            and ${free_part} < ${percent_free} / 100
          ) < ${gibibytes}
        condition: |-
          ${free} < ${gibibytes} * 2^30 and 100 * ${free_part} < ${percent_free}
        while: |-
          min by (job, instance, device) (
            ${system_space} / 2^30
            and ${free_part} < 1.1 * ${percent_free} / 100
          ) < 1.1 * ${gibibytes}
        identity: [job, instance, device]
        subject: ${one_mount}
        healthy: |-
          on (job, instance, alert_subject) (${mounts} and on (job, instance, device) ${free_part})
          or ${open} and on (job, instance, device, alert_subject) ${free_part}
        removed: ${unmounted}
        tile: "{filesystem} is full"
        graph:
          title: Free space
          unit: B
          hours: 168
          labels: [instance, device]
          value: min(node_filesystem_avail_bytes{@} or host_filesystem_avail_bytes{@})
          threshold: clamp_max(min(node_filesystem_size_bytes{@} or host_filesystem_size_bytes{@}) * ${percent_free} / 100, ${gibibytes} * 2^30)
        placeholders: {NODE: host_name}
        router:
          kinds: [about_disk]
          explains:
            # A full disk or memory explains what stops because of it.
            - {alerts: [HostDiskFilling], same: [instance, device]}
            - {alerts: [KubeNodeEvicting], with: [condition!="MemoryPressure"], same: [instance], same_start: true}
            - {alerts: [PrometheusNotStoring], with: [severity!="warning"], same: [instance], same_start: true}
            # The stack's alerts about the same as one of ours. The one that waits less lists the other.
            - {alerts: [NodeFilesystemAlmostOutOfSpace, NodeFilesystemSpaceFillingUp], same: [instance, device]}
        # The alerts about pools watch a system on ZFS.
        host_data: &system_space >-
          host_filesystem_avail_bytes{mountpoint="/"} or host_root_filesystem_info{fstype="zfs"} or node_filesystem_avail_bytes{mountpoint="/"}
        labels:
          severity: critical
        annotations:
          summary: >-
            ${find_mount}
            {{ stripPort $labels.instance }}: {{ reReplaceAll "^/?$" "the system disk" ${mount_point} }} is ${how_full},
            only {{ printf "%.1f" $value }} GiB left. Delete files before programs fail
          over: >-
            {{ stripPort $labels.instance }}: full disk alert cleared
          action: >-
            ${find_mount}
            Find what is large: `sudo du -xh -t 10M ${quoted_folder} | sort -h | tail -20`.
            {{- if match "^(/|/var|/var/log)?$" ${mount_point} }} The runbook says what is safe to delete.{{ end }}
          description: >-
            Databases and logs cannot write to a full disk. MicroK8s stops pods when less than 1 GiB is free.
          subjects: ${find_mount} {{ ${mount_point} }}
          runbook_url: /runbooks/HostDiskFull

      - alert: HostDiskFilling
        # Any disk. 10 % of a large disk is a lot, and 20 GiB is most of an SD card. But one night's backup takes more than 20 GiB of a
        # large disk, so 5 % of that is little too. The value is in GiB.
        numbers: {gibibytes: 20, percent: 90, percent_free: 5}
        settings:
          thing: {kind: mountpoint, label: alert_subject, threshold: {used: percent, free: percent_free}}
          limits: {gibibytes: 0.1 to 100000 GiB left, percent: 10 to 99 % full, percent_free: 0 to 50 % left}
          hint: It fires if `percent` and one of the others are reached
        for: 1h
        expr: |-
          min by (job, instance, device) (
            ${counted} / 2^30
            and ${free_part} < 1 - ${percent} / 100
            and (${counted} < ${gibibytes} * 2^30 or ${free_part} < ${percent_free} / 100)
          )
        condition: >-
          100 * host_filesystem_avail_bytes / host_filesystem_size_bytes < 100 - ${percent}
          and (host_filesystem_avail_bytes < ${gibibytes} * 2^30 or 100 * host_filesystem_avail_bytes / host_filesystem_size_bytes < ${percent_free})
        while: |-
          min by (job, instance, device) (
            ${counted} / 2^30
            and ${free_part} < 1.1 * (1 - ${percent} / 100)
            and (${counted} < 1.1 * ${gibibytes} * 2^30 or ${free_part} < 1.1 * ${percent_free} / 100)
          )
        identity: [job, instance, device]
        subject: ${one_mount}
        healthy: |-
          on (job, instance, alert_subject) (${mounts} and on (job, instance, device) ${free_part})
          or ${open} and on (job, instance, device, alert_subject) ${free_part}
        removed: ${unmounted}
        tile: "{filesystem} is nearly full"
        graph:
          title: Free space
          unit: B
          hours: 168
          labels: [instance, device]
          value: min(node_filesystem_avail_bytes{@} or host_filesystem_avail_bytes{@})
          threshold: clamp_max(min(node_filesystem_size_bytes{@} or host_filesystem_size_bytes{@}) * (1 - ${percent} / 100), ${gibibytes} * 2^30)
        router:
          explains:
            - {alerts: [NodeFilesystemAlmostOutOfSpace, NodeFilesystemSpaceFillingUp], same: [instance, device], router_only: true}
          explained_by:
            - {alerts: [NodeFilesystemAlmostOutOfSpace, NodeFilesystemSpaceFillingUp], same: [instance, device]}
        host_data: *system_space
        labels:
          severity: warning
        annotations:
          summary: >-
            ${find_mount}
            {{ stripPort $labels.instance }}: ${folder} is
            {{ if lt $value 0.005 }}full, nothing can be saved there
            {{- else }}${how_full}, {{ printf "%.1f" $value }} GiB left{{ end }}. See what is large with du
          over: >-
            ${find_mount}
            {{ stripPort $labels.instance }}: ${folder}, disk space alert cleared
          action: >-
            ${find_mount}
            Find what is large: `sudo du -xh -t 10M ${quoted_folder} | sort -h | tail -20`.
            {{- if match "^/boot" ${mount_point} }} Delete no kernel by hand: the runbook has the steps.{{ end }}
          description: Programs fail when they write to a full disk.
          subjects: ${find_mount} {{ ${mount_point} }}
          runbook_url: /runbooks/HostDiskFilling

      - alert: HostInodesLow
        # Btrfs and FAT have no fixed number of inodes, and no series for it.
        numbers: {percent: 5}
        settings: {threshold: percent, limits: {percent: 1 to 50 % left}, thing: {kind: mountpoint, label: alert_subject}}
        for: 30m
        expr: 100 * min by (job, instance, device) (${inodes}) < ${percent}
        condition: 100 * host_filesystem_files_free / host_filesystem_files < ${percent}
        identity: [job, instance, device]
        subject: ${one_mount} or 0 * node_filesystem_files
        healthy: |-
          on (job, instance, alert_subject) (${mounts} and on (job, instance, device) ${inodes})
          or ${open} and on (job, instance, device, alert_subject) ${inodes}
        removed: ${unmounted}
        tile: "{filesystem} has too many files"
        router:
          explains:
            - {alerts: [NodeFilesystemAlmostOutOfFiles, NodeFilesystemFilesFillingUp], same: [instance, device]}
        host_data: *system_space
        labels:
          severity: warning
        annotations:
          summary: >-
            ${find_mount}
            {{ stripPort $labels.instance }}: ${folder} has too many files
            ({{ printf "%.0f" $value }}% of inodes left), soon no new ones. Delete old ones
          over: >-
            ${find_mount}
            {{ stripPort $labels.instance }}: ${folder}, too many files alert cleared
          action: >-
            ${find_mount}
            Find folders with many small files: `sudo du -x --inodes -t 1000 ${quoted_folder} | sort -n | tail -20`.
          description: >-
            Nothing can create a file when the inodes are used up, although `df -h` still shows free space.
          subjects: ${find_mount} {{ ${mount_point} }}
          runbook_url: /runbooks/HostInodesLow

      - alert: HostDiskMissing
        # At a boot, systemd waits 90 s for a disk. The value is 1 if it is mounted and broken.
        settings: {thing: {kind: mountpoint, label: mountpoint}}
        for: 2m
        expr: max by (job, instance, mountpoint) (${lost})
        plain: max by (job, instance, mountpoint) (host_filesystem_mounted == 0 or host_filesystem_broken)
        condition: host_filesystem_mounted == 0 or host_filesystem_broken
        identity: [job, instance, mountpoint]
        healthy: host_filesystem_mounted or host_filesystem_size_bytes
        removed: ${not_listed} and on (job, instance) host_filesystem_mounted
        tile: "{filesystem} cannot be used"
        placeholders: {NODE: host_name}
        host_data: host_root_filesystem_info
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $labels.mountpoint }} {{ if $value }}gives I/O errors{{ else }}is not mounted{{ end }}. Check
            its disk and cable
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.mountpoint }}, missing disk alert cleared
          action: >-
            Read `sudo dmesg -T | tail -50`, and reconnect the disk. If it is away on purpose, add `noauto` to its options in `/etc/fstab`, and mount it before each use.
          description: Programs miss its files. While it is not mounted, their new files fill another disk.
          runbook_url: /runbooks/HostDiskMissing

      - alert: HostDiskReadOnly
        # Not from node_exporter, which cannot know whether a file system should be writable.
        settings: {thing: {kind: mountpoint, label: mountpoint}}
        for: 5m
        expr: max by (job, instance, mountpoint) (host_filesystem_became_readonly) == 1
        identity: [job, instance, mountpoint]
        healthy: host_filesystem_became_readonly
        unproven: {when: "${booted}", why: "writable after a reboot, disk not proven"}
        removed: ${not_listed}
        tile: "{filesystem} is read-only"
        placeholders: {NODE: host_name}
        router:
          kinds: [about_disk]
          explained_by:
            - {alerts: [HostDiskMissing], same: [instance, mountpoint]}
        host_data: host_root_filesystem_info
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $labels.mountpoint }} has become read-only, nothing is saved there. Copy its data, then
            read dmesg
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.mountpoint }}, read-only alert cleared
          action: >-
            Copy what you need before you reboot. Then read `sudo dmesg -T | tail -50`.
          description: >-
            Linux stops writing after an error. The disk or SD card may be failing.
          runbook_url: /runbooks/HostDiskReadOnly

      - alert: DiskFailing
        # The disk's own verdict, or a NVMe disk that has used up its spare blocks, is unreliable or read-only (bits 2 and 3). Bit 1 is only
        # heat. smartctl_exporter leaves out disks that sleep: then there is no data. A minute less than DiskBadSectors, which it explains.
        settings: {thing: {kind: disk, label: alert_subject}}
        for: 4m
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
            or on (job, instance, device) group by (job, instance, device) (${assessed})
          )
        condition: smartctl_device_smart_status == 0 or smartctl_device_critical_warning > 0
        identity: [job, instance, device]
        subject: ${serials} or 0 * ${assessed}
        healthy: |-
          on (job, instance, alert_subject) (${serials} and on (job, instance, device) ${assessed})
          or ${open} and on (job, instance, device, alert_subject) ${assessed}
        removed: ${disk_gone}
        tile: "{disk}: failing"
        router:
          explains:
            # The same hardware.
            - {alerts: [DiskBadSectors], same: [instance, device]}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: disk {{ $labels.device }} reports that it is failing. Check its backup, then replace it
          over: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: disk {{ $labels.device }}, failing disk alert cleared
          action: >-
            ${current_labels}
            Make sure that there is a good backup of what is on it, then replace it.
            {{- with query (printf `smartctl_device{instance=%q,device=%q}` $labels.instance $labels.device) }}
            {{- with (first .).Labels }} It is a {{ .model_name }} with the serial number {{ .serial_number }}.{{ end }}{{ end }}
          description: >-
            Disks that report this often stop within days or weeks. In a ZFS pool, the other disks still have the data.
          runbook_url: /runbooks/DiskFailing
