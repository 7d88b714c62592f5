{{/* Flux may add the commit to the version of the chart. With it in a label, every commit would rewrite every object. */}}
{{- define "gjallarhorn.labels" -}}
{{ include "gjallarhorn.podLabels" . }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
helm.sh/chart: {{ .root.Chart.Name }}-{{ .root.Chart.Version | splitList "+" | first }}
{{- end }}

{{/* Without the version of the chart, which is no reason to restart a pod. */}}
{{- define "gjallarhorn.podLabels" -}}
{{ include "gjallarhorn.selector" . }}
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
{{- end }}

{{- define "gjallarhorn.selector" -}}
app.kubernetes.io/name: gjallarhorn
app.kubernetes.io/instance: {{ .root.Release.Name }}
app.kubernetes.io/component: {{ .component }}
{{- end }}

{{- define "gjallarhorn.name" -}}
{{- if contains "gjallarhorn" .root.Release.Name }}{{ .root.Release.Name }}{{ else }}{{ .root.Release.Name }}-gjallarhorn{{ end }}-{{ .component }}
{{- end }}

{{/* `helm upgrade --reuse-values` keeps the default registry of 0.1.0. It is not ours, so nothing is ever pulled from it. */}}
{{- define "gjallarhorn.image" -}}
{{- $image := .root.Values.image }}
{{- $old := eq $image.registry "ghcr.io/gjallarhorn" -}}
image: {{ if and $old (not $image.tag) }}localhost/gjallarhorn{{ else }}{{ $image.registry }}{{ end }}/{{ .program }}:{{ $image.tag | default .root.Chart.AppVersion }}
imagePullPolicy: {{ ternary "Never" $image.pullPolicy $old }}
{{- end }}

{{/* The annotation of a pod that changes with its program, even if the tag does not. scripts/image.py writes the file. */}}
{{- define "gjallarhorn.imageChecksum" -}}
{{- with .root.Files.Get (print "files/checksums/" .program) }}
        checksum/image: {{ trim . | quote }}
{{- end }}
{{- end }}

{{/* Container settings that all pods share. */}}
{{- define "gjallarhorn.container" -}}
{{ include "gjallarhorn.image" . }}
{{- $scheme := "" }}{{ if .root.Values.web.secret }}{{ $scheme = ", scheme: HTTPS" }}{{ end }}
livenessProbe:
  httpGet: {path: /-/healthy, port: http{{ $scheme }}}
  periodSeconds: 20
  timeoutSeconds: 5
readinessProbe:
  httpGet: {path: /-/ready, port: http{{ $scheme }}}
  timeoutSeconds: 5
{{- end }}

{{/* Pod settings that all workloads share. */}}
{{- define "gjallarhorn.pod" -}}
enableServiceLinks: false
{{- with .root.Values.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .values.affinity }}
affinity: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* Mounts for the Secrets that a configuration needs, and their volumes. */}}
{{- define "gjallarhorn.secretMounts" -}}
{{- range . }}
- {name: secret-{{ . }}, mountPath: /etc/gjallarhorn/secrets/{{ . }}, readOnly: true}
{{- end }}
{{- end }}

{{/* The flag for the Secret with TLS and users. */}}
{{- define "gjallarhorn.webFlag" -}}
{{ with .Values.web.secret }}, --web.config.file=/etc/gjallarhorn/secrets/{{ . }}/web.yaml{{ end }}
{{- end }}

{{/* The name in the certificate of all programs: that of the router's Service. */}}
{{- define "gjallarhorn.host" -}}
{{ include "gjallarhorn.name" (dict "root" . "component" "router") }}.{{ .Release.Namespace }}
{{- end }}

{{- define "gjallarhorn.secretVolumes" -}}
{{- range . }}
- name: secret-{{ . }}
  secret: {secretName: {{ . }}, defaultMode: 0440}
{{- end }}
{{- end }}

{{/*
The `labels` of rules and monitors, and the `namespace` of dashboards. If the label `release` is the default and the cluster's only
Prometheus selects another one, that is used. The Grafana of MicroK8s' addon reads dashboards only in its own namespace.
`withoutVolume` names that Prometheus if its data ends with its pod.
*/}}
{{- define "gjallarhorn.stack" -}}
{{- $monitoring := .Values.monitoring }}
{{- $labels := deepCopy (default dict $monitoring.labels) }}
{{- $namespace := $monitoring.dashboards.namespace }}
{{- $withoutVolume := "" }}
{{- if and $monitoring.detect (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1/Prometheus") }}
{{- $all := (lookup "monitoring.coreos.com/v1" "Prometheus" "" "").items | default list }}
{{- if eq (len $all) 1 }}
{{- $release := dig "spec" "ruleSelector" "matchLabels" "release" "" (first $all) }}
{{- if and $release (eq (toString $labels.release) "kube-prometheus-stack") }}{{ $_ := set $labels "release" $release }}{{ end }}
{{- if eq $release "kube-prom-stack" }}{{ $namespace = default (first $all).metadata.namespace $namespace }}{{ end }}
{{- if not (dig "spec" "storage" "volumeClaimTemplate" "spec" "" (first $all)) }}
{{- $withoutVolume = printf "%s/%s" (first $all).metadata.namespace (first $all).metadata.name }}
{{- end }}
{{- end }}
{{- end }}
{{- toYaml (dict "labels" $labels "namespace" $namespace "withoutVolume" $withoutVolume) }}
{{- end }}

{{/* The label selector for the pods of a component. That of the router includes its standby. */}}
{{- define "gjallarhorn.pods" -}}
{{- if and (eq .component "router") (.root.Values.router.standby).enabled -}}
matchLabels: {{- omit (include "gjallarhorn.selector" . | fromYaml) "app.kubernetes.io/component" | toYaml | nindent 2 }}
matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [router, router-standby]}]
{{- else -}}
matchLabels: {{- include "gjallarhorn.selector" . | nindent 2 }}
{{- end }}
{{- end }}
