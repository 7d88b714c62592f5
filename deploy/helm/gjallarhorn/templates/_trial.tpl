{{/*
A chart before 0.4.0 cannot replace a router's pod that is stuck, so the revert of a bad upgrade from it would leave the router dead. This
upgrade therefore tries the image, the Secrets and the `config` in a Job, and changes nothing if that fails. Argo CD has no `lookup`.
*/}}
{{- define "gjallarhorn.trial" -}}
{{- $root := .root }}
{{- $repair := include "gjallarhorn.name" (dict "root" $root "component" "repair") }}
{{- if and $root.Release.IsUpgrade (not (include "gjallarhorn.hasOldImage" $root)) }}
{{- $running := lookup "apps/v1" "StatefulSet" $root.Release.Namespace (include "gjallarhorn.name" .) }}
{{- if and $running (not (lookup "apps/v1" "Deployment" $root.Release.Namespace $repair)) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "gjallarhorn.name" (dict "root" $root "component" (replace "router" "trial" .component)) }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 100
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      annotations:
        router.yaml: {{ toYaml .config | quote }}
    spec:
      {{- include "gjallarhorn.pod" . | nindent 6 }}
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: trial
          {{- include "gjallarhorn.image" . | nindent 10 }}
          args: [check, --offline, --allow-unauthenticated{{ include "gjallarhorn.webFlag" $root }}]
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          resources: {{- toYaml .values.resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/gjallarhorn/router.yaml, subPath: router.yaml, readOnly: true}
            - {name: state, mountPath: /var/lib/gjallarhorn-router}
            {{- include "gjallarhorn.secretMounts" .secrets | nindent 12 }}
      volumes:
        - {name: config, downwardAPI: {items: [{path: router.yaml, fieldRef: {fieldPath: "metadata.annotations['router.yaml']"}}]}}
        - {name: state, emptyDir: {}}
        {{- include "gjallarhorn.secretVolumes" .secrets | nindent 8 }}
{{- end }}
{{- end }}
{{- end }}
