# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house-hosts
  rules:

  # HostRebootLoop, from rules/source/essential/host-health.yaml
  - alert: HostRebootLoop
    expr: |-
      max by (job, instance) (
        resets(host_boot_age_seconds[6h]) and on (instance) rpi_reset_cause{cause="under_voltage"} == 1
        or resets((node_time_seconds - node_boot_time_seconds or host_boot_age_seconds)[1h:1m])
      ) >= 3
    labels:
      severity: warning
    annotations:
      action: 'Check the power supply and the cable first. Then read how the last run ended: `sudo journalctl -b -1 -n 50`.'
      description: A weak power supply, a failing disk, a watchdog or a kernel panic restarts this host. Each time it can damage its disk.
      over: '{{ stripPort $labels.instance }}: repeated reboots alert cleared'
      runbook_url: /runbooks/HostRebootLoop
      summary: |-
        {{ stripPort $labels.instance }}: rebooted {{ $value }} times {{ if query (printf `rpi_reset_cause{instance=%q,cause="under_voltage"} == 1` $labels.instance) -}}
        in six hours, last by a voltage drop. Check its power supply
        {{- else }}within an hour. Check its power supply and its disk{{ end }}

  # HostRebooted, from rules/source/essential/host-health.yaml
  - alert: HostRebooted
    expr: host_boot_age_seconds < 600 unless on (instance) rpi_reset_cause{cause="under_voltage"} == 1
    for: 1m
    labels:
      severity: info
    annotations:
      action: 'Read how the last run ended: `sudo journalctl -b -1 -n 50`.'
      description: An update, a crash or a power cut has restarted this host.
      over: '{{ stripPort $labels.instance }}: reboot alert cleared'
      runbook_url: /runbooks/HostRebooted
      summary: '{{ stripPort $labels.instance }}: has rebooted. If nobody did that, read its log'

  # HostMemoryLow, from rules/source/essential/host-health.yaml
  - alert: HostMemoryLow
    expr: |-
      100 * (max by (job, instance) (host_memory_usable_bytes / host_memory_size_bytes) or (
        max by (job, instance) (node_memory_MemAvailable_bytes)
        + (
          max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
          or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
        )
      ) / max by (job, instance) (node_memory_MemTotal_bytes)) < 5
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'See what uses it: `top -o %MEM`. Restart it, or give it a limit.'
      description: When memory runs out, the kernel kills the largest program, whatever that is.
      over: '{{ stripPort $labels.instance }}: low memory alert cleared'
      runbook_url: /runbooks/HostMemoryLow
      summary: '{{ stripPort $labels.instance }}: only {{ printf "%.0f" $value }}% of memory left, the kernel kills programs next. Run top -o %MEM'

  # HostOutOfMemory, from rules/source/essential/host-health.yaml
  - alert: HostOutOfMemory
    expr: |-
      floor(max by (job, instance) (increase(node_vmstat_oom_kill[15m]) or increase(host_oom_kills_total[15m]))) > 0 and on (job, instance) min_over_time((
        min by (job, instance) (
          label_replace(min_over_time((100 * (max by (job, instance) (host_memory_usable_bytes / host_memory_size_bytes) or (
            max by (job, instance) (node_memory_MemAvailable_bytes)
            + (
              max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
              or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
            )
          ) / max by (job, instance) (node_memory_MemTotal_bytes)))[2m:15s]), "when", "recent", "", "")
          or last_over_time((100 * (max by (job, instance) (host_memory_usable_bytes / host_memory_size_bytes) or (
            max by (job, instance) (node_memory_MemAvailable_bytes)
            + (
              max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
              or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
            )
          ) / max by (job, instance) (node_memory_MemTotal_bytes)))[15m:15s] offset 15s)
        )
        and on (job, instance) (
          (node_vmstat_oom_kill > 0) != last_over_time(node_vmstat_oom_kill[15m] offset 15s)
          or (host_oom_kills_total > 0) != last_over_time(host_oom_kills_total[15m] offset 15s)
        )
      )[15m:15s]) < 10
    for: 2m
    labels:
      severity: warning
    annotations:
      action: 'See which program it was: `sudo journalctl -k -g ''killed process''`. Then check whether it runs again.'
      description: The host had less than 10% of its memory left when the kernel killed a program.
      over: '{{ stripPort $labels.instance }}: out of memory alert cleared'
      runbook_url: /runbooks/HostOutOfMemory
      summary: '{{ stripPort $labels.instance }}: out of memory, the kernel killed {{ $value }} {{ if eq $value 1.0 }}program{{ else }}programs{{ end }}. Run journalctl -k -g ''killed process'''

  # HostMemoryLimitReached, from rules/source/essential/host-health.yaml
  - alert: HostMemoryLimitReached
    expr: |-
      floor(max by (job, instance) (increase(node_vmstat_oom_kill[15m]) or increase(host_oom_kills_total[15m]))) > 0 unless on (job, instance) min_over_time((
        min by (job, instance) (
          label_replace(min_over_time((100 * (max by (job, instance) (host_memory_usable_bytes / host_memory_size_bytes) or (
            max by (job, instance) (node_memory_MemAvailable_bytes)
            + (
              max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
              or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
            )
          ) / max by (job, instance) (node_memory_MemTotal_bytes)))[2m:15s]), "when", "recent", "", "")
          or last_over_time((100 * (max by (job, instance) (host_memory_usable_bytes / host_memory_size_bytes) or (
            max by (job, instance) (node_memory_MemAvailable_bytes)
            + (
              max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
              or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
            )
          ) / max by (job, instance) (node_memory_MemTotal_bytes)))[15m:15s] offset 15s)
        )
        and on (job, instance) (
          (node_vmstat_oom_kill > 0) != last_over_time(node_vmstat_oom_kill[15m] offset 15s)
          or (host_oom_kills_total > 0) != last_over_time(host_oom_kills_total[15m] offset 15s)
        )
      )[15m:15s]) < 10
    for: 2m
    labels:
      severity: info
    annotations:
      action: 'See which program it was: `sudo journalctl -k -g ''killed process''`. If the line says `Memory cgroup`, raise the limit of its container or service.'
      description: The host had enough memory when it was measured. A container or service reached its own limit, or a program took all memory between two measurements.
      over: '{{ stripPort $labels.instance }}: memory limit alert cleared'
      runbook_url: /runbooks/HostMemoryLimitReached
      summary: '{{ stripPort $labels.instance }}: the kernel killed {{ $value }} {{ if eq $value 1.0 }}program{{ else }}programs{{ end }}, probably at the memory limit of a container'

  # EccUncorrected, from rules/source/essential/host-health.yaml
  - alert: EccUncorrected
    expr: sum by (job, instance) (max by (job, instance, controller) (node_edac_uncorrectable_errors_total or host_memory_uncorrected_errors_total)) > 0
    labels:
      severity: critical
    annotations:
      action: 'Note the memory module: `sudo journalctl _TRANSPORT=kernel -g EDAC`. Then shut the host down, as the runbook says.'
      description: ECC memory found an error that it could not correct. What was read from there is wrong, and may already be on a disk.
      over: '{{ stripPort $labels.instance }}: memory error alert cleared'
      runbook_url: /runbooks/EccUncorrected
      summary: '{{ stripPort $labels.instance }}: memory returned wrong data, files may get damaged. Shut down and replace the module'

  # EccCorrected, from rules/source/essential/host-health.yaml
  - alert: EccCorrected
    expr: |-
      floor(sum by (job, instance) (max by (job, instance, controller) (
        increase(node_edac_correctable_errors_total[1d]) or increase(host_memory_corrected_errors_total[1d])
      ))) > 10
    labels:
      severity: warning
    annotations:
      action: 'See which module it is: `sudo journalctl -k -g EDAC`. At the next occasion, take it out and put it back. If the errors return, replace it.'
      description: ECC memory corrected these errors, so no data is wrong yet.
      over: '{{ stripPort $labels.instance }}: corrected memory errors alert cleared'
      runbook_url: /runbooks/EccCorrected
      summary: '{{ stripPort $labels.instance }}: {{ $value }} memory errors corrected within a day, a module starts to fail. Reseat it'

  # HostTooHot, from rules/source/essential/host-health.yaml
  - alert: HostTooHot
    expr: |-
      max by (job, instance, chip) (
        node_hwmon_temp_celsius
        >= on (job, instance, chip, sensor) group_left ()
        min by (job, instance, chip, sensor) (
          (node_hwmon_temp_crit_celsius{chip=~"platform_coretemp.*|pci0000:00_0000:00:1._3|thermal_thermal_zone.*|nvme.*"} > 40) < 130
        ) - 5
        or host_chip_temperature_celsius >= ((host_chip_temperature_limit_celsius > 40) < 130 or 0 * host_chip_temperature_celsius + 102) - 5
      )
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'Check that all fans turn and that dust does not block the air. Then see what keeps the host busy: `top`.'
      description: At its limit the device slows down or switches itself off.
      over: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^(platform|nvme|thermal_thermal)_" "" $labels.chip | reReplaceAll "^pci0000:00_0000:00:1._3$" "CPU" }} temperature alert cleared'
      runbook_url: /runbooks/HostTooHot
      summary: '{{ stripPort $labels.instance }}: {{ reReplaceAll "^(platform|nvme|thermal_thermal)_" "" $labels.chip | reReplaceAll "^pci0000:00_0000:00:1._3$" "CPU" }} at {{ printf "%.0f" $value }} °C, close to its limit. Check fans and dust'

  # HostClockNotSynced, from rules/source/essential/host-health.yaml
  - alert: HostClockNotSynced
    expr: max by (job, instance) (node_timex_sync_status == 0 and node_timex_maxerror_seconds >= 16 or host_clock_synchronised == 0)
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Run `timedatectl`. If it says `NTP service: inactive`: `sudo timedatectl set-ntp true`.'
      description: No time server has set this clock for hours. A clock that is minutes off breaks TLS, logins with codes, and the cluster.
      over: '{{ stripPort $labels.instance }}: clock alert cleared'
      runbook_url: /runbooks/HostClockNotSynced
      summary: '{{ stripPort $labels.instance }}: clock is not synchronised, logins and certificates fail when it is wrong. Run timedatectl'

  # HostUnitFailed, from rules/source/essential/host-health.yaml
  - alert: HostUnitFailed
    expr: |-
      max by (job, instance, name) (
        node_systemd_unit_state{state="failed",name=~".+[.](service|socket|mount|timer)",name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service"} == 1
        unless on (instance) host_units_failed
        or host_unit_state{state="failed",name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service"}
        or 2 * host_unit_state{state="retrying",name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service",name!~".*getty.*"}
        or 2 * (host_unit_restarts_total{name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service",name!~".*getty.*"} and increase(host_unit_restarts_total{name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service",name!~".*getty.*"}[1h]) >= 3 and increase(host_unit_restarts_total{name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service",name!~".*getty.*"}[20m]) > 0 and (increase(host_unit_restarts_total{name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service",name!~".*getty.*"}[4m]) > 0 or increase(host_unit_restarts_total{name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service",name!~".*getty.*"}[20m] offset 20m) > 0)) ^ 0
      )
    for: 10m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $unit := $labels.name | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" -}}
        Read why: `sudo journalctl -u {{ $unit }} -n 50`. {{ if match "@[*]" $labels.name }}Then clear its failed connections: `sudo systemctl reset-failed {{ $unit }}`
        {{- else }}Then start it: `sudo systemctl start {{ $unit }}`{{ end }}.
      description: |-
        {{ if eq $value 2.0 }}It ends soon after each start, and systemd starts it again.
        {{- else }}It does not run until you or its timer start it again.{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ $labels.name }}, failed unit alert cleared'
      runbook_url: /runbooks/HostUnitFailed
      summary: '{{ stripPort $labels.instance }}: {{ $labels.name }} {{ if eq $value 2.0 }}keeps restarting{{ else }}failed and does not run{{ end }}. See systemctl status {{ $labels.name | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}'

  # HostRaidDegraded, from rules/source/essential/host-health.yaml
  - alert: HostRaidDegraded
    expr: host_raid_missing_members > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'See which member is missing: `cat /proc/mdstat`. Unless a recovery runs, check your backup, and add the disk as the runbook says.'
      description: As long as the array works, nothing else shows that a disk has failed.
      over: '{{ stripPort $labels.instance }}: RAID {{ $labels.device }}, missing disk alert cleared'
      runbook_url: /runbooks/HostRaidDegraded
      summary: '{{ stripPort $labels.instance }}: RAID {{ $labels.device }} lacks {{ $value }} {{ if eq $value 1.0 }}disk{{ else }}disks{{ end }}, the next fault may destroy it. See cat /proc/mdstat'

  # HostLinkSlow, from rules/source/essential/host-health.yaml
  - alert: HostLinkSlow
    expr: |-
      max by (job, instance, device) ((node_network_speed_bytes{device=~"(en|eth).+"} or host_network_speed_bytes{device=~"(en|eth).+"}) > 0) / 125000 < (
        max by (job, instance, device) (
          label_replace(node_network_info{device=~"eth.+"} or host_network_info{device=~"eth.+"}, "alert_subject", "$1", "address", "(.*)") * on (job, instance, alert_subject) group_left () max by (job, instance, alert_subject) (
            max_over_time((label_replace(node_network_info{device=~"eth.+"} or host_network_info{device=~"eth.+"}, "alert_subject", "$1", "address", "(.*)") * on (job, instance, device) group_left () max by (job, instance, device) ((node_network_speed_bytes{device=~"(en|eth).+"} or host_network_speed_bytes{device=~"(en|eth).+"}) > 0))[7d:15m])
          )
        )
        or max by (job, instance, device) (
          max_over_time(node_network_speed_bytes{device=~"(en|eth).+"}[7d]) or max_over_time(host_network_speed_bytes[7d])
        )
      ) / 125000
    for: 15m
    labels:
      severity: warning
    annotations:
      action: Replace the cable, or try another port of the switch.
      description: One damaged wire in the cable is enough for 100 instead of 1000 Mbit/s. Backups and volumes on the network get ten times slower.
      over: '{{ stripPort $labels.instance }}: {{ $labels.device }}, slow network alert cleared'
      runbook_url: /runbooks/HostLinkSlow
      summary: |-
        {{ stripPort $labels.instance }}: {{ $labels.device }} runs at {{ $value }}
        {{- with query (printf `max(max_over_time(node_network_speed_bytes{instance=%q,device=%q}[7d]) or max_over_time(host_network_speed_bytes{instance=%q,device=%q}[7d])) / 125000` $labels.instance $labels.device $labels.instance $labels.device) }} instead of {{ (first .).Value }}{{ end }} Mbit/s. Replace the cable
