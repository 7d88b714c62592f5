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
{{- range $key := list "alertmanagerConfiguration" "configSecret" }}
{{- if get $seen.alertmanager $key }}
{{- fail (printf "Your Alertmanager takes its configuration from `%s`, so these values would send no alert to the router. %s" $key
      "Add the receiver and the routes of deploy/cluster/parts/monitoring/microk8s-values.yaml to that configuration by hand.") }}
{{- end }}
{{- end }}
{{- /* A pod for a node that does not exist stays pending. */}}
{{- with .Values.node }}
{{- $nodes := list }}
{{- range (lookup "v1" "Node" "" "").items }}{{ $nodes = append $nodes (dig "labels" "kubernetes.io/hostname" .metadata.name .metadata) }}{{ end }}
{{- if not (has (toString .) $nodes) }}{{ fail (printf "The cluster has no node `%v`. Its nodes are: %s" . (join ", " $nodes)) }}{{ end }}
{{- end }}
{{- $input := dict "Files" .Files "seen" $seen "routers" (list "gjallarhorn-router.gjallarhorn") "repeat" true }}
{{- include "gjallarhorn.stackValues" (merge $input (pick .Values "node" "tokenSecret")) }}
