# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-datasets
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-datasets"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-datasets
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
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
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool, dataset) (
          floor(100 * max by (job, instance, pool, dataset) (
            zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
          )) >= 85
        )
        and on (job, instance, pool, dataset) (
          gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsQuotaNearlyFull",severity="warning"}[1d]) >= 900
        ),
        "alert_id", "/", "job", "instance", "pool", "dataset"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning"}
        and on (job, instance, pool, dataset) (
          floor(100 * max by (job, instance, pool, dataset) (
            zfs_dataset_quota_used_ratio{dataset=~".+/.+"} or zfs_dataset_quota_used_ratio{kind="refquota"}
          ))
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds
        or gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning"} and on (job, instance, pool) zfs_pool_datasets
        unless on (job, instance, pool, dataset) zfs_dataset_quota_used_ratio,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-datasets
      alertname: ZfsQuotaNearlyFull
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="locked"}) > 0
        and on (job, instance, pool) zfs_pool_expected,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDatasetLocked",severity="warning"}
        and on (job, instance, pool) (
          zfs_pool_unusable_datasets{reason="locked"} == 0
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDatasetLocked",severity="warning"}
        and on (job, instance) zfs_up == 1
        unless on (job, instance, pool) zfs_pool_expected,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-datasets
      alertname: ZfsDatasetLocked
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="unmounted"}) > 0
        and on (job, instance, pool) zfs_pool_expected,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDatasetUnmounted",severity="warning"}
        and on (job, instance, pool) (
          zfs_pool_unusable_datasets{reason="unmounted"} == 0
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsDatasetUnmounted",severity="warning"}
        and on (job, instance) zfs_up == 1
        unless on (job, instance, pool) zfs_pool_expected,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-datasets
      alertname: ZfsDatasetUnmounted
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        zfs_pool_readonly == 1
        and on (job, instance, pool) zfs_pool_expected,
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolReadOnly",severity="warning"}
        and on (job, instance, pool) (
          zfs_pool_readonly == 0
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolReadOnly",severity="warning"}
        and on (job, instance) zfs_up == 1
        unless on (job, instance, pool) zfs_pool_expected,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-datasets
      alertname: ZfsPoolReadOnly
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        ceil(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])) / (quantile by (job, instance, pool) (1 / 3, label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])), "day", "0", "", "")
        or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)), "day", "1", "", "")
        or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)), "day", "2", "", "")
        or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)), "day", "3", "", "")) > 0)) <= 14
        and count by (job, instance, pool) (
          (label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])), "day", "0", "", "")
          or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 1d)), "day", "1", "", "")
          or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 2d)), "day", "2", "", "")
          or label_replace(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 3d)), "day", "3", "", "")) * 30 > on (job, instance, pool) group_left () min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d]))
        ) == 4
        and on (job, instance, pool) zfs_pool_available_bytes
        # Once the alert fires, this keeps it firing.
        or on (job, instance, pool) (
          ceil(min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d])) / ((min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d)) - min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d]))) / 4 > 0)) <= 30
          and on (job, instance, pool) zfs_pool_available_bytes
        )
        and on (job, instance, pool) (
          gjallarhorn:alert:open{alertname="ZfsPoolFillingUp",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="ZfsPoolFillingUp",severity="warning"}[1d]) >= 3600
        ),
        "alert_id", "/", "job", "instance", "pool"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolFillingUp",severity="warning"}
        and on (job, instance, pool) (
          zfs_pool_available_bytes and on (job, instance, pool) min by (job, instance, pool) (min_over_time(zfs_pool_available_bytes[1d] offset 4d))
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ZfsPoolFillingUp",severity="warning"}
        and on (job, instance, pool) zfs_pool_removed_timestamp_seconds,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-datasets
      alertname: ZfsPoolFillingUp
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-datasets"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-datasets
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-datasets"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-datasets"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-datasets"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-datasets
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-datasets"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-datasets"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-datasets
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-datasets"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-datasets",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-datasets",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-datasets"}
    labels:
      alert_group: gjallarhorn-datasets
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-datasets
  - alert: ZfsQuotaNearlyFull
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsQuotaNearlyFull",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsQuotaNearlyFull",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See what takes up the space: `zfs list -o space,quota,refquota -r {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.dataset }}`. {{ if $labels.persistentvolumeclaim -}} Make the volume larger: `kubectl -n {{ $labels.namespace }} edit pvc {{ $labels.persistentvolumeclaim }}`, `spec.resources.requests.storage`. {{- else -}} Delete something, or raise the limit: `zfs set {{ range query (printf `topk(1, zfs_dataset_quota_used_ratio{instance=%q,dataset=%q})` $labels.instance $labels.dataset) }}{{ .Labels.kind }}{{ else }}quota{{ end -}} =SIZE {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.dataset }}`.{{ end }}'
      description: When {{ $labels.dataset }} reaches its quota, writes to it fail, however much space the pool has. {{- range query (printf `topk(1, zfs_dataset_used_by_snapshots_bytes{instance=%q,dataset=%q} > 0 and on (instance, dataset) zfs_dataset_quota_used_ratio{kind="quota"} >= 85 / 100)` $labels.instance $labels.dataset) }} Its snapshots hold {{ humanize1024 .Value }}B.{{ end }}
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsQuotaNearlyFull",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsQuotaNearlyFull",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsQuotaNearlyFull",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsQuotaNearlyFull/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: {{ if $labels.persistentvolumeclaim }}volume {{ printf "%s/%s" $labels.namespace $labels.persistentvolumeclaim | reReplaceAll "^.{2,}(.{27})$" "…$1" }} {{- else }}{{ $labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end }}, quota alert cleared'
      runbook_url: /runbooks/ZfsQuotaNearlyFull
      summary: '{{ stripPort $labels.instance }}: {{ if $labels.persistentvolumeclaim }}volume {{ printf "%s/%s" $labels.namespace $labels.persistentvolumeclaim | reReplaceAll "^.{2,}(.{27})$" "…$1" }} {{- else }}{{ $labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end }} {{ if ge $value 100.0 }}has used up its quota, writes fail{{ else }}is at {{ $value }} % of its quota{{ end }}. {{ if $labels.persistentvolumeclaim }}Make it larger{{ else }}Free space or raise it{{ end }}'
  - alert: ZfsDatasetLocked
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsDatasetLocked",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsDatasetLocked",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Load the key: `zfs load-key {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}` $labels.instance $labels.pool) -}} {{ reReplaceAll "^(.* .*)$" "''$1''" (. | sortByLabel "dataset" | first).Labels.encryption_root }}{{ else }}DATASET{{ end }}`. Then mount the datasets with `zfs mount -a`, and restart what uses them.'
      description: Encrypted data on {{ $labels.pool }} could be used before the last boot, and its key is not loaded now. Programs may start with empty folders, and backups of them copy nothing.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDatasetLocked",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDatasetLocked",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDatasetLocked",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDatasetLocked/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, locked dataset alert cleared'
      runbook_url: /runbooks/ZfsDatasetLocked
      summary: '{{ stripPort $labels.instance }}: {{ $first := printf "a dataset of %s" $labels.pool -}} {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="locked"}` $labels.instance $labels.pool) -}} {{ $first = (. | sortByLabel "dataset" | first).Labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end -}} {{ if gt $value 1.0 }}{{ $value }} datasets locked since the boot, such as {{ $first }} {{- else }}{{ $first }} is locked since the boot{{ end }}. Load the key'
  - alert: ZfsDatasetUnmounted
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsDatasetUnmounted",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsDatasetUnmounted",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: See whether programs have written into the empty folder. Then run `zfs mount -a`, or `mount -a` for datasets in /etc/fstab, and restart them.
      description: Data on {{ $labels.pool }} was mounted before the last boot and is not now. Programs may start with empty folders, and backups of them copy nothing.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsDatasetUnmounted",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsDatasetUnmounted",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsDatasetUnmounted",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsDatasetUnmounted/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, unmounted dataset alert cleared'
      runbook_url: /runbooks/ZfsDatasetUnmounted
      summary: '{{ stripPort $labels.instance }}: {{ $first := printf "a dataset of %s" $labels.pool -}} {{ with query (printf `zfs_dataset_unusable{instance=%q,pool=%q,reason="unmounted"}` $labels.instance $labels.pool) -}} {{ $first = (. | sortByLabel "dataset" | first).Labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }}{{ end -}} {{ if gt $value 1.0 }}{{ $value }} datasets not mounted since the boot, such as {{ $first }} {{- else }}{{ $first }} is not mounted since the boot{{ end }}. Mount {{ if gt $value 1.0 }}them{{ else }}it{{ end }}'
  - alert: ZfsPoolReadOnly
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolReadOnly",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolReadOnly",severity="warning"} >= 900
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: If it was imported so to rescue data, copy the data first. Otherwise stop what uses it and run `zpool export {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }} && zpool import {{ reReplaceAll "^(.* .*)$" "'$1'" $labels.pool }}`.
      description: '{{ $labels.pool }} can be read. Nothing can be written to it, and it is neither scrubbed nor resilvered.'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolReadOnly",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolReadOnly",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolReadOnly",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolReadOnly/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, read-only alert cleared'
      runbook_url: /runbooks/ZfsPoolReadOnly
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is imported read-only, all writes and snapshots fail'
  - alert: ZfsPoolFillingUp
    expr: |-
      gjallarhorn:alert:value{alertname="ZfsPoolFillingUp",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ZfsPoolFillingUp",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'See what takes up the space: `zfs list -o space -r {{ reReplaceAll "^(.* .*)$" "''$1''" $labels.pool }}`. Stop what writes too much, delete old snapshots, or order disks.'
      description: '{{ $labels.pool }} has been growing for days, and every write fails when it is full. {{- range query (printf `topk(1, sum by (dataset) (delta(zfs_dataset_own_bytes{instance=%q,pool=%q}[4d])) > 0)` $labels.instance $labels.pool) }} {{ .Labels.dataset }} grew by {{ humanize1024 .Value }}B in four days {{- range query (printf `sum(delta(zfs_dataset_used_by_snapshots_bytes{instance=%q,dataset=%q}[4d])) > 0` $labels.instance .Labels.dataset) }}, its snapshots by {{ humanize1024 .Value }}B{{ end }}.{{ end }}'
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ZfsPoolFillingUp",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ZfsPoolFillingUp",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ZfsPoolFillingUp",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ZfsPoolFillingUp/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-datasets"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }}, filling up alert cleared'
      runbook_url: /runbooks/ZfsPoolFillingUp
      summary: '{{ stripPort $labels.instance }}: pool {{ $labels.pool }} is full in {{ if le $value 1.0 }}a day{{ else }}{{ $value }} days{{ end }}. {{ range query (printf `topk(1, sum by (dataset) (delta(zfs_dataset_own_bytes{instance=%q,pool=%q}[4d])) > 0)` $labels.instance $labels.pool) -}} {{ .Labels.dataset | reReplaceAll "^.{2,}(.{27})$" "…$1" }} grows most{{ else }}Free space or add disks{{ end }}'
