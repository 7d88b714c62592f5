{{/* Reads the settings for units, mount points and other things, as `setting.rs` and `value.rs` of the router do. */}}

{{/* A name as a regular expression, in which only `*` has a meaning. */}}
{{- define "gjallarhorn.things.pattern" }}{{ regexQuoteMeta . | replace `\*` ".*" }}{{ end }}

{{/* "true" if the first name stands for the second. */}}
{{- define "gjallarhorn.things.names" }}
{{- if regexMatch (printf "^%s$" (include "gjallarhorn.things.pattern" (first .))) (last .) }}true{{ end }}
{{- end }}

{{/* The name `text` of a `thing` as its label has it. */}}
{{- define "gjallarhorn.things.name" }}
{{- $text := .text }}{{ $kind := .thing.kind }}
{{- if or (not (regexMatch `^[\pL\pN [:punct:]]{1,253}$` $text)) (regexMatch (ternary "[?|,]" "[*?|,]" .thing.wildcards) $text) }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` is not the name of one %s. Give each its own line; %s." $text $kind
      (ternary "only `*` works as a pattern" "patterns do not work" .thing.wildcards)) }}
{{- else if and (eq $kind "mountpoint") (not (regexMatch "^[/*]" $text)) }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` is not a mount point, which begins with `/`." $text) }}
{{- else if has $text (list "threshold" "for" "severity" "enabled" "count") }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` belongs below the name of a %s." $text $kind) }}
{{- else if has $text (list "true" "false") }}
{{- include "gjallarhorn.alerts.fail" (printf "Helm has read the name of a %s as `%s`. Put it in quotes." $kind $text) }}
{{- else if and (eq $kind "unit") (not (regexMatch `(\.(service|socket|mount|timer)|\*)$` $text)) }}{{ $text }}.service
{{- else if and (eq $kind "mountpoint") (ne $text "/") }}{{ trimSuffix "/" $text }}
{{- else if eq $kind "website" }}{{ regexReplaceAll "^.*?://" $text "" | trimSuffix "/" }}
{{- else }}{{ $text }}
{{- end }}
{{- end }}

{{/* Puts the settings `given` for the things of an alert into `into`, by their names. */}}
{{- define "gjallarhorn.things.read" }}
{{- $thing := .alert.thing }}
{{- if not (kindIs "map" .given) }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` of %s needs names with their settings, such as `%s: {NAME: off}`." $thing.key .name $thing.key) }}
{{- end }}
{{- range $written, $given := .given }}
{{- if not (kindIs "invalid" $given) }}
{{- $one := include "gjallarhorn.things.name" (dict "text" (trim $written) "thing" $thing) }}
{{- if hasKey $.into $one }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` and `%s` are the same %s. Put its settings in one place." $one $one $thing.kind) }}
{{- else if ge (len $.into) 100 }}
{{- include "gjallarhorn.alerts.fail" (printf "%s has more than 100 combinations of hosts, pools, backups and things." $.name) }}
{{- end }}
{{- $_ := set $.into $one dict }}
{{- include "gjallarhorn.alerts.setting" (dict "name" $.name "alert" $.alert "given" $given "level" "thing" "into" (get $.into $one)) }}
{{- end }}
{{- end }}
{{- end }}

{{/* Gives the setting `all` and each of its hosts the lists `own`, of the things that have a case, and `off`. */}}
{{- define "gjallarhorn.things.sort" }}
{{- range $place := prepend (values .all.hosts) .all }}
{{- $own := list }}{{ $off := list }}
{{- range $thing, $one := $place.things }}
{{- if eq (get $one.values "enabled") "off" }}{{ $off = append $off $thing }}
{{- else if omit $one.values "count" }}{{ $own = append $own $thing }}
{{- end }}
{{- end }}
{{- $_ := set $place "own" $own }}{{ $_ = set $place "off" $off }}
{{- range $thing := $own }}
{{- range concat $off $.all.off }}
{{- if include "gjallarhorn.things.names" (list . $thing) }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` of %s has a setting, but `%s` switches it off. Remove one of the two." $thing $.name .) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
