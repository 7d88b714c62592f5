# The Prometheus operator, with an Alertmanager and a Prometheus that selects objects as kube-prometheus-stack does.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: monitoring}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: operator, namespace: monitoring}
spec:
  selector: {matchLabels: {app: operator}}
  template:
    metadata: {labels: {app: operator}}
    spec:
      containers:
        - name: operator
          image: localhost/operator:1
          args: [--prometheus-config-reloader=localhost/prometheus-config-reloader:1, --config-reloader-cpu-limit=0, --config-reloader-cpu-request=0]
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main, namespace: monitoring}
spec:
  image: localhost/prometheus:1
  # No newer than the program, which would refuse the keys that the operator writes for a later one.
  version: v3.5.0
  serviceAccountName: default
  securityContext: {runAsUser: 65534, runAsNonRoot: true, fsGroup: 65534}
  alerting: {alertmanagers: [{name: alertmanager-operated, port: web}]}
  evaluationInterval: 5s
  ruleSelector: &selector {matchLabels: {release: kube-prometheus-stack}}
  ruleNamespaceSelector: {}
  podMonitorSelector: *selector
  podMonitorNamespaceSelector: {}
  serviceMonitorSelector: *selector
  serviceMonitorNamespaceSelector: {}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus, namespace: monitoring}
spec: {selector: {operator.prometheus.io/name: main}, ports: [{port: 9090}]}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: main, namespace: monitoring}
spec:
  image: localhost/alertmanager:1
  version: v0.25.0
  alertmanagerConfigSelector: {}
  alertmanagerConfigNamespaceSelector: {}
  securityContext: {runAsUser: 65534, runAsNonRoot: true, fsGroup: 65534}
