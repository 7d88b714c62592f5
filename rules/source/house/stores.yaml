# MinIO, from its cluster metrics: /minio/v2/metrics/cluster, or /minio/metrics/v3/cluster/health.
groups:
  - name: gjallarhorn-house-stores
    terms:
      percent_free: |-
        100 * max by (job) (
          minio_cluster_capacity_usable_free_bytes / minio_cluster_capacity_usable_total_bytes
          or minio_cluster_health_capacity_usable_free_bytes / minio_cluster_health_capacity_usable_total_bytes
        )
    # Its job is no longer scraped.
    removed: on () up unless on (job) up
    rules:
      - alert: MinioFull
        # The value is in percent.
        numbers: {percent: 5, clears_above_by: 1}
        settings: {threshold: percent, limits: {percent: 1 to 50 % left}}
        for: 30m
        expr: ${percent_free} < ${percent}
        while: ${percent_free} < ${percent} + ${clears_above_by}
        identity: [job]
        healthy: ${percent_free}
        tile: MinIO is nearly full
        graph:
          title: Free space
          unit: "%"
          hours: 168
          labels: [job]
          value: >-
            100 * max(minio_cluster_capacity_usable_free_bytes{@} / minio_cluster_capacity_usable_total_bytes{@}
            or minio_cluster_health_capacity_usable_free_bytes{@} / minio_cluster_health_capacity_usable_total_bytes{@})
          threshold: ${percent}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }}: MinIO is {{ range query (printf "vector(100 - %f)" $value) }}{{ printf "%.0f" .Value }}{{ end }} % full, backups fail next.
            Delete old ones
          over: >-
            {{ $labels.job }}: full MinIO alert cleared
          action: >-
            See which bucket is large: `mc du --depth 2 ALIAS`. Delete old backups with the tool that made them.
          description: >-
            Whatever is stored there cannot be written when it is full.
          runbook_url: /runbooks/MinioFull

      - alert: MinioDriveOffline
        # Version 3 of the metrics leaves out what is 0.
        for: 5m
        expr: max by (job) (minio_cluster_drive_offline_total or minio_cluster_health_drives_offline_count) > 0
        identity: [job]
        healthy: |-
          minio_cluster_drive_offline_total or minio_cluster_health_drives_offline_count or minio_cluster_health_drives_online_count
        tile: MinIO has lost a drive
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }}: MinIO has lost {{ $value }} {{ if eq $value 1.0 }}drive{{ else }}drives{{ end }}, backups may become
            unreadable. Run mc admin info
          over: >-
            {{ $labels.job }}: MinIO drive alert cleared
          action: >-
            See which drive it is: `mc admin info ALIAS`. Then check whether its disk is mounted.
          description: >-
            MinIO spreads data over its drives and survives the loss of some.
          runbook_url: /runbooks/MinioDriveOffline
          # These metrics name no drive, so the list counts those that have been away for five minutes, up to nine: "1 2".
          subjects: >-
            {{ range query (printf `max(min_over_time(minio_cluster_drive_offline_total{job=%q}[5m]) or min_over_time(minio_cluster_health_drives_offline_count{job=%q}[5m])) > 0` $labels.job $labels.job) -}}
            {{ $lost := .Value }}1{{ range $i, $count := args 2.0 3.0 4.0 5.0 6.0 7.0 8.0 9.0 }}{{ if ge $lost $count }} {{ $count }}{{ end }}{{ end }}{{ end }}
