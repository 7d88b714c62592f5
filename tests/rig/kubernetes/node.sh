#!/bin/bash
# node.sh: a real Kubernetes node, with namespaces, cgroups and a network of its own.
#
#   node.sh start FOLDER                          run it in the foreground; prints `ready`, and ends with this process
#   node.sh run FOLDER COMMAND...                 run a command in it, with kubectl, helm, flux and ctr
#   node.sh image FOLDER NAME PROGRAM [FILES]     make an image of a program with its libraries, that runs in a copy of the folder FILES
#
# If PROGRAM is a folder, it is the root of the image, and a pod has to name its command.
# FOLDER has the files of the node, with its logs in FOLDER/log. Nothing outside is changed, and the node reaches no other network.
# Pods get DNS, Services and volumes; a NetworkPolicy has no effect. Needs root, control groups of version 1, openssl, iproute2 and
# micromamba. The programs are unpacked into the cache, not installed.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
peers=$here/../peers
# Addresses that only the node sees. The DNS server has the address of the node.
address=10.90.0.1 pods=10.244.0.0/16 services=10.96.0.0/16 name=odin

usage() { sed -n '4,6s/^# \{0,1\}//p' "$here/node.sh" >&2; exit 64; }
conda() { "$peers/conda.sh" which "$1"; }

# Links to all programs, because kubelet and containerd look for others in PATH.
programs() {
  local package program tools
  mkdir -p "$folder/bin"
  for program in etcd kube-apiserver kube-controller-manager kube-scheduler kube-proxy kubelet kubectl helm kubeseal coredns flux argocd valkey-server; do
    ln -s "$(conda "$program")" "$folder/bin/"
  done
  for package in containerd runc conntrack busybox-static containernetworking-plugins iptables; do
    tools=$("$peers/debian.sh" "$package")
    find "$tools"/usr/*bin "$tools"/bin -type f -exec ln -st "$folder/bin" {} + 2>/dev/null || true
  done
  for program in iptables ip6tables; do
    for package in "" -save -restore; do ln -s xtables-nft-multi "$folder/bin/$program$package"; done
  done
  ln -s "$tools"/usr/lib/*-linux-gnu "$folder/lib"
  ln -s "$("$peers/debian.sh" containernetworking-plugins)/usr/lib/cni" "$folder/plugins"
}

certificate() { # NAME SUBJECT [ALTERNATIVE-NAMES]: with a kubeconfig that uses it
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj "$2" -CA "$pki/ca.crt" -CAkey "$pki/ca.key" \
    -addext "subjectAltName=${3:-DNS:$1}" -addext basicConstraints=CA:FALSE -keyout "$pki/$1.key" -out "$pki/$1.crt" 2>/dev/null
  cat >"$pki/$1.conf" <<END
apiVersion: v1
kind: Config
current-context: node
contexts: [{name: node, context: {cluster: node, user: $1}}]
clusters: [{name: node, cluster: {server: "https://$address:6443", certificate-authority: ca.crt}}]
users: [{name: $1, user: {client-certificate: $1.crt, client-key: $1.key}}]
END
}

certificates() {
  mkdir -p "$pki"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=ca -keyout "$pki/ca.key" -out "$pki/ca.crt" 2>/dev/null
  openssl ecparam -name prime256v1 -genkey -noout -out "$pki/accounts.key"
  certificate apiserver /CN=kube-apiserver "DNS:localhost,DNS:kubernetes,DNS:kubernetes.default.svc,IP:127.0.0.1,IP:$address,IP:${services%0/*}1"
  certificate admin /O=system:masters/CN=admin
  certificate kubelet "/O=system:nodes/CN=system:node:$name"
  for part in kube-controller-manager kube-scheduler kube-proxy; do certificate $part /CN=system:$part; done
}

configuration() {
  mkdir -p "$folder/cni" "$folder/log"
  cat >"$folder/cni/10-bridge.conflist" <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "ranges": [[{"subnet": "$pods"}]], "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
  cat >"$folder/containerd.toml" <<END
version = 2
root = "$folder/containerd"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "localhost/pause:1"
  restrict_oom_score_adj = true
  cni = {bin_dir = "$folder/plugins", conf_dir = "$folder/cni"}
END
  # An image that is removed to save space cannot be pulled again.
  cat >"$folder/kubelet.yaml" <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: $pki/ca.crt}}
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
oomScoreAdj: 0
clusterDomain: cluster.local
clusterDNS: [$address]
evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%"}
imageGCHighThresholdPercent: 100
syncFrequency: 20s # as docs/cluster.md sets it
END
  cat >"$folder/Corefile" <<END
.:53 {
  bind $address
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $pki/admin.conf
  }
}
END
}

# The control groups of the node lie in those of the caller, so that its limits hold for the pods too.
groups() { sed -n 's,^[0-9]*:\(name=\)\?\([^:]\+\):\(.*\),/sys/fs/cgroup/\2\3/gjallarhorn-node-'"$$,p" /proc/self/cgroup; }

enter_groups() {
  local group file
  for group; do
    mkdir -p "$group"
    for file in cpuset.cpus cpuset.mems; do [ ! -e "$group/$file" ] || cat "$group/../$file" >"$group/$file"; done
    echo 0 >"$group/cgroup.procs"
  done
}

# A control group can be removed when its last process has ended.
stop() {
  local group
  exec >/dev/null 2>&1 # the reader of the output may have ended already
  kill -KILL "$node" 2>/dev/null || true
  for group in "${groups[@]}"; do
    for _ in {1..100}; do
      find "$group" -depth -type d -exec rmdir {} + 2>/dev/null && break
      sleep 0.1
    done
  done
}

start() {
  mkdir -p "$folder"
  programs
  certificates
  configuration
  pack localhost/pause:1 "$(readlink -f "$folder/bin/busybox")" "" sleep infinity
  mv "$folder/image.tar" "$folder/pause.tar"
  mapfile -t groups < <(groups)
  [ -e /sys/fs/cgroup/memory ] || { echo "node.sh: this machine has no control groups of version 1" >&2; exit 69; }
  # The kernel ends every process of the node with its first one, and that one with this script.
  (enter_groups "${groups[@]}"
    exec setpriv --pdeathsig KILL unshare --net --mount --pid --uts --ipc --cgroup --fork --kill-child --mount-proc "$here/init.sh" "$folder" "$address" "$services" "$name") &
  node=$!
  echo "$node" >"$folder/pid"
  trap 'exit 143' TERM INT
  trap stop EXIT
  wait "$node"
}

run() { # COMMAND...
  local node first
  node=$(<"$folder/pid")
  first=$(<"/proc/$node/task/$node/children")
  exec nsenter --target "${first% }" --net --mount --pid --uts --ipc --cgroup -- env --chdir="$PWD" "$@"
}

pack() { # NAME PROGRAM [FILES [ARGUMENT...]]: write image.tar
  local work=$folder/image digest libraries command argument
  rm -rf "$work"
  mkdir -p "$work/root/bin" "$work/root/share"
  if [ -d "$2" ]; then
    cp -a "$2/." "$work/root/"
  else
    cp "$2" "$work/root/bin/"
    # Our own images have the program at the top. In that of Prometheus, /prometheus is a volume.
    [[ ${2##*/} != gjallarhorn-* ]] || ln -s "bin/${2##*/}" "$work/root/"
  fi
  libraries=$(ldd "$2" 2>/dev/null | grep -o '/[^ ]*' || true) # none if it is static
  [ -z "$libraries" ] || xargs cp --parents -L -t "$work/root" <<<"$libraries"
  [ -z "${3:-}" ] || cp -r "$3/." "$work/root/share/"
  tar -C "$work/root" -cf "$work/layer.tar" .
  digest=$(sha256sum <"$work/layer.tar")
  command="\"/bin/${2##*/}\""
  for argument in "${@:4}"; do command+=", \"$argument\""; done
  cat >"$work/config.json" <<END
{"architecture": "$(dpkg --print-architecture)", "os": "linux", "config": {"User": "65534", "Entrypoint": [$command], "WorkingDir": "/share"},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:${digest%% *}"]}}
END
  echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"$1\"], \"Layers\": [\"layer.tar\"]}]" >"$work/manifest.json"
  tar -C "$work" -cf "$folder/image.tar" manifest.json config.json layer.tar
  rm -rf "$work"
}

image() { # NAME PROGRAM [FILES]
  pack "$@"
  run ctr --namespace k8s.io images import "$folder/image.tar"
}

[ $# -ge 2 ] || usage
verb=$1 folder=$(realpath -m "$2")
shift 2
pki=$folder/pki
export PATH=$folder/bin:$PATH:/usr/sbin:/sbin KUBECONFIG=$pki/admin.conf
export LD_LIBRARY_PATH=$folder/lib XTABLES_LIBDIR=$folder/lib/xtables
case $verb in
  start | run | image) "$verb" "$@" ;;
  *) usage ;;
esac
