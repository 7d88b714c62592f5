zfs:
  expected: [tank]
  stale-afer: 5m
