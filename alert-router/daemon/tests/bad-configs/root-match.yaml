routes:
  match: ["a=b"]
#> routes: the root must match everything, so it cannot have `match`
