{{/*
The Prometheus Operator limits the size of all rules, so the chart leaves out what only a reader needs. Prometheus formats an expression
anew for its pages. A long text keeps one line break: YAML would fold a single line, and indent every part.
*/}}

{{/* PromQL without comments, and without the spaces outside of strings that separate no words. */}}
{{- define "gjallarhorn.compact.query" }}
{{- $text := regexReplaceAll `\s*\n\s*` (regexReplaceAll `(?m)^\s*#.*$` . "") " " }}
{{- regexReplaceAll `("(?:[^"\\]|\\.)*")| *([-+*/^=<>!,(){}\[\]]) *` $text "${1}${2}" | trim }}
{{- end }}

{{/* Changes a rule. */}}
{{- define "gjallarhorn.compact" }}
{{- $expr := include "gjallarhorn.compact.query" .expr }}
{{- $_ := set . "expr" (ternary (print $expr "\n") $expr (and (gt (len $expr) 80) (contains " " $expr))) }}
{{- range $key, $text := .annotations }}
{{- if contains "{{" $text }}
{{- range regexFindAll "query \\(printf `[^`]*`" $text -1 }}
{{- $text = replace . (print "query (printf " (include "gjallarhorn.compact.query" (trimPrefix "query (printf " .))) $text }}
{{- end }}
{{- $text = regexReplaceAll `\s*\{\{-\s+|(?:\{\{) ` $text "{{" }}
{{- $text = regexReplaceAll `\s+-\}\}\s*| \}\}` $text "}}" }}
{{- $text = regexReplaceAll ` (\|) (humanize|sortByLabel|first|value|label)| (:=) ` $text "${1}${2}${3}" }}
{{- if gt (len $text) 240 }}{{ $text = regexReplaceAll `(?s)^(.*?\{\{(?:if|with|range)) (.*)` $text "${1}\n${2}" }}{{ end }}
{{- $_ := set $.annotations $key $text }}
{{- end }}
{{- end }}
{{- end }}
