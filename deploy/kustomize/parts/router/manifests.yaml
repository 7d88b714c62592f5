---
apiVersion: v1
kind: ConfigMap
metadata:
  name: gjallarhorn-router
  labels:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: router
    app.kubernetes.io/version: "0.2.0"
data:
  router.yaml: |
    discord:
      phone:
        webhook_url_file: /etc/gjallarhorn/secrets/discord/url
    listen:
    - :19193
    login: true
    senders:
      alertmanager:
        expect_rules: true
    timing:
      quiet_hours: "off"
---
apiVersion: v1
kind: Service
metadata:
  name: gjallarhorn-router
  labels:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: router
    app.kubernetes.io/version: "0.2.0"
spec:
  selector:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: router
  ports: [{name: http, port: 19193, targetPort: http}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gjallarhorn-router
  labels:
    app.kubernetes.io/name: gjallarhorn
    app.kubernetes.io/instance: gjallarhorn
    app.kubernetes.io/component: router
    app.kubernetes.io/version: "0.2.0"
spec:
  replicas: 1
  serviceName: gjallarhorn-router
  selector:
    matchLabels:
      app.kubernetes.io/name: gjallarhorn
      app.kubernetes.io/instance: gjallarhorn
      app.kubernetes.io/component: router
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gjallarhorn
        app.kubernetes.io/instance: gjallarhorn
        app.kubernetes.io/component: router
        app.kubernetes.io/version: "0.2.0"
      annotations:
        checksum/config: 46025e9366dd666d34b4ad745038737699269e251d1d253cebd922f6b689fdf5
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: router
          image: localhost/gjallarhorn/gjallarhorn-router:0.2.0
          imagePullPolicy: IfNotPresent
          livenessProbe:
            httpGet: {path: /-/healthy, port: http}
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /-/ready, port: http}
            timeoutSeconds: 5
          args: [serve, --allow-unauthenticated]
          env: [{name: TZ, value: "UTC"}]
          ports: [{name: http, containerPort: 19193}]
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 10m
              memory: 32Mi
          volumeMounts:
            - {name: config, mountPath: /etc/gjallarhorn/router.yaml, subPath: router.yaml, readOnly: true}
            - {name: state, mountPath: /var/lib/gjallarhorn-router}
            
            - {name: secret-discord, mountPath: /etc/gjallarhorn/secrets/discord, readOnly: true}
      volumes:
        - {name: config, configMap: {name: gjallarhorn-router}}
        
        - name: secret-discord
          secret: {secretName: discord, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
