# Hosts, from the host role or node_exporter 1.5 or newer. `instance` should be the name of the host.
groups:
  # The name is in the recorded series, so with its released name the open alerts go on after an upgrade.
  - name: gjallarhorn-house-hosts
    roles: [host]
    terms:
      # Some sensors report a limit of 0 or 65,261 °C. Only CPUs and NVMe disks count: a mainboard has inputs without a sensor.
      limit: |-
        on (job, instance, chip, sensor) group_left ()
        min by (job, instance, chip, sensor) (
          (node_hwmon_temp_crit_celsius{chip=~"platform_coretemp.*|pci0000:00_0000:00:1._3|thermal_thermal_zone.*|nvme.*"} > 40) < 130
        )
      # AMD's driver reports no limit. Its CPUs may run at 95 °C by design, so their alert begins at 97 °C.
      chip_limit: (host_chip_temperature_limit_celsius > 40) < 130 or 0 * host_chip_temperature_celsius + 102
      # These fail on healthy hosts, for example without internet, or without the hardware that they are for. node_exporter does not
      # say which units are transient, so their usual names are here too.
      watched: >-
        name!~"(fwupd-refresh|motd-news|apt-news|esm-cache|openipmi|smartmontools|smartd|nvmf-autoconnect|.*-wait-online(@.*)?|run-[pru][0-9a-fi-]+)[.]service"
      # A login on the console ends its getty.
      restarts: host_unit_restarts_total{${watched},name!~".*getty.*"}
      restarts_often: ${restarts} and increase(${restarts}[1h]) >= 3 and increase(${restarts}[20m]) > 0
      # A timer or systemd starts it again and again. An attempt is no health, and does not start the wait anew.
      not_settled: |-
        node_systemd_unit_state{state="activating"} == 1 or host_unit_state{state="activating"}
        or ${restarts_often}
      sensors: (node_hwmon_temp_celsius or host_chip_temperature_celsius)
      # In a text. The sensor of an AMD CPU is named by its place on the PCI bus.
      chip: '{{ reReplaceAll "^(platform|nvme|thermal_thermal)_" "" $labels.chip | reReplaceAll "^pci0000:00_0000:00:1._3$" "CPU" }}'
      uncorrected: node_edac_uncorrectable_errors_total or host_memory_uncorrected_errors_total
      voltage_reset: rpi_reset_cause{cause="under_voltage"} == 1
      # ZFS gives back its cache (ARC) when programs need memory, but Linux does not count it as available.
      percent_of_memory: |-
        100 * (max by (job, instance) (host_memory_usable_bytes / host_memory_size_bytes) or (
          max by (job, instance) (node_memory_MemAvailable_bytes)
          + (
            max by (job, instance) (clamp_min(node_zfs_arc_size - node_zfs_arc_c_min, 0))
            or 0 * max by (job, instance) (node_memory_MemAvailable_bytes)
          )
        ) / max by (job, instance) (node_memory_MemTotal_bytes))
      # The kernel has one counter for a host without memory and for a container at its own limit.
      kills: floor(max by (job, instance) (increase(node_vmstat_oom_kill[15m]) or increase(host_oom_kills_total[15m])))
      kills_counted: |-
        host_oom_kills_total
        and on (job, instance) host_oom_kills_total offset 13m
        or node_vmstat_oom_kill
        and on (job, instance) node_vmstat_oom_kill offset 13m
      # The least memory in the two minutes before each of those kills. A host that is short of memory may not answer for much longer, so
      # its last answer counts too.
      memory_at_kills: |-
        min_over_time((
          min by (job, instance) (
            label_replace(min_over_time((${percent_of_memory})[2m:15s]), "when", "recent", "", "")
            or last_over_time((${percent_of_memory})[15m:15s] offset 15s)
          )
          and on (job, instance) (
            (node_vmstat_oom_kill > 0) != last_over_time(node_vmstat_oom_kill[15m] offset 15s)
            or (host_oom_kills_total > 0) != last_over_time(host_oom_kills_total[15m] offset 15s)
          )
        )[15m:15s])
      # More than in HostMemoryLow, because a scrape seldom sees the lowest value.
      percent_at_kill: "10"
      # NVMe disks and network cards may be numbered anew at a boot.
      chips: |-
        label_replace(label_replace(node_nvme_info{serial!=""}, "chip", "nvme_$1", "device", "(.*)"), "alert_subject", "$1", "serial", "(.*)")
      cards: label_replace(node_network_info{device=~"eth.+"} or host_network_info{device=~"eth.+"}, "alert_subject", "$1", "address", "(.*)")
      speed: max by (job, instance, device) ((node_network_speed_bytes{device=~"(en|eth).+"} or host_network_speed_bytes{device=~"(en|eth).+"}) > 0)
      speed_of_card: |-
        max by (job, instance, device, alert_subject) (
          ${cards} * on (job, instance, device) group_left () ${speed} or on (job, instance, device) ${speed}
        )
      # A sample at each change, and otherwise one an hour. A week of these is far cheaper to read than a week of scrapes.
      link_speeds: ${speed_of_card} unless ${speed_of_card} == last_over_time(gjallarhorn:term:link_speeds[1h])
      # The last sample of a speed may be an hour older than its end.
      fastest: max_over_time(gjallarhorn:term:link_speeds[169h])
      # As `machines` in essential/hosts.yaml. A new target must be known in the evaluation that first sees its faults.
      house_machines: |-
        topk by (job, instance) (1, group by (job, instance, alert_key) (label_replace(
          node_uname_info * on (nodename) group_left (alert_key) (
            label_join(host_name_info, "alert_key", "", "instance")
            and on (nodename) count by (nodename) (host_name_info) * count by (nodename) (node_uname_info) == 1
          )
          or on (job, instance) last_over_time(gjallarhorn:term:house_machines[1h]) and on (job, instance) node_uname_info
            unless on (job, instance) (node_uname_info and on (nodename) host_name_info)
          or on (job, instance) label_join(node_uname_info or host_name_info, "alert_key", "", "instance"),
          "alert_key", "$1", "alert_key", "(.*):(19134|19141|9100)"
        )))
    recorded: [house_machines, link_speeds, memory_at_kills]
    rules:
      - alert: HostRebootLoop
        # Counts how often the uptime started again. The boot time itself changes whenever the clock is set.
        numbers: {reboots: 3}
        settings: {threshold: reboots, limits: {reboots: 2 to 20 reboots in an hour}}
        expr: |-
          max by (job, instance) (
            resets(host_boot_age_seconds[6h]) and on (instance) ${voltage_reset}
            or resets((node_time_seconds - node_boot_time_seconds or host_boot_age_seconds)[1h:1m])
          ) >= ${reboots}
        condition: resets(host_boot_age_seconds[1h]) >= ${reboots}
        looks_back: true
        identity: [job, instance]
        healthy: |-
          host_boot_age_seconds
          and on (job, instance) host_boot_age_seconds offset 15m
          or node_time_seconds and node_boot_time_seconds
          and on (job, instance) node_boot_time_seconds offset 15m
        tile: reboots again and again
        host_data: &memory host_memory_usable_bytes or node_memory_MemAvailable_bytes
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: rebooted {{ $value }} times
            {{ if query (printf `rpi_reset_cause{instance=%q,cause="under_voltage"} == 1` $labels.instance) -}}
            in six hours, last by a voltage drop. Check its power supply
            {{- else }}within an hour. Check its power supply and its disk{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: repeated reboots alert cleared
          action: >-
            Check the power supply and the cable first. Then read how the last run ended: `sudo journalctl -b -1 -n 50`.
          description: >-
            A weak power supply, a failing disk, a watchdog or a kernel panic restarts this host. Each time it can damage its disk.
          runbook_url: /runbooks/HostRebootLoop

      - alert: HostRebooted
        # A reset by the voltage has PiUnderVoltageSinceBoot. The wait leaves the role pi time to read the cause.
        for: 1m
        expr: host_boot_age_seconds < 600 unless on (instance) ${voltage_reset}
        identity: [job, instance]
        healthy: host_boot_age_seconds
        tile: has rebooted
        router:
          kinds: [often_planned]
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: has rebooted. If nobody did that, read its log
          over: >-
            {{ stripPort $labels.instance }}: reboot alert cleared
          action: >-
            Read how the last run ended: `sudo journalctl -b -1 -n 50`.
          description: >-
            An update, a crash or a power cut has restarted this host.
          runbook_url: /runbooks/HostRebooted

      - alert: HostMemoryLow
        numbers: {percent: 5}
        settings: {threshold: percent, limits: {percent: 1 to 50 % left}}
        for: 15m
        expr: ${percent_of_memory} < ${percent}
        condition: |-
          100 * (host_memory_usable_bytes / host_memory_size_bytes or node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes) < ${percent}
        identity: [job, instance]
        healthy: node_memory_MemAvailable_bytes and node_memory_MemTotal_bytes or host_memory_usable_bytes
        tile: RAM low
        host_data: *memory
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: only {{ printf "%.0f" $value }}% of memory left, the kernel kills programs next.
            Run top -o %MEM
          over: >-
            {{ stripPort $labels.instance }}: low memory alert cleared
          action: >-
            See what uses it: `top -o %MEM`. Restart it, or give it a limit.
          description: >-
            When memory runs out, the kernel kills the largest program, whatever that is.
          runbook_url: /runbooks/HostMemoryLow

      - alert: HostOutOfMemory
        for: 2m
        expr: ${kills} > 0 and on (job, instance) ${memory_at_kills} < ${percent_at_kill}
        looks_back: true
        identity: [job, instance]
        healthy: |-
          (node_memory_MemAvailable_bytes and node_memory_MemTotal_bytes or host_memory_usable_bytes)
          and on (job, instance) (${kills_counted})
        tile: ran out of RAM
        router:
          explains:
            - {alerts: [HostMemoryLow], same: [instance]}
        host_data: *memory
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: out of memory, the kernel killed {{ $value }}
            {{ if eq $value 1.0 }}program{{ else }}programs{{ end }}. Run journalctl -k -g 'killed process'
          over: >-
            {{ stripPort $labels.instance }}: out of memory alert cleared
          action: >-
            See which program it was: `sudo journalctl -k -g 'killed process'`. Then check whether it runs again.
          description: >-
            The host had less than ${percent_at_kill}% of its memory left when the kernel killed a program.
          runbook_url: /runbooks/HostOutOfMemory

      - alert: HostMemoryLimitReached
        # All other kills. Where Kubernetes knows the pod, AppOutOfMemory names it and comes first. `memory_at_kills` may be 15 s late.
        for: 2m
        expr: ${kills} > 0 unless on (job, instance) ${memory_at_kills} < ${percent_at_kill}
        looks_back: true
        identity: [job, instance]
        healthy: ${kills_counted}
        tile: a program hit its RAM limit
        host_data: *memory
        labels:
          severity: info
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: the kernel killed {{ $value }}
            {{ if eq $value 1.0 }}program{{ else }}programs{{ end }}, probably at the memory limit of a container
          over: >-
            {{ stripPort $labels.instance }}: memory limit alert cleared
          action: >-
            See which program it was: `sudo journalctl -k -g 'killed process'`. If the line says `Memory cgroup`, raise the limit of its
            container or service.
          description: >-
            The host had enough memory when it was measured. A container or service reached its own limit, or a program took all
            memory between two measurements.
          runbook_url: /runbooks/HostMemoryLimitReached

      - alert: EccUncorrected
        # It fires until the host is shut down, which resets the counter. So errors from before the installation count too.
        expr: sum by (job, instance) (max by (job, instance, controller) (${uncorrected})) > 0
        identity: [job, instance]
        healthy: ${uncorrected}
        unproven: {when: "${booted}", why: a reboot has reset the count}
        tile: memory returned wrong data
        placeholders: {NODE: host_name}
        # Many hosts have neither ECC memory nor a sensor, so it is enough that an exporter looks.
        host_data: &looks gjallarhorn_source_up{role="host",source="memory_errors"} or node_scrape_collector_success{collector="hwmon"}
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: memory returned wrong data, files may get damaged. Shut down and replace the module
          over: >-
            {{ stripPort $labels.instance }}: memory error alert cleared
          action: >-
            Note the memory module: `sudo journalctl _TRANSPORT=kernel -g EDAC`. Then shut the host down, as the runbook says.
          description: >-
            ECC memory found an error that it could not correct. What was read from there is wrong, and may already be on a disk.
          runbook_url: /runbooks/EccUncorrected

      - alert: EccCorrected
        # A single error now and then is normal.
        numbers: {errors: 10}
        settings: {threshold: errors, limits: {errors: 0 to 100000 errors in a day}}
        clears_after: 1h
        expr: |-
          floor(sum by (job, instance) (max by (job, instance, controller) (
            increase(node_edac_correctable_errors_total[1d]) or increase(host_memory_corrected_errors_total[1d])
          ))) > ${errors}
        condition: increase(host_memory_corrected_errors_total[1d]) > ${errors}
        looks_back: true
        identity: [job, instance]
        healthy: |-
          node_edac_correctable_errors_total
          and on (job, instance) node_edac_correctable_errors_total offset 15m
          or host_memory_corrected_errors_total
          and on (job, instance) host_memory_corrected_errors_total offset 15m
        unproven: {when: "${booted}", why: no errors were counted while it was off}
        tile: memory has errors
        placeholders: {NODE: host_name}
        host_data: *looks
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $value }} memory errors corrected within a day, a module starts to fail. Reseat it
          over: >-
            {{ stripPort $labels.instance }}: corrected memory errors alert cleared
          action: >-
            See which module it is: `sudo journalctl -k -g EDAC`. At the next occasion, take it out and put it back. If the errors return,
            replace it.
          description: >-
            ECC memory corrected these errors, so no data is wrong yet.
          runbook_url: /runbooks/EccCorrected

      - alert: HostTooHot
        # Against the limit of each sensor, not a fixed number: NVMe disks without a fan run at 70 °C.
        numbers: {degrees_below: 5, clears_below_by: 3}
        settings: {limits: {degrees_below: 0 to 30 °C below the limit of the sensor}, thing: {kind: sensor, label: chip}}
        for: 10m
        expr: |-
          max by (job, instance, chip) (
            node_hwmon_temp_celsius
            >= ${limit} - ${degrees_below}
            or host_chip_temperature_celsius >= (${chip_limit}) - ${degrees_below}
          )
        condition: host_chip_temperature_celsius >= host_chip_temperature_limit_celsius - ${degrees_below}
        while: |-
          max by (job, instance, chip) (
            node_hwmon_temp_celsius
            >= ${limit} - ${degrees_below} - ${clears_below_by}
            or host_chip_temperature_celsius >= (${chip_limit}) - ${degrees_below} - ${clears_below_by}
          )
        identity: [job, instance, chip]
        subject: ${chips} or 0 * ${sensors}
        healthy: |-
          on (job, instance, alert_subject) (${chips} and on (job, instance, chip) (node_hwmon_temp_celsius and node_hwmon_temp_crit_celsius))
          or ${open} and on (job, instance, chip, alert_subject) (node_hwmon_temp_celsius and node_hwmon_temp_crit_celsius or host_chip_temperature_celsius)
        removed: |-
          on (job, instance) ${sensors}
          unless on (job, instance, alert_subject) ${chips}
          unless on (job, instance, chip, alert_subject) ${sensors}
        tile: too hot
        graph:
          title: Temperature
          unit: °C
          hours: 6
          labels: [instance, chip]
          value: max(node_hwmon_temp_celsius{@} and (node_hwmon_temp_crit_celsius{@} > 40) < 130)
          threshold: min((node_hwmon_temp_crit_celsius{@} > 40) < 130) - ${degrees_below}
        host_data: *looks
        labels:
          severity: warning
        annotations:
          summary: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: ${chip} at
            {{ printf "%.0f" $value }} °C, close to its limit. Check fans and dust
          over: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: ${chip} temperature alert cleared
          action: >-
            Check that all fans turn and that dust does not block the air. Then see what keeps the host busy: `top`.
          description: >-
            At its limit the device slows down or switches itself off.
          runbook_url: /runbooks/HostTooHot

      - alert: HostClockNotSynced
        # Some time services never set the kernel's flag, but keep the estimated error low.
        for: 15m
        expr: max by (job, instance) (node_timex_sync_status == 0 and node_timex_maxerror_seconds >= 16 or host_clock_synchronised == 0)
        identity: [job, instance]
        healthy: |-
          node_timex_sync_status == 1
          or node_timex_maxerror_seconds < 16
          or host_clock_synchronised
        tile: clock is not synchronised
        router:
          explained_by:
            # What needs the internet.
            - {alerts: [GatewayDown, InternetDown, DnsDown], same: [cluster], lingers: true}
            - {alerts: [NodeClockNotSynchronising], same: [instance]}
        host_data: host_clock_synchronised or node_timex_sync_status
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: clock is not synchronised, logins and certificates fail when it is wrong. Run timedatectl
          over: >-
            {{ stripPort $labels.instance }}: clock alert cleared
          action: >-
            Run `timedatectl`. If it says `NTP service: inactive`: `sudo timedatectl set-ntp true`.
          description: >-
            No time server has set this clock for hours. A clock that is minutes off breaks TLS, logins with codes, and the cluster.
          runbook_url: /runbooks/HostClockNotSynced

      - alert: HostUnitFailed
        # The value is 2 for a service that keeps restarting. Its state does not show that, because a backup is `activating` for hours too.
        # Many restarts within a few minutes, as at a boot, end before the wait does. Only the host role tells a job from a service, so
        # node_exporter counts only without it.
        settings: {thing: {kind: unit, label: name}}
        for: 10m
        expr: |-
          max by (job, instance, name) (
            node_systemd_unit_state{state="failed",name=~".+[.](service|socket|mount|timer)",${watched}} == 1
            unless on (instance) host_units_failed
            or host_unit_state{state="failed",${watched}}
            or 2 * host_unit_state{state="retrying",${watched},name!~".*getty.*"}
            or 2 * (${restarts_often} and (increase(${restarts}[4m]) > 0 or increase(${restarts}[20m] offset 20m) > 0)) ^ 0
          )
        condition: host_unit_state{state="failed"} or increase(host_unit_restarts_total[1h]) >= 3
        while: max by (job, instance, name) (${last} and on (job, instance, name) (${not_settled}))
        identity: [job, instance, name]
        healthy: |-
          on (job, instance) (node_systemd_unit_state{state="failed"} or host_units_failed)
          unless on (instance, name) (${not_settled})
        unproven:
          when: |-
            on (job, instance) host_units_failed unless on (job, instance, name) host_unit_recovered
            or ${open} and ${booted}
            unless on (job, instance) host_units_failed
            unless on (job, instance, name) node_systemd_unit_state{state="active"} == 1
          why: rebooted or reset, no good run since
        # The collector was switched off.
        removed: |-
          on (job, instance) node_time_seconds
          unless on (job, instance) node_scrape_collector_success{collector="systemd"}
        tile: "{name} fails"
        placeholders: {UNIT: name}
        router:
          kinds: [about_any_program]
          explained_by:
            # A unit that fails is listed under the alert that says more about the same fault. Nothing names the unit of a backup job, so
            # the two must begin together.
            - {alerts: [BackupIncomplete, BackupVerifyFailed], same: [instance], same_start: true}
            - {alerts: [HostDiskMissing], if: ['name=~".*[.]mount|systemd-fsck@.*"'], same: [instance], same_start: true}
            - alerts: [ZfsPoolMissing, ZfsPoolUnavailable, ZfsPoolSuspended, RoleMissing]
              if: [name=~"zfs-.*"]
              same: [instance]
              same_start: true
            - {alerts: [RouterDown, UpsSilent], if: ['name=~"(gjallarhorn-router|nut-.*)[.]service"'], same_start: true}
            - alerts: [QuorumLost, QuorumNoTolerance, VoterDown, KubernetesDown, ApiServerDown]
              if: ['name=~"snap[.]microk8s[.].*"']
              same_start: true
            - {alerts: [NodeSystemdServiceFailed], same: [instance, name]}
        host_data: host_units_failed or node_systemd_unit_state{state="failed"}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ $labels.name }} {{ if eq $value 2.0 }}keeps restarting{{ else }}failed and does not run{{ end }}.
            See systemctl status {{ $labels.name | ${quote} }}
          over: >-
            {{ stripPort $labels.instance }}: {{ $labels.name }}, failed unit alert cleared
          action: >-
            {{ $unit := $labels.name | ${quote} -}}
            Read why: `sudo journalctl -u {{ $unit }} -n 50`.
            {{ if match "@[*]" $labels.name }}Then clear its failed connections: `sudo systemctl reset-failed {{ $unit }}`
            {{- else }}Then start it: `sudo systemctl start {{ $unit }}`{{ end }}.
          description: >-
            {{ if eq $value 2.0 }}It ends soon after each start, and systemd starts it again.
            {{- else }}It does not run until you or its timer start it again.{{ end }}
          runbook_url: /runbooks/HostUnitFailed

      - alert: HostRaidDegraded
        # After a boot, udev may add the last member some seconds late.
        for: 5m
        expr: host_raid_missing_members > 0
        identity: [job, instance, device]
        healthy: host_raid_missing_members
        removed: on (job, instance) gjallarhorn_source_up{role="host",source="disk_io"} == 1 unless on (job, instance, device) host_raid_missing_members
        tile: "{device} lacks a disk"
        placeholders: {ARRAY: device}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: RAID {{ $labels.device }} lacks {{ $value }} {{ if eq $value 1.0 }}disk{{ else }}disks{{ end }}, the next
            fault may destroy it. See cat /proc/mdstat
          over: >-
            {{ stripPort $labels.instance }}: RAID {{ $labels.device }}, missing disk alert cleared
          action: >-
            See which member is missing: `cat /proc/mdstat`. Unless a recovery runs, check your backup, and add the disk as the runbook says.
          description: >-
            As long as the array works, nothing else shows that a disk has failed.
          runbook_url: /runbooks/HostRaidDegraded

      - alert: HostLinkSlow
        # In Mbit/s, compared with the fastest speed of the last week. A speed of -1 is unknown.
        for: 15m
        expr: |-
          ${speed} / 125000 < (
            max by (job, instance, device) (
              ${cards} * on (job, instance, alert_subject) group_left () max by (job, instance, alert_subject) (${fastest})
            )
            or max by (job, instance, device) (${fastest})
          ) / 125000
        plain: |-
          ${speed} / 125000 < (
            max by (job, instance, device) (
              ${cards} * on (job, instance, alert_subject) group_left () max by (job, instance, alert_subject) (
                max_over_time((${cards} * on (job, instance, device) group_left () ${speed})[7d:15m])
              )
            )
            or max by (job, instance, device) (
              max_over_time(node_network_speed_bytes{device=~"(en|eth).+"}[7d]) or max_over_time(host_network_speed_bytes[7d])
            )
          ) / 125000
        condition: node_network_speed_bytes < max_over_time(node_network_speed_bytes[7d])
        # A renamed target has no past.
        while: ${speed} / 125000 <= max by (job, instance, device) (${last} and ${lasted} < 6 * 86400)
        identity: [job, instance, device]
        subject: ${cards} or 0 * ${speed}
        healthy: |-
          on (job, instance, alert_subject) (${cards} and on (job, instance, device) ${speed})
          or ${open} and on (job, instance, device, alert_subject) ${speed}
        removed: |-
          on (job, instance) (node_network_speed_bytes or host_network_info)
          unless on (job, instance, alert_subject) ${cards}
          unless on (job, instance, device, alert_subject) (node_network_speed_bytes or host_network_info)
          unless on (job, instance, device) (node_network_speed_bytes unless on (job, instance) node_network_info)
        tile: network link {device} is slow
        host_data: *memory
        labels:
          severity: warning
        annotations:
          summary: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: {{ $labels.device }} runs at {{ $value }}
            {{- with query (printf `max(max_over_time(node_network_speed_bytes{instance=%q,device=%q}[7d]) or max_over_time(host_network_speed_bytes{instance=%q,device=%q}[7d])) / 125000` $labels.instance $labels.device $labels.instance $labels.device) }} instead of {{ (first .).Value }}{{ end }} Mbit/s.
            Replace the cable
          over: >-
            ${current_labels}
            {{ stripPort $labels.instance }}: {{ $labels.device }}, slow network alert cleared
          action: >-
            Replace the cable, or try another port of the switch.
          description: >-
            One damaged wire in the cable is enough for 100 instead of 1000 Mbit/s. Backups and volumes on the network get ten times slower.
          runbook_url: /runbooks/HostLinkSlow
