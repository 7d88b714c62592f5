# Certificates in a cluster, from cert-manager 1.11 or newer.
#
# Without `honorLabels` in its ServiceMonitor, `namespace` is that of cert-manager, and the certificate's is `exported_namespace`.
groups:
  - name: gjallarhorn-house-certificates
    rules:
      - alert: CertificateNotRenewed
        # A day after the time at which it should have been renewed. That works for certificates of 6 days as well as of 90. The time is 0
        # for a certificate that was never issued.
        numbers: {seconds: 86400}
        settings: {threshold: seconds, limits: {seconds: 3600 to 2592000 seconds late}}
        for: 1h
        expr: |-
          max by (exported_namespace, namespace, name) (time() - certmanager_certificate_renewal_timestamp_seconds) > ${seconds}
        identity: [exported_namespace, namespace, name]
        healthy: certmanager_certificate_renewal_timestamp_seconds
        removed: on () certmanager_certificate_renewal_timestamp_seconds
        tile: certificate {name} is not renewed
        placeholders: {NAMESPACE: own_namespace, NAME: name}
        router:
          explained_by:
            - {alerts: [GatewayDown, InternetDown, DnsDown], same: [cluster], lingers: true}
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: certificate
            {{- with query (printf `(max(certmanager_certificate_expiration_timestamp_seconds{name=%q,namespace=%q,exported_namespace=%q} > 0) - time()) / 86400` $labels.name $labels.namespace $labels.exported_namespace) }}
            {{- if lt (first .).Value 0.0 }} expired, browsers refuse it
            {{- else }} is not renewed, expires in {{ printf "%.0f" (first .).Value }} days{{ end }}
            {{- else }} was not issued, browsers refuse the website{{ end -}}
            . Run kubectl get challenges -A
          over: >-
            {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }}: certificate alert cleared
          action: >-
            Read the reason: `kubectl get challenges -A`, then `kubectl -n {{ or $labels.exported_namespace $labels.namespace }} describe
            certificate {{ $labels.name | ${quote} }}`.
          description: >-
            cert-manager tries again and again, and fails. Most often the DNS entry or the token of the DNS provider has changed.
          runbook_url: /runbooks/CertificateNotRenewed
