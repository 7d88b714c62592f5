# Nodes that are scraped seldom, and at different times. `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/quorum.yaml]
evaluation_interval: 2m

tests:
  - name: two voters in step at 25 entries a second, one scraped 45 s later; a third is behind
    interval: 15s
    input_series:
      - {series: 'quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-1",cluster="home"}', values: 0 _x3 1500 _x3 3000 _x3 4500 _x3 6000 _x3 7500 _x3 9000 _x3 10500 _x3 12000 _x3 13500 _x3 15000 _x3 16500 _x3 18000 _x3 19500 _x3 21000 _x3}
      - {series: 'quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-2",cluster="home"}', values: _ 375 _x3 1875 _x3 3375 _x3 4875 _x3 6375 _x3 7875 _x3 9375 _x3 10875 _x3 12375 _x3 13875 _x3 15375 _x3 16875 _x3 18375 _x3 19875 _x3 21375 _x3}
      - {series: 'quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-3",cluster="home"}', values: 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3 0 _x3}
    promql_expr_test:
      - expr: group by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="VoterLagging",instance="pi-3"}', value: 1}

  - name: a scrape every two minutes, 90 s before each evaluation
    interval: 30s
    input_series:
      - {series: 'quorum_raft_last_index{job="gjallarhorn-exporter",instance="pi-1",cluster="home"}', values: _ 0 _x3 100 _x3 200 _x3 300 _x3 400 _x3 500 _x3}
      - {series: 'quorum_leader_confirmed{job="gjallarhorn-exporter",instance="pi-1",cluster="home"}', values: _ 1 _x3 1 _x3 1 _x3 1 _x3 1 _x3 1 _x3}
      - {series: 'quorum_raft_last_index{job="gjallarhorn-exporter",instance="loki",cluster="frozen"}', values: _ 7 _x3 7 _x3 7 _x3 7 _x3 7 _x3 7 _x3}
      - {series: 'quorum_leader_confirmed{job="gjallarhorn-exporter",instance="loki",cluster="frozen"}', values: _ 1 _x3 1 _x3 1 _x3 1 _x3 1 _x3 1 _x3}
    promql_expr_test:
      - expr: group by (alertname, cluster) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="StoreFrozen",cluster="frozen"}', value: 1}

  - name: a spare with an old log is found whatever its instance is called
    interval: 2m
    input_series:
      - {series: 'quorum_raft_last_index{job="gjallarhorn-exporter",instance="192.168.1.11:19134",cluster="home"}', values: 9000+100x8}
      - {series: 'quorum_raft_last_index{job="gjallarhorn-exporter",instance="192.168.1.14:19134",cluster="home"}', values: 10x8}
      - {series: 'quorum_own_member_info{job="gjallarhorn-exporter",instance="192.168.1.14:19134",cluster="home",node="pi-4",role="spare"}', values: 1x8}
    promql_expr_test:
      - expr: group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 14m
        exp_samples: []

  - name: a single node that two jobs scrape has one member
    interval: 2m
    input_series:
      - {series: 'quorum_ha{job="gjallarhorn-exporter",instance="pi-1",cluster="home"}', values: 0x12}
      - {series: 'quorum_voters{job="gjallarhorn-exporter",instance="pi-1",cluster="home"}', values: 1x12}
      - {series: 'quorum_members{job="gjallarhorn-exporter",instance="pi-1",cluster="home",role="voter"}', values: 1x12}
      - {series: 'quorum_ha{job="nodes",instance="pi-1",cluster="home"}', values: 0x12}
      - {series: 'quorum_voters{job="nodes",instance="pi-1",cluster="home"}', values: 1x12}
      - {series: 'quorum_members{job="nodes",instance="pi-1",cluster="home",role="voter"}', values: 1x12}
    promql_expr_test:
      - expr: group by (alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 20m
        exp_samples: []
