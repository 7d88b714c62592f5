{{- with .Values.quorum }}
{{- if .enabled }}
{{- $scope := dict "root" $ "component" "quorum" "program" "gjallarhorn-exporter" "values" . }}
{{- $name := include "gjallarhorn.name" $scope }}
{{- $exporters := dict "port" 19137 }}
{{- with $.Values.web.secret }}
{{- $folder := printf "/etc/gjallarhorn/secrets/%s" . }}
{{- $exporters = merge $exporters (dict "ca-file" (printf "%s/ca.crt" $folder) "credentials-file" (printf "%s/credentials" $folder)) }}
{{- end }}
{{- $config := dict "quorum" (mergeOverwrite (dict "cluster" .cluster "exporters" $exporters) (deepCopy .config)) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
data:
  exporter.yaml: |
    {{- toYaml $config | nindent 4 }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "gjallarhorn.selector" $scope | nindent 6 }}
  template:
    metadata:
      labels: {{- include "gjallarhorn.podLabels" $scope | nindent 8 }}
      annotations:
        checksum/config: {{ toYaml $config | sha256sum }}
        {{- include "gjallarhorn.imageChecksum" $scope }}
    spec:
      {{- include "gjallarhorn.pod" $scope | nindent 6 }}
      automountServiceAccountToken: false
      # The members of the cluster listen on the addresses of the nodes, and so do the exporters, which ask each other.
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      priorityClassName: system-node-critical
      securityContext:
        # The files belong to root and the group microk8s, whose number differs from node to node. So this runs as root, but without
        # capabilities and with read access only.
        runAsUser: 0
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: quorum
          {{- include "gjallarhorn.container" $scope | nindent 10 }}
          args: [serve, --role, quorum, --root, /host{{ include "gjallarhorn.webFlag" $ }}]
          ports: [{name: http, containerPort: 19137}]
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources: {{- toYaml .resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/gjallarhorn/exporter.yaml, subPath: exporter.yaml, readOnly: true}
            - {name: state, mountPath: /var/lib/gjallarhorn}
            - {name: proc, mountPath: /host/proc, readOnly: true}
            - {name: sys, mountPath: /host/sys, readOnly: true}
            # A refresh of the snap mounts its new revision while the pod runs.
            - {name: snap, mountPath: /host/snap, readOnly: true, mountPropagation: HostToContainer}
            - {name: microk8s, mountPath: /host/var/snap/microk8s, readOnly: true}
            # Hides the sockets of containerd, and the images, volumes and tokens of all pods.
            - {name: hidden, mountPath: /host/var/snap/microk8s/common, readOnly: true}
            {{- with $.Values.web.secret }}
            {{- include "gjallarhorn.secretMounts" (list .) | trim | nindent 12 }}
            {{- end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        - {name: state, hostPath: {path: /var/lib/gjallarhorn-quorum, type: DirectoryOrCreate}}
        - {name: proc, hostPath: {path: /proc}}
        - {name: sys, hostPath: {path: /sys}}
        - {name: snap, hostPath: {path: /snap}}
        - {name: microk8s, hostPath: {path: /var/snap/microk8s}}
        - {name: hidden, emptyDir: {}}
        {{- with $.Values.web.secret }}
        {{- include "gjallarhorn.secretVolumes" (list .) | trim | nindent 8 }}
        {{- end }}
{{- end }}
{{- end }}
