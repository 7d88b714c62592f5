# A website that asks for a login is not known to work. This test plays a whole day, so it loads only the rules that it needs.
# `promtool test rules rules/tests/*.yaml`
rule_files: [../essential/house.yaml]
evaluation_interval: 2m

tests:
  - name: a website that has served and now refuses rings for a day, and one with a login does not
    interval: 2m
    input_series:
      - {series: 'house_probe_success{job="e",instance="odin",layer="web",target="served"}', values: 1x4 stale}
      - {series: 'house_probe_success{job="e",instance="odin",layer="web",target="moved"}', values: 1x4 stale}
      - {series: 'house_website_login_only{job="e",instance="odin",target="served"}', values: _x5 1x750}
      - {series: 'house_website_status{job="e",instance="odin",target="served"}', values: 200x4 403x750}
      - {series: 'house_website_login_only{job="e",instance="odin",target="moved"}', values: _x5 1x750}
      - {series: 'house_website_status{job="e",instance="odin",target="moved"}', values: 200x4 302x750}
      - {series: 'house_website_login_only{job="e",instance="odin",target="always"}', values: 1x755}
      - {series: 'house_website_status{job="e",instance="odin",target="always"}', values: 401x755}
    promql_expr_test:
      - expr: group by (target) (ALERTS{alertname=~"WebsiteDown"})
        eval_time: 22m
        exp_samples: [{labels: '{target="served"}', value: 1}]
      - expr: group by (target) (ALERTS{alertname=~"WebsiteDown"})
        eval_time: 24h
        exp_samples: [{labels: '{target="served"}', value: 1}]
      - expr: group by (target) (count_over_time(ALERTS{alertname=~"WebsiteDown"}[25h]))
        eval_time: 25h
        exp_samples: [{labels: '{target="served"}', value: 1}]
      - expr: group by (alertname) (ALERTS{alertname=~"WebsiteDown"})
        eval_time: 25h
        exp_samples: []
      - expr: group by (alert_state) (count_over_time(gjallarhorn:alert:state{alertname="WebsiteDown",alert_state!~"fault|no_data"}[25h]))
        eval_time: 25h
        exp_samples: [{labels: '{alert_state="unproven"}', value: 1}]
