# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-backup-optional
  rules:

  # BackupCopiesMissing, from rules/source/optional/backup.yaml
  - alert: BackupCopiesMissing
    expr: |-
      (
        sum by (asset, place) (max by (instance, asset, place) (last_over_time(backup_asset_fresh_copies[1h])
        unless (last_over_time(backup_asset_fresh_copies[1h]) and on () up unless on (job, instance) up)) and on (asset, place) backup_asset_fresh_copies{place="offsite"})
        < on (asset) group_left () max by (asset) (backup_asset_needed_offsite_copies)
      )
      or on (asset)
      (
        sum by (asset) (max by (instance, asset, place) (last_over_time(backup_asset_fresh_copies[1h])
        unless (last_over_time(backup_asset_fresh_copies[1h]) and on () up unless on (job, instance) up)) and on (asset) backup_asset_fresh_copies)
        < on (asset) max by (asset) (backup_asset_needed_copies)
      )
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'See which copy is missing: `gjallarhorn-exporter explain backup` on the hosts that watch them. Start that backup by hand.'
      description: A fire, a thief or a mistake can take all copies that are in one place. What is left now may not be enough.
      over: '{{ $labels.asset }}: missing copies alert cleared'
      runbook_url: /runbooks/BackupCopiesMissing
      summary: |-
        {{ $labels.asset }}: {{ if eq $value 0.0 }}no fresh copy{{ else }}only {{ $value }} fresh {{ if eq $value 1.0 }}copy{{ else }}copies{{ end }}{{ end }}
        {{- if $labels.place }} in another house
        {{- range query (printf `max(last_over_time(backup_asset_needed_offsite_copies{asset=%q}[1h]))` $labels.asset) }} ({{ .Value }} needed){{ end }}
        {{- else }}
        {{- range query (printf `max(last_over_time(backup_asset_needed_copies{asset=%q}[1h]))` $labels.asset) }} ({{ .Value }} needed){{ end }}{{ end }}
