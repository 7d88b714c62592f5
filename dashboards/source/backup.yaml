title: "Gjallarhorn: backups"
uid: gjallarhorn-backup
about: Which backups are overdue, and does each hold what it usually does?
role: backup
span: 30d
variables:
  - {label: instance, of: backup_target_info}
  - {label: target, of: "backup_target_info{@}"}

rows:
  - row: Now
    panels:
      - kind: stat
        title: Problems
        about: >-
          Overdue: no good backup at its deadline; paused schedules do not count. Incomplete or failed: the newest backup left something
          out, or has nothing to restore.
        steps: [green, orange 1]
        ask:
          - expr: count(@overdue(@)) or 0 * count(backup_deadline_timestamp_seconds{@})
            legend: Overdue
            steps: [green, red 1]
            gaps: "@backup_gaps(@)"
          - {expr: "sum(backup_last_success_timestamp_seconds{@} == bool 0)", legend: Never succeeded, gaps: "@backup_gaps(@)"}
          - expr: count(backup_last_result{@,result=~"partial|failed"} == 1) or 0 * count(backup_last_success_timestamp_seconds{@})
            legend: Incomplete or failed
            gaps: "@backup_gaps(@)"
      - kind: table
        title: Every backup
        about: The worst first. "Age of data" is how far back a restore would go. A backup that is made by hand has no deadline.
        size: [24, 9]
        by: [instance, target, item]
        known: "backup_last_success_timestamp_seconds{@}"
        ask:
          - {expr: "@backup_state(@)"}
          - {expr: "min by (instance, target, item) (backup_deadline_timestamp_seconds{@} - time())"}
          - {expr: "max by (instance, target, item) (time() - (backup_last_success_start_timestamp_seconds{@} > 0))"}
          - {expr: "max by (instance, target, item) (backup_expected_interval_seconds{@})"}
          - {expr: "max by (instance, target, item) (backup_last_size_bytes{@})"}
          - {expr: "max by (instance, target, item) (backup_usual_size_bytes{@})"}
          - {expr: "max by (instance, target, item) (backup_snapshots{@})"}
        columns:
          - of: A
            as: State
            words: {0: ok green, 1: by hand blue, 2: paused blue, 4: none yet orange, 5: incomplete orange, 6: FAILED red, 7: OVERDUE red}
          - {of: target, as: Backup, fits: 12}
          - {of: item, as: Of, fits: 12}
          - {of: B, as: Due in, unit: s}
          - {of: C, as: Age of data, unit: s}
          - {of: D, as: Due every, unit: s}
          - {of: E, as: Size, unit: bytes}
          - {of: F, as: Usually, unit: bytes}
          - {of: G, as: Copies}
          - {of: instance, as: Watched by}
      - kind: table
        title: Copies of what must not be lost
        about: Fresh copies of each asset, in all places and in another house, beside how many it needs.
        size: [24, 5]
        by: [asset]
        known: "backup_asset_needed_copies{@host}"
        ask:
          - expr: >-
              (sum by (asset) (backup_asset_fresh_copies{@host}) >= bool max by (asset) (backup_asset_needed_copies{@host}))
              * (
                sum by (asset) (backup_asset_fresh_copies{@host,place="offsite"} or 0 * backup_asset_fresh_copies{@host})
                >= bool max by (asset) (backup_asset_needed_offsite_copies{@host})
              )
          - {expr: "sum by (asset) (backup_asset_fresh_copies{@host})"}
          - {expr: "max by (asset) (backup_asset_needed_copies{@host})"}
          - {expr: 'sum by (asset) (backup_asset_fresh_copies{@host,place="offsite"})'}
          - {expr: "max by (asset) (backup_asset_needed_offsite_copies{@host})"}
        columns:
          - {of: A, as: Copies, words: {0: too few orange, 1: enough green}}
          - {of: asset, as: Asset}
          - {of: B, as: Fresh}
          - {of: C, as: Needed}
          - {of: D, as: In another house}
          - {of: E, as: Needed there}

  - row: Against the usual
    panels:
      - kind: lines
        title: Age of the newest good backup
        about: Falls to 0 with each backup. A line that only rises is a backup that stopped.
        unit: s
        ask: [{expr: "max by (target, item) (time() - (backup_last_success_timestamp_seconds{@} > 0))", legend: "{{target}} {{item}}"}]
      - kind: lines
        title: Size of the newest backup
        about: A step down is data that was deleted, or a folder that was not mounted.
        unit: bytes
        ask: [{expr: "max by (target, item) (backup_last_size_bytes{@})", legend: "{{target}} {{item}}"}]
      - kind: lines
        title: Duration
        about: A backup that takes longer each day will not fit into the night for ever.
        unit: s
        ask: [{expr: "max by (target, item) (backup_last_duration_seconds{@})", legend: "{{target}} {{item}}"}]
      - kind: lines
        title: New data
        about: Much more than usual can be a new folder, or files that somebody encrypted.
        unit: bytes
        ask: [{expr: "max by (target, item) (backup_last_added_bytes{@})", legend: "{{target}} {{item}}"}]

  - row: The store
    panels:
      - kind: table
        title: Where they are
        about: The kind of each source, and the place that it is read from.
        size: [14, 8]
        ask: [{expr: "backup_target_info{@}"}]
        columns:
          - {of: instance, as: Watched by}
          - {of: target, as: Backup}
          - {of: kind, as: Kind}
          - {of: location, as: Place, fits: 24}
      - kind: lines
        title: Room left
        about: Where the backups are stored.
        size: [10, 8]
        unit: bytes
        ask: [{expr: "min by (target) (backup_free_bytes{@})", legend: "{{target}}"}]
