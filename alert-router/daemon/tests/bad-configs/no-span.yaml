timing:
  settle: soon
#> no-span.yaml:2: `soon` is not a time such as `90s`, `5m` or `1h30m` in `timing.settle`
