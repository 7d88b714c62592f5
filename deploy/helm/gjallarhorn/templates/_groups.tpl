{{/*
Each group of a rule file has its own copy of the rules that remember alerts. To save space and CPU time, several groups here share one
copy, as in `joined.rs` of common/rules. The urgent alerts are one group. The others make three, because `kubectl apply` takes no object
above 256 KiB. An alert is in the same group as a cause that waits as long, so that it does not fire first.

Sets each of `paths` in `into` to its groups. Four files have one, and the others have none. Their objects stay, because `kubectl apply`
and Argo CD would not delete them, with the rules that they had before.
*/}}
{{- define "gjallarhorn.groups" }}
{{- $bundles := dict }}{{ $alertsOf := dict }}
{{- range $path := sortAlpha .paths }}
{{- $_ := set $.into $path list }}
{{- range ($.root.Files.Get $path | fromYaml).groups }}
{{- $file := "smart" }}
{{- if hasSuffix "-urgent" .name }}{{ $file = "zfs" }}
{{- else if regexMatch "^files/rules/(backup|datasets|zfs)" $path }}{{ $file = "backup" }}
{{- else if regexMatch "^files/rules/(datastore|host-health|house|microk8s|node|quorum|watching)" $path }}{{ $file = "watching" }}
{{- end }}
{{- $_ := set $bundles $file (append (get $bundles $file | default list) .) }}
{{- $names := list }}{{ range .rules }}{{ with .alert }}{{ $names = append $names . }}{{ end }}{{ end }}
{{- $_ = set $alertsOf .name $names }}
{{- end }}
{{- end }}
{{- range $file, $parts := $bundles }}
{{- $group := dict "name" (print "gjallarhorn-" $file (ternary "-urgent" "" (eq $file "zfs"))) }}
{{- include "gjallarhorn.groups.join" (dict "into" $group "parts" $parts "alertsOf" $alertsOf) }}
{{- $_ := set $.into (printf "files/rules/%s.yaml" $file) (list $group) }}
{{- end }}
{{- end }}

{{/* Gives the group `into` the checks and alerts of all `parts`, and the other rules of the part with its name. */}}
{{- define "gjallarhorn.groups.join" }}
{{- $own := "^gjallarhorn:(check|term)" }}
{{- $checks := list }}{{ $evaluated := list }}{{ $alerts := list }}{{ $memory := dict }}
{{- range .parts }}
{{- if eq .name $.into.name }}{{ $memory = . }}{{ end }}
{{- range .rules }}
{{- if .alert }}{{ $alerts = append $alerts . }}
{{- else if regexMatch $own .record }}{{ $checks = append $checks . }}
{{- else if eq .record "gjallarhorn:alert:evaluated" }}{{ $evaluated = append $evaluated . }}
{{- end }}
{{- end }}
{{- end }}
{{- $ofOne := include "gjallarhorn.groups.matchers" (dict "parts" (list $memory) "alertsOf" .alertsOf) }}
{{- $ofAll := include "gjallarhorn.groups.matchers" . }}
{{- $rules := list }}
{{- range $memory.rules }}
{{- if regexMatch $own (.record | default "") }}
{{- $rules = concat $rules $checks }}{{ $checks = list }}
{{- else if eq (.record | default "") "gjallarhorn:alert:evaluated" }}
{{- $rules = concat $rules $evaluated }}
{{- else if .record }}
{{- /* A series keeps the `alert_group` of its file. */}}
{{- $rules = append $rules (dict "record" .record "expr" (replace $ofOne $ofAll .expr) "labels" (omit .labels "alert_group")) }}
{{- end }}
{{- end }}
{{- with $memory.interval }}{{ $_ := set $.into "interval" . }}{{ end }}
{{- $_ := set .into "rules" (concat $rules $alerts) }}
{{- end }}

{{/* Selects the recorded series of `parts`, which are all urgent or all not. */}}
{{- define "gjallarhorn.groups.matchers" }}
{{- $labels := list }}{{ $urgent := list }}
{{- range .parts }}
{{- $label := trimSuffix "-urgent" .name }}
{{- $labels = append $labels (trimPrefix "gjallarhorn-" $label) }}
{{- $urgent = concat $urgent (get $.alertsOf (print $label "-urgent") | default list) }}
{{- end }}
{{- /* It is in the rules some 40 times, so several names share their start. */ -}}
alert_group=~"gjallarhorn-{{ printf (ternary "%s" "(%s)" (eq (len $labels) 1)) (join "|" $labels) }}"
{{- with $urgent }},alertname{{ ternary "=~" "!~" (hasSuffix "-urgent" (first $.parts).name) }}"{{ uniq . | sortAlpha | join "|" }}"{{ end }}
{{- end }}
