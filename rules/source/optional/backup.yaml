# A rule of your own for the number of copies. docs/rules.md says how to enable it.
groups:
  - name: gjallarhorn-backup-optional
    roles: [backup]
    terms:
      # An exporter that restarts has not lost its copies.
      copies: max by (instance, asset, place) (${recent_copies})
      # A target that was renamed or removed has no copies.
      recent_copies: |-
        last_over_time(backup_asset_fresh_copies[1h])
        unless (last_over_time(backup_asset_fresh_copies[1h]) and on () up unless on (job, instance) up)
    rules:
      # For those who name an `asset` at the targets of the backup role: fewer fresh copies than `copies` and `offsite-copies` say. The
      # copies of one asset may be watched by several exporters. With the label `place` it is about copies in another house.
      - alert: BackupCopiesMissing
        for: 1h
        # A renamed target counts twice for up to five minutes.
        clears_after: 6m
        expr: |-
          (
            sum by (asset, place) (${copies} and on (asset, place) backup_asset_fresh_copies{place="offsite"})
            < on (asset) group_left () max by (asset) (backup_asset_needed_offsite_copies)
          )
          or on (asset)
          (
            sum by (asset) (${copies} and on (asset) backup_asset_fresh_copies)
            < on (asset) max by (asset) (backup_asset_needed_copies)
          )
        condition: sum by (asset) (backup_asset_fresh_copies) < max by (asset) (backup_asset_needed_copies)
        identity: [asset, place]
        healthy: |-
          on (asset) backup_asset_fresh_copies
          and on (asset) backup_asset_needed_copies
        removed: |-
          on () backup_target_info unless on (asset) backup_asset_needed_copies
          unless on () up{job=~".*gjallarhorn-exporter.*"} == 0
        tile: "{asset} has too few copies"
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.asset }}: {{ if eq $value 0.0 }}no fresh copy{{ else }}only {{ $value }} fresh {{ if eq $value 1.0 }}copy{{ else }}copies{{ end }}{{ end }}
            {{- if $labels.place }} in another house
            {{- range query (printf `max(last_over_time(backup_asset_needed_offsite_copies{asset=%q}[1h]))` $labels.asset) }} ({{ .Value }} needed){{ end }}
            {{- else }}
            {{- range query (printf `max(last_over_time(backup_asset_needed_copies{asset=%q}[1h]))` $labels.asset) }} ({{ .Value }} needed){{ end }}{{ end }}
          over: >-
            {{ $labels.asset }}: missing copies alert cleared
          action: >-
            See which copy is missing: `gjallarhorn-exporter explain backup` on the hosts that watch them. Start that backup by hand.
          description: >-
            A fire, a thief or a mistake can take all copies that are in one place. What is left now may not be enough.
          runbook_url: /runbooks/BackupCopiesMissing
