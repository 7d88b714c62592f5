#!/bin/sh
# velero-verify.sh PERCENT SECRET [SECONDS]: verify each of Velero's repositories with kopia, read-only, and note the result on its
# BackupRepository. It succeeds if it could note all results. SECRET has the credentials of the locations that name none. All
# repositories share SECONDS, by default 19 hours.
#
# Damage is what fails twice at the same data, while the store answers after each failure. kopia's words do not decide that.
set -eu
percent=$1 default_secret=$2 end=$(($(date +%s) + ${3:-68400}))
secrets=/etc/gjallarhorn/secrets
export KOPIA_CHECK_FOR_UPDATES=false KOPIA_PERSIST_CREDENTIALS_ON_CONNECT=false KOPIA_USE_KEYRING=false
export KOPIA_CONFIG_PATH="$HOME/kopia/config" KOPIA_CACHE_DIRECTORY="$HOME/kopia/cache" KOPIA_LOG_DIR="$HOME/kopia/logs"
cd "$HOME"

now() { date -u +%FT%TZ; }

# Tries a command for five minutes. If the Job ended, its next pod would take another sample, and might pass damage by.
patiently() {
  for _ in $(seq 30); do
    "$@" && return
    sleep 10
  done
  exit 1
}

# Prints a line with these fields for each object of a kind. No verdict may rest on a list that is missing.
list() { # KIND FIELDS
  patiently kubectl get "$1.velero.io" -o "jsonpath={range .items[*]}$2{\"\\n\"}{end}"
}

# Writes `NAMESPACE LOCATION BYTES SNAPSHOT` for each volume that Velero would restore. Without the id, kopia would not miss a snapshot.
list_volumes() {
  list backups '{.metadata.uid}|{.metadata.name}|{.status.phase}|{.status.expiration}' >all-backups
  fields='{.spec.backupStorageLocation}|{.status.progress.totalBytes}|{.status.snapshotID}|{.status.phase}'
  fields="$fields|{.metadata.labels.velero\\.io/backup-uid}|{.metadata.labels.velero\\.io/backup-name}|{.metadata.ownerReferences[*].uid}"
  {
    list podvolumebackups "{.spec.uploaderType}|{.spec.pod.namespace}|$fields"
    list datauploads "kopia|{.spec.sourceNamespace}|$fields"
  } >all-volumes
  # Velero removes the snapshots of a Backup first, and keeps its objects if a later step fails.
  awk -F '|' -v now="$(now)" '
    FILENAME == "all-backups" { if ($3 != "Deleting" && ($4 == "" || $4 > now)) kept[$1] = kept[$2] = 1; next }
    $1 == "kopia" && $5 != "" && $6 == "Completed" && ($7 in kept || $8 in kept || $9 in kept) { printf "%s %s %.0f %s\n", $2, $3, $4, $5 }
  ' all-backups all-volumes >volumes || exit
}

credential() {
  sed -n "/^\[\(profile \)\{0,1\}${profile:-default}\]/,/^\[/s/^ *$1 *= *//p" "$file" | tr -d "\r\"' " | head -n 1
}

of_location() { # FIELDS
  patiently kubectl get backupstoragelocations.velero.io "$location" --ignore-not-found -o "jsonpath=$1"
}

# Sets the address and the credentials of the location, or else `failure`. Fails if the location was removed.
read_location() {
  fields='{.spec.provider}|{.spec.objectStorage.bucket}|{.spec.objectStorage.prefix}|{.spec.config.s3Url}|{.spec.config.region}'
  fields="$fields|{.spec.config.insecureSkipTLSVerify}|{.spec.config.profile}|{.spec.credential.name}|{.spec.credential.key}"
  of_location "$fields|{.spec.objectStorage.caCertRef.name}|{.spec.objectStorage.caCertRef.key}|{.spec.objectStorage.caCert}" >location
  [ -s location ] || return 1
  echo >>location
  IFS='|' read -r provider bucket prefix url region insecure profile secret key ca_secret ca_key ca <location
  secret=${secret:-$default_secret}
  file=$secrets/$secret/${key:-cloud}
  if [ "${provider#velero.io/}" != aws ]; then
    failure="the location $location does not use S3"
  elif [ ! -r "$file" ]; then
    failure="the Secret $secret is not in backup.veleroVerify.secrets, or has no key ${key:-cloud}"
  elif [ -n "$ca_secret" ] && [ ! -r "$secrets/$ca_secret/$ca_key" ]; then
    failure="the Secret $ca_secret is not in backup.veleroVerify.secrets, or has no key $ca_key"
  else
    AWS_ACCESS_KEY_ID=$(credential aws_access_key_id) AWS_SECRET_ACCESS_KEY=$(credential aws_secret_access_key)
    export AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY
    # Without keys, kopia would ask the metadata service of a cloud.
    if [ -z "$AWS_ACCESS_KEY_ID" ] || [ -z "$AWS_SECRET_ACCESS_KEY" ]; then failure="the Secret $secret has no access key"; fi
  fi
}

# Runs kopia within the time of this repository. A failure leaves its status in a file, which outlasts a pipe.
run() {
  left=$((turn_ends - $(date +%s)))
  timeout -s KILL $((left > 0 ? left : 1)) kopia --disable-file-logging --disable-content-log --error-notifications never \
    "$@" </dev/null 2>said && return
  echo $? >status
  return 1
}

# Runs `kopia repository VERB s3` for this repository, with an empty cache. What is in the cache would not be read again.
at_store() { # VERB OPTION...
  verb=$1 endpoint=${url#*://}
  endpoint=${endpoint%/}
  shift
  case $url in http://*) set -- "$@" --disable-tls ;; esac
  [ "$insecure" != true ] || set -- "$@" --disable-tls-verification
  if [ -n "$ca_secret" ]; then
    set -- "$@" --root-ca-pem-path "$secrets/$ca_secret/$ca_key"
  elif [ -n "$ca" ]; then
    set -- "$@" --root-ca-pem-base64 "$ca"
  fi
  rm -rf kopia
  run repository "$verb" s3 --endpoint "${endpoint:-s3.amazonaws.com}" --region "$region" --bucket "$bucket" \
    --prefix "$(echo "$prefix/kopia/$namespace/" | sed 's|//*|/|g; s|^/||')" "$@"
}

# Only the options with `limit` are hard limits. The others spare all that is younger than ten minutes.
connect() {
  at_store connect --readonly --content-cache-size-mb 20 --content-cache-size-limit-mb 50 \
    --metadata-cache-size-mb 100 --metadata-cache-size-limit-mb 150 "$@"
}

verify() { run snapshot verify --json --json-indent --max-errors 1 "$@" >result; }

# Reads the files that have failed before, if a snapshot still has them.
read_suspects() {
  while read -r snapshot; do
    run list --recursive --show-object-id --no-error-summary "$snapshot" || break
  done <snapshots | awk -v ids=" $suspects " '!/\/$/ && index(ids, " " $1 " ") && !seen[$1]++ { print "--file-id=" $1 }' >named
  [ ! -e status ] || return 1
  # shellcheck disable=SC2046 # one argument for each id
  [ ! -s named ] || verify --verify-files-percent 100 --parallel 1 --file-parallelism 1 $(cat named) || return 1

  # Other files, and other versions of these, may be in the same blobs.
  run content list --long | awk -v ids=" $suspects " '{ for (i = 2; i <= NF; i++) if ($i ~ /^p/ && index(ids, " " substr($i, 1, 33) " ")) print $1 }' >named
  [ ! -e status ] || return 1
  # Only a reading of everything tells whether a snapshot needs what is still damaged. Velero's maintenance drops it if none does.
  # shellcheck disable=SC2046 # one argument for each id
  if [ -s named ] && ! run content show $(cat named) >/dev/null; then
    rm status
    share=100
  fi
}

# The lines as words, each once. An annotation has room for about 7,000.
once() { awk 'NF && !seen[$0]++ && ++count <= 1000 { printf "%s%s", (count > 1 ? " " : ""), $0 }'; }

# One reading: the suspects, whether all blobs exist, and a sample of the files.
reading() {
  rm -f status
  : >result
  is_connected=''
  connect || return 1
  is_connected=1
  if [ -n "$suspects" ]; then read_suspects || return 1; fi
  # shellcheck disable=SC2046 # one argument for each id
  verify --verify-files-percent "$share" --parallel 2 --file-parallelism 2 $(cat snapshots)
}

# Whether Velero has reached the location since now. It tries once a minute.
velero_reaches_it() {
  since=$(now)
  for _ in $(seq 30); do
    of_location '{.status.phase} {.status.lastValidationTime}' >validation
    if awk -v since="$since" '{ fresh = $2 > since } END { exit !fresh }' validation; then
      grep -q '^Available ' validation
      return
    fi
    sleep 5
  done
  return 1
}

# Whether the store works, and accepts us.
store_answers() {
  [ "$(of_location '{.status.phase}')" != Unavailable ] || return 1
  # This needs only the repository's first blob, and skips a damaged index. kopia refuses the option without the variable.
  if (export KOPIA_UPGRADE_LOCK_ENABLED=1 && connect --permissive-cache-loading); then return 0; fi
  # That blob may be what is lost. These two dry runs only read: the first passes if the store accepts the key, and the second if it
  # has the blob. A proxy without a server answers "not found" too, but then Velero does not reach the location either.
  set -- repair --dangerous-commands=enabled --dry-run --recover-format-block-prefixes none
  at_store "$@" --recover-format no && ! at_store "$@" --recover-format auto && velero_reaches_it
}

# Sets `damage` and `failure`, or `read_back`. A third reading is for other data that fails in the second.
judge() {
  earlier=''
  for attempt in 1 2 3; do
    # Velero may be deleting a Backup, or compacting the index.
    [ $attempt = 1 ] || sleep 30
    list_volumes
    awk -v of="$namespace $location " 'index($0, of) == 1 { print $4 }' volumes | sort -u >snapshots
    if [ ! -s snapshots ]; then
      damage='' suspects=''
      return
    fi
    if reading; then
      damage='' suspects='' read_back=$began
      return
    fi
    grep -v '^{' said | tail -n 5
    # Any other status is a crash, or the end of its time.
    if [ "$(cat status)" != 1 ]; then
      failure="kopia was ended: the store hangs, or backup.veleroVerify.percent is too high for one day"
      return
    fi
    error=$(sed -n '/"errorStrings"/{n;p;}' result)
    error=${error:-$(tail -n 1 said)}
    ids=$(echo "$error" | grep -oE '[IZ]*[g-z]?[0-9a-f]{32,64}' | once)
    # They are read again even if this run cannot tell. The next sample might pass them by.
    suspects=$(echo "$ids $suspects" | tr ' ' '\n' | once)
    if ! store_answers; then
      failure="the store is away or refuses us; read the log of the Job"
      return
    fi
    # kopia loads all blobs of the index at once, and names whichever fails first.
    if [ -n "$is_connected" ]; then data=${ids:-$error}; else data=index; fi
    # Known damage needs no second reading. kopia's words name files, so they stay in the log.
    if [ -n "$damage" ] || [ "$data" = "$earlier" ]; then
      # By the time, another Job sees that the damage was found again.
      damage="the same data has failed in two readings, while the store answered, last at $(now)"
      return
    fi
    earlier=$data
  done
  failure="kopia has failed at other data in each reading; read the log of the Job"
}

# An argument of `kubectl annotate` that sets a note, or removes an empty one.
note() { if [ -n "$2" ]; then echo "gjallarhorn/$1=$2"; else echo "gjallarhorn/$1-"; fi; }

# Notes the result, beside what another Job has noted since this one began. Fails if the object changes before it is written.
write_notes() (
  kubectl get backuprepositories.velero.io "$name" --ignore-not-found -o "jsonpath={.metadata.resourceVersion}|$notes" >noted || exit
  # It was deleted meanwhile.
  [ -s noted ] || exit 0
  echo >>noted
  IFS='|' read -r version noted_read_back noted_suspects noted_damage <noted
  # This Job has read only the suspects that it knew, so it may end only the damage that it knew.
  if [ "$noted_suspects|$noted_damage" != "$known_suspects|$known_damage" ]; then
    suspects=$(echo "$noted_suspects $suspects" | tr ' ' '\n' | once)
    if [ -z "$damage" ] || [ "$damage" = "$known_damage" ]; then damage=$noted_damage; fi
  fi
  read_back=${read_back:-$noted_read_back}
  [ -z "$damage" ] || read_back=''
  kubectl annotate --overwrite --resource-version "$version" backuprepositories.velero.io "$name" "$(note read-back "$read_back")" \
    "$(note suspects "$suspects")" "$(note damage "$damage")" "$(note failure "$failure")" || exit
  echo "$location/$namespace: ${failure:-${damage:-no damage}}"
)

KOPIA_PASSWORD=$(cat "$secrets/velero-repo-credentials/repository-password")
export KOPIA_PASSWORD
notes='{.metadata.annotations.gjallarhorn/read-back}|{.metadata.annotations.gjallarhorn/suspects}|{.metadata.annotations.gjallarhorn/damage}'
list backuprepositories "{.spec.repositoryType}|{.metadata.name}|{.spec.volumeNamespace}|{.spec.backupStorageLocation}|$notes" >all-repositories
list_volumes
# The smallest come first, and leave their time to the larger ones.
awk 'FILENAME == "volumes" { bytes[$1 " " $2] += $3; next } $1 == "kopia" { printf "%.0f|%s\n", bytes[$3 " " $4], $0 }' \
  volumes 'FS=|' all-repositories | sort -n >repositories
waiting=$(wc -l <repositories)
while IFS='|' read -r _ _ name namespace location _ known_suspects known_damage <&3; do
  echo "== $location/$namespace"
  began=$(now) failure='' read_back='' suspects=$known_suspects damage=$known_damage share=$percent
  turn_ends=$(($(date +%s) + (end - $(date +%s)) / waiting))
  waiting=$((waiting - 1))
  # These notes of 0.4.0 name no file, and a sample might pass their damage by.
  case $damage in 'kopia says'*checksum* | 'kopia says'*decrypt* | 'kopia says'*authentication* | 'kopia says'*offset*) share=100 ;; esac
  if ! read_location; then
    echo "$location/$namespace: its location was removed"
    continue
  fi
  [ -n "$failure" ] || judge
  patiently write_notes
done 3<repositories
