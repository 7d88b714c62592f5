#> routes.fallback.targets: no target has this name (there are: preview): mail
routes:
  fallback: {targets: [mail]}
