# One line for each host with an exporter. `instance` must be its hostname. Prometheus reads a change by itself.
# A container does not know the names of /etc/hosts and of `.local`: write the address for those. This machine is host.docker.internal.
- {targets: ["odin:19134"], labels: {instance: odin}}
