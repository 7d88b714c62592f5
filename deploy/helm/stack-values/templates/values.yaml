{{- if not (lookup "v1" "Namespace" "" "kube-system") }}
{{- fail "Add --dry-run=server, so that Helm can see which volumes the stack has." }}
{{- end }}
{{- /* Before the stack is installed, it has nothing to lose. */}}
{{- $seen := dict "prometheus" dict "alertmanager" dict }}
{{- $kinds := "apiextensions.k8s.io/v1" }}
{{- if and (lookup $kinds "CustomResourceDefinition" "" "prometheuses.monitoring.coreos.com") (lookup "monitoring.coreos.com/v1" "Prometheus" "" "").items }}
{{- $hasAlertmanagers := lookup $kinds "CustomResourceDefinition" "" "alertmanagers.monitoring.coreos.com" }}
{{- $seen = include "gjallarhorn.findStack" (dict "namespace" .Values.namespace "hasAlertmanagers" $hasAlertmanagers) | fromYaml }}
{{- end }}
{{- if ne (len $seen) 2 }}
{{- fail "Helm cannot tell which Prometheus and Alertmanager are meant. Add --set namespace=NAME, for a namespace with one of each." }}
{{- end }}
{{- $input := dict "Files" .Files "seen" $seen "routers" (list "gjallarhorn-router.gjallarhorn") "repeat" true }}
{{- include "gjallarhorn.stackValues" (merge $input (pick .Values "node" "tokenSecret")) }}
