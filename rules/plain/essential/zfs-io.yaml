# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-zfs-io
  rules:

  # ZfsDiskLagging, from rules/source/essential/zfs-io.yaml
  - alert: ZfsDiskLagging
    expr: |-
      zfs_vdev_slowdown_ratio
      * on (job, instance, pool, vdev) group_left (name, serial)
      topk by (job, instance, pool, vdev) (1, zfs_disk_info) >= 3
      and on (pool, vdev) zfs_vdev_slowdown_ratio offset 10m >= 3
    for: 50m
    labels:
      severity: warning
    annotations:
      action: |-
        Check the cable of the disk ({{ $labels.name }}), and look for resets: `sudo dmesg -T | tail -50`. If it stays slow, replace it
        {{- range query (printf `topk(1, zfs_disk_info{job=%q,instance=%q,pool=%q,vdev=%q})` $labels.job $labels.instance $labels.pool $labels.vdev) -}}
        : {{ with query (printf `zfs_disk_replacement_info{instance=%q,pool=%q,vdev=%q}` $labels.instance $labels.pool $labels.vdev) -}}
        {{ (first .).Labels.steps }}{{ else }}`sudo {{ .Labels.replace }}`{{ end }}{{ end }}.
      description: This disk keeps taking at least 3 times as long as the other disks of its vdev. It slows down the whole pool, and may be about to fail.
      guid: '{{ range query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev) }}{{ .Labels.guid }}{{ end }}'
      new_device: '{{ range query (printf `topk(1, zfs_disk_info{instance=%q,pool=%q,vdev=%q})` $labels.instance $labels.pool $labels.vdev) }}{{ reReplaceAll "^.* " "" .Labels.replace }}{{ end }}'
      over: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{ $labels.pool }}, latency alert cleared'
      runbook_url: /runbooks/ZfsDiskLagging
      summary: '{{ stripPort $labels.instance }}: disk ({{ $labels.name }}) in pool {{ $labels.pool }} is {{ printf "%.0f" $value }} times slower than its neighbours'
