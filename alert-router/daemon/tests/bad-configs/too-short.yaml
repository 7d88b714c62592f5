timing:
  settle: 2h
#> too-short.yaml:2: `2h` is outside 0s to 1h in `timing.settle`
