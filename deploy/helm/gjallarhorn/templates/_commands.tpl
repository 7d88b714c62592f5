{{/*
Alerts and runbooks name the commands of the Debian packages. This is the list of what replaces them here: pairs of texts, applied from
the first to the last. Helm applies it to the rules, and the router to its runbooks and its own alerts. What is needed to repair
Kubernetes must not use kubectl.
*/}}
{{- define "gjallarhorn.commands" -}}
{{- if .Values.chartCommands }}
{{- $prefix := include "gjallarhorn.name" (dict "root" . "component" "") }}
{{- $kubectl := printf "kubectl -n %s" .Release.Namespace }}
{{- /* The certificate does not name localhost. curl asks for the password. */}}
{{- $local := ternary "localhost" "-ku prometheus https://localhost" (empty .Values.web.secret) }}
{{- $here := "--field-selector spec.nodeName=HOST" }}
{{- $exporter := printf "-l app.kubernetes.io/component=exporter %s" $here }}

{{- if .Values.quorum.enabled }}
- [gjallarhorn-exporter explain quorum, "curl {{ $local }}:19137/explain/quorum"]
{{- $ask := printf "-G %s:19137/v1/safe-to-stop -d node=" $local }}
- ["gjallarhorn-exporter safe-to-stop --wait ", "curl --fail-with-body --retry 180 --retry-delay 5 --retry-all-errors {{ $ask }}"]
- ["gjallarhorn-exporter safe-to-stop ", "curl --fail-with-body {{ $ask }}"]
{{- end }}

{{- if .Values.backup.enabled }}
{{- $ofPod := printf "%s exec deploy/%sbackup -- /gjallarhorn-exporter --role backup explain" $kubectl $prefix }}
{{- /* The exporter of a node judges its own datasets and copies. A runbook cannot know which of the two has the alert. */}}
{{- $ofBoth := ternary (printf "(curl -s %s:19134/explain/backup; %s)" $local $ofPod) $ofPod (not (empty .Values.exporter.enabled)) }}
- [sudo gjallarhorn-exporter explain backup, gjallarhorn-exporter explain backup]
- [gjallarhorn-exporter explain backup, "{{ $ofBoth }}"]
- [journalctl -u gjallarhorn-exporter | grep, "{{ $kubectl }} logs deploy/{{ $prefix }}backup | grep"]
- ["grep -A5 'backup:' /etc/gjallarhorn/exporter.yaml", "{{ $kubectl }} describe configmap {{ $prefix }}backup"]
{{- end }}

{{- if .Values.exporter.enabled }}
- ["gjallarhorn-exporter explain ", "curl {{ $local }}:19134/explain/"]
- [gjallarhorn-exporter discover, "{{ $kubectl }} exec $({{ $kubectl }} get pods -o name {{ $exporter }}) -- /gjallarhorn-exporter discover --root /host"]
- [journalctl -u gjallarhorn-exporter -n, "sudo tail /var/log/containers/{{ $prefix }}* -n"]
- [sudo gjallarhorn-exporter check, "sudo tail /var/log/containers/{{ $prefix }}* -n 20"]
- ["run there: `systemctl status gjallarhorn", "run `systemctl status gjallarhorn"]
- [systemctl status gjallarhorn-exporter, "{{ $kubectl }} get pods -o wide"]
- [systemctl start gjallarhorn-exporter, "{{ $kubectl }} get pods {{ $here }}"]
- [systemctl restart gjallarhorn-exporter, "{{ $kubectl }} delete pod {{ $exporter }}"]
{{- end }}

{{- if .Values.router.enabled }}
{{- /* A changed file comes with a new pod, and the router itself tries a Secret again. */}}
- ["Correct it, then `sudo systemctl reload gjallarhorn-router`", "Correct the chart's values or the Secret, or revert the commit"]
- ["Apply the file: sudo systemctl reload gjallarhorn-router", "See why: gjallarhorn-router check"]
- [sudo gjallarhorn-router, gjallarhorn-router]
{{- /* A procedure for clusters has the chart's form already, which would be wrapped once more. */}}
- [kubectl -n gjallarhorn exec gjallarhorn-router-0 -- /gjallarhorn-router, gjallarhorn-router]
- [gjallarhorn-router check --config FILE, gjallarhorn-router check]
- ["gjallarhorn-router check --alertmanager http://localhost:9093", gjallarhorn-router check]
- ["Set `alertmanagers`, or use --alertmanager", "Set `monitoring.namespace` in the chart's values"]
- ["Set `prometheus`, or use --prometheus", "Set `monitoring.namespace` in the chart's values"]
{{- range list "check" "close" "explain" "login" "maintenance" "send-test" }}
- [gjallarhorn-router {{ . }}, "{{ $kubectl }} exec {{ $prefix }}router-0 -- /gjallarhorn-router {{ . }}{{ include "gjallarhorn.webFlag" $ | trimPrefix "," }}"]
{{- end }}
- [journalctl -u gjallarhorn-router -n, "sudo tail /var/log/containers/{{ $prefix }}router-* -n"]
- [systemctl status gjallarhorn-router, "{{ $kubectl }} get pods -o wide"]
- ["curl -s http://localhost:19193/-/ready", "{{ $kubectl }} get pods -o wide"]
- [systemctl start gjallarhorn-router, "{{ $kubectl }} describe pod {{ $prefix }}router"]
- [systemctl reload gjallarhorn-router, "{{ $kubectl }} delete pod {{ $prefix }}router-0 && {{ $kubectl }} rollout status sts/{{ $prefix }}router"]
- [df -h /var/lib/gjallarhorn-router, df -h]
{{- end }}

{{- if .Values.monitoring.enabled }}
{{- /* Argo CD and Kustomize cannot look up the namespace, so the command does. */}}
{{- $logs := "kubectl -n $(kubectl get prometheus -A -o jsonpath='{.items[0].metadata.namespace}') logs -l app.kubernetes.io/name" }}
- [journalctl -u prometheus-alertmanager -n, "{{ $logs }}=alertmanager --tail"]
- [journalctl -u prometheus -n, "{{ $logs }}=prometheus --tail"]
{{- /* The quote ends the name. prometheus-ipmi-exporter is a service of the host. */}}
- ["journalctl -u prometheus`", "{{ $logs }}=prometheus --tail 200`"]
- [amtool check-config /etc/prometheus/alertmanager.yml, "{{ $logs }}=alertmanager"]
- [promtool check config /etc/prometheus/prometheus.yml, "{{ $logs }}=prometheus"]
- [systemctl status prometheus-alertmanager, kubectl get pods -A -o wide -l app.kubernetes.io/name=alertmanager]
- [systemctl status prometheus, kubectl get pods -A -o wide -l app.kubernetes.io/name=prometheus]
- [Check prometheus.yml, Check the PodMonitor]
{{- end }}

{{- /* The sudo of a replaced command is left over. Root has no kubeconfig. */}}
{{- if or .Values.backup.enabled .Values.exporter.enabled .Values.router.enabled .Values.monitoring.enabled }}
- [sudo kubectl -n, kubectl -n]
- [sudo kubectl get pods -A, kubectl get pods -A]
- [sudo sudo, sudo]
{{- end }}
{{- end }}
{{- end }}

{{/* Replaces the `commands` in the annotations of a `rule`. `quote` is the pipeline that quotes a name. */}}
{{- define "gjallarhorn.replaceCommands" -}}
{{- range $key, $text := pick (.rule.annotations | default dict) "summary" "action" "description" }}
{{- /* The roles run in different pods, so Prometheus has to choose. */}}
{{- $explain := "gjallarhorn-exporter explain" }}
{{- $any := print $explain " {{$labels.role}}" }}
{{- if $.commands }}
{{- $text = replace $any (printf `{{ if eq $labels.role "quorum" }}%s quorum{{ else }}%s{{ end }}` $explain $any) $text }}
{{- end }}
{{- range $.commands }}
{{- $new := last . | replace "=HOST" (printf "={{$labels.instance|%s}}" $.quote) }}
{{- /* An alert knows which exporter it comes from. */}}
{{- if hasPrefix "(" $new }}
{{- $new = regexReplaceAll `^\((curl) -s (.*); (kubectl .*)\)$` $new
      (ternary "$3" `{{ if eq $$labels.job "gjallarhorn-exporter-backup" }}$3{{ else }}$1 $2{{ end }}` (eq $key "summary")) }}
{{- end }}
{{- /* A summary has to fit on a lock screen. */}}
{{- if and (eq $key "summary") (hasPrefix "kubectl" $new) }}{{ $new = "the runbook's command" }}{{ end }}
{{- $text = replace (first .) $new $text }}
{{- end }}
{{- $_ := set $.rule.annotations $key (replace "sudo the runbook's" "the runbook's" $text) }}
{{- end }}
{{- end }}
