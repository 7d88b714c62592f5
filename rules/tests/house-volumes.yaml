# Volumes without free space. `promtool test rules rules/tests/*.yaml`
rule_files: [../house/kubernetes.yaml]
evaluation_interval: 1m

tests:
  - name: a raw block volume and a read-only one are not full
    interval: 1m
    input_series:
      - {series: 'kubelet_volume_stats_capacity_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="raw"}', values: 1000x9}
      - {series: 'kubelet_volume_stats_available_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="raw"}', values: 0x9}
      - {series: 'kubelet_volume_stats_used_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="raw"}', values: 0x9}
      - {series: 'kubelet_volume_stats_capacity_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="films"}', values: 1000x9}
      - {series: 'kubelet_volume_stats_available_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="films"}', values: 0x9}
      - {series: 'kubelet_volume_stats_used_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="films"}', values: 1000x9}
      - {series: 'kubelet_volume_stats_capacity_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="config"}', values: 1000x9}
      - {series: 'kubelet_volume_stats_available_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="config"}', values: 0x9}
      - {series: 'kubelet_volume_stats_used_bytes{job="kubelet",instance="odin",namespace="media",persistentvolumeclaim="config"}', values: 1000x9}
      - {series: 'kube_persistentvolumeclaim_access_mode{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="media",persistentvolumeclaim="films",access_mode="ReadOnlyMany"}', values: 1x9}
    promql_expr_test:
      - expr: group by (persistentvolumeclaim) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{persistentvolumeclaim="config"}', value: 1}
