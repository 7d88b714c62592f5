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
    - ports: [{port: {{ $port }}}]
      {{- $values := index $.Values $component }}
      {{- if not (or $values.nodePort (and ($values.standby).enabled $values.standby.nodePort)) }}
      from:
        - podSelector: {}
        - namespaceSelector:
            matchExpressions:
              - {key: kubernetes.io/metadata.name, operator: In, values: {{ toJson $namespaces }}}
      {{- end }}
{{- end }}
{{- end }}
{{- end }}
