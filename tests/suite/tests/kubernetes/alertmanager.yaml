apiVersion: apps/v1
kind: Deployment
metadata: {name: alertmanager, namespace: monitoring}
spec:
  selector: {matchLabels: {app: alertmanager}}
  template:
    metadata: {labels: {app: alertmanager, app.kubernetes.io/name: alertmanager}}
    spec:
      containers:
        - name: alertmanager
          image: localhost/alertmanager:1
          args: [--config.file=/config/alertmanager.yaml, --storage.path=/data, --cluster.listen-address=]
          volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /data}]
      volumes:
        - {name: config, secret: {secretName: alertmanager-main}}
        - {name: data, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: alertmanager, namespace: monitoring}
spec: {selector: {app: alertmanager}, ports: [{name: web, port: 9093}]}
