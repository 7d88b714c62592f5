# Quotas, datasets that cannot be used since the boot, read-only pools. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/datasets.yaml]
evaluation_interval: 1m

tests:
  - name: a quota that snapshots fill
    interval: 1m
    input_series:
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/photos",kind="quota"}
        values: 0.934x20
      - series: zfs_dataset_used_by_snapshots_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/photos"}
        values: 322122547200x20
    alert_rule_test:
      - {alertname: ZfsQuotaNearlyFull, eval_time: 14m, exp_alerts: []}
      - alertname: ZfsQuotaNearlyFull
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, dataset: tank/photos}
            exp_annotations:
              evidence: "fault 900 900 ZfsQuotaNearlyFull/warning/gjallarhorn-exporter/odin/tank/tank/photos\ninterval 60"
              summary: "odin: tank/photos is at 93 % of its quota. Free space or raise it"
              over: "odin: tank/photos, quota alert cleared"
              action: "See what takes up the space: `sudo zfs list -o space,quota,refquota -r tank/photos`. Delete something, or raise the limit: `sudo zfs set quota=SIZE tank/photos`."
              description: "When tank/photos reaches its quota, writes to it fail, however much space the pool has. Its snapshots hold 300GiB."
              condition: '100 * zfs_dataset_quota_used_ratio >= 90'
              runbook_url: /runbooks/ZfsQuotaNearlyFull

  - name: of two limits the fuller is named, and snapshots do not count for a refquota
    interval: 1m
    input_series:
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/users/anna/old mail/archive",kind="quota"}
        values: 0.4x20
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/users/anna/old mail/archive",kind="refquota"}
        values: 1.002x20
      - series: zfs_dataset_used_by_snapshots_bytes{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/users/anna/old mail/archive"}
        values: 5000x20
    alert_rule_test:
      - alertname: ZfsQuotaNearlyFull
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, dataset: tank/users/anna/old mail/archive}
            exp_annotations:
              evidence: "fault 900 900 ZfsQuotaNearlyFull/warning/gjallarhorn-exporter/odin/tank/tank/users/anna/old mail/archive\ninterval 60"
              summary: "odin: …users/anna/old mail/archive has used up its quota, writes fail. Free space or raise it"
              over: "odin: …users/anna/old mail/archive, quota alert cleared"
              action: "See what takes up the space: `sudo zfs list -o space,quota,refquota -r 'tank/users/anna/old mail/archive'`. Delete something, or raise the limit: `sudo zfs set refquota=SIZE 'tank/users/anna/old mail/archive'`."
              description: "When tank/users/anna/old mail/archive reaches its quota, writes to it fail, however much space the pool has."
              condition: '100 * zfs_dataset_quota_used_ratio >= 90'
              runbook_url: /runbooks/ZfsQuotaNearlyFull

  - name: the dataset says its claim, and the namespace of the exporter is not taken for it
    interval: 1m
    input_series:
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9",kind="quota"}
        values: 0.95x20
      - series: zfs_dataset_claim_info{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9",volume="pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9",claim_namespace="media",claim="config",namespace="monitoring"}
        values: 1x20
    alert_rule_test:
      - alertname: ZfsQuotaNearlyFull
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, dataset: tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9, namespace: media, persistentvolumeclaim: config}
            exp_annotations:
              evidence: "fault 900 900 ZfsQuotaNearlyFull/warning/gjallarhorn-exporter/odin/tank/tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9\ninterval 60"
              summary: "odin: volume media/config is at 95 % of its quota. Make it larger"
              over: "odin: volume media/config, quota alert cleared"
              action: "See what takes up the space: `sudo zfs list -o space,quota,refquota -r tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9`. Make the claim media/config larger, in Git if it comes from there. The runbook has the steps."
              description: "When tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9 reaches its quota, writes to it fail, however much space the pool has."
              condition: '100 * zfs_dataset_quota_used_ratio >= 90'
              runbook_url: /runbooks/ZfsQuotaNearlyFull

  - name: kube-state-metrics says the claim, also while two of it run
    interval: 1m
    input_series:
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9",kind="quota"}
        values: 0.95x20
      - series: zfs_dataset_claim_info{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9",volume="pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9"}
        values: 1x20
      - series: kube_persistentvolumeclaim_info{job="kube-state-metrics",instance="10.1.0.7:8080",namespace="media",persistentvolumeclaim="config",volumename="pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9"}
        values: 1x20
      - series: kube_persistentvolumeclaim_info{job="kube-state-metrics",instance="10.1.0.8:8080",namespace="media",persistentvolumeclaim="config",volumename="pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9"}
        values: 1x20
    alert_rule_test:
      - alertname: ZfsQuotaNearlyFull
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank, dataset: tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9, namespace: media, persistentvolumeclaim: config}
            exp_annotations:
              evidence: "fault 900 900 ZfsQuotaNearlyFull/warning/gjallarhorn-exporter/odin/tank/tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9\ninterval 60"
              summary: "odin: volume media/config is at 95 % of its quota. Make it larger"
              over: "odin: volume media/config, quota alert cleared"
              action: "See what takes up the space: `sudo zfs list -o space,quota,refquota -r tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9`. Make the claim media/config larger, in Git if it comes from there. The runbook has the steps."
              description: "When tank/pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9 reaches its quota, writes to it fail, however much space the pool has."
              condition: '100 * zfs_dataset_quota_used_ratio >= 90'
              runbook_url: /runbooks/ZfsQuotaNearlyFull

  - name: a volume without a known claim fires too; the quota of a root dataset is left to ZfsPoolCapacity; it clears below 85 %
    interval: 1m
    input_series:
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/volume",kind="quota"}
        values: 0.95x40
      - series: zfs_dataset_claim_info{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/volume",volume="pvc-0b5e6c1e-7a41-4c0e-9d55-3f2a8c41d7e9"}
        values: 1x40
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank",kind="quota"}
        values: 0.95x40
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="usb",dataset="usb",kind="refquota"}
        values: 0.95x40
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/below",kind="quota"}
        values: 0.899x40
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/stays",kind="quota"}
        values: 0.9x20 0.85x20
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/clears",kind="quota"}
        values: 0.9x20 0.84x20
      - series: zfs_dataset_quota_used_ratio{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/unset",kind="quota"}
        values: 0.9x20 stale
      - series: zfs_pool_datasets{job="gjallarhorn-exporter",instance="odin",pool="tank",state="shown"}
        values: 7x40
    promql_expr_test:
      - expr: count by (dataset) (ALERTS{alertname="ZfsQuotaNearlyFull",alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - {labels: '{dataset="tank/volume"}', value: 1}
          - {labels: '{dataset="usb"}', value: 1}
          - {labels: '{dataset="tank/stays"}', value: 1}

  - name: one dataset is locked, and one is not mounted
    interval: 1m
    input_series:
      - series: zfs_pool_expected{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 1x20
      - series: zfs_pool_unusable_datasets{job="gjallarhorn-exporter",instance="odin",pool="tank",reason="locked"}
        values: 1x20
      - series: zfs_pool_unusable_datasets{job="gjallarhorn-exporter",instance="odin",pool="tank",reason="unmounted"}
        values: 1x20
      - series: zfs_dataset_unusable{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/safe/papers",reason="locked",encryption_root="tank/safe"}
        values: 1x20
      - series: zfs_dataset_unusable{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/media",reason="unmounted"}
        values: 1x20
    alert_rule_test:
      - {alertname: ZfsDatasetLocked, eval_time: 14m, exp_alerts: []}
      - {alertname: ZfsDatasetUnmounted, eval_time: 14m, exp_alerts: []}
      - alertname: ZfsDatasetLocked
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 900 900 ZfsDatasetLocked/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: tank/safe/papers is locked since the boot. Load the key"
              over: "odin: pool tank, locked dataset alert cleared"
              action: "Load the key: `sudo zfs load-key tank/safe`. Then mount the datasets as the runbook says: a mount hides what programs have written into the empty folder."
              description: "Encrypted data on tank could be used before the last boot, and its key is not loaded now. Programs may start with empty folders, and backups of them copy nothing."
              condition: 'max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="locked"}) > 0 and on (job, instance, pool) zfs_pool_expected'
              subjects: "tank/safe/papers"
              runbook_url: /runbooks/ZfsDatasetLocked
      - alertname: ZfsDatasetUnmounted
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 900 900 ZfsDatasetUnmounted/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: tank/media is not mounted since the boot. Mount it"
              over: "odin: pool tank, unmounted dataset alert cleared"
              action: "See whether programs have written into the empty folder: a mount would hide that. Then mount the datasets as the runbook says."
              description: "Data on tank was mounted before the last boot and is not now. Programs may start with empty folders, and backups of them copy nothing."
              condition: 'max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="unmounted"}) > 0 and on (job, instance, pool) zfs_pool_expected'
              subjects: "tank/media"
              runbook_url: /runbooks/ZfsDatasetUnmounted

  - name: many datasets are one alert
    interval: 1m
    input_series:
      - series: zfs_pool_expected{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 1x20
      - series: zfs_pool_unusable_datasets{job="gjallarhorn-exporter",instance="odin",pool="tank",reason="locked"}
        values: 30x20
      - series: zfs_pool_unusable_datasets{job="gjallarhorn-exporter",instance="odin",pool="tank",reason="unmounted"}
        values: 2x20
      - series: zfs_dataset_unusable{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/safe/papers",reason="locked",encryption_root="tank/safe"}
        values: 1x20
      - series: zfs_dataset_unusable{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/safe",reason="locked",encryption_root="tank/safe"}
        values: 1x20
      - series: zfs_dataset_unusable{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/media/films",reason="unmounted"}
        values: 1x20
      - series: zfs_dataset_unusable{job="gjallarhorn-exporter",instance="odin",pool="tank",dataset="tank/media",reason="unmounted"}
        values: 1x20
    alert_rule_test:
      - alertname: ZfsDatasetLocked
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 900 900 ZfsDatasetLocked/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: 30 datasets locked since the boot, such as tank/safe. Load the key"
              over: "odin: pool tank, locked dataset alert cleared"
              action: "Load the key: `sudo zfs load-key tank/safe`. Then mount the datasets as the runbook says: a mount hides what programs have written into the empty folder."
              description: "Encrypted data on tank could be used before the last boot, and its key is not loaded now. Programs may start with empty folders, and backups of them copy nothing."
              condition: 'max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="locked"}) > 0 and on (job, instance, pool) zfs_pool_expected'
              subjects: "tank/safe tank/safe/papers"
              runbook_url: /runbooks/ZfsDatasetLocked
      - alertname: ZfsDatasetUnmounted
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 900 900 ZfsDatasetUnmounted/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: 2 datasets not mounted since the boot, such as tank/media. Mount them"
              over: "odin: pool tank, unmounted dataset alert cleared"
              action: "See whether programs have written into the empty folder: a mount would hide that. Then mount the datasets as the runbook says."
              description: "Data on tank was mounted before the last boot and is not now. Programs may start with empty folders, and backups of them copy nothing."
              condition: 'max by (job, instance, pool) (zfs_pool_unusable_datasets{reason="unmounted"}) > 0 and on (job, instance, pool) zfs_pool_expected'
              subjects: "tank/media tank/media/films"
              runbook_url: /runbooks/ZfsDatasetUnmounted

  - name: a read-only pool
    interval: 1m
    input_series:
      - series: zfs_pool_expected{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 1x20
      - series: zfs_pool_readonly{job="gjallarhorn-exporter",instance="odin",pool="tank"}
        values: 1x20
    alert_rule_test:
      - {alertname: ZfsPoolReadOnly, eval_time: 14m, exp_alerts: []}
      - alertname: ZfsPoolReadOnly
        eval_time: 15m
        exp_alerts:
          - exp_labels: {severity: warning, job: gjallarhorn-exporter, instance: odin, pool: tank}
            exp_annotations:
              evidence: "fault 900 900 ZfsPoolReadOnly/warning/gjallarhorn-exporter/odin/tank\ninterval 60"
              summary: "odin: pool tank is imported read-only, all writes and snapshots fail"
              over: "odin: pool tank, read-only alert cleared"
              action: >-
                If it was imported so to rescue data, copy the data first. Otherwise export it and import it again, as the runbook says.
              description: "tank can be read. Nothing can be written to it, and it is neither scrubbed nor resilvered."
              condition: 'zfs_pool_readonly == 1 and on (job, instance, pool) zfs_pool_expected'
              runbook_url: /runbooks/ZfsPoolReadOnly

  - name: a removable pool may be read-only, locked and unmounted, also if a pool of its name is expected on another host
    interval: 1m
    input_series:
      - series: zfs_pool_expected{job="gjallarhorn-exporter",instance="loki",pool="usb"}
        values: 1x20
      - series: zfs_pool_readonly{job="gjallarhorn-exporter",instance="odin",pool="usb"}
        values: 1x20
      - series: zfs_pool_unusable_datasets{job="gjallarhorn-exporter",instance="odin",pool="usb",reason="locked"}
        values: 1x20
      - series: zfs_pool_unusable_datasets{job="gjallarhorn-exporter",instance="odin",pool="usb",reason="unmounted"}
        values: 1x20
    alert_rule_test:
      - {alertname: ZfsPoolReadOnly, eval_time: 20m, exp_alerts: []}
      - {alertname: ZfsDatasetLocked, eval_time: 20m, exp_alerts: []}
      - {alertname: ZfsDatasetUnmounted, eval_time: 20m, exp_alerts: []}
