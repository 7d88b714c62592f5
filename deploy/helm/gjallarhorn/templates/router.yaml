{{- with .Values.router }}
{{- if .enabled }}
{{- $secrets := concat (compact (list $.Values.discordSecret .tokenSecret)) .secrets (compact (list $.Values.web.secret)) | uniq }}
{{- $defaults := dict "listen" (list ":19193") }}
{{- with $.Values.discordSecret }}
{{- $file := printf "/etc/gjallarhorn/secrets/%s/url" . }}
{{- $_ := set $defaults "discord" (dict "phone" (dict "webhook_url_file" $file)) }}
{{- end }}
{{- with .tokenSecret }}
{{- $_ := set $defaults "endpoint" (dict "bearer_token_files" (list (printf "/etc/gjallarhorn/secrets/%s/token" .))) }}
{{- end }}
{{- if $.Values.monitoring.enabled }}
{{- $defaults = merge $defaults (include "gjallarhorn.stack" $ | fromYaml).servers }}
{{- end }}
{{- $_ := set $defaults "login" (ne (toString .login) "false") }}
{{- /* If the operator does not select the rules, its own Watchdog alert still arrives. Without the operator, the exporters need them too. */}}
{{- $needsRules := or $.Values.monitoring.enabled $.Values.exporter.enabled $.Values.quorum.enabled $.Values.backup.enabled }}
{{- $rules := $.Values.monitoring.rules }}
{{- $chart := dict "hasRouterDown" (not (empty (include "gjallarhorn.hasRouterDown" $))) "gitops" (include "gjallarhorn.gitops" $ | fromYamlArray) }}
{{- with $.Values.discordSecret }}
{{- $_ := set $chart "botTokenFile" (printf "/etc/gjallarhorn/secrets/%s/bot-token" .) }}
{{- end }}
{{- if and $needsRules $rules.enabled (not (has "Watchdog" $rules.disabled)) }}
{{- $_ := set $chart "fetches" true }}
{{- $_ := set $defaults "senders" (dict "alertmanager" (dict "expect_rules" true)) }}
{{- /* Only with this key the first Watchdog alert is missed. It is the usual wait for a later one. */}}
{{- $_ := set $defaults "timing" (dict "watchdog_after" "10m") }}
{{- end }}
{{- /* `alerts` and `check` in the pod read the settings. */}}
{{- $settings := dict }}
{{- range $key, $value := pick $rules "alerts" "optional" }}{{ if and $value $rules.enabled }}{{ $_ := set $settings $key $value }}{{ end }}{{ end }}
{{- /* Quiet hours in UTC would hold back warnings by day in much of the world. */}}
{{- if not .timeZone }}
{{- $defaults = merge $defaults (dict "timing" (dict "quiet_hours" "off")) }}
{{- end }}
{{- range $target, $discord := .config.discord }}
{{- $ids := list ($discord).thread_id }}
{{- range ($discord).mentions }}{{ range . }}{{ $ids = concat $ids (default list .) }}{{ end }}{{ end }}
{{- range $ids }}
{{- if kindIs "float64" . }}
{{- fail (printf "router.config.discord.%s: put each id in quotes, because Helm changes the last digits of such a number" $target) }}
{{- end }}
{{- end }}
{{- end }}
{{- range (.config.discord_commands).users }}
{{- if kindIs "float64" . }}
{{- fail "router.config.discord_commands.users: put each id in quotes, because Helm changes the last digits of such a number" }}
{{- end }}
{{- end }}
{{- $standby := default dict .standby }}
{{- range $component := ternary (list "router" "router-standby") (list "router") (not (empty $standby.enabled)) }}
{{- $values := $.Values.router }}
{{- $own := deepCopy $defaults }}
{{- $config := deepCopy $values.config }}
{{- if $standby.enabled }}
{{- $isStandby := ne $component "router" }}
{{- $other := include "gjallarhorn.name" (dict "root" $ "component" (ternary "router" "router-standby" $isStandby)) }}
{{- $url := printf "%s://%s.%s:19193" (ternary "http" "https" (empty $.Values.web.secret)) $other $.Release.Namespace }}
{{- $_ := set $own "partner" (dict "url" $url "name" $other "role" (ternary "standby" "primary" $isStandby)) }}
{{- with $.Values.web.secret }}
{{- $_ := set $own.partner "access" (dict "extra_root_file" (printf "/etc/gjallarhorn/secrets/%s/ca.crt" .)) }}
{{- end }}
{{- if $isStandby }}
{{- /* Only the router that has made a link accepts it. */}}
{{- $config = mergeOverwrite (omit $config "external_url" "partner") (deepCopy (default dict $standby.config)) }}
{{- $affinity := deepCopy (default dict $values.affinity) }}
{{- $apart := default dict $affinity.podAntiAffinity }}
{{- $primary := include "gjallarhorn.selector" (dict "root" $ "component" "router") | fromYaml }}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $primary) }}
{{- $key := "requiredDuringSchedulingIgnoredDuringExecution" }}
{{- $_ := set $affinity "podAntiAffinity" (set $apart $key (append (default list (index $apart $key)) $term)) }}
{{- $values = deepCopy $values }}
{{- $_ := set $values "affinity" $affinity }}
{{- $_ := set $values "nodePort" $standby.nodePort }}
{{- $_ := set $values "nodeSelector" (default $values.nodeSelector $standby.nodeSelector) }}
---
{{- end }}
{{- end }}
{{- $config = mergeOverwrite $own $config }}
{{- /* Without a secret, only the NetworkPolicy keeps others from sending the end of an alert. */}}
{{- $hasToken := or ($config.endpoint).bearer_token_files ($config.endpoint).basic_auth }}
{{- $hasPages := or $values.nodePort $config.external_url }}
{{- if not $hasToken }}
{{- if and $hasPages (eq (toString $config.login) "false") }}{{ include "gjallarhorn.needsToken" "With open pages, router.login=false" }}{{ end }}
{{- if not $.Values.networkPolicy.enabled }}{{ include "gjallarhorn.needsToken" "networkPolicy.enabled=false" }}{{ end }}
{{- end }}
{{- $ownChart := deepCopy $chart }}
{{- if $hasPages }}{{ $_ := set $ownChart "pagesPort" 19194 }}{{ end }}
{{- /* The certificate does not name the address of the node. */}}
{{- if and $values.nodePort (not $.Values.web.secret) }}{{ $_ := set $ownChart "nodePort" $values.nodePort }}{{ end }}
{{- /* Its volume may bind it to one node, so it has to start there with a full disk too. */}}
{{- $full := dict "key" "node.kubernetes.io/disk-pressure" "operator" "Exists" "effect" "NoSchedule" }}
{{- $values = set (deepCopy $values) "tolerations" (append (default list $values.tolerations) $full) }}
{{- $scope := dict "root" $ "component" $component "program" "gjallarhorn-router" "values" $values }}
{{- $name := include "gjallarhorn.name" $scope }}
{{- with $values }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
data:
  router.yaml: |
    {{- toYaml $config | nindent 4 }}
  {{- with $settings }}
  alerts.yaml: |
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- /*
With a token, the second port has all routes. The router's own Service then leads there, so that no sender is kept out by the NetworkPolicy.
The Service without the node port comes first, because it must give that up before the other takes it.
*/}}
{{- $main := dict "name" $name "port" 19193 "target" "http" }}
{{- $pages := dict "name" (print $name "-pages") "port" 19194 "target" "pages" }}
{{- $services := list $main }}
{{- if and .nodePort $hasToken }}
{{- $services = list $pages (merge (dict "target" "pages" "nodePort" .nodePort) $main) }}
{{- else if $hasPages }}
{{- $services = list $main (set $pages "nodePort" .nodePort) }}
{{- end }}
{{- range $services }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  selector: {{- include "gjallarhorn.selector" $scope | nindent 4 }}
  ports: [{name: http, port: {{ .port }}, targetPort: {{ .target }}{{ with .nodePort }}, nodePort: {{ . }}{{ end }}}]
  {{- if .nodePort }}
  type: NodePort
  {{- end }}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  replicas: 1
  serviceName: {{ $name }}
  selector:
    matchLabels: {{- include "gjallarhorn.selector" $scope | nindent 6 }}
  template:
    metadata:
      labels: {{- include "gjallarhorn.podLabels" $scope | nindent 8 }}
      annotations:
        checksum/config: {{ toYaml $config | sha256sum }}
        {{- include "gjallarhorn.imageChecksum" $scope }}
    spec:
      {{- include "gjallarhorn.pod" $scope | nindent 6 }}
      # The kubelet does not evict such a pod when a disk is full. It would then delete the image, and the registry may be down.
      priorityClassName: system-cluster-critical
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: router
          {{- include "gjallarhorn.container" $scope | nindent 10 }}
          args: [serve{{ if not .tokenSecret }}, --allow-unauthenticated{{ end }}{{ include "gjallarhorn.webFlag" $ }}]
          env:
            - {name: TZ, value: {{ .timeZone | default "UTC" | quote }}}
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            {{- if $ownChart.nodePort }}
            - {name: NODE_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            {{- end }}
            - {name: GJALLARHORN_CHART, value: {{ toJson $ownChart | quote }}}
            {{- with include "gjallarhorn.commands" $ | fromYamlArray }}
            - name: GJALLARHORN_COMMANDS
              value: {{ toJson . | quote }}
            {{- end }}
          ports: [{name: http, containerPort: 19193}{{ if $hasPages }}, {name: pages, containerPort: 19194}{{ end }}]
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources: {{- toYaml .resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/gjallarhorn/router.yaml, subPath: router.yaml, readOnly: true}
            - {name: config, mountPath: /etc/gjallarhorn/chart, readOnly: true}
            - {name: state, mountPath: /var/lib/gjallarhorn-router}
            {{- include "gjallarhorn.secretMounts" $secrets | nindent 12 }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        {{- include "gjallarhorn.secretVolumes" $secrets | nindent 8 }}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ .storage.size }}}}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
