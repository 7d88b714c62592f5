#!/bin/bash
# Functions that run in the node, from the checkout. They make a home cluster of the directory `repository` and of deploy/cluster.
# $work outlasts a cluster. It has the clone `home`, the owner's home directory, and the restic repository of the other house.
: "${work:?}" "${git:?}" "${restic:?}"
parts=$PWD/deploy/cluster/parts
repository=$PWD/tests/suite/tests/kubernetes/restore/repository
pool=/var/lib/tank
export HOME=$work PATH=$GJALLARHORN_VELERO:$restic:$PATH
export GIT_AUTHOR_NAME=owner GIT_AUTHOR_EMAIL=owner@example.org GIT_COMMITTER_NAME=owner GIT_COMMITTER_EMAIL=owner@example.org

# What the server has for the steps of the page. A directory stands in for a dataset.
microk8s() { "$@"; }
mount() { command mount --bind "/var/lib/$3" "$4"; } # -t zfs DATASET DIRECTORY

await() { # COMMAND...
  until "$@" >/dev/null 2>&1; do sleep 3; done
}

# Makes the root of an image, with busybox in place of Alpine.
with_busybox() { # FOLDER
  mkdir -p "$1/bin"
  install -d -m 1777 "$1/tmp"
  cp "$(which busybox)" "$1/bin/"
  busybox --list | grep -vx busybox | xargs -I% ln -sf busybox "$1/bin/%"
}

bootstrap() {
  setsid tests/rig/kubernetes/provisioner.sh $pool/kubernetes >"$work/provisioner.log" 2>&1 </dev/null &
  kubectl delete storageclass standard
  kubectl delete pv --all
  git init --quiet --bare --initial-branch main /var/lib/git/home.git
  chown -R nobody /var/lib/git/home.git
  # The Git server ends with its node. A real one would still have the commits of the earlier cluster.
  [ ! -d "$work/home" ] || git -C "$work/home" push --quiet
  flux bootstrap git --url="$git/home.git" --interval=15s --components=source-controller,kustomize-controller,helm-controller \
    --allow-insecure-http --token-auth --password=secret --silent
}

push() {
  git add --all
  git diff --cached --quiet || git commit --quiet --message "Change the cluster"
  git push --quiet
  flux reconcile kustomization flux-system --with-source
}

# The objects of a file of deploy/cluster.
objects() { kubectl create --dry-run=client -o json -f "$parts/$1"; } # FILE

# Velero as its client installs it, with the policy, the Schedule and the bucket of the part in the clone.
velero_part() {
  local values
  values=$(kubectl create --dry-run=client -o json -f parts/velero/release.yaml |
    jq 'select(.kind == "HelmRelease" and .metadata.name == "velero").spec.values')
  velero install --image localhost/velero:1 --plugins localhost/velero:1 --provider aws --secret-file /etc/hostname --use-node-agent \
    --use-volume-snapshots=false --velero-pod-cpu-request 10m --dry-run -o json --bucket velero --backup-location-config \
    "$(jq -r '.configuration.backupStorageLocation[0].config | to_entries | map("\(.key)=\(.value)") | join(",")' <<<"$values")" |
    # AWS' library must not ask for the metadata of a cloud machine.
    jq --argjson values "$values" '.items |= map(select(.kind != "Secret")) | (.items[].spec.template.spec | objects) |= (
        .containers[0].env += [{name: "AWS_EC2_METADATA_DISABLED", value: "true"}, {name: "HOME", value: "/tmp"}]
        | (.volumes[].secret | objects).secretName = "minio"
        | .initContainers[]?.command = ["cp", "/plugins/velero-plugin-for-aws", "/target"])
      | (.items[] | select(.kind == "BackupStorageLocation")).spec.accessMode =
        ($values.configuration.backupStorageLocation[0].accessMode // "ReadWrite")
      | .items += [
        {apiVersion: "v1", kind: "ConfigMap", metadata: {name: "velero-volumes", namespace: "velero"}, data: $values.configMaps.volumes.data},
        {apiVersion: "velero.io/v1", kind: "Schedule", metadata: {name: "nightly", namespace: "velero"},
         spec: ($values.schedules.nightly + {schedule: "0 1 29 2 *"})}]'
}

# Fills the repository, and installs the first part. Leaves the shell in the clone.
first_commit() {
  git clone --quiet "$git/home.git" "$work/home"
  cd "$work/home" || return
  cp -r "$repository/." .
  cp -r "$GJALLARHORN_SEALED_SECRETS/sealed-secrets" charts/
  cp -r "$parts"/{sealed-secrets.yaml,storage.yaml,velero.yaml,offsite.yaml,offsite} parts/
  sed -i 's/, rsync-secret.yaml//' parts/offsite/kustomization.yaml
  cp "$parts/velero/release.yaml" parts/velero/
  echo 'resources: [minio.yaml, velero.yaml, secret.yaml]' >parts/velero/kustomization.yaml
  velero_part >parts/velero/velero.yaml
  mkdir parts/storage
  objects storage/release.yaml | jq -s '{apiVersion: "v1", kind: "List", items: [
    (.[] | select(.kind == "StorageClass") | del(.allowedTopologies)),
    {apiVersion: "storage.k8s.io/v1", kind: "StorageClass", provisioner: "openebs.io/local", volumeBindingMode: "WaitForFirstConsumer",
     metadata: {name: "openebs-hostpath", annotations: {"storageclass.kubernetes.io/is-default-class": "true"}}}]}' >parts/storage/classes.yaml
  push
  await kubectl -n kube-system rollout status deployment/sealed-secrets-controller
}

seal_login() { # PASSWORD
  kubectl create secret generic login -n media --dry-run=client -o yaml --from-literal="login=$1" | kubeseal -o yaml >"$work/home/apps/media/login.yaml"
}

await_velero() {
  await kubectl -n velero rollout status deployment/minio deployment/velero daemonset/node-agent
  await kubectl -n velero wait backupstoragelocation/default --for 'jsonpath={.status.phase}=Available'
}

await_apps() {
  await kubectl -n media rollout status deployment/photos statefulset/notes
  await kubectl -n media wait helmrelease/photos --for condition=Ready
}

in_photos() { kubectl -n media exec deployment/photos -c photos -- sh -c "$1"; } # COMMANDS
in_notes() { kubectl -n media exec notes-0 -c notes -- sh -c "$1"; }             # COMMANDS

# The checksum, owner and mode of each file in the claims of an app, and its passwords. Velero's notes and the files that
# were moved aside are left out.
listing='find /data \( -name .velero -o -name "before-*" \) -prune -o -type f -exec sha256sum {} \; -exec stat -c "%u %a %n" {} \; | sort; stat -c "%u %a %n" /data/*/.
  env | grep -e ^password= -e ^login= | sort'
photos() { in_photos "$listing"; }
notes() { in_notes "$listing"; }

# The objects of the apps, and their volumes.
uids() {
  kubectl -n media get pods,pvc,pv,secrets,deployments,statefulsets,ingresses,cronjobs,helmreleases --no-headers \
    -o custom-columns=:kind,:metadata.name,:metadata.uid
}

# What the job of the part offsite stores.
copy_offsite() {
  export RESTIC_REPOSITORY=$work/offsite RESTIC_PASSWORD=secret
  restic init
  restic backup $pool/kubernetes
}
