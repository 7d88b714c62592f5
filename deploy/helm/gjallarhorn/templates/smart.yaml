{{- with .Values.smart }}
{{- if include "gjallarhorn.readsSmart" $ }}
{{- $scope := dict "root" $ "component" "smart" "program" "gjallarhorn-exporter" "values" (include "gjallarhorn.smartPlace" $ | fromYaml) }}
{{- $name := include "gjallarhorn.name" $scope }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "gjallarhorn.selector" $scope | nindent 6 }}
  updateStrategy:
    rollingUpdate: {maxUnavailable: 100%}
  template:
    metadata:
      labels: {{- include "gjallarhorn.podLabels" $scope | nindent 8 }}
      annotations:
        checksum/config: {{ toYaml $.Values.exporter.config | sha256sum }}
        {{- include "gjallarhorn.imageChecksum" $scope }}
    spec:
      {{- include "gjallarhorn.pod" $scope | nindent 6 }}
      automountServiceAccountToken: false
      containers:
        - name: smart
          {{- include "gjallarhorn.image" $scope | nindent 10 }}
          args: [read-smart, --container, --root, /host]
          # Only root in a privileged container may ask the disks.
          securityContext: {privileged: true, runAsUser: 0, runAsGroup: 0, readOnlyRootFilesystem: true}
          resources: {{- toYaml (.resources | default dict) | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/gjallarhorn/exporter.yaml, subPath: exporter.yaml, readOnly: true}
            # HostToContainer: what the node unmounts is unmounted here too, so that a pool can be exported.
            - {name: host, mountPath: /host, readOnly: true, mountPropagation: HostToContainer}
            - {name: smart, mountPath: /host/var/lib/gjallarhorn-smart}
      volumes:
        - {name: config, configMap: {name: {{ include "gjallarhorn.name" (dict "root" $ "component" "exporter") }}}}
        - {name: host, hostPath: {path: /}}
        - {name: smart, hostPath: {path: /var/lib/gjallarhorn-smart, type: DirectoryOrCreate}}
---
# It needs no network.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "gjallarhorn.selector" $scope | nindent 6 }}
  policyTypes: [Ingress, Egress]
{{- end }}
{{- end }}
