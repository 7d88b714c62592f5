# Configuration of the exporter on each Raspberry Pi. scripts/run/house.sh replaces the names between @ signs.
quorum:
  cluster: home
  etcd:
    endpoints: ['http://@ADDRESS@:19379']
