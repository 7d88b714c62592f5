# What disks say about their own health (SMART and NVMe), from the timer gjallarhorn-smart.
#
# One failing disk is one message. An alert that begins while another one tells of the same disk has the label `told_by`, and keeps it.
# By this label, the router lets the earlier alert list the later one, whichever that is. The plain rules lack it: it would
# change while they fire, and that ends a plain alert.
groups:
  - name: gjallarhorn-smart
    roles: [smart]
    terms:
      # The place of a disk in a pool. ZFS may know a USB disk only by the serial number of its enclosure.
      places: |-
        topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
          zfs_disk_info{serial!=""}
          or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
          * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        ))
      # Each disk with its `name`, and `pool` and `vdev` if it is in a pool.
      placed_disks: |-
        smart_disk_info * on (instance, serial) group_left (pool, vdev) ${places}
        or on (job, instance, serial) smart_disk_info
      with_place: "* on (job, instance, serial) group_left (name, pool, vdev) topk by (job, instance, serial) (1, ${placed_disks})"
      told_by_zfs: |-
        label_replace(${placed_disks} and on (instance, pool, vdev) zfs_vdev_damaged == 1, "told_by", "zfs_state", "", "")
        or on (instance, serial) label_replace(
          ${placed_disks} and on (instance, pool, vdev) ALERTS{alertname="ZfsDeviceErrors",alertstate="firing"},
          "told_by", "zfs_errors", "", ""
        )
      told_by_nobody: or on (instance, serial) smart_disk_info
      # A disk that ZFS has just lost waits for the alert about its pool.
      after_the_pool: unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
      # The timer works, and has not found the disk. One missing metric does not show that. A disk that is missed may have died.
      disk_gone: |-
        on (job, instance) gjallarhorn_source_up{role="smart",source="timer"} == 1
        unless on (job, instance, serial) smart_disk_info
        unless on (job, instance, serial) smart_disk_state
        unless on (job, instance, serial) gjallarhorn:current{alertname="SmartDiskGone"}
      # With the bay that ZFS' messages name. The timer may not know it: it runs on the host, and does not read the chart's settings.
      name: >-
        {{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s}
        or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}
      disk: >-
        {{ stripPort $labels.instance }}: disk (${name}){{ with $labels.pool }} in pool {{ . }}{{ end }}
      smartctl: >-
        {{ with query (printf `smart_disk_info{instance=%q,serial=%q}` $labels.instance $labels.serial) }}{{ (first .).Labels.smartctl }}{{ else }}DISK{{ end }}
      # To start a self-test, smartctl reads their log. That resets some USB bridges to NVMe.
      is_usb_nvme: >-
        query (printf `smart_disk_info{instance=%q,serial=%q,medium="nvme",device=~"sd.*"}` $labels.instance $labels.serial)
      replace: >-
        {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}` $labels.instance $labels.pool $labels.vdev) -}}
        connect a new disk and {{ with query (printf `zfs_disk_replacement_info{instance=%q,pool=%q,vdev=%q}` $labels.instance $labels.pool $labels.vdev) -}}
        {{ (first .).Labels.steps }}{{ else }}run `sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" (first .).Labels.replace }}`{{ end }}. Leave the old one in until the resilver has finished
        {{- else }}{{ if query (printf `smart_disk_info{serial=%q,device=~"megaraid.*"}` $labels.serial) -}}
        have the RAID controller rebuild it on{{ else }}copy what is on it to{{ end }} a new disk{{ end }}
      # For the commands of a runbook.
      in_pool: query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev)
      guid: '{{ range ${in_pool} }}{{ .Labels.guid }}{{ end }}'
      new_device: '{{ range ${in_pool} }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}'
      about: >-
        {{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }}
        {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }}
        ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}
      named: and on (job, instance, serial) smart_disk_info
      media_errors: max by (job, instance, serial) (smart_disk_errors_new{kind!="cable"})
      bad_sectors: ${media_errors} > 0 or max by (job, instance, serial) (smart_disk_errors{kind="pending"}) > 0
      old_errors: max by (job, instance, serial) (smart_disk_errors{kind!~"cable|pending"})
      cable_errors: max by (job, instance, serial) (smart_disk_errors_new{kind="cable"})
      age: (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds))
      hard_disk: and on (job, instance, serial) smart_disk_info{medium="hdd"}
      warns_of_heat: and on (job, instance, serial) smart_disk_problem{problem="temperature"}
    recorded: [placed_disks, told_by_zfs]
    rules:
      - alert: SmartDiskFailing
        settings: {thing: {kind: disk, label: serial}}
        expr: |-
          (smart_disk_failing == 1)
          ${with_place}
          * on (instance, serial) group_left (told_by) topk by (instance, serial) (1,
            ${told_by_zfs}
            or on (instance, serial) label_replace(
              smart_disk_info and on (serial) ALERTS{alertname="DiskFailing",alertstate="firing"},
              "told_by", "smartctl_exporter", "", ""
            )
            ${told_by_nobody}
          )
          ${after_the_pool}
        plain: |-
          (smart_disk_failing == 1)
          ${with_place}
          ${after_the_pool}
        condition: smart_disk_failing == 1
        while: smart_disk_failing == 1
        identity: [job, instance, serial]
        healthy: smart_disk_failing == 0 ${named}
        removed: ${disk_gone}
        tile: "{disk}: failing"
        placeholders: {POOL: pool, OLD: guid, NODE: host_name}
        router:
          explains:
            # The same disk as smartctl_exporter sees it, whose `instance` may be another one.
            - {alerts: [DiskFailing, DiskBadSectors], with: [serial!=""], if: [told_by!="smartctl_exporter"], same: [serial]}
          explained_by:
            - alerts: [ZfsPoolDegraded, ZfsPoolSuspended, ZfsPoolUnavailable, ZfsRedundancyExhausted]
              if: [told_by="zfs_state"]
              same: [instance, pool]
            - {alerts: [DiskFailing], with: [serial!=""], if: [told_by="smartctl_exporter"], same: [serial]}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${disk}
            {{ $problem := "" }}
            {{- with query (printf `smart_disk_problem{instance=%q,serial=%q,problem!="temperature"}` $labels.instance $labels.serial) }}
            {{- $problem = (. | sortByLabel "problem" | first).Labels.problem }}{{ end }}
            {{- if eq $problem "read_only" }}has become read-only
            {{- else if eq $problem "self_test" }}failed its self-test
            {{- else if eq $problem "spare" }}has few spare blocks left
            {{- else }}reports that it is failing{{ end }}. Replace it
          over: ${disk}, failing disk alert cleared
          action: Check that there is a good backup of the disk (${name}). Then ${replace}.
          description: >-
            Disks that report this often stop within days or weeks.${about} Its report: `sudo smartctl -iHA ${smartctl}`.
          guid: ${guid}
          new_device: ${new_device}
          runbook_url: /runbooks/SmartDiskFailing

      - alert: SmartDiskGone
        # A pool tells about its own disks, and one that was replaced there may be taken out days later. The new disk of a
        # planned change may come with the next run of the timer.
        settings: {thing: {kind: disk, label: serial}}
        for: 15m
        expr: |-
          time() - smart_disk_gone_timestamp_seconds < 3 * 86400
          unless on (instance, serial) (zfs_disk_info or last_over_time(zfs_disk_info[14d:12h]))
        condition: smart_disk_gone_timestamp_seconds
        while: time() - smart_disk_gone_timestamp_seconds
        identity: [job, instance, serial]
        healthy: smart_disk_info
        unproven: {when: 'smart_disk_info{device=~"megaraid.*"}', why: "back, but its rebuild is not seen"}
        removed: |-
          on (job, instance) (smart_disks_gone == 0 or count by (job, instance) (smart_disk_gone_timestamp_seconds))
          unless on (job, instance, serial) smart_disk_gone_timestamp_seconds
        tile: "{disk}: gone"
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: disk ({{ $labels.name }}) is gone, it may be dead. Check its RAID or LVM volume
          over: >-
            {{ stripPort $labels.instance }}: disk ({{ $labels.name }}), missing disk alert cleared
          action: >-
            Reconnect or replace it; a controller's volume stays degraded until it shows a rebuild. If you removed it on purpose, list {{ $labels.serial }} under `smart: ignore:` in the exporter's
            configuration.
          description: A RAID volume hides that a disk has died, until the next one does.
          runbook_url: /runbooks/SmartDiskGone

      - alert: SmartErrorsGrowing
        # A few old bad sectors that do not get more are no reason to replace a disk. Pending ones cannot be read now, however old.
        settings: {thing: {kind: disk, label: serial, count: 'sum by (job, instance, serial) (smart_disk_errors{kind!="cable"})'}}
        expr: |-
          (${bad_sectors})
          ${with_place}
          * on (instance, serial) group_left (told_by) topk by (instance, serial) (1,
            ${told_by_zfs}
            or on (instance, serial) label_replace(
              smart_disk_info and on (serial) ALERTS{alertname=~"DiskFailing|DiskBadSectors",alertstate="firing"},
              "told_by", "smartctl_exporter", "", ""
            )
            ${told_by_nobody}
          )
          ${after_the_pool}
        plain: |-
          (${bad_sectors})
          ${with_place}
          ${after_the_pool}
        condition: smart_disk_errors_new{kind!="cable"} > 0 or smart_disk_errors{kind="pending"} > 0
        while: ${bad_sectors}
        identity: [job, instance, serial]
        healthy: ${media_errors} ${named}
        removed: ${disk_gone}
        tile: "{disk}: bad sectors"
        placeholders: {POOL: pool, OLD: guid, NODE: host_name}
        router:
          explains:
            - {alerts: [DiskBadSectors], with: [serial!=""], if: [told_by!="smartctl_exporter"], same: [serial]}
          explained_by:
            - alerts: [ZfsPoolDegraded, ZfsPoolSuspended, ZfsPoolUnavailable, ZfsRedundancyExhausted]
              if: [told_by="zfs_state"]
              same: [instance, pool]
            - {alerts: [SmartDiskFailing], same: [instance, serial, told_by]}
            - {alerts: [SmartDiskFailing], with: [told_by=""], same: [instance, serial]}
            - {alerts: [DiskFailing], with: [serial!=""], if: [told_by="smartctl_exporter"], same: [serial]}
            - {alerts: [DiskBadSectors], with: [serial!=""], if: [told_by="smartctl_exporter"], same: [serial]}
        labels:
          severity: warning
        annotations:
          summary: >-
            ${disk} has {{ printf "%.0f" $value }}
            {{ $d := printf "instance=%q,serial=%q" $labels.instance $labels.serial -}}
            {{ if query (printf `max(smart_disk_errors_new{%s,kind!="cable"}) == 0` $d) }}unreadable sector
            {{- else if query (printf `smart_disk_errors_new{%s,kind=~"reallocated|pending|uncorrectable"} == %f` $d $value) }}new bad sector
            {{- else }}new media error{{ end }}
            {{- if ne $value 1.0 }}s{{ end }}. Plan a new disk
          over: ${disk}, media errors alert cleared
          action: >-
            {{ if ${is_usb_nvme} }}Check the backup of the disk (${name}). If the count grows,
            {{- else }}Check the backup, then test the disk (${name}) overnight: `sudo smartctl -t long ${smartctl}`. If the test fails or the count grows,
            {{- end }} ${replace}.
          description: >-
            The disk cannot read some sectors, or has counted new errors within three days
            {{- range $place, $count := query (printf `smart_disk_errors{instance=%q,serial=%q,kind!="cable"} > 0` $labels.instance $labels.serial) | sortByLabel "kind" }}
            {{- if $place }},{{ else }}. In all:{{ end }} {{ printf "%.0f" $count.Value }} {{ $count.Labels.kind }}{{ end }}.${about}
          count: >-
            {{ range query (printf `sum(smart_disk_errors{instance=%q,serial=%q,kind!="cable"})` $labels.instance $labels.serial) }}{{ printf "%.0f" .Value }}{{ end }}
          guid: ${guid}
          new_device: ${new_device}
          runbook_url: /runbooks/SmartErrorsGrowing

      - alert: SmartErrorsOld
        # It waits for a warning about the same disk, which then lists it.
        numbers: {errors: 50}
        settings: {threshold: errors, limits: {errors: 1 to 100000 sectors or errors}, thing: {kind: disk, label: serial}}
        for: 10m
        expr: (${old_errors} >= ${errors}) ${with_place}
        condition: smart_disk_errors{kind!~"cable|pending"} >= ${errors}
        identity: [job, instance, serial]
        healthy: ${old_errors} ${named}
        removed: ${disk_gone}
        tile: "{disk}: old errors"
        router:
          explained_by:
            - {alerts: [SmartDiskFailing, SmartErrorsGrowing], same: [instance, serial]}
        labels:
          severity: info
        annotations:
          summary: ${disk} has had {{ printf "%.0f" $value }} media errors. Test it
          over: ${disk}, old errors alert cleared
          action: "See its counts, and test it as the runbook says: `gjallarhorn-exporter explain smart`."
          description: A disk with so many errors fails more often than others. New errors get a warning.
          runbook_url: /runbooks/SmartErrorsOld

      - alert: SmartCableErrors
        # One such error can come from pulling a disk or from a power cut.
        numbers: {errors: 2}
        settings: {threshold: errors, limits: {errors: 1 to 1000 errors}, thing: {kind: disk, label: serial}}
        expr: |-
          (${cable_errors} >= ${errors})
          ${with_place}
          * on (instance, serial) group_left (told_by) topk by (instance, serial) (1,
            ${told_by_zfs}
            ${told_by_nobody}
          )
          ${after_the_pool}
        plain: |-
          (${cable_errors} >= ${errors})
          ${with_place}
          ${after_the_pool}
        condition: smart_disk_errors_new{kind="cable"} >= ${errors}
        while: ${cable_errors} > 0
        identity: [job, instance, serial]
        healthy: ${cable_errors} ${named}
        removed: ${disk_gone}
        tile: "{disk}: check cable"
        placeholders: {NODE: host_name}
        router:
          explained_by:
            # Errors on most disks have one cause. A pool that is degraded much later is news.
            - {alerts: [ZfsErrorsOnMostDisks], same: [instance, pool]}
            - alerts: [ZfsPoolDegraded, ZfsPoolSuspended, ZfsPoolUnavailable, ZfsRedundancyExhausted]
              if: [told_by="zfs_state"]
              same: [instance, pool]
        labels:
          severity: warning
        annotations:
          summary: >-
            ${disk} has {{ printf "%.0f" $value }} new CRC {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}. Check its cable
          over: ${disk}, cable alert cleared
          action: >-
            Switch the host off, then reseat or replace the data cable of this disk, or move the disk to another bay.
          description: >-
            Data was damaged between the disk and its controller. A new disk would not help.${about}
          runbook_url: /runbooks/SmartCableErrors

      - alert: SmartDiskWorn
        numbers: {percent: 90}
        settings: {threshold: percent, limits: {percent: 10 to 100 % worn}, thing: {kind: disk, label: serial}}
        expr: |-
          (round(100 * smart_disk_wear_ratio) >= ${percent})
          ${with_place}
        condition: 100 * smart_disk_wear_ratio >= ${percent}
        identity: [job, instance, serial]
        healthy: smart_disk_wear_ratio ${named}
        removed: ${disk_gone}
        tile: "{disk}: worn"
        placeholders: {POOL: pool, OLD: guid, NODE: host_name}
        router:
          explained_by:
            - {alerts: [SmartDiskFailing], same: [instance, serial]}
        labels:
          severity: warning
        annotations:
          summary: ${disk} is {{ $value }} % worn. Plan a new disk
          over: ${disk}, wear alert cleared
          action: Plan to replace the disk (${name}). Within the next weeks, ${replace}.
          description: >-
            This SSD has used {{ $value }} % of the writes that it is made for. It may work for longer, or become read-only.${about}
          guid: ${guid}
          new_device: ${new_device}
          runbook_url: /runbooks/SmartDiskWorn

      - alert: SmartDiskHot
        # Most hard disks are made for up to 60 °C and most SSDs for 70 °C. An NVMe disk warns at its own limit. The `for` takes three
        # readings.
        numbers: {hard_disk_celsius: 55, celsius: 70, clears_below_by: 3}
        settings:
          limits: {celsius: 30 to 100 °C for any disk, hard_disk_celsius: 30 to 100 °C for a hard disk}
          thing: {kind: disk, label: serial}
        for: 25m
        expr: |-
          (
            smart_disk_temperature_celsius > ${celsius}
            or smart_disk_temperature_celsius > ${hard_disk_celsius} ${hard_disk}
            or smart_disk_temperature_celsius ${warns_of_heat}
          )
          ${with_place}
        condition: smart_disk_temperature_celsius > ${celsius} or smart_disk_temperature_celsius > ${hard_disk_celsius} ${hard_disk}
        while: |-
          smart_disk_temperature_celsius > ${celsius} - ${clears_below_by}
          or smart_disk_temperature_celsius > ${hard_disk_celsius} - ${clears_below_by} ${hard_disk}
        identity: [job, instance, serial]
        healthy: smart_disk_temperature_celsius ${named}
        removed: ${disk_gone}
        tile: "{disk}: hot"
        graph:
          title: Disk temperature
          unit: °C
          hours: 24
          labels: [instance, serial]
          value: max(smart_disk_temperature_celsius{@})
          threshold: >-
            clamp_max(group(smart_disk_info{@,medium="hdd"}) * ${hard_disk_celsius}, ${celsius})
            or group(smart_disk_temperature_celsius{@}) * ${celsius}
        labels:
          severity: warning
        annotations:
          summary: ${disk} is at {{ $value }} °C. Check fans and dust
          over: ${disk}, heat alert cleared
          action: >-
            Check that the fans turn and that air reaches the disk. An NVMe disk may need a heat sink.
          description: >-
            For ${for} the disk has been near or outside the limit of its temperature. That shortens its life.${about}
          runbook_url: /runbooks/SmartDiskHot

      - alert: SmartReadingOld
        # A monthly scrub wakes a disk after at most 35 days, and a weekly backup uses one that cannot tell whether it is asleep. If the
        # timer itself stops, SourceStale fires.
        numbers: {asleep_days: 36, idle_days: 8}
        settings:
          limits: {asleep_days: 1 to 365 days for a disk that sleeps, idle_days: 1 to 365 days for an idle disk}
          thing: {kind: disk, label: serial}
        for: 1h
        expr: |-
          (
            ${age} and on (job, instance, serial) smart_disk_state{state="failed"}
            or ${age} > ${idle_days} * 86400 and on (job, instance, serial) smart_disk_state{state="idle"}
            or ${age} > ${asleep_days} * 86400 and on (job, instance, serial) smart_disk_state{state="asleep"}
          )
          ${with_place}
          * on (instance, serial) group_left (told_by) topk by (instance, serial) (1,
            ${told_by_zfs}
            ${told_by_nobody}
          )
        plain: |-
          (
            ${age} and on (job, instance, serial) smart_disk_state{state="failed"}
            or ${age} > ${idle_days} * 86400 and on (job, instance, serial) smart_disk_state{state="idle"}
            or ${age} > ${asleep_days} * 86400 and on (job, instance, serial) smart_disk_state{state="asleep"}
          )
          ${with_place}
        condition: smart_disk_state{state="failed"} or time() - smart_disk_read_timestamp_seconds > ${idle_days} * 86400
        identity: [job, instance, serial]
        healthy: |-
          time() - smart_disk_read_timestamp_seconds < 86400
          and on (job, instance, serial) smart_disk_state{state!="failed"} ${named}
        removed: ${disk_gone}
        tile: "{disk}: no SMART data"
        router:
          explained_by:
            - alerts: [ZfsPoolDegraded, ZfsPoolSuspended, ZfsPoolUnavailable, ZfsRedundancyExhausted]
              if: [told_by="zfs_state"]
              same: [instance, pool]
            - {alerts: [SmartDiskFailing], same: [instance, serial]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: no SMART data of disk (${name}) for
            {{ reReplaceAll " .*" "" (humanizeDuration $value) }}. Run gjallarhorn-exporter explain smart
          over: ${disk}, old SMART data alert cleared
          action: >-
            See the reason: `gjallarhorn-exporter explain smart`. If the disk only sleeps, list it under `smart: wake:` in the configuration.
          description: >-
            The health of this disk is unknown, and its other SMART alerts cannot fire.${about}
          runbook_url: /runbooks/SmartReadingOld
