{{- with .Values.exporter }}
{{- if .enabled }}
{{- $scope := dict "root" $ "component" "exporter" "program" "gjallarhorn-exporter" "values" . }}
{{- $name := include "gjallarhorn.name" $scope }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "gjallarhorn.labels" $scope | nindent 4 }}
data:
  exporter.yaml: |
    {{- toYaml (mergeOverwrite (dict "node" (dict "node-name" "env:NODE_NAME")) (deepCopy .config)) | nindent 4 }}
---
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
        checksum/config: {{ toYaml .config | sha256sum }}
        {{- include "gjallarhorn.imageChecksum" $scope }}
    spec:
      {{- include "gjallarhorn.pod" $scope | nindent 6 }}
      automountServiceAccountToken: false
      # For the host's name, which the role node compares.
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      priorityClassName: system-node-critical
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        supplementalGroups: [{{ .deviceGroup }}]
        seccompProfile: {type: RuntimeDefault}
      {{- include "gjallarhorn.ownState" $scope | nindent 6 }}
      containers:
        - name: exporter
          {{- include "gjallarhorn.container" $scope | nindent 10 }}
          # It runs the roles that find something on the node.
          args: [serve, --root, /host{{ include "gjallarhorn.webFlag" $ }}]
          env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          ports: [{name: http, containerPort: 19134}]
          securityContext:
            readOnlyRootFilesystem: true
            {{- if .privileged }}
            privileged: true
            {{- else }}
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            {{- end }}
          resources: {{- toYaml .resources | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/gjallarhorn/exporter.yaml, subPath: exporter.yaml, readOnly: true}
            - {name: state, mountPath: /var/lib/gjallarhorn}
            - {name: proc, mountPath: /host/proc, readOnly: true}
            - {name: sys, mountPath: /host/sys, readOnly: true}
            - {name: dev, mountPath: /host/dev, readOnly: true}
            - {name: etc, mountPath: /host/etc, readOnly: true}
            - {name: usr-lib, mountPath: /host/usr/lib, readOnly: true}
            - {name: run-systemd, mountPath: /host/run/systemd, readOnly: true}
            - {name: run-udev, mountPath: /host/run/udev, readOnly: true}
            # To ask systemd for failed units. The user of the pod may not start or stop one.
            - {name: run-dbus, mountPath: /host/run/dbus, readOnly: true}
            {{- if ne (toString .dataDisks) "false" }}
            # Without the propagation, the pod would miss a later mount, and keep a pool or disk busy after it was unmounted.
            - {name: rootfs, mountPath: /host/rootfs, readOnly: true, mountPropagation: HostToContainer}
            {{- end }}
            {{- if include "gjallarhorn.readsSmart" $ }}
            - {name: smart, mountPath: /host/var/lib/gjallarhorn-smart, readOnly: true}
            {{- end }}
            {{- with $.Values.web.secret }}
            {{- include "gjallarhorn.secretMounts" (list .) | trim | nindent 12 }}
            {{- end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        - {name: state, hostPath: {path: /var/lib/gjallarhorn, type: DirectoryOrCreate}}
        - {name: proc, hostPath: {path: /proc}}
        - {name: sys, hostPath: {path: /sys}}
        - {name: dev, hostPath: {path: /dev}}
        - {name: etc, hostPath: {path: /etc}}
        - {name: usr-lib, hostPath: {path: /usr/lib}}
        - {name: run-systemd, hostPath: {path: /run/systemd}}
        - {name: run-udev, hostPath: {path: /run/udev}}
        - {name: run-dbus, hostPath: {path: /run/dbus}}
        {{- if ne (toString .dataDisks) "false" }}
        - {name: rootfs, hostPath: {path: /}}
        {{- end }}
        {{- if include "gjallarhorn.readsSmart" $ }}
        - {name: smart, hostPath: {path: /var/lib/gjallarhorn-smart, type: DirectoryOrCreate}}
        {{- end }}
        {{- with $.Values.web.secret }}
        {{- include "gjallarhorn.secretVolumes" (list .) | trim | nindent 8 }}
        {{- end }}
{{- end }}
{{- end }}
