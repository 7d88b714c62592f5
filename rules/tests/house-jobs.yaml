# CronJobs in a cluster. `promtool test rules rules/tests/*.yaml`
rule_files: [../house/kubernetes.yaml]
evaluation_interval: 10m

tests:
  # The clock starts at 1970-01-01 00:00. dump runs at 02:00 each day, and works until the second day.
  - name: a job of the night fails until it works again
    interval: 10m
    input_series:
      - {series: 'kube_cronjob_status_last_schedule_time{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",cronjob="dump"}', values: _x12 7200x143 93600x143 180000x140}
      - {series: 'kube_cronjob_status_last_successful_time{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",cronjob="dump"}', values: _x13 7500x287 180400x140}
      # It has never worked. It is paused. It fails every other hour.
      - {series: 'kube_cronjob_status_last_schedule_time{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",cronjob="new"}', values: _x140 86400x300}
      - {series: 'kube_cronjob_status_last_schedule_time{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",cronjob="paused"}', values: 93600x440}
      - {series: 'kube_cronjob_status_last_successful_time{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",cronjob="paused"}', values: 7200x440}
      - {series: 'kube_cronjob_spec_suspend{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",cronjob="paused"}', values: 1x440}
      - {series: 'kube_cronjob_status_last_schedule_time{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",cronjob="sync"}', values: _x144 86400x5 90000x5 93600x5 97200x5 100800x5 104400x5 108000x5 111600x5 115200x5 118800x5}
      - {series: 'kube_cronjob_status_last_successful_time{job="kube-state-metrics",instance="10.1.65.7:8080",namespace="web",cronjob="sync"}', values: _x144 86460x11 93660x11 100860x11 108060x11 115260x11}
    alert_rule_test:
      - {alertname: CronJobFailing, eval_time: 29h, exp_alerts: []}
      - alertname: CronJobFailing
        eval_time: 33h
        exp_alerts:
          - exp_labels: {cronjob: dump, namespace: web, severity: warning}
            exp_annotations:
              evidence: "fault 118800 118800 CronJobFailing/warning/web/dump\ninterval 600"
              summary: "web/dump: last success 31 h ago. Run kubectl -n web get jobs"
              <<: &cron_job_failing
                over: "web/dump: failing job alert cleared"
                action: "Read the log of the last run: `kubectl -n web get jobs`, then `kubectl -n web logs job/NAME`."
                description: "This CronJob was started, and has not succeeded since."
                condition: 'kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time'
                runbook_url: "/runbooks/CronJobFailing"
          - exp_labels: {cronjob: new, namespace: web, severity: warning}
            exp_annotations:
              evidence: "fault 118800 118800 CronJobFailing/warning/web/new\ninterval 600"
              summary: "web/new: has never succeeded. Run kubectl -n web get jobs"
              <<: &cron_job_failing_2
                over: "web/new: failing job alert cleared"
                action: "Read the log of the last run: `kubectl -n web get jobs`, then `kubectl -n web logs job/NAME`."
                description: "This CronJob was started, and has not succeeded since."
                condition: 'kube_cronjob_status_last_schedule_time > kube_cronjob_status_last_successful_time'
                runbook_url: "/runbooks/CronJobFailing"
      - alertname: CronJobFailing
        eval_time: 51h
        exp_alerts:
          - exp_labels: {cronjob: new, namespace: web, severity: warning}
            exp_annotations:
              evidence: "fault 183600 183600 CronJobFailing/warning/web/new\ninterval 600"
              summary: "web/new: has never succeeded. Run kubectl -n web get jobs"
              <<: *cron_job_failing_2

  - name: a job that still runs has a day, unless its runs keep failing
    interval: 10m
    input_series:
      - {series: 'kube_cronjob_status_last_schedule_time{namespace="web",cronjob="long"}', values: 1x160}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="web",cronjob="long"}', values: 0x160}
      - {series: 'kube_cronjob_status_active{namespace="web",cronjob="long"}', values: 1x160}
      - {series: 'kube_cronjob_status_last_schedule_time{namespace="web",cronjob="failing"}', values: 1+600x160}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="web",cronjob="failing"}', values: 0x160}
      - {series: 'kube_cronjob_status_active{namespace="web",cronjob="failing"}', values: 1x160}
    promql_expr_test:
      - {eval_time: 12h, expr: 'count by (cronjob) (ALERTS)', exp_samples: [{labels: '{cronjob="failing"}', value: 1}]}
      - {eval_time: 25h, expr: 'count(ALERTS)', exp_samples: [{labels: '{}', value: 2}]}
