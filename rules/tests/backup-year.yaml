# Backups over a year, evaluated three times. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/backup.yaml]
evaluation_interval: 200d

tests:
  - name: what is forgotten for its age is told, what is retired is not
    interval: 200d
    input_series:
      - {series: 'backup_forgotten_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="loki:/home",reason="old"}', values: _ _ 2592000}
      - {series: 'backup_forgotten_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="thor:/home",reason="old"}', values: _ _ 0}
      - {series: 'backup_forgotten_timestamp_seconds{job="gjallarhorn-exporter",instance="odin",target="nas",item="sold:/home",reason="retired"}', values: 1 1 1}
    alert_rule_test:
      - {alertname: BackupForgotten, eval_time: 200d, exp_alerts: []}
      - alertname: BackupForgotten
        eval_time: 400d
        exp_alerts:
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, target: nas, item: "loki:/home", reason: old}
            exp_annotations:
              evidence: "fault 34560000 34560000 BackupForgotten/info/gjallarhorn-exporter/odin/nas/loki:/home"
              summary: "nas: loki:/home is no longer watched, its last backup is 370 days old"
              over: "nas: loki:/home, forgotten backup alert cleared"
              action: &forgotten_action >-
                If it is still needed, start it again. If not, add it to `retired` of the target.
              description: &forgotten_description >-
                It has made no backup for longer than `forget-after`, and raises no more alerts until it makes one.
              condition: 'backup_forgotten_timestamp_seconds{reason="old"}'
              runbook_url: /runbooks/BackupForgotten
          - exp_labels: {severity: info, job: gjallarhorn-exporter, instance: odin, target: nas, item: "thor:/home", reason: old}
            exp_annotations:
              evidence: "fault 34560000 34560000 BackupForgotten/info/gjallarhorn-exporter/odin/nas/thor:/home"
              summary: "nas: thor:/home is no longer watched, it never had a good backup"
              over: "nas: thor:/home, forgotten backup alert cleared"
              action: *forgotten_action
              description: *forgotten_description
              condition: 'backup_forgotten_timestamp_seconds{reason="old"}'
              runbook_url: /runbooks/BackupForgotten
