apiVersion: v1
kind: Namespace
metadata: {name: velero}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: minio, namespace: velero}
spec: {url: "https://charts.min.io", interval: 24h}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: minio, namespace: velero}
spec:
  interval: 1h
  timeout: 15m
  install: {remediation: {retries: 3}}
  chart: {spec: {chart: minio, version: 5.4.0, sourceRef: {kind: HelmRepository, name: minio}}}
  values:
    # The object store for Velero, on the ZFS pool. Keep it inside the cluster.
    mode: standalone
    # MinIO gets no more releases, and its images were withdrawn. Silo is a fork by another maker.
    image:
      repository: docker.io/pgsty/silo
      tag: RELEASE.2026-10-26T00-00-00Z@sha256:7bb2aff6b89efe1cb1303c10fc21d579447434ed06649ac9ec05a5e2dbf30ad7
    mcImage:
      repository: docker.io/pgsty/mc
      tag: RELEASE.2026-10-26T00-00-00Z@sha256:ce62c9053c69ce12a527a322345b5ad9f44b5f8a7b8189f82e516f2e3f30f1d8
    existingSecret: minio
    # The chart makes an administrator with a known password by default.
    users: []
    buckets: [{name: velero}]
    # It holds the files of all claims, and their changes of 30 days.
    persistence: {storageClass: zfs, size: 100Gi}
    # The default is 16 GiB.
    resources: {requests: {memory: 512Mi}}
    # A volume can only be used by one pod: the old one has to stop first.
    deploymentUpdate: {type: Recreate}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: velero, namespace: velero}
spec: {url: "https://vmware-tanzu.github.io/helm-charts", interval: 24h}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: velero, namespace: velero}
spec:
  dependsOn: [{name: minio}]
  interval: 1h
  timeout: 15m
  install: {remediation: {retries: 3}}
  chart: {spec: {chart: velero, version: 12.1.0, sourceRef: {kind: HelmRepository, name: velero}}}
  values:
    initContainers:
      - name: velero-plugin-for-aws
        image: velero/velero-plugin-for-aws:v1.14.2
        volumeMounts: [{mountPath: /target, name: plugins}]
    credentials: {existingSecret: minio}
    configuration:
      backupStorageLocation:
        - name: default
          default: true
          provider: aws
          bucket: velero
          config: {region: minio, s3ForcePathStyle: "true", s3Url: "http://minio.velero:9000"}
      volumeSnapshotLocation: []
    # Copies the files of volumes. MicroK8s keeps them here.
    deployNodeAgent: true
    nodeAgent:
      podVolumePath: /var/snap/microk8s/common/var/lib/kubelet/pods
      pluginVolumePath: /var/snap/microk8s/common/var/lib/kubelet/plugins
    # The files of all claims are copied to MinIO. Snapshots would not do: zfs-localpv destroys them with their claim.
    configMaps:
      volumes:
        data:
          policy: |
            version: v1
            volumePolicies:
              - {conditions: {storageClass: [zfs, openebs-hostpath]}, action: {type: fs-backup}}
    schedules:
      nightly:
        schedule: 0 1 * * *
        template:
          # The backup does not contain itself.
          excludedNamespaces: [velero]
          resourcePolicy: {kind: configmap, name: velero-volumes}
          ttl: 720h
