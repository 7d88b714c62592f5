{{- /* The metrics by which a commit that fails rings. A cluster without Flux and Argo CD gets nothing. */}}
{{- $tools := include "gjallarhorn.gitops" . | fromYamlArray }}
{{- $labels := dict }}
{{- if $tools }}{{ $labels = (include "gjallarhorn.stack" . | fromYaml).monitorLabels }}{{ end }}
{{- if and (has "Argo CD" $tools) .Values.monitoring.gitops.enabled }}
{{- $scope := dict "root" . "component" "argo-cd" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "gjallarhorn.name" $scope }}
  labels: {{- merge (dict) $labels (include "gjallarhorn.labels" $scope | fromYaml) | toYaml | nindent 4 }}
spec:
  namespaceSelector: {any: true}
  selector: {matchLabels: {app.kubernetes.io/name: argocd-application-controller}}
  podMetricsEndpoints:
    - interval: 1m
      relabelings:
        # Argo CD's own manifests give the port no name, and old operators do not know `portNumber`.
        - {action: keep, sourceLabels: [__meta_kubernetes_pod_container_port_number], regex: "8082"}
        - {targetLabel: job, replacement: gjallarhorn-argo-cd}
      metricRelabelings: [{action: keep, sourceLabels: [__name__], regex: argocd_app_info}]
{{- end }}
{{- if and (has "Flux" $tools) .Values.monitoring.gitops.enabled }}
{{- $scope := dict "root" . "component" "flux" "values" dict }}
{{- $name := include "gjallarhorn.name" $scope }}
{{- /* The scrape job of the manual takes every pod with the name gjallarhorn for one of our programs. */}}
{{- $selector := include "gjallarhorn.selector" $scope | replace "/name: gjallarhorn" "/name: gjallarhorn-flux" }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-{{ .Release.Namespace }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
rules:
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [list, watch]}
  - {apiGroups: [kustomize.toolkit.fluxcd.io], resources: [kustomizations], verbs: [list, watch]}
  - {apiGroups: [helm.toolkit.fluxcd.io], resources: [helmreleases], verbs: [list, watch]}
  - {apiGroups: [source.toolkit.fluxcd.io], resources: [gitrepositories, ocirepositories], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}-{{ .Release.Namespace }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}-{{ .Release.Namespace }}}
subjects: [{kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }}}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $selector | nindent 8 }}
    spec:
      {{- include "gjallarhorn.pod" $scope | nindent 6 }}
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: true
      securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: kube-state-metrics
          image: {{ .Values.monitoring.gitops.image }}
          args:
            - --custom-resource-state-only
            - --custom-resource-state-config
            - {{ .Files.Get "files/flux-metrics.yaml" | fromYaml | toJson | quote }}
          ports: [{name: metrics, containerPort: 8080}]
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          # It keeps all definitions of the cluster in memory, so no limit fits every cluster.
          resources: {requests: {cpu: 5m, memory: 64Mi}}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{- merge (dict) $labels (include "gjallarhorn.labels" $scope | fromYaml) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      interval: 1m
      relabelings: [{targetLabel: job, replacement: gjallarhorn-flux}]
{{- end }}
