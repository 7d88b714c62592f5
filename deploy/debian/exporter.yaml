# yaml-language-server: $schema=/usr/share/gjallarhorn-exporter/exporter.schema.json
# The configuration of gjallarhorn-exporter. Without any key it monitors everything that it finds on this host.
# All keys: /usr/share/doc/gjallarhorn-exporter/docs/exporter.md
#
# Backups have to be named. `gjallarhorn-exporter discover` proposes what to write here.
