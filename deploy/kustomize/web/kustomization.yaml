# TLS and a password for all pages, from the Secret `web`: docs/kubernetes.md. Add `components: [../web]` to an overlay.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: DaemonSet|StatefulSet, labelSelector: app.kubernetes.io/component!=smart}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/livenessProbe/httpGet/scheme, value: HTTPS}
      - {op: add, path: /spec/template/spec/containers/0/readinessProbe/httpGet/scheme, value: HTTPS}
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: --web.config.file=/etc/gjallarhorn/secrets/web/web.yaml}
      - {op: add, path: /spec/template/spec/containers/0/volumeMounts/-, value: {name: secret-web, mountPath: /etc/gjallarhorn/secrets/web, readOnly: true}}
      - {op: add, path: /spec/template/spec/volumes/-, value: {name: secret-web, secret: {secretName: web, defaultMode: 0440}}}
  - target: {kind: PodMonitor}
    patch: |
      - {op: add, path: /spec/podMetricsEndpoints/0/scheme, value: https}
      - {op: add, path: /spec/podMetricsEndpoints/0/tlsConfig, value: {ca: {secret: {name: web, key: ca.crt}}, serverName: gjallarhorn-router.gjallarhorn}}
      - {op: add, path: /spec/podMetricsEndpoints/0/basicAuth, value: {username: {name: web, key: username}, password: {name: web, key: password}}}
  # The exporters of the control plane nodes ask each other.
  - target: {kind: ConfigMap, name: gjallarhorn-quorum}
    patch: |
      - op: replace
        value: |
          quorum:
            cluster: microk8s
            exporters:
              ca-file: /etc/gjallarhorn/secrets/web/ca.crt
              credentials-file: /etc/gjallarhorn/secrets/web/credentials
              port: 19137
        path: /data/exporter.yaml
