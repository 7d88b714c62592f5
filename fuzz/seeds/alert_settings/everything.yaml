house: [hosts]
optional: all
alerts:
  ZfsPoolCapacity:
    threshold: 85%
    pools: {tank: 95}
    hosts: {odin.lan: {for: 1h30m, severity: critical, pools: {usb: off}}}
  BackupOverdue: {backups: {'a "b" \c': {enabled: false}}}
  PiSupplyLow: 4.7 V
