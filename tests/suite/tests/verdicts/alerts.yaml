# These alerts would wait for minutes, and change a verdict in the middle of a later step.
alerts:
  ExporterDown: {for: 10s}
  HostDiskFull: {for: 10s}
  MainsLost: {for: 10s}
  QuorumNoTolerance: {for: 10s}
  WebsiteDown: {for: 10s}
