# Details of faults that default alerts tell too. docs/rules.md says how to enable them. The comment above each rule says who needs it.
groups:
  - name: gjallarhorn-quorum-optional
    roles: [quorum]
    # The cluster has another name now, or no exporter expects one any more.
    removed: |-
      on () (quorum_view_authority or gjallarhorn_role_expected{role="quorum"} == 0 unless on () gjallarhorn_role_expected{role="quorum"} == 1)
      unless on (cluster) quorum_view_authority
      unless on () up{job=~".*gjallarhorn-exporter.*"} == 0
    rules:
      # For four nodes or more: a standby that is not promoted usually has a different certificate.
      - alert: VoterNotPromoted
        # No shorter than HaNotEnabled and QuorumNoTolerance, which explain it.
        # A minute more than its cause, which is in another group.
        for: 16m
        expr: |-
          max by (cluster) (quorum_members_online{role="standby"}) > 0
          and on (cluster)
          max by (cluster) (quorum_voters_online) < 3
        while: |-
          ${last}
          and on (cluster) max by (cluster) (quorum_voters_online) < 3
        identity: [cluster]
        healthy: quorum_voters_online and on (cluster) quorum_members_online
        tile: too few voters
        router:
          explained_by:
            - {alerts: [QuorumNoTolerance], same: [cluster]}
            - {alerts: [HaNotEnabled], same: [cluster]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.cluster }}: fewer than 3 voters, {{ $value }} {{ if eq $value 1.0 }}standby is{{ else }}standbys are{{ end }} not
            promoted. Check the leader's log
          over: >-
            {{ $labels.cluster }}: standby not promoted alert cleared
          action: >-
            Read the log on the leader: `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`. The usual causes are port 19001 and the
            certificate.
          description: >-
            The leader should replace a failed voter with a standby within half a minute, and has not done so.
          runbook_url: /runbooks/VoterNotPromoted

      # For SD cards and small disks: VoterLagging fires only when the disk is already full.
      - alert: StoreDiskLow
        numbers: {mebibytes: 256, percent: 5}
        settings:
          limits: {mebibytes: 16 to 100000 MiB left, percent: 1 to 50 % left}
          hint: It fires if one of them is reached
        # As long as VoterLagging, which explains it.
        # A minute more than its cause, which is in another group.
        for: 11m
        expr: |-
          quorum_store_free_bytes < ${mebibytes} * 2^20
          or
          quorum_store_free_bytes < ${percent} / 100 * quorum_store_size_bytes
        identity: [job, instance]
        healthy: quorum_store_free_bytes and quorum_store_size_bytes
        tile: datastore's disk is nearly full
        graph:
          title: Free space
          unit: B
          hours: 168
          labels: [instance]
          value: min(quorum_store_free_bytes{@})
          threshold: clamp_min(min(quorum_store_size_bytes{@}) * ${percent} / 100, ${mebibytes} * 2^20)
        router:
          explained_by:
            - {alerts: [VoterLagging], same: [cluster, instance]}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ stripPort $labels.instance }}: {{ humanize1024 $value }}B left on the datastore's disk, this voter fails when it is full. Free up
            space
          over: >-
            {{ stripPort $labels.instance }}: datastore disk space alert cleared
          action: >-
            See what takes up the space: `sudo du -xh / | sort -h | tail -20`. The runbook says what is safe to delete.
          description: >-
            dqlite needs space for its log. When the disk is full, this voter still answers but stores nothing.
          runbook_url: /runbooks/StoreDiskLow
