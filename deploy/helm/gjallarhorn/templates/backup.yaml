{{- with .Values.backup }}
{{- if .enabled }}
{{- $scope := dict "root" $ "component" "backup" "program" "gjallarhorn-exporter" "values" . }}
{{- $secrets := concat .secrets (compact (list $.Values.web.secret)) | uniq }}
{{- $name := include "gjallarhorn.name" $scope }}
{{- if and .hostNetwork (not .nodeSelector) }}
{{- fail "backup.hostNetwork needs backup.nodeSelector, such as {kubernetes.io/hostname: pi-5}: Prometheus looks for the pod on one node" }}
{{- end }}
{{- /* A claim follows the pod, or keeps it on its node. Without the router, the cluster may have no storage class. */}}
{{- $hasClaim := or $.Values.router.enabled .storageClassName }}
{{- if $hasClaim }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .storageClassName | default $.Values.router.storage.className }}
  storageClassName: {{ . }}
  {{- end }}
  resources: {requests: {storage: 1Gi}}
---
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
automountServiceAccountToken: false
---
# Only lists of these kinds, and no Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $.Release.Namespace }}-{{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
rules:
  - apiGroups: [velero.io]
    resources: [schedules, backups, backupstoragelocations, backuprepositories, podvolumebackups, datauploads]
    verbs: [get, list]
  - apiGroups: [batch]
    resources: [cronjobs, jobs]
    verbs: [get, list]
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [persistentvolumeclaims, persistentvolumes]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $.Release.Namespace }}-{{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $.Release.Namespace }}-{{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ $.Release.Namespace }}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
data:
  exporter.yaml: |
    {{- toYaml (dict "backup" .config) | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  replicas: 1
  # Two at the same time would report every backup twice.
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "gjallarhorn.selector" $scope | nindent 6 }}
  template:
    metadata:
      labels: {{- include "gjallarhorn.podLabels" $scope | nindent 8 }}
      annotations:
        checksum/config: {{ toYaml .config | sha256sum }}
        {{- include "gjallarhorn.imageChecksum" $scope }}
    spec:
      {{- include "gjallarhorn.pod" $scope | nindent 6 }}
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: true
      {{- if .hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      {{- if not $hasClaim }}
      {{- include "gjallarhorn.ownState" $scope | nindent 6 }}
      {{- end }}
      containers:
        - name: backup
          {{- include "gjallarhorn.container" $scope | nindent 10 }}
          args: [serve, --role, backup{{ include "gjallarhorn.webFlag" $ }}]
          ports: [{name: http, containerPort: 19138}]
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources: {{- toYaml .resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/gjallarhorn/exporter.yaml, subPath: exporter.yaml, readOnly: true}
            - {name: state, mountPath: /var/lib/gjallarhorn}
            {{- include "gjallarhorn.secretMounts" $secrets | nindent 12 }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        {{- if $hasClaim }}
        - {name: state, persistentVolumeClaim: {claimName: {{ $name }}}}
        {{- else }}
        - {name: state, hostPath: {path: /var/lib/gjallarhorn-backup, type: DirectoryOrCreate}}
        {{- end }}
        {{- /* A Secret that is gone makes its backup unreadable, and must not stop the watching of the others. */}}
        {{- range $secrets }}
        - name: secret-{{ . }}
          secret: {secretName: {{ . }}, defaultMode: 0440, optional: {{ ne . (toString $.Values.web.secret) }}}
        {{- end }}
{{- end }}
{{- end }}
