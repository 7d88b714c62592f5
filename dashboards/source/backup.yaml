title: "Gjallarhorn: backups"
uid: gjallarhorn-backup
about: Which backups are overdue, does each hold what it usually does, and which data has none?
role: backup
span: 30d
variables:
  - {label: instance, of: backup_target_info}
  - {label: target, of: "backup_target_info{@}"}

rows:
  - panels:
      - kind: stat
        title: Problems
        about: >-
          Overdue: no good backup at its deadline; paused schedules do not count. Incomplete or failed: the newest backup left something
          out, has nothing to restore, is lost or damaged, or failed a test. No backup: claims and datasets without a copy on other disks.
        steps: [green, orange 1]
        ask:
          - expr: count(@overdue(@)) or 0 * count(backup_last_success_timestamp_seconds{@})
            legend: Overdue
            steps: [green, red 1]
            gaps: "@backup_gaps(@)"
          - expr: >-
              count(backup_last_success_timestamp_seconds{@} == 0 unless backup_lost_total > 0)
              or 0 * count(backup_last_success_timestamp_seconds{@})
            legend: None yet
            gaps: "@backup_gaps(@)"
          - expr: >-
              count(group by (instance, target, item) (
                backup_last_result{@,result=~"partial|failed"} == 1 or backup_part_state{@,state=~"missing|empty"} == 1 or @almost_empty(@)
                or backup_verify_failed_timestamp_seconds{@} or backup_damaged{@} == 1 or backup_unreadable_snapshots{@} > 0
                or backup_last_success_timestamp_seconds{@} == 0 and backup_lost_total > 0
              ))
              or 0 * count(backup_last_success_timestamp_seconds{@})
            legend: Incomplete or failed
            gaps: "@backup_gaps(@)"
          - expr: count(backup_data_state{@host,state=~"none|dropped"} == 1 and @latest(backup_data_state)) or 0 * count(backup_data_state{@host})
            legend: No backup
            gaps: '@gaps(backup) or backup_data_state{@host,state=~"unknown|new"} == 1'
            has: "@had_or_fails(backup_data_state{@host}; claims|datasets)"
      - kind: table
        title: Every backup
        about: >-
          The worst first. "Age of data" is how far back a restore would go, and the bar is full when the backup is overdue. "Read back" is
          the time since stored data was read and was intact: by a sample of restic, a whole dump, a scrub, or a verification that a job
          reported. For Velero, it is the oldest of its claims. A backup that is made by hand has no deadline, and not every tool tells
          a size.
        size: [24, 8]
        by: [instance, target, item]
        known: "backup_last_success_timestamp_seconds{@}"
        ask:
          - verdict: backup
            expr: "@verdict(backup) and on (instance, target) (@had(backup_target_info{@}) or @had(backup_last_success_timestamp_seconds{@}))"
          - {expr: "max by (instance, target, item) (@age(backup_read_back_timestamp_seconds{@}))"}
          - expr: max by (instance, target, item) (time() - (backup_last_success_start_timestamp_seconds{@} > 0))
            has: "@succeeded(@)"
          - {expr: "@age_used(@)", has: "@scheduled(@) and @succeeded(@)"}
          - {expr: "min by (instance, target, item) (backup_deadline_timestamp_seconds{@} - time())", has: "@scheduled(@)"}
          - {expr: "max by (instance, target, item) (backup_expected_interval_seconds{@})", has: "@had(backup_expected_interval_seconds{@})"}
          - {expr: "max by (instance, target, item) (backup_last_size_bytes{@})", has: "@had(backup_last_size_bytes{@})"}
          - {expr: "max by (instance, target, item) (backup_usual_size_bytes{@})", has: "@had(backup_usual_size_bytes{@})"}
          - {expr: "max by (instance, target, item) (backup_snapshots{@})", has: "@had(backup_snapshots{@})"}
        columns:
          - {of: A, as: State}
          - {of: target, as: Backup, fits: 12}
          - {of: item, as: Of, fits: 12}
          - {of: C, as: Age of data, unit: dtdurations}
          - {of: D, as: Of its limit, bar: true}
          - {of: E, as: Deadline, unit: dtdurations}
          - {of: F, as: Due every, unit: s, decimals: 1}
          - {of: G, as: Size, unit: bytes}
          - {of: H, as: Usually, unit: bytes}
          - {of: I, as: Copies}
          - {of: B, as: Read back, unit: dtdurations, words: {"-1": never text}}
          - {of: instance, as: Watched by}
      - kind: table
        title: Coverage
        about: >-
          Every claim and dataset with data, the worst first, and its newest copy. A copy on the same pool is no backup. "Dropped" had a
          copy that the newest backups lack. "New" has had no time for one. "Scratch" is marked as not needing one.
        size: [24, 9]
        by: [instance, type, data]
        known: "backup_data_state{@host}"
        ask:
          - expr: >-
              max by (instance, type, data, reason) ((
                backup_data_state{@host,state="covered"} == 1 and on (instance, type, data) @ringing(Backup.*)
                or 4 * (backup_data_state{@host,state="covered"} == 1 and on (instance, type, data) @copy_away)
                or 0 * (backup_data_state{@host,state="covered"} == 1)
                or -1 * (backup_data_state{@host,state="copy"} == 1)
                or -2 * (backup_data_state{@host,state="scratch"} == 1)
                or 3 * (backup_data_state{@host,state="new"} == 1)
                or 4 * (backup_data_state{@host,state="unknown"} == 1)
                or 5 * (backup_data_state{@host,state="late"} == 1)
                or 6 * (backup_data_state{@host,state="none"} == 1)
                or 7 * (backup_data_state{@host,state="dropped"} == 1)
              ) and @latest(backup_data_state))
          - expr: >-
              min by (instance, type, data, tool, place) (time() - backup_data_copy_timestamp_seconds{@host})
              or on (instance, type, data) -1 * group by (instance, type, data) (backup_data_state{@host,state!~"covered|late"} == 1)
        columns:
          - of: A
            as: State
            words:
              {"-2": scratch blue, "-1": a copy blue, 0: covered green, 1: has an alert orange, 3: new blue, 4: unknown grey,
               5: late orange, 6: no backup orange, 7: dropped red}
          - {of: data, as: Data, fits: 11}
          - of: reason
            as: Why
            words:
              none: "- text"
              host-path: skips hostPath text
              same-pool: same pool only text
              excluded: excluded text
              not-replicated: not replicated text
              not-included: in no backup text
              mount: separate mount text
              storage: pool not known text
              unnamed: names unknown text
              pattern: maybe excluded text
              part: only a part text
              elsewhere: elsewhere text
              unreadable: target unread text
              holds-backups: holds backups text
          - {of: tool, as: Tool, fits: 15}
          - {of: B, as: Age of copy, unit: dtdurations, words: {"-1": "- text"}}
          - of: place
            as: Place
            words: {same-pool: same pool text, other-pool: other pool text, offsite: off-site text, unknown: unknown text}
          - {of: type, as: Kind}
          - {of: instance, as: Watched by}
      - kind: table
        title: Missing parts
        about: Volumes, folders and datasets that had data in earlier backups, and are missing or empty in the newest good one.
        size: [12, 5]
        list: state
        ask:
          - expr: max by (instance, target, item, part, state) (backup_part_state{@,state=~"missing|empty"} == 1)
            gaps: "@backup_gaps(@)"
        columns:
          - {of: state, as: State, words: {missing: missing orange, empty: empty orange}}
          - {of: part, as: Part, fits: 18}
          - {of: target, as: Backup, fits: 10}
          - {of: item, as: Of, fits: 12}
          - {of: instance, as: Watched by}
      - kind: table
        title: Copies of what must not be lost
        about: Fresh copies of each asset, in all places and in another house, beside how many it needs.
        size: [12, 5]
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
          - {of: D, as: Off-site}
          - {of: E, as: Needed there}

  - row: Read back
    panels:
      - kind: stat
        title: Claims and datasets
        about: How many of those that need a backup have a copy that was read in the last 35 days, and was intact.
        size: [24, 3]
        steps: [blue]
        ask:
          - expr: >-
              sum(backup_data_read_back_timestamp_seconds{@host} > bool time() - 35 * 86400)
              or 0 * group(@active(backup)) unless on () @had_or_fails(backup_data_read_back_timestamp_seconds{@host}; claims|datasets)
            legend: Read back in 35 days
          - expr: sum(backup_data_read_back_timestamp_seconds{@host} <= bool time() - 35 * 86400)
            legend: Not read back
            has: "@had(backup_data_read_back_timestamp_seconds{@host})"
      - kind: table
        title: Each claim and dataset, read back
        about: When a copy of it was last read and was intact. Those that have waited for more than 35 days come first.
        size: [24, 7]
        by: [instance, type, data]
        known: "backup_data_read_back_timestamp_seconds{@host}"
        ask:
          - {expr: "max by (instance, type, data) (backup_data_read_back_timestamp_seconds{@host} <= bool time() - 35 * 86400)"}
          - {expr: "max by (instance, type, data) (@age(backup_data_read_back_timestamp_seconds{@host}))"}
        columns:
          - {of: A, as: In 35 days, words: {0: read back green, 1: not read blue}}
          - {of: data, as: Data, fits: 14}
          - {of: B, as: Time since, unit: s, decimals: 1, words: {"-1": never text}}
          - {of: type, as: Kind}
          - {of: instance, as: Watched by}

  - row: Against the usual
    panels:
      - kind: lines
        title: Age of the newest good backup
        about: Falls to 0 with each backup. A line that only rises is a backup that stopped.
        unit: "suffix: days"
        ask: [{expr: "max by (target, item) (time() - (backup_last_success_timestamp_seconds{@} > 0)) / 86400", legend: "{{target}} {{item}}"}]
      - kind: lines
        title: Size of the newest backup
        about: A step down is data that was deleted, or a folder that was not mounted.
        unit: bytes
        ask: [{expr: "max by (target, item) (backup_last_size_bytes{@})", legend: "{{target}} {{item}}"}]
      - kind: lines
        title: Duration
        about: A backup that takes longer each day will not fit into the night for ever.
        unit: "suffix: min"
        ask: [{expr: "max by (target, item) (backup_last_duration_seconds{@}) / 60", legend: "{{target}} {{item}}"}]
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
