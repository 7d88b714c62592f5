zfs:
  expected: tank, usb
