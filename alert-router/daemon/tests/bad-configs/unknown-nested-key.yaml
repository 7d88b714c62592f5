timing:
  remindr: 4h
#> unknown-nested-key.yaml:2: unknown key `remindr` in `timing`; did you mean `reminder`? (known here: `quiet_hours`, `reminder`, `late_after`, `settle`, `info_every`, `storm`, `give_up_after`, `forget_after`, `watchdog_after`)
