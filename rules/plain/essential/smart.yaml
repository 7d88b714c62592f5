# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-smart
  rules:

  # SmartDiskFailing, from rules/source/essential/smart.yaml
  - alert: SmartDiskFailing
    expr: |-
      (smart_disk_failing == 1)
      * on (job, instance, serial) group_left (name, pool, vdev) topk by (job, instance, serial) (1, (
        smart_disk_info * on (instance, serial) group_left (pool, vdev) topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
          zfs_disk_info{serial!=""}
          or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
          * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        ))
        or on (job, instance, serial) smart_disk_info
      ))
      unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
    labels:
      severity: warning
    annotations:
      action: |-
        Check that there is a good backup of the disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}). Then {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}` $labels.instance $labels.pool $labels.vdev) -}}
        connect a new disk and {{ with query (printf `zfs_disk_replacement_info{instance=%q,pool=%q,vdev=%q}` $labels.instance $labels.pool $labels.vdev) -}}
        {{ (first .).Labels.steps }}{{ else }}run `sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" (first .).Labels.replace }}`{{ end }}. Leave the old one in until the resilver has finished
        {{- else }}{{ if query (printf `smart_disk_info{serial=%q,device=~"megaraid.*"}` $labels.serial) -}}
        have the RAID controller rebuild it on{{ else }}copy what is on it to{{ end }} a new disk{{ end }}.
      description: |-
        Disks that report this often stop within days or weeks.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }}
        {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }} Its report: `sudo smartctl -iHA {{ with query (printf `smart_disk_info{instance=%q,serial=%q}` $labels.instance $labels.serial) }}{{ (first .).Labels.smartctl }}{{ else }}DISK{{ end }}`.
      guid: '{{ range query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev) }}{{ .Labels.guid }}{{ end }}'
      new_device: '{{ range query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev) }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}'
      over: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, failing disk alert cleared
      runbook_url: /runbooks/SmartDiskFailing
      summary: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} {{ $problem := "" }}
        {{- with query (printf `smart_disk_problem{instance=%q,serial=%q,problem!="temperature"}` $labels.instance $labels.serial) }}
        {{- $problem = (. | sortByLabel "problem" | first).Labels.problem }}{{ end }}
        {{- if eq $problem "read_only" }}has become read-only
        {{- else if eq $problem "self_test" }}failed its self-test
        {{- else if eq $problem "spare" }}has few spare blocks left
        {{- else }}reports that it is failing{{ end }}. Replace it

  # SmartDiskGone, from rules/source/essential/smart.yaml
  - alert: SmartDiskGone
    expr: |-
      time() - smart_disk_gone_timestamp_seconds < 3 * 86400
      unless on (instance, serial) (zfs_disk_info or last_over_time(zfs_disk_info[14d:12h]))
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Reconnect or replace it; a controller''s volume stays degraded until it shows a rebuild. If you removed it on purpose, list {{ $labels.serial }} under `smart: ignore:` in the exporter''s configuration.'
      description: A RAID volume hides that a disk has died, until the next one does.
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}), missing disk alert cleared'
      runbook_url: /runbooks/SmartDiskGone
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}) is gone, it may be dead. Check its RAID or LVM volume'

  # SmartErrorsGrowing, from rules/source/essential/smart.yaml
  - alert: SmartErrorsGrowing
    expr: |-
      (max by (job, instance, serial) (smart_disk_errors_new{kind!="cable"}) > 0 or max by (job, instance, serial) (smart_disk_errors{kind="pending"}) > 0)
      * on (job, instance, serial) group_left (name, pool, vdev) topk by (job, instance, serial) (1, (
        smart_disk_info * on (instance, serial) group_left (pool, vdev) topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
          zfs_disk_info{serial!=""}
          or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
          * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        ))
        or on (job, instance, serial) smart_disk_info
      ))
      unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if query (printf `smart_disk_info{instance=%q,serial=%q,medium="nvme",device=~"sd.*"}` $labels.instance $labels.serial) }}Check the backup of the disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}). If the count grows,
        {{- else }}Check the backup, then test the disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}) overnight: `sudo smartctl -t long {{ with query (printf `smart_disk_info{instance=%q,serial=%q}` $labels.instance $labels.serial) }}{{ (first .).Labels.smartctl }}{{ else }}DISK{{ end }}`. If the test fails or the count grows,
        {{- end }} {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}` $labels.instance $labels.pool $labels.vdev) -}}
        connect a new disk and {{ with query (printf `zfs_disk_replacement_info{instance=%q,pool=%q,vdev=%q}` $labels.instance $labels.pool $labels.vdev) -}}
        {{ (first .).Labels.steps }}{{ else }}run `sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" (first .).Labels.replace }}`{{ end }}. Leave the old one in until the resilver has finished
        {{- else }}{{ if query (printf `smart_disk_info{serial=%q,device=~"megaraid.*"}` $labels.serial) -}}
        have the RAID controller rebuild it on{{ else }}copy what is on it to{{ end }} a new disk{{ end }}.
      count: '{{ range query (printf `sum(smart_disk_errors{instance=%q,serial=%q,kind!="cable"})` $labels.instance $labels.serial) }}{{ printf "%.0f" .Value }}{{ end }}'
      description: |-
        The disk cannot read some sectors, or has counted new errors within three days
        {{- range $place, $count := query (printf `smart_disk_errors{instance=%q,serial=%q,kind!="cable"} > 0` $labels.instance $labels.serial) | sortByLabel "kind" }}
        {{- if $place }},{{ else }}. In all:{{ end }} {{ printf "%.0f" $count.Value }} {{ $count.Labels.kind }}{{ end }}.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }}
        {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}
      guid: '{{ range query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev) }}{{ .Labels.guid }}{{ end }}'
      new_device: '{{ range query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev) }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}'
      over: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, media errors alert cleared
      runbook_url: /runbooks/SmartErrorsGrowing
      summary: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} has {{ printf "%.0f" $value }} {{ $d := printf "instance=%q,serial=%q" $labels.instance $labels.serial -}}
        {{ if query (printf `max(smart_disk_errors_new{%s,kind!="cable"}) == 0` $d) }}unreadable sector
        {{- else if query (printf `smart_disk_errors_new{%s,kind=~"reallocated|pending|uncorrectable"} == %f` $d $value) }}new bad sector
        {{- else }}new media error{{ end }}
        {{- if ne $value 1.0 }}s{{ end }}. Plan a new disk

  # SmartErrorsOld, from rules/source/essential/smart.yaml
  - alert: SmartErrorsOld
    expr: |-
      (max by (job, instance, serial) (smart_disk_errors{kind!~"cable|pending"}) >= 50) * on (job, instance, serial) group_left (name, pool, vdev) topk by (job, instance, serial) (1, (
        smart_disk_info * on (instance, serial) group_left (pool, vdev) topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
          zfs_disk_info{serial!=""}
          or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
          * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        ))
        or on (job, instance, serial) smart_disk_info
      ))
    for: 10m
    labels:
      severity: info
    annotations:
      action: 'See its counts, and test it as the runbook says: `gjallarhorn-exporter explain smart`.'
      description: A disk with so many errors fails more often than others. New errors get a warning.
      over: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, old errors alert cleared
      runbook_url: /runbooks/SmartErrorsOld
      summary: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} has had {{ printf "%.0f" $value }} media errors. Test it

  # SmartCableErrors, from rules/source/essential/smart.yaml
  - alert: SmartCableErrors
    expr: |-
      (max by (job, instance, serial) (smart_disk_errors_new{kind="cable"}) >= 2)
      * on (job, instance, serial) group_left (name, pool, vdev) topk by (job, instance, serial) (1, (
        smart_disk_info * on (instance, serial) group_left (pool, vdev) topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
          zfs_disk_info{serial!=""}
          or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
          * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        ))
        or on (job, instance, serial) smart_disk_info
      ))
      unless on (instance, pool, vdev) (zfs_vdev_damaged == 1 unless zfs_vdev_damaged offset 2m)
    labels:
      severity: warning
    annotations:
      action: Switch the host off, then reseat or replace the data cable of this disk, or move the disk to another bay.
      description: |-
        Data was damaged between the disk and its controller. A new disk would not help.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }}
        {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}
      over: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, cable alert cleared
      runbook_url: /runbooks/SmartCableErrors
      summary: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} has {{ printf "%.0f" $value }} new CRC {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}. Check its cable

  # SmartDiskWorn, from rules/source/essential/smart.yaml
  - alert: SmartDiskWorn
    expr: |-
      (round(100 * smart_disk_wear_ratio) >= 90)
      * on (job, instance, serial) group_left (name, pool, vdev) topk by (job, instance, serial) (1, (
        smart_disk_info * on (instance, serial) group_left (pool, vdev) topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
          zfs_disk_info{serial!=""}
          or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
          * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        ))
        or on (job, instance, serial) smart_disk_info
      ))
    labels:
      severity: warning
    annotations:
      action: |-
        Plan to replace the disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}). Within the next weeks, {{ with query (printf `zfs_disk_info{instance=%q,pool=%q,vdev=%q,replace!=""}` $labels.instance $labels.pool $labels.vdev) -}}
        connect a new disk and {{ with query (printf `zfs_disk_replacement_info{instance=%q,pool=%q,vdev=%q}` $labels.instance $labels.pool $labels.vdev) -}}
        {{ (first .).Labels.steps }}{{ else }}run `sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" (first .).Labels.replace }}`{{ end }}. Leave the old one in until the resilver has finished
        {{- else }}{{ if query (printf `smart_disk_info{serial=%q,device=~"megaraid.*"}` $labels.serial) -}}
        have the RAID controller rebuild it on{{ else }}copy what is on it to{{ end }} a new disk{{ end }}.
      description: |-
        This SSD has used {{ $value }} % of the writes that it is made for. It may work for longer, or become read-only.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }}
        {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}
      guid: '{{ range query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev) }}{{ .Labels.guid }}{{ end }}'
      new_device: '{{ range query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev) }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}'
      over: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, wear alert cleared
      runbook_url: /runbooks/SmartDiskWorn
      summary: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} is {{ $value }} % worn. Plan a new disk

  # SmartDiskHot, from rules/source/essential/smart.yaml
  - alert: SmartDiskHot
    expr: |-
      (
        smart_disk_temperature_celsius > 70
        or smart_disk_temperature_celsius > 55 and on (job, instance, serial) smart_disk_info{medium="hdd"}
        or smart_disk_temperature_celsius and on (job, instance, serial) smart_disk_problem{problem="temperature"}
      )
      * on (job, instance, serial) group_left (name, pool, vdev) topk by (job, instance, serial) (1, (
        smart_disk_info * on (instance, serial) group_left (pool, vdev) topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
          zfs_disk_info{serial!=""}
          or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
          * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        ))
        or on (job, instance, serial) smart_disk_info
      ))
    for: 25m
    labels:
      severity: warning
    annotations:
      action: Check that the fans turn and that air reaches the disk. An NVMe disk may need a heat sink.
      description: |-
        For 25 min the disk has been near or outside the limit of its temperature. That shortens its life.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }}
        {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}
      over: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, heat alert cleared
      runbook_url: /runbooks/SmartDiskHot
      summary: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }} is at {{ $value }} °C. Check fans and dust

  # SmartReadingOld, from rules/source/essential/smart.yaml
  - alert: SmartReadingOld
    expr: |-
      (
        (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) and on (job, instance, serial) smart_disk_state{state="failed"}
        or (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) > 8 * 86400 and on (job, instance, serial) smart_disk_state{state="idle"}
        or (time() - (smart_disk_read_timestamp_seconds or smart_disk_first_seen_timestamp_seconds)) > 36 * 86400 and on (job, instance, serial) smart_disk_state{state="asleep"}
      )
      * on (job, instance, serial) group_left (name, pool, vdev) topk by (job, instance, serial) (1, (
        smart_disk_info * on (instance, serial) group_left (pool, vdev) topk by (instance, serial) (1, group by (instance, serial, pool, vdev) (
          zfs_disk_info{serial!=""}
          or group by (instance, device, pool, vdev) (zfs_disk_info{slot=~".*-usb.*"})
          * on (instance, device) group_left (serial) topk by (instance, device) (1, smart_disk_info)
        ))
        or on (job, instance, serial) smart_disk_info
      ))
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'See the reason: `gjallarhorn-exporter explain smart`. If the disk only sleeps, list it under `smart: wake:` in the configuration.'
      description: |-
        The health of this disk is unknown, and its other SMART alerts cannot fire.{{ with query (printf `smart_disk_info{instance=%q,serial=%q,model!=""}` $labels.instance $labels.serial) }} Model: {{ (first .).Labels.model }}.{{ end }}
        {{- range query (printf `sum(zfs_vdev_errors_total{instance=%q,pool=%q,vdev=%q,type=~"read|write|checksum"})` $labels.instance $labels.pool $labels.vdev) }} ZFS has counted {{ printf "%.0f" .Value }} {{ if eq .Value 1.0 }}error{{ else }}errors{{ end }} on it.{{ end }}
      over: |-
        {{ stripPort $labels.instance }}: disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}){{ with $labels.pool }} in pool {{ . }}{{ end }}, old SMART data alert cleared
      runbook_url: /runbooks/SmartReadingOld
      summary: |-
        {{ stripPort $labels.instance }}: no SMART data of disk ({{ $its := printf "instance=%q,serial=%q" $labels.instance $labels.serial }}{{ $name := $labels.name -}}
        {{ range query (printf `topk(1, zfs_disk_info{%s} or zfs_disk_info{slot=~".*-usb.*"} and on (instance, device) smart_disk_info{%s} or on () last_over_time(zfs_disk_info{%s}[1h]))` $its $its $its) -}}
        {{ with .Labels.bay }}{{ $name = print "bay " . ", " (reReplaceAll "^bay .*, " "" $name) }}{{ end }}{{ end }}{{ $name }}) for {{ reReplaceAll " .*" "" (humanizeDuration $value) }}. Run gjallarhorn-exporter explain smart
