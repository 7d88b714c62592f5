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

{{- define "gjallarhorn.image" -}}
{{- $image := .root.Values.image -}}
image: {{ $image.registry }}/{{ .program }}:{{ $image.tag | default .root.Chart.AppVersion }}
imagePullPolicy: {{ $image.pullPolicy }}
{{- end }}

{{/* The kubelet creates a state directory on the node for root, and does not apply `fsGroup` to it. */}}
{{- define "gjallarhorn.ownState" -}}
initContainers:
  - name: own-state
    {{- include "gjallarhorn.image" . | nindent 4 }}
    args: [own-state, "65534"]
    securityContext:
      runAsNonRoot: false
      runAsUser: 0
      readOnlyRootFilesystem: true
      allowPrivilegeEscalation: false
      capabilities: {drop: [ALL], add: [CHOWN, DAC_OVERRIDE]}
    resources: {{- toYaml .values.resources | nindent 6 }}
    volumeMounts: [{name: state, mountPath: /var/lib/gjallarhorn}]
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

{{/* Refuses a value, given by its name, that lets others reach a router without a token. */}}
{{- define "gjallarhorn.needsToken" -}}
{{- fail (printf `%s needs router.tokenSecret: without a token, everybody who reaches the router could end or mute alerts.
In this order, no webhook is refused:
  1. Store one token in the key "token" of a Secret "token", in the namespaces of the router and of Alertmanager.
  2. Let Alertmanager send it, and wait for its new pod. A router without a token accepts any.
  3. Set router.tokenSecret=token.
The commands are in docs/kubernetes.md#the-token in the sources.` .) }}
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
What the chart knows of kube-prometheus-stack: from the values, or from the cluster's only Prometheus.
  labels         of rules and monitors. If the label `release` is the default and that Prometheus selects another one, that is used
  namespace      of Prometheus and Alertmanager
  dashboards     their namespace. The Grafana of MicroK8s' addon reads them only in its own
  servers        the keys `prometheus` and `alertmanagers` of the router
  withoutVolume  names that Prometheus if its data ends with its pod
  isSeen         Helm has found that Prometheus
*/}}
{{- define "gjallarhorn.stack" -}}
{{- $monitoring := .Values.monitoring }}
{{- $labels := deepCopy (default dict $monitoring.labels) }}
{{- $selected := dict "ruleSelector" $labels "podMonitorSelector" (deepCopy $labels) }}
{{- $namespace := $monitoring.namespace }}
{{- $servers := dict }}
{{- with $namespace }}
{{- $_ := set $servers "prometheus" (printf "http://prometheus-operated.%s:9090" .) }}
{{- $_ := set $servers "alertmanagers" (list (printf "http://alertmanager-operated.%s:9093" .)) }}
{{- end }}
{{- $withoutVolume := "" }}{{ $isSeen := false }}
{{- if and $monitoring.detect (.Capabilities.APIVersions.Has "monitoring.coreos.com/v1/Prometheus") }}
{{- $all := (lookup "monitoring.coreos.com/v1" "Prometheus" "" "").items | default list }}
{{- if eq (len $all) 1 }}
{{- $prometheus := first $all }}{{ $isSeen = true }}
{{- $release := dig "spec" "ruleSelector" "matchLabels" "release" "" $prometheus }}
{{- range $selector, $into := $selected }}
{{- range $key, $value := dig "spec" $selector "matchLabels" dict $prometheus }}
{{- /* The user's labels win, but the default one does not. */}}
{{- $isDefault := and (eq $key "release") (eq (toString $into.release) "kube-prometheus-stack") }}
{{- if or $isDefault (not (hasKey $into $key)) }}{{ $_ := set $into $key $value }}{{ end }}
{{- end }}
{{- end }}
{{- /* Other installations of the operator come with network policies, and a server that the router cannot reach would ring. */}}
{{- $isStack := or $release (hasPrefix "kube-prometheus-stack" (dig "metadata" "labels" "chart" "" $prometheus)) }}
{{- if and $isStack (not $namespace) }}
{{- $namespace = $prometheus.metadata.namespace }}
{{- with include "gjallarhorn.operated" (dict "server" $prometheus "port" 9090) }}{{ $_ := set $servers "prometheus" . }}{{ end }}
{{- if .Capabilities.APIVersions.Has "monitoring.coreos.com/v1/Alertmanager" }}
{{- $alertmanagers := (lookup "monitoring.coreos.com/v1" "Alertmanager" $namespace "").items | default list }}
{{- if eq (len $alertmanagers) 1 }}
{{- with include "gjallarhorn.operated" (dict "server" (first $alertmanagers) "port" 9093) }}{{ $_ := set $servers "alertmanagers" (list .) }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- if not (dig "spec" "storage" "volumeClaimTemplate" "spec" "" $prometheus) }}
{{- $withoutVolume = printf "%s/%s" $prometheus.metadata.namespace $prometheus.metadata.name }}
{{- end }}
{{- end }}
{{- end }}
{{- $dashboards := $monitoring.dashboards.namespace }}
{{- if eq (toString $labels.release) "kube-prom-stack" }}{{ $dashboards = default $namespace $dashboards }}{{ end }}
{{- toYaml (dict "labels" $labels "monitorLabels" $selected.podMonitorSelector "namespace" $namespace "dashboards" $dashboards "servers" $servers "withoutVolume" $withoutVolume "isSeen" $isSeen) }}
{{- end }}

{{/* The URL of a `server` of the operator with this `port`. Empty if it cannot be reached with plain HTTP through the operator's Service. */}}
{{- define "gjallarhorn.operated" -}}
{{- with .server }}
{{- if not (or .spec.listenLocal .spec.serviceName (dig "spec" "web" "tlsConfig" "" .)) -}}
http://{{ lower .kind }}-operated.{{ .metadata.namespace }}:{{ $.port }}{{ .spec.routePrefix | default "" | trimSuffix "/" }}
{{- end }}
{{- end }}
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

{{/* Not empty if the pod that reads the health of the disks is deployed. Whoever refuses a privileged exporter gets it only on request. */}}
{{- define "gjallarhorn.readsSmart" -}}
{{- $wanted := (.Values.smart).enabled }}
{{- if not (kindIs "bool" $wanted) }}{{ $wanted = and .Values.smart (.Values.exporter).privileged }}{{ end }}
{{- if and $wanted (.Values.exporter).enabled }}true{{ end }}
{{- end }}

{{/* The nodeSelector, tolerations and affinity of that pod: the nodes that both `exporter` and `smart` allow. */}}
{{- define "gjallarhorn.smartPlace" -}}
{{- $exporter := .Values.exporter }}
{{- $smart := .Values.smart }}
{{- $every := dict "operator" "Exists" }}
{{- $theirs := $exporter.tolerations | default list }}
{{- $own := $smart.tolerations | default list }}
{{- $tolerations := list }}
{{- range concat $theirs $own }}
{{- if and (or (has $every $theirs) (has . $theirs)) (or (has $every $own) (has . $own)) }}{{ $tolerations = append $tolerations . }}{{ end }}
{{- end }}

{{- /* A nodeSelector cannot have one label twice, so that of `smart` becomes a term. */}}
{{- $labels := list }}
{{- range $key, $value := $smart.nodeSelector }}{{ $labels = append $labels (dict "key" $key "operator" "In" "values" (list $value)) }}{{ end }}

{{- /* A node must match one term of each list, so each pair of terms becomes one. */}}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" }}
{{- $terms := list (dict "matchExpressions" $labels "matchFields" list) }}
{{- $affinity := dict }}
{{- range $values := list $exporter $smart }}
{{- $affinity = mergeOverwrite $affinity (deepCopy ($values.affinity | default dict)) }}
{{- with dig "nodeAffinity" $required "nodeSelectorTerms" list ($values.affinity | default dict) }}
{{- $pairs := list }}
{{- range $term := . }}
{{- range $earlier := $terms }}
{{- $pair := dict }}
{{- range $kind, $all := $earlier }}{{ $_ := set $pair $kind (concat $all (get $term $kind | default list) | default list) }}{{ end }}
{{- $pairs = append $pairs $pair }}
{{- end }}
{{- end }}
{{- $terms = $pairs }}
{{- end }}
{{- end }}
{{- if or $labels (dig "nodeAffinity" $required "" $affinity) }}
{{- $affinity = mergeOverwrite $affinity (dict "nodeAffinity" (dict $required (dict "nodeSelectorTerms" $terms))) }}
{{- end }}
{{- toYaml (dict "nodeSelector" $exporter.nodeSelector "tolerations" (uniq $tolerations) "affinity" $affinity) }}
{{- end }}

{{/* Not empty if Alertmanager gets a route for RouterDown. Of two routers, each tells of the other. */}}
{{- define "gjallarhorn.hasRouterDown" -}}
{{- if and .Values.discordSlackKey .Values.monitoring.enabled .Values.router.enabled (not (.Values.router.standby).enabled) -}}
{{- if not .Values.discordSecret }}{{ fail "discordSlackKey is a key of the Secret that discordSecret names, so set that too" }}{{ end -}}
true
{{- end }}
{{- end }}

{{/* The list of those that the cluster has: Flux, Argo CD. */}}
{{- define "gjallarhorn.gitops" -}}
{{- if and .Values.monitoring.enabled .Values.monitoring.rules.enabled .Values.monitoring.gitops }}
{{- if .Capabilities.APIVersions.Has "kustomize.toolkit.fluxcd.io/v1" }}
- Flux
{{- end }}
{{- if .Capabilities.APIVersions.Has "argoproj.io/v1alpha1/Application" }}
- Argo CD
{{- end }}
{{- end }}
{{- end }}

{{/*
Refuses a first installation that would cost Prometheus its metrics. Our rules need another ConfigMap, and operators before 0.87 replace
the pod to mount it. Later ones mount three from the start. Takes `root`, and `stack` as above.
*/}}
{{- define "gjallarhorn.keepMetrics" -}}
{{- $accepted := .root.Values.monitoring.acceptMetricsLoss }}
{{- if and .root.Release.IsInstall (ne (toString $accepted) "true") }}
{{- $advice := "Give Prometheus a volume first, or set monitoring.acceptMetricsLoss=true. See docs/gitops.md#prometheus-without-a-volume in the sources." }}
{{- with .stack.withoutVolume }}
{{- $pods := lookup "apps/v1" "StatefulSet" (dir .) (print "prometheus-" (base .)) }}
{{- $mounted := list }}
{{- range dig "spec" "template" "spec" "volumes" list $pods }}
{{- if contains "-rulefiles-" (dig "configMap" "name" "" .) }}{{ $mounted = append $mounted . }}{{ end }}
{{- end }}
{{- if and $pods (lt (len $mounted) 3) }}
{{- fail (printf "Prometheus %s has no volume, and its operator replaces its pod when our rules come. It would lose all its metrics. %s" . $advice) }}
{{- end }}
{{- else }}
{{- if and (eq (toString $accepted) "false") (not .stack.isSeen) }}
{{- fail (print "Helm cannot see whether Prometheus has a volume. Without one, it may lose all its metrics when our rules come. "
      "If it has one, or if you accept that, set monitoring.acceptMetricsLoss=true. See docs/gitops.md#prometheus-without-a-volume in the sources.") }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
