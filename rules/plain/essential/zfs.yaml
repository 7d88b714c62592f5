# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-zfs
  rules:

  # ZfsPoolSuspended, from rules/source/essential/zfs.yaml
  - alert: ZfsPoolSuspended
    expr: zfs_pool_state{state="suspended"} == 1
    labels:
      severity: critical
    annotations:
      action: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ range query (printf `zfs_disk_info{%s} and on (vdev) zfs_disk_repair_order{%s,step="newer"}` $p $p) -}}
        Leave the disk ({{ .Labels.name }}) disconnected: it has newer data than the pool. {{ end -}}
        Reconnect the disks (cable, power, enclosure), then run `sudo zpool clear {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`. Do not reboot before that: unsaved writes are still in memory.
      description: |-
        Too many disks of {{ $labels.pool }} failed at once. ZFS holds all writes until they are back, and programs that write to the pool hang. Data already on disk is safe.
        {{- "" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ with query (printf `topk(12, zfs_disk_info{%s} and on (vdev) (zfs_vdev_damaged{%s} or zfs_vdev_errors_total{%s,type=~"read|write"} > 0))` $p $p $p) }} Failed: {{ range $at, $disk := sortByLabel "name" . }}{{ if $at }}; {{ end }}{{ .Labels.name }}{{ end }}.{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, SUSPENDED alert cleared'
      runbook_url: /runbooks/ZfsPoolSuspended
      summary: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ stripPort $labels.instance }}: pool {{ $labels.pool }} SUSPENDED, all writes stopped
        {{- range query (printf `topk(1, count by (group) (label_replace( zfs_vdev_damaged{%s} == 1 or on (vdev) sum by (vdev) (zfs_vdev_errors_total{%s,type=~"read|write"}) > 0 and on (vdev) zfs_vdev_info{%s,type=~"disk|file"}, "group", "$1", "vdev", "([^/]+)/.*")))` $p $p $p) -}}
        , {{ .Value }} {{ if eq .Value 1.0 }}disk{{ else }}disks{{ end }}{{ with .Labels.group }} of {{ . }}{{ end }} failed
        {{- else }}. Check disk cables and power{{ end }}

  # ZfsPoolUnavailable, from rules/source/essential/zfs.yaml
  - alert: ZfsPoolUnavailable
    expr: |-
      max by (job, instance, pool) (
        zfs_pool_state{state=~"faulted|unavail|removed|offline|split"} == 1 and on (job, instance, pool) (
          zfs_vdev_damaged unless on (job, instance, pool) zfs_pool_redundancy_remaining >= 0
          or min_over_time(zfs_pool_state{state=~"faulted|unavail|removed|offline|split"}[2m]) == 1 and zfs_pool_state{state=~"faulted|unavail|removed|offline|split"} offset 2m == 1
        )
      )
      or
      (
        max by (job, instance, pool) (zfs_pool_state{state="transitioning"}) == 1
        and on (job, instance, pool) zfs_pool_redundancy_remaining < 0
      )
      or
      max by (job, instance, pool) (
        min_over_time(zfs_pool_state{state="transitioning"}[10m]) == 1
        and on (job, instance, pool) zfs_pool_state{state="transitioning"} == 1
        and on (job, instance, pool) zfs_pool_state{state="transitioning"} offset 10m == 1
        unless on (job, instance, pool) zfs_pool_redundancy_remaining
      )
    labels:
      severity: critical
    annotations:
      action: 'See which disks are missing: `ls -l /dev/disk/by-id`. Reconnect them (cable, power), then run `sudo zpool clear {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`.'
      description: |-
        {{ $labels.pool }} has fewer disks than it needs, or its metadata is damaged. Nothing on it can be read until the disks are back.
        {{- "" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ with query (printf `topk(12, zfs_disk_info{%s} and on (vdev) (zfs_vdev_damaged{%s} or zfs_vdev_errors_total{%s,type=~"read|write"} > 0))` $p $p $p) }} Failed: {{ range $at, $disk := sortByLabel "name" . }}{{ if $at }}; {{ end }}{{ .Labels.name }}{{ end }}.{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, unavailable pool alert cleared'
      runbook_url: /runbooks/ZfsPoolUnavailable
      summary: |-
        {{ stripPort $labels.instance }}: pool {{ $labels.pool }} cannot be opened, its data is unavailable
        {{- range query (printf `count(zfs_vdev_damaged{instance=%q,pool=%q} == 1)` $labels.instance $labels.pool) -}}
        . {{ .Value }} {{ if eq .Value 1.0 }}disk is{{ else }}disks are{{ end }} missing
        {{- else }}. Check cables and power{{ end }}

  # ZfsPoolStalled, from rules/source/essential/zfs.yaml
  - alert: ZfsPoolStalled
    expr: (zfs_pool_stalled_seconds or zfs_pool_txg_syncing_seconds) > 60
    for: 1m
    labels:
      severity: critical
    annotations:
      action: Do not run `zpool` yet, it may hang too. Run `sudo dmesg -T | tail -50`, then reseat or power-cycle the disk that is named there.
      description: The disks of {{ $labels.pool }} neither answer nor report an error, so `zpool status` still says ONLINE. Programs that write to the pool hang.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stuck write alert cleared'
      runbook_url: /runbooks/ZfsPoolStalled
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not responding, write stuck for {{ humanizeDuration $value }}. Check cable and controller'

  # ZfsPoolMissing, from rules/source/essential/zfs.yaml
  - alert: ZfsPoolMissing
    expr: zfs_pool_imported == 0
    for: 5m
    labels:
      severity: critical
    annotations:
      action: 'See which pools can be imported: `sudo zpool import`. Import it as the runbook says: a replica must not be mounted over its original.'
      description: '{{ $labels.pool }} was here before the last boot, or is named in the exporter''s configuration, and is not imported now.'
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, missing pool alert cleared'
      runbook_url: /runbooks/ZfsPoolMissing
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is not imported, its data is unavailable. Import it'

  # ZfsPoolRemoved, from rules/source/essential/zfs.yaml
  - alert: ZfsPoolRemoved
    expr: time() - zfs_pool_removed_timestamp_seconds < 3600
    labels:
      severity: info
    annotations:
      action: If it was a mistake, write nothing to its disks, and import it as the runbook says. That also works for a destroyed pool.
      description: '{{ $labels.pool }} was in use and is not any more. It is no longer watched, and not missed after a reboot.'
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, removed pool alert cleared'
      runbook_url: /runbooks/ZfsPoolRemoved
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} was exported or destroyed. Nothing to do if that was you'

  # ZfsRedundancyExhausted, from rules/source/essential/zfs.yaml
  - alert: ZfsRedundancyExhausted
    expr: |-
      min by (job, instance, pool, vdev) (
        zfs_vdev_redundancy_remaining
        and on (job, instance, pool, vdev) zfs_vdev_redundancy_designed > 0
      ) <= 0
    labels:
      severity: critical
    annotations:
      action: |-
        {{ $below := print $labels.vdev "/.*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
        {{ $pool := $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" -}}
        {{ range $first -}}
        {{ $next := query (printf `zfs_disk_next_step_info{%s,vdev=%q}` $p .Labels.vdev) -}}
        {{ if $next }}{{ (first $next).Labels.action }}
        {{- else if eq $step "wait" }}Let the resilver finish, and pull no disk until then. Its progress: `sudo zpool status {{ $pool }}`.
        {{- else if eq $step "reconnect" }}Check cable and power of the disk ({{ $name }}), then run `sudo zpool clear {{ $pool }}`. A new disk cannot be filled without it.
        {{- else if eq $step "online" }}Run `sudo zpool online {{ $pool }} {{ .Labels.guid }}`. If the disk ({{ $name }}) is broken: `sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" .Labels.replace }}`, where NEW is the new disk.
        {{- else }}Replace the disk ({{ $name }}): `sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" .Labels.replace }}`, where NEW is the new disk. If only a cable was loose: `sudo zpool {{ if match "faulted|degraded" .Labels.state }}clear{{ else }}online{{ end }} {{ $pool }} {{ .Labels.guid }}`.
        {{- end }}
        {{- else }}See which disk failed and why: `sudo zpool status {{ $pool }}`. Replace it: `sudo zpool replace {{ $pool }} OLD NEW`. If a resilver is running, let it finish.
        {{- end }}
      description: |-
        {{ $below := print $labels.vdev "/.*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ if query (printf `zfs_disk_repair_order{%s,step="newer"}` $p) }}{{ $labels.pool }} was imported from disks that had left it earlier. It lacks all that was written after they left.
        {{- else }}If one more disk of the same vdev fails, all data on {{ $labels.pool }} is lost.{{ end }}
        {{- range $at, $disk := $repairs }}{{ if and (lt $at 4) (ne .Labels.state "online") }}{{ $new := or $at (match "wait|check" .Labels.step) }} {{ if $new }}{{ if $at }}Next{{ else }}Disk{{ end }}: {{ .Labels.name }}{{ else }}The {{ if gt (len $repairs) 1 }}most urgent {{ end }}disk{{ end }} is {{ if eq .Labels.step "import" }}renamed{{ else }}{{ reReplaceAll "removed|cant_open|closed" "gone" .Labels.state }}{{ end }}{{ if eq .Labels.step "spared" }}, a spare has its data{{ end }}
        {{- if $new }} ({{ with .Labels.model }}{{ . }}, {{ end -}}
        {{ range query (printf `max(zfs_disk_size_bytes{%s,vdev=%q})` $p .Labels.vdev) }}{{ reReplaceAll `(\.0\d*)?(\D?)$` " $2" (humanize .Value) }}B, {{ end -}}
        {{ with .Labels.serial }}serial {{ reReplaceAll `^(\w{7}[^0])0000[^0]\w{7}$` "$1" . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}){{ else }}{{ range query (printf `max(zfs_disk_size_bytes{%s,vdev=%q})` $p .Labels.vdev) }} ({{ with $disk.Labels.model }}{{ . }}, {{ end }}{{ reReplaceAll `(\.0\d*)?(\D?)$` " $2" (humanize .Value) }}B){{ end }}{{ end }}.{{ end }}{{ end }}
      guid: |-
        {{ $below := print $labels.vdev "/.*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
        {{ if match "replace|spared|online|import" $step }}{{ range $first }}{{ .Labels.guid }}{{ end }}{{ end }}
      new_device: |-
        {{ $below := print $labels.vdev "/.*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
        {{ if match "replace|spared|online|import" $step }}{{ range $first }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, lost redundancy alert cleared'
      runbook_url: /runbooks/ZfsRedundancyExhausted
      subjects: |-
        {{ $below := print $labels.vdev "/.*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ range $at, $disk := query (printf `zfs_vdev_info{%s,type=~"disk|file",vdev=~%q} and on (vdev) (zfs_vdev_damaged{%s} == 1 or zfs_vdev_state{%s,state="degraded"} == 1)` $p $below $p $p) | sortByLabel "guid" }}{{ if $at }} {{ end }}{{ .Labels.guid }}{{ end }}
      summary: |-
        {{ $below := print $labels.vdev "/.*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
        {{ stripPort $labels.instance }}: pool {{ $labels.pool }}
        {{- if eq $step "newer" }} went back to an older state. Do not connect the newer disk ({{ $name }}){{ else }}
        {{- if query (printf `zfs_pool_state{%s,state="degraded"} == 1` $p) }} DEGRADED,{{ end }} can lose 0 more disks. {{ if eq $step "replace" }}Replace {{ $name }} now
        {{- else if eq $step "check" }}Replace no disk yet, check controller and cables
        {{- else if eq $step "online" }}Bring {{ $name }} online now
        {{- else if eq $step "import" }}Disk ({{ $name }}) has a new name
        {{- else if eq $step "reconnect" }}Reconnect {{ $name }} now
        {{- else if eq $step "leave" }}Do not connect {{ $name }} yet
        {{- else if or (eq $step "wait") (query (printf `zfs_pool_condition{%s,condition=~"resilvering|rebuilding"} == 1` $p)) }}Resilvering
        {{- range query (printf `ceil(zfs_scan_remaining_seconds{%s,function="resilver"} / 60) < 100` $p) }}, {{ .Value }} min left{{ end }}
        {{- range query (printf `ceil((zfs_scan_remaining_seconds{%s,function="resilver"} > 5940) / 3600)` $p) }}, {{ .Value }} h left{{ end }}
        {{- else }}See sudo zpool status {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}{{ end }}{{ end }}

  # ZfsPoolDegraded, from rules/source/essential/zfs.yaml
  - alert: ZfsPoolDegraded
    expr: |-
      zfs_pool_state{state="degraded"} == 1
      unless on (job, instance, pool) (
        min_over_time(zfs_pool_state{state="degraded"}[1m]) == 0
        unless on (job, instance, pool) zfs_pool_redundancy_remaining
      )
      or (zfs_pool_state{state="degraded"} == 0) + 1 and on (job, instance, pool) zfs_pool_failed_disks
    for: 15s
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $below := ".*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
        {{ $pool := $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" -}}
        {{ range $first -}}
        {{ $next := query (printf `zfs_disk_next_step_info{%s,vdev=%q}` $p .Labels.vdev) -}}
        {{ if $next }}{{ (first $next).Labels.action }}
        {{- else if eq $step "wait" }}Let the resilver finish, and pull no disk until then. Its progress: `sudo zpool status {{ $pool }}`.
        {{- else if eq $step "reconnect" }}Check cable and power of the disk ({{ $name }}), then run `sudo zpool clear {{ $pool }}`. A new disk cannot be filled without it.
        {{- else if eq $step "online" }}Run `sudo zpool online {{ $pool }} {{ .Labels.guid }}`. If the disk ({{ $name }}) is broken: `sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" .Labels.replace }}`, where NEW is the new disk.
        {{- else }}Replace the disk ({{ $name }}): `sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" .Labels.replace }}`, where NEW is the new disk. If only a cable was loose: `sudo zpool {{ if match "faulted|degraded" .Labels.state }}clear{{ else }}online{{ end }} {{ $pool }} {{ .Labels.guid }}`.
        {{- end }}
        {{- else }}See which disk failed and why: `sudo zpool status {{ $pool }}`. Replace it: `sudo zpool replace {{ $pool }} OLD NEW`. If a resilver is running, let it finish.
        {{- end }}
      description: |-
        {{ $below := ".*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ if query (printf `zfs_disk_repair_order{%s,step="newer"}` $p) }}{{ $labels.pool }} was imported from disks that had left it earlier. It lacks all that was written after they left.{{ else -}}
        {{ $labels.pool }} {{ if query (printf `zfs_pool_failed_disks{%s} and on () zfs_pool_state{%s,state="degraded"} == 0` $p $p) }}still serves all its data. ZFS calls the disk ONLINE, but threw it out earlier or in another pool.
        {{- else }}is DEGRADED, but still serves all its data.{{ end }}{{ end }}
        {{- range $at, $disk := $repairs }}{{ if and (lt $at 4) (ne .Labels.state "online") }}{{ $new := or $at (match "wait|check" .Labels.step) }} {{ if $new }}{{ if $at }}Next{{ else }}Disk{{ end }}: {{ .Labels.name }}{{ else }}The {{ if gt (len $repairs) 1 }}most urgent {{ end }}disk{{ end }} is {{ if eq .Labels.step "import" }}renamed{{ else }}{{ reReplaceAll "removed|cant_open|closed" "gone" .Labels.state }}{{ end }}{{ if eq .Labels.step "spared" }}, a spare has its data{{ end }}
        {{- if $new }} ({{ with .Labels.model }}{{ . }}, {{ end -}}
        {{ range query (printf `max(zfs_disk_size_bytes{%s,vdev=%q})` $p .Labels.vdev) }}{{ reReplaceAll `(\.0\d*)?(\D?)$` " $2" (humanize .Value) }}B, {{ end -}}
        {{ with .Labels.serial }}serial {{ reReplaceAll `^(\w{7}[^0])0000[^0]\w{7}$` "$1" . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}){{ else }}{{ range query (printf `max(zfs_disk_size_bytes{%s,vdev=%q})` $p .Labels.vdev) }} ({{ with $disk.Labels.model }}{{ . }}, {{ end }}{{ reReplaceAll `(\.0\d*)?(\D?)$` " $2" (humanize .Value) }}B){{ end }}{{ end }}.{{ end }}{{ end }}
      guid: |-
        {{ $below := ".*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
        {{ if match "replace|spared|online|import" $step }}{{ range $first }}{{ .Labels.guid }}{{ end }}{{ end }}
      new_device: |-
        {{ $below := ".*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
        {{ if match "replace|spared|online|import" $step }}{{ range $first }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, DEGRADED alert cleared'
      runbook_url: /runbooks/ZfsPoolDegraded
      subjects: |-
        {{ $below := ".*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ range $at, $disk := query (printf `zfs_vdev_info{%s,type=~"disk|file",vdev=~%q} and on (vdev) (zfs_vdev_damaged{%s} == 1 or zfs_vdev_state{%s,state="degraded"} == 1)` $p $below $p $p) | sortByLabel "guid" }}{{ if $at }} {{ end }}{{ .Labels.guid }}{{ end }}
      summary: |-
        {{ $below := ".*" }}{{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $repairs := query (printf `sort(zfs_disk_info{%s} * on (vdev) group_left (step, state) topk by (vdev) (1, zfs_disk_repair_order{%s,vdev=~%q}))` $p $p $below) -}}
        {{ $first := $repairs }}{{ $step := "" }}{{ $name := "" -}}
        {{ with $repairs }}{{ $first = slice . 0 1 }}{{ $step = (first .).Labels.step }}{{ $name = (first .).Labels.name }}{{ end -}}
        {{ $lost := query (printf `zfs_vdev_damaged{%s} == 1 unless on (vdev) zfs_vdev_info{%s,class="log"}` $p $p) -}}
        {{ $log := query (printf `zfs_vdev_damaged{%s} == 1` $p) -}}
        {{ $spare := query (printf `zfs_pool_spares{%s,state="inuse"} > 0` $p) -}}
        {{ $alone := false }}{{ if eq (len $repairs) 1 }}{{ $alone = and (ne $step "check") (ne (first $repairs).Labels.state "online") }}{{ end -}}
        {{ stripPort $labels.instance }}: pool {{ $labels.pool }}
        {{- if eq $step "newer" }} went back to an older state. Do not connect the newer disk ({{ $name }}){{ else }}
        {{- if gt (len $lost) 1 }} lost {{ len $lost }} disks{{ $alone = false }}
        {{- else if $lost }} lost a disk
        {{- else if $log }} lost a log device
        {{- else if $alone }} has a disk with {{ range query (printf `sum(zfs_vdev_errors_total{%s,vdev=%q,type=~"read|write|checksum"}) > 1` $p (first $repairs).Labels.vdev) }}{{ .Value }} {{ end }}errors
        {{- else if query (printf `zfs_pool_failed_disks{%s} and on () zfs_pool_state{%s,state="degraded"} == 0` $p $p) }} uses a failed disk{{ $alone = and (ne $step "check") (eq (len $repairs) 1) }}
        {{- else }} DEGRADED{{ end }}
        {{- if $alone }} ({{ $name }}){{ end }}
        {{- range query (printf `zfs_pool_redundancy_remaining{%s} >= 0` $p) }}, can lose {{ .Value }} more{{ end -}}
        . {{ if eq $step "replace" }}Replace {{ if $alone }}it{{ else }}{{ $name }} first{{ end }}
        {{- else if eq $step "check" }}Replace no disk yet, check controller and cables
        {{- else if eq $step "online" }}Bring {{ if $alone }}it{{ else }}{{ $name }}{{ end }} online
        {{- else if eq $step "import" }}{{ if $alone }}It{{ else }}One{{ end }} has a new name
        {{- else if eq $step "leave" }}Do not connect {{ if $alone }}it{{ else }}{{ $name }}{{ end }} yet
        {{- else if or (eq $step "wait") (query (printf `zfs_pool_condition{%s,condition=~"resilvering|rebuilding"} == 1` $p)) }}{{ if $spare }}Spare is resilvering{{ else }}Resilvering{{ end }}
        {{- range query (printf `ceil(zfs_scan_remaining_seconds{%s,function="resilver"} / 60) < 100` $p) }}, {{ .Value }} min left{{ end }}
        {{- range query (printf `ceil((zfs_scan_remaining_seconds{%s,function="resilver"} > 5940) / 3600)` $p) }}, {{ .Value }} h left{{ end }}
        {{- else if $spare }}A spare has taken over
        {{- else }}See sudo zpool status {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}{{ end }}{{ end }}

  # ZfsDataErrors, from rules/source/essential/zfs.yaml
  - alert: ZfsDataErrors
    expr: |-
      zfs_pool_data_errors > 0 unless on (job, instance, pool) max by (job, instance, pool) (
        time() * (max_over_time(zfs_pool_state{state="suspended"}[5m]) == 1)
        or 0 * (max_over_time(zfs_pool_state{state="suspended"}[1d]) == 1)
        unless on (job, instance, pool) time() - zfs_pool_last_scrub_completed_timestamp_seconds < 86400
      )
    labels:
      severity: critical
    annotations:
      action: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ if query (printf `ALERTS{%s,alertname="ZfsErrorsOnMostDisks"}` $p) }}Most disks have errors: replace none yet, and check controller, cables, power supply and memory first. {{ end -}}
        List the files: `sudo zpool status -v {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`. Then follow the runbook: restore each from a backup, destroy the snapshots on the list, scrub and clear.
      description: ZFS found data on {{ $labels.pool }} that it could not repair from any copy. Reading it returns an error. All other data is fine.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, damaged files alert cleared'
      runbook_url: /runbooks/ZfsDataErrors
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has damaged files ({{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}). Restore them from a backup'

  # ZfsScrubNeeded, from rules/source/essential/zfs.yaml
  - alert: ZfsScrubNeeded
    expr: |-
      zfs_pool_data_errors > 0 and on (job, instance, pool) max by (job, instance, pool) (
        time() * (max_over_time(zfs_pool_state{state="suspended"}[5m]) == 1)
        or 0 * (max_over_time(zfs_pool_state{state="suspended"}[1d]) == 1)
        unless on (job, instance, pool) time() - zfs_pool_last_scrub_completed_timestamp_seconds < 86400
      ) < time() - 300
    labels:
      severity: warning
    annotations:
      action: 'Restore nothing yet. Scrub it: `sudo zpool scrub {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`.'
      description: ZFS also counts the writes that it had to hold, so the files may be whole. Errors that outlast the scrub get an alert of their own.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, needed scrub alert cleared'
      runbook_url: /runbooks/ZfsScrubNeeded
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} lists errors after it was suspended. Run sudo zpool scrub {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}'

  # ZfsSingleDiskVdev, from rules/source/essential/zfs.yaml
  - alert: ZfsSingleDiskVdev
    expr: zfs_pool_redundancy_designed == 0 and on (job, instance, pool) zfs_vdev_redundancy_designed > 0
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'Find the disk that stands alone: `sudo zpool status {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`. Then attach a second one to it, as the runbook says.'
      description: The other vdevs of {{ $labels.pool }} have redundancy, but ZFS spreads the data over all of them.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, single disk alert cleared'
      runbook_url: /runbooks/ZfsSingleDiskVdev
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has a disk without redundancy, and is lost if that fails. Mirror it'

  # ZfsErrorsOnMostDisks, from rules/source/essential/zfs.yaml
  - alert: ZfsErrorsOnMostDisks
    expr: |-
      count by (job, instance, pool) ((
        sum by (job, instance, pool, vdev) (max by (job, instance, pool, vdev, type) (
          zfs_vdev_errors_total{type=~"read|write|checksum"} > 0 or zfs_disk_earlier_errors > 0
        ))
        * on (job, instance, pool, vdev) group_left (disk) topk by (job, instance, pool, vdev) (1, zfs_vdev_info{type=~"disk|file"})
      ) and on (job, instance, pool, vdev) group by (job, instance, pool, vdev) (zfs_vdev_info{type=~"disk|file",class!~"spare|cache"})) >= 3
      > count by (job, instance, pool) (group by (job, instance, pool, vdev) (zfs_vdev_info{type=~"disk|file",class!~"spare|cache"})) / 2
    labels:
      severity: warning
    annotations:
      action: 'Most disks of the pool have errors, so replace none yet. Check what they share: controller, cables, power supply and memory (`sudo dmesg -T | tail -50`). Then run `sudo zpool clear {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}` and `sudo zpool scrub {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`.'
      description: Disks seldom fail together. A new disk would get the same errors, and its resilver can damage data.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, errors on most disks alert cleared'
      runbook_url: /runbooks/ZfsErrorsOnMostDisks
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has errors on {{ $value }} disks. Replace none yet, check controller, cables and power'

  # ZfsDeviceErrors, from rules/source/essential/zfs.yaml
  - alert: ZfsDeviceErrors
    expr: |-
      (
        sum by (job, instance, pool, vdev) (max by (job, instance, pool, vdev, type) (
          zfs_vdev_errors_total{type=~"read|write|checksum"} > 0 or zfs_disk_earlier_errors > 0
        ))
        * on (job, instance, pool, vdev) group_left (disk) topk by (job, instance, pool, vdev) (1, zfs_vdev_info{type=~"disk|file"})
      )
      * on (job, instance, pool, vdev) group_left (state) (
        topk by (job, instance, pool, vdev) (1, zfs_vdev_state{state="degraded"} == 1)
        or on (job, instance, pool, vdev) max by (job, instance, pool, vdev) (zfs_vdev_state{state="online"} == 1)
      )
      > 0
      unless on (job, instance, pool, vdev) zfs_disk_earlier_errors{was="faulted"}
    for: 2m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ if query (printf `ALERTS{%s,alertname="ZfsErrorsOnMostDisks"}` $p) }}Most disks of the pool have errors, so replace none yet. Check what they share: controller, cables, power supply and memory (`sudo dmesg -T | tail -50`). Then run `sudo zpool clear {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}` and `sudo zpool scrub {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`.{{ else -}}
        Find the cause: `sudo smartctl -iHA {{ $path := "DISK" }}{{ range $info }}{{ if and .Labels.device .Labels.slot }}{{ $path = print "/dev/disk/by-path/" .Labels.slot }}{{ end }}{{ end }}{{ $path | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`. If it was a cable: `sudo zpool clear {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}` and `sudo zpool scrub {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`. If it is the disk{{ range $info }} ({{ .Labels.name }}){{ end }}: {{ range $info }}{{ with query (printf `zfs_disk_replacement_info{%s,vdev=%q}` $p .Labels.vdev) }}{{ (first .).Labels.steps }}
        {{- else }}`sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" .Labels.replace }}`, where NEW is the new disk{{ end }}{{ else }}`sudo zpool replace {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }} OLD NEW`{{ end }}.
        {{- end }}
      description: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ range $info }}The disk ({{ with .Labels.model }}{{ . }}, {{ end -}}
        {{ range query (printf `max(zfs_disk_size_bytes{%s,vdev=%q})` $p .Labels.vdev) }}{{ reReplaceAll `(\.0\d*)?(\D?)$` " $2" (humanize .Value) }}B, {{ end -}}
        {{ with .Labels.serial }}serial {{ reReplaceAll `^(\w{7}[^0])0000[^0]\w{7}$` "$1" . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}){{ else }}Disk {{ $labels.disk }} ({{ $labels.vdev }}){{ end }} has had read, write or checksum errors {{ if query (printf `zfs_disk_earlier_errors{%s,vdev=%q}` $p $labels.vdev) }}that `zpool status` no longer shows{{ else }}since the pool was imported or last cleared{{ end }}. ZFS repaired what it could from the other disks.
      guid: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ if not (query (printf `ALERTS{%s,alertname="ZfsErrorsOnMostDisks"}` $p)) }}{{ range $info }}{{ .Labels.guid }}{{ end }}{{ end }}
      new_device: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ if not (query (printf `ALERTS{%s,alertname="ZfsErrorsOnMostDisks"}` $p)) }}{{ range $info }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}{{ end }}
      over: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ stripPort $labels.instance }}: disk {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool {{ $labels.pool }}, errors alert cleared
      runbook_url: /runbooks/ZfsDeviceErrors
      summary: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ stripPort $labels.instance }}: disk {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool {{ $labels.pool }} has {{ $value }} {{ if eq $value 1.0 }}error{{ else }}errors{{ end }}. {{ if $labels.state }}ZFS calls it DEGRADED{{ else }}Check its cable and SMART{{ end }}

  # ZfsDiskDropped, from rules/source/essential/zfs.yaml
  - alert: ZfsDiskDropped
    expr: zfs_disk_drops > 0
    for: 2m
    labels:
      severity: warning
    annotations:
      action: Look for the cause in `sudo dmesg -T`. Then `sudo zpool scrub {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}` ends this alert, also if you pulled the disk yourself.
      description: A bad cable, weak power or a dying disk will drop it again.
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}), dropped disk alert cleared'
      runbook_url: /runbooks/ZfsDiskDropped
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{ $labels.pool }} was gone for a moment. Check its cable'

  # ZfsDiskSlow, from rules/source/essential/zfs.yaml
  - alert: ZfsDiskSlow
    expr: |-
      (
        zfs_vdev_slow_ios_total
        * on (job, instance, pool, vdev) group_left (disk) topk by (job, instance, pool, vdev) (1, zfs_vdev_info{type=~"disk|file"})
      )
      - on (job, instance, pool, vdev) group_left ()
      min by (job, instance, pool, vdev) (min_over_time(zfs_vdev_slow_ios_total[1h]))
      > 0
    for: 2m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        Find the cause: `sudo smartctl -iHA {{ $path := "DISK" }}{{ range $info }}{{ if and .Labels.device .Labels.slot }}{{ $path = print "/dev/disk/by-path/" .Labels.slot }}{{ end }}{{ end }}{{ $path | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}` and `sudo dmesg -T | tail -50`. If it is the disk{{ range $info }} ({{ .Labels.name }}){{ end }}, replace it before it fails: {{ range $info }}{{ with query (printf `zfs_disk_replacement_info{%s,vdev=%q}` $p .Labels.vdev) }}{{ (first .).Labels.steps }}
        {{- else }}`sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" .Labels.replace }}`, where NEW is the new disk{{ end }}{{ else }}`sudo zpool replace {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }} OLD NEW`{{ end }}.
      description: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ range $info }}The disk ({{ with .Labels.model }}{{ . }}, {{ end -}}
        {{ range query (printf `max(zfs_disk_size_bytes{%s,vdev=%q})` $p .Labels.vdev) }}{{ reReplaceAll `(\.0\d*)?(\D?)$` " $2" (humanize .Value) }}B, {{ end -}}
        {{ with .Labels.serial }}serial {{ reReplaceAll `^(\w{7}[^0])0000[^0]\w{7}$` "$1" . }}{{ else }}serial unknown{{ end }}, guid {{ .Labels.guid }}){{ else }}Disk {{ $labels.disk }} ({{ $labels.vdev }}){{ end }} had {{ $value }} slow {{ if eq $value 1.0 }}request{{ else }}requests{{ end }} within the last hour: it took over 30 seconds, or ZFS 2.4 stopped reading from it for a while. One slow disk slows down the whole pool.
      guid: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ range $info }}{{ .Labels.guid }}{{ end }}
      new_device: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ range $info }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}
      over: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ stripPort $labels.instance }}: disk {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool {{ $labels.pool }}, slow disk alert cleared
      runbook_url: /runbooks/ZfsDiskSlow
      summary: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ stripPort $labels.instance }}: disk {{ range $info }}({{ .Labels.name }}){{ else }}{{ reReplaceAll "^.{8,}(.{4})$" "…$1" (reReplaceAll "(_1|-0:0)?(-part[0-9]+)?$" "" $labels.disk) }}{{ end }} in pool {{ $labels.pool }} is very slow to answer. Check its cable and SMART

  # ZfsSpareFailed, from rules/source/essential/zfs.yaml
  - alert: ZfsSpareFailed
    expr: |-
      max by (job, instance, pool, vdev) (zfs_vdev_state{state=~"closed|offline|removed|cant_open|faulted"})
      * on (job, instance, pool, vdev) group_left (class, disk)
      topk by (job, instance, pool, vdev) (1, zfs_vdev_info{class=~"spare|cache"})
      == 1
      unless on (job, instance, pool, vdev) zfs_vdev_aux{reason="spared"}
    for: 5m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ range $info }}Check the cable of the disk ({{ .Labels.name }}). If it does not come back: {{ with query (printf `zfs_disk_replacement_info{%s,vdev=%q}` $p .Labels.vdev) }}{{ (first .).Labels.steps }}
        {{- else }}`sudo {{ reReplaceAll "^(.*) && (.*)$" "$2`, then `sudo $1" .Labels.replace }}`, where NEW is the new disk{{ end }}.
        {{- else }}See what is wrong with it: `sudo zpool status {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`. The runbook says how to replace it.{{ end }}
      description: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ if eq $labels.class "spare" }}When the next disk of {{ $labels.pool }} fails, nothing takes its place.
        {{- else }}The data of {{ $labels.pool }} is safe, reading it may be slower.{{ end }}
        {{- range $info }} Disk: {{ with .Labels.model }}{{ . }}, {{ end -}}
        {{ range query (printf `max(zfs_disk_size_bytes{%s,vdev=%q})` $p .Labels.vdev) }}{{ reReplaceAll `(\.0\d*)?(\D?)$` " $2" (humanize .Value) }}B, {{ end -}}
        {{ with .Labels.serial }}serial {{ reReplaceAll `^(\w{7}[^0])0000[^0]\w{7}$` "$1" . }}{{ else }}serial unknown{{ end }}.{{ end }}
      guid: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ range $info }}{{ .Labels.guid }}{{ end }}
      new_device: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ range $info }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}
      over: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ stripPort $labels.instance }}: {{ $labels.class }} disk{{ range $info }} ({{ .Labels.name }}){{ end }} of pool {{ $labels.pool }}, alert cleared
      runbook_url: /runbooks/ZfsSpareFailed
      summary: |-
        {{ $p := printf "job=%q,instance=%q,pool=%q" $labels.job $labels.instance $labels.pool -}}
        {{ $info := query (printf `topk(1, zfs_disk_info{%s,vdev=%q} or on () last_over_time(zfs_disk_info{%s,vdev=%q}[1h]))` $p $labels.vdev $p $labels.vdev) -}}
        {{ stripPort $labels.instance }}: {{ $labels.class }} disk{{ range $info }} ({{ .Labels.name }}){{ end }} of pool {{ $labels.pool }} failed
        {{- if eq $labels.class "spare" }}, it cannot take over{{ end }}. Replace it

  # ZfsResilverStalled, from rules/source/essential/zfs.yaml
  - alert: ZfsResilverStalled
    expr: |-
      zfs_scan_active{function="resilver"} == 1
      and on (job, instance, pool)
      max by (job, instance, pool) (changes(zfs_scan_issued_bytes{function="resilver"}[15m])) == 0
    for: 3h
    labels:
      severity: warning
    annotations:
      action: 'Look for a disk that is slow or resets: `sudo dmesg -T | tail -50`, `sudo zpool iostat -v {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }} 5`.'
      description: Until the resilver has finished, {{ $labels.pool }} can lose fewer disks than it was built for.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, stalled resilver alert cleared'
      runbook_url: /runbooks/ZfsResilverStalled
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} has not resilvered anything for 3 hours. Check dmesg -T'

  # ZfsScrubOverdue, from rules/source/essential/zfs.yaml
  - alert: ZfsScrubOverdue
    expr: |-
      floor((time() - (
        (
          zfs_pool_last_scrub_completed_timestamp_seconds
          or on (job, instance, pool)
          (zfs_pool_first_seen_timestamp_seconds and on (job, instance, pool) zfs_pool_info)
          or on (job, instance, pool)
          (
            zfs_pool_first_seen_timestamp_seconds and on (job, instance) zfs_up == 1
            unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state or zfs_pool_removed_timestamp_seconds)
          )
        )
      )) / 86400) >= 35
      unless on (job, instance, pool)
      (
        last_over_time(zfs_scan_active{function="scrub"}[1h]) == 1
        unless on (job, instance, pool) last_over_time(zfs_scan_paused{function="scrub"}[1h]) == 1
      )
    for: 1h
    labels:
      severity: warning
    annotations:
      action: |-
        {{ if query (printf `zfs_up{instance=%q} == 1 unless on (instance) zfs_pool_state{pool=%q}` $labels.instance $labels.pool) -}}
        Import the pool without mounting it, as the runbook says. Run `sudo zpool scrub -w {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`, and wait 20 seconds before you export it.
        {{- else -}}
        Start one: `sudo zpool scrub {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`. Then find out why none ran: `systemctl list-timers 'zfs-scrub*'` and `cat /etc/cron.d/zfsutils-linux`.{{ end }}
      description: A scrub reads all data and repairs silent corruption while there is still a good copy.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, overdue scrub alert cleared'
      runbook_url: /runbooks/ZfsScrubOverdue
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} not scrubbed for {{ $value }} days. Run sudo zpool scrub {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}'

  # ZfsPoolCapacity, from rules/source/essential/zfs.yaml
  - alert: ZfsPoolCapacity
    expr: |-
      floor(100 * (
        1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
        or zfs_pool_allocated_bytes / zfs_pool_size_bytes
        unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
      )) >= 90
    for: 15m
    labels:
      severity: warning
    annotations:
      action: |-
        {{ $holder := "" }}{{ with query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool) }}{{ $holder = (first .).Labels.holder }}{{ end -}}
        {{ $set := $labels.pool }}{{ range query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool) }}{{ if eq .Labels.holder "snapshots" }}{{ $set = .Labels.dataset }}{{ end }}{{ end -}}
        {{ $set = $set | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" -}}
        {{ if eq $holder "reservations" }}Delete nothing, and make a reservation smaller. List them: `sudo zfs get -r reservation,refreservation {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`
        {{- else }}Delete or move files that you do not need. Their space is free only when their snapshots are gone too. List them: `sudo zfs list -t snapshot {{ $set }}`. The runbook says which must stay, and how to destroy the others{{ end }}.
      description: |-
        ZFS slows down above 90 %, and writes fail when the pool is full.
        {{- range query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool) }} In {{ .Labels.holder }}: {{ humanize1024 .Value }}B, most in {{ .Labels.dataset }}.{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, 90 % full alert cleared'
      runbook_url: /runbooks/ZfsPoolCapacity
      summary: |-
        {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full. {{ with query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool) }}{{ with (first .).Labels }}Most is in {{ if ne .holder "data" }}{{ .holder }} of {{ end }}
        {{- reReplaceAll "^.{2,}(.{19})$" "…$1" .dataset }}{{ end }}{{ else }}Free space{{ end }}

  # ZfsPoolFull, from rules/source/essential/zfs.yaml
  - alert: ZfsPoolFull
    expr: |-
      floor(100 * (
        1 - zfs_pool_available_bytes / zfs_pool_usable_bytes
        or zfs_pool_allocated_bytes / zfs_pool_size_bytes
        unless on (job, instance, pool) last_over_time(zfs_pool_available_bytes[1d])
      )) >= 95
      and on (job, instance, pool)
      (
        zfs_pool_available_bytes + 12 * 3600 * deriv(zfs_pool_available_bytes[6h])
        or
        zfs_pool_size_bytes - clamp_max(zfs_pool_size_bytes / 32, 128 * 2^30)
        - zfs_pool_allocated_bytes - 12 * 3600 * deriv(zfs_pool_allocated_bytes[6h])
      ) <= 0.001 * zfs_pool_size_bytes
    for: 5m
    labels:
      severity: critical
    annotations:
      action: |-
        {{ $holder := "" }}{{ with query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool) }}{{ $holder = (first .).Labels.holder }}{{ end -}}
        {{ $set := $labels.pool }}{{ range query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool) }}{{ if eq .Labels.holder "snapshots" }}{{ $set = .Labels.dataset }}{{ end }}{{ end -}}
        {{ $set = $set | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" -}}
        {{ if eq $holder "reservations" }}Delete nothing, and make a reservation smaller. List them: `sudo zfs get -r reservation,refreservation {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`
        {{- else }}Delete or move files that you do not need. Their space is free only when their snapshots are gone too. List them: `sudo zfs list -t snapshot {{ $set }}`. The runbook says which must stay, and how to destroy the others{{ end }}.
      description: |-
        The pool is full, or will be within 12 hours at this rate. Then every write fails with "no space left on device".
        {{- range query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool) }} In {{ .Labels.holder }}: {{ humanize1024 .Value }}B, most in {{ .Labels.dataset }}.{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, almost full alert cleared'
      runbook_url: /runbooks/ZfsPoolFull
      summary: |-
        {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is {{ $value }} % full, writes {{ if eq $value 100.0 }}fail{{ else }}will soon fail{{ end }}. {{ with query (printf `sort_desc(zfs_pool_held_bytes{instance=%q,pool=%q})` $labels.instance $labels.pool) }}{{ with (first .).Labels }}Most is in {{ if ne .holder "data" }}{{ .holder }} of {{ end }}
        {{- reReplaceAll "^.{2,}(.{19})$" "…$1" .dataset }}{{ end }}{{ else }}Free space{{ end }}
