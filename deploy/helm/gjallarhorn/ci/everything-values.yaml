discordSecret: discord
discordSlackKey: slack
image: {tag: 0.8.0-test}
imagePullSecrets: [{name: registry}]
exporter:
  privileged: false
  config:
    zfs: {expected: [tank]}
    node: {ignore: [swap_off]}
    smart: {wake: [WD-WCC7K0001]}
smart:
  enabled: true
quorum:
  cluster: home
  config: {nodes: {10.0.0.2: pi-2}}
backup:
  enabled: true
  secrets: [restic]
  config:
    targets:
      photos:
        restic: {repository: "s3:https://s3.example.net/photos", password-file: /etc/gjallarhorn/secrets/restic/password}
        every: 24h
      volumes: {velero: {namespace: velero}}
router:
  timeZone: Europe/Berlin
  tokenSecret: token
  nodePort: 30195
  secrets: [mail]
  config:
    mail:
      from: alerts@example.org
      to: {me: me@example.org}
      server: {host: smtp.example.org, username: alerts@example.org, password_file: /etc/gjallarhorn/secrets/mail/password}
  storage: {size: 2Gi, className: openebs-hostpath}
  nodeSelector: {kubernetes.io/arch: arm64}
monitoring:
  rules: {other_exporters: [certificates, disks, gitops, hosts, kubernetes, stores, watchers], optional: [backup, pi], disabled: [PiTooHot]}
