{{/* The parts of the rules for the faults that a user has accepted, as `accepted.rs` of common/rules makes them, which has the reasons. */}}

{{/* Gives `alert` the key `accepted`, if its setting `all` accepts something. */}}
{{- define "gjallarhorn.accepted" }}
{{- $thing := .alert.thing }}{{ $label := $thing.label }}{{ $hostLabel := .alert.host_label | default "instance" }}
{{- $patterns := list }}{{ $limits := list }}{{ $words := list }}
{{- range $host := append (keys .all.hosts | sortAlpha) "" }}
{{- $place := get $.all.hosts $host | default $.all }}
{{- $names := list }}
{{- range $name, $one := $place.things }}
{{- $named := ternary $name (print $name " on " $host) (empty $host) }}
{{- if has $name $place.off }}
{{- $names = append $names (include "gjallarhorn.things.pattern" $name) }}
{{- $words = append $words (print $named ": off") }}
{{- else if $one.values.count }}
{{- $limits = append $limits (printf `label_replace(vector(%s), "%s", %q, "", "")` $one.values.count $label (replace "$" "$$" $name)) }}
{{- $words = append $words (printf "%s: up to %s errors" $named $one.values.count) }}
{{- end }}
{{- end }}
{{- with $names }}
{{- $ofHost := ternary `[^\t]*` (printf `(?i:%s)(?:[.:][^\t]*)?` (regexQuoteMeta $host)) (empty $host) }}
{{- $patterns = append $patterns (printf `%s\t(?:%s)` $ofHost (join "|" .)) }}
{{- end }}
{{- end }}
{{- with $words }}
{{- $accepted := dict "words" (join ", " .) "on" (printf "on (%s, %s)" $hostLabel $label)
      "key" (printf `"alert_thing", "\t", "alert_state", "%s", "%s"` $hostLabel $label) }}
{{- with $patterns }}{{ $_ := set $accepted "pattern" (printf `([a-z]*)\t(?:%s)` (join "|" .) | quote) }}{{ end }}
{{- with $limits }}
{{- $_ := set $accepted "counted" (printf "(0 * (%s > 0) + on (%s) group_left () (%s) >= %s)" $thing.count $label (join " or " .) $thing.count) }}
{{- end }}
{{- $seen := printf `0 * group by (job, instance, %s) (last_over_time(gjallarhorn:check{alertname="%s",alert_state="off"}[1ms]))` $label $.name }}
{{- $_ := set $accepted "record" (dict "record" "gjallarhorn:alert:accepted" "labels" (dict "alertname" $.name "kind" $thing.kind)
      "expr" (printf `label_join(%s, "thing", "", "%s")` (list $seen $accepted.counted | compact | join " or ") $label)) }}
{{- $own := printf `{alertname="%s"}` $.name }}
{{- $open := printf "gjallarhorn:current%s and %s gjallarhorn:alert:accepted%s" $own $accepted.on $own }}
{{- with $accepted.pattern }}
{{- $keyed := printf "label_join(\ngjallarhorn:current%s,\n%s)" $own $accepted.key }}
{{- $open = print $open " or " (include "gjallarhorn.rules.filtered" (dict "expr" $keyed "label" "alert_thing" "pattern" . "negated" false)) }}
{{- end }}
{{- $_ = set $accepted "open" (printf "gjallarhorn:alert:open%s and on (alert_id) (%s)" $own $open) }}
{{- $_ = set $.alert "accepted" $accepted }}
{{- end }}
{{- end }}

{{/* The check `expr` without the faults that are `accepted`. */}}
{{- define "gjallarhorn.accepted.check" }}
{{- $expr := .expr }}
{{- with .accepted.counted }}{{ $expr = printf "(\n%s\n)\nunless %s %s" $expr $.accepted.on . }}{{ end }}
{{- with .accepted.pattern }}
{{- $expr = printf "label_replace(label_replace(label_join(\n%s,\n%s),\n\"alert_state\", \"off$1\", \"alert_thing\", %s), \"alert_thing\", \"\", \"\", \"\")"
      $expr $.accepted.key . }}
{{- end }}
{{- $expr }}
{{- end }}
