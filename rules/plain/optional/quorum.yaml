# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-quorum-optional
  rules:

  # VoterNotPromoted, from rules/source/optional/quorum.yaml
  - alert: VoterNotPromoted
    expr: |-
      max by (cluster) (quorum_members_online{role="standby"}) > 0
      and on (cluster)
      max by (cluster) (quorum_voters_online) < 3
    for: 16m
    labels:
      severity: warning
    annotations:
      action: 'Read the log on the leader: `sudo journalctl -u snap.microk8s.daemon-k8s-dqlite -n 100`. The usual causes are port 19001 and the certificate.'
      description: The leader should replace a failed voter with a standby within half a minute, and has not done so.
      over: '{{ $labels.cluster }}: standby not promoted alert cleared'
      runbook_url: /runbooks/VoterNotPromoted
      summary: '{{ $labels.cluster }}: fewer than 3 voters, {{ $value }} {{ if eq $value 1.0 }}standby is{{ else }}standbys are{{ end }} not promoted. Check the leader''s log'

  # StoreDiskLow, from rules/source/optional/quorum.yaml
  - alert: StoreDiskLow
    expr: |-
      quorum_store_free_bytes < 256 * 2^20
      or
      quorum_store_free_bytes < 5 / 100 * quorum_store_size_bytes
    for: 11m
    labels:
      severity: warning
    annotations:
      action: 'See what takes up the space: `sudo du -xh / | sort -h | tail -20`. The runbook says what is safe to delete.'
      description: dqlite needs space for its log. When the disk is full, this voter still answers but stores nothing.
      over: '{{ stripPort $labels.instance }}: datastore disk space alert cleared'
      runbook_url: /runbooks/StoreDiskLow
      summary: '{{ stripPort $labels.instance }}: {{ humanize1024 $value }}B left on the datastore''s disk, this voter fails when it is full. Free up space'
