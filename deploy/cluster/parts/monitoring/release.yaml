apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: kube-prometheus-stack, namespace: monitoring}
spec: {url: "https://prometheus-community.github.io/helm-charts", interval: 24h}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: kube-prometheus-stack, namespace: monitoring}
spec:
  interval: 1h
  timeout: 15m
  install: {remediation: {retries: 3}}
  # New versions need new CRDs, which Flux does not upgrade by default.
  upgrade: {crds: CreateReplace}
  chart: {spec: {chart: kube-prometheus-stack, version: 88.5.3, sourceRef: {kind: HelmRepository, name: kube-prometheus-stack}}}
  valuesFrom: [{kind: ConfigMap, name: microk8s-values}]
  # What this cluster adds to microk8s-values.yaml.
  values:
    # Prometheus, Alertmanager and Grafana run away from the node with the pool: they must keep working while it is down.
    prometheus:
      prometheusSpec:
        nodeSelector: {kubernetes.io/hostname: pi-1} # one-router
        # two-routers: affinity: &two-nodes
          # two-routers: nodeAffinity:
            # two-routers: requiredDuringSchedulingIgnoredDuringExecution:
              # two-routers: nodeSelectorTerms:
                # two-routers: - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [pi-1, SECOND-NODE]}]
        # two-routers: replicas: 2
        # two-routers: podAntiAffinity: hard
        retention: 30d
        retentionSize: 15GB
        storageSpec: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 20Gi}}}}}
      # For parts that can be installed before this kind of object exists.
      additionalServiceMonitors:
        - name: sealed-secrets
          namespaceSelector: {matchNames: [kube-system]}
          selector: {matchLabels: {app.kubernetes.io/name: sealed-secrets}}
          endpoints: [{port: metrics}]
        - name: minio
          namespaceSelector: {matchNames: [velero]}
          selector: {matchLabels: {app: minio, monitoring: "true"}}
          endpoints: [{port: http, path: /minio/v2/metrics/cluster}]
    grafana:
      nodeSelector: {kubernetes.io/hostname: pi-1}
      # Whoever reaches Grafana may read it. OAuth2 Proxy decides who that is.
      grafana.ini: {auth.anonymous: {enabled: true, org_role: Viewer}}

    defaultRules:
      # The part gjallarhorn has rules for the same, made for a small cluster.
      rules: {kubernetesApps: false, kubernetesResources: false, kubernetesStorage: false, nodeExporterAlerting: false}
      disabled:
        # The part gjallarhorn sends one message about a node that is down. Each of these would send another one.
        KubeAPIInstanceUnreachable: true
        KubeNodeNotReady: true
        KubeNodeUnreachable: true
        KubeletInstanceUnreachable: true
        TargetDown: true
        # It has these too.
        AlertmanagerFailedReload: true
        KubeNodePressure: true
        KubeletDown: true
        PrometheusBadConfig: true

    alertmanager:
      alertmanagerSpec:
        nodeSelector: {kubernetes.io/hostname: pi-1} # one-router
        # two-routers: affinity: *two-nodes
        # two-routers: replicas: 2
        # two-routers: podAntiAffinity: hard
        # Optional, because the part gjallarhorn brings these Secrets later.
        volumes:
          - {name: token, secret: {secretName: token, optional: true}}
          - {name: router-down, secret: {secretName: router-down, optional: true}}
        volumeMounts:
          - {name: token, mountPath: /etc/alertmanager/secrets/token, readOnly: true}
          - {name: router-down, mountPath: /etc/alertmanager/secrets/router-down, readOnly: true}
      config:
        # two-routers: route: {routes: [{matchers: ['alertname="Watchdog"'], repeat_interval: 1m}]} # Each router reports the other one.
        receivers:
          - name: without-router
            slack_configs:
              - api_url_file: /etc/alertmanager/secrets/router-down/url
                send_resolved: true
                # Discord shows only this name on a lock screen.
                username: '{{ if eq .Status "firing" }}🔴 Alert router does not deliver, alerts may be missing{{ else }}⚪ Router down alert has ended{{ end }}'
                title: '{{ if eq .Status "firing" }}🔴 The alert router is down, or no target takes its messages. Look at its pod{{ else }}⚪ Router down alert has ended{{ end }}'
                title_link: '{{ "" }}' # No link. The operator would drop an empty text.
                color: '{{ if eq .Status "firing" }}#d32f2f{{ else }}#757575{{ end }}'
                text: '`kubectl get pods -A -o wide -l app.kubernetes.io/component=router`'
          - name: gjallarhorn
            webhook_configs:
              - url: http://gjallarhorn-router.gjallarhorn:19193/v1/alertmanager
                send_resolved: true
                http_config: {authorization: {credentials_file: /etc/alertmanager/secrets/token/token}}
              # two-routers: - url: http://gjallarhorn-router-standby.gjallarhorn:19193/v1/alertmanager
              # two-routers:   send_resolved: true
              # two-routers:   http_config: {authorization: {credentials_file: /etc/alertmanager/secrets/token/token}}
        # Only for the alerts of this chart. The router knows which of Gjallarhorn's alerts explain which others.
        inhibit_rules:
          - source_matchers: ['severity="critical"', 'alertname=~"Kube.*|Node.*"']
            target_matchers: ['severity="warning"', 'alertname=~"Kube.*|Node.*"']
            equal: [alertname, instance, namespace, mountpoint, persistentvolumeclaim]
