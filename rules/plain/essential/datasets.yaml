# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-datasets
  rules:

  # ZfsQuotaNearlyFull, from rules/source/essential/datasets.yaml
  - alert: ZfsQuotaNearlyFull
    expr: |-
      (floor(100 * max by (job, instance, pool, dataset) (
        zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
      )) >= 90)
      * on (job, instance, pool, dataset) group_left (namespace, persistentvolumeclaim) topk by (job, instance, pool, dataset) (1,
        label_replace(
          label_replace(zfs_dataset_claim_info{claim!=""}, "namespace", "$1", "claim_namespace", "(.*)"),
          "persistentvolumeclaim", "$1", "claim", "(.*)"
        )
        or
        zfs_dataset_claim_info{claim=""}
        * on (volume) group_left (namespace, persistentvolumeclaim)
        topk by (volume) (1, label_replace(kube_persistentvolumeclaim_info{volumename!=""}, "volume", "$1", "volumename", "(.*)"))
      )
      or on (job, instance, pool, dataset)
      floor(100 * max by (job, instance, pool, dataset) (
        zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
      )) >= 90
    for: 15m
    labels:
      severity: warning
    annotations:
      action: |-
        See what takes up the space: `sudo zfs list -o space,quota,refquota -r {{ $labels.dataset | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`. {{ if $labels.persistentvolumeclaim -}}
        Make the claim {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }} larger, in Git if it comes from there. The runbook has the steps.
        {{- else -}}
        Delete something, or raise the limit: `sudo zfs set {{ range query (printf `topk(1, zfs_dataset_quota_used_ratio{instance=%q,dataset=%q})` $labels.instance $labels.dataset) }}{{ .Labels.kind }}{{ else }}quota{{ end -}}
        =SIZE {{ $labels.dataset | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}`.{{ end }}
      description: |-
        When {{ $labels.dataset }} reaches its quota, writes to it fail, however much space the pool has.
        {{- range query (printf `topk(1, zfs_dataset_used_by_snapshots_bytes{instance=%q,dataset=%q} > 0 and on (instance, dataset) zfs_dataset_quota_used_ratio{kind="quota"} >= (90 - 5) / 100)` $labels.instance $labels.dataset) }} Its snapshots hold {{ humanize1024 .Value }}B.{{ end }}
      over: |-
        {{ stripPort $labels.instance }}: {{ if $labels.persistentvolumeclaim }}volume {{ printf "%s/%s" $labels.namespace $labels.persistentvolumeclaim | reReplaceAll "^.{2,}(.{27})$" "…$1" }}
        {{- else }}{{ $labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end }}, quota alert cleared
      runbook_url: /runbooks/ZfsQuotaNearlyFull
      summary: |-
        {{ stripPort $labels.instance }}: {{ if $labels.persistentvolumeclaim }}volume {{ printf "%s/%s" $labels.namespace $labels.persistentvolumeclaim | reReplaceAll "^.{2,}(.{27})$" "…$1" }}
        {{- else }}{{ $labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end }} {{ if ge $value 100.0 }}has used up its quota, writes fail{{ else }}is at {{ $value }} % of its quota{{ end }}. {{ if $labels.persistentvolumeclaim }}Make it larger{{ else }}Free space or raise it{{ end }}

  # ZfsDatasetLocked, from rules/source/essential/datasets.yaml
  - alert: ZfsDatasetLocked
    expr: |-
      max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="locked"}) > 0
      and on (job, instance, pool) zfs_pool_expected
    for: 15m
    labels:
      severity: warning
    annotations:
      action: |-
        Load the key: `sudo zfs load-key {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}` $labels.instance $labels.pool) -}}
        {{ (. | sortByLabel "dataset" | first).Labels.encryption_root | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "'" "'\\''"|reReplaceAll ".*[^\\w@:./-].*" "'$0'" }}{{ else }}DATASET{{ end }}`. Then mount the datasets as the runbook says: a mount hides what programs have written into the empty folder.
      description: Encrypted data on {{ $labels.pool }} could be used before the last boot, and its key is not loaded now. Programs may start with empty folders, and backups of them copy nothing.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, locked dataset alert cleared'
      runbook_url: /runbooks/ZfsDatasetLocked
      subjects: '{{ range $at, $one := query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}` $labels.instance $labels.pool) | sortByLabel "dataset" }}{{ if $at }} {{ end }}{{ .Labels.dataset }}{{ end }}'
      summary: |-
        {{ stripPort $labels.instance }}: {{ $first := printf "a dataset of %s" $labels.pool -}}
        {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}` $labels.instance $labels.pool) -}}
        {{ $first = (. | sortByLabel "dataset" | first).Labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end -}}
        {{ if gt $value 1.0 }}{{ $value }} datasets locked since the boot, such as {{ $first }}
        {{- else }}{{ $first }} is locked since the boot{{ end }}. Load the key

  # ZfsDatasetUnmounted, from rules/source/essential/datasets.yaml
  - alert: ZfsDatasetUnmounted
    expr: |-
      max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="unmounted"}) > 0
      and on (job, instance, pool) zfs_pool_expected
    for: 15m
    labels:
      severity: warning
    annotations:
      action: 'See whether programs have written into the empty folder: a mount would hide that. Then mount the datasets as the runbook says.'
      description: Data on {{ $labels.pool }} was mounted before the last boot and is not now. Programs may start with empty folders, and backups of them copy nothing.
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, unmounted dataset alert cleared'
      runbook_url: /runbooks/ZfsDatasetUnmounted
      subjects: '{{ range $at, $one := query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="unmounted"}` $labels.instance $labels.pool) | sortByLabel "dataset" }}{{ if $at }} {{ end }}{{ .Labels.dataset }}{{ end }}'
      summary: |-
        {{ stripPort $labels.instance }}: {{ $first := printf "a dataset of %s" $labels.pool -}}
        {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="unmounted"}` $labels.instance $labels.pool) -}}
        {{ $first = (. | sortByLabel "dataset" | first).Labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end -}}
        {{ if gt $value 1.0 }}{{ $value }} datasets not mounted since the boot, such as {{ $first }}
        {{- else }}{{ $first }} is not mounted since the boot{{ end }}. Mount {{ if gt $value 1.0 }}them{{ else }}it{{ end }}

  # ZfsPoolReadOnly, from rules/source/essential/datasets.yaml
  - alert: ZfsPoolReadOnly
    expr: |-
      zfs_pool_readonly == 1
      and on (job, instance, pool) zfs_pool_expected
    for: 15m
    labels:
      severity: warning
    annotations:
      action: If it was imported so to rescue data, copy the data first. Otherwise export it and import it again, as the runbook says.
      description: '{{ $labels.pool }} can be read. Nothing can be written to it, and it is neither scrubbed nor resilvered.'
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, read-only alert cleared'
      runbook_url: /runbooks/ZfsPoolReadOnly
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is imported read-only, all writes and snapshots fail'

  # ZfsPoolFillingUp, from rules/source/essential/datasets.yaml
  - alert: ZfsPoolFillingUp
    expr: |-
      ceil(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])) / (quantile by (job, instance, pool) (1 / 3, (
        label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])), "day", "0", "", "")
        or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)), "day", "1", "", "")
        or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)), "day", "2", "", "")
        or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)), "day", "3", "", "")
      )) > 0)) <= 14
      and count by (job, instance, pool) (
        ((
          label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])), "day", "0", "", "")
          or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)), "day", "1", "", "")
          or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)), "day", "2", "", "")
          or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)), "day", "3", "", "")
        )) * (14 + 16) > on (job, instance, pool) group_left () min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d]))
      ) == 4
      and on (job, instance, pool) zfs_pool_available_bytes
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'See what takes up the space: `sudo zfs list -o space -r {{ $labels.pool | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`. Stop what writes too much, or order disks.'
      description: |-
        {{ $labels.pool }} has been growing for days, and every write fails when it is full.
        {{- range query (printf `topk(1, sum by (dataset) (delta(zfs_dataset_own_bytes{instance=%q,pool=%q}[4d])) > 0)` $labels.instance $labels.pool) }} {{ .Labels.dataset }} grew by {{ humanize1024 .Value }}B in four days
        {{- range query (printf `sum(delta(zfs_dataset_used_by_snapshots_bytes{instance=%q,dataset=%q}[4d])) > 0` $labels.instance .Labels.dataset) }}, its snapshots by {{ humanize1024 .Value }}B{{ end }}.{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, filling up alert cleared'
      runbook_url: /runbooks/ZfsPoolFillingUp
      summary: |-
        {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is full in {{ if le $value 1.0 }}a day{{ else }}{{ $value }} days{{ end }}. {{ range query (printf `topk(1, sum by (dataset) (delta(zfs_dataset_own_bytes{instance=%q,pool=%q}[4d])) > 0)` $labels.instance $labels.pool) -}}
        {{ .Labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }} grows most{{ else }}Free space or add disks{{ end }}
