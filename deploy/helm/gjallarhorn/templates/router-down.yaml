{{- /* Alertmanager itself tells Discord of a router that is down. The operator adds this route before the owner's. */}}
{{- if include "gjallarhorn.hasRouterDown" . }}
{{- $scope := dict "root" . "component" "router-down" }}
{{- $stack := include "gjallarhorn.stack" . | fromYaml }}
{{- /* The texts are those of the receiver in the values for the stack. */}}
{{- $receiver := first (.Files.Get "files/microk8s-values.yaml" | fromYaml).alertmanager.config.receivers }}
{{- $slack := first $receiver.slack_configs }}
{{- $url := dict "name" .Values.discordSecret "key" .Values.discordSlackKey }}
{{- $config := merge (dict "apiURL" $url "sendResolved" true "titleLink" $slack.title_link) (pick $slack "username" "title" "color" "text") }}
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata:
  name: {{ include "gjallarhorn.name" $scope }}
  labels: {{- merge (dict) $stack.labels (include "gjallarhorn.labels" $scope | fromYaml) | toYaml | nindent 4 }}
spec:
  route:
    receiver: {{ $receiver.name }}
    matchers: [{name: alertname, matchType: "=", value: RouterDown}]
    groupBy: [alertname]
    groupWait: 1s
    groupInterval: 1m
    repeatInterval: 4h
  receivers:
    - name: {{ $receiver.name }}
      slackConfigs: {{- list $config | toYaml | nindent 8 }}
{{- end }}
