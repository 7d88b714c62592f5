# Prometheus, Alertmanager, the router and Grafana on one machine. docs/containers.md has the steps.
name: gjallarhorn

x-gjallarhorn: &gjallarhorn
  image: localhost/gjallarhorn/gjallarhorn-router:0.8.0
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  # These two write files and end. They run as root, who owns a new volume.
  rules:
    <<: *gjallarhorn
    user: "0:0"
    network_mode: none
    command: [alerts, apply, /var/lib/gjallarhorn-rules, --settings, /etc/gjallarhorn-settings/alerts.yaml]
    volumes:
      - ./alerts.yaml:/etc/gjallarhorn-settings/alerts.yaml:ro
      - rules:/var/lib/gjallarhorn-rules

  dashboards:
    <<: *gjallarhorn
    user: "0:0"
    network_mode: none
    command: [dashboards, /var/lib/gjallarhorn-dashboards, --force]
    volumes:
      - dashboards:/var/lib/gjallarhorn-dashboards

  router:
    <<: *gjallarhorn
    restart: unless-stopped
    command: [serve]
    ports: ["19193:19193"]
    environment:
      TZ: ${TZ:?The quiet hours need your time zone. Write a line such as TZ=Europe/Berlin into the file .env}
    secrets: [token, discord-url]
    volumes:
      # The whole folder, so that it sees the router.yaml and alerts.yaml that an editor has replaced. `secrets` is closed to its user.
      - .:/etc/gjallarhorn:ro
      - router:/var/lib/gjallarhorn-router

  alertmanager:
    image: quay.io/prometheus/alertmanager:v0.28.1
    restart: unless-stopped
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --cluster.listen-address=
    # It has no password, so it gets no port: before Docker 28, the local network can reach one that is published on 127.0.0.1.
    secrets: [token, discord-url]
    volumes:
      - ./alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro
      - alertmanager:/alertmanager

  prometheus:
    image: quay.io/prometheus/prometheus:v2.53.3
    restart: unless-stopped
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      # The oldest data goes first. Keep twice this size available, because a compaction writes its blocks a second time.
      - --storage.tsdb.retention.time=1y
      - --storage.tsdb.retention.size=5GB
    # Without the flags for its admin and lifecycle APIs, it can only be read.
    ports: ["127.0.0.1:9090:9090"]
    extra_hosts: ["host.docker.internal:host-gateway"]
    depends_on:
      rules: {condition: service_completed_successfully}
    volumes:
      # The whole folder, so that it sees a list of hosts that an editor has replaced.
      - ./prometheus:/etc/prometheus:ro
      - rules:/var/lib/gjallarhorn-rules:ro
      - prometheus:/prometheus

  grafana:
    image: docker.io/grafana/grafana:12.1.0
    restart: unless-stopped
    ports: ["3000:3000"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/grafana-password
    secrets: [grafana-password]
    depends_on:
      dashboards: {condition: service_completed_successfully}
    volumes:
      - ./grafana:/etc/grafana/provisioning:ro
      - dashboards:/var/lib/gjallarhorn-dashboards:ro
      - grafana:/var/lib/grafana

secrets:
  token: {file: ./secrets/token}
  discord-url: {file: ./secrets/discord-url}
  grafana-password: {file: ./secrets/grafana-password}

volumes:
  rules:
  dashboards:
  router:
  alertmanager:
  prometheus:
  grafana:
