# Plain alert rules of Gjallarhorn. Copy this file to change it. docs/rules.md says what the default rules do better.
groups:
- name: gjallarhorn-plain-house-certificates
  rules:

  # CertificateNotRenewed, from rules/source/house/certificates.yaml
  - alert: CertificateNotRenewed
    expr: max by (exported_namespace, namespace, name) (time() - certmanager_certificate_renewal_timestamp_seconds) > 86400
    for: 1h
    labels:
      severity: warning
    annotations:
      action: 'Read the reason: `kubectl get challenges -A`, then `kubectl -n {{ or $labels.exported_namespace $labels.namespace }} describe certificate {{ $labels.name | reReplaceAll "(?s)^(-.*|.*([^ -_a-~\\pL]| {2}).*)?$" "NAME"|reReplaceAll "''" "''\\''''"|reReplaceAll ".*[^\\w@:./-].*" "''$0''" }}`.'
      description: cert-manager tries again and again, and fails. Most often the DNS entry or the token of the DNS provider has changed.
      over: '{{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: certificate alert cleared'
      runbook_url: /runbooks/CertificateNotRenewed
      summary: |-
        {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: certificate
        {{- with query (printf `(max(certmanager_certificate_expiration_timestamp_seconds{name=%q,namespace=%q,exported_namespace=%q} > 0) - time()) / 86400` $labels.name $labels.namespace $labels.exported_namespace) }}
        {{- if lt (first .).Value 0.0 }} expired, browsers refuse it
        {{- else }} is not renewed, expires in {{ printf "%.0f" (first .).Value }} days{{ end }}
        {{- else }} was not issued, browsers refuse the website{{ end -}}
        . Run kubectl get challenges -A
