{{- $monitoring := .Values.monitoring }}
{{- if $monitoring.enabled }}
{{- $stack := include "gjallarhorn.stack" . | fromYaml }}
{{- /* `instance` is the first word on the phone, and the rules find the programs by `job`. */}}
{{- range $component, $instance := dict "exporter" "node" "quorum" "node" "backup" "cluster" "router" "node" }}
{{- if and (index $.Values $component).enabled $monitoring.podMonitors }}
{{- $scope := dict "root" $ "component" $component }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "gjallarhorn.name" $scope }}
  labels: {{- merge (dict) $stack.monitorLabels (include "gjallarhorn.labels" $scope | fromYaml) | toYaml | nindent 4 }}
spec:
  selector:
    {{- include "gjallarhorn.pods" $scope | nindent 4 }}
  podMetricsEndpoints:
    - port: http
      interval: {{ $monitoring.interval }}
      {{- with $.Values.web.secret }}
      scheme: https
      tlsConfig: {ca: {secret: {name: {{ . }}, key: ca.crt}}, serverName: {{ include "gjallarhorn.host" $ }}}
      basicAuth: {username: {name: {{ . }}, key: username}, password: {name: {{ . }}, key: password}}
      {{- end }}
      relabelings:
        - targetLabel: job
          replacement: gjallarhorn-{{ if eq $component "router" }}router{{ else if eq $component "exporter" }}exporter{{ else }}exporter-{{ $component }}{{ end }}
        {{- if eq $instance "node" }}
        - {sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: instance}
        {{- else }}
        - {targetLabel: instance, replacement: {{ $.Values.quorum.cluster }}}
        {{- end }}
        # The series must go on in the next pod. Otherwise each restart would begin new ones.
        - {action: labeldrop, regex: container|endpoint|namespace|pod}
{{- end }}
{{- end }}
{{- $scope := dict "root" . "component" "rules" }}
{{- if $monitoring.rules.enabled }}
{{- include "gjallarhorn.keepMetrics" (dict "root" . "stack" $stack) }}
{{- $hasRouterDown := include "gjallarhorn.hasRouterDown" . }}
{{- $commands := include "gjallarhorn.commands" . | fromYamlArray }}
{{- $quote := .Files.Get "files/quote.txt" | trim }}
{{- $settings := dict }}
{{- include "gjallarhorn.alerts" (dict "root" . "into" $settings) }}
{{- $groups := dict }}
{{- include "gjallarhorn.groups" (dict "root" . "paths" $settings.paths "into" $groups) }}
{{- range $path := $settings.paths }}
---
# Generated from rules/source. Change thresholds in the chart's values: the annotation `condition` is only a text.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "gjallarhorn.name" $scope }}-{{ dir $path | base | trimSuffix "rules" }}{{ base $path | trimSuffix ".yaml" }}
  labels: {{- merge (dict) $stack.labels (include "gjallarhorn.labels" $scope | fromYaml) | toYaml | nindent 4 }}
spec:
  groups:{{ if not (get $groups $path) }} []{{ end }}
    {{- range get $groups $path }}
    {{- if $settings.changed }}{{ include "gjallarhorn.rules" (dict "group" . "changed" $settings.changed) }}{{ end }}
    {{- $rules := list }}
    {{- range .rules }}{{ if not (has (.alert | default (.labels).alertname | default "") $monitoring.rules.disabled) }}{{ $rules = append $rules . }}{{ end }}{{ end }}
    {{- range $rules }}{{ include "gjallarhorn.compact" . }}{{ include "gjallarhorn.replaceCommands" (dict "rule" . "commands" $commands "quote" $quote) }}{{ end }}
    {{- /* An AlertmanagerConfig gets only the alerts of its own namespace. */}}
    {{- range $rules }}{{ if and $hasRouterDown (eq (.alert | default "") "RouterDown") }}{{ $_ := set .labels "namespace" $.Release.Namespace }}{{ end }}{{ end }}
    {{- if $rules }}
    {{- $text := set . "rules" $rules | toYaml }}
    {{- /* The operator puts each object into a ConfigMap, and takes none above 512 KiB. */}}
    {{- if gt (len $text) 480000 }}
    {{- include "gjallarhorn.alerts.fail" (printf "the rules of %s would take %d KiB, which the Prometheus operator refuses. %s" .name (div (len $text) 1024)
          "Each host, pool or thing with a threshold, a waiting time or a severity has a copy of its alert's rules, so set fewer of them.") }}
    {{- end }}
    - {{- $text | nindent 6 }}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
{{- if $monitoring.dashboards.enabled }}
{{- $links := list }}
{{- with .Values.router.config.external_url }}
{{- $links = list (dict "targetBlank" true "title" "What to do" "url" (printf "%s/runbooks/${__value.raw}" (trimSuffix "/" .))) }}
{{- end }}
{{- range $path, $content := .Subcharts.content.Files.Glob "files/dashboards/*.json" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "gjallarhorn.name" (dict "root" $ "component" "dashboard") }}-{{ base $path | trimSuffix ".json" | trimPrefix "gjallarhorn-" }}
  {{- with $stack.dashboards }}
  namespace: {{ . }}
  {{- end }}
  labels: {{- merge (include "gjallarhorn.labels" (dict "root" $ "component" "dashboard") | fromYaml) $monitoring.dashboards.labels | toYaml | nindent 4 }}
data:
  {{ base $path }}: |
    {{- toString $content | replace `"value": []` (printf `"value": %s` (toJson $links)) | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
