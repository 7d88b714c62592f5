---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gjallarhorn-exporter
  labels:
    app.kubernetes.io/component: exporter
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: exporter
  podMetricsEndpoints:
    - port: http
      interval: 15s
      relabelings:
        - targetLabel: job
          replacement: gjallarhorn-exporter
        - {sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}
        # The series must go on in the next pod. Otherwise an alert of the old one fires for another hour.
        - {action: labeldrop, regex: container|endpoint|namespace|pod}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gjallarhorn-quorum
  labels:
    app.kubernetes.io/component: quorum
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: quorum
  podMetricsEndpoints:
    - port: http
      interval: 15s
      relabelings:
        - targetLabel: job
          replacement: gjallarhorn-exporter-quorum
        - {sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}
        # The series must go on in the next pod. Otherwise an alert of the old one fires for another hour.
        - {action: labeldrop, regex: container|endpoint|namespace|pod}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: gjallarhorn-router
  labels:
    app.kubernetes.io/component: router
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: router
  podMetricsEndpoints:
    - port: http
      interval: 15s
      relabelings:
        - targetLabel: job
          replacement: gjallarhorn-router
        - {sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}
        # The series must go on in the next pod. Otherwise an alert of the old one fires for another hour.
        - {action: labeldrop, regex: container|endpoint|namespace|pod}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-backup
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-backup
      rules:
      - alert: BackupOverdue
        annotations:
          action: 'See what is known: `gjallarhorn-exporter explain backup` on {{ stripPort
            $labels.instance }}. Then start the backup by hand and read its output.'
          description: If the data is lost now, everything since the last good backup is
            lost with it.
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}overdue backup alert cleared'
          runbook_url: /runbooks/BackupOverdue
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: no good backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}{{ end }} for {{ template "span" $value }} {{- range query (printf
            `last_over_time(backup_expected_interval_seconds{instance=%q,target=%q,item=%q}[1h])`
            $labels.instance $labels.target $labels.item) }}, due every {{ template "span"
            .Value }}{{ end }} {{- with query (printf `last_over_time(backup_target_info{instance=%q,target=%q}[1h])`
            $labels.instance $labels.target) }} ({{ (first .).Labels.kind }}){{ end }}'
        expr: time() - (last_over_time(backup_last_success_timestamp_seconds[1h]) > 0) and
          on (job, instance, target, item) last_over_time(backup_deadline_timestamp_seconds[1h])
          < time() unless on (job, instance, target, item) last_over_time(backup_paused[1h])
          == 1
        for: 1h
        labels:
          severity: critical
      - alert: BackupNeverSucceeded
        annotations:
          action: Start the backup by hand and read its output. Then compare the place it
            writes to with `gjallarhorn-exporter explain backup` on {{ stripPort $labels.instance
            }}.
          description: This backup is in the exporter's configuration, and not one good
            copy of it was found.
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}missing backup alert cleared'
          runbook_url: /runbooks/BackupNeverSucceeded
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }} {{ end
            }}never succeeded since it was set up {{ template "span" $value }} ago. Start
            it by hand'
        expr: time() - last_over_time(backup_first_seen_timestamp_seconds[1h]) and on (job,
          instance, target, item) last_over_time(backup_last_success_timestamp_seconds[1h])
          == 0 and on (job, instance, target, item) last_over_time(backup_lost_total[1h])
          == 0 and on (job, instance, target, item) last_over_time(backup_deadline_timestamp_seconds[1h])
          < time() unless on (job, instance, target, item) last_over_time(backup_paused[1h])
          == 1
        for: 1h
        labels:
          severity: warning
      - alert: BackupEmpty
        annotations:
          action: Look whether the folder that is backed up is mounted and has files in
            it. Then start the backup by hand. Do not delete older backups until then.
          description: The backup tool reported success, but there is nothing to restore
            from the newest backup. Clean-up jobs may soon delete the last good one.
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}empty backup alert cleared'
          runbook_url: /runbooks/BackupEmpty
          summary: '{{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll
            "^(.{28}).{3,}$" "$1…" . }}{{ end }} is EMPTY ( {{- with query (printf `last_over_time(backup_usual_files{instance=%q,target=%q,item=%q}[1h])
            > 0` $labels.instance $labels.target $labels.item) -}} 0 files, usually {{ .
            | first | value | printf "%.0f" }} {{- else }}{{ with query (printf `last_over_time(backup_usual_size_bytes{instance=%q,target=%q,item=%q}[1h])
            > 0` $labels.instance $labels.target $labels.item) -}} 0 bytes, usually {{ .
            | first | value | humanize1024 }}B {{- else }}nothing in it{{ end }}{{ end }}).
            Is its folder mounted?'
        expr: |-
          (
            last_over_time(backup_last_files[1h]) == 0
            or
            (last_over_time(backup_last_size_bytes[1h]) == 0 unless on (job, instance, target, item) last_over_time(backup_last_files[1h]))
          ) and on (job, instance, target, item) last_over_time(backup_last_result{result=~"ok|warning"}[1h]) == 1
        labels:
          severity: critical
      - alert: BackupIncomplete
        annotations:
          action: Read the log of the backup job for the first error, and start it again.
          description: '{{ if eq $labels.result "failed" }}Nothing can be restored from
            the newest backup.{{ else }}Some files or volumes are missing in the newest
            backup.{{ end }} Older ones are not affected.'
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}incomplete backup alert cleared'
          runbook_url: /runbooks/BackupIncomplete
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: last backup{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…"
            . }}{{ end }} {{ if eq $labels.result "failed" }}failed{{ else }}is incomplete{{
            end }} {{- with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h])
            > 0)` $labels.instance $labels.target $labels.item) -}} , the last good one
            is {{ template "span" (. | first | value) }} old {{- else }}. Read the log of
            its job{{ end }}'
        expr: last_over_time(backup_last_result{result=~"partial|failed"}[1h]) == 1
        for: 5m
        labels:
          severity: warning
      - alert: BackupShrunk
        annotations:
          action: 'Compare sizes and files: `gjallarhorn-exporter explain backup` on {{
            stripPort $labels.instance }}. If you deleted data on purpose, the alert ends
            after four more backups.'
          description: Much of what was in the backups before is missing in the newest one.
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}shrunken backup alert cleared'
          runbook_url: /runbooks/BackupShrunk
          summary: '{{ $labels.target }}: last backup{{ with $labels.item }} of {{ reReplaceAll
            "^(.{28}).{3,}$" "$1…" . }}{{ end }} has only {{ $value }} % of what is usual.
            Is something not mounted?'
        expr: |-
          floor(100 * (
            (last_over_time(backup_last_files[1h]) > 0) / (last_over_time(backup_usual_files[1h]) > 0) < 0.5
            or
            (last_over_time(backup_last_size_bytes[1h]) > 0) / (last_over_time(backup_usual_size_bytes[1h]) > 0) < 0.5
          ))
        labels:
          severity: warning
      - alert: BackupLost
        annotations:
          action: 'Stop clean-up jobs (`prune`, `forget`), then find out who deleted them.
            If you did it on purpose: start a new backup.'
          description: Backups that were there are not there any more. Clean-up jobs keep
            the newest one, so this was a person, a mistake in a script, or somebody who
            should not have access.
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}lost backup alert cleared'
          runbook_url: /runbooks/BackupLost
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h])
            > 0)` $labels.instance $labels.target $labels.item) -}} newest backup{{ with
            $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was
            deleted, the last good one is {{ template "span" (. | first | value) }} old
            {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}'
        expr: last_over_time(backup_last_success_timestamp_seconds[1h]) == 0 and on (job,
          instance, target, item) last_over_time(backup_lost_total[1h]) > 0
        for: 5m
        labels:
          severity: critical
      - alert: BackupLost
        annotations:
          action: 'Stop clean-up jobs (`prune`, `forget`), then find out who deleted them.
            If you did it on purpose: start a new backup.'
          description: Backups that were there are not there any more. Clean-up jobs keep
            the newest one, so this was a person, a mistake in a script, or somebody who
            should not have access.
          over: '{{ $labels.target }}: {{ with $labels.item }}{{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}, {{ end }}lost backup alert cleared'
          runbook_url: /runbooks/BackupLost
          summary: '{{ define "span" }}{{ $unit := "days" }}{{ $seconds := 86400 }} {{-
            if lt . 7200.0 }}{{ $unit = "min" }}{{ $seconds = 60 }}{{ else if lt . 259200.0
            }}{{ $unit = "h" }}{{ $seconds = 3600 }}{{ end }} {{- range query (printf "floor(vector(%f)
            / %d)" . $seconds) }}{{ .Value }} {{ $unit }}{{ end }}{{ end -}} {{ $labels.target
            }}: {{ with query (printf `time() - (last_over_time(backup_last_success_timestamp_seconds{instance=%q,target=%q,item=%q}[1h])
            > 0)` $labels.instance $labels.target $labels.item) -}} newest backup{{ with
            $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$" "$1…" . }}{{ end }} was
            deleted, the last good one is {{ template "span" (. | first | value) }} old
            {{- else }}all good backups{{ with $labels.item }} of {{ reReplaceAll "^(.{28}).{3,}$"
            "$1…" . }}{{ end }} are GONE. Who deleted them?{{ end }}'
        expr: increase(backup_lost_total[1d]) > 0 and on (job, instance, target, item) last_over_time(backup_last_success_timestamp_seconds[1h])
          > 0
        for: 5m
        labels:
          severity: warning
      - alert: BackupUnreadable
        annotations:
          action: 'See the reason and the command that helps: `gjallarhorn-exporter explain
            backup` on {{ stripPort $labels.instance }}.'
          description: The exporter cannot read where the backups of {{ $labels.target }}
            are. They may be fine. If this lasts until the next one is due, it counts as
            overdue.
          over: '{{ $labels.target }}: unreadable backups alert cleared'
          runbook_url: /runbooks/BackupUnreadable
          summary: '{{ $labels.target }}: cannot see its backups ({{ $labels.state }}).
            Run gjallarhorn-exporter explain backup on {{ stripPort $labels.instance }}'
        expr: |-
          label_replace(
            max by (job, instance, item, state) (
              gjallarhorn_source_state{role="backup",source!="targets",state!~"ok|absent"} == 1
              or
              (
                gjallarhorn_source_state{role="backup",source!="targets",state="absent"} == 1
                unless on (job, instance, source, item) gjallarhorn_source_last_success_timestamp_seconds{role="backup"}
              )
            ),
            "target", "$1", "item", "(.*)"
          )
        for: 1h
        keep_firing_for: 15m
        labels:
          severity: warning
      - alert: BackupStoreUnavailable
        annotations:
          action: 'Read the reason: `gjallarhorn-exporter explain backup` on {{ stripPort
            $labels.instance }}, or `velero backup-location get`.'
          description: Backups cannot be made or restored until the storage is available.
          over: '{{ $labels.target }}: {{ $labels.store }}, unavailable storage alert cleared'
          runbook_url: /runbooks/BackupStoreUnavailable
          summary: '{{ $labels.target }}: Velero cannot use its storage {{ $labels.store
            }}, the next backup will fail. Is the server up?'
        expr: last_over_time(backup_store_available[1h]) == 0
        for: 15m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-hosts
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-hosts
      rules:
      - alert: HostDiskFull
        annotations:
          action: 'Find what is large: `sudo du -xh / | sort -h | tail -20`. Logs are safe
            to shorten: `sudo journalctl --vacuum-size=200M`.'
          description: Databases and logs cannot write to a full disk ({{ $labels.device
            }}). MicroK8s stops pods when less than 1 GiB is free.
          over: '{{ stripPort $labels.instance }}: full disk alert cleared'
          runbook_url: /runbooks/HostDiskFull
          summary: '{{ stripPort $labels.instance }}: only {{ printf "%.1f" $value }} GiB
            left on the system disk, programs fail when it is full. Delete files'
        expr: |-
          min by (job, instance, device) (
            node_filesystem_avail_bytes{fstype=~"ext4|xfs|btrfs|f2fs",mountpoint=~"/|/var(/.*)?",mountpoint!~".*/kubelet/.*"} / 2^30
            and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.1
          ) < 2
        for: 5m
        keep_firing_for: 15m
        labels:
          severity: critical
      - alert: DiskFailing
        annotations:
          action: Make sure that there is a good backup of what is on it, then replace it.
            {{- with query (printf `smartctl_device{instance=%q,device=%q}` $labels.instance
            $labels.device) }} {{- with (first .).Labels }} It is a {{ .model_name }} with
            the serial number {{ .serial_number }}.{{ end }}{{ end }}
          description: Disks that report this often stop within days or weeks. In a ZFS
            pool, the other disks still have the data.
          over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, failing disk
            alert cleared'
          runbook_url: /runbooks/DiskFailing
          summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} reports
            that it is failing. Check its backup, then replace it'
        expr: |-
          group by (job, instance, device) (
            smartctl_device_smart_status == 0
            or floor(smartctl_device_critical_warning / 4) % 4 > 0
            or smartctl_device_available_spare < smartctl_device_available_spare_threshold
          )
        for: 5m
        keep_firing_for: 1h
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-house
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-house
      rules:
      - alert: DiskErrors
        annotations:
          action: 'Copy what you need from it first: `lsblk /dev/{{ $labels.device }}` shows
            its folder. Then look at `dmesg | grep -i -e ext4 -e ''I/O error''`, and replace
            the disk or SD card.'
          description: The file system found damaged data within the last day. Many systems
            then stop all writing, although the disk still looks writable.
          over: '{{ stripPort $labels.instance }}: disk {{ $labels.device }}, errors alert
            cleared'
          runbook_url: /runbooks/DiskErrors
          summary: '{{ stripPort $labels.instance }}: disk {{ $labels.device }} has errors,
            it may be read-only now. Save its data and replace it'
        expr: time() - house_filesystem_last_error_timestamp_seconds < 86400
        labels:
          severity: warning
      - alert: EccNotReported
        annotations:
          action: 'Load the driver for the memory controller: `modprobe amd64_edac` on AMD;
            the runbook has those for Intel. A board may have to show it first, in its firmware
            settings.'
          description: The memory has ECC, which corrects errors. Without the driver the
            kernel reports none of them, neither those that were corrected nor those that
            were not.
          over: '{{ stripPort $labels.instance }}: memory driver alert cleared'
          runbook_url: /runbooks/EccNotReported
          summary: '{{ stripPort $labels.instance }}: nobody would notice a failing memory
            module, its driver is missing. Load the EDAC driver'
        expr: house_ecc_reported == 0
        for: 1h
        labels:
          severity: warning
      - alert: MainsLost
        annotations:
          action: 'Look whether the whole house is without power or only a fuse is out.
            If it lasts, shut down servers with disks before the battery is empty: `systemctl
            poweroff`.'
          description: The UPS supplies its devices from the battery. When that is empty,
            they stop without a warning.
          over: '{{ or $labels.ups "UPS" }}: power cut alert cleared'
          runbook_url: /runbooks/MainsLost
          summary: '{{ or $labels.ups "UPS" }}: power cut {{- with query (printf `min(house_ups_battery_runtime_seconds{ups=%q})
            / 60` $labels.ups) }}, the battery lasts {{ printf "%.0f" (first .).Value }}
            min {{- else }}, running on battery{{ end }}. Shut down what can wait'
        expr: |-
          max by (ups) (
            house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
          ) == 1 unless on (ups) house_ups_status{status="CAL"} == 1
        for: 30s
        labels:
          severity: critical
      - alert: UpsBatteryLow
        annotations:
          action: 'Shut down every server that the UPS supplies, those with disks first:
            `systemctl poweroff`.'
          description: There is no mains power, and the battery lasts only for a few minutes.
          over: '{{ or $labels.ups "UPS" }}: low battery alert cleared'
          runbook_url: /runbooks/UpsBatteryLow
          summary: '{{ or $labels.ups "UPS" }}: battery nearly empty, everything on it stops
            within minutes. Shut down now'
        expr: |-
          max by (ups) (
            house_ups_status{status="LB"} or network_ups_tools_ups_status{flag="LB"} or nut_ups_status{status="LB"}
          ) == 1 and max by (ups) (
            house_ups_status{status="OB"} or network_ups_tools_ups_status{flag="OB"} or nut_ups_status{status="OB"}
          ) == 1
        labels:
          severity: critical
      - alert: UpsBatteryOld
        annotations:
          action: 'Order the battery for this model; most can be replaced while the UPS
            runs. Then start a test: `upscmd {{ or $labels.ups "UPS" }} test.battery.start`.'
          description: The UPS has tested its battery and asks for a new one.
          over: '{{ or $labels.ups "UPS" }}: worn battery alert cleared'
          runbook_url: /runbooks/UpsBatteryOld
          summary: '{{ or $labels.ups "UPS" }}: battery is worn out, the next power cut
            stops everything. Order a new one'
        expr: |-
          max by (ups) (
            house_ups_status{status="RB"} or network_ups_tools_ups_status{flag="RB"} or nut_ups_status{status="RB"}
          ) == 1
        for: 1h
        labels:
          severity: warning
      - alert: UpsSilent
        annotations:
          action: 'See the reason: `gjallarhorn-exporter explain house` on {{ stripPort
            $labels.instance }}. Most often unplugging the USB cable and plugging it in
            again helps.'
          description: Its server (NUT) does not answer or has no current data. It is unknown
            whether there is mains power.
          over: '{{ $labels.ups }}: silent UPS alert cleared'
          runbook_url: /runbooks/UpsSilent
          summary: '{{ $labels.ups }}: UPS cannot be read, a power cut would go unnoticed.
            Check its USB cable'
        expr: house_ups_up == 0
        for: 5m
        labels:
          severity: warning
      - alert: GatewayDown
        annotations:
          action: Look at the router's lights, then unplug it for ten seconds. If it runs,
            check the cable between it and the switch.
          description: Neither the router nor anything outside of the house answers.
          over: 'home: router alert cleared'
          runbook_url: /runbooks/GatewayDown
          summary: 'home: the router does not answer, nothing gets in or out. Restart it'
        expr: max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"})
          == 0 unless max(house_probe_success{layer="internet"} or probe_success{layer="internet"})
          == 1
        for: 3m
        labels:
          severity: warning
      - alert: InternetDown
        annotations:
          action: Look at the lights of the modem and restart it. If that does not help,
            ask the provider about an outage.
          description: Backups to other places, certificates and updates have to wait, and
            so do these messages.
          over: 'home: internet alert cleared'
          runbook_url: /runbooks/InternetDown
          summary: 'home: no internet, nothing outside of the house answers. Check the modem,
            then call the provider'
        expr: max(house_probe_success{layer="internet"} or probe_success{layer="internet"})
          == 0 unless max(house_probe_success{layer="gateway"} or probe_success{layer="gateway"})
          == 0
        for: 5m
        labels:
          severity: warning
      - alert: DnsDown
        annotations:
          action: 'Restart the DNS server of the house. Until it works, a device can use
            another one: 9.9.9.9.'
          description: 'For most programs this is the same as no internet: websites do not
            open, and images are not pulled.'
          over: 'home: DNS alert cleared'
          runbook_url: /runbooks/DnsDown
          summary: 'home: names are not resolved, the internet itself works. Restart the
            DNS server (router, Pi-hole)'
        expr: max(house_probe_success{layer="dns"} or probe_success{layer="dns"}) == 0 and
          max(house_probe_success{layer="internet"} or probe_success{layer="internet"})
          == 1
        for: 3m
        labels:
          severity: warning
      - alert: WebsiteDown
        annotations:
          action: 'See how it fails: `curl -vk https://{{ $labels.target }}`. An error 502
            or 503 comes from the ingress: its pod does not run.'
          description: It does not answer, or answers with an error.
          over: '{{ $labels.target }}: website alert cleared'
          runbook_url: /runbooks/WebsiteDown
          summary: '{{ $labels.target }}: website does not work, internet and DNS do. Check
            its pod and the ingress'
        expr: |-
          max by (target) (
            house_probe_success{layer="web"}
            or
            label_replace(probe_success{layer="web"}, "target", "$1", "instance", "(?:https?://)?(.+)")
          ) == 0 unless on () min(max by (layer) (house_probe_success{layer=~"internet|dns"} or probe_success{layer=~"internet|dns"})) == 0
        for: 10m
        labels:
          severity: warning
      - alert: WebsiteCertExpiring
        annotations:
          action: 'See why it was not renewed: `kubectl describe certificate -A` with cert-manager,
            `certbot renew` without.'
          description: Certificates are renewed weeks before their end. This one was not.
          over: '{{ $labels.target }}: certificate alert cleared'
          runbook_url: /runbooks/WebsiteCertExpiring
          summary: '{{ $labels.target }}: certificate {{- if le $value 0.0 }} has expired,
            browsers refuse the website {{- else if lt $value 2.0 }} ends in less than 2
            days, then browsers refuse it {{- else }} ends in {{ printf "%.0f" $value }}
            days, then browsers refuse it{{ end }}. Renew it'
        expr: |-
          max by (target) (
            house_certificate_expiry_timestamp_seconds
            or
            label_replace(probe_ssl_earliest_cert_expiry, "target", "$1", "instance", "(?:https?://)?(.+)")
          ) / 86400 - time() / 86400 < 7 unless on (target) (
            changes(house_certificate_expiry_timestamp_seconds[4d]) > 0
            and house_certificate_expiry_timestamp_seconds > time()
          )
        for: 1h
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-node
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-node
      rules:
      - alert: NodeSwapOn
        annotations:
          action: 'Turn it off: `swapoff -a`. Then remove what turns it on, or it is back
            after the next reboot: the runbook has the commands.'
          description: 'Kubernetes does not account for swapped memory: instead of one pod
            being killed, the whole node gets slow. MicroK8s does not refuse to run with
            swap.'
          over: '{{ stripPort $labels.instance }}: swap alert cleared'
          runbook_url: /runbooks/NodeSwapOn
          summary: '{{ $known := query (printf `node_conformity_swap_device_info{instance=%q}
            == 1` $labels.instance) | sortByLabel "device" -}} {{ $on := query (printf `node_conformity_swap_size_bytes{instance=%q}`
            $labels.instance) | sortByLabel "device" -}} {{ stripPort $labels.instance }}:
            swap is on {{- if query (printf `max_over_time(node_conformity_ok{instance=%q,check="swap_off"}[7d])
            == 1` $labels.instance) }} again{{ end }} ( {{- with $on }}{{ reReplaceAll "^/dev/"
            "" (first .).Labels.device }} {{- if gt (len .) 1 }} and {{ len (slice . 1)
            }} more{{ end }}, {{ end -}} {{ if and $known (ne (first $known).Labels.by "unknown")
            }}brought back by {{ reReplaceAll "_" "-" (first $known).Labels.by }} {{- else
            }}cause unknown{{ end }})'
        expr: node_conformity_ok{check="swap_off"} == 0
        for: 1m
        labels:
          severity: warning
      - alert: NodeHostnameMismatch
        annotations:
          action: 'Choose one lowercase name and set it on the host: `hostnamectl set-hostname
            NAME`. The name in the cluster changes only when the node leaves and joins again
            (runbook).'
          description: Kubernetes knows a node by its name. With two names it registers
            twice, or loses its volumes and certificates.
          over: '{{ stripPort $labels.instance }}: hostname alert cleared'
          runbook_url: /runbooks/NodeHostnameMismatch
          summary: '{{ stripPort $labels.instance }}: {{- with query (printf `node_conformity_info{instance=%q}`
            $labels.instance) }}{{ with (first .).Labels }} {{- if query (printf `node_conformity_ok{instance=%q,check="hostname_node"}
            == 0` $labels.instance) }} node is called "{{ .node }}" in the cluster and "{{
            .hostname }}" on the host. Rename one {{- else if query (printf `node_conformity_ok{instance=%q,check="hostname_file"}
            == 0` $labels.instance) }} hostname "{{ .hostname }}" becomes "{{ .etc_hostname
            }}" after a reboot. Fix /etc/hostname {{- else }} hostname "{{ .hostname }}"
            is not a valid Kubernetes node name. Rename the host{{ end -}} {{ end }}{{ else
            }} hostname and node name differ. Run gjallarhorn-exporter explain node{{ end
            }}'
        expr: min by (job, instance) (node_conformity_ok{check=~"hostname_file|hostname_node|hostname_valid"})
          == 0
        for: 15m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-pi
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-pi
      rules:
      - alert: PiUnderVoltage
        annotations:
          action: 'Use a short, thick cable and the official power supply for this board.
            If it must keep running until then, unplug USB disks: they draw the most power.'
          description: The board gets less than 4.63 V instead of 5 V. The CPU slows down
            to cope; a deeper drop corrupts the SD card or resets the board.
          over: '{{ stripPort $labels.instance }}: power supply alert cleared'
          runbook_url: /runbooks/PiUnderVoltage
          summary: '{{ stripPort $labels.instance }}: power supply too weak: {{ if gt $value
            0.0 }}{{ $value }} voltage {{ if eq $value 1.0 }}drop{{ else }}drops{{ end }}
            in 10 min {{- else }}below 4.63 V the whole time{{ end }}. Check cable and charger'
        expr: floor(increase(rpi_throttle_events_total{condition="under_voltage"}[10m]))
          > 0 or 0 * rpi_throttle_active{condition="under_voltage"} unless rpi_throttle_active{condition="under_voltage"}
          == 0
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: PiThrottled
        annotations:
          action: 'Find the cause: `gjallarhorn-exporter explain pi`. If the board is hot,
            check fan, dust and airflow. If not, check the power supply.'
          description: The firmware runs the CPU slower than Linux asks for. Everything
            on this board is slow, and tools such as `top` still show full speed.
          over: '{{ stripPort $labels.instance }}: CPU throttling alert cleared'
          runbook_url: /runbooks/PiThrottled
          summary: '{{ $hot := query (printf `max(rpi_temperature_celsius{instance=%q,sensor=~"soc|soc_kernel"})`
            $labels.instance) -}} {{ stripPort $labels.instance }}: CPU {{- with query (printf
            `min(min_over_time(rpi_clock_measured_hertz{instance=%q,clock="arm"}[5m])) /
            1e9` $labels.instance) }} at {{ printf "%.1f" (first .).Value }} {{- range query
            (printf `max(rpi_clock_max_hertz{instance=%q,clock="arm"}) / 1e9` $labels.instance)
            }} of {{ printf "%.1f" .Value }}{{ end }} GHz {{- else }} throttled{{ end }}
            {{- with $hot }}, {{ printf "%.0f" (first .).Value }} °C{{ end -}} . {{ if query
            (printf `rpi_fan_stalled{instance=%q} == 1` $labels.instance) }}Fan is not spinning
            {{- else if and $hot (lt (first $hot).Value 70.0) }}Check its power supply {{-
            else if query (printf `rpi_fan_duty_ratio{instance=%q} > 0` $labels.instance)
            }}Clean the fan and vents {{- else }}Add a fan or improve airflow{{ end }}'
        expr: |-
          max by (job, instance) (
            max_over_time(rpi_throttle_active{condition=~"throttled|frequency_capped"}[90s])
          ) == 1
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: PiTooHot
        annotations:
          action: 'Open the case or point a fan at the board. Then see what uses the CPU:
            `top`.'
          description: The CPU is at its temperature limit and runs as slowly as it can.
            At 110 °C the board switches itself off.
          over: '{{ stripPort $labels.instance }}: CPU temperature alert cleared'
          runbook_url: /runbooks/PiTooHot
          summary: '{{ stripPort $labels.instance }}: CPU at {{ printf "%.0f" $value }}
            °C, throttled to protect itself. {{ if query (printf `rpi_fan_stalled{instance=%q}
            == 1` $labels.instance) }}Fan is not spinning {{- else if query (printf `rpi_fan_duty_ratio{instance=%q}
            > 0` $labels.instance) }}Clean the fan and vents {{- else }}Add a fan or improve
            airflow{{ end }}'
        expr: |-
          max by (job, instance) (rpi_temperature_celsius{sensor=~"soc|soc_kernel"}) >= on (job, instance) (
            min by (job, instance) (rpi_temperature_limit_celsius{limit="throttle_hard"}) - 1
            or on (job, instance)
            group by (job, instance) (rpi_throttle_active{condition="throttled"}) * 84
            or on (job, instance)
            group by (job, instance) (rpi_temperature_celsius) * 80
          )
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-prometheus
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-prometheus
      rules:
      - alert: PrometheusNotStoring
        annotations:
          action: 'On the host of Prometheus: `df -h`. Free some space. Prometheus goes
            on by itself.'
          description: Prometheus has no sample of the last five minutes. Nothing is monitored
            until it can write to its disk again.
          over: 'prometheus: missing data alert cleared'
          runbook_url: /runbooks/PrometheusNotStoring
          summary: 'prometheus: stores no data, so no other alert can fire. Check whether
            its disk is full'
        expr: absent(up)
        for: 5m
        labels:
          severity: critical
      - alert: PrometheusNotStoring
        annotations:
          action: 'Check the disk: `df -h`. The reason is in the log: `journalctl -u prometheus
            -n 100`.'
          description: Alerts still fire. When its disk is full, Prometheus stores nothing
            more, and no alert can fire.
          over: '{{ stripPort $labels.instance }}: Prometheus storage alert cleared'
          runbook_url: /runbooks/PrometheusNotStoring
          summary: '{{ stripPort $labels.instance }}: Prometheus cannot compact its data,
            it stops storing next. Check its disk with df -h'
        expr: max by (job, instance) (increase(prometheus_tsdb_compactions_failed_total[3h]))
          > 0
        for: 15m
        labels:
          severity: warning
      - alert: AlertmanagerNotSending
        annotations:
          action: 'Read the reason: `journalctl -u prometheus-alertmanager -n 50`. If it
            is the router, compare the token on both sides: `gjallarhorn-router check`.'
          description: Alertmanager has failed to deliver by {{ $labels.integration }} for
            15 minutes. It keeps trying.
          over: '{{ stripPort $labels.instance }}: Alertmanager {{ $labels.integration }},
            failed messages alert cleared'
          runbook_url: /runbooks/AlertmanagerNotSending
          summary: '{{ stripPort $labels.instance }}: Alertmanager cannot send by {{ $labels.integration
            }}, alerts may not reach you. Read its log'
        expr: sum by (job, instance, integration) (increase(alertmanager_notifications_failed_total[10m]))
          > 0
        for: 15m
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-quorum
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-quorum
      rules:
      - alert: QuorumLost
        annotations:
          action: Start the nodes that are down, one by one. Do not run `microk8s leave`,
            `remove-node` or `reset`.
          description: Too few voters agree, or none of them is leader. Running pods keep
            running, but nothing can be started, moved or changed.
          over: '{{ $labels.cluster }}: lost quorum alert cleared'
          runbook_url: /runbooks/QuorumLost
          summary: '{{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q})
            == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: {{- if
            query (printf `max(quorum_margin{cluster=%q}) < 0` $labels.cluster) }} no quorum{{
            else }} no leader{{ end -}} , nothing can be changed {{- range query (printf
            `max(quorum_voters_effective{cluster=%q})` $labels.cluster) }} ({{ .Value }}
            of {{- range query (printf `max(quorum_voters{cluster=%q})` $labels.cluster)
            }} {{ .Value }} voters{{ end }}){{ end }} {{- with $behind }}. Restart MicroK8s
            on {{ (first .).Labels.node }}{{ end }}'
        expr: max by (cluster) (quorum_margin) < 0 or on (cluster) max by (cluster) (quorum_leader_confirmed)
          == 0
        for: 5m
        keep_firing_for: 1m
        labels:
          severity: critical
      - alert: QuorumNoTolerance
        annotations:
          action: 'Bring back the node that is named: `microk8s start` there. Before you
            restart any other node, run `gjallarhorn-exporter safe-to-stop NODE`.'
          description: 'Just enough voters are left for a quorum. `microk8s status` still
            says "high-availability: yes".'
          over: '{{ $labels.cluster }}: lost HA alert cleared'
          runbook_url: /runbooks/QuorumNoTolerance
          summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster
            $labels.cluster) | sortByLabel "node" -}} {{ $full := query (printf `max by
            (instance) (quorum_store_writable{cluster=%q}) == 0` $labels.cluster) | sortByLabel
            "instance" -}} {{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q})
            == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: one more
            failure stops the cluster {{- if $down }} ({{ (first $down).Labels.node }} is
            down) {{- else if $full }} ({{ stripPort (first $full).Labels.instance }} cannot
            write){{ end -}} . {{ if and $behind (not $down) }}Restart MicroK8s on {{ (first
            $behind).Labels.node }}, no other node{{ else }}Do not restart any node{{ end
            }}'
        expr: max by (cluster) (quorum_failures_tolerable) == 0 and on (cluster) max by
          (cluster) (quorum_voters) >= 3
        for: 10m
        keep_firing_for: 1m
        labels:
          severity: critical
      - alert: HaNotEnabled
        annotations:
          action: 'Find the reason: `gjallarhorn-exporter explain quorum`. With three nodes
            and the `ha-cluster` addon, HA turns on by itself.'
          description: The cluster's datastore has fewer than three voters, so the cluster
            stops when one of them fails.
          over: '{{ $labels.cluster }}: HA off alert cleared'
          runbook_url: /runbooks/HaNotEnabled
          summary: '{{ $why := query (printf `count by (reason) (quorum_ha_reason{cluster=%q,reason!="ok"}
            == 1)` $labels.cluster) | sortByLabel "reason" -}} {{ $members := query (printf
            `max(sum by (instance) (quorum_members{cluster=%q}))` $labels.cluster) -}} {{
            $labels.cluster }}: HA is off, one failure stops the cluster. {{- with $why
            }}{{ with (first .).Labels.reason }} {{- if eq . "too_few_members" }}{{ with
            $members }} It has {{ (first .).Value }} nodes{{ end }}, add a third {{- else
            if eq . "voters_not_promoted" }}{{ with $members }} {{ (first .).Value }} nodes{{
            end }}, fewer than 3 voters. See the runbook {{- else if eq . "addon_disabled"
            }} Enable the ha-cluster addon {{- else if eq . "low_memory_guard" }} A node
            has too little memory for dqlite {{- else }} Reason: {{ reReplaceAll "_" " "
            . }}{{ end }}{{ end }}{{ else }} Run gjallarhorn-exporter explain quorum{{ end
            }}'
        expr: max by (cluster) (quorum_ha) == 0 and on (cluster) max by (cluster) (quorum_voters)
          < 3 and on (cluster) max by (cluster) (sum by (cluster, instance) (quorum_members))
          >= 2
        for: 15m
        labels:
          severity: warning
      - alert: HaStatusLies
        annotations:
          action: Trust `gjallarhorn-exporter explain quorum`, not `microk8s status`. Start
            the node that is down.
          description: '`microk8s status` says "high-availability: yes" as long as three
            members have the voter role, even if they are down.'
          over: '{{ $labels.cluster }}: wrong HA status alert cleared'
          runbook_url: /runbooks/HaStatusLies
          summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster
            $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: status says
            HA, but {{- with $down }}{{ with (first .).Labels.node }} {{ . }} has been down
            {{- range query (printf `max(max_over_time(timestamp(quorum_peer_up{cluster=%q,node=%q}
            == 1)[1d:1m]))` $labels.cluster .) }} since {{ (.Value | toTime).Format "15:04"
            }} UTC{{ end }} {{- end }}{{ else }} one more failure stops the cluster{{ end
            }}'
        expr: max by (cluster) (quorum_ha_reported) == 1 and on (cluster) max by (cluster)
          (quorum_ha) == 0
        for: 10m
        keep_firing_for: 1m
        labels:
          severity: warning
      - alert: VoterDown
        annotations:
          action: 'On that node: `microk8s start`, or switch it on. Do not restart any other
            node until it is back.'
          description: A voter of the cluster's datastore is not responding. If there is
            a standby, it takes over within half a minute.
          over: '{{ $labels.cluster }}: voter down alert cleared'
          runbook_url: /runbooks/VoterDown
          summary: '{{ $down := query (printf `max by (node) (quorum_peer_up{cluster=%q})
            == 0 and on (node) quorum_member_info{cluster=%q,role="voter"} == 1` $labels.cluster
            $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: voter {{- with
            $down }}{{ with (first .).Labels.node }} {{ . }} is down {{- with query (printf
            `topk(1, sum by (reason) (increase(quorum_peer_failures_total{cluster=%q,node=%q}[2m]))
            > 0)` $labels.cluster .) }} ({{ reReplaceAll "_" " " (first .).Labels.reason
            }}){{ end }} {{- end }}{{ else }} is down{{ end -}} , {{ $value }} left. Start
            it, do not restart any other node'
        expr: max by (cluster) (quorum_voters_online) < on (cluster) max by (cluster) (quorum_voters)
        for: 10m
        keep_firing_for: 1m
        labels:
          severity: warning
      - alert: VoterLagging
        annotations:
          action: 'On {{ stripPort $labels.instance }}: `df -h /var/snap`, then `journalctl
            -u snap.microk8s.daemon-k8s-dqlite -n 50`. Do not stop any other node.'
          description: This voter answers on the network but does not store anything. It
            is no help when another voter fails.
          over: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }}, disk alert
            cleared'
          runbook_url: /runbooks/VoterLagging
          summary: '{{ $labels.cluster }}: voter {{ stripPort $labels.instance }} {{- if
            lt $value 0.0 }} cannot write {{- range query (printf `quorum_store_free_bytes{cluster=%q,instance=%q}`
            $labels.cluster $labels.instance) }} ({{ humanize1024 .Value }}B free){{ end
            -}} , it counts as down. Free up disk space there {{- else }} is {{ $value }}
            log entries behind, it counts as down. Check its disk{{ end }}'
        expr: |-
          (
            label_replace((quorum_store_writable == 0) - 1, "node", "$1", "instance", "([^:]+).*")
            or
            label_replace(
              max by (cluster) (quorum_raft_last_index) - on (cluster) group_right quorum_raft_last_index > 1024,
              "node", "$1", "instance", "([^:]+).*"
            )
          ) unless on (cluster, node) quorum_member_info{role="spare"} == 1
        for: 5m
        keep_firing_for: 1m
        labels:
          severity: warning
      - alert: StoreFrozen
        annotations:
          action: '{{ with query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q})
            == 1` $labels.cluster) | sortByLabel "node" -}} On {{ (first .).Labels.node
            }}: `df -h /var/snap`, then `microk8s stop` and `microk8s start`. Its dqlite
            no longer stores the last write, most often since its disk was full for a moment.
            {{- else -}} Check the disk of every voter: `df -h /var/snap`. Free up space
            before you restart anything. {{- end }}'
          description: 'The cluster has a leader, but nothing has been stored for two minutes:
            too many voters cannot write.'
          over: '{{ $labels.cluster }}: frozen datastore alert cleared'
          runbook_url: /runbooks/StoreFrozen
          summary: '{{ $behind := query (printf `max by (node) (quorum_peer_stays_behind{cluster=%q})
            == 1` $labels.cluster) | sortByLabel "node" -}} {{ $labels.cluster }}: datastore
            accepts no writes, the Kubernetes API hangs. {{- with $behind }} Restart MicroK8s
            on {{ (first .).Labels.node }}{{ else }} Check voters for a full disk{{ end
            }}'
        expr: |-
          max by (cluster) (
            label_replace(quorum_raft_last_index - quorum_raft_last_index offset 1m, "node", "$1", "instance", "([^:]+).*")
            unless on (cluster, node) quorum_member_info{role="spare"} == 1
          ) == 0 and on (cluster) max by (cluster) (quorum_leader_confirmed) == 1
        for: 1m
        keep_firing_for: 1m
        labels:
          severity: critical
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-watching
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-watching
      rules:
      - alert: ExporterDown
        annotations:
          action: '{{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort
            $labels.instance }}`. If it is, run there: `systemctl status gjallarhorn-exporter`.{{
            else }}Open the targets page of Prometheus. The name of the job must contain
            `gjallarhorn-exporter`.{{ end }}'
          description: '{{ if $labels.instance }}Prometheus has had no answer for ten minutes.
            The host is down or cut off, or its exporter has stopped.{{ else }}No alert
            about pools, boards or the cluster can fire.{{ end }}'
          over: '{{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down
            alert cleared{{ else -}} prometheus: missing exporter job alert cleared{{ end
            }}'
          runbook_url: /runbooks/ExporterDown
          summary: '{{ if $labels.instance -}} {{ stripPort $labels.instance }}: exporter
            is not responding, this host is not monitored. Check power and network {{- else
            -}} prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check
            prometheus.yml {{- end }}'
        expr: |-
          up{job=~".*gjallarhorn-exporter.*"} == 0 and on (job, instance) (
            last_over_time(gjallarhorn_role_expected{role="zfs"}[1d]) == 1
            or on (job, instance)
            (last_over_time(quorum_voters[1d]) unless on (cluster) quorum_voters)
            or on (job, instance)
            ALERTS{alertname="ExporterDown",severity="critical",alertstate="firing"}
          )
        for: 10m
        labels:
          severity: critical
      - alert: ExporterDown
        annotations:
          action: '{{ if $labels.instance }}Check whether the host is up: `ping {{ stripPort
            $labels.instance }}`. If it is, run there: `systemctl status gjallarhorn-exporter`.{{
            else }}Open the targets page of Prometheus. The name of the job must contain
            `gjallarhorn-exporter`.{{ end }}'
          description: '{{ if $labels.instance }}Prometheus has had no answer for ten minutes.
            The host is down or cut off, or its exporter has stopped.{{ else }}No alert
            about pools, boards or the cluster can fire.{{ end }}'
          over: '{{ if $labels.instance }}{{ stripPort $labels.instance }}: exporter down
            alert cleared{{ else -}} prometheus: missing exporter job alert cleared{{ end
            }}'
          runbook_url: /runbooks/ExporterDown
          summary: '{{ if $labels.instance -}} {{ stripPort $labels.instance }}: exporter
            is not responding, this host is not monitored. Check power and network {{- else
            -}} prometheus: no gjallarhorn-exporter is scraped, nothing is monitored. Check
            prometheus.yml {{- end }}'
        expr: |-
          up{job=~".*gjallarhorn-exporter.*"} == 0 unless on (job, instance) ALERTS{alertname="ExporterDown",severity="critical",alertstate="firing"} unless on (instance) label_replace(
            max by (node) (quorum_peer_up) == 0 and on (node) quorum_member_info{role="voter"} == 1,
            "instance", "$1", "node", "(.+)"
          ) or absent(up{job=~".*gjallarhorn-exporter.*"})
        for: 10m
        labels:
          severity: warning
      - alert: RoleMissing
        annotations:
          action: 'Load the module: `modprobe zfs`. If it is not found, the kernel was updated
            without it: `dkms autoinstall`.'
          description: This host had ZFS before, and now its kernel module is not loaded.
            No pool on it can be used or monitored.
          over: '{{ stripPort $labels.instance }}: missing ZFS alert cleared'
          runbook_url: /runbooks/RoleMissing
          summary: '{{ stripPort $labels.instance }}: ZFS is not loaded any more, all its
            pools are unavailable. Run modprobe zfs'
        expr: gjallarhorn_role_expected{role="zfs"} == 1 and on (job, instance, role) gjallarhorn_role_active
          == 0
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: critical
      - alert: RoleMissing
        annotations:
          action: 'See what the exporter looks for: `gjallarhorn-exporter discover`.'
          description: The exporter monitored this on the host before and does not find
            it now. It was removed, or a container does not see the host's files.
          over: '{{ stripPort $labels.instance }}: missing {{ $labels.role }} role alert
            cleared'
          runbook_url: /runbooks/RoleMissing
          summary: '{{ stripPort $labels.instance }}: nothing found for the {{ $labels.role
            }} role any more. Run gjallarhorn-exporter discover'
        expr: gjallarhorn_role_expected{role!="zfs"} == 1 and on (job, instance, role) gjallarhorn_role_active
          == 0
        for: 10m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: SourceBlocked
        annotations:
          action: Run `dmesg -T | tail -50` and look for a disk that is named again and
            again. Do not run `zpool` or `zfs` yet, they would hang too.
          description: A call from the exporter to ZFS does not return ({{ $labels.source
            }}). Most often a disk or controller neither answers nor reports an error.
          over: '{{ stripPort $labels.instance }}: ZFS hang alert cleared'
          runbook_url: /runbooks/SourceBlocked
          summary: '{{ stripPort $labels.instance }}: ZFS has not responded for {{ humanizeDuration
            $value }}, a disk may be dead. Check dmesg -T'
        expr: max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role="zfs"})
          > 60
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: critical
      - alert: SourceBlocked
        annotations:
          action: Run `dmesg -T | tail -50` and look for errors of the disk or the firmware.
          description: A call from the exporter to the kernel does not return. Its metrics
            are dropped after a few minutes, and alerts that need them cannot fire.
          over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source
            }}, hanging read alert cleared'
          runbook_url: /runbooks/SourceBlocked
          summary: '{{ stripPort $labels.instance }}: reading {{ $labels.role }} {{ $labels.source
            }} has hung for {{ humanizeDuration $value }}, its alerts may not fire. Check
            dmesg -T'
        expr: max by (job, instance, role, source) (gjallarhorn_source_blocked_seconds{role!="zfs"})
          > 60
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: SourceStale
        annotations:
          action: 'See the reason: `gjallarhorn-exporter explain {{ $labels.role }}`.'
          description: The exporter cannot read {{ $labels.source }}. Old metrics are dropped,
            and alerts that need them cannot fire.
          over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source
            }}, missing data alert cleared'
          runbook_url: /runbooks/SourceStale
          summary: '{{ stripPort $labels.instance }}: no {{ $labels.role }} {{ $labels.source
            }} data {{ if gt $value 0.0 }}for {{ humanizeDuration $value }}{{ else }}since
            the exporter started{{ end }} {{- with query (printf `count by (state) (gjallarhorn_source_state{instance=%q,role=%q,source=%q,state!="ok"}
            == 1)` $labels.instance $labels.role $labels.source) }} ({{ with . | sortByLabel
            "state" | first }}{{ .Labels.state }}{{ end }}){{ end -}} . Run gjallarhorn-exporter
            explain {{ $labels.role }}'
        expr: |-
          max by (job, instance, role, source) (
            (
              time() - gjallarhorn_source_last_success_timestamp_seconds
              > 300 + 3 * (gjallarhorn_source_interval_seconds or 0 * gjallarhorn_source_last_success_timestamp_seconds)
            )
            or
            (
              gjallarhorn_source_up == 0
              unless gjallarhorn_source_last_success_timestamp_seconds
              unless on (job, instance, role, source, item)
              gjallarhorn_source_state{role!="zfs",state=~"absent|unsupported"} == 1
              unless on (job, instance, role, source, item) (
                gjallarhorn_source_state{role="pi",source="tag",state="denied"} == 1
                and on (job, instance) gjallarhorn_source_up{role="pi",source="gencmd"} == 1
              )
            )
          ) and on (job, instance, role) gjallarhorn_role_expected{role!="backup"} == 1
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: SourceLost
        annotations:
          action: 'Check for a kernel crash: `dmesg -T | grep -iE ''oops|BUG|killed''`.
            If there is none: `systemctl restart gjallarhorn-exporter`.'
          description: 'The child process that makes the kernel calls is gone. The exporter
            does not start a new one by itself: after a kernel crash it would hang.'
          over: '{{ stripPort $labels.instance }}: {{ $labels.role }} {{ $labels.source
            }}, dead helper alert cleared'
          runbook_url: /runbooks/SourceLost
          summary: '{{ stripPort $labels.instance }}: helper process for {{ $labels.role
            }} {{ $labels.source }} died. Check dmesg -T, then restart the exporter'
        expr: max by (job, instance, role, source) (gjallarhorn_source_state{state="lost"})
          == 1
        for: 1m
        keep_firing_for: 5m
        labels:
          severity: warning
      - alert: RulesFailing
        annotations:
          action: Find the error on the rules page of Prometheus, or with `journalctl -u
            prometheus`.
          description: Prometheus cannot evaluate some of Gjallarhorn's rules, most often
            because two jobs scrape the same host.
          over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^.*;" "" $labels.rule_group
            }}, failing rules alert cleared'
          runbook_url: /runbooks/RulesFailing
          summary: '{{ stripPort $labels.instance }}: rules in {{ reReplaceAll "^.*;" ""
            $labels.rule_group }} fail, alerts may be missing. Run journalctl -u prometheus'
        expr: |-
          sum by (job, instance, rule_group) (
            increase(prometheus_rule_evaluation_failures_total{rule_group=~".*gjallarhorn-.*"}[10m])
          ) > 0
        for: 5m
        labels:
          severity: warning
      - alert: Watchdog
        annotations:
          action: Nothing to do. If it stops, check Prometheus and Alertmanager.
          description: A test alert that always fires. If it no longer arrives, real alerts
            do not arrive either.
          over: 'prometheus: heartbeat lost, always-on alert cleared'
          runbook_url: /runbooks/Watchdog
          summary: 'prometheus: alerts get from the rules to the router (heartbeat, always
            on)'
        expr: vector(1)
        labels:
          severity: info
    -
      name: gjallarhorn-router
      rules:
      - alert: RouterDown
        annotations:
          action: 'On {{ stripPort $labels.instance }}: `systemctl status gjallarhorn-router`,
            then `journalctl -u gjallarhorn-router -n 50`.'
          description: Alertmanager keeps retrying, so no alert is lost, but nobody is notified
            until the router is back. This mail was sent by Alertmanager itself.
          over: '{{ stripPort $labels.instance }}: router down alert cleared'
          runbook_url: /runbooks/RouterDown
          summary: '{{ stripPort $labels.instance }}: alert router is not responding, no
            alert is delivered. Start gjallarhorn-router'
        expr: up{job=~".*gjallarhorn-router.*"} == 0
        for: 5m
        labels:
          severity: critical
      - alert: RouterDown
        annotations:
          action: Open the targets page of Prometheus. The name of the job must contain
            `gjallarhorn-router`.
          description: Alerts may still be delivered, but Prometheus does not monitor the
            router that delivers them.
          over: 'prometheus: missing router job alert cleared'
          runbook_url: /runbooks/RouterDown
          summary: 'prometheus: no gjallarhorn-router is scraped, nobody sees it fail. Check
            prometheus.yml'
        expr: absent(up{job=~".*gjallarhorn-router.*"})
        for: 5m
        labels:
          severity: warning
      - alert: RouterOldestUndelivered
        annotations:
          action: 'See the reason: `gjallarhorn-router explain`, or `journalctl -u gjallarhorn-router
            -n 50`.'
          description: The router cannot deliver to {{ $labels.target }} at the moment.
            It keeps retrying and marks the message as late.
          over: '{{ stripPort $labels.instance }}: {{ $labels.target }}, late messages alert
            cleared'
          runbook_url: /runbooks/RouterOldestUndelivered
          summary: '{{ stripPort $labels.instance }}: a message to {{ $labels.target }}
            has been waiting for {{ humanizeDuration $value }}. Run gjallarhorn-router explain'
        expr: max by (job, instance, target) (gjallarhorn_router_oldest_undelivered_seconds)
          > 120
        for: 1m
        labels:
          severity: warning
      - alert: RouterTargetDown
        annotations:
          action: 'See the reason: `journalctl -u gjallarhorn-router -n 50`. Fix the address
            or password, then test it: `gjallarhorn-router send-test`.'
          description: '{{ $labels.target }} rejects messages for a reason that retrying
            does not fix: the webhook was deleted, or the password is wrong. No alert gets
            there until this is fixed.'
          over: '{{ stripPort $labels.instance }}: {{ $labels.target }}, rejected messages
            alert cleared'
          runbook_url: /runbooks/RouterTargetDown
          summary: '{{ stripPort $labels.instance }}: {{ $labels.target }} rejects all messages.
            Check its webhook address or password'
        expr: min by (job, instance, target) (gjallarhorn_router_target_up) == 0
        for: 1m
        labels:
          severity: warning
      - alert: RouterJournalDown
        annotations:
          action: 'Check whether the disk is full or read-only: `df -h /var/lib/gjallarhorn-router`,
            `dmesg -T | tail -50`.'
          description: Alerts are still delivered from memory, and Alertmanager is asked
            to send them again. Do not restart the router until the disk works.
          over: '{{ stripPort $labels.instance }}: router journal alert cleared'
          runbook_url: /runbooks/RouterJournalDown
          summary: '{{ stripPort $labels.instance }}: alert router cannot write to disk,
            a restart would lose alerts. Check df -h and dmesg'
        expr: min by (job, instance) (gjallarhorn_router_journal_up) == 0
        for: 1m
        labels:
          severity: warning
      - alert: RouterDeadLetters
        annotations:
          action: 'Read the messages and the reason: `gjallarhorn-router explain`.'
          description: The target rejected the message for good, or could not be reached
            for a whole day. Nobody was notified.
          over: '{{ stripPort $labels.instance }}: undelivered messages alert cleared'
          runbook_url: /runbooks/RouterDeadLetters
          summary: '{{ stripPort $labels.instance }}: {{ $value }} {{ if eq $value 1.0 }}message{{
            else }}messages{{ end }} could not be delivered, the router gave up. Run gjallarhorn-router
            explain'
        expr: |-
          max by (job, instance) (
            gjallarhorn_router_dead_letters_total > min_over_time(gjallarhorn_router_dead_letters_total[1h])
          )
        labels:
          severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: gjallarhorn-rules-zfs
  labels:
    app.kubernetes.io/component: rules
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/version: 0.2.0
    release: kube-prometheus-stack
spec:
  groups:
    -
      name: gjallarhorn-zfs
      rules:
      - alert: ZfsPoolSuspended
        annotations:
          action: 'Reconnect the disks (cable, power, enclosure), then run `zpool clear
            {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Do not reboot before
            that: unsaved writes are still in memory.'
          description: Too many disks of {{ $labels.pool }} failed at once. ZFS holds all
            writes until they are back, and programs that write to the pool hang. Data already
            on disk is safe.
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, SUSPENDED alert
            cleared'
          runbook_url: /runbooks/ZfsPoolSuspended
          summary: |-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} SUSPENDED, all writes stopped {{- range query (printf `
              topk(1, count by (group) (label_replace(
                zfs_vdev_damaged{instance=%q,pool=%q} == 1
                or on (vdev)
                sum by (vdev) (zfs_vdev_errors_total{instance=%q,pool=%q,type=~"read|write"}) > 0
                and on (vdev) zfs_vdev_info{instance=%q,pool=%q,type=~"disk|file"},
                "group", "$1", "vdev", "([^/]+)/.*"
              )))` $labels.instance $labels.pool $labels.instance $labels.pool $labels.instance $labels.pool) -}}
            , {{ .Value }} {{ if eq .Value 1.0 }}disk{{ else }}disks{{ end }}{{ with .Labels.group }} of {{ . }}{{ end }} failed {{- else }}. Check disk cables and power{{ end }}
        expr: last_over_time(zfs_pool_state{state="suspended"}[1h]) == 1
        labels:
          severity: critical
      - alert: ZfsPoolUnavailable
        annotations:
          action: 'See which disks are missing: `ls -l /dev/disk/by-id`. Reconnect them
            (cable, power), then run `zpool clear {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool
            }}`.'
          description: '{{ $labels.pool }} has fewer disks than it needs, or its metadata
            is damaged. Nothing on it can be read until the disks are back.'
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, UNAVAILABLE
            alert cleared'
          runbook_url: /runbooks/ZfsPoolUnavailable
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} cannot be
            opened, its data is unavailable {{- range query (printf `count(zfs_vdev_damaged{instance=%q,pool=%q}
            == 1)` $labels.instance $labels.pool) -}} . {{ .Value }} {{ if eq .Value 1.0
            }}disk is{{ else }}disks are{{ end }} missing {{- else }}. Check cables and
            power{{ end }}'
        expr: |-
          max by (job, instance, pool) (
            last_over_time(zfs_pool_state{state=~"faulted|unavail|removed|offline|split"}[1h])
          ) == 1 or (
            max by (job, instance, pool) (last_over_time(zfs_pool_state{state="transitioning"}[1h])) == 1
            and on (job, instance, pool)
            last_over_time(zfs_pool_redundancy_remaining[1h]) < 0
          ) or max by (job, instance, pool) (
            min_over_time(zfs_pool_state{state="transitioning"}[10m]) == 1
            and on (job, instance, pool) zfs_pool_state{state="transitioning"} offset 10m == 1
            unless on (job, instance, pool) zfs_pool_redundancy_remaining
          )
        labels:
          severity: critical
      - alert: ZfsPoolStalled
        annotations:
          action: Do not run `zpool` yet, it may hang too. Run `dmesg -T | tail -50`, then
            reseat or power-cycle the disk that is named there.
          description: The disks of {{ $labels.pool }} neither answer nor report an error,
            so `zpool status` still says ONLINE. Programs that write to the pool hang.
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stuck write
            alert cleared'
          runbook_url: /runbooks/ZfsPoolStalled
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not responding,
            write stuck for {{ humanizeDuration $value }}. Check cable and controller'
        expr: last_over_time(zfs_pool_txg_syncing_seconds[1h]) > 60
        for: 1m
        labels:
          severity: critical
      - alert: ZfsPoolMissing
        annotations:
          action: 'See which pools can be imported: `zpool import`. Then run `zpool import
            {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.'
          description: '{{ $labels.pool }} was here before the last boot, or is named in
            the exporter''s configuration, and is not imported now.'
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, missing pool
            alert cleared'
          runbook_url: /runbooks/ZfsPoolMissing
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not imported,
            its data is unavailable. Run zpool import {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }}'
        expr: last_over_time(zfs_pool_imported[1h]) == 0
        for: 5m
        labels:
          severity: critical
      - alert: ZfsPoolRemoved
        annotations:
          action: 'If it was a mistake, see whether it can be imported: `zpool import`,
            for a destroyed pool `zpool import -D`.'
          description: '{{ $labels.pool }} was in use and is not any more. It is no longer
            watched, and not missed after a reboot.'
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, removed pool
            alert cleared'
          runbook_url: /runbooks/ZfsPoolRemoved
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} was exported
            or destroyed. Nothing to do if that was you'
        expr: time() - zfs_pool_removed_timestamp_seconds < 3600
        labels:
          severity: info
      - alert: ZfsRedundancyExhausted
        annotations:
          action: 'Find the failed disk: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }}`. Replace it: `zpool replace {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }} OLD NEW`. If a resilver is running, let it finish.'
          description: One vdev of {{ $labels.pool }} has no redundancy left. If another
            of its disks fails, the whole pool is lost.
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, lost redundancy
            alert cleared'
          runbook_url: /runbooks/ZfsRedundancyExhausted
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} {{- if query
            (printf `zfs_pool_state{instance=%q,pool=%q,state="degraded"} == 1` $labels.instance
            $labels.pool) }} DEGRADED,{{ end }} can lose 0 more disks. {{ if query (printf
            `zfs_pool_condition{instance=%q,pool=%q,condition=~"resilvering|rebuilding"}
            == 1` $labels.instance $labels.pool) -}} Resilvering {{- range query (printf
            `ceil(zfs_scan_remaining_seconds{instance=%q,pool=%q,function="resilver"} /
            60) < 100` $labels.instance $labels.pool) }}, {{ .Value }} min left{{ end }}
            {{- range query (printf `ceil((zfs_scan_remaining_seconds{instance=%q,pool=%q,function="resilver"}
            > 5940) / 3600)` $labels.instance $labels.pool) }}, {{ .Value }} h left{{ end
            }} {{- else -}} {{ with query (printf `zfs_vdev_damaged{instance=%q,pool=%q}
            == 1 unless on (vdev) zfs_vdev_info{instance=%q,pool=%q,class="log"}` $labels.instance
            $labels.pool $labels.instance $labels.pool) -}} {{ with . | sortByLabel "vdev"
            | first -}} {{ if eq .Labels.state "offline" }}Bring {{ else }}Replace {{ end
            -}} {{ reReplaceAll "^.{8,}(.{4})$" "…$1" .Labels.disk }} {{- if eq .Labels.state
            "offline" }} online{{ end }} now {{- end }}{{ else }}See zpool status {{ reReplaceAll
            "^(.* .*)$" "''$1''" $labels.pool }}{{ end }} {{- end }}'
        expr: |-
          min by (job, instance, pool) (
            (
              zfs_vdev_redundancy_remaining
              or
              last_over_time(zfs_vdev_redundancy_remaining[1h])
              unless on (job, instance, pool) zfs_pool_redundancy_remaining
            )
            and on (job, instance, pool, vdev)
            last_over_time(zfs_vdev_redundancy_designed[1h]) > 0
          ) <= 0
        labels:
          severity: critical
      - alert: ZfsPoolDegraded
        annotations:
          action: 'See which disk failed and why: `zpool status {{ reReplaceAll "^(.* .*)$"
            "''$1''" $labels.pool }}`. Replace it: `zpool replace {{ reReplaceAll "^(.*
            .*)$" "''$1''" $labels.pool }} OLD NEW`.'
          description: '{{ $labels.pool }} still serves all its data, but with fewer disks
            than it was built with.'
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, DEGRADED alert
            cleared'
          runbook_url: /runbooks/ZfsPoolDegraded
          summary: '{{ $lost := query (printf `zfs_vdev_damaged{instance=%q,pool=%q} ==
            1 unless on (vdev) zfs_vdev_info{instance=%q,pool=%q,class="log"}` $labels.instance
            $labels.pool $labels.instance $labels.pool) | sortByLabel "vdev" -}} {{ $log
            := query (printf `zfs_vdev_damaged{instance=%q,pool=%q} == 1` $labels.instance
            $labels.pool) | sortByLabel "vdev" -}} {{ stripPort $labels.instance }}: pool
            {{ $labels.pool }} {{- if $lost }} lost {{ if eq (len $lost) 1 }}a disk{{ else
            }}{{ len $lost }} disks{{ end }} {{- with first $lost }} ({{ reReplaceAll "^.{8,}(.{4})$"
            "…$1" .Labels.disk }} {{ reReplaceAll "removed|cant_open|closed" "gone" .Labels.state
            }}){{ end }} {{- else if $log }} lost a log device ({{ reReplaceAll "^.{8,}(.{4})$"
            "…$1" (first $log).Labels.disk }}) {{- else }} DEGRADED{{ end }} {{- range query
            (printf `zfs_pool_redundancy_remaining{instance=%q,pool=%q} >= 0` $labels.instance
            $labels.pool) }}, can lose {{ .Value }} more{{ end -}} . {{ if query (printf
            `zfs_pool_condition{instance=%q,pool=%q,condition=~"resilvering|rebuilding"}
            == 1` $labels.instance $labels.pool) -}} {{ if query (printf `zfs_pool_spares{instance=%q,pool=%q,state="inuse"}
            > 0` $labels.instance $labels.pool) }}Spare is resilvering{{ else }}Resilvering{{
            end }} {{- range query (printf `ceil(zfs_scan_remaining_seconds{instance=%q,pool=%q,function="resilver"}
            / 60) < 100` $labels.instance $labels.pool) }}, {{ .Value }} min left{{ end
            }} {{- range query (printf `ceil((zfs_scan_remaining_seconds{instance=%q,pool=%q,function="resilver"}
            > 5940) / 3600)` $labels.instance $labels.pool) }}, {{ .Value }} h left{{ end
            }} {{- else if query (printf `zfs_pool_spares{instance=%q,pool=%q,state="inuse"}
            > 0` $labels.instance $labels.pool) }}A spare has taken over {{- else if and
            $lost (eq (first $lost).Labels.state "offline") }}Bring it online {{- else }}See
            zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}{{ end }}'
        expr: |-
          last_over_time(zfs_pool_state{state="degraded"}[1h]) == 1 unless on (job, instance, pool) (
            min_over_time(zfs_pool_state{state="degraded"}[1m]) == 0
            unless on (job, instance, pool) zfs_pool_redundancy_remaining
          )
        for: 15s
        labels:
          severity: warning
      - alert: ZfsDataErrors
        annotations:
          action: 'List the files as root: `zpool status -v {{ reReplaceAll "^(.* .*)$"
            "''$1''" $labels.pool }}`. Restore each from a backup or a snapshot, then run
            `zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`.'
          description: ZFS found data on {{ $labels.pool }} that it could not repair from
            any copy. Reading it returns an error. All other data is fine.
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, damaged files
            alert cleared'
          runbook_url: /runbooks/ZfsDataErrors
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has damaged
            files ({{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}). Restore
            them from a backup'
        expr: last_over_time(zfs_pool_data_errors[1h]) > 0
        labels:
          severity: critical
      - alert: ZfsDeviceErrors
        annotations:
          action: 'Find the cause: `zpool status {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool
            }}` and `smartctl -a DISK`. When it is fixed: `zpool clear {{ reReplaceAll "^(.*
            .*)$" "''$1''" $labels.pool }}`.'
          description: Disk {{ $labels.disk }} ({{ $labels.vdev }}) has had read, write
            or checksum errors since the pool was imported or last cleared. ZFS repaired
            what it could from the other disks.
          over: '{{ stripPort $labels.instance }}: disk {{ reReplaceAll "^.{8,}(.{4})$"
            "…$1" $labels.disk }} in pool {{ $labels.pool }}, disk errors alert cleared'
          runbook_url: /runbooks/ZfsDeviceErrors
          summary: '{{ stripPort $labels.instance }}: disk {{ reReplaceAll "^.{8,}(.{4})$"
            "…$1" $labels.disk }} in pool {{ $labels.pool }} has {{ $value }} {{ if eq $value
            1.0 }}error{{ else }}errors{{ end }}. Check its cable, then run smartctl'
        expr: |-
          (
            sum by (job, instance, pool, vdev) (zfs_vdev_errors_total{type=~"read|write|checksum"})
            * on (job, instance, pool, vdev) group_left (disk) zfs_vdev_info{type=~"disk|file"}
          ) > 0 and on (job, instance, pool, vdev) zfs_vdev_state{state="online"} == 1
        for: 2m
        keep_firing_for: 10m
        labels:
          severity: warning
      - alert: ZfsDiskSlow
        annotations:
          action: 'Find the cause: `smartctl -a DISK` and `dmesg -T | tail -50`. If the
            disk is old, replace it before it fails.'
          description: Disk {{ $labels.disk }} ({{ $labels.vdev }}) answered {{ $value }}
            {{ if eq $value 1.0 }}request{{ else }}requests{{ end }} only after more than
            30 seconds within the last hour. One slow disk slows down the whole pool.
          over: '{{ stripPort $labels.instance }}: disk {{ reReplaceAll "^.{8,}(.{4})$"
            "…$1" $labels.disk }} in pool {{ $labels.pool }}, slow disk alert cleared'
          runbook_url: /runbooks/ZfsDiskSlow
          summary: '{{ stripPort $labels.instance }}: disk {{ reReplaceAll "^.{8,}(.{4})$"
            "…$1" $labels.disk }} in pool {{ $labels.pool }} took over 30 s to answer. Check
            its cable, then run smartctl'
        expr: |-
          (
            zfs_vdev_slow_ios_total
            * on (job, instance, pool, vdev) group_left (disk) zfs_vdev_info{type=~"disk|file"}
          ) - on (job, instance, pool, vdev) group_left () min_over_time(zfs_vdev_slow_ios_total[1h]) > 0
        keep_firing_for: 10m
        labels:
          severity: warning
      - alert: ZfsSpareFailed
        annotations:
          action: 'See what is wrong with it: `zpool status {{ reReplaceAll "^(.* .*)$"
            "''$1''" $labels.pool }}`. Remove it with `zpool remove`, then add a new one.'
          description: '{{ if eq $labels.class "spare" }}When the next disk of {{ $labels.pool
            }} fails, nothing takes its place. {{- else }}The data of {{ $labels.pool }}
            is safe, reading it may be slower.{{ end }}'
          over: '{{ stripPort $labels.instance }}: {{ $labels.class }} disk {{ reReplaceAll
            "^.{8,}(.{4})$" "…$1" $labels.disk }} of pool {{ $labels.pool }}, alert cleared'
          runbook_url: /runbooks/ZfsSpareFailed
          summary: '{{ stripPort $labels.instance }}: {{ $labels.class }} disk {{ reReplaceAll
            "^.{8,}(.{4})$" "…$1" $labels.disk }} of pool {{ $labels.pool }} failed {{-
            if eq $labels.class "spare" }}, it cannot take over{{ end }}. Replace it'
        expr: max by (job, instance, pool, vdev) (zfs_vdev_state{state=~"closed|offline|removed|cant_open|faulted"})
          * on (job, instance, pool, vdev) group_left (class, disk) zfs_vdev_info{class=~"spare|cache"}
          == 1 unless on (job, instance, pool, vdev) zfs_vdev_aux{reason="spared"}
        for: 5m
        keep_firing_for: 10m
        labels:
          severity: warning
      - alert: ZfsResilverStalled
        annotations:
          action: 'Look for a disk that is slow or resets: `dmesg -T | tail -50`, `zpool
            iostat -v {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }} 5`.'
          description: Until the resilver has finished, {{ $labels.pool }} can lose fewer
            disks than it was built for.
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stalled resilver
            alert cleared'
          runbook_url: /runbooks/ZfsResilverStalled
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has not resilvered
            anything for 3 hours. Check dmesg -T'
        expr: zfs_scan_active{function="resilver"} == 1 and on (job, instance, pool) changes(zfs_scan_issued_bytes{function="resilver"}[15m])
          == 0
        for: 3h
        keep_firing_for: 10m
        labels:
          severity: warning
      - alert: ZfsScrubOverdue
        annotations:
          action: 'Start one: `zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool
            }}`. Then find out why none ran: `systemctl list-timers ''zfs-scrub*''` and
            `cat /etc/cron.d/zfsutils-linux`.'
          description: A scrub reads all data and repairs silent corruption while there
            is still a good copy.
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, overdue scrub
            alert cleared'
          runbook_url: /runbooks/ZfsScrubOverdue
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} not scrubbed
            for {{ $value }} days. Run zpool scrub {{ reReplaceAll "^(.* .*)$" "''$1''"
            $labels.pool }}'
        expr: |-
          floor(
            (
              time() - (
                last_over_time(zfs_pool_last_scrub_completed_timestamp_seconds[1h])
                or on (job, instance, pool)
                (
                  last_over_time(zfs_pool_first_seen_timestamp_seconds[1h])
                  and on (job, instance, pool) last_over_time(zfs_pool_info[1h])
                )
              )
            ) / 86400
          ) >= 35 unless on (job, instance, pool) (
            last_over_time(zfs_scan_active{function="scrub"}[1h]) == 1
            unless on (job, instance, pool) last_over_time(zfs_scan_paused{function="scrub"}[1h]) == 1
          )
        for: 1h
        labels:
          severity: warning
      - alert: ZfsPoolCapacity
        annotations:
          action: 'See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.*
            .*)$" "''$1''" $labels.pool }}`. Delete the oldest snapshots first.'
          description: ZFS slows down above 90 %, and writes fail when the pool is full.
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, 90 % full alert
            cleared'
          runbook_url: /runbooks/ZfsPoolCapacity
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value
            }} % full. Delete old snapshots or add disks'
        expr: |-
          floor(100 * (
            1 - last_over_time(zfs_pool_available_bytes[1h]) / last_over_time(zfs_pool_usable_bytes[1h])
            or
            last_over_time(zfs_pool_allocated_bytes[1h]) / last_over_time(zfs_pool_size_bytes[1h])
          )) >= 90 or floor(100 * (
            1 - last_over_time(zfs_pool_available_bytes[1h]) / last_over_time(zfs_pool_usable_bytes[1h])
            or
            last_over_time(zfs_pool_allocated_bytes[1h]) / last_over_time(zfs_pool_size_bytes[1h])
          )) >= 88 and on (job, instance, pool) ALERTS{alertname="ZfsPoolCapacity",alertstate="firing"}
        for: 15m
        labels:
          severity: warning
      - alert: ZfsPoolFull
        annotations:
          action: 'See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.*
            .*)$" "''$1''" $labels.pool }}`. Delete snapshots, or files that you can recreate.'
          description: The pool is full, or will be within 12 hours at this rate. Then every
            write fails with "no space left on device".
          over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, almost full
            alert cleared'
          runbook_url: /runbooks/ZfsPoolFull
          summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value
            }} % full, writes {{ if eq $value 100.0 }}fail{{ else }}will soon fail{{ end
            }}. Delete old snapshots now'
        expr: |-
          floor(100 * (
            1 - last_over_time(zfs_pool_available_bytes[1h]) / last_over_time(zfs_pool_usable_bytes[1h])
            or
            last_over_time(zfs_pool_allocated_bytes[1h]) / last_over_time(zfs_pool_size_bytes[1h])
          )) >= 95 and on (job, instance, pool) (
            last_over_time(zfs_pool_available_bytes[1h]) + 12 * 3600 * deriv(zfs_pool_available_bytes[6h])
            or
            last_over_time(zfs_pool_size_bytes[1h]) - clamp_max(last_over_time(zfs_pool_size_bytes[1h]) / 32, 128 * 2^30)
            - last_over_time(zfs_pool_allocated_bytes[1h]) - 12 * 3600 * deriv(zfs_pool_allocated_bytes[6h])
          ) <= 0.001 * last_over_time(zfs_pool_size_bytes[1h]) or floor(100 * (
            1 - last_over_time(zfs_pool_available_bytes[1h]) / last_over_time(zfs_pool_usable_bytes[1h])
            or
            last_over_time(zfs_pool_allocated_bytes[1h]) / last_over_time(zfs_pool_size_bytes[1h])
          )) >= 94 and on (job, instance, pool) ALERTS{alertname="ZfsPoolFull",alertstate="firing"}
        for: 5m
        labels:
          severity: critical
