{{- with .Values.backup.veleroVerify }}
{{- if .secrets }}
{{- $values := . }}
{{- $scope := dict "root" $ "component" "velero-verify" "values" $values }}
{{- $name := include "gjallarhorn.name" $scope | trunc 52 | trimSuffix "-" }}
{{- $secrets := append .secrets "velero-repo-credentials" | uniq }}
{{- $metadata := dict "name" $name "namespace" $values.namespace "labels" (include "gjallarhorn.labels" $scope | fromYaml) }}
# It runs in Velero's namespace, because the Secrets are there.
apiVersion: v1
kind: ServiceAccount
metadata: {{- toYaml $metadata | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- toYaml $metadata | nindent 2 }}
rules:
  - {apiGroups: [velero.io], resources: [backups, backupstoragelocations, podvolumebackups, datauploads], verbs: [get, list]}
  - {apiGroups: [velero.io], resources: [backuprepositories], verbs: [get, list, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ $values.namespace }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- toYaml $metadata | nindent 2 }}
data:
  velero-verify.sh: |
    {{- $.Files.Get "files/velero-verify.sh" | trim | nindent 4 }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {{- toYaml (merge (dict "labels" (dict "gjallarhorn/verifies" "Repositories")) $metadata) | nindent 2 }}
spec:
  schedule: {{ quote $values.schedule }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A node may restart during the first try.
      backoffLimit: 1
      activeDeadlineSeconds: 72000
      template:
        metadata:
          labels: {{- include "gjallarhorn.podLabels" $scope | nindent 12 }}
        spec:
          {{- include "gjallarhorn.pod" $scope | nindent 10 }}
          restartPolicy: Never
          serviceAccountName: {{ $name }}
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            runAsGroup: 65534
            fsGroup: 65534
            seccompProfile: {type: RuntimeDefault}
          initContainers:
            # The image of kopia lacks it.
            - name: kubectl
              image: {{ $values.kubectlImage }}
              command: [sh, -ec, 'cp "$(command -v kubectl)" /work/']
              securityContext: &closed {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
              volumeMounts: [{name: work, mountPath: /work}]
          containers:
            - name: verify
              image: {{ $values.image }}
              command: [sh, /script/velero-verify.sh, {{ quote $values.percent }}, {{ quote (first .secrets) }}]
              env:
                - {name: HOME, value: /work}
                - {name: TMPDIR, value: /work}
                - {name: GOMEMLIMIT, value: 300MiB}
                - {name: PATH, value: "/work:/usr/local/bin:/usr/bin:/bin"}
              securityContext: *closed
              {{- $resources := deepCopy ($values.resources | default dict) }}
              {{- /* Values that ask for other memory have their own limit or none: ours could be below their request. */}}
              {{- if eq (dig "requests" "memory" "256Mi" $resources | toString) "256Mi" }}
              {{- $resources = merge $resources (dict "limits" (dict "memory" "1Gi")) }}
              {{- end }}
              resources: {{- toYaml $resources | nindent 16 }}
              volumeMounts:
                - {name: work, mountPath: /work}
                - {name: script, mountPath: /script}
                {{- include "gjallarhorn.secretMounts" $secrets | nindent 16 }}
          volumes:
            # All that kopia reads passes through its cache, and would wear out an SD card.
            - {name: work, emptyDir: {medium: Memory, sizeLimit: 512Mi}}
            - {name: script, configMap: {name: {{ $name }}}}
            {{- include "gjallarhorn.secretVolumes" $secrets | nindent 12 }}
{{- end }}
{{- end }}
