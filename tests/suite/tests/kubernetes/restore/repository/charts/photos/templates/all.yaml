# As many charts do, this one writes the namespace into its objects, and makes a password at its installation.
{{- define "metadata" }}{name: {{ index . 1 }}, namespace: {{ (index . 0).Release.Namespace }}, labels: {app.kubernetes.io/instance: photos}}{{ end }}
{{- range $name, $class := dict "library" "zfs" "config" "openebs-hostpath" }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{ include "metadata" (list $ $name) }}
spec: {storageClassName: {{ $class }}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{- end }}
---
apiVersion: v1
kind: Secret
metadata: {{ include "metadata" (list . "database") }}
data: {password: {{ dig "data" "password" (randAlphaNum 12 | b64enc) (lookup "v1" "Secret" .Release.Namespace "database") }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{ include "metadata" (list . "photos") }}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app.kubernetes.io/instance: photos}}
  template:
    metadata: {labels: {app.kubernetes.io/instance: photos}, annotations: {backup.velero.io/backup-volumes: cache}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 0}
      # Each start leaves a line in a directory of the node.
      initContainers:
        - {name: start, image: "alpine:3.22", command: [sh, -c, "hostname >>/node/starts"], volumeMounts: [{name: node, mountPath: /node}]}
      containers:
        - name: photos
          image: alpine:3.22
          command: [sleep, infinity]
          envFrom: [{secretRef: {name: database}}, {secretRef: {name: login}}]
          volumeMounts:
            - {name: library, mountPath: /data/library}
            - {name: config, mountPath: /data/config}
            - {name: cache, mountPath: /cache}
      volumes:
        - {name: library, persistentVolumeClaim: {claimName: library}}
        - {name: config, persistentVolumeClaim: {claimName: config}}
        - {name: cache, emptyDir: {}}
        - {name: node, hostPath: {path: /var/lib/photos, type: DirectoryOrCreate}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {{ include "metadata" (list . "photos") }}
spec: {defaultBackend: {service: {name: photos, port: {number: 80}}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {{ include "metadata" (list . "tidy") }}
spec:
  schedule: 0 0 29 2 *
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: tidy, image: "alpine:3.22", command: ["true"]}]}}}}
