# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house-stores
  rules:

  # MinioFull, from rules/source/house/stores.yaml
  - alert: MinioFull
    expr: |-
      100 * max by (job) (
        minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
        or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
      ) < 5
    for: 30m
    labels:
      severity: warning
    annotations:
      action: 'See which bucket is large: `mc du --depth 2 ALIAS`. Delete old backups with the tool that made them.'
      description: Whatever is stored there cannot be written when it is full.
      over: '{{ $labels.job }}: full MinIO alert cleared'
      runbook_url: /runbooks/MinioFull
      summary: '{{ $labels.job }}: MinIO is {{ range query (printf "vector(100 - %f)" $value) }}{{ printf "%.0f" .Value }}{{ end }} % full, backups fail next. Delete old ones'

  # MinioDriveOffline, from rules/source/house/stores.yaml
  - alert: MinioDriveOffline
    expr: max by (job) (minio_cluster_drive_offline_total or minio_cluster_health_drives_offline_count) > 0
    for: 5m
    labels:
      severity: warning
    annotations:
      action: 'See which drive it is: `mc admin info ALIAS`. Then check whether its disk is mounted.'
      description: MinIO spreads data over its drives and survives the loss of some.
      over: '{{ $labels.job }}: MinIO drive alert cleared'
      runbook_url: /runbooks/MinioDriveOffline
      subjects: |-
        {{ range query (printf `max(min_over_time(minio_cluster_drive_offline_total{job=%q}[5m]) or min_over_time(minio_cluster_health_drives_offline_count{job=%q}[5m])) > 0` $labels.job $labels.job) -}}
        {{ $lost := .Value }}1{{ range $i, $count := args 2.0 3.0 4.0 5.0 6.0 7.0 8.0 9.0 }}{{ if ge $lost $count }} {{ $count }}{{ end }}{{ end }}{{ end }}
      summary: '{{ $labels.job }}: MinIO has lost {{ $value }} {{ if eq $value 1.0 }}drive{{ else }}drives{{ end }}, backups may become unreadable. Run mc admin info'
