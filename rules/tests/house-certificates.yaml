# Certificates of cert-manager. The clock starts at 1970-01-01. `promtool test rules rules/tests/*.yaml`
rule_files: [../house/certificates.yaml]
evaluation_interval: 1h

tests:
  - name: certificates are not renewed, have expired, or were never issued
    interval: 1h
    input_series:
      - {series: 'certmanager_certificate_renewal_timestamp_seconds{job="cert-manager",instance="10.1.65.4:9402",namespace="cert-manager",exported_namespace="web",name="cloud-tls",issuer_name="letsencrypt"}', values: 86400x100}
      - {series: 'certmanager_certificate_expiration_timestamp_seconds{job="cert-manager",instance="10.1.65.4:9402",namespace="cert-manager",exported_namespace="web",name="cloud-tls",issuer_name="letsencrypt"}', values: 1900800x100}
      # The same with `honorLabels`.
      - {series: 'certmanager_certificate_renewal_timestamp_seconds{job="cert-manager",instance="10.1.65.4:9402",namespace="web",name="old-tls",issuer_name="letsencrypt"}', values: 43200x100}
      - {series: 'certmanager_certificate_expiration_timestamp_seconds{job="cert-manager",instance="10.1.65.4:9402",namespace="web",name="old-tls",issuer_name="letsencrypt"}', values: 129600x100}
      - {series: 'certmanager_certificate_renewal_timestamp_seconds{job="cert-manager",instance="10.1.65.4:9402",namespace="cert-manager",exported_namespace="web",name="new-tls",issuer_name="letsencrypt"}', values: 0x100}
      - {series: 'certmanager_certificate_expiration_timestamp_seconds{job="cert-manager",instance="10.1.65.4:9402",namespace="cert-manager",exported_namespace="web",name="new-tls",issuer_name="letsencrypt"}', values: 0x100}
      # Renewed two hours late.
      - {series: 'certmanager_certificate_renewal_timestamp_seconds{job="cert-manager",instance="10.1.65.4:9402",namespace="cert-manager",exported_namespace="web",name="wiki-tls",issuer_name="letsencrypt"}', values: 86400x26 5184000x70}
      - {series: 'certmanager_certificate_expiration_timestamp_seconds{job="cert-manager",instance="10.1.65.4:9402",namespace="cert-manager",exported_namespace="web",name="wiki-tls",issuer_name="letsencrypt"}', values: 2592000x26 7776000x70}
    alert_rule_test:
      - {alertname: CertificateNotRenewed, eval_time: 24h, exp_alerts: []}
      - alertname: CertificateNotRenewed
        eval_time: 50h
        exp_alerts:
          - exp_labels: {exported_namespace: web, name: cloud-tls, namespace: cert-manager, severity: warning}
            exp_annotations:
              evidence: "fault 180000 180000 CertificateNotRenewed/warning/web/cert-manager/cloud-tls\ninterval 3600"
              summary: "web/cloud-tls: certificate is not renewed, expires in 20 days. Run kubectl get challenges -A"
              <<: &certificate_not_renewed
                over: "web/cloud-tls: certificate alert cleared"
                action: >-
                  Read the reason: `kubectl get challenges -A`, then `kubectl -n web describe
                  certificate cloud-tls`.
                description: >-
                  cert-manager tries again and again, and fails. Most often the DNS entry or the token
                  of the DNS provider has changed.
                condition: 'max by (exported_namespace, namespace, name) (time() - certmanager_certificate_renewal_timestamp_seconds) > 86400'
                runbook_url: >-
                  /runbooks/CertificateNotRenewed
          - exp_labels: {exported_namespace: web, name: new-tls, namespace: cert-manager, severity: warning}
            exp_annotations:
              evidence: "fault 180000 180000 CertificateNotRenewed/warning/web/cert-manager/new-tls\ninterval 3600"
              summary: >-
                web/new-tls: certificate was not issued, browsers refuse the website. Run kubectl get
                challenges -A
              <<: &certificate_not_renewed_2
                over: "web/new-tls: certificate alert cleared"
                action: >-
                  Read the reason: `kubectl get challenges -A`, then `kubectl -n web describe
                  certificate new-tls`.
                description: >-
                  cert-manager tries again and again, and fails. Most often the DNS entry or the token
                  of the DNS provider has changed.
                condition: 'max by (exported_namespace, namespace, name) (time() - certmanager_certificate_renewal_timestamp_seconds) > 86400'
                runbook_url: >-
                  /runbooks/CertificateNotRenewed
          - exp_labels: {name: old-tls, namespace: web, severity: warning}
            exp_annotations:
              evidence: "fault 180000 180000 CertificateNotRenewed/warning//web/old-tls\ninterval 3600"
              summary: "web/old-tls: certificate expired, browsers refuse it. Run kubectl get challenges -A"
              <<: &certificate_not_renewed_3
                over: "web/old-tls: certificate alert cleared"
                action: >-
                  Read the reason: `kubectl get challenges -A`, then `kubectl -n web describe
                  certificate old-tls`.
                description: >-
                  cert-manager tries again and again, and fails. Most often the DNS entry or the token
                  of the DNS provider has changed.
                condition: 'max by (exported_namespace, namespace, name) (time() - certmanager_certificate_renewal_timestamp_seconds) > 86400'
                runbook_url: >-
                  /runbooks/CertificateNotRenewed
