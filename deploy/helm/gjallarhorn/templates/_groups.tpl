{{/*
Each rule file has its own copy of the rules that remember alerts. To save space and CPU time, several files here share one
copy in one group. The default files make three groups, because `kubectl apply` takes no object above 256 KiB.

Sets each of `paths` in `into` to its groups. The last file of a group has it, and the others have none. Their objects stay, because
`kubectl apply` and Argo CD would not delete them, with the rules that they had before.
*/}}
{{- define "gjallarhorn.groups" }}
{{- $bundles := dict }}{{ $own := "^gjallarhorn:(check|term)" }}
{{- range sortAlpha .paths }}
{{- $name := dir . }}
{{- if regexMatch "^files/rules/(backup|datasets|zfs)" . }}{{ $name = "storage" }}
{{- /* hosts.yaml has no rules, so it must not be the last file of a group. */}}
{{- else if regexMatch "^files/(rules/(datastore|microk8s|node|quorum)|house-rules/(certificates|gitops|hosts|stores))" . }}{{ $name = "cluster" }}
{{- else if regexMatch "^files/house-rules/(disks|ipmi)" . }}{{ $name = "files/rules" }}
{{- end }}
{{- $_ := set $bundles $name (append (get $bundles $name | default list) .) }}{{ $_ = set $.into . list }}
{{- end }}
{{- range $paths := $bundles }}
{{- $names := list }}{{ $checks := list }}{{ $alerts := list }}{{ $last := dict }}
{{- range $paths }}
{{- $groups := ($.root.Files.Get . | fromYaml).groups }}{{ $last = first $groups }}
{{- range $groups }}
{{- $names = append $names (trimPrefix "gjallarhorn-" .name) }}
{{- range .rules }}
{{- if .alert }}{{ $alerts = append $alerts . }}{{ else if regexMatch $own .record }}{{ $checks = append $checks . }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- $pattern := printf "gjallarhorn-(%s)" (join "|" $names) }}
{{- /* It is in the rules some 40 times. */}}
{{- if hasPrefix "house-" (last $names) }}{{ $pattern = printf "gjallarhorn-house-(%s)" (join "|" $names | replace "house-" "") }}{{ end }}
{{- $rules := list }}
{{- range $last.rules }}
{{- if regexMatch $own (.record | default "") }}
{{- $rules = concat $rules $checks }}{{ $checks = list }}
{{- else if .record }}
{{- /* A series keeps the `alert_group` of its file. */}}
{{- $expr := replace (printf `=~"%s"` $last.name) (printf `=~"%s"` $pattern) .expr }}
{{- $rules = append $rules (dict "record" .record "expr" $expr "labels" (ternary .labels (omit .labels "alert_group") (eq $expr .expr))) }}
{{- end }}
{{- end }}
{{- $_ := set $.into (last $paths) (list (dict "name" $last.name "rules" (concat $rules $alerts))) }}
{{- end }}
{{- end }}
