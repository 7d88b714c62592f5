timing:
  quiet_hours: at night
#> no-hours.yaml:2: neither a part of the day, such as `22:00-07:00`, nor `off`: `at night` in `timing.quiet_hours`
