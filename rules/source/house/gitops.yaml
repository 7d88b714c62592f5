# Flux, Argo CD and Sealed Secrets: what is in Git is not in the cluster.
#
# Flux' own controllers no longer say whether an object is ready. Either flux-operator does (`flux_resource_info`), or kube-state-metrics with
# the configuration in deploy/helm/gjallarhorn/files/flux-metrics.yaml (`gotk_resource_info`).
groups:
  - name: gjallarhorn-house-gitops
    terms:
      # Without those that are suspended.
      flux_objects: flux_resource_info{suspended!="True"} or gotk_resource_info{suspended!="true"}
    rules:
      - alert: FluxStuck
        # `ready` is unknown for the whole of each attempt, and may be false only for a minute between two.
        for: 30m
        expr: |-
          group by (exported_namespace, name) (
            flux_resource_info{ready=~"False|Unknown",suspended!="True"}
            or gotk_resource_info{ready=~"False|Unknown",suspended!="true"}
          )
        identity: [exported_namespace, name]
        healthy: flux_resource_info{ready="True"} or gotk_resource_info{ready="True"}
        removed: |-
          on () (flux_resource_info or gotk_resource_info)
          unless on (exported_namespace, name) (${flux_objects})
        tile: Flux cannot apply {name}
        placeholders: {NAMESPACE: exported_namespace, NAME: name}
        router:
          kinds: [slow_to_end]
          explained_by:
            - {alerts: [GatewayDown, InternetDown, DnsDown], same: [cluster], lingers: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.exported_namespace }}/{{ $labels.name }}: Flux cannot apply it, changes in Git have no effect. Run flux get all -A
          over: >-
            {{ $labels.exported_namespace }}/{{ $labels.name }}: Flux alert cleared
          action: >-
            Read the reason in the row that is not ready: `flux get all -A`.
          description: >-
            The cluster keeps running as it was.
          runbook_url: /runbooks/FluxStuck

      - alert: ArgoAppStuck
        # Only apps that Argo CD should synchronise by itself. If an app does not run, AppDown says so.
        for: 1h
        expr: max by (name) (argocd_app_info{autosync_enabled="true",sync_status!="Synced"}) == 1
        identity: [name]
        healthy: argocd_app_info{sync_status="Synced"}
        removed: on () argocd_app_info
        tile: Argo CD cannot apply {name}
        placeholders: {NAME: name}
        router:
          explained_by:
            - {alerts: [GatewayDown, InternetDown, DnsDown], same: [cluster], lingers: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.name }}: Argo CD cannot apply it, changes in Git have no effect. Run argocd app get {{ $labels.name | ${quote} }}
          over: >-
            {{ $labels.name }}: Argo CD alert cleared
          action: >-
            Read the reason: `argocd app get {{ $labels.name | ${quote} }}`, or open the app in Argo CD.
          description: >-
            The cluster keeps running as it was.
          runbook_url: /runbooks/ArgoAppStuck

      - alert: SealedSecretFailed
        # 1 is unsealed, 0 is not known yet, -1 failed.
        for: 10m
        expr: min by (exported_namespace, namespace, name) (sealed_secrets_controller_condition_info{condition="Synced"}) == -1
        identity: [exported_namespace, namespace, name]
        healthy: sealed_secrets_controller_condition_info{condition="Synced"} == 1
        removed: |-
          on () sealed_secrets_controller_condition_info
          unless on (exported_namespace, namespace, name) sealed_secrets_controller_condition_info
        tile: secret {name} cannot be decrypted
        placeholders: {NAMESPACE: own_namespace, NAME: name}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: this cluster cannot decrypt the secret. Encrypt it
            again with kubeseal
          over: >-
            {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: sealed secret alert cleared
          action: >-
            Encrypt it again with `kubeseal`. If all secrets fail after a new installation, restore the old key instead: the runbook
            says how.
          description: >-
            The app that needs this secret keeps the old value, or does not start.
          runbook_url: /runbooks/SealedSecretFailed
