# Configuration of the exporter on odin.
backup:
  targets:
    usb-disk:
      zfs: {dataset: usb/data, replica-of: tank/data, recursive: true}
      every: 24h
    photos:
      runs: {}
      every: 24h
  coverage:
    # What an interrupted `zfs receive` has left in the recording.
    scratch: [usb/partial]
