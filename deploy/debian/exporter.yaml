# The configuration of gjallarhorn-exporter. Without any key it monitors everything that it finds on this host.
# All keys: exporters/exporter/README.md in the sources
#
# Backups have to be named. `gjallarhorn-exporter discover` proposes what to write here.
