# shellcheck shell=bash
# house.sh: starts the exporters of a server and three Raspberry Pis, which read recordings, and a real etcd of three members. Sourced
# by run.sh.
: "${state:?}" "${here:?}" "${programs:?}"

pis=(pi-1 pi-2 pi-3)

machines() { python3 scripts/run/house/machines.py "$1" "$state/machines" "${@:2}"; } # VERB ARGUMENT...

# Each machine has a loopback address of its own, because the quorum role looks for the other exporters on one port.
address_of() { # HOST
  if [ "$1" = odin ]; then echo "$here"; else echo "${here%.*}.1${1#pi-}"; fi
}

host_exporter() { # HOST CONFIGURATION ROLE...
  local address roles=("${@:3}")
  address=$(address_of "$1")
  fill "scripts/run/house/$2" "$state/$1.yml" ADDRESS="$address"
  start "$1" "$programs/gjallarhorn-exporter" serve --config "$state/$1.yml" "${roles[@]/#/--role=}" \
    --web.listen-address "$address:19134" --state-dir "$state/exporter/$1" --root "$state/machines/$1"
  scrape "$1" "$address"
}

# No recording can answer the probes of the quorum role. Debian has etcd as a program, and dqlite only as a library.
etcd_member() { # HOST
  local address members=() pi
  address=$(address_of "$1")
  for pi in "${pis[@]}"; do members+=("$pi=http://$(address_of "$pi"):19380"); done
  # etcd 3.4 starts on arm64 only with this variable. The long timeout avoids elections on a busy machine.
  start "etcd-$1" env ETCD_UNSUPPORTED_ARCH=arm64 "$(tests/rig/peers/debian.sh etcd-server)/usr/bin/etcd" \
    --name "$1" --data-dir "$state/etcd/$1" --initial-cluster "$(IFS=,; echo "${members[*]}")" \
    --heartbeat-interval 300 --election-timeout 3000 --auto-compaction-retention 1 \
    --listen-client-urls "http://$address:19379" --advertise-client-urls "http://$address:19379" \
    --listen-peer-urls "http://$address:19380" --initial-advertise-peer-urls "http://$address:19380"
}

quorum() {
  local pi urls=()
  say "Getting etcd, if it is not in $GJALLARHORN_CACHE yet."
  tests/rig/peers/debian.sh etcd-server >/dev/null
  for pi in "${pis[@]}"; do free "etcd of $pi" "$(address_of "$pi"):19380"; done
  for pi in "${pis[@]}"; do
    etcd_member "$pi"
    urls+=("http://$(address_of "$pi"):19379")
  done
  for pi in "${pis[@]}"; do ready "etcd-$pi" "$(address_of "$pi"):19379" /health; done
  start machines python3 scripts/run/house/machines.py run "$state/machines" "${urls[@]}"
}

# A real backup of the photos and a real comparison with the original, as cron would start them.
back_up_photos() {
  local job=("$programs/gjallarhorn-exporter" run --config "$state/odin.yml" --state-dir "$state/exporter/odin" --target photos)
  fill scripts/run/house/odin.yml "$state/odin.yml"
  "${job[@]}" -- tar --create --file "$state/photos.tar" docs/images
  "${job[@]}" --event verify -- tar --compare --file "$state/photos.tar"
}

house() {
  local host
  machines create
  quorum
  back_up_photos
  host_exporter odin odin.yml zfs backup host
  for host in "${pis[@]}"; do host_exporter "$host" pi.yml pi node quorum host; done
  for host in odin "${pis[@]}"; do ready "$host" "$(address_of "$host"):19134" /-/ready; done
}
