{{- /*
A StatefulSet does not replace a pod that is not ready, even after its template was corrected. `podManagementPolicy` would change that, but
cannot be changed in an existing installation. So this pod deletes a router's pod that is neither ready nor up to date.
*/}}
{{- if .Values.router.enabled }}
{{- /* It runs where the router does, also on a node with a full disk. */}}
{{- $full := dict "key" "node.kubernetes.io/disk-pressure" "operator" "Exists" "effect" "NoSchedule" }}
{{- $values := dict "nodeSelector" .Values.router.nodeSelector "tolerations" (append (default list .Values.router.tolerations) $full) }}
{{- $scope := dict "root" . "component" "repair" "program" "gjallarhorn-router" "values" $values }}
{{- $name := include "gjallarhorn.name" $scope }}
{{- $routers := list (include "gjallarhorn.name" (dict "root" . "component" "router")) }}
{{- if (.Values.router.standby).enabled }}{{ $routers = append $routers (printf "%s-standby" (first $routers)) }}{{ end }}
{{- /* It has no metrics, and the scrape job of the manual takes every pod with the name gjallarhorn. */}}
{{- $selector := include "gjallarhorn.selector" $scope | replace "/name: gjallarhorn" "/name: gjallarhorn-repair" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
rules:
  # Without names, because Kustomize would take them for those of ConfigMaps and add a hash.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods]
    resourceNames: [{{ join "-0, " $routers }}-0]
    verbs: [get, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: {{ $name }}}]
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
      annotations: {{- include "gjallarhorn.imageChecksum" $scope }}
    spec:
      {{- include "gjallarhorn.pod" $scope | nindent 6 }}
      priorityClassName: system-cluster-critical
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: true
      securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: repair
          {{- include "gjallarhorn.image" $scope | nindent 10 }}
          args: [replace-stuck-pods, {{ join ", " $routers }}]
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          resources: {requests: {cpu: 1m, memory: 8Mi}, limits: {memory: 64Mi}}
{{- end }}
