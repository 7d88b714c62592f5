#!/bin/sh
# velero-verify.sh PERCENT SECRET: verify each of Velero's repositories with kopia, read-only, and note the result on its BackupRepository.
# It succeeds if it could note all results. SECRET has the credentials of the locations that name none.
set -eu
percent=$1 default_secret=$2
secrets=/etc/gjallarhorn/secrets
export KOPIA_CHECK_FOR_UPDATES=false KOPIA_PERSIST_CREDENTIALS_ON_CONNECT=false KOPIA_USE_KEYRING=false
export KOPIA_CONFIG_PATH="$HOME/kopia/config" KOPIA_CACHE_DIRECTORY="$HOME/kopia/cache" KOPIA_LOG_DIR="$HOME/kopia/logs"
# What kopia says about stored data. Any other error may be one of the network.
damage='missing blob|BLOB not found|(content|object) not found|invalid checksum|decrypt|authentication failed|invalid blob offset or length'
damage="$damage|requested snapshot IDs|repository not initialized|invalid repository password|invalid format blob"

# The snapshots that Velero would restore. Without their ids, kopia would not miss one that is gone.
snapshots() {
  id='{.spec.backupStorageLocation} {.status.phase} {.status.snapshotID}{"\n"}{end}'
  {
    kubectl get podvolumebackups.velero.io -o "jsonpath={range .items[*]}{.spec.uploaderType} {.spec.pod.namespace} $id"
    kubectl get datauploads.velero.io -o "jsonpath={range .items[*]}kopia {.spec.sourceNamespace} $id"
  } >"$HOME/volumes"
  awk -v of="kopia $namespace $location Completed " 'index($0, of) == 1 { print $5 }' "$HOME/volumes" | sort -u >"$HOME/snapshots"
}

credential() {
  sed -n "/^\[\(profile \)\{0,1\}${profile:-default}\]/,/^\[/s/^ *$1 *= *//p" "$file" | tr -d "\r\"' " | head -n 1
}

# Sets the arguments and the credentials for the location, or else `error`.
read_location() {
  fields='{.spec.provider}|{.spec.objectStorage.bucket}|{.spec.objectStorage.prefix}|{.spec.config.s3Url}|{.spec.config.region}'
  fields="$fields|{.spec.config.insecureSkipTLSVerify}|{.spec.config.profile}|{.spec.credential.name}|{.spec.credential.key}"
  kubectl get backupstoragelocations.velero.io "$location" --ignore-not-found \
    -o "jsonpath=$fields|{.spec.objectStorage.caCert}" >"$HOME/location"
  echo >>"$HOME/location"
  IFS='|' read -r provider bucket prefix url region insecure profile secret key ROOT_CA_PEM_BASE64 <"$HOME/location"
  secret=${secret:-$default_secret}
  file=$secrets/$secret/${key:-cloud}
  if [ "${provider#velero.io/}" != aws ]; then
    error="the location $location is gone, or does not use S3"
  elif [ ! -r "$file" ]; then
    error="the Secret $secret is not in backup.veleroVerify.secrets, or has no key ${key:-cloud}"
  else
    AWS_ACCESS_KEY_ID=$(credential aws_access_key_id) AWS_SECRET_ACCESS_KEY=$(credential aws_secret_access_key)
    export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY ROOT_CA_PEM_BASE64
    # Without keys, kopia would ask the metadata service of a cloud.
    if [ -z "$AWS_ACCESS_KEY_ID" ] || [ -z "$AWS_SECRET_ACCESS_KEY" ]; then error="the Secret $secret has no access key"; fi
  fi
}

# Reads so many percent of the files. Sets `error`, and `found` if that is damage.
verify() {
  share=$1 error='' found=''
  snapshots
  [ -s "$HOME/snapshots" ] || return 0
  read_location
  [ -z "$error" ] || return 0
  endpoint=${url#*://}
  endpoint=${endpoint%/}
  set -- --bucket "$bucket" --prefix "$(echo "$prefix/kopia/$namespace/" | sed 's|//*|/|g; s|^/||')" --region "$region"
  case $url in http://*) set -- "$@" --disable-tls ;; esac
  [ "$insecure" != true ] || set -- "$@" --disable-tls-verification
  # What is in the cache would not be read again.
  rm -rf "$HOME/kopia"
  # shellcheck disable=SC2046 # one argument for each id
  if ! {
    kopia repository connect s3 --readonly --endpoint "${endpoint:-s3.amazonaws.com}" "$@" \
      --content-cache-size-mb 50 --metadata-cache-size-mb 500 --disable-file-logging --disable-content-log &&
      kopia snapshot verify --verify-files-percent "$share" --max-errors 1 --parallel 2 --file-parallelism 2 \
        --disable-file-logging --disable-content-log $(cat "$HOME/snapshots")
  } >"$HOME/said" 2>&1; then
    # The rest of the output names files, so it stays in the log.
    found=$(grep -oE "$damage" "$HOME/said" | head -n 1)
    error="kopia has failed; read the log of the Job"
  fi
  tail -n 5 "$HOME/said"
}

KOPIA_PASSWORD=$(cat "$secrets/velero-repo-credentials/repository-password")
export KOPIA_PASSWORD
fields='{.metadata.name}|{.spec.volumeNamespace}|{.spec.backupStorageLocation}|{.metadata.annotations.gjallarhorn/damage}'
kubectl get backuprepositories.velero.io \
  -o "jsonpath={range .items[?(@.spec.repositoryType==\"kopia\")]}$fields{\"\n\"}{end}" >"$HOME/repositories"
while IFS='|' read -r name namespace location was_damaged <&3; do
  echo "== $location/$namespace"
  began=$(date -u +%FT%TZ)
  # Another sample might pass the damage by.
  if [ -n "$was_damaged" ]; then verify 100; else verify "$percent"; fi
  # Velero may have deleted a Backup meanwhile, or compacted the index.
  if [ -n "$found" ] && [ -z "$was_damaged" ]; then
    sleep 30
    verify 100
  fi
  if [ -n "$found" ]; then
    set -- gjallarhorn/failure- gjallarhorn/read-back- "gjallarhorn/damage=kopia says \`$found\`"
  elif [ -n "$error" ]; then
    set -- "gjallarhorn/failure=$error"
  else
    set -- gjallarhorn/failure- gjallarhorn/damage- "gjallarhorn/read-back=$began"
  fi
  echo "$location/$namespace: ${found:-${error:-no damage}}"
  kubectl annotate --overwrite backuprepositories.velero.io "$name" "$@"
done 3<"$HOME/repositories"
