{{/*
Each group of a rule file has its own copy of the rules that remember alerts. To save space and CPU time, several groups here share one
copy, as in `joined.rs` of common/rules. The urgent alerts are one group. The others make three, because `kubectl apply` takes no object
above 256 KiB. An alert is in the same group as a cause that waits as long, so that it does not fire first.

Sets each of `paths` in `into` to its groups. One file of each joined group has it, and the others have none. Their objects stay, because
`kubectl apply` and Argo CD would not delete them, with the rules that they had before. Files that a value adds make a group for each folder.
*/}}
{{- define "gjallarhorn.groups" }}
{{- $bundles := dict }}{{ $owners := dict }}{{ $alertsOf := dict }}
{{- range $path := sortAlpha .paths }}
{{- $_ := set $.into $path list }}
{{- range ($.root.Subcharts.content.Files.Get $path | fromYaml).groups }}
{{- $name := dir $path }}
{{- if hasSuffix "-urgent" .name }}{{ $name = "files/rules/zfs.yaml" }}
{{- else if regexMatch "^files/rules/(backup|datasets|zfs)" $path }}{{ $name = "files/rules/backup.yaml" }}
{{- else if regexMatch "^files/rules/(datastore|host-health|house|microk8s|node|quorum|watching)" $path }}{{ $name = "files/rules/watching.yaml" }}
{{- else if regexMatch "^files/house-rules/(certificates|disks|gitops|ipmi|stores)" $path }}{{ $name = "files/rules" }}
{{- end }}
{{- $_ := set $bundles $name (append (get $bundles $name | default list) .) }}
{{- /* A bundle is in the file of its name, or in the last one of its folder. */}}
{{- if and (or (eq $name $path) (eq $name (dir $path))) (ne (dig $name "path" "" $owners) $path) }}
{{- $_ = set $owners $name (dict "path" $path "name" .name) }}
{{- end }}
{{- $names := list }}{{ range .rules }}{{ with .alert }}{{ $names = append $names . }}{{ end }}{{ end }}
{{- $_ = set $alertsOf .name $names }}
{{- end }}
{{- end }}
{{- range $name, $owner := $owners }}
{{- $group := dict "name" $owner.name }}
{{- include "gjallarhorn.groups.join" (dict "into" $group "parts" (get $bundles $name) "alertsOf" $alertsOf) }}
{{- $_ := set $.into $owner.path (list $group) }}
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
{{- /* It is in the rules eleven times, so several names share their start. */ -}}
alert_group=~"gjallarhorn-{{ printf (ternary "%s" "(%s)" (eq (len $labels) 1)) (join "|" $labels) }}"
{{- with $urgent }},alertname{{ ternary "=~" "!~" (hasSuffix "-urgent" (first $.parts).name) }}"{{ uniq . | sortAlpha | join "|" }}"{{ end }}
{{- end }}
