# ZFS datasets: quotas, datasets that cannot be used since the boot, read-only pools, and pools that fill up.
#
# They are made like those of zfs.yaml. A boot leaves many datasets locked or unmounted for one cause, so these alerts are per pool.
groups:
  - name: gjallarhorn-datasets
    roles: [zfs]
    terms:
      # As in zfs.yaml.
      pool_away: |-
        on (job, instance, pool) zfs_pool_removed_timestamp_seconds
        or ${open} and on (job, instance) zfs_up == 1 and on (alertname, pool) ALERTS
        unless on (job, instance, pool) (zfs_pool_expected or zfs_pool_state)
      # Not a pool that comes and goes, which may well be imported read-only or without mounts.
      expected: on (job, instance, pool) zfs_pool_expected
      no_longer_expected: |-
        on (job, instance) zfs_up == 1
        unless on (job, instance, pool) zfs_pool_expected
      # The quota of a root dataset is the size of the pool for ZfsPoolCapacity.
      percent_of_quota: |-
        floor(100 * max by (job, instance, pool, dataset) (
          zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
        ))
      # The claim of each volume of OpenEBS: from the dataset, or else from kube-state-metrics.
      claims: |-
        topk by (job, instance, pool, dataset) (1,
          label_replace(
            label_replace(zfs_dataset_claim_info{claim!=""}, "namespace", "$1", "claim_namespace", "(.*)"),
            "persistentvolumeclaim", "$1", "claim", "(.*)"
          )
          or
          zfs_dataset_claim_info{claim=""}
          * on (volume) group_left (namespace, persistentvolumeclaim)
          topk by (volume) (1, label_replace(kube_persistentvolumeclaim_info{volumename!=""}, "volume", "$1", "volumename", "(.*)"))
        )
      quoted_pool: '{{ $labels.pool | ${quote} }}'
      quoted_dataset: '{{ $labels.dataset | ${quote} }}'
      # For the lock screen: the end of a long name.
      shorten: reReplaceAll "^.{2,}(.{27})$" "…$1"
      subject: >-
        {{ if $labels.persistentvolumeclaim }}volume {{ printf "%s/%s" $labels.namespace $labels.persistentvolumeclaim | ${shorten} }}
        {{- else }}{{ $labels.dataset | ${shorten} }}{{ end }}
      # The least free space in each of the last five days. What comes and goes within a day is in all of them.
      low_0: min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d]))
      low_1: min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d))
      low_2: min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d))
      low_3: min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d))
      low_4: min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d))
      # A renamed exporter has no past. An open alert then uses that of the exporter that is no longer scraped.
      low_before: ${low_4} or 0 * ${low_0} + on (job, pool) group_left () max by (job, pool) (${low_4} unless on (job, instance) up)
      # Bytes by which the pool grew on each of the last four days.
      growth: |-
        label_replace(${low_1} - ${low_0}, "day", "0", "", "")
        or label_replace(${low_2} - ${low_1}, "day", "1", "", "")
        or label_replace(${low_3} - ${low_2}, "day", "2", "", "")
        or label_replace(${low_4} - ${low_3}, "day", "3", "", "")
      is_reported: on (job, instance, pool) zfs_pool_available_bytes
    recorded: [percent_of_quota, low_0, low_1, low_2, low_3, low_4, low_before, growth]
    rules:
      - alert: ZfsQuotaNearlyFull
        numbers: {percent: 90, clears_below_by: 5}
        settings: {threshold: percent, limits: {percent: 10 to 100 % of the quota}, thing: {kind: dataset, label: dataset}}
        for: 15m
        expr: |-
          (${percent_of_quota} >= ${percent})
          * on (job, instance, pool, dataset) group_left (namespace, persistentvolumeclaim) ${claims}
          or on (job, instance, pool, dataset)
          ${percent_of_quota} >= ${percent}
        condition: 100 * zfs_dataset_quota_used_ratio >= ${percent}
        while: ${percent_of_quota} >= ${percent} - ${clears_below_by}
        identity: [job, instance, pool, dataset]
        healthy: ${percent_of_quota}
        # The dataset or its quota is gone from a complete listing.
        removed: |-
          ${pool_away}
          or ${open} and on (job, instance, pool) zfs_pool_datasets
          unless on (job, instance, pool, dataset) zfs_dataset_quota_used_ratio
        tile: "{dataset} is near its quota"
        graph:
          title: Quota used
          unit: "%"
          hours: 336
          labels: [instance, dataset]
          value: 100 * max(zfs_dataset_quota_used_ratio{@,dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{@,kind="refquota"})
          threshold: ${percent}
        placeholders: {DATASET: dataset, NAME: persistentvolumeclaim}
        router:
          explains:
            - {alerts: [VolumeFull, KubePersistentVolumeFillingUp], if: [persistentvolumeclaim!=""], same: [namespace, persistentvolumeclaim]}
          explained_by:
            # A volume that fills up at once has these alerts first.
            - alerts: [VolumeFull, KubePersistentVolumeFillingUp]
              if: [persistentvolumeclaim!=""]
              same: [namespace, persistentvolumeclaim]
              router_only: true
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: ${subject}
            {{ if ge $value 100.0 }}has used up its quota, writes fail{{ else }}is at {{ $value }} % of its quota{{ end }}.
            {{ if $labels.persistentvolumeclaim }}Make it larger{{ else }}Free space or raise it{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: ${subject}, quota alert cleared
          action: >-
            See what takes up the space: `sudo zfs list -o space,quota,refquota -r ${quoted_dataset}`.
            {{ if $labels.persistentvolumeclaim -}}
            Make the claim {{ $labels.namespace }}/{{ $labels.persistentvolumeclaim }} larger, in Git if it comes from there. The runbook has the steps.
            {{- else -}}
            Delete something, or raise the limit: `sudo zfs set
            {{ range query (printf `topk(1, zfs_dataset_quota_used_ratio{instance=%q,dataset=%q})` $labels.instance $labels.dataset) }}{{ .Labels.kind }}{{ else }}quota{{ end -}}
            =SIZE ${quoted_dataset}`.{{ end }}
          description: >-
            When {{ $labels.dataset }} reaches its quota, writes to it fail, however much space the pool has.
            {{- range query (printf `topk(1, zfs_dataset_used_by_snapshots_bytes{instance=%q,dataset=%q} > 0 and on (instance, dataset) zfs_dataset_quota_used_ratio{kind="quota"} >= (${percent} - ${clears_below_by}) / 100)` $labels.instance $labels.dataset) }}
            Its snapshots hold {{ humanize1024 .Value }}B.{{ end }}
          runbook_url: /runbooks/ZfsQuotaNearlyFull

      - alert: ZfsDatasetLocked
        # The exporter remembers what could be used. Fifteen minutes: somebody may be typing the passphrase, or a key server boots.
        for: 15m
        expr: |-
          max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="locked"}) > 0
          and ${expected}
        identity: [job, instance, pool]
        healthy: zfs_pool_unusable_datasets{reason="locked"} == 0
        removed: ${no_longer_expected}
        tile: a dataset is locked
        placeholders: {POOL: pool}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}:
            {{ $first := printf "a dataset of %s" $labels.pool -}}
            {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}` $labels.instance $labels.pool) -}}
            {{ $first = (. | sortByLabel "dataset" | first).Labels.dataset | ${shorten} }}{{ end -}}
            {{ if gt $value 1.0 }}{{ $value }} datasets locked since the boot, such as {{ $first }}
            {{- else }}{{ $first }} is locked since the boot{{ end }}. Load the key
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, locked dataset alert cleared
          action: >-
            Load the key: `sudo zfs load-key
            {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}` $labels.instance $labels.pool) -}}
            {{ (. | sortByLabel "dataset" | first).Labels.encryption_root | ${quote} }}{{ else }}DATASET{{ end }}`.
            Then mount the datasets as the runbook says: a mount hides what programs have written into the empty folder.
          description: >-
            Encrypted data on {{ $labels.pool }} could be used before the last boot, and its key is not loaded now. Programs may
            start with empty folders, and backups of them copy nothing.
          subjects: >-
            {{ range $at, $one := query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}` $labels.instance $labels.pool) | sortByLabel "dataset" }}{{ if $at }} {{ end }}{{ .Labels.dataset }}{{ end }}
          runbook_url: /runbooks/ZfsDatasetLocked

      - alert: ZfsDatasetUnmounted
        for: 15m
        expr: |-
          max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="unmounted"}) > 0
          and ${expected}
        identity: [job, instance, pool]
        healthy: zfs_pool_unusable_datasets{reason="unmounted"} == 0
        removed: ${no_longer_expected}
        tile: a dataset is not mounted
        placeholders: {POOL: pool}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}:
            {{ $first := printf "a dataset of %s" $labels.pool -}}
            {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="unmounted"}` $labels.instance $labels.pool) -}}
            {{ $first = (. | sortByLabel "dataset" | first).Labels.dataset | ${shorten} }}{{ end -}}
            {{ if gt $value 1.0 }}{{ $value }} datasets not mounted since the boot, such as {{ $first }}
            {{- else }}{{ $first }} is not mounted since the boot{{ end }}. Mount {{ if gt $value 1.0 }}them{{ else }}it{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, unmounted dataset alert cleared
          action: >-
            See whether programs have written into the empty folder: a mount would hide that. Then mount the datasets as the runbook
            says.
          description: >-
            Data on {{ $labels.pool }} was mounted before the last boot and is not now. Programs may start with empty folders, and
            backups of them copy nothing.
          subjects: >-
            {{ range $at, $one := query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="unmounted"}` $labels.instance $labels.pool) | sortByLabel "dataset" }}{{ if $at }} {{ end }}{{ .Labels.dataset }}{{ end }}
          runbook_url: /runbooks/ZfsDatasetUnmounted

      - alert: ZfsPoolReadOnly
        # ZFS never makes a pool read-only by itself: somebody imported it so, most often for a rescue, and may have forgotten it.
        for: 15m
        expr: |-
          zfs_pool_readonly == 1
          and ${expected}
        identity: [job, instance, pool]
        healthy: zfs_pool_readonly == 0
        removed: ${no_longer_expected}
        tile: is read-only
        placeholders: {POOL: pool}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is imported read-only, all writes and snapshots fail
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, read-only alert cleared
          action: >-
            If it was imported so to rescue data, copy the data first. Otherwise export it and import it again, as the runbook says.
          description: >-
            {{ $labels.pool }} can be read. Nothing can be written to it, and it is neither scrubbed nor resilvered.
          runbook_url: /runbooks/ZfsPoolReadOnly

      - alert: ZfsPoolFillingUp
        # The pool must have grown on each of four days: one copy, even of two days, is in at most three. The days that are left are
        # counted at the second smallest growth. It goes on at the average, so that one quiet day does not end it.
        numbers: {days: 14, more_at_smallest_growth: 16, clears_above_by: 16}
        settings: {threshold: days, limits: {days: 1 to 365 days until it is full}}
        for: 1h
        expr: |-
          ceil(${low_0} / (quantile by (job, instance, pool) (1 / 3, ${growth}) > 0)) <= ${days}
          and count by (job, instance, pool) (
            (${growth}) * (${days} + ${more_at_smallest_growth}) > on (job, instance, pool) group_left () ${low_0}
          ) == 4
          and ${is_reported}
        condition: predict_linear(zfs_pool_available_bytes[4d], ${days} * 86400) <= 0
        while: |-
          ceil(${low_0} / ((${low_before} - ${low_0}) / 4 > 0)) <= ${days} + ${clears_above_by}
          and ${is_reported}
        identity: [job, instance, pool]
        healthy: zfs_pool_available_bytes and on (job, instance, pool) ${low_before}
        removed: ${pool_away}
        tile: will be full soon
        graph:
          title: Free space
          unit: B
          hours: 168
          labels: [instance, pool]
          value: min(zfs_pool_available_bytes{@})
        placeholders: {POOL: pool}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }} is full in
            {{ if le $value 1.0 }}a day{{ else }}{{ $value }} days{{ end }}.
            {{ range query (printf `topk(1, sum by (dataset) (delta(zfs_dataset_own_bytes{instance=%q,pool=%q}[4d])) > 0)` $labels.instance $labels.pool) -}}
            {{ .Labels.dataset | ${shorten} }} grows most{{ else }}Free space or add disks{{ end }}
          over: >-
            {{ stripPort $labels.instance }}: pool {{ $labels.pool }}, filling up alert cleared
          action: >-
            See what takes up the space: `sudo zfs list -o space -r ${quoted_pool}`. Stop what writes too much, or order disks.
          description: >-
            {{ $labels.pool }} has been growing for days, and every write fails when it is full.
            {{- range query (printf `topk(1, sum by (dataset) (delta(zfs_dataset_own_bytes{instance=%q,pool=%q}[4d])) > 0)` $labels.instance $labels.pool) }}
            {{ .Labels.dataset }} grew by {{ humanize1024 .Value }}B in four days
            {{- range query (printf `sum(delta(zfs_dataset_used_by_snapshots_bytes{instance=%q,dataset=%q}[4d])) > 0` $labels.instance .Labels.dataset) }}, its snapshots by {{ humanize1024 .Value }}B{{ end }}.{{ end }}
          runbook_url: /runbooks/ZfsPoolFillingUp
