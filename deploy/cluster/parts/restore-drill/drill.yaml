# Once a month: restore the test claim, and compare it. The labels name the Schedule, and the namespace of that claim.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: restore-drill
  namespace: velero
  labels: {gjallarhorn/verifies: &schedule nightly, gjallarhorn/restores: restore-drill}
spec:
  schedule: 0 11 2 * *
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A node may restart during the first try.
      backoffLimit: 1
      activeDeadlineSeconds: 7200
      template:
        spec:
          restartPolicy: Never
          serviceAccountName: restore-drill
          securityContext: {runAsNonRoot: true, runAsUser: 65534}
          containers:
            - name: drill
              image: alpine/kubectl:1.33.4
              command: [sh, /script/drill.sh, *schedule]
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
              volumeMounts: [{name: script, mountPath: /script}]
          volumes: [{name: script, configMap: {name: restore-drill}}]
---
# The copy is made here. The namespace stays, so that the drill needs no right to delete namespaces.
apiVersion: v1
kind: Namespace
metadata: {name: restore-drill-scratch}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: restore-drill, namespace: velero}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: restore-drill, namespace: velero}
rules:
  - {apiGroups: [velero.io], resources: [backups, podvolumebackups, podvolumerestores], verbs: [list]}
  - {apiGroups: [velero.io], resources: [restores], verbs: [create, get, list, watch, delete]}
  - {apiGroups: [""], resources: [configmaps], verbs: [create]}
  - {apiGroups: [""], resources: [configmaps], resourceNames: [trial-restore-drill], verbs: [delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: restore-drill, namespace: velero}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: restore-drill}
subjects: [{kind: ServiceAccount, name: restore-drill, namespace: velero}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: restore-drill, namespace: restore-drill}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods/log], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: restore-drill, namespace: restore-drill}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: restore-drill}
subjects: [{kind: ServiceAccount, name: restore-drill, namespace: velero}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: restore-drill, namespace: restore-drill-scratch}
rules:
  - {apiGroups: [""], resources: [pods, persistentvolumeclaims], verbs: [get, list, watch, delete]}
  - {apiGroups: [""], resources: [pods/exec], verbs: [get, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: restore-drill, namespace: restore-drill-scratch}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: restore-drill}
subjects: [{kind: ServiceAccount, name: restore-drill, namespace: velero}]
