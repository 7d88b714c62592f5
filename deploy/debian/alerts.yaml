# yaml-language-server: $schema=/usr/share/gjallarhorn-router/alerts.schema.json
## Your thresholds, waiting times and severities, and the alerts that are off or on. An upgrade keeps this file.
##
##   gjallarhorn-router alerts               lists all alerts with their values
##   sudo gjallarhorn-router alerts apply    puts this file into force
##
## The manual has the examples below as a block that you can paste here.
## Manual: /usr/share/doc/gjallarhorn-router/docs/alert-settings.md

# alerts:
#   ZfsPoolCapacity:
#     threshold: 85
#     pools:
#       tank: 95
#   PiThrottled:
#     hosts:
#       pi-3: off
#   BackupOverdue:
#     backups:
#       laptop: {for: 2d, severity: warning}
#   PiHot: on
