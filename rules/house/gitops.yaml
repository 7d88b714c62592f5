# Generated from rules/source, which has the reasons for each rule.
#
# An alert has two rules. The first, gjallarhorn:alert:observed, has its condition and says which data shows health. The second has its
# texts, and fires when the fault has lasted for the given number of seconds. The other rules keep an alert firing while its data is
# missing, also over a restart of Prometheus. Their order matters.
groups:
- name: gjallarhorn-house-gitops
  rules:
  - record: gjallarhorn:alert:open
    expr: |-
      # The alerts that were open after the last evaluation, and when each fault was last seen.
      last_over_time(gjallarhorn:alert:last_seen{alert_group="gjallarhorn-house-gitops"}[1d]) >= 0
    labels:
      alert_group: gjallarhorn-house-gitops
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        group by (exported_namespace, name) (
          flux_resource_info{ready="False",suspended!="True"}
          or gotk_resource_info{ready="False",suspended!="true"}
        )
        # Once the alert fires, this keeps it firing.
        or on (exported_namespace, name) (
          group by (exported_namespace, name) (
            flux_resource_info{ready="Unknown",suspended!="True"}
            or gotk_resource_info{ready="Unknown",suspended!="true"}
          )
        )
        and on (exported_namespace, name) (
          gjallarhorn:alert:open{alertname="FluxStuck",severity="warning"}
          and last_over_time(gjallarhorn:alert:lasted{alertname="FluxStuck",severity="warning"}[1d]) >= 1800
        ),
        "alert_id", "/", "exported_namespace", "name"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="FluxStuck",severity="warning"}
        and on (exported_namespace, name) (
          flux_resource_info{ready="True"} or gotk_resource_info{ready="True"}
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="FluxStuck",severity="warning"}
        and on () (flux_resource_info or gotk_resource_info)
        unless on (exported_namespace, name) (flux_resource_info{suspended!="True"} or gotk_resource_info{suspended!="true"}),
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-gitops
      alertname: FluxStuck
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        max by (name) (argocd_app_info{autosync_enabled="true",sync_status!="Synced"}) == 1,
        "alert_id", "/", "name"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ArgoAppStuck",severity="warning"}
        and on (name) (
          argocd_app_info{sync_status="Synced"}
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="ArgoAppStuck",severity="warning"}
        and on () argocd_app_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-gitops
      alertname: ArgoAppStuck
      severity: warning
  - record: gjallarhorn:alert:observed
    expr: |-
      label_replace(label_join(
        min by (exported_namespace, namespace, name) (sealed_secrets_controller_condition_info{condition="Synced"}) == -1,
        "alert_id", "/", "exported_namespace", "namespace", "name"
      ), "alert_state", "fault", "", "")
      # Without the fault, an alert ends only if data shows health.
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SealedSecretFailed",severity="warning"}
        and on (exported_namespace, namespace, name) (
          sealed_secrets_controller_condition_info{condition="Synced"} == 1
        ),
        "alert_state", "healthy", "", ""
      )
      or on (alert_id) label_replace(
        gjallarhorn:alert:open{alertname="SealedSecretFailed",severity="warning"}
        and on () sealed_secrets_controller_condition_info
        unless on (exported_namespace, namespace, name) sealed_secrets_controller_condition_info,
        "alert_state", "removed", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-gitops
      alertname: SealedSecretFailed
      severity: warning
  - record: gjallarhorn:alert:lasted
    expr: |-
      # For how many seconds each fault was seen. Time without data does not count. An alert keeps its first labels.
      last_over_time(gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-gitops"}[1d]) + (
        time() - gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"}
        <= scalar(max(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-gitops"}[3h]) + 1 or vector(150)))
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms])
        or 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"}
      )
      # A new fault. If a plain rule of an earlier release had it, its time counts.
      or on (alertname, severity, alert_id) (
        0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms])))
        + ignoring (alert_group, alert_id) group_left () (time() - ALERTS_FOR_STATE)
      )
      or on (alertname, severity, alert_id) 0 * group without (alert_state) (topk by (alertname, severity, alert_id) (1, last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms])))
    labels:
      alert_group: gjallarhorn-house-gitops
  - record: gjallarhorn:alert:value
    expr: |-
      # The last value of each fault, until health is seen.
      (
        0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-gitops"} + on (alertname, severity, alert_id) group_left ()
        max by (alertname, severity, alert_id) (last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms]))
        or last_over_time(gjallarhorn:alert:value{alert_group="gjallarhorn-house-gitops"}[1d]) and gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-gitops"}
      )
      unless on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"healthy"}[1ms])
    labels:
      alert_group: gjallarhorn-house-gitops
  - record: gjallarhorn:alert:state
    expr: |-
      # The state of each alert, with its value, or with the time if it ends now.
      label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"healthy"}[1ms]),
        "alert_state", "healthy", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-gitops"}
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault|clearing"}[1ms]),
        "alert_state", "fault", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"} + time()
        and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"removed"}[1ms])
        and on (alertname, severity, alert_id) gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"removed"} offset 5m,
        "alert_state", "removed", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        0 * (gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"} < time() - 604800) + time(),
        "alert_state", "expired", "", ""
      )
      or on (alertname, severity, alert_id) label_replace(
        gjallarhorn:alert:value{alert_group="gjallarhorn-house-gitops"},
        "alert_state", "no_data", "", ""
      )
    labels:
      alert_group: gjallarhorn-house-gitops
  - record: gjallarhorn:alert:last_seen
    expr: |-
      # When each fault was last seen; -1 if its alert ends now.
      0 * gjallarhorn:alert:lasted{alert_group="gjallarhorn-house-gitops"} + time()
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:observed{alert_group="gjallarhorn-house-gitops",alert_state=~"fault"}[1ms])
      or on (alertname, severity, alert_id) 0 * gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"} - 1
      and on (alertname, severity, alert_id) last_over_time(gjallarhorn:alert:state{alert_group="gjallarhorn-house-gitops",alert_state=~"healthy|removed|expired"}[1ms])
      or on (alertname, severity, alert_id) gjallarhorn:alert:open{alert_group="gjallarhorn-house-gitops"}
    labels:
      alert_group: gjallarhorn-house-gitops
  - record: gjallarhorn:alert:evaluated
    expr: vector(time())
    labels:
      alert_group: gjallarhorn-house-gitops
  - alert: FluxStuck
    expr: |-
      gjallarhorn:alert:value{alertname="FluxStuck",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="FluxStuck",severity="warning"} >= 1800
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the reason: `flux get all -A --status-selector ready=false`.'
      description: The cluster keeps running as it was.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="FluxStuck",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="FluxStuck",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="FluxStuck",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} FluxStuck/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-gitops"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.exported_namespace }}/{{ $labels.name }}: Flux alert cleared'
      runbook_url: /runbooks/FluxStuck
      summary: '{{ $labels.exported_namespace }}/{{ $labels.name }}: Flux cannot apply it, changes in Git have no effect. Run flux get all -A'
  - alert: ArgoAppStuck
    expr: |-
      gjallarhorn:alert:value{alertname="ArgoAppStuck",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="ArgoAppStuck",severity="warning"} >= 3600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Read the reason: `argocd app get {{ $labels.name }}`, or open the app in Argo CD.'
      description: The cluster keeps running as it was.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="ArgoAppStuck",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="ArgoAppStuck",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="ArgoAppStuck",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} ArgoAppStuck/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-gitops"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ $labels.name }}: Argo CD alert cleared'
      runbook_url: /runbooks/ArgoAppStuck
      summary: '{{ $labels.name }}: Argo CD cannot apply it, changes in Git have no effect. Run argocd app get {{ $labels.name }}'
  - alert: SealedSecretFailed
    expr: |-
      gjallarhorn:alert:value{alertname="SealedSecretFailed",severity="warning"}
      and gjallarhorn:alert:lasted{alertname="SealedSecretFailed",severity="warning"} >= 600
    labels:
      alert_group: ''
      alert_id: ''
      severity: warning
    annotations:
      action: 'Encrypt it again with `kubeseal`. If all secrets fail after a new installation, restore the old key instead: the runbook says how.'
      description: The app that needs this secret keeps the old value, or does not start.
      evidence: |-
        {{ range query (printf `floor(topk(1, timestamp(gjallarhorn:alert:state{alertname="SealedSecretFailed",severity="warning",alert_id=%q})))` $labels.alert_id) }}{{ .Labels.alert_state }} {{ printf "%.0f" .Value }}{{ end }} {{ range query (printf `floor(max(gjallarhorn:alert:last_seen{alertname="SealedSecretFailed",severity="warning",alert_id=%q} >= 0 or gjallarhorn:alert:open{alertname="SealedSecretFailed",severity="warning",alert_id=%q}))` $labels.alert_id $labels.alert_id) }}{{ printf "%.0f" .Value }}{{ end }} SealedSecretFailed/warning/{{ reReplaceAll "[[:cntrl:]]" "?" $labels.alert_id }}
        {{- range query `ceil(idelta(gjallarhorn:alert:evaluated{alert_group="gjallarhorn-house-gitops"}[3h]))` }}
        interval {{ printf "%.0f" .Value }}{{ end }}
      over: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: sealed secret alert cleared'
      runbook_url: /runbooks/SealedSecretFailed
      summary: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: this cluster cannot decrypt the secret. Encrypt it again with kubeseal'
