{{- if .Values.networkPolicy.enabled }}
{{- $namespaces := .Values.networkPolicy.namespaces | default list }}
{{- if .Values.monitoring.enabled }}
{{- $namespaces = append $namespaces (include "gjallarhorn.stack" . | fromYaml).namespace | compact | uniq }}
{{- end }}
{{- /* Pods in the host's network, such as the exporter and quorum, are not subject to network policies. */}}
{{- range $component, $port := dict "router" 19193 "backup" 19138 }}
{{- if and (index $.Values $component).enabled (not (index $.Values $component).hostNetwork) }}
{{- $scope := dict "root" $ "component" $component }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "gjallarhorn.name" $scope }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  podSelector:
    {{- include "gjallarhorn.pods" $scope | nindent 4 }}
  policyTypes: [Ingress]
  ingress:
    {{- $values := index $.Values $component }}
    {{- $standby := ternary $values.standby dict (not (empty ($values.standby).enabled)) }}
    {{- $isOpen := or $values.nodePort $standby.nodePort }}
    {{- /* Without a node port, the pages are for an ingress in one of the namespaces. */}}
    {{- $hasIngress := and (not $isOpen) (or ($values.config).external_url ($standby.config).external_url) }}
    - ports: [{port: {{ $port }}}{{ if $hasIngress }}, {port: 19194}{{ end }}]
      from:
        - podSelector: {}
        - namespaceSelector:
            matchExpressions:
              - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson $namespaces }}}
    {{- if $isOpen }}
    - ports: [{port: 19194}]
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
