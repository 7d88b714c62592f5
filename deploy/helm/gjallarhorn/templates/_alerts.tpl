{{/*
Reads `monitoring.rules.alerts`, as the router reads alerts.yaml (its folder `alerts`, and `settings.rs` of common/rules). A template
returns its result as text, or puts it into the dictionary `into`. A value of null is left out, as everywhere in Helm.
*/}}

{{- define "gjallarhorn.alerts.fail" }}{{ fail (print "monitoring.rules.alerts: " .) }}{{ end }}

{{/* " Did you mean …?" for `name` among `known`, by the pairs of letters that they share. */}}
{{- define "gjallarhorn.alerts.suggestion" }}
{{- $name := lower .name | trunc 100 }}
{{- $best := "" }}{{ $highest := 54 }}
{{- range $other := .known }}
{{- $shared := 0 }}
{{- range $at := until (max 0 (sub (len $name) 1) | int) }}
{{- if contains (substr $at (add $at 2 | int) $name) (lower $other) }}{{ $shared = add1 $shared }}{{ end }}
{{- end }}
{{- $score := div (mul 200 $shared) (max 1 (add (len $name) (len $other) -2)) }}
{{- if gt $score $highest }}{{ $best = $other }}{{ $highest = $score }}{{ end }}
{{- end }}
{{- with $best }} Did you mean `{{ . }}`?{{ end }}
{{- end }}

{{/* A value as text. Helm would write a large number with an exponent. */}}
{{- define "gjallarhorn.alerts.text" }}{{ if kindIs "string" . }}{{ trim . }}{{ else }}{{ toJson . }}{{ end }}{{ end }}

{{/* "on", "off" or nothing. */}}
{{- define "gjallarhorn.alerts.switch" }}
{{- if has (lower .text) .alert.typed.enabled }}on{{ else if has (lower .text) .alert.typed.disabled }}off{{ end }}
{{- end }}

{{/* The `text` of a `number` without its unit. `what` names it. */}}
{{- define "gjallarhorn.alerts.number" }}
{{- $number := .number }}
{{- $digits := regexReplaceAll (printf " *(%s)$" (join "|" $number.suffixes)) (lower .text) "" }}
{{- $value := ternary (float64 $digits) -1.0 (regexMatch `^([0-9]+\.?[0-9]*|\.[0-9]+)$` $digits) }}
{{- if or (lt $value $number.min) (gt $value $number.max) (and $number.whole (ne $value (floor $value))) }}
{{- $percent := round (mulf $value 100) 0 }}
{{- $hint := "" }}
{{- if and (hasPrefix "%" $number.unit) (ge $percent $number.min) (le $percent $number.max) }}
{{- $hint = printf " For %v %%, write %v." $percent $percent }}
{{- end }}
{{- include "gjallarhorn.alerts.fail" (printf "%s cannot be `%s`: it is a %snumber from %s to %s, by default %s %s.%s" .what .text
      (ternary "whole " "" $number.whole) (toJson $number.min) (toJson $number.max) (toJson $number.default) $number.unit $hint) }}
{{- end }}
{{- toJson $value }}
{{- end }}

{{/* The seconds of the waiting time `text` of the alert `name`. */}}
{{- define "gjallarhorn.alerts.wait" }}
{{- $typed := .alert.typed }}
{{- $text := get $typed.named_times (lower .text) | default (lower .text) }}
{{- $text = regexReplaceAll `([a-z])[, ]+(and )?|[\s\pZ]` $text "${1}" }}
{{- $parts := regexFindAll `([0-9]*\.?[0-9]+|[0-9]*,[0-9]{1,2})[a-z]+` $text -1 }}
{{- $seconds := 0.0 }}
{{- /* A capital M may mean months, if it stands alone or before a larger unit. */}}
{{- $valid := and $parts (eq (join "" $parts) $text) (not (regexMatch `^\PL*M$|M\PL+(and\PL+)?[hdwyHDWY]` .text)) }}
{{- range $parts }}
{{- $unit := get $typed.milliseconds (regexFind "[a-z]+" .) | default 0 }}
{{- $valid = and $valid $unit }}
{{- $seconds = addf $seconds (divf (mulf (regexFind "[0-9.,]+" . | replace "," ".") $unit | floor) 1000) }}
{{- end }}
{{- if or (not $valid) (gt $seconds $typed.max_wait) (ne $seconds (floor $seconds)) }}
{{- include "gjallarhorn.alerts.fail"
      (printf "`for` of %s cannot be `%s`: it is a time from 0s to 30d with its unit, such as 30m or 2h." .name .text) }}
{{- end }}
{{- toJson $seconds }}
{{- end }}

{{/* Puts the `text` of a `key` into `into`. Numbers have their own names there. */}}
{{- define "gjallarhorn.alerts.value" }}
{{- $switch := include "gjallarhorn.alerts.switch" . }}
{{- if eq .key "enabled" }}
{{- if not $switch }}
{{- include "gjallarhorn.alerts.fail" (printf "`enabled` of %s cannot be `%s`: it is true or false." .name .text) }}
{{- else if and (eq $switch "off") .alert.needed }}
{{- include "gjallarhorn.alerts.fail" (printf "%s cannot be off: %s. Give it `severity: info`." .name .alert.needed) }}
{{- else if and (eq $switch "on") .isUnlabelled }}
{{- include "gjallarhorn.alerts.fail"
      (printf "%s cannot be on for one thing, because no label of the alert names it. Switch the others off." .name) }}
{{- end }}
{{- $_ := set .into "enabled" $switch }}
{{- else if eq .key "count" }}
{{- if not (regexMatch "^([1-9][0-9]{0,8}|1000000000)$" .text) }}
{{- include "gjallarhorn.alerts.fail" (printf "the count of %s cannot be `%s`: it is a whole number from 1 to 1000000000, which the page of the alert shows."
      .name .text) }}
{{- end }}
{{- $_ := set .into "count" .text }}
{{- else if eq .key "for" }}
{{- $_ := set .into "for" (include "gjallarhorn.alerts.wait" .) }}
{{- else if eq .key "severity" }}
{{- $known := .alert.typed.severities }}
{{- if not (has (lower .text) $known) }}
{{- $hint := include "gjallarhorn.alerts.suggestion" (dict "name" .text "known" $known) }}
{{- if or (eq $switch "off") (eq .text "none") }}{{ $hint = " To switch it off, write `enabled: false`." }}{{ end }}
{{- include "gjallarhorn.alerts.fail" (printf "`severity` of %s cannot be `%s`: it is critical, warning or info.%s" .name .text $hint) }}
{{- end }}
{{- $_ := set .into "severity" (lower .text) }}
{{- else }}
{{- $what := printf "%s of %s" (ternary "the threshold" (printf "`%s`" .key) (eq .key (.alert.threshold | default ""))) .name }}
{{- $_ := set .into .key (include "gjallarhorn.alerts.number" (dict "what" $what "text" .text "number" (get .alert.numbers .key))) }}
{{- end }}
{{- end }}

{{/* The name of the number that `threshold` means. */}}
{{- define "gjallarhorn.alerts.threshold" }}
{{- if not .alert.threshold }}
{{- $numbers := list }}
{{- range $key, $number := .alert.numbers }}
{{- $numbers = append $numbers (printf "`%s: %s` (%s)" $key (toJson $number.default) $number.unit) }}
{{- end }}
{{- $has := ternary "no threshold" (print "no single threshold, but " (join ", " $numbers)) (empty $numbers) }}
{{- include "gjallarhorn.alerts.fail" (printf "%s has %s.%s" .name $has (ternary "" (printf " %v." .alert.hint) (empty .alert.hint))) }}
{{- end }}
{{- .alert.threshold }}
{{- end }}

{{/* Puts the setting `given` of an alert into `into`: `values`, `hosts`, `subjects` and `things`. `level` is alert, host, subject or thing. */}}
{{- define "gjallarhorn.alerts.setting" }}
{{- $name := .name }}{{ $alert := .alert }}{{ $given := .given }}
{{- $values := dict }}
{{- $_ := merge .into (dict "hosts" dict "subjects" dict "things" dict) }}{{ $_ = set .into "values" $values }}
{{- $takesCount := and (eq .level "thing") (hasKey ($alert.thing | default dict) "count") }}
{{- $isUnlabelled := and (eq .level "thing") (not ($alert.thing).labelled) }}
{{- $share := ternary ($alert.thing).threshold nil (eq .level "thing") }}
{{- $keys := concat (ternary list (list "threshold") (empty (or $alert.threshold $share))) (keys ($alert.numbers | default dict) | sortAlpha)
      (ternary (list "count") list $takesCount) (ternary list (list "for" "severity") $isUnlabelled) (list "enabled") }}
{{- if and $alert.host_label (eq .level "alert") }}{{ $keys = append $keys "hosts" }}{{ end }}
{{- if and $alert.subject (has .level (list "alert" "host")) }}{{ $keys = append $keys (print $alert.subject.kind "s") }}{{ end }}
{{- if and $alert.thing (has .level (list "alert" "host")) }}{{ $keys = append $keys $alert.thing.key }}{{ end }}
{{- $advice := printf "Write `on`, `off`, or some of these keys below it: %s." (join ", " $keys) }}
{{- if not (kindIs "map" $given) }}
{{- $text := include "gjallarhorn.alerts.text" $given }}
{{- if include "gjallarhorn.alerts.switch" (dict "text" $text "alert" $alert) }}{{ $given = dict "enabled" $text }}
{{- else if regexMatch "^[0-9]" $text }}{{ $given = dict "threshold" $text }}
{{- else }}{{ include "gjallarhorn.alerts.fail" (printf "`%s` is no setting of %s. %s" $text $name $advice) }}
{{- end }}
{{- else if not $given }}
{{- include "gjallarhorn.alerts.fail" (printf "a setting of %s is empty. %s" $name $advice) }}
{{- end }}
{{- $seen := list }}
{{- range $written, $value := $given }}
{{- if not (kindIs "invalid" $value) }}
{{- $key := lower $written | replace "-" "_" }}
{{- $isScope := has $key (concat (list "hosts" "pools" "backups") $alert.typed.things) }}
{{- if and (eq $key "threshold") $takesCount }}{{ $key = "count" }}
{{- else if and (eq $key "threshold") (not $share) }}{{ $key = include "gjallarhorn.alerts.threshold" $ }}{{ end }}
{{- if has $key $seen }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` of %s is given twice. Put its settings in one place." $key $name) }}
{{- else if and (not (has $key $keys)) $isScope (eq $.level "alert") }}
{{- include "gjallarhorn.alerts.fail" (printf "%s cannot be set for single %s. Known here: %s." $name $key (join ", " $keys)) }}
{{- else if and $isUnlabelled (has $key (list "for" "severity")) }}
{{- include "gjallarhorn.alerts.fail"
      (printf "`%s` of %s cannot be set for one thing, because no label of the alert names it. Set it for its host." $key $name) }}
{{- else if not (has $key $keys) }}
{{- include "gjallarhorn.alerts.fail" (printf "unknown key `%s` for %s. Known here: %s.%s" $written $name (join ", " $keys)
      (include "gjallarhorn.alerts.suggestion" (dict "name" $written "known" $keys))) }}
{{- else if eq $key "threshold" }}
{{- include "gjallarhorn.alerts.value" (dict "name" $name "alert" $alert "key" $share.used "text" (include "gjallarhorn.alerts.text" $value) "into" $values) }}
{{- $_ := set $values $share.free (sub 100 (get $values $share.used) | toString) }}
{{- else if has $key $alert.typed.things }}
{{- include "gjallarhorn.things.read" (dict "name" $name "alert" $alert "given" $value "into" $.into.things) }}
{{- else if $isScope }}
{{- include "gjallarhorn.alerts.exceptions" (dict "name" $name "alert" $alert "given" $value "kind" (trimSuffix "s" $key)
      "into" (get $.into (ternary "hosts" "subjects" (eq $key "hosts")))) }}
{{- else }}
{{- include "gjallarhorn.alerts.value"
      (dict "name" $name "alert" $alert "key" $key "text" (include "gjallarhorn.alerts.text" $value) "isUnlabelled" $isUnlabelled "into" $values) }}
{{- end }}
{{- $seen = append $seen $key }}
{{- end }}
{{- end }}
{{- end }}

{{/* Puts the settings `given` for things of a `kind` (host, pool or backup) into `into`, by their names. */}}
{{- define "gjallarhorn.alerts.exceptions" }}
{{- if not (kindIs "map" .given) }}
{{- include "gjallarhorn.alerts.fail" (printf "`%ss` of %s needs names with their settings, such as `%ss: {NAME: off}`." .kind .name .kind) }}
{{- end }}
{{- $isHost := eq .kind "host" }}
{{- range $written, $given := .given }}
{{- if not (kindIs "invalid" $given) }}
{{- $one := trim $written }}
{{- $pattern := ternary `^[A-Za-z0-9._:\[\]-]{1,253}$` `^[\pL\pN [:punct:]]{1,253}$` $isHost }}
{{- if or (not (regexMatch $pattern $one)) (regexMatch "[*?|,]" $one) }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` is not the name of one %s. Give each its own line; patterns do not work." $one $.kind) }}
{{- else if and (eq $.kind "pool") (contains "/" $one) }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` is not a pool. For the pool of one host, write `pools` below that host." $one) }}
{{- else if has $one (list "threshold" "for" "severity" "enabled") }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` belongs below the name of a %s." $one $.kind) }}
{{- else if has $one (list "true" "false") }}
{{- include "gjallarhorn.alerts.fail" (printf "Helm has read the name of a %s as `%s`. Put it in quotes." $.kind $one) }}
{{- end }}
{{- range $other, $_ := $.into }}
{{- $includes := or (regexMatch (printf "(?i)^%s([.:]|$)" (regexQuoteMeta $other)) $one)
      (regexMatch (printf "(?i)^%s([.:]|$)" (regexQuoteMeta $one)) $other) }}
{{- if or (eq $one $other) (and $isHost $includes) }}
{{- include "gjallarhorn.alerts.fail" (printf "`%s` and `%s` are the same %s. Put its settings in one place." $other $one $.kind) }}
{{- end }}
{{- end }}
{{- $setting := dict }}
{{- include "gjallarhorn.alerts.setting"
      (dict "name" $.name "alert" $.alert "given" $given "level" (ternary "host" "subject" $isHost) "into" $setting) }}
{{- $_ := set $.into $one $setting }}
{{- end }}
{{- end }}
{{- end }}

{{/*
Puts the `cases` of an alert into `into`. Each has `host`, `subject` and `thing` (empty for all others), the names of those that have cases of
their own, the most specific `values`, and `on`. `included` says whether the alert is on without a setting.
*/}}
{{- define "gjallarhorn.alerts.cases" }}
{{- $all := .setting }}
{{- $nothing := dict "values" dict "subjects" dict "things" dict "own" list }}
{{- include "gjallarhorn.things.sort" (dict "name" .name "all" $all) }}
{{- $cases := list }}{{ $isOn := false }}{{ $isUnsaid := false }}
{{- $hosts := list }}
{{- range $host, $one := $all.hosts }}{{ if or $one.values $one.subjects $one.own (not $one.things) }}{{ $hosts = append $hosts $host }}{{ end }}{{ end }}
{{- range $host := append $hosts "" }}
{{- $ofHost := get $all.hosts $host | default $nothing }}
{{- $subjects := keys $all.subjects $ofHost.subjects | uniq | sortAlpha }}
{{- $things := concat $all.own $ofHost.own | uniq | sortAlpha }}
{{- range $subject := append $subjects "" }}
{{- range $thing := append $things "" }}
{{- $values := dict }}{{ $except := list }}
{{- range without $things $thing }}{{ if include "gjallarhorn.things.names" (list $thing .) }}{{ $except = append $except . }}{{ end }}{{ end }}
{{- range compact (list $all $ofHost (get $all.subjects $subject) (get $ofHost.subjects $subject) (get $all.things $thing) (get $ofHost.things $thing)) }}
{{- range $key, $value := .values }}{{ $_ := set $values $key $value }}{{ end }}
{{- end }}
{{- $changes := not (empty (omit $values "enabled" "count")) }}
{{- $on := ternary (eq (get $values "enabled") "on") (or $.included $changes) (hasKey $values "enabled") }}
{{- $isOn = or $isOn $on }}{{ $isUnsaid = or $isUnsaid (not (hasKey $values "enabled")) }}
{{- $cases = append $cases
      (dict "host" $host "hosts" $hosts "subject" $subject "subjects" $subjects "thing" $thing "things" $things "except" $except
        "values" $values "changes" $changes "on" $on) }}
{{- if gt (len $cases) 100 }}
{{- include "gjallarhorn.alerts.fail" (printf "%s has more than 100 combinations of hosts, pools, backups and things." $.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if and .isSet $isUnsaid (not $isOn) }}
{{- include "gjallarhorn.alerts.fail" (printf "%s is not on anywhere, so its exceptions change nothing. Add `enabled: true` to it." .name) }}
{{- end }}
{{- $_ := set .into "cases" $cases }}
{{- end }}

{{/* Puts the `paths` of the rule files into `into`, and in `changed` the alerts that differ from their plain rules, with their cases. */}}
{{- define "gjallarhorn.alerts" }}
{{- $rules := .root.Values.monitoring.rules }}
{{- $paths := list }}
{{- range $path, $_ := .root.Subcharts.content.Files.Glob "files/rules/*.yaml" }}{{ $paths = append $paths $path }}{{ end }}
{{- if not $paths }}
{{- fail "the chart has no alert rules, because its symbolic links are missing. Install the chart that `make push` has pushed" }}
{{- end }}
{{- /* kube-prometheus-stack has its own rules for what kubernetes and watchers are about. */}}
{{- range $path, $_ := .root.Subcharts.content.Files.Glob "files/house-rules/*.yaml" }}
{{- if not (has (base $path) (list "hosts.yaml" "kubernetes.yaml" "watchers.yaml")) }}{{ $paths = append $paths $path }}{{ end }}
{{- end }}
{{- range $key := list "other_exporters" "optional" }}
{{- $set := replace "other_exporters" "house" $key }}
{{- $files := get $rules $key | default list }}
{{- range $file := ternary (list $files) $files (kindIs "string" $files) }}
{{- range $path, $_ := $.root.Subcharts.content.Files.Glob (printf "files/%s-rules/%s.yaml" $set (ternary "*" $file (eq $file "all"))) }}
{{- $paths = append $paths $path | uniq }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Without PodMonitors, another Prometheus watches the hosts. This one would report their faults a second time. */}}
{{- if and (not .root.Values.monitoring.podMonitors) (not (has "files/house-rules/hosts.yaml" $paths)) }}
{{- $paths = without $paths "files/rules/host-health.yaml" }}
{{- end }}
{{- $included := $paths }}{{ $changed := dict }}{{ $settings := dict }}
{{- $file := ternary "alerts: {}" (.root.Subcharts.content.Files.Get "files/catalogue.yaml") (empty $rules.alerts) | fromYaml }}
{{- $catalogue := $file.alerts }}
{{- range $name, $alert := $catalogue }}
{{- $_ := set $alert "typed" $file.typed }}
{{- $_ := set $alert "path" (printf "files/%srules/%s.yaml" (ternary "" (print $alert.set "-") (eq $alert.set "essential")) $alert.file) }}
{{- end }}
{{- range $name, $given := $rules.alerts }}
{{- if not (kindIs "invalid" $given) }}
{{- $alert := get $catalogue $name }}
{{- if not $alert }}
{{- include "gjallarhorn.alerts.fail" (printf "there is no alert `%s`.%s `gjallarhorn-router alerts` lists them." $name
      (include "gjallarhorn.alerts.suggestion" (dict "name" $name "known" (keys $catalogue | sortAlpha)))) }}
{{- else if $alert.fixed }}
{{- include "gjallarhorn.alerts.fail" (printf "%s has no settings: %s." $name $alert.fixed) }}
{{- else if has $name ($rules.disabled | default list) }}
{{- include "gjallarhorn.alerts.fail" (printf "%s has no rules. Take it out of `monitoring.rules.disabled`." $name) }}
{{- end }}
{{- $_ := set $settings $name dict }}
{{- include "gjallarhorn.alerts.setting" (dict "name" $name "alert" $alert "given" $given "level" "alert" "into" (get $settings $name)) }}
{{- $paths = append $paths $alert.path }}
{{- end }}
{{- end }}
{{- range $name, $alert := $catalogue }}
{{- if has $alert.path $paths }}
{{- $setting := get $settings $name | default (dict "values" dict "hosts" dict "subjects" dict "things" dict) }}
{{- include "gjallarhorn.alerts.cases"
      (dict "name" $name "setting" $setting "isSet" (hasKey $settings $name) "included" (has $alert.path $included) "into" $alert) }}
{{- $first := first $alert.cases }}
{{- if $alert.thing }}{{ include "gjallarhorn.accepted" (dict "name" $name "alert" $alert "all" $setting) }}{{ end }}
{{- if or $alert.accepted (gt (len $alert.cases) 1) (not $first.on) $first.changes }}{{ $_ := set $changed $name $alert }}{{ end }}
{{- end }}
{{- end }}
{{- $_ := set .into "paths" (uniq $paths) }}{{ $_ = set .into "changed" $changed }}
{{- end }}
