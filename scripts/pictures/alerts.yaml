# These alerts would wait for up to ten minutes.
alerts:
  ExporterDown: {for: 10s}
  HostDiskFull: {for: 10s}
  QuorumNoTolerance: {for: 10s}
