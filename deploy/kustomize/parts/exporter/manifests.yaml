---
apiVersion: v1
kind: ConfigMap
metadata:
  name: gjallarhorn-exporter
  labels:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: exporter
    app.kubernetes.io/version: "0.2.0"
data:
  exporter.yaml: |
    node:
      node-name: env:NODE_NAME
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gjallarhorn-exporter
  labels:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: exporter
    app.kubernetes.io/version: "0.2.0"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: exporter
  updateStrategy:
    rollingUpdate: {maxUnavailable: 100%}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gjallarhorn
        app.kubernetes.io/instance: gjallarhorn
        app.kubernetes.io/component: exporter
        app.kubernetes.io/version: "0.2.0"
      annotations:
        checksum/config: 44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a
    spec:
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - operator: Exists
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
        supplementalGroups: [44]
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: exporter
          image: localhost/gjallarhorn/gjallarhorn-exporter:0.2.0
          imagePullPolicy: IfNotPresent
          livenessProbe:
            httpGet: {path: /-/healthy, port: http}
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /-/ready, port: http}
            timeoutSeconds: 5
          # It runs the roles that find something on the node.
          args: [serve, --root, /host]
          env: [{name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          ports: [{name: http, containerPort: 19134}]
          securityContext:
            readOnlyRootFilesystem: true
            privileged: true
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 10m
              memory: 16Mi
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
      volumes:
        - {name: config, configMap: {name: gjallarhorn-exporter}}
        - {name: state, emptyDir: {}}
        - {name: proc, hostPath: {path: /proc}}
        - {name: sys, hostPath: {path: /sys}}
        - {name: dev, hostPath: {path: /dev}}
        - {name: etc, hostPath: {path: /etc}}
        - {name: usr-lib, hostPath: {path: /usr/lib}}
        - {name: run-systemd, hostPath: {path: /run/systemd}}
        - {name: run-udev, hostPath: {path: /run/udev}}
