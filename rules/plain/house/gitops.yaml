# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house-gitops
  rules:

  # FluxStuck, from rules/source/house/gitops.yaml
  - alert: FluxStuck
    expr: |-
      group by (exported_namespace, name) (
        flux_resource_info{ready=~"False|Unknown",suspended!="True"}
        or gotk_resource_info{ready=~"False|Unknown",suspended!="true"}
      )
    for: 30m
    labels:
      severity: warning
    annotations:
      action: 'Read the reason in the row that is not ready: `flux get all -A`.'
      description: The cluster keeps running as it was.
      over: '{{ $labels.exported_namespace }}/{{ $labels.name }}: Flux alert cleared'
      runbook_url: /runbooks/FluxStuck
      summary: '{{ $labels.exported_namespace }}/{{ $labels.name }}: Flux cannot apply it, changes in Git have no effect. Run flux get all -A'

  # ArgoAppStuck, from rules/source/house/gitops.yaml
  - alert: ArgoAppStuck
    expr: max by (name) (argocd_app_info{autosync_enabled="true",sync_status!="Synced"}) == 1
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'Read the reason: `argocd app get {{ $labels.name | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`, or open the app in Argo CD.'
      description: The cluster keeps running as it was.
      over: '{{ $labels.name }}: Argo CD alert cleared'
      runbook_url: /runbooks/ArgoAppStuck
      summary: '{{ $labels.name }}: Argo CD cannot apply it, changes in Git have no effect. Run argocd app get {{ $labels.name | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}'

  # SealedSecretFailed, from rules/source/house/gitops.yaml
  - alert: SealedSecretFailed
    expr: min by (exported_namespace, namespace, name) (sealed_secrets_controller_condition_info{condition="Synced"}) == -1
    for: 10m
    labels:
      severity: warning
    annotations:
      action: 'Encrypt it again with `kubeseal`. If all secrets fail after a new installation, restore the old key instead: the runbook says how.'
      description: The app that needs this secret keeps the old value, or does not start.
      over: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: sealed secret alert cleared'
      runbook_url: /runbooks/SealedSecretFailed
      summary: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: this cluster cannot decrypt the secret. Encrypt it again with kubeseal'
