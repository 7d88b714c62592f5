{{/*
Changes the rules of a group by the alert settings, as `custom.rs` of common/rules does, which has the reasons. A test compares the rules
of both. A variant is one rule of an alert for one case: `name`, `alert`, `template` and `case`.
*/}}

{{/* A waiting time in seconds, as a message says it. */}}
{{- define "gjallarhorn.rules.time" }}
{{- $seconds := int64 . }}
{{- if eq $seconds 3600 }}an hour
{{- else if and (gt $seconds 0) (eq (mod $seconds 3600) 0) }}{{ div $seconds 3600 }} hours
{{- else if eq (mod $seconds 60) 0 }}{{ div $seconds 60 }} min
{{- else }}{{ $seconds }} s
{{- end }}
{{- end }}

{{/* Selects the alerts that ship with the first severity and fire with the second. */}}
{{- define "gjallarhorn.rules.severity" }}severity="{{ last . }}",default_severity="{{ if ne (first .) (last .) }}{{ first . }}{{ end }}"{{ end }}

{{/* Adds to a variant what its rules are made of. */}}
{{- define "gjallarhorn.rules.prepare" }}
{{- $alert := .alert }}{{ $case := .case }}{{ $values := .case.values }}{{ $shipped := .template.severity }}
{{- $filters := list }}{{ $matchers := "" }}
{{- range $at, $_ := list (list $alert.host_label $case.host $case.hosts "(?i)(%s)([.:].*)?") (list ($alert.subject).label $case.subject $case.subjects "%s")
      (list ($alert.thing).label $case.thing $case.things "%s") (list ($alert.thing).label "" $case.except "%s") }}
{{- if index . 2 }}
{{- $names := list }}
{{- range ternary (index . 2) (list (index . 1)) (empty (index . 1)) }}{{ $names = append $names (include "gjallarhorn.things.pattern" .) }}{{ end }}
{{- $filter := dict "label" (first .) "pattern" (printf (last .) (join "|" $names) | quote) "negated" (empty (index . 1)) }}
{{- $filters = append $filters $filter }}
{{- if or (lt $at 2) $alert.thing.labelled }}
{{- $matchers = print $matchers "," $filter.label (ternary "!~" "=~" $filter.negated) $filter.pattern }}
{{- end }}
{{- end }}
{{- end }}
{{- $firing := dict }}
{{- range list "critical" "warning" "info" }}
{{- $_ := set $firing . (printf `ALERTS{alertname="%s",%s}` $.name (include "gjallarhorn.rules.severity" (list $shipped .))) }}
{{- end }}
{{- $same := "ignoring (alert_group, alert_id, alertstate, severity, default_severity, rules)" }}
{{- $wait := $values.for | default (toJson .template.wait) }}
{{- $fill := dict "for_seconds" $wait "for_words" (include "gjallarhorn.rules.time" $wait)
      "critical" (include "gjallarhorn.rules.severity" (list "critical" ($values.severity | default "critical")))
      "fired" (printf "%s (%s or %s or %s)" $same $firing.critical $firing.warning $firing.info) }}
{{- $numbers := list }}{{ $words := list }}
{{- range $key, $number := $alert.numbers }}
{{- $_ := set $fill $key (get $values $key | default (toJson $number.default)) }}
{{- $numbers = append $numbers (print $key "=" (get $fill $key)) }}
{{- with get $values $key }}{{ $words = append $words (print . " " $number.unit) }}{{ end }}
{{- end }}
{{- if $values.for }}{{ $words = append $words (ternary "no waiting time" (print "for " $fill.for_words) (eq $wait "0")) }}{{ end }}
{{- with $values.severity }}{{ $words = append $words . }}{{ end }}
{{- range $key, $value := dict "filters" $filters "matchers" $matchers "firing" $firing "same" $same "fill" $fill "numbers" (join " " $numbers)
      "hasRule" (or (empty $case.thing) $alert.thing.labelled) "own" (printf `{alertname="%s",severity="%s"%s}` .name $shipped $matchers)
      "words" (ternary (join ", " $words | default "default") "off" $case.on) }}
{{- $_ := set $ $key $value }}
{{- end }}
{{- end }}

{{/* A text (the second item) with the values of a variant (the first). */}}
{{- define "gjallarhorn.rules.fill" }}
{{- $text := last . }}
{{- range $key, $value := (first .).fill }}{{ $text = replace (printf "<<%s>>" $key) $value $text }}{{ end }}
{{- $text }}
{{- end }}

{{/* The series of `expr` whose `label` matches a `pattern`, or the others if it is `negated`. */}}
{{- define "gjallarhorn.rules.filtered" }}
{{- printf "label_replace(label_replace(\n%s,\n\"alert_scope\", \"1\", \"%s\", %s)\n%s on (alert_scope) vector(1), \"alert_scope\", \"\", \"\", \"\")"
      .expr .label .pattern (ternary "and" "unless" .negated) }}
{{- end }}

{{/* The condition of a variant, for its hosts, pools, backups and things only. */}}
{{- define "gjallarhorn.rules.observed" }}
{{- $expr := include "gjallarhorn.rules.fill" (list . (.template.observed | default .plain.expr)) }}
{{- range .filters }}{{ $expr = include "gjallarhorn.rules.filtered" (merge (dict "expr" $expr) .) }}{{ end }}
{{- $expr }}
{{- end }}

{{/* Adds to a variant its `rules`: the record of the setting, those that end the alerts of other severities, and the alerting rule. */}}
{{- define "gjallarhorn.rules.alerting" }}
{{- $shipped := .template.severity }}
{{- $severity := .case.values.severity | default $shipped }}
{{- $labels := dict "alertname" .name "severity" $shipped "setting" .words }}
{{- with .case.host }}{{ $_ := set $labels "host" . }}{{ end }}
{{- with .case.subject }}{{ $_ := set $labels $.alert.subject.kind . }}{{ end }}
{{- with .case.thing }}{{ $_ := set $labels "thing" . }}{{ end }}
{{- $rules := list (dict "record" "gjallarhorn:alert:setting" "expr" "vector(1)" "labels" $labels) }}
{{- $others := ternary list (without (list "critical" "warning" "info") $severity) (empty .case.values.severity) }}
{{- $value := print "gjallarhorn:alert:value" .own }}
{{- range $one := ternary (append $others $severity) list .hasRule }}
{{- $rule := deepCopy $.plain }}
{{- $_ := set $rule.labels "severity" $one }}
{{- if ne $one $shipped }}{{ $_ = set $rule.labels "default_severity" $shipped }}{{ end }}
{{- $_ = set $rule.labels (print "alert_case_" (sha256sum $.matchers | trunc 8)) "" }}
{{- range $key, $text := $.template.annotations }}{{ $_ = set $rule.annotations $key (include "gjallarhorn.rules.fill" (list $ $text)) }}{{ end }}
{{- if and $.case.on $.case.changes }}
{{- $_ = set $rule.annotations "description" (printf "%s Your setting: %s." $rule.annotations.description $.words) }}
{{- end }}
{{- with $.numbers }}{{ $_ = set $rule.annotations "numbers" . }}{{ end }}
{{- $expr := printf "%s\nand %s" $value $.fill.fired }}
{{- if ne $one $severity }}
{{- $expr = printf "%s\nand %s %s\nunless %s %s" $value $.same (get $.firing $one) $.same (get $.firing $severity) }}
{{- $_ = set $rule.annotations "evidence" (replace ".Labels.format" "(reReplaceAll `^[a-z_]+` `off` .Labels.format)" $rule.annotations.evidence) }}
{{- else if $.case.on }}
{{- $expr = printf "%s\nor %s\nand gjallarhorn:alert:lasted%s >= %s" $expr $value $.own $.fill.for_seconds }}
{{- end }}
{{- $rules = append $rules (set $rule "expr" $expr) }}
{{- end }}
{{- $_ := set . "rules" $rules }}
{{- end }}

{{/* Changes the rules of `group`. `changed` has the alerts with their cases. */}}
{{- define "gjallarhorn.rules" }}
{{- $rules := list }}{{ $switchedOff := list }}
{{- range $rule := .group.rules }}
{{- $name := $rule.alert | default ($rule.labels).alertname | default "" }}
{{- with $alert := get $.changed $name }}
{{- $conditions := list }}
{{- range $template := $alert.rules }}
{{- range $case := ternary $alert.cases list (eq $template.severity $rule.labels.severity) }}
{{- $variant := dict "name" $name "alert" $alert "template" $template "case" $case "plain" $rule }}
{{- include "gjallarhorn.rules.prepare" $variant }}
{{- if $rule.alert }}
{{- include "gjallarhorn.rules.alerting" $variant }}
{{- $rules = concat $rules $variant.rules }}
{{- else if $case.on }}
{{- $conditions = append $conditions (include "gjallarhorn.rules.observed" $variant) }}
{{- else if $variant.hasRule }}
{{- $switchedOff = append $switchedOff (print "gjallarhorn:alert:open" $variant.own) }}
{{- end }}
{{- end }}
{{- end }}
{{- with $conditions }}{{ $rules = append $rules (set $rule "expr" (join "\nor\n" .)) }}{{ end }}
{{- if and $alert.accepted $rule.alert }}
{{- $rules = append $rules (dict "record" "gjallarhorn:alert:setting" "expr" "vector(1)"
      "labels" (dict "alertname" $name "severity" $rule.labels.severity "setting" "accepted" "accepted" $alert.accepted.words)) }}
{{- else if and $alert.accepted $conditions }}
{{- $_ := set $rule "expr" (include "gjallarhorn.accepted.check" (dict "expr" $rule.expr "accepted" $alert.accepted)) }}
{{- $rules = append $rules $alert.accepted.record }}
{{- $switchedOff = append $switchedOff $alert.accepted.open }}
{{- end }}
{{- else }}
{{- if and $switchedOff (eq ($rule.record | default "") "gjallarhorn:alert:state") }}
{{- $_ := set $rule "expr" (printf "label_replace(0 * (%s) + time(), \"alert_state\", \"off\", \"\", \"\")\nor on (alertname, severity, alert_id)\n%s"
      (join " or " $switchedOff) $rule.expr) }}
{{- end }}
{{- $rules = append $rules $rule }}
{{- end }}
{{- end }}
{{- $_ := set .group "rules" $rules }}
{{- end }}
