---
apiVersion: v1
kind: ConfigMap
metadata:
  name: gjallarhorn-quorum
  labels:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: quorum
    app.kubernetes.io/version: "0.2.0"
data:
  exporter.yaml: |
    quorum:
      cluster: microk8s
      exporters:
        port: 19137
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gjallarhorn-quorum
  labels:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: quorum
    app.kubernetes.io/version: "0.2.0"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: quorum
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gjallarhorn
        app.kubernetes.io/instance: gjallarhorn
        app.kubernetes.io/component: quorum
        app.kubernetes.io/version: "0.2.0"
      annotations:
        checksum/config: 7757082323eca6071daf4edf4bff70a1166d8c233aeebe8ac535446f2637f21b
    spec:
      enableServiceLinks: false
      nodeSelector:
        node.kubernetes.io/microk8s-controlplane: microk8s-controlplane
      tolerations:
        - operator: Exists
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
          image: localhost/gjallarhorn/gjallarhorn-exporter:0.2.0
          imagePullPolicy: IfNotPresent
          livenessProbe:
            httpGet: {path: /-/healthy, port: http}
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /-/ready, port: http}
            timeoutSeconds: 5
          args: [serve, --role, quorum, --root, /host]
          ports: [{name: http, containerPort: 19137}]
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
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
            # A refresh of the snap mounts its new revision while the pod runs.
            - {name: snap, mountPath: /host/snap, readOnly: true, mountPropagation: HostToContainer}
            - {name: microk8s, mountPath: /host/var/snap/microk8s, readOnly: true}
            # Hides the sockets of containerd, and the images, volumes and tokens of all pods.
            - {name: hidden, mountPath: /host/var/snap/microk8s/common, readOnly: true}
      volumes:
        - {name: config, configMap: {name: gjallarhorn-quorum}}
        - {name: state, emptyDir: {}}
        - {name: proc, hostPath: {path: /proc}}
        - {name: sys, hostPath: {path: /sys}}
        - {name: snap, hostPath: {path: /snap}}
        - {name: microk8s, hostPath: {path: /var/snap/microk8s}}
        - {name: hidden, emptyDir: {}}
